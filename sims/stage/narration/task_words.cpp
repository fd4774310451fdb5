#include "stage/narration/task_words.hpp"

namespace microsims {
namespace {

std::string with_placeholders_filled(const Session& session, Text text) {
  const bool has_placeholder = text.view().find('{') != std::string_view::npos;
  return has_placeholder ? session.tasks().story()->fill(text, session.model())
                         : std::string{text.view()};
}

}  // namespace

TaskWords task_words(const Session& session) {
  const TaskPlayer& player = session.tasks();
  if (!player.is_in_task()) return {};
  const tasks::Sentences texts = player.task().sentences();
  if (player.screen() == TaskPlayer::Screen::result) {
    return {.sentence = player.status().sentence,
            .explanation = player.answer() ? texts.explanations[*player.answer()] : Text{}};
  }
  const auto filled = [&](Text text) { return with_placeholders_filled(session, text); };
  if (player.screen() == TaskPlayer::Screen::question)
    return {filled(texts.setup), filled(texts.question)};
  // A solution may meet the goal before it has finished playing.
  const bool is_won = player.status().kind == tasks::Status::Kind::won;
  const std::vector<Text> hints = player.hints();
  return {.sentence = filled(texts.setup),
          .task = filled(texts.task),
          .note = is_won ? std::string{} : player.status().sentence,
          .hint = hints.empty() ? Text{} : hints.back()};
}

std::string task_goal(const Session& session) {
  const tasks::Sentences texts = session.tasks().task().sentences();
  return with_placeholders_filled(session, texts.task.empty() ? texts.question : texts.task);
}

}  // namespace microsims
