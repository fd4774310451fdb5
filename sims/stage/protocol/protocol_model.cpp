#include "stage/protocol/protocol_model.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace microsims {

using distributed::simulation::never;

void ProtocolModelBase::begin() {
  pace_.set(false, now(), protocol_now());
  caught_up_to_ = now();
  sent_by_kind_.clear();
  lost_count_ = 0;
  if (record_.clock().empty()) origin_ = protocol_now();
  pace_.write_clock(record_, origin_);
}

std::uint32_t ProtocolModelBase::sent() const {
  return std::accumulate(sent_by_kind_.begin(), sent_by_kind_.end(), 0u);
}

Milliseconds ProtocolModelBase::busy_for() const {
  const Time next = next_event_time();
  if (next == never) return 0ms;
  return std::max<Milliseconds>(1ms, to_run_time(next) - now());
}

void ProtocolModelBase::simulate(Milliseconds time) {
  caught_up_to_ = now() + time;
  simulating_ = true;
  const Microseconds until = caught_up_to_;
  for (Time next = next_event_time(); next != never && pace_.run_time(next) <= until;
       next = next_event_time()) {
    const Microseconds at = pace_.run_time(next);
    advance_protocol_to(next);
    after_protocol_step(at);
  }
  advance_protocol_to(std::max(protocol_now(), pace_.protocol_time(until)));
  simulating_ = false;
}

void ProtocolModelBase::act(Callback<void()> action) {
  if (simulating_) return action();  // called from an event handler; simulate() records the effects
  if (now() > caught_up_to_ && !record_.clock().empty()) {
    // The protocol was idle while run time passed, so freeze the displayed clock for that period.
    const double frozen_time = record_.displayed_time(in_milliseconds(caught_up_to_));
    const double rate = record_.clock().back().rate;
    record_.add_clock_segment({caught_up_to_, frozen_time, 0});
    record_.add_clock_segment({now(), frozen_time, rate});
  }
  pace_.add_idle_time(now() - caught_up_to_);
  caught_up_to_ = now();
  action();
  after_protocol_step(now());
}

void ProtocolModelBase::mark(MarkKind kind, std::string_view id, std::string words, int lane) {
  record_.mark(simulating_ ? to_run_time(protocol_now()) : now(), kind, id, std::move(words), lane);
}

void ProtocolModelBase::track_message(distributed::simulation::Happening what, Time at,
                                      const distributed::simulation::Flight& flight,
                                      std::uint8_t kind) {
  using distributed::simulation::Happening, distributed::simulation::Loss;
  if (what == Happening::sent) {
    if (kind >= sent_by_kind_.size()) sent_by_kind_.resize(kind + std::size_t{1});
    ++sent_by_kind_[kind];
  }
  lost_count_ += what == Happening::lost;
  const RunMapping mapping = pace_.run_mapping(first_message_number_);
  Message message{.number = mapping.number(flight.id),
                  .from = lane_of(flight.from, flight.to),
                  .to = lane_of(flight.to, flight.from),
                  .kind = kind};
  switch (what) {
    case Happening::sent:
    case Happening::duplicated:
      message.sent = mapping.at(flight.sent_at);
      message.due = mapping.at(flight.arrives_at);
      message.copy_of = flight.copy_of ? mapping.number(flight.copy_of) : 0;
      record_.send(message);
      break;
    case Happening::delayed:
      record_.postpone(message.number, mapping.at(flight.arrives_at));
      break;
    case Happening::arrived:
      record_.end(message.number, refused(message) ? Delivery::refused : Delivery::arrived,
                  mapping.at(at));
      break;
    case Happening::lost:
      record_.end(message.number, flight.loss == Loss::dropped ? Delivery::dropped : Delivery::lost,
                  mapping.at(at));
      break;
  }
}

void ProtocolModelBase::after_protocol_step(Microseconds at) {
  const bool is_fast_forward = should_fast_forward();
  if (is_fast_forward || pace_.is_fast_forward()) {
    pace_.set(is_fast_forward, at, protocol_now());
    pace_.write_clock(record_, origin_);
  }
  record_messages();
  record_new_events(ceil_milliseconds(at));
}

}  // namespace microsims
