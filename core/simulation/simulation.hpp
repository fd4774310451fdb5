#pragma once
// The discrete-event engine: a clock that jumps from event to event, messages that travel over a
// network, timers.
//
//   struct Ping {                                      // a protocol's message
//     enum class Kind : std::uint8_t { ping, pong };   // reported by in_flight() and in traces
//     Kind kind = Kind::ping;
//   };
//
//   struct Protocol {
//     Simulation<Ping> simulation;
//     void receive(NodeId from, NodeId to, const Ping& message) {
//       if (message.kind == Ping::Kind::ping) simulation.send(to, from, {Ping::Kind::pong});
//     }
//     void timer(NodeId node, std::uint64_t token) {}
//   };
//
//   Protocol protocol{{Network(2, Latency::constant(milliseconds(10))), Generator{42}}};
//   protocol.simulation.send(0, 1, Ping{});                    // message 1
//   protocol.simulation.in_flight();                           // the messages not yet delivered
//   protocol.simulation.duplicate(1);                          // message 2 is a copy of it
//   protocol.simulation.advance_to(seconds(1), protocol);      // handles all events up to then
//
//         send                    receive
//   from ---o========= message =========o---> to       lost: on a cut link, by chance, because the
//         sent_at                 arrives_at           receiver is down, or dropped on purpose
//
// Messages can be traced (simulation/trace.hpp). All state is held by value, so a copy of a
// protocol continues exactly as the original would.

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "../random/generator.hpp"
#include "../text/error.hpp"
#include "event_queue.hpp"
#include "flight.hpp"
#include "network.hpp"
#include "time.hpp"
#include "trace.hpp"
#include "transcript.hpp"

namespace distributed::simulation {

template <typename Message>
class Simulation {
 public:
  using Kind = typename Message::Kind;

  Simulation(Network network, Generator rng) : network_(std::move(network)), rng_(rng) {}

  Time now() const { return now_; }
  Network& network() { return network_; }
  const Network& network() const { return network_; }
  Generator& chance() { return rng_; }

  /// How many messages have been sent, including lost ones and duplicates. This is also the id of
  /// the latest message.
  std::uint64_t sent() const { return sent_; }

  /// How many events have been handled, including those for lost messages.
  std::uint64_t handled() const { return handled_; }

  /// How many messages and timers are in the queue.
  std::size_t pending() const { return queue_.size(); }

  /// Sends a message now; a node that is down sends nothing.
  void send(NodeId from, NodeId to, Message message) {
    const bool is_connected = network_.connected(from, to);  // throws before anything has changed
    if (!network_.up(from)) return;
    notice_cuts();
    Flight flight;
    flight.id = ++sent_;
    flight.from = from;
    flight.to = to;
    flight.sent_at = now_;
    if (!is_connected) {
      flight.loss = Loss::cut;
      flight.lost_at = now_;
    } else if (network_.loses(from, to, rng_)) {
      flight.loss = Loss::chance;
    }
    flight.arrives_at = later(now_, network_.delay(from, to, rng_));
    if (flight.loss == Loss::chance) flight.lost_at = flight.arrives_at;
    Event event{std::move(message), flight, 0, network_.cuts(from, to)};
    note(What::sent, event);
    if (flight.loss == Loss::cut) trace_loss(event);
    queue_.push(flight.arrives_at, std::move(event));
  }

  /// Calls timer(node, token) after `delay` on the node's clock (a negative delay counts as 0),
  /// unless the node crashes first, is still down then, or the timer is canceled. With a delay of
  /// `never`, it never fires.
  void set_timer(NodeId node, Time delay, std::uint64_t token) {
    Flight flight;
    flight.to = node;
    queue_.push(timer_due(node, delay), Event{Message{}, flight, token, network_.crashes(node)});
  }

  /// When such a timer would be due, in true time.
  Time timer_due(NodeId node, Time delay) const {
    const NodeClock& clock = network_.clock(node);
    return clock.drift == 0 ? later(now_, delay) : clock.due(now_, delay);
  }

  /// Cancels any timers of the node that have this token.
  void cancel_timer(NodeId node, std::uint64_t token) {
    cancel([&](const Event& event) { return event.flight.to == node && event.token == token; });
  }
  /// Cancels all of the node's timers.
  void cancel_timers(NodeId node) {
    cancel([&](const Event& event) { return event.flight.to == node; });
  }

