#include "stage/session/replayer.hpp"

#include <algorithm>
#include <utility>

namespace microsims {
namespace {

// Under other settings, the same message may have another number. Returns 0 if it isn't in flight.
MessageNumber counterpart_of(const Message& wanted, const Model& replayed) {
  MessageNumber found = 0;
  for (const Message& message : replayed.record().messages()) {
    const bool is_alike = message.is_in_flight() && message.kind == wanted.kind &&
                          message.from == wanted.from && message.to == wanted.to;
    if (is_alike && (found == 0 || message.number == wanted.number)) found = message.number;
  }
  return found;
}

}  // namespace

Replayer::Replayer(const RunRecipe& original, std::unique_ptr<Model> then,
                   std::unique_ptr<Model> now, Milliseconds played_on)
    : original_(original),
      before_(std::move(then)),
      replay_(std::move(now)),
      played_on_(played_on) {}

bool Replayer::step() {
  const bool has_move = next_move_ < original_.moves.size();
  if (time_to_run_ > 0ms) {
    const Milliseconds slice = std::min(time_to_run_, Timeline::slice);
    time_to_run_ = replay_.advance(slice) ? time_to_run_ - slice : 0ms;
  } else if (time_to_wait_ > 0ms) {
    const Milliseconds until = replay_.now() + time_to_wait_;
    replay_.wait_until(replay_.end_of_slice(until));
    time_to_wait_ = until - replay_.now();
  } else if (!has_arrived_) {
    run_both_toward(has_move ? original_.moves[next_move_].at : original_.end);
  } else if (!has_move) {
    time_to_run_ = std::exchange(played_on_, 0ms);
    return time_to_run_ > 0ms;
  } else if (!has_repeated_) {
    repeat(original_.moves[next_move_]);
    has_repeated_ = true;
  } else {
    apply_command(*before_, original_.moves[next_move_++].command);
    has_arrived_ = has_repeated_ = false;
  }
  return true;
}

double Replayer::progress() const {
  const double share_of_moves =
      static_cast<double>(next_move_) / static_cast<double>(original_.moves.size() + 1);
  const double share_of_time =
      in_milliseconds(before_->now()) / in_milliseconds(original_.end + 1ms);
  return (share_of_moves + share_of_time) / 2;
}

void Replayer::run_both_toward(Milliseconds at) {
  replay_.advance(before_->run(std::min(at - before_->now(), Timeline::slice)));
  has_arrived_ = before_->now() >= at || !before_->moving();
  if (!has_arrived_) return;
  // An idle model's clock stands still, so the log doesn't show that the learner waited. Without the
  // extra wait, moves that followed each other would overlap under a slower setting.
  constexpr Milliseconds longest_wait = 30s;
  if (at > 0ms && !before_->moving()) time_to_run_ = longest_wait;
  // A link can have idle time.
  time_to_wait_ = at - before_->now();
  before_->wait(time_to_wait_);
}

void Replayer::repeat(const TimedCommand& move) {
  // A script may have changed such a setting midway. The replay has one value throughout.
  if (is_replaying_setting(before_->controls().find(move.command.id))) return;
  const Model& after = replay_.model();
  Command command = move.command;
  if (fault_of(command.id))
    command.value = phrase({"m", counterpart_of(targeted_message(*before_, command), after)});
  replay_.advance(time_until_enabled(after, command.id).value_or(0ms));
  if (!validate_command(after, command)) {
    replay_.append(std::move(command), move.continues_gesture);
  } else if (skipped_.count++ == 0) {
    skipped_.first = history_label(*before_, move.command);
  }
}

}  // namespace microsims
