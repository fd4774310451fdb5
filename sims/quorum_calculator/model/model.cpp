#include "quorum_calculator/model/model.hpp"

#include <algorithm>
#include <utility>

#include "stage/texts.hpp"

namespace microsims::quorum_sim {
namespace {

constexpr FaultDelays fault_delays{.delayed = distributed::simulation::seconds(2),
                                   .copied = distributed::simulation::seconds(0.3)};

constexpr int most_replicas = Store::most_replicas;
constexpr int clients_lane = 0;
constexpr int none_quick = 0;  // for a write that the reader delivers

constexpr Named latencies[] = {{"lnkd-ssd", texts::ssd},
                               {"lnkd-disk", texts::disk},
                               {"ymmr", texts::slow_writes_model},
                               {"wan", texts::wan}};
constexpr Named quorum_kinds[] = {{"strict", texts::strict}, {"sloppy", texts::sloppy}};

}  // namespace

QuorumCalculator::QuorumCalculator(std::uint64_t seed)
    : ProtocolModelOf({1}, Store{Settings{}.quorum.n, distributed::Generator{seed}}, fault_delays),
      outcome_(outcome_of(quorum(), store(), journal_)) {
  declare();
}

// Links apply their values in this order, so N has to come before whatever it limits.
void QuorumCalculator::declare() {
  declare_quorum();
  declare_requests();
  declare_requests_by_hand();
  declare_experiments();
  declare_largest_n();
  declare_crashes();
}

void QuorumCalculator::declare_quorum() {
  controls_.slider("n", texts::n, settings_.quorum.n, {})
      .shown(Shown::main)
      .effect(Effect::resets_scene)
      .on_change([this] { fit_quorum(); })
      .range = [this] {
    return Range{3, static_cast<double>(settings_.largest_n), 1};
  };
  const auto declare_size = [this](const char* id, Text label, int& size) {
    controls_.slider(id, label, size, {})
        .shown(Shown::main)
        .effect(Effect::applies_from_now_on)
        .on_change([this] { change_quorum(); })
        .range = [this] {
      return Range{1, static_cast<double>(quorum().n), 1};
    };
  };
  declare_size("w", texts::w, settings_.quorum.w);
  declare_size("r", texts::r, settings_.quorum.r);
}

void QuorumCalculator::declare_requests() {
  controls_
      .button("simulate-write", texts::simulate_write, MarkKind::write,
              [this] { write(quorum().w); })
      .shown(Shown::main);
  const auto read = [this] {
    if (try_to_read()) act([this] { protocol_.read(quorum().r); });
  };
  controls_.button("simulate-read", texts::simulate_read, MarkKind::read, read).shown(Shown::main);
  controls_
      .button("simulate-stale-read", texts::simulate_stale_read, MarkKind::read,
              [this] { read_stale(); })
      .shown(Shown::main)
      .when([this] { return outcome().can_read_stale; },
            [this] {
              return quorum().consistent() ? texts::no_read_can_miss : texts::too_few_for_two_sets;
            });
  const auto has_delayed_writes = [this] {
    return outcome_.delayed_writes > 0 &&
           (outcome_.last_write->over || outcome_.last_write->is_held);
  };
  const auto let_arrive = [this] {
    act([this] { protocol_.finish(); });
    note_event(Event::delivery);
    act([this] { protocol_.release_all(); });
  };
  controls_.button("let-them-arrive", texts::let_arrive, MarkKind::write, let_arrive)
      .shown(Shown::never)
      .when(has_delayed_writes, texts::nothing_in_flight);
  const auto read_oldest = [this] {
    if (try_to_read()) act([this] { protocol_.read_oldest(quorum().r); });
  };
  controls_.button("simulate-worst-read", texts::simulate_worst_read, MarkKind::read, read_oldest)
      .shown(Shown::never);
}

void QuorumCalculator::declare_requests_by_hand() {
  controls_.button("send-write", texts::send_write, MarkKind::write, [this] { write(none_quick); })
      .shown(Shown::never);
  for (int node = 0; node < most_replicas; ++node) {
    const auto can_deliver = [this, node] {
      if (store().last_write()) return store().held_for(node) != 0;
      return node < quorum().n && store().up(node);
    };
    controls_
        .button(phrase({"deliver-", node + 1}), fill(texts::deliver_to, {{"number", node + 1}}),
                MarkKind::write, [this, node] { deliver(node); })
        .shown(Shown::in_scene)
        .when(can_deliver, texts::nothing_to_deliver);
    // The reader delivers the rest of this write's messages.
    const auto write_here = [this, node] {
      write(none_quick);
      deliver(node);
    };
    controls_
        .button(phrase({"write-", node + 1}), fill(texts::write_to, {{"number", node + 1}}),
                MarkKind::write, write_here)
        .shown(Shown::in_scene)
        .when([this, node] { return node < quorum().n; }, texts::no_such_node);
    const auto why_not_ask = [this, node] {
      if (node >= quorum().n) return texts::no_such_node;
      if (!store().up(node)) return texts::cannot_ask;
      return contains(journal_.picked, node) ? texts::already_picked : Text{};
    };
    controls_
        .button(phrase({"ask-", node + 1}), fill(texts::ask_replica, {{"number", node + 1}}),
                MarkKind::read, [this, node] { ask(node); })
        .shown(Shown::in_scene)
        .when([why_not_ask] { return why_not_ask().empty(); }, why_not_ask);
  }
}

void QuorumCalculator::declare_experiments() {
  controls_.choice("latency", texts::latency, settings_.latency, latencies)
      .in_experiment(texts::ask_fresh);
  controls_
      .slider("node-availability", texts::node_availability, settings_.uptime_percent,
              {50, 99.5, 0.5})
      .in_experiment(texts::ask_availability);
  controls_.choice("quorum-kind", texts::quorum_kind, settings_.quorum_kind, quorum_kinds)
      .in_experiment(texts::ask_sloppy);
}

// It comes after N, so that a page always opens with an N that the specification allows.
void QuorumCalculator::declare_largest_n() {
  controls_
      .slider("largest-n", texts::largest_n, settings_.largest_n,
              {static_cast<double>(Settings{}.largest_n), most_replicas, 1})
      .shown(Shown::never)
      .effect(Effect::resets_scene)
      .on_change([this] { fit_quorum(); });
}

void QuorumCalculator::declare_crashes() {
  for (int node = 0; node < most_replicas; ++node) {
    controls_
        .toggle(
            phrase({node_id(node), "-down"}),
            fill(texts::node_is_down, {{"node", node_name(node)}}),
            [this, node] { return !store().up(node); },
            [this, node](bool is_down) { set_down(node, is_down); })
        .in_scene(MarkKind::cut, MarkKind::heal)
        .when([this, node] { return node < quorum().n; }, texts::no_such_node);
  }
}

void QuorumCalculator::fit_quorum() {
  auto& [n, w, r] = settings_.quorum;
  n = std::min(n, settings_.largest_n);
  w = std::min(w, n);
  r = std::min(r, n);
}

void QuorumCalculator::forget_picks() {
  journal_.is_read_rejected = false;
  journal_.picked.clear();
}

// The replicas keep their data.
void QuorumCalculator::change_quorum() {
  forget_picks();
  if (has_begun()) note_event(Event::quorum_change);
  act([this] { protocol_.forget_read(); });
}

void QuorumCalculator::reset_scene() {
  forget_picks();
  journal_.last_version_read = 1;
  journal_.sales.clear();
  if (has_begun()) note_event(Event::resize);
  act([this] {
    protocol_.start_over(quorum().n);
    // Crashes that a URL parameter sets before the run starts stay.
    for (int node = 0; node < most_replicas && has_begun(); ++node) protocol_.set_up(node, true);
  });
  record_.end_all(Delivery::lost, now());
}

void QuorumCalculator::set_down(int node, bool is_down) {
  std::erase(journal_.picked, node);
  if (has_begun()) note_event(Event::crash_or_restart, node);
  act([this, node, is_down] { protocol_.set_up(node, !is_down); });
}

// Completes the previous request instantly.
void QuorumCalculator::begin_request() {
  act([this] { protocol_.finish(); });
  note_event(Event::request);
  forget_picks();
}

// Returns false if it rejected the read instead, because too few replicas are up.
bool QuorumCalculator::try_to_read() {
  begin_request();
  if (outcome_.up >= quorum().r) return true;
  act([this] { journal_.is_read_rejected = true; });
  mark(MarkKind::lost, "read-refused",
       fill(texts::read_refused_mark,
            {{"up", outcome_.up}, {"n", quorum().n}, {"needed", quorum().r}}),
       clients_lane);
  return false;
}

// See Store::write().
void QuorumCalculator::write(int quick_count) {
  begin_request();
  journal_.sales.clear();
  act([this, quick_count] { protocol_.write(quorum().w, quick_count); });
}

// Before the first write, this sends one.
void QuorumCalculator::deliver(int node) {
  if (!store().last_write()) write(none_quick);
  if (store().last_read() || store().read_follows()) act([this] { protocol_.finish(); });
  if (store().held_for(node) == 0) return;
  note_event(Event::delivery, node);
  act([this, node] { protocol_.release(node); });
}

void QuorumCalculator::ask(int node) {
  std::vector<int> picked = journal_.picked;
  picked.push_back(node);
  const bool is_complete = std::ssize(picked) == quorum().r;
  // Choosing a replica doesn't hurry a write along, but the read does.
  const bool can_wait =
      !is_complete && !store().last_read() && !store().read_follows() && outcome_.up >= quorum().r;
  if (!can_wait && !try_to_read()) return;
  note_event(Event::request);
  journal_.is_read_rejected = false;
  if (!is_complete) journal_.picked = picked;
  act([&] { is_complete ? protocol_.read_from(picked) : protocol_.forget_read(); });
}

// If too few replicas lack the last write, this sends a new one first.
void QuorumCalculator::read_stale() {
  begin_request();
  if (outcome_.lagging >= quorum().r) {
    act([this] { protocol_.read_past(quorum().r); });
    return;
  }
  // The writes that just arrived can leave no replica behind, and too few to write and miss anew.
  if (outcome_.up < quorum().w + quorum().r) {
    act([this] { protocol_.read(quorum().r); });
    return;
  }
  journal_.sales.clear();
  act([this] { protocol_.write_and_read_past(quorum().w, quorum().r); });
}

void QuorumCalculator::note_event(Event event, int node) {
  journal_.last_event = event;
  journal_.last_node = node;
}

void QuorumCalculator::record_new_events(Milliseconds) {
  for (const Request& request : protocol_.take_results()) note_result(request);
  outcome_ = outcome_of(quorum(), store(), journal_);
}

void QuorumCalculator::note_result(const Request& request) {
  const auto note = [&](MarkKind kind, const char* id, Text words) {
    mark(kind, id, describe_with(words, request, request.answered), clients_lane);
  };
  note_event(Event::request);
  if (request.is_write && request.succeeded)
    return note(MarkKind::settled, "write-acknowledged", texts::write_acknowledged);
  if (request.is_write) return note(MarkKind::lost, "write-failed", texts::write_failed_mark);
  if (!request.succeeded) return note(MarkKind::lost, "read-failed", texts::read_failed_mark);

  std::vector<Sale>& sales = journal_.sales;
  const Sale sale{.customer = journal_.customers++,
                  .version = request.version,
                  .is_stale = request.stale(),
                  .earlier_version = std::exchange(journal_.last_version_read, request.version)};
  if (sales.size() == 2) sales.erase(sales.begin());
  sales.push_back(sale);
  if (sale.is_stale) return note(MarkKind::conflict, "stale-read", texts::read_stale);
  note(MarkKind::settled, "fresh-read", texts::read_fresh);
}

int QuorumCalculator::lane_of(NodeId node, NodeId) const {
  return node == most_replicas ? clients_lane : static_cast<int>(node) + 1;
}

std::vector<Lane> QuorumCalculator::lanes() const {
  // Nodes from before N was lowered keep their lanes, since their messages are still on record.
  int nodes = quorum().n;
  for (const Message& message : record_.messages()) {
    nodes = std::max({nodes, message.from, message.to});
  }
  return lanes_of({{texts::lane_shop}}, nodes);
}

std::vector<MessageKind> QuorumCalculator::message_kinds() const {
  return {{"write", texts::write, MarkKind::write},
          {"write-ack", texts::acknowledgement, MarkKind::write},
          {"read", texts::read, MarkKind::read},
          {"answer", texts::answer, MarkKind::read}};
}

std::optional<std::string> QuorumCalculator::why_fault_not_allowed(const Message& message,
                                                                   Fault fault) const {
  if (fault == Fault::drop || store().held_for(message.to - 1) != message.number) return {};
  return stage_texts::message_is_held;
}

void QuorumCalculator::inject_fault(const Message& message, Fault fault) {
  const int replica = message.to - 1;  // the first lane is the clients'
  if (store().held_for(replica) == message.number) note_event(Event::drop, replica);
  ProtocolModelOf::inject_fault(message, fault);
}

}  // namespace microsims::quorum_sim
