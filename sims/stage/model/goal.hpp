#pragma once
// A figure's three goals. The first is the specified experiment, which is judged on the figure's own run.
// The other two are tasks of the sim's story (task.hpp), named by their ids:
//
//   {.experiment = {.id = "goal-read-back",
//                   .title = texts::goal_read_back,
//                   .task = texts::goal_read_back_aim,
//                   .judge = [](const QuorumCalculator& model) { return judge_read_back(model); }},
//    .tasks = {"survive", "rewind"}}

#include <array>
#include <string_view>

#include "stage/model/task.hpp"

namespace microsims::tasks {

struct Experiment {
  const char* id;  // its tick is stored under this, so no task may have it
  Text title;
  Text task;  // the goal, never the method
  /// It also watches free play. Only a win's tick is remembered, so the status must be true of the scene
  /// as it is now.
  ModelFunction<Status> judge;
  /// The button that the hand points at until the reader has moved.
  std::string_view first_move{};
};

struct Goals {
  static constexpr std::size_t count = 3;

  Experiment experiment;
  std::array<std::string_view, count - 1> tasks;
};

}  // namespace microsims::tasks
