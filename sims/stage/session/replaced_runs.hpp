#pragma once
// The runs that Reset or a changed setting has replaced, newest first. Undo rewinds the moves made since
// the latest replacement, and then brings back the run before it.

#include <memory>
#include <string>

#include "stage/session/run_recipe.hpp"
#include "stage/timeline/timeline.hpp"

namespace microsims {

struct Replacement {
  RunRecipe before{};
  Timeline::Position after{};  // where the learner took over the new run
  std::string slider{};        // the slider that caused it, if any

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

  /// The latest replacement, unless the learner has made a move between it and this position.
  const Replacement* latest_at(Timeline::Position position) const {
    return latest_ && position.applied <= latest_->after.applied ? latest_.get() : nullptr;
  }
  /// How many commands the run on screen had when the learner took it over.
  std::size_t inherited_commands() const { return latest_ ? latest_->after.applied : 0; }

  /// One drag of a slider replaces the run many times, but counts once.
  void push(std::unique_ptr<Replacement> replacement);
  std::unique_ptr<Replacement> pop();
  /// Call this before each command, which may fork the run.
  void before_move(Timeline::Position position);

 private:
  std::unique_ptr<Replacement> latest_;
};

}  // namespace microsims
