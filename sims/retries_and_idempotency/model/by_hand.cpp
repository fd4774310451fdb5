// An order in which the learner is the network. The protocol's clock stops for each decision, so no
// timeout can expire while the learner thinks.

#include <algorithm>

#include "retries_and_idempotency/model/model.hpp"

namespace microsims::retries_sim {
namespace {

using distributed::simulation::milliseconds;

// A message takes at least twice as long, and a write five times.
constexpr Time into_message = milliseconds(20), into_write = milliseconds(10);
// A request that is held this long arrives just before its retry does.
constexpr FaultDelays hold_up{milliseconds(180), 0};

}  // namespace

void Retries::declare_moves_by_hand() {
  // With no order yet, a move starts one and applies to its first request.
  const auto is_request_waiting = [this] {
    const Message* waiting = waiting_message();
    return !status() || (waiting && waiting->from == int{retries::client});
  };
  controls_.button("deliver", texts::deliver, [this] { decide(std::nullopt); })
      .when([this] { return !status() || waiting_message() || is_write_paused(); },
            texts::nothing_waits)
      .shown(Shown::in_scene);
  controls_.button("discard", texts::discard, MarkKind::lost, [this] { decide(Fault::drop); })
      .when([this] { return !status() || waiting_message(); }, texts::nothing_waits)
      .shown(Shown::in_scene);
  controls_.button("hold", texts::hold, [this] { decide(Fault::delay); })
      .when(is_request_waiting, texts::no_request_waits)
      .shown(Shown::in_scene);
  controls_.toggle("pause-write", texts::pause_write, pauses_write_).shown(Shown::never);
  const auto can_reach_server = [this] {
    if (!is_server_up()) return false;
    const Message* waiting = waiting_message();
    return !status() || (waiting && waiting->to == int{retries::payment_server});
  };
  controls_.button("deliver-and-crash", texts::deliver_and_crash, [this] { deliver_and_crash(); })
      .when(can_reach_server, texts::nothing_to_crash)
      .shown(Shown::in_scene);
}

void Retries::start_order_by_hand() {
  start_order();
  is_by_hand_ = true;
  add_stops();
}

void Retries::deliver_and_crash() {
  if (!status()) start_order_by_hand();
  for (const auto& flight : protocol_.in_flight()) {
    if (flight.id == next_stop()->message) crash_at_ = flight.arrives_at + into_write;
  }
  decide(std::nullopt);
}

void Retries::decide(std::optional<Fault> fault) {
  if (!status()) start_order_by_hand();
  act([&] {
    Stop& stop = stops_[static_cast<std::size_t>(next_stop() - stops_.data())];
    stop.is_passed = true;
    last_move_ = fault == Fault::delay ? Move::delay : Move::deliver_or_drop;
    last_decided_ = stop.message;
    if (fault) microsims::inject_fault(protocol_, stop.message, *fault, hold_up);
  });
}

void Retries::add_stops() {
  if (!is_by_hand_) return;
  const auto add = [this](retries::MessageId message, Time after) {
    if (!stop_for(message)) stops_.push_back({protocol_.now() + after, message});
  };
  const auto in_flight = protocol_.in_flight();
  for (const auto& message : in_flight) add(message.id, into_message);
  if (pauses_write_ && has_write(Write::Progress::running)) add(0, into_write);
  // There is nothing to decide about a message that is gone, or a write that a crash has ended.
  for (Stop& stop : stops_) {
    stop.is_passed |=
        stop.message == 0
            ? !has_write(Write::Progress::running)
            : std::none_of(in_flight.begin(), in_flight.end(),
                           [&](const auto& message) { return message.id == stop.message; });
  }
}

const Retries::Stop* Retries::stop_for(retries::MessageId message) const {
  for (const Stop& stop : stops_) {
    if (stop.message == message) return &stop;
  }
  return nullptr;
}

const Retries::Stop* Retries::next_stop() const {
  const Stop* next = nullptr;
  for (const Stop& stop : stops_) {
    if (!stop.is_passed && (!next || stop.at < next->at)) next = &stop;
  }
  return next;
}

Time Retries::next_event_time() const {
  const Stop* stop = next_stop();
  const Time next = std::min(crash_at_, protocol_.next_event());
  if (!stop) return next;
  if (stop->at <= protocol_.now()) return distributed::simulation::never;
  return std::min(stop->at, next);
}

const Message* Retries::waiting_message() const {
  const Stop* stop = next_stop();
  return stop && stop->at <= protocol_.now() && stop->message != 0 ? message(stop->message)
                                                                   : nullptr;
}

bool Retries::is_write_paused() const {
  const Stop* stop = next_stop();
  return stop && stop->at <= protocol_.now() && stop->message == 0;
}

std::optional<float> Retries::share_by_hand(const Message& shown) const {
  for (const auto& flight : protocol_.in_flight()) {
    const Stop* stop = stop_for(flight.id);
    if (!stop || message(flight.id) != &shown) continue;
    const auto halves = [](Time time) { return 0.5f * static_cast<float>(time) / into_message; };
    const Time now = protocol_.now();
    if (now < stop->at) return 0.5f - halves(stop->at - now);
    // A delayed request stays halfway until the learner has decided about its retry.
    const Stop* next = next_stop();
    if (next && next->at < flight.arrives_at) return 0.5f;
    return std::max(0.5f, 1 - halves(flight.arrives_at - now));
  }
  return std::nullopt;
}

}  // namespace microsims::retries_sim
