#include "split_brain_scenario/model.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace microsims {

namespace texts = split_brain_scenario_texts;

using Role = LogCluster::Role;
using simulation::seconds;

std::vector<NodeId> all_nodes(const LogCluster& cluster) {
  std::vector<NodeId> nodes(cluster.size());
  std::iota(nodes.begin(), nodes.end(), NodeId{0});
  return nodes;
}

SplitBrainScenario::SplitBrainScenario(std::uint64_t seed)
    : SplitBrainScenario(distributed::Generator{seed}) {}

SplitBrainScenario::SplitBrainScenario(distributed::Generator rng)
    : ProtocolModelOf({1}, cluster_of({}, rng.split()), {seconds(2), seconds(0.3)}), rng_(rng) {
  declare();
}

Text SplitBrainScenario::why_not_begin() const {
  return cluster().split() ? texts::is_cut
         : in_conflict()   ? texts::decide_first
                           : texts::still_syncing;
}

Text SplitBrainScenario::why_not_heal() const {
  if (!cluster().split()) return texts::is_whole;
  return setup_.writes_by_hand() && cluster().writes().empty() ? texts::wait_for_election
                                                               : texts::wait_for_answers;
}

bool SplitBrainScenario::can_send(int client) const {
  if (write_of(client) || is_healing()) return false;
  if (setup_.by_hand) return cluster().split() || (client == 0 && is_fresh());
  return setup_.holds_writes && cluster().split() && decided();
}

Text SplitBrainScenario::why_not_send(int client) const {
  return !setup_.writes_by_hand()                ? texts::clients_write_alone
         : write_of(client)                      ? texts::already_sent
         : is_healing()                          ? texts::finish_healing
         : cluster().split()                     ? texts::wait_for_election
         : setup_.by_hand && can_start_timeout() ? texts::timer_first
                                                 : texts::partition_first;
}

void SplitBrainScenario::declare() {
  const auto cut = [this] {
    if (!is_fresh()) start_over();
    compared_ = false;
    this->cut();
  };
  controls_.button("partition", texts::partition, MarkKind::cut, cut)
      .when([this] { return setup_.splits() && can_begin(); },
            [this] { return setup_.splits() ? why_not_begin() : texts::all_together; });
  controls_.button("heal", texts::heal, MarkKind::heal, [this] { heal(); })
      .when([this] { return can_heal(); }, [this] { return why_not_heal(); });
  declare_decision();
  declare_cluster();
  declare_moves();
  declare_link_heals();
  controls_.button("choose-again", texts::choose_again, [this] { reopen_conflict(); })
      .when([this] { return resolution() != Resolution::none; }, texts::nothing_chosen)
      .place = ControlPlace::picture;
  const std::size_t first = controls_.all().size();
  const auto restart = [this] {
    if (!is_fresh() || is_cutting()) start_over();
  };
  controls_.toggle("retry-writes", texts::retry_writes, setup_.has_retries).changed = restart;
  controls_.toggle("replay-cuts", texts::replay_cuts, setup_.has_trials).changed = restart;
  controls_.place(ControlPlace::parameter, first);
}

void SplitBrainScenario::declare_decision() {
  controls_.group(texts::which_wins);
  const auto undecided = [this] { return in_conflict(); };
  const auto prompt = [this] { return in_conflict() ? texts::which_wins : Text{}; };
  const auto keep_last = [this] { resolve(); };
  const auto keep_balance = [this] { resolve(manual_balance_); };
  controls_.button("resolve-lww", texts::last_write_wins, keep_last)
      .when(undecided, texts::no_conflict)
      .prompt = prompt;
  Control& manual = controls_.button("resolve-manual", texts::manual_resolution, keep_balance);
  manual.when(undecided, texts::no_conflict).prompt = prompt;
  // Stored links rely on the default balance, so the button asks instead of refusing it.
  manual.warning = [this] {
    return in_conflict() && manual_balance_ == default_manual_balance ? texts::balance_not_chosen
                                                                      : Text{};
  };
  // Also enabled before the partition, so that a URL parameter can set it.
  Control& balance = controls_.slider("manual-balance", texts::manual_balance, manual_balance_,
                                      {balance_a, balance_b, 1});
  balance.when([this] { return can_cut() || in_conflict(); }, texts::no_conflict);
  balance.value_text = [this] { return money(manual_balance_); };
  balance.prompt = prompt;
}

