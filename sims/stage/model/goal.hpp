#pragma once
// A figure's three goals: the specified experiment, and two that build on it. A goal is played in the
// Simulation view's own run, and starting one is a move, so links, rewinding and Undo need nothing more.
//
// The model declares their ids and titles (Model::declare_goals()), and sets the scene up for each. The sim's
// goals.cpp says what they ask for, in the same order:
//
//   {.task = texts::goal_old_price_aim,
//    .judge = goal<old_price_goal>,
//    .first_move = [](const QuorumCalculator&) { return std::string{"simulate-write"}; }}

#include <array>
#include <string>
#include <string_view>

#include "stage/model/model.hpp"
#include "stage/model/task.hpp"

namespace microsims::tasks {

struct Goal {
  Text task;  // the goal, never the method
  /// Gets the marks since the goal was started. Only a win's tick is remembered, so the status must be true of
  /// the scene as it is now. The first goal's judge also watches free play, and gives its verdict there once.
  ModelFunction<Status, const Attempt&> judge;
  /// Where the hand points until the reader has moved, as "id" or "id=value". It must not be an answer.
  ModelFunction<std::string> first_move{};
  /// A button of the model that the goal's card shows while it is enabled.
  std::string_view action{};
};

using Goals = std::array<Goal, Model::goal_count>;

}  // namespace microsims::tasks
