#pragma once
// Makes the moves of one run in another, which has other settings. A move waits for the sim to come to
// rest if the learner did.

#include <memory>
#include <string>

#include "stage/session/run_recipe.hpp"

namespace microsims {

/// The moves that a replay couldn't make.
struct SkippedMoves {
  int count = 0;
  std::string first{};  // as the history lists it
};

class Replayer {
 public:
  /// `then` is the model that `original` began with, and `now` the one to make its moves in. After the
  /// original's end, the replay goes on for `played_on`. `original` must outlive this.
  Replayer(const RunRecipe& original, std::unique_ptr<Model> then, std::unique_ptr<Model> now,
           Milliseconds played_on);

  /// Makes one move, or lets a slice of time pass. Returns whether more is left.
  bool step();
  /// From 0 to 1.
  double progress() const;

  Timeline& replay() { return replay_; }
  const SkippedMoves& skipped() const { return skipped_; }

 private:
  void run_both_toward(Milliseconds at);
  void repeat(const TimedCommand& move);

  const RunRecipe& original_;
  std::unique_ptr<Model> before_;  // goes through the original
  Timeline replay_;
  SkippedMoves skipped_;
  std::size_t next_move_ = 0;
  bool has_arrived_ = false;   // before_ is at the time of that move, or at the end
  bool has_repeated_ = false;  // the replay has had that move, and before_ hasn't
  // What the replay has to do by itself before it goes on: run until it rests, then sit idle.
  Milliseconds time_to_run_ = 0ms;
  Milliseconds time_to_wait_ = 0ms;
  Milliseconds played_on_;
};

}  // namespace microsims
