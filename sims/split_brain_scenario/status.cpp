// The status line, the reasons that label the nodes, and the pace at which a run is shown.

#include "split_brain_scenario/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = split_brain_scenario_texts;

// The specified episode counts its ten seconds in real time, but another policy or a second try
// counts faster. A user who sends the writes never waits more than three seconds for the next move.
double SplitBrainScenario::time_scale() const {
  if (is_syncing()) return 0.4;
  if (!cluster().split()) {
    if (cluster().leaders().empty() && cluster().quiet()) return 5;
    return is_retrying() ? 1.5 : 1;
  }
  if (episode_.is_trial) return cluster().quiet() || replies_arrived() ? 5 : 2;
  if (!setup_.writes_by_hand()) {
    const bool is_specified = setup_.promotion == Promotion::timeout_only;
    if (timer() >= heartbeat_timeout) return is_specified ? 1.6 : 1.2;
    return outcome(setup_.promotion) ? 5 : is_specified ? 1 : 2.5;
  }
  if (fate_seen_by(0) == Fate::under_way || fate_seen_by(1) == Fate::under_way)
    return setup_.promotion == Promotion::majority ? 1.5 : 0.8;
  if (decided()) return 3;
  const bool is_simplest = setup_.promotion == Promotion::timeout_only && setup_.nodes() == 3;
  if (timer() < heartbeat_timeout) return is_simplest ? 4 : setup_.nodes() == 3 ? 6 : 7;
  return cluster().quiet() && !cluster().fencing() ? 6 : 2;
}

StatusLine SplitBrainScenario::status_line() const {
  StatusLine line{.news = status(), .idea = next_idea()};
  // Playback would otherwise hold up the writes for each sentence about the election.
  if (cluster().split() && !setup_.writes_by_hand() && !replies_arrived()) line.id = "failover";
  if (invites_cuts()) {
    line.words = texts::invite_cuts;
    line.invitation = Command{cut_id(0, 1), {}};
  }
  for (const char* id :
       {"resolve-lww", "start-timeout", "partition", "write-a", "write-b", "heal"}) {
    if (!line.control.empty() || moving()) break;
    if (controls().find(id)->is_enabled()) line.control = id;
  }
  return line;
}

// The tour heals a split brain, replays the partition with a majority quorum, and heals that too.
Idea SplitBrainScenario::next_idea() const {
  if (compared_ || is_healing() || !setup_.splits()) return {};
  const bool has_seen_quorum =
      setup_.promotion == Promotion::majority || outcome(Promotion::majority);
  if (cluster().split() && writes().size() == 2 && replies_arrived() && is_election_over()) {
    // The same cuts under the simplest policy show what this one prevented.
    if (episode_.is_trial && cluster().leaders().size() < 2)
      return {texts::idea_timeout, "promotion=timeout"};
    if (episode_.is_trial && has_seen_quorum) return {stage_texts::story_start, "story"};
    return {texts::idea_heal, "heal"};
  }
  if (moving() || !over()) return {};
  if (has_seen_quorum) return {stage_texts::story_start, "story"};
  return {texts::idea_majority, "promotion=majority,partition"};
}

bool SplitBrainScenario::invites_cuts() const {
  if (setup_.promotion != Promotion::majority || !setup_.runs_trials()) return false;
  return !episode_.is_trial && !compared_ && !moving() && over();
}

std::string SplitBrainScenario::status() const {
  if (in_conflict()) {
    if (setup_.writes_by_hand()) return texts::cannot_both_stay;
    return fill(texts::ben_wrote_last, {{"client", texts::people[last_writer()]}});
  }
  if (is_healing()) return fill(texts::still_cut, {{"count", cut_links()}});
  if (cluster().split()) return status_while_cut();
  if (is_fresh()) {
    if (moving() && write_of(0)) return texts::sent_early;
    if (can_start_timeout())
      return fill(texts::cut_waiting, {{"nodes", names_of(sides().side(false))}});
    if (is_cutting()) return episode_.is_trial ? texts::harmless_cuts : texts::all_hear_leader;
    if (!cluster().writes().empty()) return status_of_writes();
    if (!setup_.splits()) return texts::all_beside_node_1;
    if (compared_) return safe_rules();
    if (setup_.beside == Setup{}.beside && setup_.nodes() == 3) {
      const bool is_specified = setup_.promotion == Promotion::timeout_only;
      return fill(is_specified ? texts::one_account : texts::new_policy,
                  {{"balance", money(initial_balance)}, {"policy", text_of(setup_.promotion)}});
    }
    return fill(texts::next_partition,
                {{"here", names_of(setup_.side(true))}, {"there", names_of(setup_.side(false))}});
  }
  return status_after_heal();
}

