#include "stage/timeline/playback.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace microsims {

Playback::State Playback::state() const {
  if (replay_end_ && timeline_.now() >= *replay_end_ && !is_reading())
    return State::replay_finished;
  // State lists the reasons to stop in order of priority.
  return std::min(requested_pause_, automatic_stop_);
}

void Playback::pause(State reason) {
  requested_pause_ = std::min(requested_pause_, reason);
}

void Playback::resume() {
  if (state() == State::replay_finished) timeline_.go_to(timeline_.beginning());
  requested_pause_ = automatic_stop_ = State::playing;
}

void Playback::continue_story() {
  if (requested_pause_ == State::paused_by_user) requested_pause_ = State::playing;
  automatic_stop_ = State::playing;
  replay_end_.reset();
}

void Playback::review() {
  reviewed_ = timeline_.position();
  automatic_stop_ = timeline_.can_advance() ? State::reviewing : State::playing;
}

void Playback::tick(double wall_seconds, bool shows_status_line) {
  // The longest step, in simulated milliseconds. Moments last at least this
  // long, so no step can skip one.
  constexpr double max_step_ms = 20;
  for (double seconds_left = wall_seconds * speed_; seconds_left > 1e-9 && running();) {
    const double simulated_ms_per_second =
        1000 * (replay_end_ ? replay_rate() : timeline_.model().time_scale());
    const double wall_step = std::min(seconds_left, max_step_ms / simulated_ms_per_second);
    seconds_left -= wall_step;
    if (replay_end_) {
      const Milliseconds limit = std::min(*replay_end_, read_captions(wall_step));
      advance(std::clamp(limit - timeline_.now(), 0ms,
                         take_whole_milliseconds(wall_step * simulated_ms_per_second)));
    } else if (!shows_status_line) {
      advance(take_whole_milliseconds(wall_step * simulated_ms_per_second));
    } else {
      const auto future_commands = timeline_.commands().subspan(timeline_.position().applied);
      const Milliseconds next_command_at =
          future_commands.empty() ? Milliseconds::max() : future_commands.front().at;
      advance(take_whole_milliseconds(pacer_.allow(
          timeline_.model(), wall_step, wall_step * simulated_ms_per_second, next_command_at)));
    }
    if (shows_status_line && !replay_end_ && timeline_.at_end()) stop_at_new_moment();
    if (paused()) leftover_ms_ = 0;
  }
}

void Playback::skip(double milliseconds) {
  advance(take_whole_milliseconds(milliseconds));
  pacer_.discard_lookahead();
  show_due_caption();
}

void Playback::replay() {
  if (timeline_.now() <= timeline_.beginning().at) return;
  replay_end_ = timeline_.now();
  timeline_.go_to(timeline_.beginning());
  resume();
}

void Playback::add_caption(Milliseconds at, std::string_view sentence) {
  captions_.push_back({at, seconds_to_read(sentence)});
  show_due_caption();
}

void Playback::execute(Command command, ControlKind kind, bool continues_gesture) {
  // If the model is idle, the status line that the pacer was slowing down for is gone, so reset the pacer.
  if (!timeline_.model().moving()) pacer_.reset();
  timeline_.append(std::move(command), continues_gesture);
  pacer_.discard_lookahead();
  // Stay paused at a moment if the user only picked an option, which often just prepares the next
  // command.
  const bool still_at_moment = automatic_stop_ == State::at_moment && kind == ControlKind::choice &&
                               timeline_.model().moment() == moments_shown_.back();
  if (!still_at_moment) automatic_stop_ = State::playing;
  replay_end_.reset();
  leftover_ms_ = 0;
}

void Playback::after_jump() {
  automatic_stop_ = timeline_.at_end() ? State::playing : State::reviewing;
  pacer_.reset();
  leftover_ms_ = 0;
  show_due_caption();
}

void Playback::after_restart() {
  after_jump();
  replay_end_.reset();
}

