#pragma once
// What a hands-on story says right now. The sentences still have their markup.

#include <string>

#include "stage/story/task_player.hpp"

namespace microsims {

struct TaskWords {
  std::string sentence{};     // the setup, or the result
  std::string task{};         // the goal or the question; empty once there is a result
  std::string note{};         // what the goal says about the last move
  std::string hint{};         // the latest hint that was opened
  std::string explanation{};  // why the learner's prediction was wrong
};

/// One of the sentences of the task on screen, with its placeholders filled in from the run.
std::string with_placeholders_filled(const TaskPlayer& player, Text text);

/// Empty unless a task is on screen.
TaskWords task_words(const TaskPlayer& player);

/// The goal of the task on screen, even once it has a result. A step that is only watched has its question.
std::string task_goal(const TaskPlayer& player);

}  // namespace microsims