  /// Gives a node a clock of its own, which also applies to the timers that it has set. Throws
  /// std::logic_error once now() is past 0, because the clock would jump, and as NodeClock::check()
  /// does.
  void set_clock(NodeId node, const NodeClock& clock) {
    if (now_ > 0) throw_invalid_argument("Simulation: a clock can be set only at time 0");
    const NodeClock before = network_.clock(node);
    network_.set_clock(node, clock);
    for (auto& [at, event] : take_events()) {
      if (event.is_timer() && event.flight.to == node && at < end_of_time) {
        at = clock.due(0, before.read(at) - before.offset);
      }
      queue_.push(at, std::move(event));
    }
  }

  /// Stops a node between two events, as a long garbage collection does. Its clock runs on, and its
  /// messages and timers pile up until resume(). A crash loses them, but doesn't end the pause.
  void pause(NodeId node) { network_.set_paused(node, true); }

  /// Makes what has piled up due now, ahead of any other event. Returns how many events that is.
  std::size_t resume(NodeId node, Backlog order = Backlog::in_order) {
    network_.set_paused(node, false);
    std::vector<Scheduled> events = take_events();
    const auto backlog_end =
        std::stable_partition(events.begin(), events.end(), [&](const Scheduled& each) {
          return each.event.has_piled_up && each.event.flight.to == node;
        });
    if (order != Backlog::in_order) {
      std::stable_partition(events.begin(), backlog_end, [&](const Scheduled& each) {
        return each.event.is_timer() == (order == Backlog::timers_first);
      });
    }
    std::for_each(events.begin(), backlog_end, [&](Scheduled& each) { each.at = now_; });
    for (auto& [at, event] : events) queue_.push(at, std::move(event));
    return static_cast<std::size_t>(backlog_end - events.begin());
  }

  /// From now on, restoring any cut link is an event, which is due at once and calls the protocol's
  /// links_restored(). A protocol that stops retrying over a cut link resumes there.
  void watch_links() {
    watches_links_ = true;
    restores_seen_ = network_.restores();
  }

  /// Makes step() throw std::runtime_error after that many events at one instant, rather than loop
  /// forever. There is no limit by default.
  void limit_events_per_instant(std::uint32_t most) { most_events_per_instant_ = most; }

  /// When the next event is due; `never` if there is none.
  Time next_event() const { return has_restored_link() ? now_ : queue_.next_time(); }

  /// Moves the clock to the next event and handles it; false if there is none.
  template <typename Protocol>
  bool step(Protocol& protocol) {
    if constexpr (requires { protocol.links_restored(); }) {
      if (has_restored_link()) {
        restores_seen_ = network_.restores();
        protocol.links_restored();
        return true;
      }
    }
    if (queue_.next_time() == never) return false;
    events_this_instant_ = queue_.next_time() == now_ ? events_this_instant_ + 1 : 1;
    if (events_this_instant_ > most_events_per_instant_) {
      throw_runtime_error(
          "the clock stands still, because events keep causing others at once (see "
          "limit_events_per_instant(), or the harness's option most_events_per_pace)");
    }
    notice_cuts();
    now_ = queue_.next_time();
    ++handled_;
    Event event = queue_.pop();
    Flight& flight = event.flight;
    if (network_.paused(flight.to) && network_.up(flight.to) && !flight.lost()) {
      if (event.is_on_link()) event.epoch = network_.crashes(flight.to);
      event.has_piled_up = true;
      queue_.push(never, std::move(event));
    } else if (event.is_timer()) {
      if (fires(event)) {
        if (transcript_.is_on()) transcript_.add_timer(now_, flight.to, event.token);
        protocol.timer(flight.to, event.token);
      }
    } else if (flight.loss == Loss::none && is_received(event)) {
      note(What::arrived, event);
      protocol.receive(flight.from, flight.to, event.message);
    } else if (flight.loss == Loss::none) {
      lose(event, Loss::receiver_down);
    } else if (flight.loss == Loss::chance) {
      trace_loss(event);
    }
    return true;
  }

  /// Handles every event up to and including `time` and sets the clock to `time`. Does nothing if
  /// `time` is in the past. The clock never goes beyond `end_of_time`.
  template <typename Protocol>
  void advance_to(Time time, Protocol& protocol) {
    if (time > end_of_time) time = end_of_time;
    while (next_event() <= time && step(protocol)) {
    }
    if (time <= now_) return;
    notice_cuts();
    now_ = time;
  }

