#pragma once
// Short words that the scene shows and that screen readers hear too.

#include "replication_lag/model/model.hpp"

namespace microsims::replication_lag_sim {

/// A few words on the state of a request or a node.
struct Caption {
  std::string words{};
  Tone tone = Tone::plain;
  Text complaint{};  // what the user says
};
/// The outcome that the phone shows. Without `checks_monotonic`, an older page is just stale.
Caption phone_caption(const ReplicationLag& site, bool checks_monotonic = true);
Caption node_caption(const ReplicationLag& site, NodeId node);
/// The ACKs that the leader has for the user's latest write. Empty if it doesn't wait for any.
Caption ack_count(const ReplicationLag& site);
/// Lists the writes that were lost or dropped from the logs. Empty if there are none.
std::string losses(const ReplicationLag& site);

}  // namespace microsims::replication_lag_sim
