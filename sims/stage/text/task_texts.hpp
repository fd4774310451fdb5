#pragma once
// The sentences of one step or puzzle (model/task.hpp). The build collects them from the keys in
// texts.json that start with the task's id, so texts::tasks::shrink() has `shrink_title` as its title.

#include <array>

#include "stage/text/text.hpp"

namespace microsims::tasks {

struct Sentences {
  Text title{};   // ID_title
  Text setup{};   // ID_setup: the situation
  Text task{};    // ID_task: the goal, never the method
  Text result{};  // ID_result: what happened, with its standard name
  // ID_why_question and ID_why: a condition or a reason that doesn't fit into the result.
  Text why_question{}, why{};

  Text question{};                     // ID_question: makes the step a prediction
  std::array<Text, 3> answers{};       // ID_answer_1, ...
  std::array<Text, 3> explanations{};  // ID_explanation_1, ...: one for each wrong answer

  std::array<Text, 2> hints{};  // ID_hint_1 and ID_hint_2: for a puzzle, or a figure's goal
  Text budget{};                // ID_budget: "Reads: {used} of {most}"
  Text broke{};                 // ID_broke: captions the task's picture in the recap
};

struct Texts {
  const char* id;  // kebab-case
  /// A function, so that building a story copies one pointer for each task.
  Sentences (*sentences)() = [] { return Sentences{}; };
};

}  // namespace microsims::tasks
