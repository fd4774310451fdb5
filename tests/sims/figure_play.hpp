#pragma once
// Plays a figure as a reader does, so that a test can check what is drawn and said against a tally
// of its own.
//
//   play::Figure figure{"consistent-hash-ring", "?seed=3"};
//   int nodes = 5;
//   figure.after_command = [&](const Command& command) { nodes += command.id == "add-node"; };
//   figure.check = [&] { CHECK(figure.shows(phrase({nodes, " nodes"}))); };
//   figure.play_at_random(3, 30);
//
// A check that fails reports the moves so far, the status line and the scene's text.

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "play.hpp"
#include "stage/draw/watched.hpp"
#include "stage/raster/rasterizer.hpp"

namespace play {

/// A figure's scene in a book's column.
inline constexpr ImVec2 laptop_figure{688, 490};
inline constexpr ImVec2 phone_figure{358, 450};
/// Nothing is drawn, which makes long random play affordable.
inline constexpr ImVec2 undrawn_figure{0, 0};

class Figure {
 public:
  /// Opens the sim as a page with this query does.
  explicit Figure(std::string_view sim, std::string_view query = "", ImVec2 size = laptop_figure);

  /// Called after each command that was accepted, including each one of a gesture.
  std::function<void(const microsims::Command&)> after_command = [](const microsims::Command&) {};
  /// Called with a fresh picture after each move, and whenever time has passed.
  std::function<void()> check = [] {};
  /// The controls that random play uses, at first the model's on the first screen. Add others, such
  /// as "clear-run" (the Reset button) or a setting, if the tally understands them.
  Ids controls;

  // Moves. As in a page, one that has to wait for an animation finishes it first.

  /// Gives commands, as in "w=2,simulate-write". A refusal fails the test.
  void use(std::string_view commands);
  /// Changes a setting with its widget, as in "level=causal", which may replay the run or start over.
  /// Unlike use(), it doesn't call `after_command`.
  void change(std::string_view setting);
  /// Activates one of targets(), which may refuse.
  void tap(std::string_view target);
  /// Starts a goal, from 1. The second and third put their tasks on screen, and answer any prediction.
  void start_goal(int number);
  void leave_goal();
  /// Presses Test It in a task, and waits for the outcome.
  void attack();
  /// Lets seconds of run time pass.
  void wait(double seconds);
  /// Waits until the model is idle, or for `long_enough` if it never is.
  void settle();
  /// Gives the invited command, and waits for its result.
  void accept_invitation();
  /// Uses `controls` or a task's own, and targets, at rest, during animations and twice in a row. Ends settled.
  void play_at_random(std::uint32_t seed, int moves);

  // What the reader sees. The cast's easing is skipped, and chips are shown.

  bool is_drawn() const { return watched_.options.size.x > 0; }
  /// The status line.
  std::string said() const;
  microsims::GoalCard goals() const;
  /// What the started goal says about the run.
  microsims::tasks::Status verdict() const;
  bool has_won() const { return verdict().kind == microsims::tasks::Status::Kind::won; }
  std::optional<microsims::Command> invitation() const;
  /// The scene's text and pieces, in the order of drawing.
  const std::vector<microsims::Canvas::OccupiedArea>& drawn() const;
  const std::vector<microsims::Canvas::Target>& targets() const;
  /// The lines of text whose centers are in the box.
  std::vector<std::string> labels(const microsims::Box& box = microsims::Canvas::page()) const;
  /// Whether the scene has these words, even if they wrap.
  bool shows(std::string_view words) const;
  /// A pixel of the scene, in the light theme.
  ImU32 color_at(ImVec2 point);

  const microsims::Session& session() const { return *session_; }

 private:
  void finish_animation_before(const std::string& control);
  std::optional<microsims::Error> give(const microsims::Command& command);
  void move_at_random(distributed::Generator& rng);
  void use_control_at_random(const std::string& id, distributed::Generator& rng);
  void look();

  std::unique_ptr<microsims::Session> session_;
  microsims::Watched watched_;
  microsims::Rasterizer rasterizer_;
  bool is_painted_ = false;
  std::string moves_;
};

/// The whole numbers in a text: 1500 and 2 for "$1,500 on Node 2".
std::vector<int> whole_numbers_in(std::string_view text);

}  // namespace play
