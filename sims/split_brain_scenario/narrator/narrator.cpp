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
  // The timeout hasn't started.
  opening,
  new_policy,
  new_sides,
  nothing_to_partition,
  comparison_rerun,
  early_write_in_flight,
  harmless_cuts,
  harmless_trial,
  timer_not_started,

  // The election.
  new_trial,
  no_heartbeats,
  awaiting_vote,
  timed_out,
  fencing,

  // Its result.
  no_leader,
  many_leaders,
  two_leaders,
  two_leaders_from_one_cut,
  bully_elected,
  bully_deferred,
  majority_kept,
  leader_stepped_down,
  leader_fenced,

  // The writes.
  write_acknowledged,
  both_acknowledged,
  write_unanswered,
  write_to_fenced_node,
  write_without_majority,
  write_to_replica,
  both_failed,

  // The recovery.
  partly_healed,
  healed_in_time,
  awaiting_election,
  deposed_by_term,
  leaders_syncing,
  conflict,
  conflict_by_hand,
  replicating_decision,
  catching_up,
  retrying,

  // The ending.
  write_lost,
  write_lost_under_bully,
  both_lost,
  merged_by_hand,
  retries_over,
  turned_away,
  one_acknowledged,
  nothing_lost,
};

// The first write that isn't acknowledged, or else the last one. Requires a write.
const ClientWrite& write_to_report(const Outcome& outcome) {
  for (const ClientWrite& write : outcome.writes) {
    if (write.fate != Fate::confirmed) return write;
  }
  return outcome.writes.back();
}

bool is_handling_early_write(const Outcome& outcome) {
  return outcome.is_moving && outcome.clients[0].write;
}

Situation situation_of_writes(const Outcome& outcome) {
  if (outcome.clients[0].has_failed() && outcome.clients[1].has_failed())
    return Situation::both_failed;
  const ClientWrite& write = write_to_report(outcome);
  const NodeState& node = outcome.nodes[write.at];
  if (write.fate == Fate::refused)
    return node.lacks_majority ? Situation::write_without_majority : Situation::write_to_replica;
  if (write.fate != Fate::confirmed)
    return node.is_up() ? Situation::write_unanswered : Situation::write_to_fenced_node;
  const bool is_split_brain = outcome.writes.size() == 2 && outcome.leaders.size() > 1;
  return is_split_brain ? Situation::both_acknowledged : Situation::write_acknowledged;
}

Situation situation_before_timeout(const Outcome& outcome) {
  if (is_handling_early_write(outcome)) return Situation::early_write_in_flight;
  if (outcome.can_start_timeout) return Situation::timer_not_started;
  if (outcome.is_cutting)
    return outcome.journal.is_trial ? Situation::harmless_trial : Situation::harmless_cuts;
  if (!outcome.writes.empty()) return situation_of_writes(outcome);
  if (!outcome.settings.sides().splits()) return Situation::nothing_to_partition;
  if (outcome.rerun) return Situation::comparison_rerun;
  if (outcome.settings.sides() != Sides{}) return Situation::new_sides;
  return outcome.has_policy(Promotion::timeout_only) ? Situation::opening : Situation::new_policy;
}

Situation situation_during_election(const Outcome& outcome) {
  if (outcome.has_timed_out()) return outcome.fencer ? Situation::fencing : Situation::timed_out;
  if (outcome.journal.is_trial) return Situation::new_trial;
  return outcome.has_policy(Promotion::majority) ? Situation::awaiting_vote
                                                 : Situation::no_heartbeats;
}

Situation situation_after_election(const Outcome& outcome) {
  if (outcome.leaders.empty()) return Situation::no_leader;
  if (outcome.leaders.size() > 2) return Situation::many_leaders;
  // Under the other two policies, a replica always takes over.
  if (outcome.leaders.back() == 0)
    return outcome.has_policy(Promotion::majority) ? Situation::majority_kept
                                                   : Situation::bully_deferred;
  switch (outcome.settings.promotion) {
    case Promotion::majority:
      return Situation::leader_stepped_down;
    case Promotion::fencing:
      return Situation::leader_fenced;
    case Promotion::bully:
      return Situation::bully_elected;
    case Promotion::timeout_only:
      break;
  }
  return outcome.cuts.size() == 1 ? Situation::two_leaders_from_one_cut : Situation::two_leaders;
}

Situation situation_while_split(const Outcome& outcome) {
  if (outcome.is_healing) return Situation::partly_healed;
  if (!outcome.is_election_over) return situation_during_election(outcome);
  // A trial asks who leads, and Bully differs from a plain timeout only in its election.
  const bool is_about_leaders =
      outcome.journal.is_trial || (outcome.has_policy(Promotion::bully) && outcome.has_diverged);
  if (is_about_leaders || outcome.writes.empty() || !outcome.have_replies_arrived)
    return situation_after_election(outcome);
  return situation_of_writes(outcome);
}

