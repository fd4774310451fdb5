#pragma once
// Each folder in sims/ exports one Sim, which is looked up by id.

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "stage/model/model.hpp"
#include "stage/model/narrator.hpp"
#include "stage/model/staging.hpp"

namespace microsims {

class Canvas;
class View;
class Session;
struct Box;
namespace tasks {
struct Goals;
struct Story;
}  // namespace tasks

/// An entry under Experiments: a question and its answer. Controls join it with Control::in_experiment().
struct Question {
  const char* id;  // kebab-case; the value of the `question` URL parameter
  Text words;      // "How often is a read stale?"
  /// Fills in Canvas::answer() and draws the chart in the box. See `draw_with_model` in draw/view.hpp.
  void (*answer)(Canvas&, const Box&, const Model&) = nullptr;
  int chart_height = 0;  // in CSS pixels; 0 for no chart

  /// Whether the control appears under this question.
  bool has(const Control& control) const {
    return control.experiment.english() == std::string_view{words.english()};
  }
};

struct Sim {
  std::string_view id;                              // "quorum-calculator"
  Text title;                                       // "Quorum Calculator"
  std::vector<KeyedSentence> (*texts)() = nullptr;  // the strings in its texts.json
  double step = 0.5;                                // simulated seconds per press of Step
  std::unique_ptr<Model> (*make_model)(std::uint64_t seed) = nullptr;
  std::unique_ptr<View> (*make_view)() = nullptr;
  const Narrator& (*narrator)() = nullptr;
  /// The controls that `only=first` offers, such as "add-node,reset". If empty, it offers the main controls.
  std::string_view only_first{};
  /// The moves that it also offers, but only in the scene.
  std::string_view only_first_in_scene{};
  /// If false, the Messages tab appears only if a task, a guide or a URL asks for it.
  bool has_messages_tab = true;
  /// Puts the main controls above the stage instead of below it.
  bool has_controls_on_top = false;
  std::span<const Question> questions{};  // empty if the sim has no Experiments
  const tasks::Story& (*tasks)() = nullptr;
  /// The events that get a labeled mark on the timeline: each Mark's id, and a label of one to three
  /// words.
  std::span<const Named> moments{};
  /// The Simulation view's seed if the URL has none, for a sim in which seed 1 gives an untypical run.
  /// The story doesn't use it.
  std::uint32_t default_seed = 1;
  /// Creates a session of the sim's own kind, which keeps something from one run to the next. Null if
  /// a plain one will do.
  std::unique_ptr<Session> (*make_session)(const Sim&, std::uint32_t seed) = nullptr;
  /// Whether that session starts a new run for every attempt, with whatever settings the last one left.
  /// Such a sim has no Undo, Step or Speed. Its tasks take any settings and judge only the last run,
  /// and it can be run before a prediction is answered.
  bool starts_runs_afresh = false;
  /// Whether the scene is drawn on a board (cast/board.hpp), and what the board shows in the
  /// Simulation view.
  bool has_board = false;
  Staging shows{};
  /// Whether the sim follows a textbook's specification. A plain URL then opens its Simulation view,
  /// which is laid out as a figure: the scene, the status line and the specified controls.
  bool is_specified = false;
  /// A figure's goals.
  const tasks::Goals& (*goals)() = nullptr;
  /// Returns what the Simulation view of any other sim suggests trying.
  std::array<Text, 3> (*things_to_try)() = nullptr;
  /// The modes in which those things are possible, as in "by-hand=false&item=none,in-stock". They aren't
  /// suggested while one of these controls has another value.
  std::string_view things_to_try_need{};
};

/// Fills in a Sim's factories from its model and view classes:
///   const Sim quorum_calculator = sim_of<QuorumCalculator, QuorumCalculatorView>({.id = ...});
template <typename M, typename V>
constexpr Sim sim_of(Sim sim) {
  sim.make_model = [](std::uint64_t seed) -> std::unique_ptr<Model> {
    return std::make_unique<M>(seed);
  };
  sim.make_view = []() -> std::unique_ptr<View> { return std::make_unique<V>(); };
  return sim;
}

/// All sims in this build, in alphabetical order. A page's module has only its own sim, and lacks
/// this function and the next.
const std::vector<const Sim*>& all_sims();

/// The sim with that id, or null.
const Sim* find_sim(std::string_view id);

}  // namespace microsims
