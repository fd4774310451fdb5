// Names each situation, and then words it for the status line and a screen reader.

#include "split_brain_scenario/narrator/narrator.hpp"

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/narrator/summary.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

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
  deposed_by_term,
  timed_out,
  fencing,

  // Its result.
  all_follow,
  no_leader,
  many_leaders,
  two_leaders,
  partly_healed,
  bully_elected,
  bully_deferred,
  sole_leader,
  stale_leader,
  vote_refused,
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
  replicating_decision,
  catching_up,
  retrying,

  // The ending.
  write_lost,
  write_lost_under_bully,
  both_lost,
  merged_by_hand,
  retries_over,
  whole_again,
  dare_verdict,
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

bool is_majority_off(const Outcome& outcome) {
  return 2 * outcome.nodes_in(Role::down).size() > outcome.nodes.size();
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

// A node that a candidate reaches, but that refused to vote because it hears a leader.
std::optional<NodeId> loyal_voter(const Outcome& outcome) {
  const NodeState& candidate = outcome.nodes[outcome.timed_node];
  if (!candidate.is_leaderless()) return {};
  for (const NodeId node : candidate.reaches) {
    if (outcome.nodes[node].leader) return node;
  }
  return {};
}

// The leader with the oldest term. Requires a leader.
NodeId oldest_leader(const Outcome& outcome) {
  return *std::min_element(outcome.leaders.begin(), outcome.leaders.end(), [&](NodeId a, NodeId b) {
    return outcome.nodes[a].term < outcome.nodes[b].term;
  });
}

Situation situation_of_two_leaders(const Outcome& outcome) {
  if (outcome.are_linked(outcome.leaders[0], outcome.leaders[1])) return Situation::partly_healed;
  const bool has_bullied_node_1 =
      outcome.has_policy(Promotion::bully) && oldest_leader(outcome) == 0;
  return has_bullied_node_1 ? Situation::bully_elected : Situation::two_leaders;
}

Situation situation_of_leaders(const Outcome& outcome) {
  const std::size_t leaders = outcome.leaders.size();
  if (leaders == 0) return Situation::no_leader;
  if (outcome.has_policy(Promotion::majority)) {
    if (leaders > 1) return Situation::stale_leader;
    return loyal_voter(outcome) ? Situation::vote_refused : Situation::sole_leader;
  }
  if (leaders > 2) return Situation::many_leaders;
  if (leaders == 2) return situation_of_two_leaders(outcome);
  if (is_majority_off(outcome)) return Situation::majority_fenced;
  if (!outcome.nodes_in(Role::down).empty()) return Situation::leader_fenced;
  return outcome.leaderless_nodes().empty() ? Situation::all_follow : Situation::bully_deferred;
}

Situation situation_of_election(const Outcome& outcome) {
  if (outcome.election == Election::none) return situation_of_leaders(outcome);
  if (outcome.election == Election::held) return Situation::timer_not_started;
  if (outcome.fencer) return Situation::fencing;
  if (outcome.is_timer_full()) return Situation::timed_out;
  return outcome.journal.was_deposed ? Situation::deposed_by_term : Situation::no_heartbeats;
}

Situation situation_while_split(const Outcome& outcome) {
  if (!outcome.latest_writer) return situation_of_election(outcome);
  if (!outcome.has_specified_writes()) return situation_of_writes(outcome);
  // A fenced majority matters more than any write, and Bully differs from a plain timeout only in its election.
  const bool is_about_leaders = outcome.awaits_writes || is_majority_off(outcome) ||
                                (outcome.has_policy(Promotion::bully) && outcome.has_diverged);
  return is_about_leaders ? situation_of_election(outcome) : situation_of_writes(outcome);
}

Situation situation_of_changed_history(const Outcome& outcome) {
  if (outcome.is_moving)
    return outcome.is_resolved() ? Situation::replicating_decision : Situation::catching_up;
  if (outcome.clients[0].is_lost && outcome.clients[1].is_lost) return Situation::both_lost;
  if (outcome.result.lost == 0) {
    return outcome.journal.resolution == Resolution::manual ? Situation::merged_by_hand
                                                            : Situation::whole_again;
  }
  return outcome.has_policy(Promotion::bully) ? Situation::write_lost_under_bully
                                              : Situation::write_lost;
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

Narration new_run(Text sentence, const Outcome& outcome) {
  return plain(fill(sentence, {{"balance", money(initial_balance)},
                               {"policy", text_of(outcome.settings.promotion)}}));
}

// A listener who didn't choose the links also hears where the network is cut.
Narration countdown(const Outcome& outcome) {
  const std::string status =
      fill(texts::no_longer_hears, {{"first", node_name(outcome.timed_node)}});
  if (!outcome.awaits_writes) return plain(status);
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
                                       {"nodes", names_of(outcome.nodes_in(Role::down))}}),
                       outcome);
}

