#pragma once
// Decides what the page tells the user about a session. The sim's narrator proposes a status line, but it doesn't
// know whether the clock is paused or the suggested control is hidden. The presenter does, and adjusts it.
//
// A presenter is a read-only view with no state of its own: Presenter{session}.status_line()

#include <optional>
#include <string>

#include "stage/session/session.hpp"

namespace microsims {

class Presenter {
 public:
  explicit Presenter(const Session& session) : session_(session) {}

  /// The sentence above the scene. It only suggests a step that the user can take right now.
  StatusLine status_line() const;

  /// A figure's goals. There are none in the story, or if the page doesn't offer every control.
  GoalCard goals() const;

  /// The move that the status line or a goal invites, if the scene is at rest and the page offers every control.
  std::optional<Command> invitation() const;

  /// The story's sentence and question as plain text. Empty while the page shows the status line instead.
  std::string story_sentence() const;

  /// The results in the Experiments panel as text for screen readers. Empty while the panel is closed.
  std::string experiment_results() const;

 private:
  StatusLine with_usable_control(StatusLine status) const;
  bool should_suggest_play() const;

  const Session& session_;
};

}  // namespace microsims
