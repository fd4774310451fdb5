#pragma once
// Takes the user through a scripted story: decides what is on screen, and performs a step when the user
// asks for it. The run determines how far the story has gotten (model/story_progress.hpp). The player
// adds what a link doesn't store: the user's predictions, and whether they have moved on from the
// latest result.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/session/playback.hpp"
#include "stage/session/story_record.hpp"

namespace microsims {

class StoryPlayer {
 public:
  /// What is on screen.
  enum class Screen {
    setup,      ///< a step's situation, with its prediction or button
    playing,    ///< a step's captions
    result,     ///< what happened in the step
    challenge,  ///< the last step's goal
    finished,   ///< the recap
    away        ///< free play, by choice or because the run has left the story
  };

  /// `story` may be null. All four must outlive the player.
  StoryPlayer(const Story* story, Timeline& timeline, Playback& playback, StoryRecord& record)
      : story_(story), timeline_(timeline), playback_(playback), record_(record) {}

  /// The story, or null if the sim has none or it is hidden. The other methods need one.
  const Story* story() const { return is_hidden_ ? nullptr : story_; }
  void set_hidden(bool hidden);

  Screen screen() const;
  /// The index of the step on screen, or the number of steps once the story is finished.
  std::size_t current() const;
  /// The sentence on screen, with its markup and without the question. Empty in `finished` and `away`.
  std::string sentence() const;
  /// See Canvas::cue().
  std::string_view cue() const;
  /// The index of the answer that the user chose in this step.
  std::optional<std::size_t> prediction_in(std::size_t step) const;

  /// Whether the player is issuing a step's commands, and so drives the clock.
  bool is_performing() const { return is_performing_; }
  /// Whether act() would do anything.
  bool can_act() const;
  /// Does what the story's button says. `answer` is the user's prediction, if the step asks for one.
  void act(std::optional<std::size_t> answer);
  /// Rewinds to the setup of a step that has been reached.
  void return_to(std::size_t step);
  /// Skips from the start of the story to the setup of this step. The steps in between earn nothing.
  void skip_to(std::size_t step);
  /// Switches to free play, or back from it.
  void set_free(bool is_free);
  /// Whether the user has chosen free play, or the run has left the story.
  bool is_free() const { return is_free_ || screen() == Screen::away; }
  StoryRecord::Place place() const;
  /// Whether the clock waits for the story's button, so that Play can't run past a question.
  bool holds_clock() const { return is_waiting_ && story(); }

  /// Adds what the run has achieved to the record. Call this after each command and after time passes.
  void check();
  /// Keeps a replayed run from earning anything. If the run `is_own`, its current step still can.
  void after_replay(bool is_own);

  /// While is_performing(), these replace Playback::tick() and Playback::skip(). skip() returns the
  /// time that is left when the step ends.
  void tick(double wall_seconds);
  Milliseconds skip(Milliseconds time);

  /// Call these after a command that didn't come from the player, a jump, and a restart.
  void interrupt() { is_performing_ = is_waiting_ = false; }
  void after_jump();
  void after_restart();

 private:
  const StoryProgress& progress() const { return timeline_.model().story(); }
  const MoveCursor& cursor() const { return solution_ ? *solution_ : progress().cursor(); }
  bool shows_result() const;
  bool has_more_to_perform() const;
  void open_step();
  void prepare();
  void rewind(StoryProgress::Point point);
  void start_performing();
  bool has_new_caption() const;
  void show_caption();
  void issue(Command command);
  Milliseconds run(Milliseconds time);
  void finish_performing();

  const Story* story_;
  Timeline& timeline_;
  Playback& playback_;
  StoryRecord& record_;
  bool is_hidden_ = false, is_free_ = false, is_waiting_ = false;
  std::size_t first_own_step_ = 0;  // the steps before it were skipped or replayed
  bool is_shown_ = false;           // whether the challenge's solution has played in this attempt
  std::vector<std::optional<std::size_t>> predictions_;
  std::size_t results_read_ = 0;  // the user has moved on from this many results

  bool is_performing_ = false;
  std::size_t performed_step_ = 0;
  std::optional<MoveCursor> solution_;  // set during "Show me"
  // The caption on screen lags behind the run until the user has had time to read it.
  Text caption_;
  std::string caption_sentence_;
  double reading_seconds_left_ = 0, seconds_until_command_ = 0;
  double leftover_ms_ = 0;
};

}  // namespace microsims