Narration sole_leader_news(const Outcome& outcome) {
  const bool lacks_majority = outcome.nodes[outcome.leaders.front()].lacks_majority;
  return new_leader_news(lacks_majority ? texts::lost_majority : texts::sole_majority, outcome);
}

Narration refusal_news(const Outcome& outcome) {
  return plain(fill(texts::vote_refused, {{"first", node_name(outcome.timed_node)},
                                          {"node", node_name(*loyal_voter(outcome))},
                                          {"leader", node_name(outcome.leaders.front())}}));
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
                               {"write", texts::transactions[write.client]}}));
}

// A listener hears the two balances, which the status line leaves to the picture.
Narration conflict_news(const Outcome& outcome) {
  const auto& [ann, ben] = outcome.clients;
  const std::string status =
      fill(texts::ben_wrote_last, {{"balance", money(outcome.journal.opening_balance)},
                                   {"out", money(-ann.total)},
                                   {"in", money(ben.total)},
                                   {"client", texts::people[outcome.last_writer]}});
  const std::string balances =
      fill(texts::heard_conflict, {{"leader", node_name(ann.target)},
                                   {"first", money(outcome.node_of(0).balance)},
                                   {"node", node_name(ben.target)},
                                   {"second", money(outcome.node_of(1).balance)}});
  return {.status = {status}, .spoken = joined(balances, status)};
}

// A listener hears the statement instead.
Narration loss_news(Text sentence, const Outcome& outcome) {
  const int client = *outcome.first_loser;
  const std::string loss = fill(texts::heard_loss, {{"write", texts::writes[client].label},
                                                    {"purpose", texts::transactions[client]},
                                                    {"balance", money(outcome.stored_balance)},
                                                    {"correct", money(outcome.correct_balance)}});
  const std::string cost = about_cost(outcome);
  return {.status = {joined(
              fill(sentence, {{"client", texts::people[client]}, {"count", outcome.result.lost}}),
              cost)},
          .spoken = joined(loss, cost)};
}

