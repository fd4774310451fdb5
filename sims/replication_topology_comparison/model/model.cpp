#include "replication_topology_comparison/model/model.hpp"

#include <algorithm>
#include <utility>

#include "internal/lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using distributed::replication::Conflict;
using distributed::replication::Database;
using distributed::replication::WriteRecord;
using distributed::simulation::never;

namespace texts = replication_topology_comparison_texts;

std::string carry_id(std::size_t client, NodeId node) {
  return phrase({client == 0 ? "ann-to-" : "ben-to-", node + 1});
}

ReplicationTopologyComparison::ReplicationTopologyComparison(std::uint64_t seed)
    : ReplicationTopologyComparison(distributed::Generator{seed}) {}

// The braces make World draw from the generator before the databases do.
ReplicationTopologyComparison::ReplicationTopologyComparison(distributed::Generator rng)
    : ProtocolModelOf({slow_motion}, Clusters{World{rng}, Rules{}, {rng(), rng(), rng()}}),
      rng_(rng),
      world_(protocol_.world()) {
  declare();
}

// Old measurements would be misleading under new settings, so any change resets all three databases.
void ReplicationTopologyComparison::reset_scene() {
  if (trial_) return start_trial(*trial_, health());
  use_clusters(world_, rules_, {});
}

void ReplicationTopologyComparison::use_clusters(const World& world, const Rules& rules,
                                                 const Health& health) {
  Clusters clusters{world, rules, {rng_(), rng_(), rng_()}, health.leader};
  for (const NodeId node : World::all) clusters.set_up(node, !health.down[node]);
  trial_.reset();
  replace(std::move(clusters));
  logged_ = {.leader = health.leader};
}

void ReplicationTopologyComparison::act_on_clusters(Callback<void()> action) {
  leave_trial();
  act(action);
}

void ReplicationTopologyComparison::declare() {
  controls_.choice("topology", texts::topology, topology_, texts::topologies)
      .shown(Shown::main)
      .effect(Effect::changes_view);
  declare_writes();
  declare_settings();
  for (const NodeId node : World::all) {
    controls_
        .toggle(
            node_id(node), node_name(node), [this, node] { return is_up(node); },
            [this, node](bool on) { set_up(node, on); })
        .in_scene(MarkKind::heal, MarkKind::cut);
  }
  declare_hands_on();
  declare_trials();
}

void ReplicationTopologyComparison::declare_writes() {
  const auto write = [this] { act_on_clusters([this] { protocol_.write(topology_); }); };
  controls_.button("simulate-write", texts::simulate_write, MarkKind::write, write)
      .when([this] { return !full(); }, full_run)
      .shown(Shown::main);
  const auto in_all = [this](void (Clusters::*send)(Topology)) {
    act_on_clusters([&] {
      for (const Topology topology : all_topologies) (protocol_.*send)(topology);
    });
  };
  controls_
      .button("write-all", texts::write_all, MarkKind::write,
              [in_all] { in_all(&Clusters::write); })
      .when([this] { return !full(); }, full_run);
  controls_
      .button("concurrent-all", texts::concurrent_all, MarkKind::write,
              [in_all] { in_all(&Clusters::write_concurrently); })
      .when(
          [this] { return is_up(Clusters::leaders[0]) && is_up(Clusters::leaders[1]) && !full(); },
          [this] { return full() ? full_run : texts::leader_is_down; })
      .shown(Shown::in_scene);
}

bool ReplicationTopologyComparison::is_healthy() const {
  return protocol_.single().live() == World::nodes && !protocol_.is_cable_cut();
}

std::size_t ReplicationTopologyComparison::write_count() const {
  std::size_t writes = 0;
  for (const Topology topology : all_topologies) writes += protocol_.of(topology).writes().size();
  return writes;
}

