#pragma once
// A scripted story, which the learner predicts and watches. New stories are hands-on (task.hpp). A sim declares its own in story.cpp, with the sentences in texts.json:
//
//   {.id = "shrink",
//    .title = texts::shrink_title,        // "Shrink the read quorum"
//    .setup = texts::shrink_setup,        // "Reads would be faster with R = 2."
//    .question = texts::shrink_question,  // "Could the checkout then show the old price?"
//    .answers = {texts::yes, texts::no},
//    .correct = 0,
//    .moves = {set("r", "2"), press("simulate-stale-read").say(texts::shrink_reading),
//              wait_for_rest()},
//    .result = texts::shrink_result,      // "The checkout shows {old}: a [[stale read]]."
//    .moment = texts::shrink_moment}      // "stale read"
//
// Sentences can contain **bold** text and [[terms]], which must be in sims/glossary.json. A sentence
// has room for max_story_characters, which a setup shares with its question.
//
// A story issues ordinary commands, and story_progress.hpp recognizes them in a run. Each step starts
// from exactly the state in which the previous one ended, so a step can end in the middle of a
// protocol. Only the first step has to cope with time having passed.

#include <cstddef>
#include <string>
#include <type_traits>
#include <vector>

#include "stage/model/command.hpp"
#include "stage/model/record.hpp"
#include "stage/text/text.hpp"

namespace microsims {

class Model;

constexpr std::size_t max_story_characters = 160;

/// Holds a lambda without captures whose last parameter is the sim's own model type:
///   Condition safe = [](const QuorumCalculator& model) { return model.quorum().consistent(); };
template <typename Result, typename... Arguments>
class ModelFunction {
 public:
  ModelFunction() = default;
  template <typename Lambda>
  requires std::is_empty_v<Lambda> ModelFunction(Lambda /*unused*/)
      : call_([](Arguments... arguments, const Model& model) -> Result {
          return Lambda{}(arguments..., Downcast{&model});
        }) {}

  explicit operator bool() const { return call_ != nullptr; }
  Result operator()(Arguments... arguments, const Model& model) const {
    return call_(arguments..., model);
  }

 private:
  struct Downcast {
    const Model* model;
    template <typename M>
    operator const M&() const {
      return static_cast<const M&>(*model);
    }
  };
  Result (*call_)(Arguments..., const Model&) = nullptr;
};

using Condition = ModelFunction<bool>;

/// One command or one wait in a step. Create it with the functions in `moves` below.
struct Move {
  const char* control = nullptr;
  const char* value = nullptr;  // as it appears in a link: "3", "true", "leaderless"
  ModelFunction<Command> pick{};
  const char* event = nullptr;
  Condition until{};
  Milliseconds duration = 0ms;
  Text caption{};
  const char* cue_name = nullptr;
  const char* alternative = nullptr;

  bool is_command() const { return control || pick; }

  /// Shows this sentence from this move on. The clock waits until the previous one has been read.
  Move say(Text sentence) const;
  /// Sets Canvas::cue() from this move on, through the step's result.
  Move cue(const char* name) const;
  /// Lets a press of this other button count as the move too, as in a link from an earlier release.
  Move or_press(const char* button) const;
};

namespace moves {

Move press(const char* control);
/// Skipped if the control already has this value.
Move set(const char* control, const char* value);
/// A command that depends on the state, such as crashing whichever node is the leader.
Move issue(ModelFunction<Command> pick);

/// Waits for a Mark with this id to be logged after the latest command.
Move wait_for(const char* event);
/// Waits for a condition, which is checked every 20 ms and when the model goes idle.
Move wait_until(Condition condition);
/// Lets this much run time pass, or less if the model goes idle.
Move wait_about(Milliseconds duration);
/// Waits until the model is idle.
Move wait_for_rest();

}  // namespace moves

/// One requirement of the goal in "Your turn". The page shows them as a checklist.
struct Check {
  Text label;  // at most 40 characters
  Condition is_met;
};

struct Step {
  const char* id;        // kebab-case
  Text title;            // "Write to a quorum"
  Text setup;            // the situation; in the last step, the goal
  const char* cue = "";  // Canvas::cue() until a move sets another one

  /// Puts the scene in the state that the setup describes. These moves happen all at once, before the
  /// setup appears. The first step can't have any.
  std::vector<Move> prepare{};

  // A step has either a prediction, whose answers start the moves, or a button that does.
  Text question{};
  std::vector<Text> answers{};  // two or three, of a word or two each
  std::size_t correct = 0;
  Text action{};  // "Raise the price to $5"

  /// The step ends with its last move, which is usually a wait. In the last step, the moves only
  /// prepare the challenge.
  std::vector<Move> moves{};

  // Only for the last step, which ends when all its checks are met at once.
  std::vector<Check> checks{};
  std::vector<Move> solution{};  // what "Show me" does

  Text result;  // what happened, and its name
  Text moment;  // the label on the timeline, of one to three words
};

struct Recap {
  Text rule;          // the lesson in one line
  Text trade_off;     // what it costs
  Text fine_print;    // what the guarantee doesn't cover
  Text real_systems;  // who does this
  Text question;      // as on an exam
  Text answer;
  Text next_problem{};  // the problem that the next sim solves
};

struct Story {
  std::vector<Step> steps;
  Recap recap;
  /// Fills in the placeholders of any setup, caption or result. A result is filled in once, when its
  /// step ends.
  ModelFunction<std::string, Text> fill{};
  /// The ids of controls that can't affect the story, such as a chart's settings: "latency,rate".
  /// Using any other control out of turn leaves the story.
  std::string_view unrelated_controls{};

  std::string sentence(Text text, const Model& model) const;
};

/// The phrases marked as [[terms]] in a sentence.
std::vector<std::string_view> terms_in(std::string_view sentence);
/// A sentence without the marks of terms, colored nouns and bold text.
std::string without_markup(std::string_view sentence);

}  // namespace microsims
