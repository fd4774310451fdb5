#pragma once
// How a reader stands with a figure's goals (model/goal.hpp). It all follows from the run, except for the
// ticks, which the StoryRecord keeps.

#include <optional>
#include <string_view>
#include <vector>

#include "stage/model/goal.hpp"
#include "stage/model/sim.hpp"
#include "stage/story/story_record.hpp"

namespace microsims {

struct GoalCard {
  struct Entry {
    const Control* button;  // starts the goal; its label is the title
    bool is_done;
  };
  std::vector<Entry> goals{};  // empty if the page has none

  /// The goal that was started. The members from `task` to `first_move` are about it.
  std::optional<std::size_t> started{};
  Text task{};
  tasks::Status status{};
  const Control* action = nullptr;
  std::optional<Command> first_move{};

  /// The first goal's verdict, while the free play that earned its tick is on screen.
  std::string verdict_of_free_play{};

  /// The goal to offer: the next one without a tick, other than the started one.
  std::optional<std::size_t> next{};
};

GoalCard goal_card(const Sim& sim, const Model& model, const StoryRecord& record);

/// The started goal's status, or the first one's in free play. The sim must have goals.
tasks::Status goal_status(const Sim& sim, const Model& model);

/// Ticks the goal that goal_status() is about, if it is met. Returns whether the tick is new.
bool tick_met_goal(const Sim& sim, const Model& model, StoryRecord& record);

}  // namespace microsims
