#include "stage/timeline/slider_drag.hpp"

namespace microsims {
namespace {

// On the user's clock. A value that is held for longer has had an effect that the user could see.
constexpr double longest_passing_seconds = 0.3;

}  // namespace

bool moves_same_slider(const Timeline& timeline, const Command& command) {
  const auto log = timeline.commands();
  if (log.empty() || log.back().command.id != command.id) return false;
  const Control* control = timeline.model().controls().find(command.id);
  return control && control->kind == ControlKind::slider;
}

bool ends_in_passing_value(const Timeline& timeline) {
  const auto log = timeline.commands();
  if (log.size() < 2 || !log.back().continues_gesture) return false;
  const double held_seconds = seconds_of(timeline.end().at - log.back().at);
  return moves_same_slider(timeline, log[log.size() - 2].command) &&
         held_seconds < longest_passing_seconds * timeline.latest_model().time_scale();
}

bool replaces_passing_value(const Timeline& timeline, const Command& command) {
  return timeline.at_end() && moves_same_slider(timeline, command) &&
         ends_in_passing_value(timeline);
}

void take_back_passing_value(Timeline& timeline) {
  const Timeline::Position end = timeline.end();
  timeline.go_to({timeline.commands().back().at, end.applied - 1});
  timeline.wait_until(end.at);
}

}  // namespace microsims
