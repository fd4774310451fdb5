#pragma once
// The runs that Reset, a changed setting or a move after a rewind has replaced, newest first.

#include <memory>

#include "stage/session/run_recipe.hpp"
#include "stage/timeline/timeline.hpp"

namespace microsims {

struct Replacement {
  RunRecipe before{};              // the whole run, even if it had been rewound
  Timeline::Position left_at{};    // where the learner was in it
  Timeline::Position after{};      // where the learner took over the new run
  bool continues_gesture = false;  // as in TimedCommand

  /// A replay keeps the moves as the learner made them, and how long earlier replays of them went on
  /// playing. The next replay starts from these, so that changing a setting back restores a skipped move.
  bool is_replay = false;
  RunRecipe original{};
  Milliseconds played_on = 0ms;

  std::unique_ptr<Replacement> earlier{};
};

class ReplacedRuns {
 public:
  static constexpr int max_count = 30;

  /// Null if there is none.
  const Replacement* latest() const { return latest_.get(); }
  /// How many commands the run on screen had when the learner took it over.
  std::size_t inherited_commands() const { return latest_ ? latest_->after.applied : 0; }

  /// One drag of a slider replaces the run many times, but takes up one place.
  void push(std::unique_ptr<Replacement> replacement);
  std::unique_ptr<Replacement> pop();

 private:
  std::unique_ptr<Replacement> latest_;
};

}  // namespace microsims
