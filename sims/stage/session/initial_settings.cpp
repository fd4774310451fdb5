#include "stage/session/initial_settings.hpp"

#include "stage/session/link_format.hpp"

namespace microsims {

std::optional<Error> InitialSettings::apply_to(const Model& model, std::string* query) const {
  std::optional<Error> last_error;
  for (const ControlPlace place : control_order) {
    for (const Control& control : model.controls().all()) {
      if (control.place != place || control.kind == ControlKind::button) continue;
      std::optional<std::string_view> text;
      for (std::string_view rest = defaults; !rest.empty();) {
        std::string_view parameter = take_until(rest, '&');
        if (take_until(parameter, '=') == control.id) text = parameter;
      }
      for (const auto& [id, given_text] : values) {
        if (id == control.id) text = given_text;
      }
      auto error = text ? model.controls().set_text(control.id, *text) : std::nullopt;
      if (query && control.is_enabled()) {
        // Write the value that was requested rather than the control's current value, which the
        // model may have adjusted.
        const Value value =
            text && !error ? *model.controls().value_of(control.id, *text) : control.value();
        *query += query_parameter(control, value);
      }
      if (!values.empty() && values.back().first == control.id) last_error = std::move(error);
    }
  }
  return last_error;
}

}  // namespace microsims
