#include "random_input.hpp"

#include <algorithm>

using namespace microsims;

namespace play {

std::vector<const Control*> usable_in_run(const Session& session) {
  std::vector<const Control*> usable;
  for (const Control* control : session.controls()) {
    const bool part_of_run =
        session.model().controls().find(control->id) || fault_of(control->id).has_value();
    if (part_of_run && control->is_enabled()) usable.push_back(control);
  }
  return usable;
}

std::optional<Value> random_value(const Control& control, const Draw& draw) {
  const auto below = [&](std::size_t bound) { return draw(static_cast<std::uint32_t>(bound)); };
  switch (control.kind) {
    case ControlKind::toggle:
      return !control.flag();
    case ControlKind::slider: {
      const Range range = control.range();
      const auto steps = static_cast<std::size_t>((range.max - range.min) / range.step + 1.5);
      return std::min(range.max, range.min + range.step * below(steps));
    }
    case ControlKind::choice: {
      const std::vector<Option> options = control.choices();
      return options[below(options.size())].id;
    }
    case ControlKind::button:
      break;
  }
  return std::nullopt;
}

std::optional<Error> use_at_random(Session& session, const Control& control, const Draw& draw) {
  const std::string id = control.id;
  const std::optional<Value> value = random_value(control, draw);
  return value ? session.set(id, *value) : session.press(id);
}

}  // namespace play
