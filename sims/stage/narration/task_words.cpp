#include "stage/narration/task_words.hpp"

namespace microsims {

TaskWords task_words(const Session& session) {
  const TaskPlayer& player = session.tasks();
  if (!player.is_in_task()) return {};
  const tasks::Sentences texts = player.task().sentences();
  if (player.screen() == TaskPlayer::Screen::result) {
    return {.sentence = player.status().sentence,
            .explanation = player.answer() ? texts.explanations[*player.answer()] : Text{}};
  }
  const auto filled = [&](Text text) {
    const bool has_placeholder = text.view().find('{') != std::string_view::npos;
    return has_placeholder ? player.story()->fill(text, session.model()) : std::string{text.view()};
  };
  if (player.screen() == TaskPlayer::Screen::question)
    return {filled(texts.setup), filled(texts.question)};
  // A solution may meet the goal before it has finished playing.
  const bool is_won = player.status().kind == tasks::Status::Kind::won;
  return {filled(texts.setup), filled(texts.task),
          !player.hint().empty() ? player.hint()
          : is_won               ? std::string{}
                                 : player.status().sentence};
}

}  // namespace microsims
