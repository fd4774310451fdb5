// Names each situation, and then words it for the status line and a screen reader.

#include "split_brain_scenario/narrator/narrator.hpp"

#include <algorithm>

#include "split_brain_scenario/narrator/summary.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::split_brain {

namespace {

enum class Situation {
  // Before the first move.
  opening,
  new_policy,
  new_sides,
  nothing_to_partition,

  // The election.
  timer_not_started,
  no_heartbeats,
  asking_for_votes,
  deposed_by_term,

  // Its result.
  all_follow,
  no_leader,
  many_leaders,
  two_leaders,
  partly_healed,
  bully_deferred,
  sole_leader,
  stale_leader,
  vote_refused,
  too_few_votes,
  stale_leader_refused,
  leader_fenced,
  majority_fenced,

  // The writes.
  write_in_flight,
  write_acknowledged,
  both_acknowledged,
  write_unanswered,
  write_uncommitted,
  write_to_fenced_node,
  write_without_majority,
  write_to_replica,
  both_failed,

  // The recovery.
  healed_in_time,
  awaiting_election,
  leaders_syncing,
  conflict,
  catching_up,
  retrying,

  // The ending.
  write_lost,
  both_lost,
  wrong_total,
  merged_by_hand,
  retries_over,
  whole_again,
};

// The latest write. Of the two that follow Partition Network, one that failed is the news. Requires a write.
const ClientWrite& write_to_report(const Outcome& outcome) {
  const ClientState& ann = outcome.clients[0];
  const bool is_ann_news =
      outcome.has_specified_writes() && ann.has_failed() && ann.write->is_current;
  return is_ann_news ? *ann.write : outcome.writes.back();
}

Situation situation_of_failure(const ClientWrite& write, const Outcome& outcome) {
  const NodeState& node = outcome.nodes[write.at];
  if (write.fate == Fate::refused)
    return node.lacks_majority ? Situation::write_without_majority : Situation::write_to_replica;
  if (!node.is_up()) return Situation::write_to_fenced_node;
  return node.leads() && node.lacks_majority ? Situation::write_uncommitted
                                             : Situation::write_unanswered;
}

Situation situation_of_writes(const Outcome& outcome) {
  const auto& [ann, ben] = outcome.clients;
  if (outcome.has_specified_writes() && ann.has_failed() && ben.has_failed())
    return Situation::both_failed;
  const ClientWrite& write = write_to_report(outcome);
  if (outcome.clients[write.client].fate == Fate::under_way) return Situation::write_in_flight;
  if (write.fate != Fate::confirmed) return situation_of_failure(write, outcome);
  return outcome.has_diverged ? Situation::both_acknowledged : Situation::write_acknowledged;
}

Situation situation_before_moves(const Outcome& outcome) {
  if (!outcome.settings.sides().splits()) return Situation::nothing_to_partition;
  if (outcome.settings.sides() != Sides{}) return Situation::new_sides;
  return outcome.has_policy(Promotion::timeout_only) ? Situation::opening : Situation::new_policy;
}

// In a called vote, or else of the node that timed out last, if it reaches one that hears a leader.
std::optional<Refusal> latest_refusal(const Outcome& outcome) {
  if (outcome.refusal) return outcome.refusal;
  const NodeState& candidate = outcome.nodes[outcome.timed_node];
  if (!candidate.is_leaderless()) return {};
  for (const NodeId voter : candidate.reaches) {
    if (const std::optional<NodeId> leader = outcome.nodes[voter].leader)
      return Refusal{voter, outcome.timed_node, *leader};
  }
  return {};
}

// The leader with the oldest term. Requires a leader.
NodeId oldest_leader(const Outcome& outcome) {
  return *std::min_element(outcome.leaders.begin(), outcome.leaders.end(), [&](NodeId a, NodeId b) {
    return outcome.nodes[a].term < outcome.nodes[b].term;
  });
}

Situation situation_of_leaders(const Outcome& outcome) {
  const std::size_t leaders = outcome.leaders.size();
  if (leaders == 0) return Situation::no_leader;
  if (outcome.has_policy(Promotion::majority)) {
    if (leaders > 1) return Situation::stale_leader;
    return latest_refusal(outcome) ? Situation::vote_refused : Situation::sole_leader;
  }
  if (leaders > 2) return Situation::many_leaders;
  if (leaders == 2) {
    const bool are_linked = outcome.are_linked(outcome.leaders[0], outcome.leaders[1]);
    return are_linked ? Situation::partly_healed : Situation::two_leaders;
  }
  if (outcome.has_fenced_majority) return Situation::majority_fenced;
  if (!outcome.nodes_in(Role::down).empty()) return Situation::leader_fenced;
  return outcome.leaderless_nodes().empty() ? Situation::all_follow : Situation::bully_deferred;
}

Situation situation_of_election(const Outcome& outcome) {
  if (outcome.is_voting()) return Situation::asking_for_votes;
  if (outcome.refusal)
    return outcome.refusal->has_deposed ? Situation::stale_leader_refused : Situation::vote_refused;
  if (outcome.vote && outcome.vote->has_failed) return Situation::too_few_votes;
  if (outcome.election == Election::none) return situation_of_leaders(outcome);
  if (outcome.election == Election::held) return Situation::timer_not_started;
  return outcome.journal.was_deposed ? Situation::deposed_by_term : Situation::no_heartbeats;
}

Situation situation_while_split(const Outcome& outcome) {
  if (!outcome.latest_writer) return situation_of_election(outcome);
  if (!outcome.has_specified_writes()) return situation_of_writes(outcome);
  // A fenced majority matters more than any write.
  const bool is_about_leaders = outcome.awaits_writes || outcome.has_fenced_majority;
  return is_about_leaders ? situation_of_election(outcome) : situation_of_writes(outcome);
}

Situation situation_of_changed_history(const Outcome& outcome) {
  const bool is_miscounted = outcome.is_resolved() && !outcome.journal.has_kept_a_side;
  if (is_miscounted && outcome.surplus != 0) return Situation::wrong_total;
  if (outcome.clients[0].lost > 0 && outcome.clients[1].lost > 0) return Situation::both_lost;
  if (outcome.result.lost > 0) return Situation::write_lost;
  if (outcome.journal.resolution == Resolution::manual) return Situation::merged_by_hand;
  return outcome.is_moving ? Situation::catching_up : Situation::whole_again;
}

Situation situation_while_whole(const Outcome& outcome) {
  const Journal& journal = outcome.journal;
  if (outcome.leaders.empty())
    return journal.was_deposed ? Situation::deposed_by_term : Situation::awaiting_election;
  if (outcome.is_syncing) return Situation::leaders_syncing;
  if (outcome.has_changed_history) return situation_of_changed_history(outcome);
  if (outcome.retrier) return outcome.is_moving ? Situation::retrying : Situation::retries_over;
  if (outcome.latest_writer) return situation_of_writes(outcome);
  if (!journal.has_timed_out) return Situation::healed_in_time;
  return outcome.is_moving ? Situation::catching_up : Situation::whole_again;
}

Situation situation_of_cluster(const Outcome& outcome) {
  if (outcome.is_fresh) return situation_before_moves(outcome);
  if (outcome.in_conflict()) return Situation::conflict;
  return outcome.is_split ? situation_while_split(outcome) : situation_while_whole(outcome);
}

// The same words for the eye and the ear.
Narration plain(const std::string& status) {
  return {.status = {status}, .spoken = status};
}

// A listener hears nothing until there is a result.
Narration pending(const std::string& status) {
  return {.status = {status}, .spoken = ""};
}

// A listener who didn't choose the links also hears where the network is cut.
Narration countdown(const Outcome& outcome) {
  std::string status = fill(texts::no_longer_hears, {{"first", node_name(outcome.timed_node)},
                                                     {"timeout", outcome.settings.timeout}});
  if (!outcome.awaits_writes) return plain(status);
  if (outcome.writes.empty())
    status = joined(status, about_example(texts::writes_follow, outcome.settings));
  return {.status = {status}, .spoken = joined(about_network(outcome), status)};
}

// A listener waits for any writes that are in flight or about to be sent.
Narration election_news(const std::string& status, const Outcome& outcome) {
  return outcome.awaits_writes ? pending(status) : plain(status);
}

Narration new_leader_news(Text sentence, const Outcome& outcome) {
  const NodeId old = oldest_leader(outcome);
  const NodeId leader =
      old == outcome.leaders.back() ? outcome.leaders.front() : outcome.leaders.back();
  return election_news(fill(sentence, {{"leader", node_name(leader)},
                                       {"old", node_name(old)},
                                       {"reached", outcome.nodes[leader].reaches.size()},
                                       {"count", outcome.nodes.size()},
                                       {"nodes", names_of(outcome.nodes_fenced_by(leader))}}),
                       outcome);
}

Narration sole_leader_news(const Outcome& outcome) {
  const bool lacks_majority = outcome.nodes[outcome.leaders.front()].lacks_majority;
  return new_leader_news(lacks_majority ? texts::lost_majority : texts::sole_majority, outcome);
}

// Under a majority quorum, a listener also hears what the cuts so far leave the leader.
Narration held_timer_news(const Outcome& outcome) {
  const std::string status =
      fill(texts::cut_waiting, {{"nodes", names_of(outcome.leaderless_nodes())}});
  if (!outcome.has_policy(Promotion::majority) || outcome.leaders.size() != 1) return plain(status);
  return {.status = {status}, .spoken = joined(sole_leader_news(outcome).status.news, status)};
}

// Requires a refusal.
Narration refusal_news(Text sentence, const Outcome& outcome) {
  const Refusal refusal = *latest_refusal(outcome);
  return plain(fill(sentence, {{"first", node_name(refusal.rival)},
                               {"node", node_name(refusal.voter)},
                               {"leader", node_name(refusal.leader)}}));
}

std::string about_vote(Text sentence, const Outcome& outcome) {
  return fill(sentence, {{"node", node_name(outcome.vote->candidate)},
                         {"count", outcome.vote->supporters.size()},
                         {"needed", outcome.nodes.size() / 2 + 1}});
}

// The highest node that lost the leader defers to the highest node that it reaches.
Narration deferral_news(const Outcome& outcome) {
  const NodeId candidate = outcome.leaderless_nodes().back();
  const NodeId highest = outcome.nodes[candidate].reaches.back();
  return election_news(
      fill(texts::bully_deferred, {{"node", node_name(candidate)},
                                   {"higher", node_name(highest)},
                                   {"leader", node_name(outcome.leaders.front())}}),
      outcome);
}

Narration write_news(Text sentence, const Outcome& outcome) {
  const ClientWrite& write = write_to_report(outcome);
  const std::vector<NodeId> fenced = outcome.nodes_in(Role::down);
  return plain(fill(sentence, {{"node", node_name(write.at)},
                               {"nodes", names_of(fenced)},
                               {"count", fenced.size()},
                               {"balance", money(write.balance)},
                               {"client", texts::people[write.client]},
                               {"write", transaction_of(write.client)}}));
}

// A listener hears the two balances, which the status line leaves to the picture.
Narration conflict_news(const Outcome& outcome) {
  const auto& [ann, ben] = outcome.clients;
  const std::string totals =
      fill(texts::conflict_totals, {{"balance", money(outcome.journal.opening_balance)},
                                    {"ann", texts::ann},
                                    {"out", money(ann.total)},
                                    {"ben", texts::ben},
                                    {"in", money(ben.total)}});
  // A write that the heal overtook is in neither total.
  const bool was_overtaken = outcome.latest_writer && is_failure(outcome.writes.back().fate);
  const std::string status = joined(
      totals, was_overtaken
                  ? fill(texts::came_too_late, {{"write", outcome.writes.back().name}})
                  : fill(texts::ben_wrote_last, {{"client", texts::people[outcome.last_writer]}}));
  return {.status = {status}, .spoken = joined(about_conflict(outcome), status)};
}

Narration loss_news(const Outcome& outcome) {
  const std::string loss =
      fill(texts::one_is_gone,
           {{"client", texts::people[*outcome.first_loser]}, {"count", outcome.result.lost}});
  return plain(joined(loss, about_cost(outcome)));
}

Narration agreement_news(const Outcome& outcome) {
  const bool had_rivals = outcome.settings.allows_two_leaders() && outcome.result.leaders > 1;
  return plain(joined(had_rivals && !outcome.is_resolved() ? texts::logs_agreed : Text{},
                      fill(texts::whole_again, {{"leader", node_name(outcome.leaders.front())},
                                                {"balance", money(outcome.stored_balance)}})));
}

Narration words_for(Situation situation, const Outcome& outcome) {
  switch (situation) {
    case Situation::opening:
      return plain(about_example(texts::one_account, outcome.settings));
    case Situation::new_policy:
      return plain(fill(texts::new_policy, {{"balance", money(outcome.settings.account.balance)},
                                            {"count", outcome.nodes.size()},
                                            {"policy", text_of(outcome.settings.promotion)}}));
    case Situation::new_sides:
      return plain(about_sides(texts::next_partition, outcome.settings.sides()));
    case Situation::nothing_to_partition:
      return plain(texts::all_beside_node_1);

    case Situation::timer_not_started:
      return held_timer_news(outcome);
    case Situation::no_heartbeats:
      return countdown(outcome);
    case Situation::asking_for_votes:
      return pending(about_vote(texts::is_asking, outcome));
    case Situation::deposed_by_term:
      return plain(texts::deposed_by_term);

    case Situation::all_follow:
      return new_leader_news(texts::all_follow, outcome);
    case Situation::no_leader:
      return election_news(texts::none_leads, outcome);
    case Situation::many_leaders:
      return election_news(fill(texts::many_lead, {{"count", outcome.leaders.size()},
                                                   {"nodes", names_of(outcome.leaders)}}),
                           outcome);
    case Situation::two_leaders:
      return new_leader_news(texts::two_lead, outcome);
    case Situation::partly_healed:
      return plain(fill(texts::still_cut, {{"count", outcome.cuts.size()}}));
    case Situation::bully_deferred:
      return deferral_news(outcome);
    case Situation::sole_leader:
      return sole_leader_news(outcome);
    case Situation::stale_leader:
      return new_leader_news(texts::stale_leader, outcome);
    case Situation::vote_refused:
      return refusal_news(texts::vote_refused, outcome);
    case Situation::too_few_votes:
      return plain(about_vote(texts::too_few_votes, outcome));
    case Situation::stale_leader_refused:
      return refusal_news(texts::stale_leader_refused, outcome);
    case Situation::leader_fenced:
      return new_leader_news(texts::one_leads, outcome);
    case Situation::majority_fenced:
      return new_leader_news(texts::fenced_majority, outcome);

    case Situation::write_in_flight:
      return pending(write_news(texts::write_sent, outcome).status.news);
    case Situation::write_acknowledged:
      return write_news(texts::write_taken_at, outcome);
    case Situation::both_acknowledged:
      return plain(about_example(texts::both_confirmed, outcome.settings));
    case Situation::write_unanswered:
      return write_news(texts::not_answered, outcome);
    case Situation::write_uncommitted:
      return write_news(texts::not_committed, outcome);
    case Situation::write_to_fenced_node:
      return write_news(texts::was_off, outcome);
    case Situation::write_without_majority:
      return write_news(texts::without_majority, outcome);
    case Situation::write_to_replica:
      return write_news(texts::has_refused, outcome);
    case Situation::both_failed:
      return plain(texts::both_failed);

    case Situation::healed_in_time:
      return plain(texts::healed_in_time);
    // A new election or a retry takes too long to pass in silence.
    case Situation::awaiting_election:
      return plain(texts::soon_a_vote);
    case Situation::retrying:
      return plain(fill(texts::is_retrying, {{"client", texts::people[*outcome.retrier]},
                                             {"node", node_name(outcome.writes.back().at)}}));
    case Situation::leaders_syncing:
      return pending(texts::leaders_sync);
    case Situation::conflict:
      return conflict_news(outcome);
    case Situation::catching_up:
      return pending(texts::nodes_catch_up);

    case Situation::write_lost:
      return loss_news(outcome);
    case Situation::both_lost:
      return plain(joined(about_example(texts::both_lost, outcome.settings), about_cost(outcome)));
    case Situation::wrong_total:
      return plain(joined(texts::wrong_total, about_cost(outcome)));
    case Situation::merged_by_hand:
      return plain(fill(texts::added_by_hand, {{"balance", money(outcome.stored_balance)}}));
    case Situation::retries_over:
      return plain(about_retries(outcome));
    case Situation::whole_again:
      return agreement_news(outcome);
  }
  return {};
}

const char* next_control(const Controls& controls) {
  for (const char* id : {"resolve-lww", "start-timeout", "heal", "partition"}) {
    if (controls.find(id)->is_enabled()) return id;
  }
  return "";
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class SplitBrainNarrator final : public NarratorOf<SplitBrainScenario, Situation> {
  Situation situation_of(const SplitBrainScenario& model) const override {
    return situation_of_cluster(model.outcome());
  }

  Narration narrate(Situation situation, const SplitBrainScenario& model) const override {
    const Outcome& outcome = model.outcome();
    Narration narration = words_for(situation, outcome);
    if (!outcome.is_moving) narration.status.control = next_control(model.controls());
    // Playback would otherwise hold up the result for each sentence on the way to it.
    narration.status.id = "run";
    if (model.record().last_command_id() == "manual-balance") {
      narration.spoken =
          as_sentence(labeled(texts::manual_balance, money(outcome.settings.manual_balance)));
    } else if (outcome.has_specified_writes() && !outcome.awaits_writes) {
      // The status line shows the election and the writes in turn. A listener hears both at the end.
      const Situation election = situation_of_leaders(outcome);
      const bool repeats_fencing = situation == Situation::write_to_fenced_node;
      const Narration writes =
          repeats_fencing ? write_news(texts::not_answered, outcome) : narration;
      if (election != situation)
        narration.spoken = joined(words_for(election, outcome).status.news, writes.status.news);
    }
    return narration;
  }

  SceneSummary summary_of(const SplitBrainScenario& model) const override {
    return summarize(model.outcome());
  }

  std::string experiment_results_of(const SplitBrainScenario& model) const override {
    return finding_of(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr SplitBrainNarrator instance{};
  return instance;
}

}  // namespace microsims::split_brain
