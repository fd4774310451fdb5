#include "stage/narration/narrator.hpp"

#include <utility>

#include "stage/story/task_words.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

std::string setting_notice(const SettingChange& change) {
  switch (change.effect) {
    case SettingEffect::applies_from_now_on:
      return stage_texts::setting_applies;
    case SettingEffect::starts_over:
      return stage_texts::setting_started_over;
    case SettingEffect::replays_moves:
      return change.has_skipped_moves ? stage_texts::setting_replayed_some
                                      : stage_texts::setting_replayed;
    case SettingEffect::changes_view:
      break;
  }
  return {};
}

}  // namespace

StatusLine Narrator::status_line() const {
  const Playback::State state = session_.playback().state();
  StatusLine status = session_.model().status_line();
  if (state == Playback::State::replay_finished) {
    // The model's status line would suggest an action that isn't part of the replay. Keep its account of what
    // happened (`news`), but suggest watching again instead.
    if (!session_.page().shows_timeline()) return {.news = std::move(status.news)};
    return {.news = std::move(status.news),
            .words = stage_texts::play_again,
            .control = "pause",
            .value = false};
  }
  status = with_usable_control(std::move(status));
  if (const auto& change = session_.setting_change()) {
    std::string& opening = status.news.empty() ? status.words : status.news;
    opening = joined(setting_notice(*change), opening);
  }
  return status;
}

Idea Narrator::idea() const {
  if (!session_.page().offers_everything()) return {};
  Idea idea = session_.model().status_line().idea;
  if (idea.commands != story_command) return idea;
  if (!session_.tasks().story()) return {};
  if (session_.tasks().index() > 0) idea.label = stage_texts::story_resume.view();
  return idea;
}

std::string Narrator::story_sentence() const {
  const TaskWords words = task_words(session_.tasks());
  return without_markup(joined(words.sentence, words.task));
}

std::string Narrator::experiment_results() const {
  return session_.page().panel() == Panel::experiments ? session_.model().describe_experiments()
                                                       : std::string{};
}

// The control that comes with the status line must be one that the user can operate.
StatusLine Narrator::with_usable_control(StatusLine status) const {
  if (should_suggest_play())
    return {std::move(status.news), stage_texts::press_play, "pause", false};
  const auto is_usable = [this](const Control& control) {
    // A script that follows the status line can run a program whatever step is on screen.
    return control.is_enabled() && session_.page().offers(control) &&
           (session_.editor() || !session_.tasks().locks(control.id));
  };
  const Control* suggested = session_.find(status.control);
  if (suggested && is_usable(*suggested)) return status;
  // Advice that is about a control goes with it.
  if (suggested) status = {.news = std::move(status.news)};
  for (const bool needs_button : {true, false}) {
    for (const Control& control : session_.model().controls().all()) {
      if (!is_usable(control) || control.place > ControlPlace::panel) continue;
      if (needs_button && control.kind != ControlKind::button) continue;
      status.control = control.id;
      return status;
    }
  }
  return status;
}

// Whether the status line should tell the user to press Play.
bool Narrator::should_suggest_play() const {
  const Model& model = session_.model();
  if (!session_.playback().paused() || !model.moving() || !session_.page().shows_timeline())
    return false;
  // Don't suggest Play at the point where the user's program failed, so that they study the failure.
  return !(session_.editor() && session_.editor()->program_failure_time(model) == model.now());
}

}  // namespace microsims