void ReplicationTopologyComparison::declare_hands_on() {
  const std::size_t first = controls_.all().size();
  for (const std::size_t client : {0U, 1U}) {
    for (const NodeId node : World::all) {
      const auto can_carry = [this, client, node] {
        if (full()) return false;
        const std::size_t write = protocol_.unfinished_write(client);
        if (topology_ != Topology::leaderless || write == 0) return true;
        return !distributed::contains(protocol_.receivers(Topology::leaderless, write), node);
      };
      controls_
          .button(carry_id(client, node),
                  fill(texts::carry, {{"name", name_of_client(client)}, {"node", node + 1}}),
                  MarkKind::write, [this, client, node] { carry(client, node); })
          .when(can_carry, [this] { return full() ? full_run : texts::already_sent; });
    }
  }
  for (const NodeId node : World::all) {
    controls_
        .button(phrase({"deliver-", node + 1}), fill(texts::deliver_to, {{"node", node + 1}}),
                MarkKind::write, [this, node] { act([&] { protocol_.deliver(topology_, node); }); })
        .when([this, node] { return protocol_.copy_waits_at(topology_, node).has_value(); },
              texts::nothing_held);
  }
  controls_
      .button("sync", texts::sync, MarkKind::write,
              [this] { act([this] { protocol_.sync(topology_); }); })
      .when([this] { return protocol_.has_held_copies(topology_); }, texts::nothing_held);
  controls_
      .toggle(
          "cable-cut", texts::cable_cut, [this] { return protocol_.is_cable_cut(); },
          [this](bool is_cut) { act_on_clusters([&] { protocol_.set_cable_cut(is_cut); }); })
      .in_scene(MarkKind::cut, MarkKind::heal);
  for (const MergeRule rule : {MergeRule::larger, MergeRule::sum, MergeRule::per_writer}) {
    const auto& [id, label] = texts::merge_rules[static_cast<int>(rule)];
    controls_
        .button(id, label, MarkKind::write, [this, rule] { act([&] { protocol_.merge(rule); }); })
        .when([this] { return !trial_ && !full() && protocol_.can_merge(); },
              texts::nothing_to_keep);
  }
  controls_.place(ControlPlace::picture, first);
}

void ReplicationTopologyComparison::carry(std::size_t client, NodeId node) {
  leave_trial();
  const Clusters::Rejection rejection = protocol_.rejection(topology_, client, node);
  if (rejection == Clusters::Rejection::none)
    return act([&] { protocol_.carry(topology_, client, node); });
  const auto& [id, words] = texts::rejection_marks[static_cast<int>(rejection) - 1];
  mark(MarkKind::lost, id, fill(words, {{"name", name_of_client(client)}, {"node", node + 1}}),
       Clusters::lane(topology_, node));
}

std::optional<RejectedDeposit> ReplicationTopologyComparison::rejection() const {
  if (record_.marks().empty()) return std::nullopt;
  const Mark& last = record_.marks().back();
  for (std::size_t i = 0; i < std::size(texts::rejection_marks); ++i) {
    if (last.id != texts::rejection_marks[i].id) continue;
    return {{static_cast<NodeId>(last.lane - Clusters::lane(topology_, 0)),
             static_cast<Clusters::Rejection>(i + 1)}};
  }
  return std::nullopt;
}

bool ReplicationTopologyComparison::is_usual_receiver(Topology topology, NodeId node) const {
  const Database& database = protocol_.of(topology);
  if (topology != Topology::leaderless)
    return database.role(node) == distributed::replication::Role::leader;
  const std::size_t count = rules_.write_to_all ? World::nodes : rules_.w;
  const std::size_t first = (World::nodes - count) / 2;
  if (database.writes().empty()) return node >= first && node < first + count;
  return distributed::contains(protocol_.leaderless().targets(), node);
}

bool ReplicationTopologyComparison::has_only_the_race() const {
  return std::all_of(all_topologies.begin(), all_topologies.end(), [this](Topology topology) {
    const std::vector<Deposit>& deposits = protocol_.deposits(topology);
    return deposits.empty() || (deposits.size() == 2 && deposits[1].is_concurrent);
  });
}

bool ReplicationTopologyComparison::has_finished_race() const {
  return has_only_the_race() && !moving() &&
         outcome(Topology::single_leader) == TopologyOutcome::ordered &&
         outcome(Topology::multi_leader) == TopologyOutcome::overwritten &&
         outcome(Topology::leaderless) == TopologyOutcome::overwritten;
}

