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

// For when no call is waiting and the last read wasn't stale.
std::string ConsistencyLevels::describe_rest() const {
  if (protocol_.agrees()) return t::all_have_it;
  if (cut_ && !moving() && !waits_for_delivery()) return t::unreachable;
  const StoreCall& last = protocol_.calls().back();
  const bool has_just_replied = last.kind == Operation::write && last.key == 1;
  const Text news = has_just_replied && has_blind_reply(*this) ? t::replied_blind : t::some_lack_it;
  if (!waits_for_delivery()) return news;
  return joined(news, t::deliver_cue);
}

StatusLine ConsistencyLevels::status_line() const {
  if (is_full()) return {.news = full_run, .control = "reset"};
  if (!waiting_.empty()) return {.news = describe_wait(protocol_.calls()[waiting_.back()])};
  if (protocol_.calls().empty()) {
    // In the order of Service.
    constexpr Text promises[] = {t::strong_promises, t::session_promises, t::causal_promises,
                                 t::eventual_promises};
    return {.news = promises[static_cast<std::size_t>(level_)], .control = "write"};
  }
  if (!is_written(0) && !is_written(1)) return {.news = t::nothing_written, .control = "write"};
  for (NodeId node = 0; node < nodes; ++node) {
    if (level_ == Service::causal && is_holding_reply(node))
      return {.news = fill(t::hides_reply, {{"node", node + 1}}), .control = "read"};
  }
  if (const StoreCall* read = latest_read(*this)) {
    if (std::string miss = describe_miss(*read); !miss.empty())
      return {.news = std::move(miss), .control = "level"};
  }
  const StoreCall& last = protocol_.calls().back();
  return {.news = describe_rest(), .control = last.kind == Operation::write ? "read" : "write"};
}

}  // namespace microsims