  /// All messages in flight, in the order sent. A lost one is listed until it would have arrived.
  /// One that has piled up at a paused node is listed too, but no fault on its link affects it.
  std::vector<Pulse<Kind>> in_flight() const {
    std::vector<Pulse<Kind>> pulses;
    queue_.for_each([&](Time, const Event& event) {
      if (event.is_timer()) return;
      pulses.push_back({event.flight, event.message.kind});
      if (event.has_piled_up) {
        if (!fires(event)) pulses.back().lose(now_, Loss::receiver_down);
      } else if (cut_off(event)) {
        pulses.back().lose(now_, Loss::cut);
      }
    });
    return pulses;
  }

  /// Calls visit(flight, kind) for each of those, in any order. It is faster than in_flight(), but
  /// a message whose link was cut at this instant may not be marked as lost yet.
  template <typename Visit>
  void visit_in_flight(Visit visit) const {
    queue_.contains([&](const Event& event) {
      if (!event.is_timer()) visit(event.flight, event.message.kind);
      return false;
    });
  }

  /// Whether no message is in flight.
  bool quiet() const {
    return !queue_.contains([](const Event& event) { return !event.is_timer(); });
  }

  /// Whether no message is due, and no timer that will fire. A timer that a crash has canceled stays
  /// in the queue, so next_event() alone would make a finished protocol look busy.
  bool idle() const {
    const auto is_pending = [this](const Event& event) {
      return !event.is_timer() || fires(event);
    };
    return !has_restored_link() && !queue_.contains_due(is_pending);
  }

  // Faults on a single message in flight. They draw no random numbers.

  /// Drops the message now.
  Disturbance drop(MessageId message) {
    const auto [event, found] = find(message);
    if (event) lose(*event, Loss::dropped);
    return found;
  }

  /// Loses all messages in flight from a node that has crashed to the nodes numbered below `among`,
  /// as if they had still been in its buffers.
  void lose_unsent(NodeId from, std::size_t among) {
    notice_cuts();
    queue_.change_each([&](Event& event) {
      const Flight& flight = event.flight;
      if (!event.is_on_link() || flight.lost()) return;
      if (flight.from == from && flight.to < among) lose(event, Loss::sender_down);
    });
  }

  /// Delays the message's arrival by `by`. A negative value counts as 0.
  Disturbance delay(MessageId message, Time by) {
    const auto [event, found] = find(message);
    if (!event) return found;
    Flight& flight = event->flight;
    flight.slow_down(now_, later(flight.arrives_at, by));
    queue_.move(event, flight.arrives_at);
    note(What::delayed, *event);
    return found;
  }

  /// Duplicates the message. The copy gets the next id, which sent() then returns, and arrives
  /// `behind` later than the original. A negative `behind` counts as 0. The copy of a held
  /// message is held too.
  Disturbance duplicate(MessageId message, Time behind = 0) {
    const auto [event, found] = find(message);
    if (!event) return found;
    Event copy = *event;
    Flight& flight = copy.flight;
    flight.id = ++sent_;
    flight.copy_of = message;
    if (behind > 0) flight.slow_down(now_, later(flight.arrives_at, behind));
    note(What::duplicated, copy);
    queue_.push(flight.arrives_at, std::move(copy));
    return found;
  }

  /// Keeps the message in flight until release(). Until then, its arrival time is `never`.
  Disturbance hold(MessageId message) {
    const auto [event, found] = find(message);
    if (event) queue_.move(event, event->flight.arrives_at = never);
    return found;
  }

  /// Schedules a held message to arrive at now() + `after`. Does nothing if the message isn't held.
  void release(MessageId message, Time after = 0) {
    notice_cuts();
    Event* const event = queue_.find([&](const Event& waiting) {
      return waiting.flight.id == message && waiting.flight.arrives_at == never;
    });
    if (!event) return;
    queue_.move(event, event->flight.arrives_at = later(now_, after));
    if (!event->flight.lost()) note(What::delayed, *event);
  }

  /// Lets the message arrive even if its link is cut from now on, as if it waited in a router that is
  /// already past the cut.
  Disturbance outlast_cuts(MessageId message) {
    const auto [event, found] = find(message);
    if (event) event->outlasts_cuts = true;
    return found;
  }

  /// Starts or stops tracing messages. Stopping keeps what was recorded.
  void record(bool on) {
    notice_cuts();
    records_ = on;
  }

