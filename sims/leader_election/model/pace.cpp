// The pace of playback.

#include "leader_election/model/model.hpp"

namespace microsims {

// A stranded leader soon steps down, so pause to give the user time to write to it.
std::string_view LeaderElection::moment() const {
  return cut_off_leader() ? "leader-cut-off" : "";
}

// Timeouts take seconds while a vote takes a third of one, so speed up the waits and slow the votes.
double LeaderElection::time_scale() const {
  using Kind = ElectionMessage::Kind;
  if (!is_electable()) return 4;
  for (const auto& packet : protocol_.cluster().in_flight()) {
    if (packet.kind > Kind::refusal && packet.kind < Kind::election) continue;
    if (!is_raft()) return 0.5;
    const bool asks = packet.kind == Kind::pre_vote_request || packet.kind == Kind::vote_request;
    if (reaches_majority(asks ? packet.from : packet.to)) return 0.45;
  }
  if (!working_leader()) return 3;
  return is_idling_ ? 0.5 : 1.5;
}

}  // namespace microsims
