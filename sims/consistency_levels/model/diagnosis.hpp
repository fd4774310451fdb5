#pragma once
// The verdict on the latest read and the reason for it, for both the scene and screen readers.

#include "consistency_levels/model/model.hpp"

namespace microsims {

struct Remark {
  Text words{};   // empty if there is nothing to say
  NodeId at = 0;  // the client or node that it is about
  Tone tone = Tone::plain;
};

/// The stamp on the phone of whoever read last.
Remark verdict_on(const ConsistencyLevels& model);
/// Whether a stalled call needs the reply, and no longer the post, to reach its node.
bool awaits_reply(const ConsistencyLevels& model, const StoreCall& call);

/// What a node is waiting for, or why it answered the latest read as it did.
Remark reason_in(const ConsistencyLevels& model);
/// What a client says about its feed, if it can tell that something is wrong.
Text complaint_of(const ConsistencyLevels& model, NodeId client);
/// What a client's requests list as already written or read. Empty at a level that keeps no such list.
Text seen_list_of(const ConsistencyLevels& model, NodeId client);
/// Whether the node that served a client's last read has stored something newer since.
bool is_read_outdated(const ConsistencyLevels& model, NodeId client);
/// Whether another node has a newer write to this register.
bool is_behind(const ConsistencyLevels& model, NodeId node, std::uint32_t key);
/// Whether a call is held up at its node.
bool is_stalled(const ConsistencyLevels& model, const StoreCall& call);
/// The client's last call if it is a finished read. A reload with replies is two reads, and this returns
/// the one that violates the weaker guarantee.
const StoreCall* judged_read(const ConsistencyLevels& model, NodeId client);
/// Whether Ann and Ben each see only their own write, which no single order explains.
bool has_two_orders(const ConsistencyLevels& model);
/// Whether Ben replied before he had read the post, so that the reply doesn't depend on it.
bool has_blind_reply(const ConsistencyLevels& model);

}  // namespace microsims