// URL parameters are applied in this order, so the cluster size must come before the sides.
void SplitBrainScenario::declare_cluster() {
  controls_.group("");
  controls_.button("compare-rules", texts::compare_rules, [this] { compare_rules(); });
  controls_.place(ControlPlace::explore, "compare-rules");
  controls_.choice("promotion", texts::rule, setup_.promotion, texts::promotions).changed = [this] {
    change_policy();
  };
  const auto changed = [this] { change_cluster(); };
  controls_.choice("nodes", texts::nodes, setup_.size, texts::sizes).changed = changed;
  const std::size_t first = controls_.all().size();
  for (NodeId node = 1; node < max_nodes; ++node) {
    controls_
        .toggle(phrase({"beside-", node + 1}),
                fill(texts::beside_node_1, {{"node", node_name(node)}}), setup_.beside[node])
        .when([this, node] { return can_change_sides(node); },
              [this, node] {
                return node >= setup_.nodes() ? texts::no_such_node
                       : in_conflict()        ? texts::decide_first
                                              : texts::heal_first;
              })
        .changed = changed;
  }
  controls_.place(ControlPlace::picture, first);
}

void SplitBrainScenario::declare_moves() {
  controls_.toggle("by-hand", texts::by_hand, setup_.by_hand).changed = [this] { start_over(); };
  const std::size_t first = controls_.all().size();
  for (NodeId b = 1; b < max_nodes; ++b) {
    for (NodeId a = 0; a < b; ++a) {
      controls_
          .button(cut_id(a, b), fill(texts::cut_link, {{"a", a + 1}, {"b", b + 1}}), MarkKind::cut,
                  [this, a, b] { cut_link(a, b); })
          .when([this, a, b] { return can_cut_link(a, b); },
                [this, b] {
                  return b >= setup_.nodes() ? texts::no_such_node
                         : can_begin()       ? texts::link_is_cut
                                             : why_not_begin();
                });
    }
  }
  controls_.button("start-timeout", texts::start_timeout, [this] { start_timeout(); })
      .when([this] { return can_start_timeout(); },
            [this] { return cluster().split() ? texts::is_cut : texts::all_hear_leader; });
  for (const int client : {0, 1}) {
    controls_
        .button(texts::send_ids[client],
                fill(texts::send_write, {{"write", texts::writes[client].label}}), MarkKind::write,
                [this, client] { send_write(client); })
        .when([this, client] { return can_send(client); },
              [this, client] { return why_not_send(client); });
  }
  controls_.place(ControlPlace::picture, first);
  Control& hold = controls_.toggle("hold-writes", texts::hold_writes, setup_.holds_writes);
  hold.place = ControlPlace::parameter;
  hold.changed = [this] { start_over(); };
  controls_.toggle("eager-timer", texts::eager_timer, setup_.has_eager_timer).place =
      ControlPlace::parameter;
}

void SplitBrainScenario::declare_link_heals() {
  const std::size_t first = controls_.all().size();
  for (NodeId b = 1; b < max_nodes; ++b) {
    for (NodeId a = 0; a < b; ++a) {
      controls_
          .button(heal_id(a, b), fill(texts::heal_link, {{"a", a + 1}, {"b", b + 1}}),
                  MarkKind::heal, [this, a, b] { heal_link(a, b); })
          .when([this, a, b] { return can_heal_link(a, b); },
                [this, a, b] { return is_cut(a, b) ? why_not_heal() : texts::link_is_whole; });
    }
  }
  controls_.place(ControlPlace::picture, first);
}

