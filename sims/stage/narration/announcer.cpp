#include "stage/narration/announcer.hpp"

#include <algorithm>
#include <utility>

#include "stage/narration/presenter.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/markup.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

using Sentences = std::vector<std::string>;

// The most sentences of describe() to announce after one command. The user can read the full
// description on demand.
constexpr std::size_t max_changed_sentences = 3;

// Whether an entry of the event log is an outcome: an event worth announcing. Routine reads and
// writes are too frequent, so only their consequences count.
bool is_outcome(const Mark& mark) {
  return !mark.command && mark.kind != MarkKind::act && mark.kind != MarkKind::write &&
         mark.kind != MarkKind::read;
}

void add_sentences(Sentences& sentences, std::string_view text) {
  for (std::string& sentence : sentences_in(text)) sentences.push_back(std::move(sentence));
}

Sentences description_sentences(const Session& session) {
  Sentences sentences;
  add_sentences(sentences, session.narrator().describe(session.model()));
  add_sentences(sentences, Presenter{session}.experiment_results());
  return sentences;
}

// The puzzle's budget, if one of these marks used the last of it. Otherwise empty.
std::string spent_budget(const TaskPlayer& player, std::span<const Mark> marks) {
  if (!player.is_in_task()) return {};
  const auto [counts, most] = player.task().budget;
  if (most == 0 || tasks::Attempt{marks}.count(counts) == 0 ||
      tasks::Attempt{player.attempt().moves}.count(counts) != most)
    return {};
  return as_sentence(fill(player.task().sentences().budget, {{"used", most}, {"most", most}}));
}

// Joins as many sentences as fit in `max_bytes`, in order, leaving one byte for a trailing space.
// If they don't all fit, `prefer_last` keeps the last ones rather than the first.
std::string join_within(const Sentences& sentences, std::size_t max_bytes, bool prefer_last) {
  std::string text;
  for (std::size_t i = 0; i < sentences.size(); ++i) {
    const std::string& sentence = sentences[prefer_last ? sentences.size() - 1 - i : i];
    std::string candidate = prefer_last ? joined(sentence, text) : joined(text, sentence);
    if (candidate.size() < max_bytes) text = std::move(candidate);
  }
  return text;
}

bool has_command(std::span<const Mark> marks) {
  return std::any_of(marks.begin(), marks.end(), [](const Mark& mark) { return mark.command; });
}

// What the story says about the learner's last move.
std::string story_reply(const TaskPlayer& player) {
  if (!player.is_in_task()) return {};
  const TaskWords words = task_words(player);
  return without_markup(player.screen() == TaskPlayer::Screen::result ? words.sentence
                                                                      : words.note);
}

// A task shows its own sentences instead of the status line.
StatusLine shown_status(const Session& session) {
  const Presenter presenter{session};
  return presenter.story_sentence().empty() ? presenter.status_line() : StatusLine{};
}

// Whether a jump was a move along the timeline. After Reset, Undo or a replay, the time is of no interest.
bool is_browsing_run(const Session& session) {
  if (!session.simulation().is_on_screen() || !session.simulation().notice().empty()) return false;
  const Timeline& timeline = session.timeline();
  return !timeline.at_end() || (session.playback().paused() && timeline.now() > 0ms);
}

std::string goal_news(const GoalCard& card) {
  std::string next;
  if (card.next)
    next = fill(stage_texts::goal_next_spoken, {{"title", card.goals[*card.next].title}});
  if (card.status.kind == tasks::Status::Kind::won)
    return joined(joined(as_sentence(stage_texts::goal_met), card.status.sentence), next);
  if (!card.started) return next;
  if (!card.status.sentence.empty()) return card.status.sentence;
  return fill(stage_texts::goal_spoken, {{"task", card.task}});
}

// The decision that the Simulation view puts to the user.
std::string current_offer(const Session& session, bool shows_goals) {
  if (!session.simulation().is_on_screen()) return {};
  for (const Control& control : session.model().controls().all()) {
    const Text question = control.prompt ? control.prompt() : Text{};
    if (!question.empty() && session.page().offers(control)) return std::string{question.view()};
  }
  const Presenter presenter{session};
  if (session.sim().goals) return shows_goals ? goal_news(presenter.goals()) : std::string{};
  return presenter.invitation() ? session.narrator().status_line(session.model()).words
                                : std::string{};
}

}  // namespace

