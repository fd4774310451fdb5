#pragma once
// What changing a setting by hand does to the Simulation view's run. Session::change_setting() carries it out.

#include <optional>
#include <string_view>

namespace microsims {

enum class SettingEffect { applies_from_now_on, replays_moves, starts_over, changes_view };

/// The ids of a sim's settings, such as "lag,level", by their effect. A setting appears under the scene if it
/// is a main control, and otherwise in Settings, whatever its ControlPlace.
struct SettingLists {
  /// Changing one of these is a move, which keeps its place in a replay.
  std::string_view apply_from_now_on{};
  /// Only for sims that go idle between moves, because each change simulates the whole run again.
  std::string_view replay_moves{};
  std::string_view start_over{};
  std::string_view change_view{};

  /// Returns nullopt if the control isn't a setting.
  std::optional<SettingEffect> effect_of(std::string_view control) const;
};

}  // namespace microsims