void ReplicationTopologyComparison::declare_settings() {
  const auto setting = [](Control& control) -> Control& {
    return control.effect(Effect::resets_scene);
  };
  controls_.group(texts::leaders_group);
  setting(controls_.choice("replication", texts::replication, rules_.replication, texts::modes));

  controls_.group(texts::conflicts_group);
  setting(controls_.choice("conflicts", texts::conflicts, rules_.policy, texts::policies));
  for (std::size_t which = 0; which < 2; ++which) {
    const auto keep = [this, which] {
      if (!protocol_.undecided(Topology::multi_leader).empty()) topology_ = Topology::multi_leader;
      act([=, this] { protocol_.keep(which); });
    };
    controls_.button(texts::keeps[which].id, texts::keeps[which].label, keep)
        .when([this] { return protocol_.has_undecided(); }, texts::nothing_to_keep)
        .shown(Shown::in_scene);
  }

  controls_.group(texts::topology_leaderless);
  constexpr Range quorum{1, World::nodes, 1};
  setting(controls_.slider("w", texts::write_quorum, rules_.w, quorum));
  setting(controls_.slider("r", texts::read_quorum, rules_.r, quorum));
  setting(controls_.toggle("write-to-all", texts::write_to_all, rules_.write_to_all));

  controls_.group(texts::network);
  setting(controls_.toggle("hold-copies", texts::hold_copies, rules_.holds_copies))
      .shown(Shown::never);
  setting(controls_.toggle("regions", texts::regions, world_.regions)).shown(Shown::never);

  // Two deposits have to add up to three digits, which is what fits on a node.
  controls_.group(texts::deposits_group);
  for (const std::size_t client : {0U, 1U}) {
    setting(controls_.slider(client == 0 ? "deposit" : "second-deposit",
                             fill(texts::bill, {{"name", name_of_client(client)}}),
                             rules_.amounts[client], {1, 499, 1}))
        .shown(Shown::never);
  }
}

// A hop between a client and a nearby node would otherwise be over in 75 ms, and a leader takes
// 7.5 s to resend a dropped message.
double ReplicationTopologyComparison::time_scale() const {
  using Kind = distributed::replication::DatabaseMessageKind;
  if (!moving()) return 1;
  const Milliseconds short_hop{(trial_ ? 20 : World::beside_ms) * slow_motion};
  double scale = protocol_.moving(Topology::leaderless) ? 2 : 3;
  // With nothing to watch, the network runs in real time.
  if (trial_ || protocol_.is_failover_pending()) scale = slow_motion;
  for (const Message& message : record_.messages()) {
    if (!message.is_in_flight() || is_hidden(message)) continue;
    const Kind kind{message.kind};
    if (kind == Kind::anti_entropy) {
      scale = std::min(scale, 1.0);
    } else if (kind == Kind::read || kind == Kind::reply) {
      scale = std::min(scale, 0.5);
    } else if (message.due - message.sent <= short_hop) {
      scale = std::min(scale, trial_ ? 0.4 : 0.2);
    } else {
      scale = std::min(scale, trial_ ? 3 : 1.2);
    }
  }
  return scale;
}

bool ReplicationTopologyComparison::is_hidden(const Message& message) const {
  using Kind = distributed::replication::DatabaseMessageKind;
  if (!trial_ || message.from % Clusters::lanes_each == 0) return false;
  const Kind kind{message.kind};
  if (!is_timed(*trial_)) return kind != Kind::data && kind != Kind::anti_entropy;
  if (kind != Kind::ack || message.to % Clusters::lanes_each == 0)
    return kind == Kind::anti_entropy;
  return rules_.replication == Replication::asynchronous && !protocol_.rules().leaders_wait;
}

std::vector<Lane> ReplicationTopologyComparison::lanes() const {
  std::vector<Lane> names;
  for (const Topology topology : all_topologies) {
    names.push_back({fill(texts::client_lane, {{"topology", title_of(topology)}})});
    for (const NodeId node : World::all)
      names.push_back(
          {fill(texts::node_lane, {{"topology", title_of(topology)}, {"node", node + 1}})});
  }
  return names;
}

