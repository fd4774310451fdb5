#include "keys.hpp"
#include "leader_election/model/model.hpp"
#include "leader_election/narrator/summary.hpp"
#include "leader_election/texts.hpp"
#include "promises.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace play {
namespace {

// A status line about an election names every candidate with requests in flight, and explains any rejection
// that a lone candidate has received.
std::string other_candidate(const LeaderElection& sim) {
  namespace key = leader_election_texts;
  using Kind = ElectionMessage::Kind;
  const std::string news = play::narrated(sim).status_line().news;
  if (sim.working_leader()) return {};
  const bool names_candidates = says(news, key::collects) || says(news, key::several_ask) ||
                                says(news, key::knows_less) || says(news, key::only_asks) ||
                                says(news, key::voter_knows_more) ||
                                says(news, key::voter_has_voted);
  for (const Message& message : sim.record().messages()) {
    const auto kind = static_cast<Kind>(message.kind);
    const bool asks = kind == Kind::vote_request || kind == Kind::pre_vote_request;
    if (!asks || !message.is_in_flight() || sim.votes(static_cast<NodeId>(message.from)) == 0)
      continue;
    if (says(news, key::votes_split)) return "the votes are not in yet";
    // The term in `collects` may be the number of a node.
    const std::string collects =
        fill(key::collects, {{"node", node_name(message.from)},
                             {"term", sim.nodes().raft().term(static_cast<NodeId>(message.from))}});
    const std::string name = says(news, key::collects) ? collects : number_text(message.from + 1);
    if (names_candidates && news.find(name) == news.npos) {
      return "the requests of another candidate are in flight";
    }
  }
  const auto first = sim.front_runner();
  return says(news, key::collects) && sim.refusers(*first).count() > 0
             ? "a rejection isn't explained"
             : "";
}

// The text about leaders, heartbeats and elections must match the state of the nodes.
std::string untrue(const LeaderElection& sim) {
  namespace key = leader_election_texts;
  const auto& nodes = sim.nodes();
  const auto leaders = nodes.leaders();
  const auto news = election_sim::headline(sim);
  bool electable = false, all_linked = true;
  NodeId up = 0;
  for (NodeId node = 0; node < nodes.size(); ++node) {
    NodeId near = 0;
    for (NodeId other = 0; other < nodes.size(); ++other) {
      near += nodes.up(node) && nodes.up(other) && (node == other || nodes.linked(node, other));
    }
    up += nodes.up(node);
    electable |= 2 * near > nodes.size();
    if (leaders.size() == 1 && node == leaders.front()) all_linked = near == nodes.size();
  }
  if (says(news.words, key::all_hear) && !(leaders.size() == 1 && all_linked)) {
    return "not all hear the leader";
  }
  if (says(news.head, key::nobody_electable) && (electable || !leaders.empty())) {
    return "somebody can be elected";
  }
  if (says(news.head, key::all_down) != (up == 0)) return "not all nodes are down";
  const bool leads = says(news.head, key::leader_leads) ||
                     says(news.head, key::leader_leads_term) ||
                     says(news.head, key::for_the_moment);
  if (leads != (leaders.size() == 1)) return "leaders are miscounted";
  const bool elected =
      says(news.words, key::elected_after) || says(news.words, key::elected_after_messages);
  if (elected && nodes.elections().back().winner != leaders.front()) {
    return "another one was elected";
  }
  if (elected && nodes.elections().back().took == 0) return "there was no election";
  if (says(news.words, key::at_once) && leaders.front() != nodes.size() - 1) {
    return "it is not the highest";
  }
  if (says(news.words, key::reaches_too_few) && electable && leaders.size() != 1) {
    return "the leader has a majority";
  }
  const std::string status = play::narrated(sim).status_line().news;
  if ((says(status, key::stuck) || says(status, key::too_few_voters)) && sim.is_raft() &&
      electable) {
    return "somebody can win";
  }
  if ((says(status, key::rings_fill) || says(status, key::new_without_leader)) && !leaders.empty())
    return "somebody leads";
  if (says(status, key::bully_has_several) && leaders.size() < 2) return "Bully has one leader";
  if (says(status, key::won) && nodes.elections().back().winner != nodes.leader()) {
    return "another one has won";
  }
  for (NodeId node = 0; node < nodes.size(); ++node) {
    if (sim.votes(node) == 0) continue;
    if (sim.votes(node) + sim.refusers(node).count() > nodes.size())
      return "ballots are miscounted";
  }
  if (const std::string violation = other_candidate(sim); !violation.empty()) return violation;
  for (const Metric& metric : sim.is_raft() ? std::vector<Metric>{} : sim.message_counts()) {
    if (metric.expected && (!nodes.settled() || !nodes.is_whole())) return "too early to predict";
  }
  return {};
}

// Raft keeps its five safety properties, and Bully settles on the highest running ID.
std::string broken(const LeaderElection& sim) {
  if (const std::string violation = untrue(sim) + silent_control(sim); !violation.empty())
    return violation;
  const auto& nodes = sim.nodes();
  if (nodes.raft().promises().broken()) return "Raft has broken a promise";
  if (sim.is_raft() || !nodes.settled() || nodes.undecided() || !nodes.is_whole()) return {};
  distributed::simulation::NodeId highest = 0;
  for (distributed::simulation::NodeId node = 0; node < nodes.size(); ++node) {
    if (nodes.up(node)) highest = node;
  }
  return nodes.leader() && *nodes.leader() != highest ? "the bully is not the highest" : "";
}

const Promises<LeaderElection> leader_election_promises{broken};

}  // namespace
}  // namespace play
