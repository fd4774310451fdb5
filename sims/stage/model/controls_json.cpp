#include "stage/model/controls_json.hpp"

#include "stage/text/figures.hpp"

namespace microsims {
namespace {

// Indexed by ControlKind and by ControlPlace.
constexpr const char* kind_names[] = {"button", "slider", "toggle", "choice"};
constexpr const char* place_names[] = {"picture", "panel", "timeline", "explore", "parameter"};

void write_control(Json& json, const Control& control) {
  json.member("id", control.id);
  json.member("kind", kind_names[static_cast<int>(control.kind)]);
  json.member("label", control.label);
  json.member("place", place_names[static_cast<int>(control.place)]);
  if (!control.section.empty()) json.member("section", control.section);
  json.member("enabled", control.is_enabled());
  if (!control.reason().empty()) json.member("why", control.reason());
  if (control.kind != ControlKind::button) {
    json.key("value");
    write_value(json, control.value());
  }
  if (control.value_text) json.member("valueText", localize_number(control.value_text()));
  if (control.range) {
    const Range range = control.range();
    json.member("min", range.min);
    json.member("max", range.max);
    json.member("step", range.step);
  }
  if (control.kind == ControlKind::choice) {
    const std::vector<Option> options = control.choices();
    json.values("options", options, [](const Option& option) { return option.id; });
    json.values("optionLabels", options,
                [](const Option& option) { return localize_number(option.label); });
  }
}

}  // namespace

void write_value(Json& json, const Value& value) {
  if (const double* number = std::get_if<double>(&value)) json.value(*number);
  if (const bool* flag = std::get_if<bool>(&value)) json.value(*flag);
  if (const std::string* text = std::get_if<std::string>(&value)) json.value(*text);
}

void write_controls(Json& json, const std::vector<const Control*>& controls,
                    const Callback<void(const Control&)>& write_extra_members) {
  json.array([&] {
    for (const Control* control : controls) {
      json.object([&] {
        write_control(json, *control);
        if (write_extra_members) write_extra_members(*control);
      });
    }
  });
}

}  // namespace microsims
