#include "quorum_calculator/model/model.hpp"

#include <algorithm>
#include <utility>

#include "quorum_calculator/texts.hpp"

namespace microsims::quorum_sim {

namespace texts = quorum_calculator_texts;

namespace {

constexpr FaultDelays fault_delays{.delayed = distributed::simulation::seconds(2),
                                   .copied = distributed::simulation::seconds(0.3)};

// A delayed write has no arrival time, so its due time keeps moving to show it halfway there.
constexpr Microseconds least_late = 3s;

constexpr int clients_lane = 0;
constexpr int none_quick = 0;  // for a write that the reader delivers

constexpr Named latencies[] = {{"lnkd-ssd", texts::ssd},
                               {"lnkd-disk", texts::disk},
                               {"ymmr", texts::slow_writes_model},
                               {"wan", texts::wan}};
constexpr Named quorum_kinds[] = {{"strict", texts::strict}, {"sloppy", texts::sloppy}};

}  // namespace

QuorumCalculator::QuorumCalculator(std::uint64_t seed)
    : store_(most_replicas, distributed::Generator{seed}) {
  store_.start_over(quorum().n);
  declare();
}

// Links apply their values in this order, so N has to come before whatever it limits.
void QuorumCalculator::declare() {
  declare_quorum();
  declare_requests();
  declare_requests_by_hand();
  declare_experiments();
  declare_crashes();
  declare_goals({{{"goal-read-back", texts::goal_read_back},
                  {"goal-old-price", texts::goal_old_price},
                  {"goal-survive", texts::goal_survive}}});
}

void QuorumCalculator::declare_quorum() {
  controls_.slider("n", texts::n, settings_.quorum.n, {3, most_replicas, 1})
      .shown(Shown::main)
      .effect(Effect::resets_scene)
      .on_change([this] { fit_quorums(); });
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
  controls_.button("simulate-read", texts::simulate_read, MarkKind::read, [this] { read(); })
      .shown(Shown::main);
  controls_
      .button("simulate-stale-read", texts::simulate_stale_read, MarkKind::read,
              [this] { read_stale(); })
      .shown(Shown::main)
      .when([this] { return outcome().can_read_stale; },
            [this] {
              return quorum().consistent() ? texts::no_read_can_miss : texts::too_few_for_two_sets;
            });
  const auto has_delayed_writes = [this] {
    return store_.late() > 0 && (store_.last_write()->over || store_.last_write()->is_held);
  };
  controls_.button("let-them-arrive", texts::let_arrive, MarkKind::write, [this] { let_arrive(); })
      .shown(Shown::never)
      .when(has_delayed_writes, texts::nothing_in_flight);
  controls_
      .button("simulate-worst-read", texts::simulate_worst_read, MarkKind::read,
              [this] { read_worst_case(); })
      .shown(Shown::never);
}

void QuorumCalculator::declare_requests_by_hand() {
  controls_.button("send-write", texts::send_write, MarkKind::write, [this] { write(none_quick); })
      .shown(Shown::never);
  for (int node = 0; node < most_replicas; ++node) {
    const auto can_deliver = [this, node] {
      if (store_.last_write()) return store_.waiting_for(node).has_value();
      return node < quorum().n && store_.up(node);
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
      if (!store_.up(node)) return texts::cannot_ask;
      const std::vector<int>& picked = journal_.picked;
      return std::count(picked.begin(), picked.end(), node) > 0 ? texts::already_picked : Text{};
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

void QuorumCalculator::declare_crashes() {
  for (int node = 0; node < most_replicas; ++node) {
    controls_
        .toggle(
            phrase({node_id(node), "-down"}),
            fill(texts::node_is_down, {{"node", node_name(node)}}),
            [this, node] { return !store_.up(node); },
            [this, node](bool is_down) { set_down(node, is_down); })
        .in_scene(MarkKind::cut, MarkKind::heal)
        .when([this, node] { return node < quorum().n; }, texts::no_such_node);
  }
}

void QuorumCalculator::fit_quorums() {
  auto& [n, w, r] = settings_.quorum;
  w = std::min(w, n);
  r = std::min(r, n);
}

void QuorumCalculator::forget_picks() {
  journal_.rejection.reset();
  journal_.picked.clear();
}

// The replicas keep their data.
void QuorumCalculator::change_quorum() {
  forget_picks();
  if (has_begun()) note_event(Event::quorum_change);
  store_.forget_read();
}

void QuorumCalculator::reset_scene() {
  forget_picks();
  journal_.last_version_read = 1;
  journal_.sales.clear();
  if (has_begun()) note_event(Event::resize);
  catch_up();
  journal_.has_discarded_state |= store_.latest() > 1 || std::ssize(store_.live()) < store_.size();
  store_.start_over(quorum().n);
  // Crashes that a URL parameter sets before the run starts stay, and so do those that a goal asks for.
  const int first = goal() == Goal::survive ? quorum().n : 0;
  for (int node = first; node < most_replicas && has_begun(); ++node) store_.set_up(node, true);
  note_store({.origin = -ahead_});
  record_.end_all(Delivery::lost, now());
}

// The second and third goals start from quorums that can't meet them.
void QuorumCalculator::enter_goal() {
  if (goal() == Goal::none) {
    note_event(Event::none);
    return;
  }
  if (goal() == Goal::old_price) settings_.quorum = {5, 3, 3};
  if (goal() == Goal::survive) settings_.quorum = {4, 3, 2};
  for (int node = 0; node < most_replicas; ++node) store_.set_up(node, true);
  reset_scene();
  if (goal() == Goal::old_price) {
    write(quorum().w);
    finish_request();
  }
  note_event(Event::goal_start);
}

void QuorumCalculator::set_down(int node, bool is_down) {
  journal_.has_crashed_replica |= is_down;
  store_.set_up(node, !is_down);
  std::erase(journal_.picked, node);
  if (has_begun()) note_event(Event::crash_or_restart, node);
}

void QuorumCalculator::begin_request() {
  finish_request();
  note_event(Event::request);
  forget_picks();
}

// Returns false if it rejected the read instead, because too few replicas are up.
bool QuorumCalculator::try_to_read() {
  begin_request();
  if (std::ssize(store_.live()) >= quorum().r) return true;
  journal_.rejection = Rejection{quorum().r};
  record_.mark(now(), MarkKind::lost, "read-refused",
               fill(texts::read_refused_mark,
                    {{"up", store_.live().size()}, {"n", quorum().n}, {"needed", quorum().r}}),
               clients_lane);
  return false;
}

void QuorumCalculator::clear_previous_write() {
  if (store_.late() > 0) {
    store_.let_arrive();
    finish_request();
  }
  journal_.sales.clear();
}

// See Store::write().
void QuorumCalculator::write(int quick_count) {
  begin_request();
  clear_previous_write();
  store_.write(quorum().w, quick_count);
  sync_clocks({.origin = -ahead_});
}

// Before the first write, this sends one.
void QuorumCalculator::deliver(int node) {
  if (!store_.last_write()) write(none_quick);
  if (!store_.waiting_for(node)) return;
  if (store_.last_read() || store_.read_follows()) finish_request();
  catch_up();
  store_.release(node, store_.now());
  note_event(Event::delivery, node);
  sync_clocks({.origin = -ahead_});
}

void QuorumCalculator::ask(int node) {
  std::vector<int> picked = journal_.picked;
  picked.push_back(node);
  const bool is_complete = std::ssize(picked) == quorum().r;
  // Choosing a replica doesn't hurry a write along, but the read does.
  const bool can_wait = !is_complete && !store_.last_read() && !store_.read_follows() &&
                        std::ssize(store_.live()) >= quorum().r;
  if (!can_wait && !try_to_read()) return;
  store_.forget_read();
  journal_.rejection.reset();
  note_event(Event::request);
  if (!is_complete) {
    journal_.picked = std::move(picked);
    return;
  }
  store_.read_from(picked);
  sync_clocks({.origin = -ahead_});
}

void QuorumCalculator::read() {
  if (!try_to_read()) return;
  store_.read(quorum().r);
  sync_clocks({.origin = -ahead_});
}

void QuorumCalculator::read_worst_case() {
  if (!try_to_read()) return;
  store_.read_oldest(quorum().r);
  sync_clocks({.origin = -ahead_});
}

// If too few replicas lack the last write, this sends a new one first.
void QuorumCalculator::read_stale() {
  begin_request();
  if (std::ssize(store_.missed()) >= quorum().r) {
    store_.read_past(quorum().r);
  } else {
    clear_previous_write();
    store_.write_and_read_past(quorum().w, quorum().r);
  }
  sync_clocks({.origin = -ahead_});
}

void QuorumCalculator::let_arrive() {
  finish_request();
  note_event(Event::delivery);
  store_.let_arrive();
  sync_clocks({.origin = now() - store_now()});
  for (const auto& copy : store_.in_flight()) {
    record_.postpone(static_cast<MessageNumber>(copy.id), Microseconds{copy.arrives_at} - ahead_);
  }
}

// Completes the current request instantly.
void QuorumCalculator::finish_request() {
  catch_up();
  store_.finish();
  sync_clocks({.origin = now(), .slow_motion = 0});
}

void QuorumCalculator::sync_clocks(const RunMapping& run) {
  ahead_ = store_now() - now();
  note_store(run);
}

Milliseconds QuorumCalculator::busy_for() const {
  return std::max<Milliseconds>(0ms,
                                ceil_milliseconds(Microseconds{store_.end()} - ahead_) - now());
}

void QuorumCalculator::simulate(Milliseconds time) {
  store_.run((now() + time + ahead_).count());
  note_store({.origin = -ahead_});
}

void QuorumCalculator::note_event(Event event, int node) {
  journal_.last_event = event;
  journal_.last_node = node;
}

// Copies the store's messages and results into the run's record.
void QuorumCalculator::note_store(const RunMapping& run) {
  record_trace(record_, run, store_.take_trace(), [](auto node) {
    return node == most_replicas ? clients_lane : static_cast<int>(node) + 1;
  });
  const Microseconds now = store_now() - ahead_;
  for (const auto& message : store_.in_flight()) {
    const auto number = static_cast<MessageNumber>(message.id);
    const Message* noted = record_.find(number);
    if (!noted || !store_.is_late(message)) continue;
    record_.postpone(number, std::max(noted->sent + least_late, 2 * now - noted->sent));
  }
  for (const Store::News& news : store_.take_news()) {
    const Milliseconds at = ceil_milliseconds(run.at(news.at));
    if (news.request) {
      note_result(*news.request, at);
    } else {
      record_.mark(at, MarkKind::write, "copies-arrived",
                   fill(texts::copies_arrived, {{"price", price_of(store_.latest())}}),
                   clients_lane);
    }
  }
}

void QuorumCalculator::note_result(const Request& request, Milliseconds at) {
  const auto mark = [&](MarkKind kind, const char* id, Text words) {
    record_.mark(at, kind, id, describe_with(words, request, request.answered), clients_lane);
  };
  note_event(Event::request);
  if (request.is_write && request.succeeded)
    return mark(MarkKind::settled, "write-acknowledged", texts::write_acknowledged);
  if (request.is_write) return mark(MarkKind::lost, "write-failed", texts::write_failed_mark);
  if (!request.succeeded) return mark(MarkKind::lost, "read-failed", texts::read_failed_mark);

  std::vector<Sale>& sales = journal_.sales;
  const Sale sale{.customer = journal_.customers++,
                  .version = request.version,
                  .is_stale = request.stale(),
                  .is_unacknowledged = request.unacknowledged(),
                  .earlier_version = std::exchange(journal_.last_version_read, request.version)};
  if (sales.size() == 2) sales.erase(sales.begin());
  sales.push_back(sale);
  if (sale.is_stale) return mark(MarkKind::conflict, "stale-read", texts::read_stale);
  mark(MarkKind::settled, "fresh-read", texts::read_fresh);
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
  const auto& all = record_.messages();
  const bool twice =
      fault == Fault::duplicate &&
      (message.copy_of || std::any_of(all.begin(), all.end(), [&](const auto& other) {
         return other.copy_of == message.number;
       }));
  if (!twice) return std::nullopt;
  return fill(texts::two_are_enough, {{"number", message.number}});
}

void QuorumCalculator::inject_fault(const Message& message, Fault fault) {
  catch_up();
  const int replica = message.to - 1;  // the first lane is the clients'
  const auto waiting = store_.waiting_for(replica);
  if (fault == Fault::drop && waiting && waiting->id == message.number)
    note_event(Event::drop, replica);
  microsims::inject_fault(store_, message.number, fault, fault_delays);
  note_store({.origin = -ahead_});
}

}  // namespace microsims::quorum_sim
