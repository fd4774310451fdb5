#pragma once
// Decides whether a link's run is an attempt at a task, and how it went. The first verdict stands, whatever
// free play follows it, so each move is judged while the link plays.

#include <memory>
#include <optional>
#include <vector>

#include "stage/model/sim.hpp"
#include "stage/story/task_player.hpp"

namespace microsims {

class LinkedAttempt {
 public:
  /// `initial` is the model that `run` started from. Moves after `shown_at` don't count.
  LinkedAttempt(const Sim& sim, std::size_t index, std::unique_ptr<Model> initial, Timeline& run,
                Playback& playback, Milliseconds shown_at);

  /// Call this when the run has reached the time of a valid move.
  void before_move(const Command& command);
  /// Whether this is about that task, and has seen the very moves that the run has made.
  bool has_followed(std::size_t index) const;
  /// Puts the attempt on screen, unless the run isn't one.
  void show_in(TaskPlayer& player);

 private:
  Timeline run_of(std::string_view script) const;
  bool begins_with(const Timeline& start) const;
  const Timeline* find_start();

  std::unique_ptr<Model> initial_;
  const Timeline& run_;
  Milliseconds shown_at_;
  StoryRecord record_;  // the link's author's, which nobody reads
  TaskPlayer author_;
  bool is_judged_ = false;  // whether author_ has the attempt
  std::vector<TimedCommand> seen_;
  std::optional<Timeline> own_start_, carried_start_;  // each is played once, when it is needed
};

}  // namespace microsims
