#include "stage/narration/presenter.hpp"

#include <utility>

#include "stage/story/task_words.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

bool can_invite(const Session& session) {
  return session.simulation().is_on_screen() && session.page().offers_everything() &&
         !session.model().moving();
}

void add_notice(StatusLine& status, const SimulationView& simulation) {
  const std::string_view notice = simulation.notice();
  if (notice.empty()) return;
  // A page usually leaves out the advice if there is news.
  std::string& shown = status.news.empty() ? status.words : status.news;
  shown = simulation.is_notice_of_replay() ? joined(shown, notice) : joined(notice, shown);
}

}  // namespace

StatusLine Presenter::status_line() const {
  const Playback::State state = session_.playback().state();
  StatusLine status = session_.narrator().status_line(session_.model());
  if (state == Playback::State::replay_finished) {
    // The model's status line would suggest an action that isn't part of the replay. Keep its account of what
    // happened (`news`), but suggest watching again instead.
    if (!session_.page().shows_timeline()) return {.news = std::move(status.news)};
    return {.news = std::move(status.news),
            .words = stage_texts::play_again,
            .control = "pause",
            .value = false};
  }
  if (status.invitation && !can_invite(session_)) {
    status.invitation.reset();
    status.words.clear();
  }
  status = with_usable_control(std::move(status));
  add_notice(status, session_.simulation());
  return status;
}

GoalCard Presenter::goals() const {
  const PageState& page = session_.page();
  return page.shows_goals() && page.offers_everything() ? session_.goals().card() : GoalCard{};
}

std::optional<Command> Presenter::invitation() const {
  if (!can_invite(session_)) return std::nullopt;
  return session_.sim().goals ? goals().first_move : status_line().invitation;
}

std::string Presenter::story_sentence() const {
  const TaskWords words = task_words(session_.tasks());
  return without_markup(joined(words.sentence, words.task));
}

std::string Presenter::experiment_results() const {
  return session_.page().panel() == Panel::experiments
             ? session_.narrator().describe_experiments(session_.model())
             : std::string{};
}

// The control that comes with the status line must be one that the user can operate.
StatusLine Presenter::with_usable_control(StatusLine status) const {
  const auto is_usable = [this](const Control& control) {
    return control.is_enabled() && session_.page().offers(control) &&
           (session_.sim().starts_runs_afresh || !session_.tasks().locks(control.id));
  };
  const Control* suggested = session_.find(status.control);
  const bool can_follow = suggested && is_usable(*suggested);
  if (should_suggest_play()) {
    // A model pauses so that the user can step in, and Play would let that chance pass.
    const bool keeps_advice = can_follow && !status.words.empty() &&
                              session_.playback().state() == Playback::State::at_moment;
    std::string advice = stage_texts::press_play;
    if (keeps_advice) advice = joined(as_sentence(stage_texts::time_waits), status.words);
    return {std::move(status.news), std::move(advice), "pause", false};
  }
  if (can_follow) return status;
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
bool Presenter::should_suggest_play() const {
  const Model& model = session_.model();
  if (!session_.playback().paused() || !model.moving() || !session_.page().shows_timeline())
    return false;
  return model.time_to_study() != model.now();
}

}  // namespace microsims