Clusters::Payload ReplicationTopologyComparison::payload(const Message& message) const {
  return protocol_.payload(pace().run_mapping(first_message_number_).id(message.number));
}

// Logs each milestone of each write once.
void ReplicationTopologyComparison::log_writes(Topology topology, Milliseconds at) {
  constexpr std::uint8_t answered = 1, unanswered = 2, everywhere = 4;
  const Database& database = protocol_.of(topology);
  auto& logged = logged_.writes[static_cast<std::size_t>(topology)];
  logged.resize(database.writes().size());
  for (const WriteRecord& write : database.writes()) {
    std::uint8_t& milestones = logged[write.number - 1];
    if (milestones == (answered | everywhere)) continue;
    const auto log_once = [&](std::uint8_t milestone, MarkKind kind, const char* id, Text words,
                              int lane) {
      if (milestones & milestone) return;
      milestones |= milestone;
      if (milestone == answered && !trial_)
        has_acknowledged_.set(static_cast<std::size_t>(topology));
      record_.mark(at, kind, id,
                   fill(words, {{"topology", title_of(topology)},
                                {"write", write_text(protocol_, topology, write.number)}}),
                   lane);
    };
    const int client = Clusters::lane(topology, Clusters::client);
    if (write.acknowledged_at != never) {
      log_once(answered, MarkKind::write, "answered", texts::answered, client);
    } else if (!protocol_.moving(topology) && !protocol_.has_held_copies(topology)) {
      log_once(unanswered, MarkKind::lost, "unanswered", texts::unanswered, client);
    }
    bool all_have = !write.lost && database.live() > 0;
    for (const NodeId node : World::all) {
      all_have &= !database.up(node) || write.had(node);
    }
    if (!all_have) continue;
    log_once(everywhere, MarkKind::write, "everywhere",
             database.live() == World::nodes ? texts::on_all : texts::on_all_up, nobody);
  }
}

void ReplicationTopologyComparison::log_conflicts(Topology topology, Milliseconds at) {
  const auto conflicts = protocol_.conflicts(topology);
  std::size_t& logged = logged_.conflicts[static_cast<std::size_t>(topology)];
  for (; logged < conflicts.size(); ++logged) {
    const Conflict& conflict = conflicts[logged];
    const int lane = Clusters::lane(topology, conflict.found_by);
    record_.mark(at, MarkKind::conflict, "conflict",
                 fill(texts::found_conflict,
                      {{"topology", title_of(topology)}, {"node", conflict.found_by + 1}}),
                 lane);
    if (!conflict.winner) continue;
    record_.mark(
        at, MarkKind::lost, "lost",
        fill(texts::overwritten, {{"topology", title_of(topology)},
                                  {"write", write_text(protocol_, topology, conflict.loser())}}),
        lane);
  }
}

void ReplicationTopologyComparison::log_failover(Milliseconds at) {
  const auto& failover = protocol_.failover();
  if (!failover || failover->new_leader == logged_.leader) return;
  logged_.leader = failover->new_leader;
  const int lane = Clusters::lane(Topology::single_leader, logged_.leader);
  record_.mark(at, MarkKind::elected, "elected",
               fill(texts::elected, {{"node", node_name(logged_.leader)}}), lane);
  // Clients resend the lost writes that weren't acknowledged.
  for (const std::uint32_t write : failover->lost_confirmed) {
    record_.mark(at, MarkKind::lost, "lost",
                 fill(texts::lost_confirmed,
                      {{"write", write_text(protocol_, Topology::single_leader, write)}}),
                 lane);
  }
}

void ReplicationTopologyComparison::record_new_events(Milliseconds at) {
  for (const Topology topology : all_topologies) log_writes(topology, at);
  for (const Topology topology : all_topologies) log_conflicts(topology, at);
  const bool undecided = protocol_.has_undecided();
  if (logged_.undecided && !undecided) {
    record_.mark(at, MarkKind::settled, "settled", texts::settled);
  }
  logged_.undecided = undecided;
  log_failover(at);
}

}  // namespace microsims