Announcer::Announcer(const Session& session) : session_(&session) {
  (void)trigger_count();
  (void)speak();
  trigger_count_ = 0;
}

Announcer::Snapshot Announcer::snapshot() const {
  const Model& model = session_->model();
  return {.mark_count = model.record().total_marks(),
          .jump_count = session_->run().counters().jumps,
          .is_moving = model.moving(),
          .is_at_moment = session_->playback().state() == Playback::State::at_moment,
          .shows_experiments = session_->page().panel() == Panel::experiments,
          .task = session_->navigator().current_task(),
          .story_reply = story_reply(session_->tasks()),
          .offer = current_offer(*session_, true),
          .response = session_->narrator().response(model)};
}

std::uint32_t Announcer::trigger_count() {
  Snapshot now = snapshot();
  const bool has_stopped =
      (seen_.is_moving && !now.is_moving) || (now.is_at_moment && !seen_.is_at_moment);
  const bool has_new_words = now.response != seen_.response || now.offer != seen_.offer ||
                             now.story_reply != seen_.story_reply ||
                             (now.task != seen_.task && !now.task.empty());
  bool triggered = now.jump_count != seen_.jump_count || has_stopped || has_new_words;
  for (const Mark& mark : session_->model().record().marks_since(seen_.mark_count)) {
    triggered = triggered || mark.command || is_outcome(mark);
  }
  // Opening Experiments reveals many results at once. Treat them as known rather than reading them out.
  if (now.shows_experiments && !seen_.shows_experiments)
    add_sentences(known_sentences_, Presenter{*session_}.experiment_results());
  seen_ = std::move(now);
  return trigger_count_ += triggered;
}

std::string Announcer::speak() {
  Snapshot now = snapshot();
  const bool jumped = now.jump_count != announced_.jump_count;
  const std::span<const Mark> marks =
      session_->model().record().marks_since(jumped ? now.mark_count : announced_.mark_count);
  note_commands(marks);
  if (jumped || has_command(marks)) {
    // Every action gets a response, even if the one before it got the same.
    announced_.response.reset();
    outcome_announced_ = false;
  }
  if (!now.story_reply.empty() && now.story_reply != announced_.story_reply) {
    announced_.response = now.response;
    outcome_announced_ = true;
    press_needs_announcement_ = false;
  }

  std::string text = spent_budget(session_->tasks(), marks);
  if (story_says_it_all(now)) {
    announced_status_.clear();
    press_needs_announcement_ = false;
  } else if (uses_written_response(now)) {
    text = joined(written_response(now), text);
  } else {
    text = assembled_response(now, marks);
  }
  // Never answer a button press with silence.
  if (text.empty() && press_needs_announcement_ && !now.is_moving) text = stage_texts::unchanged;
  if (!text.empty() || jumped) press_needs_announcement_ = false;

  if (jumped || !now.is_moving) known_sentences_ = description_sentences(*session_);
  announced_ = std::move(now);
  last_response_ = text;
  return text;
}

std::string Announcer::speak_offer(bool shows_goals) {
  // An offer follows the result.
  const bool is_pending =
      announced_.is_moving && announced_.response && announced_.response->empty();
  std::string offer = is_pending ? std::string{} : current_offer(*session_, shows_goals);
  if (offer == announced_offer_) return {};
  announced_offer_ = offer;
  if (last_response_.find(offer) != std::string::npos) return {};
  return offer;
}

void Announcer::note_commands(std::span<const Mark> marks) {
  for (const Mark& mark : marks) {
    if (!mark.command || mark.value) continue;
    const bool is_shown = session_->page().panel() == Panel::experiments ||
                          session_->find(mark.id)->place != ControlPlace::explore;
    if (is_shown) press_needs_announcement_ = true;
  }
}

