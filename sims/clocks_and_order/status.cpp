// The status line, and the reason for what a node keeps.

#include <algorithm>
#include <cmath>

#include "clocks_and_order/model.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

using distributed::simulation::to_milliseconds;

std::optional<std::size_t> ClocksAndOrder::rival_at(std::size_t latest) const {
  const NodeId node = event(latest).node;
  const Writes kept = protocol_.values(node, stamp_);
  if (kept.size() > 1) return kept.back();
  const std::optional<std::size_t> sent = event(latest).sent;
  const std::size_t offered = sent ? stored_after(*sent) : latest;
  if (offered != kept[0]) return offered;
  for (std::size_t before = latest; before-- > 0;) {
    if (event(before).node != node) continue;
    const std::size_t replaced = stored_after(before);
    if (replaced != offered) return replaced;
    // The sender had the same headline, but may have brought a later write that lost to it.
    const std::size_t newest = protocol_.known(node).back();
    if (newest != offered) return newest;
    break;
  }
  return std::nullopt;
}

std::optional<ClocksAndOrder::Decision> ClocksAndOrder::latest_decision() const {
  const StampedEvents& history = protocol_.events();
  if (history.events().empty()) return std::nullopt;
  std::size_t last = history.events().size() - 1;
  while (event(last).kind == StampedEvents::Event::send) --last;
  const NodeId node = event(last).node;
  if (const Time done = history.done(stamp_, last); !event(last).sent && done > protocol_.now()) {
    const std::string wait = ms_text(std::round(to_milliseconds(done - event(last).at)));
    return Decision{
        .node = node, .words = fill(texts::choice_waiting, {{"time", wait}}), .is_waiting = true};
  }
  const Writes kept = protocol_.values(node, stamp_), lost = ever_lost(stamp_);
  const std::optional<std::size_t> rival = rival_at(last);
  if (!rival) return std::nullopt;
  const std::string high = timestamp(kept[0]), low = timestamp(*rival);
  const std::string_view sign = kept.size() > 1 ? texts::unordered.view() : high == low ? "=" : ">";
  const Text words = kept.size() > 2   ? texts::choice_all
                     : kept.size() > 1 ? texts::choice_both
                                       : texts::choice_winner;
  return Decision{node,
                  fill(words, {{"comparison", phrase({high, " ", sign, " ", low})},
                               {"winner", headline(kept[0])}}),
                  std::count(lost.begin(), lost.end(), *rival) > 0 ? Tone::bad : Tone::plain};
}

bool ClocksAndOrder::got_nothing_new() const {
  const StampedEvents& history = protocol_.events();
  const std::size_t latest = history.events().size() - 1;
  if (!is_by_hand_ || !event(latest).sent) return false;
  for (std::size_t before = latest; before-- > 0;) {
    if (event(before).node != event(latest).node) continue;
    const auto& known = protocol_.known(event(latest).node);
    return std::all_of(known.begin(), known.end(), [&](std::size_t write) {
      return write == before || history.happened_before(write, before);
    });
  }
  return false;
}

std::string ClocksAndOrder::move_news() const {
  if (!is_by_hand_) return {};
  const std::size_t latest = protocol_.events().events().size() - 1;
  if (const std::optional<std::size_t> sent = event(latest).sent) {
    return fill(got_nothing_new() ? texts::nothing_new : texts::message_arrived,
                {{"editor", writer(*sent)}, {"other", writer(latest)}});
  }
  if (event(latest).kind == StampedEvents::Event::send) return {};
  return fill(texts::has_saved, {{"editor", writer(latest)}, {"headline", headline(latest)}});
}

bool ClocksAndOrder::last_write_merged() const {
  Writes earlier = protocol_.events().writes();
  earlier.pop_back();
  return protocol_.events().kept(stamp_, earlier).size() > 1;
}

std::string ClocksAndOrder::why_postponed(std::size_t later, std::size_t earlier) const {
  if (stamp_ != Stamp::bounded || !is_by_hand_ || event(later).node == event(earlier).node ||
      event(later).at < protocol_.events().done(stamp_, earlier))
    return {};
  return fill(texts::postponed, {{"later", writer(later)}, {"earlier", writer(earlier)}});
}

std::string ClocksAndOrder::why_kept(std::size_t kept, std::size_t rival) const {
  if (const std::string wait = why_postponed(kept, rival); !wait.empty())
    return joined(move_news(), wait);
  const NamedValues values = {{"kept", headline(kept)}, {"rival", headline(rival)}};
  if (stamp_ == Stamp::vector && protocol_.events().happened_before(rival, kept))
    return fill(texts::kept_successor, values);
  if (timestamp(kept) == timestamp(rival)) {
    const bool is_same_node = event(kept).node == event(rival).node;
    return fill(is_same_node ? texts::kept_own_tie : texts::kept_tie, values);
  }
  const std::string reason = fill(kept > rival ? texts::kept_later : texts::kept_earlier, values);
  return joined(reason, stamp_ == Stamp::hybrid ? texts::pair_order : Text{});
}

