// The status line, the reasons that label the nodes, and the pace at which a run is shown.

#include "split_brain_scenario/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = split_brain_scenario_texts;

// The specified episode counts its ten seconds in real time, but another policy or a second try
// counts faster. A user who sends the writes never waits more than three seconds for the next move.
double SplitBrainScenario::time_scale() const {
  if (!cluster().split()) return is_syncing() ? 0.4 : 1;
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
  if (cluster().split() && !setup_.writes_by_hand() && !replies_arrived()) {
    line.id = "failover";
    if (decided()) line.news = joined(line.news, texts::wait_for_answers);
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
  if (cluster().split() && writes().size() == 2 && replies_arrived())
    return {texts::idea_heal, "heal"};
  if (moving() || !over()) return {};
  if (setup_.promotion == Promotion::majority) return {stage_texts::story_start, "story"};
  return {texts::idea_majority, "promotion=majority,partition"};
}

std::string SplitBrainScenario::status() const {
  if (in_conflict())
    return setup_.writes_by_hand() ? texts::cannot_both_stay : texts::ben_wrote_last;
  if (is_healing()) return fill(texts::still_cut, {{"count", cut_links()}});
  if (cluster().split()) return status_while_cut();
  if (is_fresh()) {
    if (moving() && write_of(0)) return texts::sent_early;
    if (can_start_timeout())
      return fill(texts::cut_waiting, {{"nodes", names_of(sides().side(false))}});
    if (is_cutting()) return texts::all_hear_leader;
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
  if (cluster().leaders().empty()) return texts::soon_a_vote;
  if (!decided()) return texts::healed_in_time;
  if (is_catching_up()) {
    return resolution() != Resolution::none ? texts::leaders_agreed
           : cluster().leaders().size() > 1 ? texts::leaders_sync
                                            : texts::nodes_catch_up;
  }
  return compared_ ? safe_rules() : finding();
}

std::string SplitBrainScenario::status_while_cut() const {
  const std::vector<NodeId> leaders = cluster().leaders();
  const std::string first = node_name(episode_.timed_node);
  const bool by_votes = setup_.promotion == Promotion::majority;
  if (!decided()) {
    if (timer() >= heartbeat_timeout) return status_after_timeout();
    return fill(by_votes ? texts::will_ask : texts::no_longer_hears,
                {{"first", first}, {"reached", reached_by(0).size()}, {"nodes", setup_.nodes()}});
  }
  if (!cluster().writes().empty() && replies_arrived()) return status_of_writes();
  if (leaders.empty()) return texts::none_leads;
  if (leaders.size() > 2) return fill(texts::many_lead, {{"nodes", names_of(leaders)}});
  if (leaders.back() == 0) return fill(texts::old_one_leads, {{"leader", first}});
  return fill(leaders.size() > 1 ? texts::two_lead
              : by_votes         ? texts::old_one_stood_down
                                 : texts::one_leads,
              {{"leader", node_name(leaders.back())}});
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
  const auto name_of = [this](const ClientWrite& write) {
    return setup_.writes_by_hand() ? texts::transactions[write.client()] : write.name;
  };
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
                      {"write", name_of(write)}});
  }
  if (sent.size() == 2 && cluster().leaders().size() > 1) return texts::both_confirmed;
  return fill(texts::write_taken,
              {{"node", node_name(sent.back().at)}, {"write", name_of(sent.back())}});
}

Reason SplitBrainScenario::reason_for(NodeId node, bool as_specified) const {
  const bool by_votes = setup_.promotion == Promotion::majority;
  if (!as_specified && has_diverged()) return {};  // the story has moved on to the writes
  if (has_rolled_back(node)) return {texts::why_rolled_back, Tone::bad};
  if (is_cutting() && by_votes && node == 0) return reason_under_majority(node);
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
  if (leads && node == 0)
    return {cluster().leaders().size() == 2 ? texts::why_still_leads : Text{}};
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

std::string SplitBrainScenario::finding() const {
  const Outcome outcome = this->outcome();
  if (outcome.lost > 1) return texts::both_lost;
  for (const ClientWrite& write : writes()) {
    if (write.lost) return fill(texts::one_is_gone, {{"client", texts::people[write.client()]}});
  }
  const int confirmed = (outcome.a == Fate::confirmed) + (outcome.b == Fate::confirmed);
  if (confirmed == 2 && resolution() == Resolution::manual) return texts::added_by_hand;
  if (confirmed != 1) return texts::no_data_lost;
  const bool by_quorum = setup_.promotion == Promotion::majority && !setup_.writes_by_hand();
  if (!by_quorum || !has_failed_safely()) return texts::only_one_told;
  return fill(texts::turned_away, {{"balance", money(stored_balance())},
                                   {"client", texts::people[has_failed(0) ? 0 : 1]}});
}

}  // namespace microsims