std::string SplitBrainScenario::status_after_heal() const {
  const std::vector<NodeId> leaders = cluster().leaders();
  if (leaders.empty()) {
    const bool is_deposed = episode_.had_leader_at_heal && setup_.promotion == Promotion::majority;
    return is_deposed ? texts::deposed_by_term : texts::soon_a_vote;
  }
  if (!decided()) return texts::healed_in_time;
  if (!is_catching_up()) return compared_ ? safe_rules() : finding();
  if (const auto client = latest_retrier()) {
    return fill(texts::is_retrying,
                {{"client", texts::people[*client]}, {"node", node_name(writes().back().at)}});
  }
  if (resolution() != Resolution::none) return texts::leaders_agreed;
  return leaders.size() > 1 ? texts::leaders_sync : texts::nodes_catch_up;
}

std::string SplitBrainScenario::status_while_cut() const {
  if (!is_election_over()) {
    if (timer() >= heartbeat_timeout) return status_after_timeout();
    const std::string first = node_name(episode_.timed_node);
    if (episode_.is_trial)
      return fill(texts::new_trial, {{"count", cut_links()}, {"first", first}});
    return fill(setup_.promotion == Promotion::majority ? texts::will_ask : texts::no_longer_hears,
                {{"first", first}, {"reached", reached_by(0).size()}, {"nodes", setup_.nodes()}});
  }
  // A trial asks who leads, and Bully differs from a plain timeout only in its election.
  const bool is_about_leaders =
      episode_.is_trial || (setup_.promotion == Promotion::bully && has_diverged());
  if (is_about_leaders || cluster().writes().empty() || !replies_arrived())
    return election_result();
  return status_of_writes();
}

// How many nodes lead, and why.
std::string SplitBrainScenario::election_result() const {
  const std::vector<NodeId> leaders = cluster().leaders();
  if (leaders.empty()) return texts::none_leads;
  if (leaders.size() > 2)
    return fill(texts::many_lead, {{"count", leaders.size()}, {"nodes", names_of(leaders)}});
  if (leaders.back() == 0) return why_node_1_leads();
  const std::string leader = node_name(leaders.back());
  switch (setup_.promotion) {
    case Promotion::majority:
      return fill(texts::old_one_stood_down, {{"leader", leader}});
    case Promotion::fencing:
      return fill(texts::one_leads,
                  {{"leader", leader}, {"nodes", names_of(nodes_in(LogCluster::Role::down))}});
    case Promotion::bully:
      return fill(texts::bully_elected, {{"leader", leader}});
    case Promotion::timeout_only:
      break;
  }
  return fill(cut_links() == 1 ? texts::one_cut_is_enough : texts::two_lead, {{"leader", leader}});
}

std::string SplitBrainScenario::why_node_1_leads() const {
  const std::string first = node_name(episode_.timed_node);
  if (setup_.promotion == Promotion::majority) {
    return fill(texts::kept_majority,
                {{"first", first}, {"reached", reached_by(0).size()}, {"nodes", setup_.nodes()}});
  }
  const NodeId candidate = sides().side(false).back();
  const NodeId highest = reached_by(candidate).back();
  if (setup_.promotion != Promotion::bully || highest == candidate)
    return fill(texts::old_one_leads, {{"leader", first}});
  return fill(texts::bully_deferred,
              {{"node", node_name(candidate)}, {"higher", node_name(highest)}});
}

std::string SplitBrainScenario::status_after_timeout() const {
  const auto& fencing = cluster().fencing();
  if (!fencing) return texts::silent_too_long;
  return fill(texts::is_fencing, {{"node", node_name(fencing->by)}});
}

// Reports the writes that failed or, if none did, those that succeeded.
std::string SplitBrainScenario::status_of_writes() const {
  const std::vector<ClientWrite> sent = writes();
  const std::vector<NodeId> off = nodes_in(LogCluster::Role::down);
  if (has_failed(0) && has_failed(1)) return texts::both_failed;
  for (const ClientWrite& write : sent) {
    if (write.fate == Fate::confirmed) continue;
    const Text why = write.fate != Fate::refused
                         ? (cluster().up(write.at) ? texts::not_answered : texts::was_off)
                     : lacks_majority(write.at) ? texts::without_majority
                                                : texts::has_refused;
    return fill(why, {{"node", node_name(write.at)},
                      {"nodes", names_of(off)},
                      {"count", off.size()},
                      {"write", texts::transactions[write.client]}});
  }
  if (sent.size() == 2 && cluster().leaders().size() > 1) return texts::both_confirmed;
  return fill(texts::write_taken, {{"node", node_name(sent.back().at)},
                                   {"write", texts::transactions[sent.back().client]}});
}