Narration words_for(Situation situation, const Outcome& outcome) {
  switch (situation) {
    case Situation::opening:
      return new_run(texts::one_account, outcome);
    case Situation::new_policy:
      return new_run(texts::new_policy, outcome);
    case Situation::new_sides:
      return plain(about_sides(texts::next_partition, outcome.settings.sides()));
    case Situation::nothing_to_partition:
      return plain(texts::all_beside_node_1);

    case Situation::timer_not_started:
      return plain(fill(texts::cut_waiting, {{"nodes", names_of(outcome.leaderless_nodes())}}));
    case Situation::no_heartbeats:
      return countdown(outcome);
    case Situation::deposed_by_term:
      return plain(texts::deposed_by_term);
    case Situation::timed_out:
      return pending(texts::silent_too_long);
    case Situation::fencing:
      return pending(fill(texts::is_fencing, {{"node", node_name(*outcome.fencer)}}));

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
    case Situation::bully_elected:
      return new_leader_news(texts::bully_elected, outcome);
    case Situation::bully_deferred:
      return deferral_news(outcome);
    case Situation::sole_leader:
      return sole_leader_news(outcome);
    case Situation::stale_leader:
      return new_leader_news(texts::stale_leader, outcome);
    case Situation::vote_refused:
      return refusal_news(outcome);
    case Situation::leader_fenced:
      return new_leader_news(texts::one_leads, outcome);
    case Situation::majority_fenced:
      return new_leader_news(texts::fenced_majority, outcome);

    case Situation::write_in_flight:
      return pending(write_news(texts::write_sent, outcome).status.news);
    case Situation::write_acknowledged:
      return write_news(texts::write_taken_at, outcome);
    case Situation::both_acknowledged:
      return plain(texts::both_confirmed);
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
    case Situation::replicating_decision:
      return pending(fill(texts::leaders_agreed, {{"balance", money(outcome.node_of(1).balance)}}));
    case Situation::catching_up:
      return pending(texts::nodes_catch_up);

    case Situation::write_lost:
      return loss_news(texts::one_is_gone, outcome);
    case Situation::write_lost_under_bully:
      return loss_news(texts::bully_failed, outcome);
    case Situation::both_lost:
      return plain(joined(texts::both_lost, about_cost(outcome)));
    case Situation::merged_by_hand:
      return plain(fill(texts::added_by_hand, {{"balance", money(outcome.stored_balance)}}));
    case Situation::retries_over:
      return plain(about_retries(outcome));
    case Situation::whole_again:
      return plain(fill(texts::whole_again, {{"leader", node_name(outcome.leaders.front())},
                                             {"balance", money(outcome.stored_balance)}}));
    // A listener also hears how the last move turned out, which the picture shows.
    case Situation::dare_verdict:
      return {.status = {texts::dare_verdict},
              .spoken = joined(words_for(situation_of_cluster(outcome), outcome).status.news,
                               texts::dare_verdict)};
  }
  return {};
}

// Whether the two writes of Partition Network have their replies, and the partition waits to be healed.
bool is_failover_over(const Outcome& outcome) {
  return outcome.has_specified_writes() && !outcome.awaits_writes;
}

Text reply_text(Fate fate) {
  if (fate == Fate::confirmed) return texts::write_taken;
  return fate == Fate::refused ? texts::event_refused : texts::not_answered;
}

std::string replies_of(const Outcome& outcome) {
  if (outcome.has_diverged) return texts::both_confirmed;
  std::string replies;
  for (const ClientWrite& write : outcome.writes) {
    if (!write.is_current) continue;
    const std::string reply =
        fill(reply_text(write.fate),
             {{"node", node_name(write.at)}, {"write", texts::transactions[write.client]}});
    replies = joined(replies, as_sentence(reply));
  }
  return replies;
}

// The status line shows the election and the writes in turn. A listener hears both at the end.
std::string response_to_failover(const Outcome& outcome) {
  const Narration election = words_for(situation_of_leaders(outcome), outcome);
  return joined(election.status.news, replies_of(outcome));
}

// Two links lead to the dare: one heals a split brain, and one replays it with a majority quorum.
Idea next_idea(const Outcome& outcome) {
  const Idea story{stage_texts::story_start, "story"};
  if (!outcome.settings.sides().splits()) return {};
  if (outcome.dare_stage == DareStage::verdict) return story;
  const bool is_majority = outcome.has_policy(Promotion::majority);
  if (!is_majority && (is_failover_over(outcome) || outcome.has_diverged))
    return {texts::idea_heal, "heal"};
  if (outcome.is_moving) return {};
  if (is_majority) return outcome.dare_stage == DareStage::ended ? story : Idea{};
  if (!outcome.has_changed_history && !outcome.retrier) return {};
  if (outcome.dare_stage == DareStage::ended) return story;
  return {texts::idea_majority, "promotion=majority,partition"};
}

