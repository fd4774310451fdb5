#pragma once
// A story: steps and puzzles, each a starting state and a goal that is checked against the run.
// A sim declares its own in story.cpp:
//
//   {.texts = texts::tasks::shrink(),  // shrink_title, shrink_setup, shrink_task, ... in texts.json
//    .start = "deliver-1 deliver-2 deliver-4 ...",
//    .controls = "r,ask-*",
//    .goal = [](const Attempt& attempt, const QuorumCalculator& model) {
//      if (attempt.count("stale-read") > 0) return won(texts::shrink_result);
//      return attempt.count("fresh-read") > 0 ? miss(texts::shrink_fresh) : Status{};
//    },
//    .solution = "r=2 +400 ask-3 +400 ask-5 ..."}
//
// `start`, `solution` and the result of `attack` are scripts; see story/task_script.hpp.
//
// Sentences can contain **bold** text, [[terms]] from sims/glossary.json, and colored nouns such as
// <<write:new price>>. The colors are write, read, good, bad, lead, conflict and peer, and pointing at
// a noun highlights its objects.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "stage/model/command.hpp"
#include "stage/model/record.hpp"
#include "stage/model/staging.hpp"
#include "stage/text/markup.hpp"
#include "stage/text/task_texts.hpp"

namespace microsims {
class Model;
}

namespace microsims::tasks {

/// Holds a lambda without captures whose last parameter is the sim's own model type:
///   .attack = [](const QuorumCalculator& model) { return worst_case(model.quorum()); }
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

/// The room for everything that is on screen at once, such as a task and the reason for a miss.
constexpr std::size_t max_screen_characters = 215;

/// What a goal has to say about the run so far.
struct Status {
  enum class Kind {
    none,
    note,  ///< progress
    miss,  ///< a wrong move, after which the goal can still be met
    lost,  ///< the attempt can no longer succeed; the reason must not give away a solution
    won
  };
  Kind kind = Kind::none;
  Text key{};
  std::string sentence{};
  bool is_foreseen = false;  // see doomed()

  bool is_final() const { return kind == Kind::lost || kind == Kind::won; }
};
Status note(Text sentence, NamedValues values = {});
Status miss(Text sentence, NamedValues values = {});
Status lost(Text sentence, NamedValues values = {});
/// A loss that takes foresight to see. A puzzle keeps it quiet, so that the learner can find out.
Status doomed(Text sentence, NamedValues values = {});
Status won(Text sentence, NamedValues values = {});

/// What has happened since the task's starting state.
struct Attempt {
  /// The commands and events, in order. `moves` is the part before an attack.
  std::span<const Mark> marks{}, moves{};
  /// Whether the attack has played to its end.
  bool was_attacked = false;

  /// How many commands and events have one of these ids: "stale-read,ask-*".
  int count(std::string_view ids) const;
};

/// Lets a named function be a goal: `.goal = goal<shrink_goal>`.
template <auto function>
constexpr auto goal = [](const Attempt& attempt, auto model) { return function(attempt, model); };

struct Budget {
  std::string_view counts{};  // the ids of the commands or events that use it up
  int most = 0;               // 0 for no budget
};

struct Task {
  Texts texts;

  // The starting state: the sim's defaults, then Story::authors_example, then `settings`, then `start`.
  // The first step has no seed and no start.
  std::string_view settings{};  // "n=3&w=2"
  std::uint32_t seed = 0;       // 0 for the page's
  std::string_view start{};
  /// Returns a script that replaces `start`, to keep what the learner chose in the step before, or
  /// nothing. It must take at least as long as `start`, and have at least as many commands.
  ModelFunction<std::string> carry{};

  /// The controls that the task is about: "r,ask-*". The scene offers only these, and a puzzle locks
  /// all others. A prediction without any plays its solution once it is answered.
  std::string_view controls{};
  /// The board's layout and parts, and the parts that it adds while the result is on screen.
  Staging shows{};
  Parts shows_once_won{};
  /// For a step in which the pointing hand would suggest an answer. Puzzles and predictions have none.
  bool hides_hand = false;

  /// For a prediction, the number of the correct answer, from 1.
  std::size_t correct = 0;

  /// Checked after each command and as time passes. It must look at the history, not at a passing state.
  ModelFunction<Status, const Attempt&> goal;
  /// What "Do it for me" or "Show a solution" plays. In a puzzle with an attack, it makes the design.
  std::string_view solution;
  /// Returns the rest of the solution, if that depends on the author's example.
  ModelFunction<std::string> solution_ending{};

  // Only for puzzles.

  Budget budget{};
  /// Finds the worst case for the learner's design, and returns it as a script that uses at least one
  /// control outside `controls`. The goal counts only once it has played.
  ModelFunction<std::string> attack{};
  /// How many moves the tests search. They let the model run for up to `pace` after each.
  int depth = 0;
  Milliseconds pace = 60s;
  /// A puzzle that was added after scores had been stored. It can be solved and assigned like any other,
  /// but `score=puzzles` leaves it out, so that those scores keep their meaning.
  bool is_bonus = false;

  Sentences sentences() const { return texts.sentences(); }
  bool asks() const { return correct > 0; }
  bool uses(std::string_view control) const { return matches_any(control, controls); }
};

struct Recap {
  Text rule;          // the lesson in one line
  Text trade_off;     // what it costs
  Text fine_print;    // what the guarantee doesn't cover
  Text real_systems;  // who does this
  Text question;      // as on an exam
  Text answer;
};

struct Story {
  std::vector<Task> steps, puzzles;
  Recap recap;
  /// Fills in the placeholders of a setup, a task, a question, an answer, an explanation, a hint or a reason.
  ModelFunction<std::string, Text> fill{};
  /// The settings that are only amounts or names: "balance,deposit". Every task takes these from the
  /// page's author, so it must be winnable, and its sentences true, with any of their values.
  std::string_view authors_example{};
  /// The controls that can't affect a goal, such as a chart's settings. A puzzle doesn't lock them.
  std::string_view unrelated_controls{};
  /// The panel's controls that the scene draws during a task, so the page needn't repeat them.
  std::string_view drawn_controls{};

  /// The steps, then the puzzles.
  std::size_t size() const { return steps.size() + puzzles.size(); }
  const Task& operator[](std::size_t index) const {
    return is_puzzle(index) ? puzzles[index - steps.size()] : steps[index];
  }
  bool is_puzzle(std::size_t index) const { return index >= steps.size(); }
  /// size() if no task has this id.
  std::size_t index_of(std::string_view id) const;

  /// Whether solving it by hand earns a point. In a story without puzzles, the last step does.
  bool is_scored(std::size_t index) const { return is_puzzle(index) || index + 1 == size(); }

  /// The task's goal, plus a puzzle's rules: its locked controls, its budget and its attack.
  Status judge(std::size_t index, const Attempt& attempt, const Model& model) const;
};

}  // namespace microsims::tasks