void Playback::after_undo() {
  after_restart();
  if (timeline_.position() == reviewed_) review();
  moments_shown_.clear();
  stop_at_new_moment();
}

void Playback::reset() {
  speed_ = 1;
  reviewed_.reset();
  clear_stops();
}

void Playback::clear_stops() {
  if (requested_pause_ == State::paused_by_user) requested_pause_ = State::playing;
  automatic_stop_ = State::playing;
  moments_shown_.clear();
}

void Playback::restore(Clock clock) {
  after_restart();
  speed_ = clock.speed;
  if (requested_pause_ != State::paused_by_script)
    requested_pause_ =
        clock.requested_pause == State::paused_by_user ? State::paused_by_user : State::playing;
  automatic_stop_ = clock.automatic_stop;
  moments_shown_ = std::move(clock.moments_shown);
}

void Playback::advance(Milliseconds time) {
  const bool was_in_past = !timeline_.at_end();
  const std::size_t applied_before = timeline_.position().applied;
  if (!timeline_.advance(time)) leftover_ms_ = 0;
  if (timeline_.position().applied != applied_before) pacer_.discard_lookahead();
  if (was_in_past && timeline_.at_end()) automatic_stop_ = State::playing;
}

// Returns the whole milliseconds, and saves the fraction for the next call.
Milliseconds Playback::take_whole_milliseconds(double milliseconds) {
  const double total = leftover_ms_ + milliseconds;
  // The epsilon keeps a floating-point error such as 0.9999999 from costing a millisecond.
  const double whole = std::floor(total + 1e-6);
  leftover_ms_ = std::max(0.0, total - whole);
  return Milliseconds{static_cast<std::int64_t>(whole)};
}

// Simulated seconds per wall-clock second during a replay.
double Playback::replay_rate() const {
  const Milliseconds length = replay_end_.value_or(0ms) - timeline_.beginning().at;
  if (length <= 0ms) return 1;
  return in_milliseconds(length) /
         in_milliseconds(std::clamp<Milliseconds>(length, shortest_replay, longest_replay));
}

// Whether a replay has a caption on screen that hasn't been read, or one that is waiting its turn.
bool Playback::is_reading() const {
  if (!replay_end_) return false;
  return caption_seconds_left_ > 0 ||
         (caption_ + 1 < captions_.size() && captions_[caption_ + 1].at <= timeline_.now());
}

// Lets reading time pass, and returns the time up to which the run may advance meanwhile.
Milliseconds Playback::read_captions(double wall_seconds) {
  // Stop short of the next caption's event, so that the scene doesn't give it away.
  constexpr Milliseconds margin = 80ms;
  caption_seconds_left_ -= wall_seconds;
  if (caption_ + 1 >= captions_.size()) return Milliseconds::max();
  const Caption& next = captions_[caption_ + 1];
  if (caption_seconds_left_ > 0) return next.at - margin;
  if (next.at <= timeline_.now()) {
    ++caption_;
    caption_seconds_left_ = next.reading_seconds;
  }
  return next.at;
}

// After a jump, only the first caption still gets its reading time.
void Playback::show_due_caption() {
  const bool is_at_start = timeline_.position() == timeline_.beginning();
  caption_ = 0;
  while (!is_at_start && caption_ + 1 < captions_.size() &&
         captions_[caption_ + 1].at <= timeline_.now())
    ++caption_;
  caption_seconds_left_ = is_at_start && !captions_.empty() ? captions_[0].reading_seconds : 0;
}

void Playback::stop_at_new_moment() {
  const std::string_view moment = timeline_.model().moment();
  const auto& shown = moments_shown_;
  if (moment.empty() || std::find(shown.begin(), shown.end(), moment) != shown.end()) return;
  moments_shown_.push_back(moment);
  automatic_stop_ = State::at_moment;
  pacer_.mark_as_read(timeline_.model());
}

}  // namespace microsims
