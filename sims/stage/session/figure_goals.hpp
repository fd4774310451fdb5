#pragma once
// How a reader stands with a figure's three goals (model/goal.hpp). The first only watches the figure's
// run. The other two are tasks, which the Navigator puts on screen. The StoryRecord keeps the ticks.

#include <optional>
#include <string_view>
#include <vector>

#include "stage/model/goal.hpp"
#include "stage/session/navigator.hpp"

namespace microsims {

struct GoalCard {
  struct Entry {
    std::string_view id;
    Text title;
    bool is_done;
  };
  std::vector<Entry> goals{};  // empty if the page has none
  std::optional<std::size_t> started{};
  /// The goal to offer: the next one without a tick, other than the started one.
  std::optional<std::size_t> next{};

  // Only while the first goal is started. The TaskPlayer speaks for the other two.

  Text task{};
  tasks::Status status{};
  std::optional<Command> first_move{};
  bool is_unasked = false;  // free play has met it, without a press on Start
};

class FigureGoals {
 public:
  /// Every argument must outlive this.
  FigureGoals(ActiveRun& run, const TaskPlayer& tasks, StoryRecord& record, Navigator& navigator)
      : run_(run), tasks_(tasks), record_(record), navigator_(navigator) {}

  /// Starts a goal, from 0. Does nothing if there is no such goal, or the story is hidden.
  void start(std::size_t index);
  /// Goes back to the figure, as the reader left it.
  void leave();
  /// Has no goals unless the figure or one of its goals is on screen.
  GoalCard card() const;

  /// Call this after each move. A link's moves aren't the reader's own, and earn no tick.
  void note_move(bool is_own);
  /// Ticks the first goal if the figure's run meets it.
  void check();

 private:
  enum class Watching { quietly, started, unasked };

  const tasks::Goals* goals() const;
  bool is_figure_on_screen() const { return tasks_.screen() == TaskPlayer::Screen::free; }
  GoalCard::Entry entry_of_task(std::string_view id) const;
  void describe_experiment(GoalCard& card) const;

  ActiveRun& run_;
  const TaskPlayer& tasks_;
  StoryRecord& record_;
  Navigator& navigator_;
  Watching watching_ = Watching::quietly;  // the first goal
  bool has_own_move_ = false;              // the last move was the reader's
  bool has_moved_since_start_ = false;
};

}  // namespace microsims
