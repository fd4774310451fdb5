// Which positions the puzzle search may treat as one. It lets every reply arrive before the next move.

#include <algorithm>
#include <set>

#include "../puzzle_search.hpp"
#include "paxos/model/model.hpp"

namespace {

// The acceptors are interchangeable, and a ballot below both current ones matters only for its rank.
std::string paxos_position(const microsims::Model& model) {
  using namespace microsims::paxos_sim;
  using microsims::append, microsims::NodeId, microsims::phrase, protocol::Ballot;
  const auto& paxos = dynamic_cast<const Paxos&>(model);
  const protocol::Cluster& cluster = paxos.cluster();
  const Ballot lowest =
      std::min(cluster.proposer(proposer_a).ballot, cluster.proposer(proposer_b).ballot);

  std::set<Ballot> reportable;
  const auto report_of = [&](NodeId node) {
    const protocol::Proposer& proposer = cluster.proposer(node);
    return proposer.phase == Phase::preparing ? proposer.reported : protocol::Proposal{};
  };
  for (const NodeId node : proposer_ids) reportable.insert(report_of(node).ballot);
  for (const NodeId node : acceptor_ids) reportable.insert(cluster.acceptor(node).accepted.ballot);
  const auto name_of = [&](const protocol::Proposal& proposal) -> std::string {
    if (!proposal.exists()) return "none";
    if (proposal.ballot >= lowest) return phrase({proposal.ballot - lowest, ":", proposal.value});
    const auto age =
        std::distance(reportable.find(proposal.ballot), reportable.lower_bound(lowest));
    return phrase({"-", age, ":", proposal.value});
  };

  std::string key;
  for (const NodeId node : proposer_ids) {
    const protocol::Proposer& proposer = cluster.proposer(node);
    append(key, {static_cast<int>(proposer.phase), " ", proposer.ballot - lowest, " ",
                 name_of(report_of(node)), " ", proposer.value, ", "});
  }
  std::multiset<std::string> acceptors;
  for (const NodeId node : acceptor_ids) {
    const protocol::Acceptor& acceptor = cluster.acceptor(node);
    acceptors.insert(phrase(
        {acceptor.promised == 0 ? "empty " : "", std::max(acceptor.promised, lowest) - lowest, " ",
         name_of(acceptor.accepted), cluster.waiting(proposer_a, node) ? " a" : "",
         cluster.waiting(proposer_b, node) ? " b" : ""}));
  }
  for (const std::string& acceptor : acceptors) append(key, {acceptor, ", "});
  for (const protocol::Value value : cluster.chosen()) append(key, {"chosen ", value});
  return key + (paxos.seat().was_ann_on_majority ? " ahead" : "");
}

const play::Merging forget_merging{"paxos", "forget", paxos_position};
const play::Merging upset_merging{"paxos", "upset", paxos_position};

}  // namespace