Reason SplitBrainScenario::reason_for(NodeId node, bool as_specified) const {
  const bool by_votes = setup_.promotion == Promotion::majority;
  if (!as_specified && has_diverged()) return {};  // the story has moved on to the writes
  if (has_rolled_back(node)) return {texts::why_rolled_back, Tone::bad};
  if (is_cutting() && by_votes && node == 0) return reason_under_majority(node);
  if (as_specified && has_failed_safely()) return reason_for_safety(node);
  if (!cluster().split()) {
    const auto write = write_of(node == 0 ? 0 : 1);
    if (!write || !write->lost || write->at != node || resolution() == Resolution::manual)
      return {};
    return {resolution() == Resolution::none ? texts::why_rolled_back : texts::why_discarded,
            Tone::bad};
  }
  if (!cluster().up(node))
    return {fill(texts::why_fenced, {{"node", node_name(fencer_of(node).value_or(0))}}), Tone::bad};
  const bool leads = cluster().role(node) == LogCluster::Role::leader;
  if (leads && node > 0 && as_specified) return {texts::elected_new_leader};
  if (by_votes) return is_healing() ? Reason{} : reason_under_majority(node);
  if (leads && node == 0) {
    if (cluster().leaders().size() != 2) return {};
    return {setup_.promotion == Promotion::bully ? texts::why_missed_election
                                                 : texts::why_still_leads};
  }
  if (leads && setup_.promotion == Promotion::fencing) return {};  // the fenced nodes name it
  if (leads)
    return {setup_.promotion == Promotion::bully ? texts::elected_new_leader
                                                 : texts::why_took_over};
  // Among five nodes, it isn't obvious why a replica that lost Node 1 doesn't take over.
  if (as_specified || setup_.nodes() == 3 || sides().beside[node]) return {};
  for (const NodeId leader : cluster().leaders()) {
    if (cluster().connected(leader, node))
      return {fill(texts::why_follows, {{"node", node_name(leader)}}), Tone::good};
  }
  return {};
}

Reason SplitBrainScenario::reason_under_majority(NodeId node) const {
  const bool has_majority = !lacks_majority(node);
  if (node > 0 && cluster().role(node) != LogCluster::Role::leader) {
    if (!decided() || node != target_b()) return {};
    if (has_majority) return {cluster().elected() ? Text{} : texts::why_not_elected, Tone::bad};
  }
  return {fill(has_majority ? texts::why_majority : texts::why_minority,
               {{"count", reached_by(node).size()}, {"nodes", setup_.nodes()}}),
          has_majority ? Tone::good : Tone::bad};
}

// The partition is gone by now, so these labels recall why it never had two leaders.
Reason SplitBrainScenario::reason_for_safety(NodeId node) const {
  if (!cluster().elected_apart() || outcome().leaders > 1) return {};
  const bool by_votes = setup_.promotion == Promotion::majority;
  if (node == 0) return {by_votes ? texts::why_stepped_down : texts::why_was_fenced, Tone::good};
  if (by_votes && node == 1 && cluster().elected() == node)
    return {texts::why_won_vote, Tone::good};
  return {};
}

Reason SplitBrainScenario::audit() const {
  if (stored_balance() == correct_balance()) return {texts::is_correct, Tone::good};
  // Whoever merged the writes by hand will want another try.
  if (resolution() == Resolution::manual) return {texts::is_wrong, Tone::bad};
  return {fill(texts::should_be, {{"balance", money(correct_balance())}}), Tone::bad};
}

std::string SplitBrainScenario::safe_rules() const {
  std::vector<std::string> safe;
  for (std::size_t rule = 0; rule < comparison().size(); ++rule) {
    if (comparison()[rule].lost == 0) safe.emplace_back(texts::promotions[rule].label);
  }
  if (safe.empty()) return texts::rules_none_safe;
  return fill(texts::rules_safe, {{"rules", list_of(safe)}});
}

// Who pays for a wrong balance.
std::string SplitBrainScenario::cost() const {
  if (surplus() == 0) return {};
  if (surplus() > 0) return fill(texts::bank_is_out, {{"amount", money(surplus())}});
  return fill(texts::account_is_short, {{"amount", money(-surplus())}});
}

std::string SplitBrainScenario::finding_after_retries() const {
  if (has_failed(0) || has_failed(1)) return texts::retry_failed;
  const std::string balance = money(stored_balance());
  if (has_retried(0) && has_retried(1)) return fill(texts::both_retried, {{"balance", balance}});
  std::string result = fill(
      texts::retried, {{"client", texts::people[has_retried(0) ? 0 : 1]}, {"balance", balance}});
  if (outcome().leaders > 1) return result;
  return joined(setup_.promotion == Promotion::fencing ? texts::was_fenced : texts::no_split_brain,
                result);
}

std::string SplitBrainScenario::finding() const {
  const Outcome outcome = this->outcome();
  if (outcome.lost > 1) return joined(texts::both_lost, cost());
  if (outcome.lost == 1) {
    if (setup_.promotion == Promotion::bully) return joined(texts::bully_failed, cost());
    return joined(fill(texts::one_is_gone, {{"client", texts::people[is_lost(0) ? 0 : 1]}}),
                  cost());
  }
  if (latest_retrier()) return finding_after_retries();
  const int confirmed = (outcome.a == Fate::confirmed) + (outcome.b == Fate::confirmed);
  if (confirmed == 2 && resolution() == Resolution::manual) return texts::added_by_hand;
  if (confirmed != 1) return texts::no_data_lost;
  const bool by_quorum = setup_.promotion == Promotion::majority && !setup_.writes_by_hand();
  if (!by_quorum || !has_failed_safely()) return texts::only_one_told;
  return fill(texts::turned_away, {{"balance", money(stored_balance())},
                                   {"client", texts::people[has_failed(0) ? 0 : 1]}});
}

}  // namespace microsims