void invite_write(StatusLine& line, Text words, int client) {
  line.words = fill(words, {{"client", texts::people[client]}});
  line.invitation = Command{texts::send_ids[client], {}};
}

// A client who has yet to write to one of the two leaders.
std::optional<int> idle_client(const Outcome& outcome) {
  if (is_failover_over(outcome) || !outcome.is_split || outcome.leaders.size() < 2) return {};
  for (const int client : {0, 1}) {
    if (outcome.clients[client].fate != Fate::confirmed) return client;
  }
  return {};
}

// The dare can't be won, so the hand shows only its two gestures.
void add_dare(StatusLine& line, const Outcome& outcome) {
  const auto [has_ann_written, has_ben_written] = outcome.dare.have_written;
  const bool has_begun = outcome.dare.has_cut || has_ann_written || has_ben_written;
  const bool is_time_to_write = has_begun && !outcome.leaders.empty() && !outcome.is_electing();
  const int writer = has_ann_written ? 1 : 0;
  // A page shows an invitation only at rest, so until then the task goes with the news.
  if (outcome.is_moving) {
    const bool asks_for_write = is_time_to_write && !outcome.latest_writer;
    const Text task = asks_for_write ? texts::dare_write : texts::dare;
    line.news = joined(line.news, fill(task, {{"client", texts::people[writer]}}));
    return;
  }
  if (is_time_to_write) return invite_write(line, texts::dare_write, writer);
  line.words = texts::dare;
  const auto [a, b] = outcome.cuts.empty() ? NodePair{0, 1} : outcome.cuts.back();
  line.invitation = Command{outcome.cuts.empty() ? cut_id(a, b) : heal_id(a, b), {}};
}

const char* next_control(const Controls& controls) {
  for (const char* id : {"resolve-lww", "start-timeout", "heal", "partition"}) {
    if (controls.find(id)->is_enabled()) return id;
  }
  return "";
}

void add_next_step(StatusLine& line, const Outcome& outcome, const Controls& controls) {
  if (!outcome.is_moving) line.control = next_control(controls);
  if (outcome.dare_stage == DareStage::open) return add_dare(line, outcome);
  if (outcome.is_moving && !is_failover_over(outcome)) return;
  if (const auto client = idle_client(outcome))
    return invite_write(line, texts::invite_write, *client);
  line.idea = next_idea(outcome);
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class SplitBrainNarrator final : public NarratorOf<SplitBrainScenario, Situation> {
  Situation situation_of(const SplitBrainScenario& model) const override {
    const Outcome outcome = model.outcome();
    if (outcome.dare_stage == DareStage::verdict) return Situation::dare_verdict;
    return situation_of_cluster(outcome);
  }

  Narration narrate(Situation situation, const SplitBrainScenario& model) const override {
    const Outcome outcome = model.outcome();
    Narration narration = words_for(situation, outcome);
    add_next_step(narration.status, outcome, model.controls());
    // Playback would otherwise hold up the writes for each sentence about the election.
    if (outcome.awaits_writes && (!outcome.latest_writer || outcome.has_specified_writes()))
      narration.status.id = "failover";
    if (model.record().last_command_id() == "manual-balance") {
      narration.spoken =
          as_sentence(labeled(texts::manual_balance, money(outcome.settings.manual_balance)));
    } else if (is_failover_over(outcome)) {
      narration.spoken = response_to_failover(outcome);
    }
    return narration;
  }

  SceneSummary summary_of(const SplitBrainScenario& model) const override {
    return summarize(model.outcome());
  }

  // The summary, oldest first.
  std::string description_of(const SplitBrainScenario& model) const override {
    std::string text;
    for (const std::string& item : summary_of(model).items) text = joined(item, text);
    return text;
  }

  std::string experiment_results_of(const SplitBrainScenario& model) const override {
    if (!model.settings().sides().splits()) return texts::all_together;
    return summarize(model.comparison());
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr SplitBrainNarrator instance{};
  return instance;
}

}  // namespace microsims::split_brain
