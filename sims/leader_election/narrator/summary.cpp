#include "leader_election/narrator/summary.hpp"

#include "internal/lists.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::election_sim {

namespace texts = leader_election_texts;

using distributed::election::majority_of, distributed::election::PublishedFailover,
    distributed::election::published_failover;
using distributed::simulation::to_milliseconds;
using Role = Electorate::Role;

namespace {

News news_without_leader(const LeaderElection& model) {
  const NodeId size = model.nodes().size();
  const auto needed = majority_of(size);
  const NodeId first = model.front_runner().value_or(0);
  const auto in_role = [&](Role role) {
    return distributed::indexes_where<int>(
        size, [&](NodeId node) { return model.nodes().role(node) == role; });
  };
  const std::vector<int> asking = in_role(Role::candidate);
  if (in_role(Role::down).size() == size) return {Tone::bad, texts::all_down, ""};
  if (!model.is_electable()) {
    return {Tone::bad, texts::nobody_electable,
            fill(texts::no_majority, {{"majority", needed}, {"nodes", size}})};
  }
  if (model.votes(first) > 0) {
    return {Tone::plain, fill(texts::asks_for_votes, {{"node", called(first)}}),
            model.nodes().is_behind(first)
                ? texts::is_refused
                : fill(texts::has_votes, {{"votes", model.votes(first)}, {"needed", needed}})};
  }
  return {Tone::plain, texts::no_leader,
          asking.empty() ? texts::first_full_ring
                         : fill(texts::hold_election,
                                {{"nodes", node_names(asking)}, {"count", asking.size()}})};
}

// Whether a node that is cut off from the leader can still pass its rising terms to the followers.
bool has_disruptive_node(const LeaderElection& model, NodeId leader) {
  if (!model.is_raft() || model.nodes().settings().pre_vote) return false;
  for (NodeId node = 0; node < model.nodes().size(); ++node) {
    if (!model.nodes().up(node) || node == leader || model.nodes().linked(node, leader)) continue;
    for (NodeId other = 0; other < model.nodes().size(); ++other) {
      const bool between = other != node && other != leader && model.nodes().up(other);
      if (between && model.nodes().linked(node, other) && model.nodes().linked(other, leader))
        return true;
    }
  }
  return false;
}

std::string describe_logs(const raft_turns::Cluster& cluster) {
  std::string text = cluster.leader()
                         ? fill(texts::leader_leads_term,
                                {{"leader", node_name(static_cast<int>(*cluster.leader()))},
                                 {"term", cluster.term()}})
                         : std::string{texts::no_leader.view()};
  for (int node = 0; node < static_cast<int>(raft_turns::node_count); ++node) {
    const raft_turns::Log& log = cluster.log(node);
    text = joined(
        text, fill(log.empty() ? texts::hand_empty_log : texts::hand_log,
                   {{"node", node_name(node)}, {"writes", writes_in(log, texts::entry_in_term)}}));
  }
  if (!cluster.committed().empty())
    text = joined(text, fill(texts::hand_committed,
                             {{"writes", writes_in(cluster.committed(), texts::entry)}}));
  if (!cluster.erased().empty())
    text = joined(
        text, fill(texts::hand_erased, {{"writes", writes_in(cluster.erased(), texts::entry)}}));
  return text;
}

}  // namespace

std::string called(NodeId node) {
  return node_name(static_cast<int>(node));
}

