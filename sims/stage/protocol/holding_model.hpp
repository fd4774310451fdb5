#pragma once
// A protocol model whose messages can wait on their links until the learner delivers them.
//
//   bool should_hold(const Message& message) const override { return is_replication(message); }
//   controls_.button("deliver-2", "Deliver", [this] { deliver(leader_lane, replica_lane); });
//
// The protocol's timers would keep resending whatever is held, so the clock stops once nothing else is
// happening. Anything resent before that waits with the original, and is delivered with it.

#include <algorithm>
#include <optional>
#include <vector>

#include "stage/protocol/protocol_model.hpp"
#include "stage/texts.hpp"

namespace microsims {

template <typename M, typename Protocol>
class HoldingModelOf : public ProtocolModelOf<M, Protocol> {
  using Base = ProtocolModelOf<M, Protocol>;

 public:
  using Base::Base;

  bool is_holding() const { return is_holding_; }
  /// Whether the message is waiting or being delivered.
  bool is_held(const Message& message) const {
    return std::any_of(held_.begin(), held_.end(),
                       [&](const Held& held) { return held.number == message.number; });
  }
  bool can_deliver(int from, int to) const { return delivery_progress(from, to) == 0.f; }
  /// 0 while messages wait between these lanes, rising to 1 as they are delivered. Otherwise nullopt.
  std::optional<float> delivery_progress(int from, int to) const {
    std::optional<float> progress;
    for (const Held& held : held_) {
      if (held.from != from || held.to != to) continue;
      if (held.is_waiting()) return 0.f;
      const auto left = static_cast<float>(held.due - this->protocol_now());
      progress = std::max(0.01f, 1 - left / delivery_time);
    }
    return progress;
  }

  std::optional<std::string> why_fault_not_allowed(const Message& message, Fault) const override {
    if (!is_held(message)) return std::nullopt;
    return stage_texts::message_is_held;
  }

 protected:
  /// Whether a message that has just been sent should wait.
  virtual bool should_hold(const Message& message) const = 0;
  /// Whether something other than a message is in progress, which keeps the clock running.
  virtual bool is_working() const = 0;

  /// Applies to the messages sent from now on. Turning it off delivers those that are waiting.
  void set_holding(bool on) {
    is_holding_ = on;
    if (!on) deliver(nobody, nobody);
  }
  /// Delivers the messages that are waiting between these lanes, or all of them for `nobody`.
  void deliver(int from, int to) {
    this->act([&] {
      for (Held& held : held_) {
        if (!held.is_waiting() || (from != nobody && (held.from != from || held.to != to)))
          continue;
        held.due = this->protocol_now() + delivery_time;
        cluster().release(id_of(held.number), delivery_time);
      }
    });
  }

  /// Whether the clock has stopped for a delivery.
  bool waits_for_delivery() const {
    if (std::none_of(held_.begin(), held_.end(),
                     [](const Held& held) { return held.is_waiting(); }))
      return false;
    for (const auto& packet : Base::cluster_or_self(this->protocol_).in_flight()) {
      if (packet.arrives_at != distributed::simulation::never && !packet.lost()) return false;
    }
    return !is_working();
  }

  void record_messages() override {
    Base::record_messages();
    std::erase_if(held_, [this](const Held& held) {
      const Message* message = this->record_.find(held.number);
      if (message && message->is_in_flight()) return false;
      cluster().release(id_of(held.number));  // a lost message would otherwise stay in the queue
      return true;
    });
    const std::vector<Message>& messages = this->record_.messages();
    auto next = messages.end();
    while (next != messages.begin() && next[-1].number > last_seen_) --next;
    for (; next != messages.end(); ++next) {
      last_seen_ = next->number;
      if (!is_holding_ || !next->is_in_flight() || !should_hold(*next)) continue;
      cluster().hold(id_of(next->number));
      held_.push_back({next->number, next->from, next->to});
    }
  }

 private:
  static constexpr Time delivery_time = distributed::simulation::milliseconds(10);

  struct Held {
    MessageNumber number;
    int from, to;
    Time due = distributed::simulation::never;
    bool is_waiting() const { return due == distributed::simulation::never; }
  };

  auto& cluster() { return Base::cluster_or_self(this->protocol_); }
  distributed::simulation::MessageId id_of(MessageNumber number) const {
    return RunMapping{this->first_message_number_}.id(number);
  }

  std::vector<Held> held_;
  MessageNumber last_seen_ = 0;
  bool is_holding_ = false;
};

}  // namespace microsims
