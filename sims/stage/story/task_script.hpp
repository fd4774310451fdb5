#pragma once
// Plays a script, which is a list of commands and waits separated by spaces:
//
//   deliver-2   presses a button
//   r=2         sets a control, unless it has that value already
//   +400        lets 400 ms of run time pass
//   ...         waits until the model is idle
//   @elected    waits for an event with this id
//
// The run that results doesn't depend on how the time is divided between calls.

#include <optional>
#include <string>
#include <string_view>

#include "stage/model/task.hpp"
#include "stage/timeline/timeline.hpp"

namespace microsims {

class TaskScript {
 public:
  /// A wait ends after this long, whatever it is waiting for.
  static constexpr Milliseconds longest_wait = 60s;

  TaskScript(std::string_view text, const Model& model);

  /// Plays at the end of the timeline for up to `time`, and returns the time that is left.
  Milliseconds play(Timeline& timeline, Milliseconds time = Milliseconds::max());
  bool at_end() const { return next_ >= text_.size(); }
  /// The command that the model rejected or the event that never came, either of which ends the script.
  const std::string& failure() const { return failure_; }

 private:
  std::string_view word() const;
  void issue(Timeline& timeline);
  bool wait(Timeline& timeline, Milliseconds& time);
  void fail();

  std::string text_, failure_;
  std::size_t next_ = 0;
  Milliseconds since_;  // when the next word became due
  std::size_t marks_before_command_;
};

/// The command that a word of a script stands for, or nullopt if it is a wait or names no control.
std::optional<Command> command_in(std::string_view word, const Model& model);
std::string word_for(const Command& command);

/// Every command that a task lets the learner give right now, whatever is left of its budget.
std::vector<Command> moves_in(const tasks::Task& task, const Model& model);

}  // namespace microsims