Situation situation_at_end(const Outcome& outcome) {
  const PolicyResult& result = outcome.result;
  if (outcome.rerun) return Situation::comparison_rerun;
  if (result.lost > 1) return Situation::both_lost;
  if (result.lost == 1) {
    return outcome.has_policy(Promotion::bully) ? Situation::write_lost_under_bully
                                                : Situation::write_lost;
  }
  if (outcome.retrier) return Situation::retries_over;
  const int acknowledged = (result.a == Fate::confirmed) + (result.b == Fate::confirmed);
  if (acknowledged == 2 && outcome.journal.resolution == Resolution::manual)
    return Situation::merged_by_hand;
  if (acknowledged != 1) return Situation::nothing_lost;
  const bool is_by_quorum =
      outcome.has_policy(Promotion::majority) && !outcome.settings.writes_by_hand();
  return is_by_quorum && outcome.has_failed_safely ? Situation::turned_away
                                                   : Situation::one_acknowledged;
}

Situation situation_after_heal(const Outcome& outcome) {
  if (outcome.leaders.empty()) {
    const bool is_deposed =
        outcome.journal.had_leader_at_heal && outcome.has_policy(Promotion::majority);
    return is_deposed ? Situation::deposed_by_term : Situation::awaiting_election;
  }
  if (!outcome.is_decided) return Situation::healed_in_time;
  if (!outcome.is_moving) return situation_at_end(outcome);
  if (outcome.retrier) return Situation::retrying;
  if (outcome.is_resolved()) return Situation::replicating_decision;
  return outcome.is_syncing ? Situation::leaders_syncing : Situation::catching_up;
}

