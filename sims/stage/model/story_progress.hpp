#pragma once
// How far a run has gotten in its sim's story. Progress is a function of the run alone, and every
// model carries its own, so rewinding and opening a link land on the right step.
//
//   ready ──► running ──► ready ──► ... ──► challenge ──► finished
//     └──────────┴──► away          any other command, or a wait that never ends

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "stage/model/story.hpp"

namespace microsims {

/// Waits are checked only at multiples of this, so that they end at the same time however the run is
/// divided into steps.
constexpr Milliseconds story_check_interval = 20ms;
/// Whether the model is at such a time, or idle and so unable to reach one.
bool is_story_check_due(const Model& model);
/// A wait that lasts this long has failed. A goal is no longer checked this long after a command.
constexpr Milliseconds longest_story_wait = 180s;

/// A position in a list of moves.
class MoveCursor {
 public:
  MoveCursor() = default;
  MoveCursor(std::span<const Move> moves, const Model& model);

  bool at_end() const { return moves_.empty(); }
  /// The command that is due now, if any.
  std::optional<Command> command(const Model& model) const;
  /// Whether this is the command that is due, or its alternative.
  bool accepts(const Command& given, const Model& model) const;
  /// Moves past the command that is due. Call this just before it takes effect.
  void take_command(const Model& model);
  /// Moves past waits that are over and settings that are already in place. Returns false if the
  /// next move can never be completed.
  bool update(const Model& model);

  /// The latest caption and cue, including those of the next move.
  Text caption() const { return caption_; }
  const char* cue() const { return cue_; }

 private:
  void next(const Model& model);
  void enter(const Model& model);
  bool is_complete(const Move& move, const Model& model) const;

  std::span<const Move> moves_;  // those that are left
  Milliseconds since_ = 0ms;     // when the next move became due
  std::size_t marks_before_command_ = 0;
  Text caption_;
  const char* cue_ = nullptr;
};

class StoryProgress {
 public:
  enum class Phase {
    away,       ///< the run has left the story, or there is none
    ready,      ///< the current step hasn't started
    running,    ///< its moves are in progress
    challenge,  ///< the user is working toward the last step's goal
    finished
  };

  /// A point in the run: its time, and the number of commands before it.
  struct Point {
    Milliseconds at = 0ms;
    std::size_t commands = 0;
  };
  struct Result {
    std::string sentence;
    Point end;
  };

  StoryProgress() = default;
  StoryProgress(const Story& story, const Model& model);

  Phase phase() const { return phase_; }
  /// One for each finished step. The current step is the next one.
  const std::vector<Result>& results() const { return results_; }
  /// Whether the cursor is still in Step::prepare.
  bool is_preparing() const { return is_preparing_; }
  /// Where the current step's preparation starts or, once that is over, where its moves do.
  Point step_start() const { return step_start_; }
  /// Where the challenge starts, after the moves that prepare it.
  Point challenge_start() const { return challenge_start_; }
  /// Whether nothing has been done since the latest step ended.
  bool just_finished_step() const { return just_finished_step_; }
  /// Whether the model has run on since the latest step ended.
  bool has_drifted() const { return has_drifted_; }
  const MoveCursor& cursor() const { return cursor_; }
  /// The cue with which the latest step ended.
  const char* final_cue() const { return final_cue_; }

  /// How many events with this id have been logged since the current step started or, in the last
  /// step, since its challenge did.
  std::size_t count_events(std::string_view id, const Model& model) const;

  // The model calls these.

  /// Whether after_time() must be called at each multiple of story_check_interval.
  bool needs_checks(Milliseconds now) const;
  void before_command(const Command& command, const Model& model);
  void after_command(const Model& model);
  void after_time(const Model& model);

 private:
  const Step& step() const { return story_->steps[results_.size()]; }
  bool starts_by_waiting(const Model& model) const;
  void begin_moves(const Model& model, bool is_preparation);
  void begin_challenge(const Model& model);
  void check(const Model& model);
  void finish_step(const Model& model);

  const Story* story_ = nullptr;
  Phase phase_ = Phase::away;
  MoveCursor cursor_;
  std::vector<Result> results_;
  Point step_start_, challenge_start_, latest_command_;
  std::size_t marks_before_step_ = 0;
  bool just_finished_step_ = false, has_drifted_ = false, is_preparing_ = false;
  const char* final_cue_ = "";
};

}  // namespace microsims
