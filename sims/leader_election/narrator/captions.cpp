#include "leader_election/narrator/captions.hpp"

#include <algorithm>

#include "internal/lists.hpp"
#include "leader_election/texts.hpp"

namespace microsims::election_scene {
namespace {

namespace texts = leader_election_texts;
using distributed::contains;

// Once links are cut, a node can be the only candidate in a later term just by being alone.
bool timed_out_first(const LeaderElection& model, NodeId node) {
  const VoteHistory& history = model.history();
  const std::uint32_t term = model.nodes().raft().term(node), initial = history.initial_term();
  if (model.nodes().settings().pre_vote || term <= initial) return false;
  if (term > initial + 1 && !model.nodes().is_whole()) return false;
  return std::any_of(history.terms().begin(), history.terms().end(), [&](const TermVotes& votes) {
    return votes.term == term && votes.candidates() == std::vector{node};
  });
}

Caption caption_of_leader(const LogsByHand& logs) {
  const raft_turns::Cluster& cluster = logs.cluster;
  const raft_turns::Log& log = cluster.log(*cluster.leader());
  for (const raft_turns::Entry& entry : cluster.committed()) {
    if (!contains(log, entry))
      return {fill(texts::won_without, {{"term", cluster.term()}, {"write", entry.write}}),
              Tone::bad};
  }
  if (const auto& election = logs.election) {
    const auto votes = std::count(election->votes.begin(), election->votes.end(), true);
    return {fill(texts::won_with, {{"term", cluster.term()}, {"votes", votes}}), Tone::good};
  }
  if (log.empty()) return {texts::role_leader};
  const auto open = std::find_if(log.begin(), log.end(),
                                 [&](const auto& entry) { return !cluster.is_committed(entry); });
  const raft_turns::Entry& entry = open == log.end() ? log.back() : *open;
  int copies = 0;
  for (std::size_t node = 0; node < raft_turns::node_count; ++node)
    copies += contains(cluster.log(node), entry);
  if (copies == 1) return {fill(texts::on_one_node, {{"write", entry.write}})};
  if (open != log.end()) return {fill(texts::from_older_term, {{"write", entry.write}})};
  return {fill(texts::on_majority, {{"write", entry.write}, {"copies", copies}}), Tone::good};
}

}  // namespace

std::string role_words(const LeaderElection& model, NodeId node) {
  using Role = Electorate::Role;
  const Role role = model.nodes().role(node);
  if (role == Role::down) return texts::down;
  if (role == Role::leader) return texts::role_leader;
  if (role == Role::follower) return texts::role_follower;
  return model.is_raft() && model.is_pre_voting(node) ? texts::role_pre_candidate
                                                      : texts::role_candidate;
}

Tally tally_of(const LeaderElection& model, const TermVotes& votes) {
  const auto& raft = model.nodes().raft();
  Tally tally{votes};
  for (const NodeId candidate : votes.candidates()) {
    if (votes.winner && candidate != votes.winner) continue;
    const bool is_running = model.votes(candidate) > 0 && !model.is_pre_voting(candidate) &&
                            raft.term(candidate) == votes.term;
    tally.voters.push_back(candidate);
    for (NodeId voter = 0; voter < votes.choices.size(); ++voter) {
      if (voter != candidate && votes.choices[voter] == candidate &&
          (!is_running || raft.backers(candidate).has(voter)))
        tally.voters.push_back(voter);
    }
  }
  const int received = static_cast<int>(tally.voters.size());
  if (votes.candidates().size() == 1)
    tally.missing = std::max(0, static_cast<int>(model.nodes().size()) / 2 + 1 - received);
  // Indexed by TermVotes::Outcome.
  const Caption outcomes[] = {{fill(tally.missing ? texts::outcome_needs : texts::outcome_voting,
                                    {{"count", tally.missing}})},
                              {fill(texts::outcome_won, {{"count", received}}), Tone::good},
                              {texts::outcome_split, Tone::bad},
                              {texts::outcome_failed, Tone::bad}};
  tally.outcome = outcomes[static_cast<int>(votes.outcome)];
  return tally;
}

std::optional<Finding> finding_of(const LeaderElection& model) {
  using Kind = Finding::Kind;
  const Electorate& nodes = model.nodes();
  const auto leaders = nodes.leaders();
  const LeaderElection::Episode& episode = model.episode();
  const auto fault = [](Kind kind, NodeId node, std::string words) {
    return Finding{kind, node, {std::move(words), Tone::bad}};
  };
  if (!model.is_raft()) {
    if (leaders.size() < 2) return {};
    return fault(Kind::split_brain, leaders.front(), texts::callout_split_brain);
  }
  if (const auto& writes = episode.discarded; !writes.empty()) {
    const Text words =
        writes.size() > 1 ? texts::callout_several_discarded : texts::callout_discarded;
    return fault(Kind::discarded, episode.discarded_by,
                 fill(words, {{"write", writes.front()}, {"count", writes.size()}}));
  }
  for (const NodeId leader : leaders) {
    if (!model.reaches_majority(leader))
      return fault(Kind::stranded, leader, texts::callout_stranded);
  }
  if (const auto candidate = model.front_runner(); candidate && !model.is_electable())
    return fault(Kind::no_majority, *candidate, texts::callout_no_majority);
  if (episode.unseated > 0 && nodes.role(episode.last_unseated) != Electorate::Role::leader)
    return fault(Kind::deposed, episode.last_unseated, texts::callout_deposed);
  for (NodeId node = 0; node < nodes.size() && leaders.empty(); ++node) {
    if (nodes.up(node) && model.lacks_write(node))
      return fault(Kind::stale, node,
                   fill(texts::callout_stale, {{"write", model.last_committed()}}));
  }
  if (episode.asked && !episode.elected && nodes.cluster().in_flight().empty())
    return Finding{Kind::pre_vote_failed, *episode.asked, {texts::callout_pre_vote, Tone::good}};
  return {};
}

Caption caption_of(const LeaderElection& model, NodeId node) {
  using Role = Electorate::Role;
  const Electorate& nodes = model.nodes();
  const auto& raft = nodes.raft();
  const Role role = nodes.role(node);
  if (!model.is_raft()) return role == Role::down ? Caption{} : Caption{role_words(model, node)};
  if (role == Role::down) {
    const bool has_led = raft.role(node) == distributed::election::RaftRole::leader;
    return has_led ? Caption{texts::old_leader, Tone::bad} : Caption{};
  }
  if (role == Role::leader && !model.reaches_majority(node))
    return {texts::callout_no_majority, Tone::bad};
  if (role != Role::follower && timed_out_first(model, node)) return {texts::timed_out_first};
  if (role == Role::leader) return {texts::sends_heartbeats, Tone::good};
  if (role == Role::candidate)
    return {model.is_pre_voting(node) ? texts::asks_first : texts::voted_for_itself};
  if (const auto step = model.last_step_down();
      step && step->node == node && step->term == raft.term(node))
    return {step->saw_higher_term ? texts::saw_higher_term : texts::lost_majority, Tone::bad};
  const auto vote = raft.vote(node);
  const auto leader = nodes.leader();
  bool hears = false;  // it may still follow an old leader
  for (const NodeId each : nodes.leaders())
    hears |= nodes.linked(node, each) && raft.term(each) >= raft.term(node);
  if (leader && !hears && !nodes.linked(node, *leader)) return {texts::no_heartbeats, Tone::bad};
  if (vote && vote != node && raft.term(node) > model.history().initial_term())
    return {fill(texts::voted_for, {{"node", *vote + 1}})};
  return leader ? Caption{} : Caption{texts::timer_running};
}

Caption caption_of(const LogsByHand& logs, std::size_t node) {
  const raft_turns::Cluster& cluster = logs.cluster;
  if (cluster.leader() == node) return caption_of_leader(logs);
  if (const auto& election = logs.election) {
    if (election->candidate == node) return {texts::lost_election, Tone::bad};
    return election->votes[node] ? Caption{texts::voted_yes, Tone::good}
                                 : Caption{texts::voted_no, Tone::bad};
  }
  if (!logs.overwritten.empty() && logs.copied_to == node) {
    for (const raft_turns::Entry& entry : logs.overwritten) {
      if (contains(cluster.erased(), entry))
        return {fill(texts::stamp_overwritten, {{"write", entry.write}}), Tone::bad, true};
    }
    const std::uint32_t first = logs.overwritten.front().write;
    return {fill(logs.overwritten.size() > 1 ? texts::deleted_from : texts::deleted,
                 {{"write", first}}),
            Tone::bad};
  }
  for (const raft_turns::Entry& entry : cluster.erased()) {
    if (contains(cluster.log(node), entry))
      return {fill(texts::counted_copies, {{"write", entry.write}})};
  }
  return {};
}

}  // namespace microsims::election_scene
