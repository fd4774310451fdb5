#pragma once
// Plays a hands-on story as a learner would, so that a test can check what each task says.
//
//   Session session{*find_sim("quorum-calculator"), 1};
//   play::open_task(session, "shrink");
//   CHECK(play::moves(session, "r=2 ask-3 ask-5 ...") == texts::shrink_result);

#include <catch2/catch_test_macros.hpp>

#include "scene_text.hpp"
#include "stage/story/task_script.hpp"

namespace microsims {

/// Texts are equal if they have the same key.
inline bool operator==(Text one, Text other) {
  return one.english() == other.english() || (one.empty() && other.empty());
}
inline std::ostream& operator<<(std::ostream& out, Text text) {
  return out << '"' << text.english() << '"';
}

}  // namespace microsims

namespace play {

/// Opens a task, and gives the correct answer if it asks a question.
inline void open_task(microsims::Session& session, std::string_view id) {
  REQUIRE_FALSE(session.navigator().open_task(id));
  if (session.tasks().task().asks())
    session.navigator().advance_story(session.tasks().task().correct - 1);
}

/// Makes moves by hand, written as a script without `@`. Returns the sentence that the goal has for them.
inline microsims::Text moves(microsims::Session& session, std::string_view script) {
  while (!script.empty()) {
    const std::string word{microsims::take_until(script, ' ')};
    INFO(word);
    if (const auto command = microsims::command_in(word, session.model())) {
      REQUIRE_FALSE((command->value ? session.set(command->id, *command->value)
                                    : session.press(command->id)));
    } else {
      REQUIRE((word == "..." || word.starts_with('+')));
      REQUIRE_FALSE(session.advance(word == "..." ? long_enough : std::stod(word) / 1000));
    }
  }
  return session.tasks().status().key;
}

/// Some moves in a task, and what they should lead to.
struct Outcome {
  std::string_view task, script;
  microsims::Text sentence;
  std::vector<std::string> labels{};  // in the scene, at every size
};

/// Plays each script from the start of its task.
inline void check_outcomes(std::string_view sim, std::initializer_list<Outcome> outcomes) {
  for (const auto& [task, script, sentence, labels] : outcomes) {
    INFO(task << ": " << script);
    microsims::Session session{*microsims::find_sim(sim), 1};
    open_task(session, task);
    CHECK(moves(session, script) == sentence);
    for (const ImVec2 size : scene_sizes) {
      for (const std::string& label : labels) {
        INFO("'" << label << "' at width " << size.x << " in:\n" << scene_text(session, size));
        CHECK(scene_shows(session, label, size));
      }
    }
  }
}

/// The text of the answer that a prediction counts as correct.
inline microsims::Text correct_answer(std::string_view sim, std::string_view id) {
  microsims::Session session{*microsims::find_sim(sim), 1};
  REQUIRE_FALSE(session.navigator().open_task(id));
  const microsims::tasks::Task& task = session.tasks().task();
  return task.sentences().answers[task.correct - 1];
}

/// Lets a solution or an attack play to its end.
inline void watch(microsims::Session& session) {
  for (int tick = 0; session.tasks().is_performing() && tick < 2000; ++tick) session.tick(0.25);
}

/// Presses Test It, and returns the sentence that the goal has for the outcome.
inline microsims::Text attack(microsims::Session& session) {
  session.navigator().act_in_task(&microsims::TaskPlayer::attack);
  watch(session);
  return session.tasks().status().key;
}

/// Presses the story's button until the task on screen has its result. Returns that result.
inline std::string do_it_for_me(microsims::Session& session) {
  const microsims::TaskPlayer& player = session.tasks();
  for (int press = 0; player.screen() != microsims::TaskPlayer::Screen::result; ++press) {
    INFO("'" << session.navigator().current_task() << "' has no result at " << link_to(session)
             << ": " << player.status().sentence);
    REQUIRE(press < 4);
    session.navigator().advance_story(0);
    watch(session);
  }
  return player.status().sentence;
}

}  // namespace play
