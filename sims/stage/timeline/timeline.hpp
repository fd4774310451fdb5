#pragma once
// A run that can be rewound: an initial model, a log of timed commands, and a current position.
//
//   beginning        now                end
//      |--c---c-----c-^.......c..........|        c: a command
//
// Models are deterministic, so the state at any position is the result of replaying the log up to it.
// Checkpoints (copies of the model) keep those replays short. Appending a command in the middle of
// the run forks it, and the abandoned future is kept as "the other run".
//
// A timeline knows nothing about the wall clock or the page.

#include <algorithm>
#include <cstddef>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "stage/timeline/commands.hpp"

namespace microsims {

class Timeline {
 public:
  /// Once the log is longer than this, its oldest commands are discarded.
  static constexpr std::size_t max_commands = 10000;

  /// Work that is done in steps lets this much of a run pass in each.
  static constexpr Milliseconds slice = 1s;

  /// A point in the run. Commands take no time, so a time alone doesn't say whether a command has
  /// been applied yet.
  struct Position {
    Milliseconds at = 0ms;
    std::size_t applied = 0;  // how many commands of the log come before this position

    bool operator==(const Position&) const = default;
    friend bool is_before(Position one, Position other) {
      return one.at < other.at || one.applied < other.applied;
    }
  };

  explicit Timeline(std::unique_ptr<Model> initial) : model_(std::move(initial)) {}

  /// Called after go_to() and swap_runs(). Either may replace the model object, which invalidates
  /// pointers to its controls.
  Callback<void()> on_jump;

  /// The model at the current position.
  const Model& model() const { return *model_; }
  /// The event log of the whole run, including the part after the current position.
  const Record& record() const { return latest_model().record(); }
  /// The model at end().
  const Model& latest_model() const { return end_model_ ? *end_model_ : *model_; }
  /// The whole command log. The first position().applied commands are in the past.
  std::span<const TimedCommand> commands() const { return commands_; }
  std::span<const TimedCommand> past() const { return commands().first(applied_count_); }
  /// The run's unmade moves up to that position.
  std::vector<UnmadeMove> unmade_until(Position position) const;

  Milliseconds now() const { return model_->now(); }
  Position position() const { return {now(), applied_count_}; }
  /// The earliest position that is still kept.
  Position beginning() const { return {beginning_, 0}; }
  /// The furthest position that has been played.
  Position end() const { return {end_, commands_.size()}; }
  /// The position at that time, after all commands given at that time.
  Position position_at(Milliseconds at) const;
  /// The nearest event or command before or after the current position. A command counts twice: there
  /// is one stop just before it and one just after it.
  Position previous_stop() const;
  Position next_stop() const;
  /// Just before the last gesture among the first `count` commands. It keeps the first `kept` of them,
  /// which must be fewer.
  Position before_last_move(std::size_t kept, std::size_t count) const;
  Position before_last_move(std::size_t kept) const {
    return before_last_move(kept, applied_count_);
  }

  /// Where the next slice on the way to `at` ends. An idle model gets there in one.
  Milliseconds end_of_slice(Milliseconds at) const {
    return model_->moving() ? std::min(at, now() + slice) : at;
  }

  bool at_end() const { return applied_count_ == commands_.size() && now() >= end_; }
  /// Whether advance() would do anything.
  bool can_advance() const { return model_->moving() || !at_end(); }
  /// Whether old commands were discarded, so that the run can't be reproduced from its seed.
  bool truncated() const { return truncated_; }

  /// Applies a valid command at the current position and logs it. Forks unless at_end().
  void append(Command command, bool continues_gesture = false);
  /// Removes the last command, and plays on to end() without it. This is a jump.
  void take_back_last_command();
  /// Says that the last command ended a drag of this length, so that Undo returns to its start.
  void set_dragged_for(Milliseconds time) { commands_.back().dragged_for = time; }
  /// Keeps a move with the run without making it. Moves must be kept in order.
  void keep_unmade(UnmadeMove move) { unmade_.push_back(std::move(move)); }
  /// Moves forward, replaying logged commands and then extending the run. Time in which the model
  /// is idle is skipped and not counted. Returns false if the run ended, with the model idle,
  /// before the time was used up.
  bool advance(Milliseconds time);
  /// Extends the run to `at`, even if the model is idle. Forks unless at_end().
  void wait_until(Milliseconds at);
  /// Jumps to a position between beginning() and end().
  void go_to(Position position);

  // A long jump can be prepared in steps: a copy moves toward the position, and leaves a bookmark there.

  /// Applies one command, or lets a slice of time pass. Returns whether the timeline has arrived.
  bool move_toward(Position position);
  /// Makes a jump to the current position cost nothing, until the next bookmark.
  void set_bookmark() { bookmark_ = {applied_count_, model_->copy()}; }
  /// The same for the position of a copy of this run.
  void take_bookmark_from(Timeline twin);

  /// The final state of the run that the latest fork abandoned, or null.
  const Model* other_run() const { return other_run_ ? &other_run_->model() : nullptr; }
  /// Switches to the end of the other run. The current run becomes the other one.
  void swap_runs();

  /// Trades everything but on_jump with another timeline, without calling it.
  void exchange(Timeline& other) {
    std::swap(*this, other);
    std::swap(on_jump, other.on_jump);
  }
  /// Call this after changing the initial model's settings directly, before the first command.
  void discard_checkpoints() {
    checkpoints_.clear();
    bookmark_ = {};
  }

  // Copies share their checkpoints with the original. They have no other run, and no on_jump.

  Timeline copy() const;
  /// A copy that ends at this position. If the next command came sooner, the copy waits without it.
  Timeline copy_until(Position position) const;
  /// Frees all checkpoints but the first, so the next rewind has to replay the run from there.
  void keep_first_checkpoint() {
    checkpoints_.resize(std::min<std::size_t>(checkpoints_.size(), 1));
    bookmark_ = {};
  }

 private:
  struct Checkpoint {
    std::size_t applied = 0;  // how many commands of the log this model has applied
    std::shared_ptr<const Model> model{};

    Position position() const { return {model->now(), applied}; }
  };

  Timeline copy_with(std::unique_ptr<Model> model, std::size_t applied) const;
  void apply_next_command();
  void run_until(Milliseconds at);
  const Checkpoint& checkpoint_before(Position position) const;
  void start_near(Position position);
  void move_to(Position position);
  void fork();
  void discard_future();
  void checkpoint_if_due();
  void add_checkpoint();
  void truncate();

  std::unique_ptr<Model> model_;
  std::vector<TimedCommand> commands_;
  std::vector<UnmadeMove> unmade_;
  std::size_t applied_count_ = 0;
  Milliseconds beginning_ = 0ms, end_ = 0ms;
  bool truncated_ = false;
  std::unique_ptr<Model> end_model_;     // the model at end(), while the position is earlier
  std::unique_ptr<Timeline> other_run_;  // at its end

  std::vector<Checkpoint> checkpoints_;  // in order; the first is at beginning()
  Checkpoint bookmark_;                  // has no model unless one is set
  // A new checkpoint is due after this much time or this many commands.
  Milliseconds checkpoint_interval_ = 0ms;
  std::size_t commands_per_checkpoint_ = 0;
};

}  // namespace microsims
