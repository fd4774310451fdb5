#include "stage/model/setting_effect.hpp"

#include "stage/text/text.hpp"

namespace microsims {

std::optional<Effect> SettingLists::effect_of(std::string_view control) const {
  if (is_listed(control, apply_from_now_on)) return Effect::applies_from_now_on;
  if (is_listed(control, replay_moves)) return Effect::replays_moves;
  if (is_listed(control, start_over)) return Effect::starts_over;
  if (is_listed(control, reset_scene)) return Effect::resets_scene;
  if (is_listed(control, change_view)) return Effect::changes_view;
  return std::nullopt;
}

}  // namespace microsims
