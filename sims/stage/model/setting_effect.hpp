#pragma once
// What changing a setting does to the Simulation view's run. Session::change_setting() carries it out.

#include <cstdint>

namespace microsims {

enum class Effect : std::uint8_t {
  /// The run goes on. The change is a move, which keeps its place in a replay.
  applies_from_now_on,
  /// The learner's moves are made again under the new value. Use it only in a sim that goes idle between
  /// moves, because each change simulates the whole run again.
  replays_moves,
  /// A new run begins. A script can't replace the run, so its change has the effect of `resets_scene`.
  starts_over,
  /// The change is a move, after which Model::reset_scene() is called. The run goes on, so the model can
  /// keep earlier results for comparison.
  resets_scene,
  /// Only the picture changes.
  changes_view
};

}  // namespace microsims
