#include "stage/narration/announcer.hpp"

#include <algorithm>
#include <utility>

#include "stage/narration/narrator.hpp"
#include "stage/text/figures.hpp"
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
  add_sentences(sentences, session.model().describe());
  add_sentences(sentences, Narrator{session}.experiment_results());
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

}  // namespace

Announcer::Announcer(const Session& session) : session_(&session) {
  (void)trigger_count();
  (void)speak();
  trigger_count_ = 0;
}

std::uint32_t Announcer::trigger_count() {
  const Model& model = session_->model();
  const bool experiments_open = session_->page().panel() == Panel::experiments;
  const bool at_moment = session_->playback().state() == Playback::State::at_moment;
  bool triggered = session_->counters().jumps != seen_jump_count_ ||
                   (was_moving_ && !model.moving()) || (at_moment && !was_at_moment_);
  for (const Mark& mark : model.record().marks_since(seen_mark_count_)) {
    triggered = triggered || mark.command || is_outcome(mark);
  }
  // Opening Experiments reveals many results at once. Treat them as known rather than reading them out.
  if (experiments_open && !experiments_were_open_)
    add_sentences(known_sentences_, Narrator{*session_}.experiment_results());
  experiments_were_open_ = experiments_open;
  was_moving_ = model.moving();
  was_at_moment_ = at_moment;
  seen_mark_count_ = model.record().total_marks();
  seen_jump_count_ = session_->counters().jumps;
  return trigger_count_ += triggered;
}

std::string Announcer::speak() {
  const Model& model = session_->model();
  const bool jumped = session_->counters().jumps != announced_jump_count_, moving = model.moving();
  // While a story is on screen, the page announces its sentences, and the status line isn't shown.
  const Narrator narrator{*session_};
  const StatusLine status =
      narrator.story_sentence().empty() ? narrator.status_line() : StatusLine{};
  std::string status_text = status.text();
  // At a key moment, playback waits for the user, so give the status line even if it hasn't changed.
  const Playback::State state = session_->playback().state();
  const bool at_moment = state == Playback::State::at_moment,
             just_reached_moment = at_moment && !moment_announced_;
  const bool include_status = just_reached_moment || status_text != announced_status_;
  Sentences news;
  bool has_command = false, has_outcome = jumped;
  if (jumped) news.push_back(as_sentence(session_->find("time")->value_text()));
  for (const Mark& mark : model.record().marks_since(announced_mark_count_)) {
    if (jumped) break;
    has_command = has_command || mark.command;
    press_needs_announcement_ =
        press_needs_announcement_ || (mark.command && !mark.value &&
                                      (session_->page().panel() == Panel::experiments ||
                                       session_->find(mark.id)->place != ControlPlace::explore));
    if (!is_outcome(mark)) continue;
    has_outcome = true;
    if (!(include_status && contains_words(status_text, mark.words)))
      news.push_back(as_sentence(mark.words));
  }
  if (jumped || has_command) outcome_announced_ = false;

  // Announce the sentences of describe() that changed, but only if no outcome was announced. An
  // outcome already implies those changes.
  Sentences current_sentences = description_sentences(*session_);
  const auto contains = [](const Sentences& list, const std::string& sentence) {
    return std::find(list.begin(), list.end(), sentence) != list.end();
  };
  for (const std::string& sentence : current_sentences) {
    if (has_outcome || outcome_announced_ || moving || news.size() == max_changed_sentences) break;
    const bool known = contains(known_sentences_, sentence) || contains(news, sentence) ||
                       (include_status && contains_words(status_text, sentence));
    if (!known) news.push_back(sentence);
  }
  // Tell the user if playback is paused and waiting for them.
  const bool needs_user =
      just_reached_moment || (has_command && moving && session_->playback().paused() && !at_moment);
  if (needs_user && status.control != "pause") {
    news.push_back(
        as_sentence(just_reached_moment ? stage_texts::time_waits : stage_texts::press_play));
  }
  // It goes at the end of the news that join_within() keeps.
  std::string spent =
      spent_budget(session_->tasks(), model.record().marks_since(announced_mark_count_));
  if (!jumped && !spent.empty())
    news.insert(has_outcome ? news.end() : news.begin(), std::move(spent));
  if (jumped || !moving) known_sentences_ = std::move(current_sentences);
  outcome_announced_ = outcome_announced_ || (has_outcome && !jumped);
  announced_mark_count_ = model.record().total_marks();
  announced_jump_count_ = session_->counters().jumps;
  moment_announced_ = at_moment;

  // Other languages need more bytes to say the same.
  const std::size_t max_bytes = is_translated() ? longest * 3 / 2 : longest;
  std::string text = join_within(
      news, max_bytes - std::min(max_bytes, include_status ? status_text.size() : 0), has_outcome);
  if (include_status && (!text.empty() || news.empty())) {
    announced_status_ = std::move(status_text);
    text = joined(text, announced_status_);
  } else if (include_status) {
    // The news and the status line don't both fit, and the news matters more.
    text = join_within(news, max_bytes, has_outcome);
  }
  // Never answer a button press with silence.
  if (text.empty() && press_needs_announcement_ && !moving) text = stage_texts::unchanged;
  if (!text.empty() || jumped) press_needs_announcement_ = false;
  return text;
}

}  // namespace microsims