bool SplitBrainScenario::can_change_sides(NodeId node) const {
  return node > 0 && node < setup_.nodes() && !cluster().split() && !in_conflict();
}

void SplitBrainScenario::begin_episode(distributed::Generator rng) {
  // The new cluster starts with every node running, which ends a fenced node's outage.
  for (const NodeId node : nodes_in(Role::down)) {
    record_.mark(now(), MarkKind::heal, "powered-on",
                 fill(texts::powered_on, {{"node", node_name(node)}}), lane_of_node(node));
  }
  replace(cluster_of(setup_, rng));
  episode_ = {.sides = setup_};
}

void SplitBrainScenario::change_policy() {
  if (setup_.runs_trials() && episode_.is_custom && cut_links() > 0)
    return run_trial(current_cuts());
  start_over();
}

void SplitBrainScenario::change_cluster() {
  outcomes_ = {};
  comparison_.reset();
  compared_ = false;
  start_over();
}

int SplitBrainScenario::lane_of(NodeId node, NodeId other) const {
  if (node != cluster().client()) return lane_of_node(node);
  return client_of(cluster().writes().size(), other);
}

bool SplitBrainScenario::refused(const Message& message) const {
  const auto& writes = cluster().writes();
  if (message.kind != static_cast<int>(LogClusterMessage::Kind::write)) return false;
  if (latest_retrier()) return writes.back().refused;
  return std::any_of(writes.begin(), writes.end(), [&](const LogCluster::Write& write) {
    return write.refused && lane_of_node(write.at) == message.to;
  });
}

void SplitBrainScenario::record_new_events(Milliseconds at) {
  const auto once = [&](bool happened, MarkKind kind, const char* id, const std::string& words,
                        int lane = nobody, std::string_view about = "") {
    const std::string event = phrase({"[", id, " ", lane, " ", about, "]"});
    if (happened && episode_.events.find(event) == event.npos) {
      episode_.events += event;
      record_.mark(at, kind, id, words, lane);
    }
  };
  const NodeId first = episode_.timed_node;
  once(cluster().split() && timer() >= heartbeat_timeout, MarkKind::act, "timeout",
       fill(texts::heard_no_heartbeat, {{"node", node_name(first)}}), lane_of_node(first));
  record_role_changes(at);
  if (const auto elected = cluster().elected()) {
    once(true, MarkKind::elected, "elected",
         fill(texts::was_elected, {{"node", node_name(*elected)}}), lane_of_node(*elected));
  }
  for (const ClientWrite& write : writes()) {
    const auto& [id, name, node, balance, fate, lost, client, is_retry] = write;
    const std::string taker = node_name(node);
    const int lane = lane_of_node(node);
    once(
        fate == Fate::confirmed, MarkKind::write, "write-confirmed",
        fill(texts::has_confirmed, {{"node", taker}, {"write", name}, {"balance", money(balance)}}),
        lane, id);
    once(fate == Fate::refused, MarkKind::lost, "write-refused",
         fill(texts::event_refused, {{"node", taker}, {"write", name}}), lane, id);
    once(fate == Fate::unanswered, MarkKind::lost, "write-unanswered",
         fill(texts::event_unanswered, {{"write", name}}), client, name);
    once(lost, MarkKind::lost, "write-lost", fill(texts::event_lost, {{"write", name}}), nobody,
         id);
  }
  once(decided() && !cluster().elected(), MarkKind::lost, "not-elected",
       fill(texts::was_not_elected, {{"node", node_name(first)}}), lane_of_node(first));
  once(in_conflict(), MarkKind::conflict, "conflict",
       fill(texts::contradict, {{"nodes", names_of(cluster().contradiction())}}));
  if (!over()) return;
  once(cluster().caught_up(), MarkKind::settled, "settled",
       fill(texts::agree_on,
            {{"nodes", names_of(all_nodes(cluster()))}, {"balance", money(cluster().value(0))}}),
       nobody, phrase({cluster().value(0)}));
  // Only the standard episode can be compared across policies.
  if (!episode_.is_custom && !setup_.writes_by_hand())
    outcomes_[static_cast<std::size_t>(setup_.promotion)] = outcome();
}