Situation situation_in(const Outcome& outcome) {
  if (outcome.in_conflict())
    return outcome.settings.writes_by_hand() ? Situation::conflict_by_hand : Situation::conflict;
  if (outcome.is_split) return situation_while_split(outcome);
  return outcome.is_fresh ? situation_before_timeout(outcome) : situation_after_heal(outcome);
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

std::string safe_policies(const Comparison& comparison) {
  std::vector<std::string> safe;
  for (std::size_t policy = 0; policy < comparison.size(); ++policy) {
    if (comparison[policy].lost == 0) safe.emplace_back(texts::promotions[policy].label);
  }
  if (safe.empty()) return texts::rules_none_safe;
  return fill(texts::rules_safe, {{"rules", list_of(safe)}});
}

std::string about_cuts(Text sentence, const Outcome& outcome) {
  return fill(sentence, {{"first", node_name(outcome.journal.timed_node)},
                         {"count", outcome.cuts.size()},
                         {"reached", outcome.nodes[0].reaches.size()},
                         {"nodes", outcome.nodes.size()}});
}

// A listener who didn't choose the links also hears where the network is cut.
Narration countdown(Text sentence, const Outcome& outcome) {
  const std::string status = about_cuts(sentence, outcome);
  if (outcome.journal.is_custom) return plain(status);
  return {.status = {status}, .spoken = joined(about_network(outcome), status)};
}

// A listener waits for any writes that are on the way or about to be sent.
Narration election_news(const std::string& status, const Outcome& outcome) {
  const bool is_up_to_user = outcome.settings.writes_by_hand() && outcome.writes.empty();
  return is_up_to_user || outcome.have_replies_arrived ? plain(status) : pending(status);
}

Narration new_leader_news(Text sentence, const Outcome& outcome) {
  return election_news(fill(sentence, {{"leader", node_name(outcome.leaders.back())},
                                       {"nodes", names_of(outcome.nodes_in(Role::down))}}),
                       outcome);
}

// The highest node that lost Node 1 defers to the highest node that it reaches.
Narration deferral_news(const Outcome& outcome) {
  const NodeId candidate = outcome.journal.sides.across().back();
  const NodeId highest = outcome.nodes[candidate].reaches.back();
  return election_news(
      fill(texts::bully_deferred, {{"node", node_name(candidate)}, {"higher", node_name(highest)}}),
      outcome);
}

Narration write_news(Text sentence, const Outcome& outcome) {
  const ClientWrite& write = write_to_report(outcome);
  const std::vector<NodeId> fenced = outcome.nodes_in(Role::down);
  return plain(fill(sentence, {{"node", node_name(write.at)},
                               {"nodes", names_of(fenced)},
                               {"count", fenced.size()},
                               {"write", texts::transactions[write.client]}}));
}

// A listener hears the two balances, which the status line leaves to the picture.
Narration conflict_news(Text sentence, const Outcome& outcome) {
  const Text last_writer = texts::people[outcome.last_writer];
  return {.status = {fill(sentence, {{"client", last_writer}})},
          .spoken = fill(texts::heard_conflict, {{"first", money(outcome.node_of(0).balance)},
                                                 {"node", node_name(outcome.clients[1].target)},
                                                 {"second", money(outcome.node_of(1).balance)},
                                                 {"client", last_writer}})};
}

// A listener hears the statement instead.
Narration loss_news(Text sentence, const Outcome& outcome) {
  const int client = *outcome.first_loser;
  const std::string loss = fill(texts::heard_loss, {{"write", texts::writes[client].label},
                                                    {"purpose", texts::transactions[client]},
                                                    {"balance", money(outcome.stored_balance)},
                                                    {"correct", money(outcome.correct_balance)}});
  const std::string cost = about_cost(outcome);
  return {.status = {joined(fill(sentence, {{"client", texts::people[client]}}), cost)},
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
    case Situation::comparison_rerun:
      return plain(safe_policies(*outcome.rerun));
    case Situation::early_write_in_flight:
      return pending(texts::sent_early);
    case Situation::harmless_cuts:
      return plain(texts::all_hear_leader);
    case Situation::harmless_trial:
      return plain(texts::harmless_cuts);
    case Situation::timer_not_started:
      return plain(fill(texts::cut_waiting, {{"nodes", names_of(outcome.journal.sides.across())}}));

    case Situation::new_trial:
      return countdown(texts::new_trial, outcome);
    case Situation::no_heartbeats:
      return countdown(texts::no_longer_hears, outcome);
    case Situation::awaiting_vote:
      return countdown(texts::will_ask, outcome);
    case Situation::timed_out:
      return pending(texts::silent_too_long);
    case Situation::fencing:
      return pending(fill(texts::is_fencing, {{"node", node_name(*outcome.fencer)}}));

    case Situation::no_leader:
      return election_news(texts::none_leads, outcome);
    case Situation::many_leaders:
      return election_news(fill(texts::many_lead, {{"count", outcome.leaders.size()},
                                                   {"nodes", names_of(outcome.leaders)}}),
                           outcome);
    case Situation::two_leaders:
      return new_leader_news(texts::two_lead, outcome);
    case Situation::two_leaders_from_one_cut:
      return new_leader_news(texts::one_cut_is_enough, outcome);
    case Situation::bully_elected:
      return new_leader_news(texts::bully_elected, outcome);
    case Situation::bully_deferred:
      return deferral_news(outcome);
    case Situation::majority_kept:
      return election_news(about_cuts(texts::kept_majority, outcome), outcome);
    case Situation::leader_stepped_down:
      return new_leader_news(texts::old_one_stood_down, outcome);
    case Situation::leader_fenced:
      return new_leader_news(texts::one_leads, outcome);

    case Situation::write_acknowledged:
      return write_news(texts::write_taken, outcome);
    case Situation::both_acknowledged:
      return plain(texts::both_confirmed);
    case Situation::write_unanswered:
      return write_news(texts::not_answered, outcome);
    case Situation::write_to_fenced_node:
      return write_news(texts::was_off, outcome);
    case Situation::write_without_majority:
      return write_news(texts::without_majority, outcome);
    case Situation::write_to_replica:
      return write_news(texts::has_refused, outcome);
    case Situation::both_failed:
      return plain(texts::both_failed);

    case Situation::partly_healed:
      return plain(about_cuts(texts::still_cut, outcome));
    case Situation::healed_in_time:
      return is_handling_early_write(outcome) ? pending(texts::healed_in_time)
                                              : plain(texts::healed_in_time);
    // A new election or a retry takes too long to pass in silence.
    case Situation::awaiting_election:
      return plain(texts::soon_a_vote);
    case Situation::deposed_by_term:
      return plain(texts::deposed_by_term);
    case Situation::retrying:
      return plain(fill(texts::is_retrying, {{"client", texts::people[*outcome.retrier]},
                                             {"node", node_name(outcome.writes.back().at)}}));
    case Situation::leaders_syncing:
      return pending(texts::leaders_sync);
    case Situation::conflict:
      return conflict_news(texts::ben_wrote_last, outcome);
    case Situation::conflict_by_hand:
      return conflict_news(texts::cannot_both_stay, outcome);
    case Situation::replicating_decision:
      return pending(texts::leaders_agreed);
    case Situation::catching_up:
      return pending(texts::nodes_catch_up);

    case Situation::write_lost:
      return loss_news(texts::one_is_gone, outcome);
    case Situation::write_lost_under_bully:
      return loss_news(texts::bully_failed, outcome);
    case Situation::both_lost:
      return plain(joined(texts::both_lost, about_cost(outcome)));
    case Situation::merged_by_hand:
      return plain(texts::added_by_hand);
    case Situation::retries_over:
      return plain(about_retries(outcome));
    case Situation::turned_away:
      return plain(fill(texts::turned_away, {{"balance", money(outcome.stored_balance)},
                                             {"client", texts::people[*outcome.first_victim]}}));
    case Situation::one_acknowledged:
      return plain(texts::only_one_told);
    case Situation::nothing_lost:
      return plain(texts::no_data_lost);
  }
  return {};
}

// Whether the partition has played out, and waits to be healed.
bool is_failover_over(const Outcome& outcome) {
  return outcome.is_split && !outcome.is_healing && outcome.is_election_over &&
         outcome.have_replies_arrived;
}

Text reply_text(Fate fate) {
  if (fate == Fate::confirmed) return texts::write_taken;
  return fate == Fate::refused ? texts::event_refused : texts::not_answered;
}

std::string replies_of(const Outcome& outcome) {
  if (outcome.has_diverged) return texts::both_confirmed;
  std::string replies;
  for (const ClientWrite& write : outcome.writes) {
    const std::string reply =
        fill(reply_text(write.fate),
             {{"node", node_name(write.at)}, {"write", texts::transactions[write.client]}});
    replies = joined(replies, as_sentence(reply));
  }
  return replies;
}

// The status line shows the election and the writes in turn. A listener hears both at the end.
std::string response_to_failover(const Outcome& outcome) {
  const Narration election = words_for(situation_after_election(outcome), outcome);
  return joined(election.status.news, replies_of(outcome));
}

bool was_last_command(const Record& record, std::string_view id) {
  const std::vector<Mark>& marks = record.marks();
  const auto last =
      std::find_if(marks.rbegin(), marks.rend(), [](const Mark& mark) { return mark.command; });
  return last != marks.rend() && last->id == id;
}

// The tour heals a split brain, replays the partition with a majority quorum, and heals that too.
Idea next_idea(const Outcome& outcome) {
  if (outcome.rerun || !outcome.settings.sides().splits()) return {};
  const bool has_seen_quorum =
      outcome.has_policy(Promotion::majority) || outcome.past_result(Promotion::majority);
  if (is_failover_over(outcome) && outcome.writes.size() == 2) {
    // The same cuts under the simplest policy show what this one prevented.
    if (outcome.journal.is_trial && outcome.leaders.size() < 2)
      return {texts::idea_timeout, "promotion=timeout"};
    if (outcome.journal.is_trial && has_seen_quorum) return {stage_texts::story_start, "story"};
    return {texts::idea_heal, "heal"};
  }
  if (outcome.is_moving || !outcome.is_over) return {};
  if (has_seen_quorum) return {stage_texts::story_start, "story"};
  return {texts::idea_majority, "promotion=majority,partition"};
}

bool invites_cuts(const Outcome& outcome) {
  if (!outcome.has_policy(Promotion::majority) || !outcome.settings.runs_trials()) return false;
  return !outcome.journal.is_trial && !outcome.rerun && !outcome.is_moving && outcome.is_over;
}

const char* next_control(const Controls& controls) {
  for (const char* id :
       {"resolve-lww", "start-timeout", "partition", "write-a", "write-b", "heal"}) {
    if (controls.find(id)->is_enabled()) return id;
  }
  return "";
}

void add_next_step(StatusLine& line, const Outcome& outcome, const Controls& controls) {
  line.idea = next_idea(outcome);
  if (!outcome.is_moving) line.control = next_control(controls);
  if (!invites_cuts(outcome)) return;
  line.words = texts::invite_cuts;
  line.invitation = Command{cut_id(0, 1), {}};
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class SplitBrainNarrator final : public NarratorOf<SplitBrainScenario, Situation> {
  Situation situation_of(const SplitBrainScenario& model) const override {
    return situation_in(model.outcome());
  }

  Narration narrate(Situation situation, const SplitBrainScenario& model) const override {
    const Outcome outcome = model.outcome();
    const bool is_automatic = !outcome.settings.writes_by_hand();
    Narration narration = words_for(situation, outcome);
    add_next_step(narration.status, outcome, model.controls());
    // Playback would otherwise hold up the writes for each sentence about the election.
    if (is_automatic && outcome.is_split && !outcome.have_replies_arrived)
      narration.status.id = "failover";
    if (was_last_command(model.record(), "manual-balance")) {
      narration.spoken =
          as_sentence(labeled(texts::manual_balance, money(outcome.settings.manual_balance)));
    } else if (is_automatic && is_failover_over(outcome)) {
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
