#include "stage/session/link_player.hpp"

#include <algorithm>
#include <utility>

#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {

LinkPlayer::LinkPlayer(Session& session, LinkedRun run, std::vector<UrlWarning>& warnings,
                       Callback<void()> when_played)
    : session_(session),
      run_(std::move(run)),
      warnings_(warnings),
      when_played_(when_played),
      shown_at_(parse_link_time(run_.at.value_or(""))),
      end_(std::max(shown_at_.value_or(0ms), run_.moves.empty() ? 0ms : run_.moves.back().at)) {}

bool LinkPlayer::step() {
  Timeline& timeline = session_.timeline();
  switch (phase_) {
    case Phase::unstarted:
      begin();
      return true;
    case Phase::playing:
      if (play_on()) return true;
      phase_ = Phase::rewinding;
      if (shown_at_ && *shown_at_ < timeline.now())
        session_.run().jump_to(timeline.position_at(*shown_at_));
      return true;
    case Phase::rewinding:
      break;
  }
  end();
  if (when_played_) when_played_();
  return false;
}

double LinkPlayer::progress() const {
  return std::min(1.0, in_milliseconds(session_.timeline().now()) / in_milliseconds(end_ + 1ms));
}

void LinkPlayer::stop() {
  if (phase_ != Phase::unstarted) end();
}

void LinkPlayer::begin() {
  phase_ = Phase::playing;
  session_.navigator().begin_link(run_.task, shown_at_.value_or(Milliseconds::max()));
  Timeline& timeline = session_.timeline();
  timeline.wait_until(timeline.now());  // if rewound, fork the run even if the link has no moves
}

// Makes one move, or lets a slice of time pass. Returns false if there was nothing left.
bool LinkPlayer::play_on() {
  Timeline& timeline = session_.timeline();
  const bool has_move = next_move_ < run_.moves.size();
  const Milliseconds due = has_move ? run_.moves[next_move_].at : end_;
  if (timeline.now() < due) {
    timeline.wait_until(timeline.end_of_slice(due));
    return true;
  }
  if (has_move) make_move(run_.moves[next_move_++]);
  return has_move;
}

void LinkPlayer::end() {
  if (shown_at_) {
    session_.playback().review();
  } else if (run_.at) {
    warnings_.push_back(
        {.reason = fill_verbatim(stage_texts::instant_left_out, {{"given", shortened(*run_.at)}})});
  }
  session_.navigator().end_link();
}

void LinkPlayer::make_move(const LinkEntry& entry) {
  const auto error = play_entry(entry);
  if (!error) return;
  Timeline& timeline = session_.timeline();
  timeline.keep_unmade({timeline.now(), timeline.position().applied, {entry.id, entry.value}});
  warnings_.push_back({.reason = fill_verbatim(
                           stage_texts::entry_not_made,
                           {{"entry", entry.source_text}, {"why", as_sentence(error->reason)}})});
}

std::optional<Error> LinkPlayer::play_entry(const LinkEntry& entry) {
  const bool exists = session_.find(entry.id) != nullptr;
  if (exists && !session_.is_logged(entry.id))
    return Error{Error::Kind::range, fill(stage_texts::no_part_of_run, {{"id", entry.id}})};
  // An author's typo gets the list of controls instead.
  if (!exists && run_.is_generated) return Error{Error::Kind::range, stage_texts::move_gone};
  if (!entry.value) return session_.press(entry.id);
  return fault_of(entry.id) ? play_fault(entry) : session_.set_text(entry.id, *entry.value);
}

// The value is a message's lasting_name(), or its id in this run, such as "m17".
std::optional<Error> LinkPlayer::play_fault(const LinkEntry& entry) {
  const std::string name = entry.value.value_or("");
  if (name.find('.') == name.npos) return session_.set(entry.id, name);
  const Message* message = find_by_lasting_name(session_.model(), name);
  if (!message) return Error{Error::Kind::range, stage_texts::message_not_in_flight};
  return session_.set(entry.id, phrase({"m", message->number}));
}

}  // namespace microsims
