#include "consistency_levels/model/diagnosis.hpp"

#include <algorithm>

namespace microsims {
namespace {

namespace t = consistency_levels_texts;
using Anomaly = ConsistencyLevels::Anomaly;
using distributed::replication::Service;

// A call that doesn't wait takes one round trip to its node.
constexpr auto round_trip = distributed::simulation::milliseconds(10);

bool sees_only(const ConsistencyLevels& model, NodeId client, std::uint32_t key) {
  const ConsistencyLevels::Feed feed = model.feed(client);
  const StoreCall *seen = feed.known[key], *unseen = feed.known[1 - key];
  return seen && unseen && seen->write != 0 && unseen->write == 0;
}

// Null unless the latest call is a finished read.
const StoreCall* latest_read(const ConsistencyLevels& model) {
  const auto& calls = model.store().calls();
  return calls.empty() ? nullptr : judged_read(model, model.client_of(calls.back()));
}

}  // namespace

bool has_two_orders(const ConsistencyLevels& model) {
  return model.live().is(rung("causal")) && !model.live().is(rung("sequential")) &&
         sees_only(model, 0, 0) && sees_only(model, 1, 1);
}

const StoreCall* judged_read(const ConsistencyLevels& model, NodeId client) {
  const ConsistencyLevels::Feed feed = model.feed(client);
  const StoreCall* last = feed.last;
  const StoreCall* first = feed.known[1];
  if (!last || last->kind != Operation::read || !last->answered()) return nullptr;
  if (!first || first->answered_at != last->sent_at || !model.missed_by(*first)) return last;
  return !model.missed_by(*last) || model.anomaly_of(*first) < model.anomaly_of(*last) ? first
                                                                                       : last;
}

bool has_blind_reply(const ConsistencyLevels& model) {
  constexpr NodeId ben = 1;
  for (const StoreCall& call : model.store().calls()) {
    if (model.client_of(call) != ben) continue;
    if (call.key == 0 && call.write != 0) return false;
    if (call.kind == Operation::write) return true;
  }
  return false;
}

bool is_stalled(const ConsistencyLevels& model, const StoreCall& call) {
  return !call.answered() && call.service != Service::eventual && !model.is_served(call) &&
         (model.store().now() - call.sent_at > round_trip || !model.moving());
}

bool awaits_reply(const ConsistencyLevels& model, const StoreCall& call) {
  const TunableStore& store = model.store();
  const auto lacks = [&](std::uint32_t key) {
    return std::any_of(store.calls().begin(), store.calls().end(), [&](const StoreCall& seen) {
      return model.client_of(seen) == model.client_of(call) && seen.answered() && seen.key == key &&
             store.is_newer(seen.write, store.latest(call.node, key));
    });
  };
  return lacks(1) && !lacks(0) && !model.is_holding_reply(call.node);
}

Text seen_list_of(const ConsistencyLevels& model, NodeId client) {
  if (!is_listed(model.level().id, "session,causal")) return {};
  constexpr Text lists[] = {t::seen_none, t::seen_post, t::seen_reply, t::seen_both};
  unsigned registers = 0;  // a bit for each
  for (const StoreCall& call : model.store().calls()) {
    if (model.client_of(call) == client && call.answered() && call.write != 0)
      registers |= 1u << call.key;
  }
  return lists[registers];
}

bool is_read_outdated(const ConsistencyLevels& model, NodeId client) {
  const StoreCall* read = judged_read(model, client);
  for (const StoreCall* shown : model.feed(client).known) {
    if (read && shown && shown->node == read->node && shown->answered_at >= read->sent_at &&
        model.store().latest(read->node, shown->key) != shown->write)
      return true;
  }
  return false;
}

bool is_behind(const ConsistencyLevels& model, NodeId node, std::uint32_t key) {
  const TunableStore& store = model.store();
  for (NodeId other = 0; other < ConsistencyLevels::nodes; ++other) {
    if (store.is_newer(store.latest(other, key), store.latest(node, key))) return true;
  }
  return false;
}

Remark verdict_on(const ConsistencyLevels& model) {
  // Indexed by Anomaly.
  constexpr Text stamps[] = {t::stamp_fresh, t::stamp_own, t::stamp_back, t::stamp_reply,
                             t::stamp_stale};
  const StoreCall* read = latest_read(model);
  if (!read) return {};
  const NodeId client = model.client_of(*read);
  if (client < 2 && has_two_orders(model)) return {t::stamp_no_order, client, Tone::bad};
  const Anomaly anomaly = model.anomaly_of(*read);
  // Only the Strong level promises a fresh read, and the Causal level hides a reply on purpose.
  if (anomaly == Anomaly::none && (read->write == 0 || read->service != Service::strong)) return {};
  if (anomaly == Anomaly::stale && read->service == Service::causal &&
      model.is_holding_reply(read->node))
    return {t::stamp_in_order, client, Tone::good};
  return {stamps[static_cast<std::size_t>(anomaly)], client,
          anomaly == Anomaly::none ? Tone::good : Tone::bad};
}

Remark reason_in(const ConsistencyLevels& model) {
  const auto& calls = model.store().calls();
  // Only a change of level leaves messages in the record but no calls in the store.
  if (calls.empty() && !model.record().messages().empty()) return {t::began_anew, 1};
  for (auto call = calls.rbegin(); call != calls.rend(); ++call) {
    if (!is_stalled(model, *call)) continue;
    if (call->service != Service::strong)
      return {awaits_reply(model, *call) ? t::reason_awaits_reply : t::reason_catching_up,
              call->node};
    if (model.cut() && call->node == 2) return {t::reason_no_majority, call->node, Tone::bad};
    return {t::reason_majority, call->node};
  }
  for (NodeId node = 0; node < ConsistencyLevels::nodes; ++node) {
    if (model.is_holding_reply(node)) return {t::reason_held, node};
  }
  const StoreCall* read = latest_read(model);
  if (!read) return {};
  const NodeId client = model.client_of(*read), node = read->node;
  const Anomaly anomaly = model.anomaly_of(*read);
  if (anomaly == Anomaly::reply_first) return {t::reason_overtook, node, Tone::bad};
  if (anomaly == Anomaly::stale && read->service == Service::causal && sees_only(model, client, 1))
    return {t::reason_concurrent, node, Tone::bad};
  if (anomaly != Anomaly::none) {
    const Text lacked = read->key == 0 ? t::reason_no_post : t::reason_no_reply;
    return {read->write == 0 ? lacked : t::reason_old_value, node, Tone::bad};
  }
  if (read->service == Service::strong)
    return model.majority_partner() ? Remark{t::reason_asked, node, Tone::good} : Remark{};
  if (read->service != Service::eventual && read->answered_at - read->sent_at > round_trip)
    return {t::reason_waited, node, Tone::good};
  return {};
}

Text complaint_of(const ConsistencyLevels& model, NodeId client) {
  const StoreCall* read = judged_read(model, client);
  if (!read) return {};
  if (client < 2 && has_two_orders(model)) return t::says_first;
  const Anomaly anomaly = model.anomaly_of(*read);
  if (anomaly == Anomaly::own_write) return read->key == 0 ? t::says_own_post : t::says_own_reply;
  if (anomaly == Anomaly::went_back) return t::says_back;
  // Ben knows what he replied to. A read that is merely stale looks fine to its reader.
  return client != 1 && sees_only(model, client, 1) ? t::says_reply : Text{};
}

}  // namespace microsims
