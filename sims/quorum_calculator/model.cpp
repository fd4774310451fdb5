#include "quorum_calculator/model.hpp"

#include <algorithm>

#include "quorum_calculator/texts.hpp"

namespace microsims {
namespace {

namespace texts = quorum_calculator_texts;
using distributed::simulation::seconds;

constexpr FaultDelays delays{.delayed = seconds(2), .copied = seconds(0.3)};

// A delayed write has no arrival time, so its due time keeps moving to show it halfway there.
constexpr Microseconds least_late = 3s;

constexpr Named latencies[] = {{"lnkd-ssd", texts::ssd},
                               {"lnkd-disk", texts::disk},
                               {"ymmr", texts::slow_writes_model},
                               {"wan", texts::wan}};
constexpr Named quorum_kinds[] = {{"strict", texts::strict}, {"sloppy", texts::sloppy}};

bool contains(const std::vector<int>& nodes, int node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

}  // namespace

QuorumCalculator::QuorumCalculator(std::uint64_t seed)
    : store_(most_replicas, distributed::Generator{seed}) {
  store_.start_over(quorum_.n);
  declare();
}

void QuorumCalculator::declare() {
  const auto number_of = [this](const char* id, Text label, int& number) -> Control& {
    Control& slider = controls_.slider(id, label, number, {3, most_replicas, 1});
    slider.changed = [this] { change(quorum_.n, quorum_.w, quorum_.r); };
    return slider;
  };
  const auto up_to_n = [this] { return Range{1, static_cast<double>(quorum_.n), 1}; };
  number_of("n", texts::n, quorum_.n);
  number_of("w", texts::w, quorum_.w).range = up_to_n;
  number_of("r", texts::r, quorum_.r).range = up_to_n;
  controls_.button("simulate-write", texts::simulate_write, MarkKind::write, [this] { write(); });
  controls_.button("simulate-read", texts::simulate_read, MarkKind::read, [this] { read(); });
  Control& stale = controls_.button("simulate-stale-read", texts::simulate_stale_read,
                                    MarkKind::read, [this] { read_past(); });
  stale.when([this] { return can_read_past(); },
             [this] {
               return quorum_.consistent() ? texts::no_read_can_miss : texts::too_few_for_two_sets;
             });
  Control& arrive = controls_.button("let-them-arrive", texts::let_arrive, MarkKind::write,
                                     [this] { let_arrive(); });
  arrive.when(
      [this] {
        return store_.late() > 0 && (store_.last_write()->over || store_.last_write()->is_held);
      },
      texts::nothing_in_flight);
  arrive.place = ControlPlace::picture;
  Control& worst = controls_.button("simulate-worst-read", texts::simulate_worst_read,
                                    MarkKind::read, [this] { read_worst_case(); });
  worst.place = ControlPlace::parameter;
  declare_hands_on();
  declare_exploration();
}

void QuorumCalculator::declare_hands_on() {
  controls_.toggle("write-anyway", texts::write_anyway, writes_anyway_);
  controls_.button("send-write", texts::send_write, MarkKind::write, [this] { write_held(); })
      .place = ControlPlace::parameter;
  const std::size_t first = controls_.all().size();
  for (int i = 0; i < most_replicas; ++i) {
    controls_
        .button(phrase({"deliver-", i + 1}), fill(texts::deliver_to, {{"number", i + 1}}),
                MarkKind::write, [this, i] { deliver(i); })
        .when(
            [this, i] {
              return store_.last_write() ? store_.waiting_for(i).has_value()
                                         : i < quorum_.n && store_.up(i);
            },
            texts::nothing_to_deliver);
  }
  for (int i = 0; i < most_replicas; ++i) {
    controls_
        .button(phrase({"ask-", i + 1}), fill(texts::ask_replica, {{"number", i + 1}}),
                MarkKind::read, [this, i] { ask(i); })
        .when([this, i] { return i < quorum_.n && store_.up(i) && !contains(picked_, i); },
              [this, i] {
                return i >= quorum_.n ? texts::no_such_node
                       : store_.up(i) ? texts::already_picked
                                      : texts::cannot_ask;
              });
  }
  controls_.place(ControlPlace::picture, first);
}

void QuorumCalculator::declare_exploration() {
  controls_.explore();
  controls_.button("preset-one", texts::preset_one, [this] { change(quorum_.n, 1, 1); });
  controls_.button("preset-quorum", texts::preset_quorum,
                   [this] { change(quorum_.n, quorum_.n / 2 + 1, quorum_.n / 2 + 1); });
  controls_.button("preset-all", texts::preset_all, [this] { change(quorum_.n, quorum_.n, 1); });
  controls_.button("preset-dynamo", texts::preset_dynamo, [this] { change(3, 2, 1); });
  controls_.choice("latency", texts::latency, latency_, latencies);
  controls_.slider("node-availability", texts::node_availability, node_percent_, {50, 99.5, 0.5});
  controls_.choice("quorum-kind", texts::quorum_kind, quorum_kind_, quorum_kinds);
  for (int i = 0; i < most_replicas; ++i) {
    Control& down = controls_.toggle(
        phrase({node_id(i), "-down"}), fill(texts::node_is_down, {{"node", node_name(i)}}),
        [this, i] { return !store_.up(i); },
        [this, i](bool is_down) {
          store_.set_up(i, !is_down);
          std::erase(picked_, i);
          if (has_begun()) last_ = {Event::crash_or_restart, i};
        });
    down.mark = MarkKind::cut;
    down.mark_off = MarkKind::heal;
    down.when([this, i] { return i < quorum_.n; }, texts::no_such_node);
    down.place = ControlPlace::picture;
  }
}

// Changing N resets the cluster, while changing W or R keeps its data.
void QuorumCalculator::change(int n, int w, int r) {
  quorum_ = {n, std::min(w, n), std::min(r, n)};
  refused_.reset();
  picked_.clear();
  if (has_begun()) last_ = {n == store_.size() ? Event::quorum_change : Event::resize};
  if (n == store_.size()) return store_.forget_read();
  sales_.clear();
  catch_up();
  was_reset_ |= store_.latest() > 1;
  store_.start_over(n);
  // Nodes that a URL parameter takes down before the run starts stay down.
  for (int node = 0; node < most_replicas && has_begun(); ++node) store_.set_up(node, true);
  note({.origin = -ahead_});
  record_.end_all(Delivery::lost, now());
}

bool QuorumCalculator::is_rejected(bool is_write) const {
  return refused_ && refused_->is_write == is_write && up() < refused_->needed;
}

bool QuorumCalculator::has_failed(bool is_write) const {
  const auto& request = is_write ? store_.last_write() : store_.last_read();
  return is_rejected(is_write) || (request && request->over && !request->succeeded);
}

const Sale* QuorumCalculator::current_sale() const {
  const auto& read = store_.last_read();
  return read && read->succeeded && !has_failed(false) && !sales_.empty() ? &sales_.back()
                                                                          : nullptr;
}

bool QuorumCalculator::has_acknowledged(int node) const {
  return !is_rejected(true) && store_.last_write() && contains(store_.last_write()->answered, node);
}

bool QuorumCalculator::is_asked(int node) const {
  const auto& read = store_.last_read();
  return !is_rejected(false) && (contains(picked_, node) || (read && contains(read->asked, node)));
}

bool QuorumCalculator::has_answered(int node) const {
  return !is_rejected(false) && store_.last_read() && contains(store_.last_read()->answered, node);
}

bool QuorumCalculator::must_meet() const {
  const int written = store_.waited_for() ? store_.waited_for() : quorum_.w;
  return written + quorum_.r > quorum_.n;
}

bool QuorumCalculator::needs_luck() const {
  return !must_meet() && (!store_.last_read() || store_.last_read()->by_luck);
}

bool QuorumCalculator::can_read_past() const {
  return !quorum_.consistent() && (std::ssize(store_.live()) >= quorum_.w + quorum_.r ||
                                   std::ssize(store_.missed()) >= quorum_.r);
}

// Completes the current request instantly.
void QuorumCalculator::finish() {
  catch_up();
  store_.finish();
  leap({.origin = now(), .slow_motion = 0});
}

void QuorumCalculator::leap(const RunMapping& run) {
  ahead_ = store_now() - now();
  note(run);
}

bool QuorumCalculator::enough(bool is_write, int needed) {
  finish();
  last_ = {Event::request};
  refused_.reset();
  picked_.clear();
  if (up() >= needed || (is_write && writes_anyway_)) return true;
  refused_ = Refused{is_write, up(), needed};
  note_rejection();
  return false;
}

void QuorumCalculator::write() {
  if (!enough(true, quorum_.w)) return;
  begin_write();
  store_.write(quorum_.w);
  leap({.origin = -ahead_});
}

void QuorumCalculator::begin_write() {
  if (store_.late() > 0) {
    store_.let_arrive();
    finish();
  }
  sales_.clear();
}

void QuorumCalculator::write_held() {
  if (!enough(true, quorum_.w)) return;
  begin_write();
  store_.write_held(quorum_.w);
  leap({.origin = -ahead_});
}

// Before the first write, this sends one.
void QuorumCalculator::deliver(int node) {
  if (!store_.last_write()) write_held();
  if (!store_.waiting_for(node)) return;
  if (store_.last_read() || store_.read_follows()) finish();
  catch_up();
  store_.release(node);
  last_ = {Event::delivery, node};
  leap({.origin = -ahead_});
}

void QuorumCalculator::ask(int node) {
  std::vector<int> picked = picked_;
  picked.push_back(node);
  const bool is_complete = static_cast<int>(picked.size()) == quorum_.r;
  // Choosing a replica doesn't hurry a write along, but the read does.
  const bool can_wait =
      !is_complete && !store_.last_read() && !store_.read_follows() && up() >= quorum_.r;
  if (!can_wait && !enough(false, quorum_.r)) return;
  store_.forget_read();
  refused_.reset();
  last_ = {Event::request};
  if (!is_complete) {
    picked_ = std::move(picked);
    return;
  }
  store_.read_from(picked);
  leap({.origin = -ahead_});
}

void QuorumCalculator::read() {
  if (!enough(false, quorum_.r)) return;
  store_.read(quorum_.r);
  leap({.origin = -ahead_});
}

void QuorumCalculator::read_worst_case() {
  if (!enough(false, quorum_.r)) return;
  store_.read_oldest(quorum_.r);
  leap({.origin = -ahead_});
}

void QuorumCalculator::read_past() {
  finish();
  last_ = {Event::request};
  refused_.reset();
  picked_.clear();
  if (static_cast<int>(store_.missed().size()) >= quorum_.r) {
    store_.read_past(quorum_.r);
  } else {
    begin_write();
    store_.write_and_read_past(quorum_.w, quorum_.r);
  }
  leap({.origin = -ahead_});
}

void QuorumCalculator::let_arrive() {
  finish();
  last_ = {Event::delivery};
  store_.let_arrive();
  leap({.origin = now() - store_now()});
  for (const auto& copy : store_.in_flight()) {
    record_.postpone(static_cast<MessageNumber>(copy.id), Microseconds{copy.arrives_at} - ahead_);
  }
}

Milliseconds QuorumCalculator::busy_for() const {
  return std::max<Milliseconds>(0ms,
                                ceil_milliseconds(Microseconds{store_.end()} - ahead_) - now());
}

void QuorumCalculator::simulate(Milliseconds time) {
  store_.run((now() + time + ahead_).count());
  note({.origin = -ahead_});
}

// Copies the store's messages and results into the run's record.
void QuorumCalculator::note(const RunMapping& run) {
  record_trace(record_, run, store_.take_trace(),
               [](auto node) { return node == most_replicas ? 0 : static_cast<int>(node) + 1; });
  const Microseconds now = store_now() - ahead_;
  for (const auto& message : store_.in_flight()) {
    const auto number = static_cast<MessageNumber>(message.id);
    const Message* noted = record_.find(number);
    if (!noted || !store_.is_late(message)) continue;
    record_.postpone(number, std::max(noted->sent + least_late, 2 * now - noted->sent));
  }
  for (const Store::News& news : store_.take_news()) {
    note(news, ceil_milliseconds(run.at(news.at)));
  }
}

std::vector<Lane> QuorumCalculator::lanes() const {
  // Nodes from before N was lowered keep their lanes, since their messages are still on record.
  int nodes = quorum_.n;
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
    last_ = {Event::drop, replica};
  microsims::inject_fault(store_, message.number, fault, delays);
  note({.origin = -ahead_});
}

}  // namespace microsims