  /// Returns the events recorded since the previous take_trace(), in order of time.
  std::vector<TraceEvent<Kind>> take_trace() {
    notice_cuts();
    return std::exchange(trace_, {});
  }

  /// The run in words, for people. It is off until you call start() on it.
  Transcript& transcript() {
    notice_cuts();
    return transcript_;
  }

 private:
  using What = typename TraceEvent<Kind>::What;

  struct Event {
    Message message;
    Flight flight;  // a timer uses only `to`
    std::uint64_t token;
    std::uint32_t epoch;        // the link's cut count while on it, or else the node's crash count
    bool has_piled_up = false;  // it came due while its node was paused
    bool outlasts_cuts = false;

    bool is_timer() const { return flight.id == 0; }
    bool is_on_link() const { return !is_timer() && !has_piled_up; }
  };

  struct Scheduled {
    Time at;
    Event event;
  };

  // Empties the queue. Pushing the events back in this order keeps the order of those that tie.
  std::vector<Scheduled> take_events() {
    std::vector<Scheduled> events;
    queue_.for_each([&](Time at, const Event& event) { events.push_back({at, event}); });
    queue_.clear();
    return events;
  }

  template <typename Matches>
  void cancel(Matches matches) {
    const auto is_meant = [&](const Event& event) { return event.is_timer() && matches(event); };
    while (const Event* const event = queue_.find(is_meant)) queue_.remove(event);
  }

  struct Found {
    Event* event;
    Disturbance disturbance;
  };

  static Time later(Time at, Time by) { return by > 0 ? (std::min)(at, never - by) + by : at; }

  void note(What what, const Event& event) {
    if (records_) trace_.push_back({what, now_, {event.flight, event.message.kind}});
    if (transcript_.is_on()) {
      transcript_.add_message(now_, what, event.flight, message_text(event.message));
    }
  }

  bool fires(const Event& timer) const {
    return network_.up(timer.flight.to) && network_.crashes(timer.flight.to) == timer.epoch;
  }

  // A message that has piled up is in the node's memory, so it is lost in a crash, as a timer is.
  bool is_received(const Event& message) const {
    return message.has_piled_up ? fires(message) : network_.up(message.flight.to);
  }

  bool has_restored_link() const { return watches_links_ && restores_seen_ != network_.restores(); }

  void lose(Event& event, Loss loss) {
    event.flight.lose(now_, loss);
    trace_loss(event);
  }

  void trace_loss(const Event& event) {
    lost_.add(event.flight.id);
    note(What::lost, event);
  }

  // Whether the link was cut while the message was in flight, and this has not been recorded yet.
  bool cut_off(const Event& event) const {
    const Flight& flight = event.flight;
    if (flight.lost() || event.outlasts_cuts) return false;
    return network_.cuts(flight.from, flight.to) != event.epoch;
  }

  // Callers may cut links through network() at any time. This marks the affected messages as lost
  // before the clock moves on, so that the trace shows each loss at the time of the cut.
  void notice_cuts() {
    if (cuts_seen_ == network_.cuts()) return;
    cuts_seen_ = network_.cuts();
    queue_.change_each([&](Event& event) {
      if (event.is_on_link() && cut_off(event)) lose(event, Loss::cut);
    });
  }

  Found find(MessageId message) {
    notice_cuts();
    if (message == 0 || message > sent_) return {nullptr, Disturbance::unknown};
    if (lost_.contains(message)) return {nullptr, Disturbance::lost};
    Event* const event =
        queue_.find([&](const Event& waiting) { return waiting.flight.id == message; });
    if (!event || event->has_piled_up) return {nullptr, Disturbance::arrived};
    if (event->flight.lost()) return {nullptr, Disturbance::lost};
    return {event, Disturbance::done};
  }

  Network network_;
  Generator rng_;
  EventQueue<Event> queue_;
  LostMessages lost_;
  std::vector<TraceEvent<Kind>> trace_;
  Transcript transcript_;
  Time now_ = 0;
  std::uint64_t sent_ = 0;
  std::uint64_t handled_ = 0;
  std::uint64_t cuts_seen_ = 0;
  std::uint64_t restores_seen_ = 0;
  std::uint32_t events_this_instant_ = 0;
  std::uint32_t most_events_per_instant_ = UINT32_MAX;
  bool records_ = false;
  bool watches_links_ = false;
};

}  // namespace distributed::simulation