std::string ClocksAndOrder::why_lost(std::size_t lost, std::size_t kept) const {
  if (timestamp(lost) == timestamp(kept)) return why_kept(kept, lost);
  const StampedEvents::Event &later = event(lost), &earlier = event(kept);
  if (stamp_ == Stamp::lamport) {
    return fill(texts::counted_less, {{"later", writer(lost)},
                                      {"earlier", writer(kept)},
                                      {"less", later.lamport},
                                      {"more", earlier.lamport}});
  }
  if (later.node == earlier.node) return fill(texts::clock_set_back, {{"later", writer(lost)}});
  // A hybrid clock inherits the lead of any clock that it hears from, so its own may not be to blame.
  if (stamp_ == Stamp::hybrid && (earlier.hybrid.count > 0 || later.hybrid.count > 0))
    return why_kept(kept, lost);
  const auto lead = [](const StampedEvents::Event& of) { return of.wall - of.at; };
  const bool knew = protocol_.events().happened_before(kept, lost);
  return fill(knew ? texts::lost_though_known : texts::clock_was_ahead,
              {{"later", writer(lost)},
               {"earlier", writer(kept)},
               {"ahead", ms_text(std::round(to_milliseconds(lead(earlier) - lead(later))))}});
}

std::string ClocksAndOrder::commit_wait_text() const {
  const Writes writes = protocol_.events().writes();
  const std::size_t write = writes.back();
  if (writes.size() > 1) {
    const std::string delay = why_postponed(write, writes[writes.size() - 2]);
    if (!delay.empty()) return joined(move_news(), delay);
  }
  const double wait = to_milliseconds(protocol_.events().done(stamp_, write) - event(write).at);
  return fill(texts::wait_is_sure, {{"time", ms_text(std::round(wait))}});
}

// For when all nodes agree and no later write is lost.
std::string ClocksAndOrder::status_at_rest() const {
  const StampedEvents& events = protocol_.events();
  const Writes writes = events.writes(), kept = protocol_.values(0, stamp_);
  const std::size_t last = writes.back();
  if (kept.size() > 1) return fill(texts::all_kept, {{"count", kept.size()}});
  if (kept[0] != last) {
    const double gap = std::round(to_milliseconds(event(last).at - event(kept[0]).at));
    return fill(event(last).at > event(kept[0]).at ? texts::within_wait : texts::same_instant,
                {{"later", writer(last)}, {"earlier", writer(kept[0])}, {"gap", ms_text(gap)}});
  }
  // Saves by hand never overlap a commit wait, so TrueTime leaves nothing to luck.
  const bool is_guaranteed = stamp_ == Stamp::bounded && is_by_hand_;
  if (last_two_concurrent() && !is_guaranteed) return texts::stays_this_time;
  if (stamp_ == Stamp::bounded && writes.size() > 1) return commit_wait_text();
  return last_write_merged() ? texts::merged : fill(texts::last_stays, {{"editor", writer(last)}});
}

std::string ClocksAndOrder::status() const {
  const Writes writes = protocol_.events().writes();
  if (writes.empty()) return texts::one_headline;
  const std::size_t last = writes.back();
  const bool agree = replicas_agree() && !protocol_.known(0).empty();
  if (const Writes lost = lost_writes();
      !lost.empty() && (agree || (is_by_hand_ && lost.back() == last))) {
    const NodeId loser = event(lost.back()).node;
    const bool is_old_news = protocol_.events().events().back().node != loser || got_nothing_new();
    return joined(is_old_news ? move_news() : "",
                  why_lost(lost.back(), protocol_.values(loser, stamp_)[0]));
  }
  if (!moment().empty())
    return fill(texts::not_seen, {{"other", editor(second_writer())}, {"editor", writer(last)}});
  const auto packets = protocol_.in_flight();
  if (!packets.empty()) {
    if (packets.back().sent_at != event(last).at) return texts::messages_travel;
    return last_two_concurrent() ? texts::stamps_compared
                                 : fill(texts::on_its_way, {{"editor", writer(last)}});
  }
  for (auto write = writes.rbegin(); write != writes.rend(); ++write) {
    if (protocol_.events().done(stamp_, *write) > protocol_.now())
      return fill(texts::writer_waits, {{"editor", writer(*write)}});
  }
  if (!is_logical() && events_before_skew_change_ == protocol_.events().events().size())
    return texts::skew_changed;
  if (got_nothing_new())
    return joined(move_news(), agree && participants() < nodes ? texts::two_agree : Text{});
  if (agree && participants() == nodes) return status_at_rest();
  const std::size_t siblings = protocol_.events().kept(stamp_, writes).size();
  if (siblings > 1) return joined(move_news(), fill(texts::some_kept, {{"count", siblings}}));
  const bool has_just_saved = last + 1 == protocol_.events().events().size();
  if (has_just_saved && last_write_merged()) return texts::merged;
  if (has_just_saved && stamp_ == Stamp::bounded) return commit_wait_text();
  const std::size_t latest = protocol_.events().events().size() - 1;
  const Writes kept = protocol_.values(event(latest).node, stamp_);
  if (event(latest).kind != StampedEvents::Event::send && kept.size() == 1) {
    const auto rival = rival_at(latest);
    if (rival && event(*rival).at != event(kept[0]).at) return why_kept(kept[0], *rival);
  }
  return joined(move_news(), agree ? texts::two_agree : texts::copies_differ);
}

StatusLine ClocksAndOrder::status_line() const {
  if (is_full()) return {.news = texts::run_is_full, .control = "reset"};
  const bool needs_second_writer = !moment().empty() && chosen() != second_writer();
  return {.news = status(), .control = needs_second_writer ? "node" : "write"};
}

}  // namespace microsims