News headline(const LeaderElection& model) {
  const auto leaders = model.nodes().leaders();
  if (leaders.empty()) return news_without_leader(model);
  if (leaders.size() > 1) {
    const std::string names = node_names({leaders.begin(), leaders.end()});
    if (!model.is_raft()) {
      return {Tone::bad, fill(texts::several_leaders, {{"count", leaders.size()}}),
              fill(texts::each_the_highest, {{"nodes", names}})};
    }
    return {Tone::plain, fill(texts::several_think_so, {{"nodes", names}}),
            fill(texts::latest_counts, {{"leader", called(*model.nodes().leader())}})};
  }
  const NodeId leader = leaders.front();
  const std::string leads =
      model.is_raft() ? fill(texts::leader_leads_term, {{"leader", called(leader)},
                                                        {"term", model.nodes().allegiance(leader)}})
                      : fill(texts::leader_leads, {{"leader", called(leader)}});
  const NodeId reached = model.reached(leader);
  if (model.is_raft() && !model.reaches_majority(leader)) {
    return {Tone::bad, leads,
            fill(texts::reaches_too_few, {{"reached", reached}, {"nodes", model.nodes().size()}})};
  }
  if (has_disruptive_node(model, leader)) {
    return {Tone::bad, fill(texts::for_the_moment, {{"leader", called(leader)}}),
            texts::stands_again};
  }
  const auto& elections = model.nodes().elections();
  if (elections.empty() || elections.back().winner != leader) {
    const std::size_t size = model.nodes().size(), needed = majority_of(size);
    return {
        Tone::plain, leads,
        reached < size ? fill(texts::some_hear, {{"reached", reached}, {"nodes", size}})
        : model.is_raft()
            ? fill(texts::may_fail, {{"needed", needed}, {"nodes", size}, {"spare", size - needed}})
            : texts::all_hear};
  }
  const std::string after = ms_text(to_milliseconds(elections.back().took));
  if (model.is_raft()) return {Tone::good, leads, fill(texts::elected_after, {{"time", after}})};
  const auto messages = static_cast<long long>(model.nodes().bully_messages().total());

  return {Tone::good, leads,
          elections.back().took == 0
              ? fill(texts::at_once, {{"count", messages}})
              : fill(texts::elected_after_messages, {{"time", after}, {"count", messages}})};
}

std::string describe(const LeaderElection& model) {
  if (model.by_hand()) return describe_logs(model.by_hand()->cluster);
  const News now = headline(model);
  std::string text = phrase({now.head, now.words.empty() ? "" : " ", now.words});
  const auto standing = [&model](NodeId node, const std::vector<int>& nodes) {
    constexpr Text does[][2] = {{texts::does_lead, texts::does_lead_with_log},
                                {texts::does_follow, texts::does_follow_with_log},
                                {texts::does_stand, texts::does_stand_with_log},
                                {texts::is_down, texts::is_down_with_log}};
    const std::vector<News> writes = model.writes_of(node);
    int committed = 0;
    for (const News& write : writes) committed += write.tone == Tone::good;
    return fill(does[static_cast<int>(model.nodes().role(node))][model.is_raft()],
                {{"nodes", node_names(nodes)},
                 {"count", nodes.size()},
                 {"term", model.nodes().raft().term(node)},
                 {"entries", writes.size()},
                 {"committed", committed}});
  };
  // Nodes share a sentence if it would differ only in their names.
  std::string nameless[LeaderElection::most_nodes];
  for (NodeId node = 0; node < model.nodes().size(); ++node) nameless[node] = standing(node, {0});
  for (NodeId node = 0; node < model.nodes().size(); ++node) {
    const auto all = distributed::indexes_where<int>(
        model.nodes().size(), [&](NodeId other) { return nameless[node] == nameless[other]; });
    if (all.front() < static_cast<int>(node)) continue;  // already described with that node
    append(text, {" ", standing(node, all)});
  }
  // There are no message counts before the first election.
  if (!model.is_raft() && model.nodes().elections().empty()) return text;
  return phrase({text, " ", metrics_as_sentences(model.metrics())});
}

std::string describe_experiments(const LeaderElection& model) {
  const PublishedFailover published = published_failover(model.experiment_down());
  const double last = published.points.back().ms;
  const std::string mean = ms_text(published.mean_ms), longest = seconds_text(last / 1000);
  return fill(texts::measured_too, {{"here", ms_text(model.failover_times().mean_ms())},
                                    {"mean", mean},
                                    {"last", longest},
                                    {"share", percent_text(model.failover_times().within(last))}});
}

}  // namespace microsims::election_sim
