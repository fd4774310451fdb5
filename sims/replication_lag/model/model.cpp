#include "replication_lag/model/model.hpp"

#include "replication_lag/text_lists.hpp"

namespace microsims {

namespace texts = replication_lag_texts;

using namespace distributed::replication;
using distributed::simulation::milliseconds, distributed::simulation::never;

namespace {

constexpr Named modes[] = {{"asynchronous", texts::asynchronous},
                           {"semi-synchronous", texts::semi_synchronous},
                           {"synchronous", texts::synchronous}};
constexpr Named sources[] = {{"leader", texts::leader},
                             {"replica-1", texts::replica_1},
                             {"replica-2", texts::replica_2},
                             {"replica-3", texts::replica_3},
                             {"any", texts::any}};
constexpr Named remedies[] = {{"none", texts::remedy_none},
                              {"leader", texts::remedy_leader},
                              {"leader-after-write", texts::remedy_after_write},
                              {"wait-for-position", texts::remedy_wait},
                              {"one-replica", texts::remedy_one}};
constexpr Time fast_forward_threshold = milliseconds(400);

}  // namespace

const char* ReplicationLag::id(NodeId node) {
  return node == 0 ? "leader-1" : sources[node].id;
}

Control& ReplicationLag::action(const char* id, Text label, void (*what)(ReplicaSet&)) {
  return controls_
      .button(id, label, MarkKind::write,
              [this, what] {
                last_move_ = {};
                act([&] { what(protocol_); });
              })
      .when([this] { return !full(); }, texts::run_is_full);
}

void ReplicationLag::declare() {
  const auto changed = [this] { act([this] { protocol_.change(settings_); }); };
  controls_.group(texts::group_write);
  controls_.choice("mode", texts::mode, settings_.mode, modes)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change(changed);
  action("write", texts::write, [](ReplicaSet& set) { set.write(); }).shown(Shown::in_scene);
  controls_.group(texts::group_read);
  controls_.choice("read-from", texts::read_from, from_, sources).shown(Shown::never);
  const auto read = [this] { send_read(read_from()); };
  controls_.button("read", texts::read, MarkKind::read, read)
      .shown(Shown::never)
      .when([this] { return !full(); }, texts::run_is_full);
  controls_.group({});
  const auto crash = [this] { act([this] { crash_or_restart(protocol_.leader(), false); }); };
  const auto can_crash = [this] {
    return protocol_.cluster().up(protocol_.leader()) && live_nodes() > 1;
  };
  controls_.button("crash-leader", texts::crash_leader, MarkKind::cut, crash)
      .shown(Shown::never)
      .when(can_crash, texts::last_one_up);

  controls_.group(texts::section_client);
  controls_.choice("remedy", texts::remedy, remedy_, remedies)
      .effect(Effect::replays_moves)
      .on_change([this] { protocol_.set_remedy(remedy_); });
  controls_.group(texts::section_semi);
  const auto for_semi_sync = [&](Control& setting) {
    setting.effect(Effect::replays_moves).on_change(changed);
    setting.why_irrelevant = [this] {
      return settings_.mode == ReplicationMode::semi_synchronous ? Text{} : texts::semi_sync_only;
    };
  };
  for_semi_sync(controls_.slider("acks", texts::acks, settings_.acks, {1, 3, 1}));
  for_semi_sync(controls_.slider("ack-timeout", texts::ack_timeout, settings_.ack_timeout_ms,
                                 {100, 10000, 100}));
  controls_.group(texts::section_network);
  controls_.toggle("far-replica", texts::far_replica, settings_.far)
      .effect(Effect::replays_moves)
      .on_change(changed);
  controls_
      .toggle(
          "hold", texts::hold, [this] { return is_holding(); },
          [this](bool on) { set_holding(on); })
      .shown(Shown::main)
      .effect(Effect::applies_from_now_on);
  declare_faults();
  declare_moves();

  controls_.group(texts::section_load);
  controls_.slider("rate", texts::rate, settings_.rate, {10, 120, 10})
      .in_experiment(texts::ask_load)
      .on_change(changed);
  controls_.slider("apply", texts::apply, settings_.apply_ms, {2, 20, 1})
      .in_experiment(texts::ask_load)
      .effect(Effect::starts_over)
      .on_change(changed);
  action("others-write", texts::others_write, [](ReplicaSet& set) {
    set.others_write();
  }).in_experiment(texts::ask_course);
  action("burst", texts::burst, [](ReplicaSet& set) {
    set.burst();
  }).in_experiment(texts::ask_course);
  action("long-transaction", texts::long_transaction, [](ReplicaSet& set) {
    set.write_long();
  }).in_experiment(texts::ask_course);
  controls_.group(texts::section_network);
  controls_.slider("link", texts::link, settings_.link_ms, {10, 80, 10})
      .in_experiment(texts::ask_losses)
      .effect(Effect::starts_over)
      .on_change(changed);
  controls_.group(texts::section_client);
  controls_.slider("read-after", texts::read_after, read_after_ms_, {0, 200, 10})
      .in_experiment(texts::ask_remedies);
}

void ReplicationLag::declare_faults() {
  for (NodeId node = 0; node < nodes; ++node) {
    Text label = node == 0 ? texts::first_leader : sources[node].label;
    node_toggle(
        id(node), fill(texts::node_is_up, {{"node", label}}),
        [this, node] { return protocol_.cluster().up(node); },
        [this, node](bool on) { crash_or_restart(node, on); });
  }
  const auto cut = [this](bool on) {
    last_move_ = {on ? Move::cut : Move::heal, protocol_.leader()};
    act([&] { protocol_.cut_off_leader(on); });
  };
  Control& cut_off = controls_.toggle(
      "cut-leader", texts::cut_leader, [this] { return protocol_.cut_off().has_value(); }, cut);
  cut_off.when([this] { return protocol_.cut_off() || protocol_.cluster().up(protocol_.leader()); },
               texts::leader_is_down);
  cut_off.in_scene(MarkKind::cut, MarkKind::heal);
}

void ReplicationLag::declare_moves() {
  const auto has_room = [this] { return !full(); };
  controls_
      .button("post", texts::post, MarkKind::write,
              [this] {
                last_move_ = {};
                set_holding(true);
                act([this] { protocol_.write(); });
              })
      .shown(Shown::in_scene)
      .when([this] { return !protocol_.last_own() && !full(); }, texts::posted_already);
  for (NodeId node = 0; node < nodes; ++node) {
    const Text name = node == 0 ? texts::first_leader : sources[node].label;
    controls_
        .button(phrase({"read-", node}),
                fill(texts::read_node, {{"node", node == 0 ? texts::leader : name}}),
                MarkKind::read, [this, node] { send_read(node); })
        .shown(Shown::in_scene)
        .when(has_room, texts::run_is_full);
    const int lane = lane_of(node, node);
    controls_
        .button(phrase({"deliver-", node}), fill(texts::deliver_to, {{"node", name}}),
                MarkKind::write,
                [this, node, lane] {
                  last_move_ = {Move::delivery, node};
                  deliver(lane_of(protocol_.leader(), nodes), lane);
                })
        .shown(Shown::in_scene)
        .when([this, node] { return has_held_log(node); }, texts::nothing_held);
  }
}

void ReplicationLag::send_read(std::optional<NodeId> node) {
  last_move_ = {};
  chosen_node_ = node;
  act([&] { protocol_.read(node); });
}

void ReplicationLag::crash_or_restart(NodeId node, bool up) {
  last_move_ = {up ? Move::restart : Move::crash, node};
  up ? protocol_.restart(node) : protocol_.crash(node);
}

// A new leader's first message may bring nothing new, and then there is nothing to hold back.
bool ReplicationLag::should_hold(const Message& message) const {
  return message.kind == static_cast<int>(DatabaseMessageKind::data) && message.to > 0 &&
         protocol_.cluster().lag(static_cast<NodeId>(message.to - 1)) > 0;
}

bool ReplicationLag::is_working() const {
  const SingleLeader& cluster = protocol_.cluster();
  for (NodeId node = 0; node < nodes; ++node) {
    if (cluster.up(node) && cluster.applied(node) < cluster.log(node).size()) return true;
  }
  return protocol_.others_are_writing() || protocol_.promotion_comes();
}

Time ReplicationLag::next_event_time() const {
  return waits_for_delivery() ? never : HoldingModelOf::next_event_time();
}

bool ReplicationLag::full() const {
  return protocol_.cluster().writes().size() + protocol_.cluster().reads().size() >= request_limit;
}

std::optional<NodeId> ReplicationLag::read_from() const {
  if (from_ == From::any) return std::nullopt;
  return from_ == From::leader ? protocol_.leader() : static_cast<NodeId>(from_);
}

bool ReplicationLag::should_fast_forward() const {
  const Time next = protocol_.next_event();
  return !protocol_.others_are_writing() && protocol_.cluster().in_flight().empty() &&
         next != never && next - protocol_.now() >= fast_forward_threshold;
}

// The protocol numbers the client after the nodes, but its lane comes first.
int ReplicationLag::lane_of(NodeId node, NodeId) const {
  return node == nodes ? 0 : static_cast<int>(node) + 1;
}

void ReplicationLag::inject_fault(const Message& message, Fault fault) {
  protocol_.disturbed();
  HoldingModelOf::inject_fault(message, fault);
}

void ReplicationLag::record_new_events(Milliseconds at) {
  if (is_holding()) protocol_.disturbed();  // so no latency is expected
  for (const auto& event : protocol_.take_events()) record_event(at, event);
}

const distributed::replication::LagStudy& ReplicationLag::study() const {
  struct Cached {
    ReplicaSet::Settings settings;
    int read_after_ms;
    distributed::replication::LagStudy study;
  };
  static std::optional<Cached> last;
  ReplicaSet::Settings settings = protocol_.settings();
  settings.mode = ReplicationMode::asynchronous;
  if (!last || last->settings != settings || last->read_after_ms != read_after_ms_) {
    last = {settings, read_after_ms_, LagStudy::of(settings, read_after_ms_ / 1000.0)};
  }
  return last->study;
}

bool ReplicationLag::is_bad_answer(const Message& message) const {
  if (message.from < 1) return false;
  const auto* read = protocol_.served(static_cast<NodeId>(message.from - 1),
                                      pace().slow_motion_time(message.sent));
  return read && message.to == 0 && protocol_.outcome(*read).bad();
}

bool ReplicationLag::holds_read(NodeId node) const {
  const auto& reads = protocol_.cluster().reads();
  if (reads.empty()) return false;
  const NodeRead& read = reads.back();
  return read.node == node && read.arrived_at != never && read.served_at == never &&
         is_pending(read);
}

}  // namespace microsims
