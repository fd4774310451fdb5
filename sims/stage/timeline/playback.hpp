#pragma once
// Drives a timeline from the wall clock: decides whether simulated time passes, and how fast.
// Nothing here is part of a run. Pausing, speed and pacing (see pacer.hpp) affect only when the user
// sees each state, not which states the run goes through.
//
// A "moment" here is a key moment at which the model asks playback to stop; see Model::moment().

#include <optional>
#include <string_view>
#include <vector>

#include "stage/timeline/pacer.hpp"
#include "stage/timeline/timeline.hpp"

namespace microsims {

class Playback {
 public:
  /// Why the clock is stopped. When there are several reasons, state() reports the first in this list.
  enum class State {
    replay_finished,   ///< a replay has reached its end; see replay()
    at_moment,         ///< until the next command; see Model::moment()
    paused_by_script,  ///< until resume(), even across a reset
    paused_by_user,    ///< until resume() or a reset
    reviewing,         ///< after a jump into the past, until the next command
    playing,           ///< not stopped, although the model may be idle
  };

  /// A replay is sped up or slowed down to fit in this range of wall-clock time.
  static constexpr Milliseconds shortest_replay = 4000ms, longest_replay = 15000ms;

  /// `timeline` must outlive the playback. The owner must forward
  /// Timeline::on_jump to after_jump().
  Playback(Timeline& timeline, const Narrator& narrator) : timeline_(timeline), pacer_(narrator) {}

  State state() const;
  bool paused() const { return state() != State::playing; }
  /// Whether tick() would change anything.
  bool running() const { return !paused() && (timeline_.can_advance() || is_reading()); }

  /// Pauses until resume(). `reason` must be paused_by_user or paused_by_script.
  void pause(State reason);
  /// Clears every reason to stop. A finished replay starts over.
  void resume();
  /// Clears every reason to stop except a script's pause, and ends a replay.
  void continue_story();
  /// Pauses in the `reviewing` state until the next command, unless the timeline can't advance
  /// anyway. Opening a link to a moment pauses this way.
  void review();

  /// The user's multiplier for wall-clock time.
  double speed() const { return speed_; }
  void set_speed(double speed) { speed_ = speed; }

  /// Lets wall-clock time pass. The run advances by that time multiplied by speed() and
  /// Model::time_scale(), but slows down where the user needs time to read a status line. Pass
  /// false for `shows_status_line` while a task has taken their place.
  void tick(double wall_seconds, bool shows_status_line = true);
  /// Advances the run at once, without pacing and even when paused.
  void skip(double milliseconds);

  /// Rewinds, plays up to the current time and stops there. Any command ends the replay.
  void replay();
  /// Adds a caption to the replay, which waits for each to be read before it reaches the next.
  void add_caption(Milliseconds at, std::string_view sentence);
  /// The index of the caption on screen.
  std::size_t caption() const { return caption_; }

  /// Appends a valid command to the timeline, and continues if the clock was waiting for one. `kind`
  /// is the kind of the command's control.
  void execute(Command command, ControlKind kind, bool continues_gesture = false);

  /// Call this after the timeline jumps. Pauses in the `reviewing` state unless the jump was to the
  /// end.
  void after_jump();
  /// Call this once the timeline has a new run. Keeps the speed, any pause() in effect, and the list of
  /// moments already shown.
  void after_restart();
  /// Call this after Undo. If it has returned to a moment or to review()'s pause, the clock stops there again.
  void after_undo();
  /// Lifts a user's pause, and lets each moment stop the clock again.
  void clear_stops();
  /// Like clear_stops(), but also restores the default speed.
  void reset();

  /// The speed and the reasons to stop, which stay with a run while another one is on screen.
  struct Clock {
    double speed;
    State requested_pause, automatic_stop;
    std::vector<std::string_view> moments_shown;
  };
  Clock clock() const { return {speed_, requested_pause_, automatic_stop_, moments_shown_}; }
  /// Call this after Timeline::exchange(). A script's pause applies to the whole page, so it stays as it is.
  void restore(Clock clock);

 private:
  void advance(Milliseconds time);
  Milliseconds take_whole_milliseconds(double milliseconds);
  double replay_rate() const;
  void stop_at_new_moment();
  bool is_reading() const;
  Milliseconds read_captions(double wall_seconds);
  void show_due_caption();

  Timeline& timeline_;
  Pacer pacer_;
  double speed_ = 1;
  // The fraction of a millisecond left over from the last step, since models only advance by whole
  // milliseconds.
  double leftover_ms_ = 0;

  // The pause that the user or a script asked for, and the stop that playback made by itself. They
  // are separate because a command lifts only the automatic stop.
  State requested_pause_ = State::playing;  // playing, paused_by_user or paused_by_script
  State automatic_stop_ = State::playing;   // playing, reviewing or at_moment
  // The ids of the moments that have already stopped playback. In the at_moment state, the last one
  // is the current moment.
  std::vector<std::string_view> moments_shown_;
  std::optional<Timeline::Position> reviewed_;  // where review() last paused
  // The time at which the replay stops, or nullopt if there is no replay.
  std::optional<Milliseconds> replay_end_;

  struct Caption {
    Milliseconds at;
    double reading_seconds;
  };
  std::vector<Caption> captions_;
  std::size_t caption_ = 0;
  double caption_seconds_left_ = 0;
};

}  // namespace microsims