void SplitBrainScenario::record_role_changes(Milliseconds at) {
  const auto leaders = cluster().leaders();
  const std::string leader = leaders.empty() ? "" : node_name(leaders.front());
  for (const NodeId node : all_nodes(cluster())) {
    const auto mark = [&](MarkKind kind, const char* id, Text words) {
      record_.mark(at, kind, id, fill(words, {{"node", node_name(node)}, {"leader", leader}}),
                   lane_of_node(node));
    };
    const Role role = cluster().role(node), before = std::exchange(episode_.roles[node], role);
    if (role == before) continue;
    if (role == Role::down) {
      mark(MarkKind::cut, "powered-off", texts::powered_off);
    } else if (before == Role::down) {
      mark(MarkKind::heal, "powered-on", texts::powered_on);
    } else if (before == Role::leader) {
      cluster().split() || leaders.empty() ? mark(MarkKind::cut, "stood-down", texts::stood_down)
                                           : mark(MarkKind::act, "followed", texts::follows);
    }
  }
}

// Runs a whole episode off screen, and resolves any conflict with last-write-wins.
Outcome SplitBrainScenario::simulate_policy(Promotion policy, distributed::Generator rng) const {
  SplitBrainScenario other{0};
  other.setup_ = setup_;
  other.setup_.promotion = policy;
  other.setup_.by_hand = other.setup_.holds_writes = other.setup_.has_retries = false;
  other.begin_episode(rng);
  other.cut();
  other.run(1min);
  other.heal();
  other.run(1min);
  other.resolve();
  other.run(1min);
  return other.outcome();
}

const Comparison& SplitBrainScenario::comparison() const {
  if (comparison_) return *comparison_;
  // A separate generator, because looking at the comparison must not change the run.
  distributed::Generator rng{1};
  Comparison outcomes;
  for (std::size_t rule = 0; rule < outcomes.size(); ++rule) {
    outcomes[rule] = simulate_policy(static_cast<Promotion>(rule), rng.split());
  }
  return comparison_.emplace(outcomes);
}

void SplitBrainScenario::compare_rules() {
  if (!setup_.splits()) return;
  std::string losses;
  Comparison& outcomes = comparison_.emplace();
  for (std::size_t rule = 0; rule < outcomes_.size(); ++rule) {
    outcomes_[rule] = outcomes[rule] = simulate_policy(static_cast<Promotion>(rule), rng_.split());
    losses = listed(losses, fill(texts::losses_in_list, {{"rule", texts::promotions[rule].label},
                                                         {"count", outcomes[rule].lost}}));
  }
  record_.mark(now(), MarkKind::settled, "compared", fill(texts::compared, {{"losses", losses}}));
  compared_ = !cluster().split() && !in_conflict() && !moving();
}

std::vector<Lane> SplitBrainScenario::lanes() const {
  return lanes_of({{texts::client_a}, {texts::client_b}}, static_cast<int>(setup_.nodes()));
}

std::vector<MessageKind> SplitBrainScenario::message_kinds() const {
  return {std::begin(texts::messages), std::end(texts::messages)};
}

std::optional<std::string> SplitBrainScenario::why_fault_not_allowed(const Message& message,
                                                                     Fault fault) const {
  const std::string_view kind = texts::messages[message.kind].id;
  const bool answers = kind == "done" || kind == "refused";
  return answers && fault == Fault::drop ? std::optional{texts::asks_again} : std::nullopt;
}

}  // namespace microsims
