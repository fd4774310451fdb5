#include "stage/session/initial_settings.hpp"

#include "stage/link/link_format.hpp"

namespace microsims {

std::optional<std::string_view> InitialSettings::value_of(std::string_view id) const {
  std::optional<std::string_view> text;
  for (const auto& [given_id, given_text] : values) {
    if (given_id == id) text = given_text;
  }
  return text;
}

void InitialSettings::set(std::string_view id, std::string_view text) {
  for (auto& [given_id, given_text] : values) {
    if (given_id == id) given_text = text;
  }
  if (value_of(id) != text) values.emplace_back(id, text);
}

void InitialSettings::add(std::string_view query) {
  while (!query.empty()) {
    std::string_view parameter = take_until(query, '&');
    const std::string_view id = take_until(parameter, '=');
    values.emplace_back(id, parameter);
  }
}

void InitialSettings::apply_to(const Model& model, std::string* query) const {
  for (std::string_view rest = disabled; !rest.empty();) {
    const std::string_view id = take_until(rest, ',');
    if (const auto text = value_of(id)) (void)model.controls().preset(id, *text);
  }
  for (const Control& control : model.controls().all()) {
    if (control.kind == ControlKind::button) continue;
    const auto text = value_of(control.id);
    const bool is_preset = text && is_listed(control.id, disabled);
    const auto error =
        text && !is_preset ? model.controls().set_text(control.id, *text) : std::nullopt;
    if (query && (control.is_enabled() || is_preset)) {
      // Write the value that was requested rather than the control's current value, which the
      // model may have adjusted.
      const Value value =
          text && !error ? *model.controls().value_of(control.id, *text) : control.value();
      *query += query_parameter(control, value);
    }
  }
}

}  // namespace microsims