bool Announcer::story_says_it_all(const Snapshot& now) const {
  const TaskPlayer& player = session_->tasks();
  if (session_->simulation().is_on_screen()) return false;
  if (!player.is_in_task() || now.task != announced_.task) return true;
  const TaskPlayer::Screen screen = player.screen();
  // Such a sim can be run before the question is answered, and the story doesn't report that run.
  if (screen == TaskPlayer::Screen::question) return !session_->sim().starts_runs_afresh;
  return screen == TaskPlayer::Screen::result && !player.has_played_on();
}

bool Announcer::uses_written_response(const Snapshot& now) const {
  // A response is about the scene, which an experiment hides.
  if (!now.response || now.shows_experiments) return false;
  // After Undo or a rewind, it would answer an earlier action.
  const bool jumped = now.jump_count != announced_.jump_count;
  if (jumped &&
      (!now.task.empty() || !session_->simulation().notice().empty() || is_browsing_run(*session_)))
    return false;
  // While the clock stands still, the user needs to hear how to go on.
  if (now.is_moving) return !session_->playback().paused();
  return !now.response->empty();
}

std::string Announcer::written_response(const Snapshot& now) {
  announced_status_ = shown_status(*session_).text();
  if (now.response == announced_.response) return {};
  return now.response.value_or("");
}

std::string Announcer::assembled_response(const Snapshot& now, std::span<const Mark> marks) {
  const bool jumped = now.jump_count != announced_.jump_count;
  const bool gives_time = jumped && is_browsing_run(*session_);
  const StatusLine status = shown_status(*session_);
  std::string status_text = status.text();
  // At a key moment and at the start of a run, give the status line even if it hasn't changed.
  const bool just_reached_moment = now.is_at_moment && !announced_.is_at_moment;
  const bool started_over = jumped && !gives_time && now.mark_count == 0;
  const bool include_status =
      just_reached_moment || started_over || status_text != announced_status_;
  const std::string said_anyway = joined(now.story_reply, include_status ? status_text : "");

  Sentences news;
  if (gives_time) news.push_back(as_sentence(session_->find("time")->value_text()));
  for (const Mark& mark : marks) {
    if (!is_outcome(mark)) continue;
    outcome_announced_ = true;
    if (!contains_words(said_anyway, mark.words)) news.push_back(as_sentence(mark.words));
  }
  const bool has_outcome = gives_time || std::any_of(marks.begin(), marks.end(), is_outcome);
  // An outcome already implies what changed, and a new run changes too much to list.
  const bool is_new_run = jumped && (now.task.empty() || session_->tasks().is_performing());
  if (!outcome_announced_ && !is_new_run && !now.is_moving)
    add_changed_sentences(news, said_anyway);

  // Tell the user if playback is paused and waiting for them.
  const bool waits_for_play =
      has_command(marks) && now.is_moving && session_->playback().paused() && !now.is_at_moment;
  if ((just_reached_moment || waits_for_play) && status.control != "pause") {
    news.push_back(
        as_sentence(just_reached_moment ? stage_texts::time_waits : stage_texts::press_play));
  }
  // It goes at the end of the news that join_within() keeps.
  std::string spent = spent_budget(session_->tasks(), marks);
  if (!spent.empty()) news.insert(has_outcome ? news.end() : news.begin(), std::move(spent));

  // Other languages need more bytes to say the same.
  const std::size_t max_bytes = is_translated() ? longest * 3 / 2 : longest;
  if (!include_status) return join_within(news, max_bytes, has_outcome);
  const std::string text =
      join_within(news, max_bytes - std::min(max_bytes, status_text.size()), has_outcome);
  // If the news and the status line don't both fit, the news matters more.
  if (text.empty() && !news.empty()) return join_within(news, max_bytes, has_outcome);
  announced_status_ = std::move(status_text);
  return joined(text, announced_status_);
}

void Announcer::add_changed_sentences(Sentences& news, std::string_view status) const {
  const auto contains = [](const Sentences& list, const std::string& sentence) {
    return std::find(list.begin(), list.end(), sentence) != list.end();
  };
  for (const std::string& sentence : description_sentences(*session_)) {
    if (news.size() == max_changed_sentences) break;
    const bool is_known = contains(known_sentences_, sentence) || contains(news, sentence) ||
                          contains_words(status, sentence);
    if (!is_known) news.push_back(sentence);
  }
}

}  // namespace microsims
