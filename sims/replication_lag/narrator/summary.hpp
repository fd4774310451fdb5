#pragma once
// The scene and the experiments in sentences, for screen readers.

#include "replication_lag/model/model.hpp"

namespace microsims::replication_lag_sim {

/// The outcome of the user's latest request.
News latest_news(const ReplicationLag& site);
/// A node's status: "1 write behind, lag 12 ms".
std::string lag_words(const ReplicationLag& site, NodeId node);
std::string describe_scene(const ReplicationLag& site);
std::string experiment_findings(const ReplicationLag& site);

}  // namespace microsims::replication_lag_sim
