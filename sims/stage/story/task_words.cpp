#include "stage/story/task_words.hpp"

namespace microsims {
namespace {

// Unlike the story's sentences, the model's status line is true on every route.
std::string model_status(const TaskPlayer& player) {
  const StatusLine status = player.narrator().status_line(player.model());
  return status.news.empty() ? status.words : status.news;
}

std::string note_on_last_move(const TaskPlayer& player) {
  const tasks::Status& status = player.status();
  // A solution may meet the goal before it has finished playing.
  if (status.kind == tasks::Status::Kind::won) return {};
  const bool is_unexplained_loss = status.is_final() && status.sentence.empty();
  if (player.has_played_on() || player.hides_loss() || is_unexplained_loss)
    return model_status(player);
  return status.sentence;
}

}  // namespace

std::string with_placeholders_filled(const TaskPlayer& player, Text text) {
  const auto& fill_in = player.story()->fill;
  return fill_in && !text.empty() ? fill_in(text, player.model()) : std::string{text.view()};
}

TaskWords task_words(const TaskPlayer& player) {
  if (!player.is_in_task()) return {};
  const tasks::Sentences texts = player.task().sentences();
  const auto filled = [&](Text text) { return with_placeholders_filled(player, text); };
  if (player.screen() == TaskPlayer::Screen::result) {
    if (player.has_played_on()) return {.sentence = model_status(player)};
    return {.sentence = player.status().sentence,
            .explanation = player.answer() ? filled(texts.explanations[*player.answer()]) : ""};
  }
  if (player.screen() == TaskPlayer::Screen::question)
    return {filled(texts.setup), filled(texts.question)};
  const std::vector<Text> hints = player.hints();
  return {.sentence = filled(texts.setup),
          .task = filled(texts.task),
          .note = note_on_last_move(player),
          .hint = hints.empty() ? "" : filled(hints.back())};
}

std::string task_goal(const TaskPlayer& player) {
  const tasks::Sentences texts = player.task().sentences();
  return with_placeholders_filled(player, texts.task.empty() ? texts.question : texts.task);
}

}  // namespace microsims
