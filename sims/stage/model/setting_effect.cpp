#include "stage/model/setting_effect.hpp"

#include "stage/text/text.hpp"

namespace microsims {

std::optional<SettingEffect> SettingLists::effect_of(std::string_view control) const {
  if (is_listed(control, apply_from_now_on)) return SettingEffect::applies_from_now_on;
  if (is_listed(control, replay_moves)) return SettingEffect::replays_moves;
  if (is_listed(control, start_over)) return SettingEffect::starts_over;
  if (is_listed(control, change_view)) return SettingEffect::changes_view;
  return std::nullopt;
}

}  // namespace microsims
