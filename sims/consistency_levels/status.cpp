// The status line and the pace of playback.

#include <algorithm>

#include "consistency_levels/diagnosis.hpp"
#include "consistency_levels/model.hpp"
#include "consistency_levels/text_lists.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using distributed::replication::Service;

namespace t = consistency_levels_texts;

// A client's 5 ms hop would be too quick to see, and replication would be tedious to watch.
double ConsistencyLevels::time_scale() const {
  const auto messages = protocol_.in_flight();
  const auto is_client_hop = [](const auto& each) { return std::max(each.from, each.to) >= nodes; };
  if (std::any_of(messages.begin(), messages.end(), is_client_hop)) return 0.3;
  if (is_holding()) return is_working() ? 5 : level_ == Service::strong ? 2 : 1;
  if (is_idle(client())) return 1;
  return messages.empty() ? std::max(1.5, lag_ms_ / 100.) : 1.5;
}

void ConsistencyLevels::note_move(std::string words) {
  move_news_ = std::move(words);
  answered_client_.reset();
}

std::string ConsistencyLevels::describe_response(NodeId client) const {
  const StoreCall* read = judged_read(*this, client);
  Text words = t::write_acknowledged;
  if (read) words = missed_by(*read) ? t::read_was_stale : t::read_was_fresh;
  return fill(words, {{"name", t::people[client]}, {"node", feed(client).last->node + 1}});
}

std::string ConsistencyLevels::describe_wait(const StoreCall& call) const {
  const bool is_cut_off = cut_ && call.node == 2;
  if (!moving() && (is_cut_off || !waits_for_delivery())) return t::unreachable;
  const NamedValues values = {{"name", t::people[client_of(call)]}, {"node", call.node + 1}};
  if (level_ != Service::strong) return fill(moving() ? t::waits : t::waits_for_update, values);
  if (is_served(call)) return fill(t::waits, values);
  Text reason = t::waits_for_majority;
  if (call.kind == Operation::read) reason = call.write == 0 ? t::asks_majority : t::writes_back;
  if (moving()) return fill(reason, values);
  return joined(fill(reason, values), t::deliver_cue);
}

// Empty unless the read is stale.
std::string ConsistencyLevels::describe_miss(const StoreCall& read) const {
  const StoreCall* post = missed_by(read);
  if (!post || live_.is(rung("linearizable"))) return {};
  const StoreCall* reply = feed(client_of(read)).known[1];
  const bool sees_only_reply = read.key == 0 && read.write == 0 && reply && reply->write != 0;
  if (sees_only_reply && anomaly_of(read) == Anomaly::stale && has_blind_reply(*this) &&
      live_.is(rung("causal")))
    return t::missed_no_cause;
  // Indexed by Anomaly.
  constexpr Text sentences[] = {"", t::missed, t::missed_seen, t::missed_cause, t::missed_other};
  return fill(sentences[static_cast<std::size_t>(anomaly_of(read))],
              {{"name", t::people[client_of(read)]},
               {"author", t::people[client_of(*post)]},
               {"node", read.node + 1}});
}

// For when no call is waiting.
std::string ConsistencyLevels::describe_rest() const {
  if (protocol_.calls().empty()) {
    // In the order of Service.
    constexpr Text promises[] = {t::strong_promises, t::session_promises, t::causal_promises,
                                 t::eventual_promises};
    return promises[static_cast<std::size_t>(level_)];
  }
  if (!is_written(0) && !is_written(1)) return t::nothing_written;
  if (protocol_.agrees()) return t::all_have_it;
  for (NodeId node = 0; node < nodes; ++node) {
    if (level_ == Service::causal && is_holding_reply(node))
      return fill(t::hides_reply, {{"node", node + 1}});
  }
  if (cut_ && !moving() && !waits_for_delivery()) return t::unreachable;
  if (cut_ && !answered_client_ && move_news_ == t::is_cut.view()) return t::heal_cue;
  const StoreCall& last = protocol_.calls().back();
  const bool has_just_replied = answered_client_ && last.kind == Operation::write && last.key == 1;
  Text news = cut_ && answered_client_ ? t::is_cut : t::some_lack_it;
  if (has_just_replied && has_blind_reply(*this))
    news = is_written(0) ? t::replied_blind : t::replied_first;
  if (!waits_for_delivery()) return news;
  return joined(news, t::deliver_cue);
}

StatusLine ConsistencyLevels::status_line() const {
  if (is_full()) return {.news = full_run, .control = "reset"};
  std::string opening = move_news_;
  if (answered_client_ && (is_written(0) || is_written(1))) {
    const NodeId client = *answered_client_;
    const StoreCall* read = judged_read(*this, client);
    // The Causal level hides a reply on purpose, which describe_rest() explains.
    if (read && (level_ != Service::causal || !is_holding_reply(read->node))) {
      const Text cause = cut_ && read->node == 2 ? t::is_cut : Text{};
      if (const std::string miss = describe_miss(*read); !miss.empty())
        return {.news = joined(miss, cause), .control = "level"};
    }
    opening = describe_response(client);
  }
  const auto& calls = protocol_.calls();
  StatusLine status;
  // The clock soon stops for the learner anyway, so don't make them wait for their envelopes.
  if (is_holding()) status.id = "holding";
  if (waiting_.empty()) {
    status.news = describe_rest();
    status.control = !calls.empty() && calls.back().kind == Operation::write ? "read" : "write";
  } else {
    status.news = describe_wait(calls[waiting_.back()]);
  }
  const bool repeats_cut = opening == t::is_cut.view() && status.news == t::unreachable.view();
  if (!repeats_cut) status.news = joined(opening, status.news);
  return status;
}

}  // namespace microsims
