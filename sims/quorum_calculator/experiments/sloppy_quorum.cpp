#include "quorum_calculator/experiments/sloppy_quorum.hpp"

#include <algorithm>

namespace microsims::quorum_sim {
namespace {

using distributed::ReplicaGroup;

OutageStage stage_of(const ReplicaGroup& group, const std::vector<int>& participants) {
  OutageStage stage;
  for (int node = 0; node < OutageStage::node_count; ++node) {
    stage.nodes[node] = {static_cast<int>(group.version(node)), group.is_up(node),
                         std::count(participants.begin(), participants.end(), node) > 0};
  }
  return stage;
}

// The read that the two recovered replicas answer first. It runs on a copy of the group, so that the
// stage shows what the read found, before read repair.
OutageStage unlucky_read(const ReplicaGroup& group) {
  distributed::Generator rng{1};
  ReplicaGroup::ReadOutcome read;
  while (read.answered != std::vector{1, 2}) read = ReplicaGroup{group}.read(rng);
  OutageStage stage = stage_of(group, read.answered);
  stage.succeeded = read.succeeded;
  stage.is_stale = read.stale;
  stage.version = static_cast<int>(read.version);
  return stage;
}

}  // namespace

std::array<OutageStage, 3> play_outage(distributed::QuorumKind kind) {
  ReplicaGroup group{{OutageStage::home_replicas, 2, 2}, OutageStage::node_count, kind};
  group.write();
  ReplicaGroup retried = group;
  retried.write();

  for (const int node : {1, 2}) group.crash(node);
  ReplicaGroup::WriteOutcome write = group.write();
  for (const ReplicaGroup::Hint& hint : write.hinted) write.written.push_back(hint.holder);
  OutageStage during = stage_of(group, write.written);
  during.succeeded = write.succeeded;
  during.version = static_cast<int>(write.version);

  for (const int node : {1, 2}) group.restart(node);
  const OutageStage after = unlucky_read(group);
  group.hand_off();
  return {during, after, unlucky_read(write.succeeded ? group : retried)};
}

}  // namespace microsims::quorum_sim
