#pragma once
// One order at a time through core's Checkout. Each order starts with an empty database, so that the
// scene shows only what happened to that order.

#include "internal/retries/checkout.hpp"
#include "retries_and_idempotency/texts.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims::retries_sim {

namespace texts = retries_and_idempotency_texts;
namespace retries = distributed::retries;
using retries::Attempt;
using retries::Checkout;
using retries::Dedupe;
using retries::Lose;
using retries::Operation;
using retries::Write;
using Status = retries::Order::Status;

/// What the order needs from the stock server, which only takes part if there is an item.
enum class Item : std::uint8_t { none, in_stock, sold_out };

/// The main thing to learn from an order.
enum class Outcome : std::uint8_t {
  none,           ///< the order is not over, and nothing has run twice
  double_charge,  ///< without keys
  key_lost,       ///< a double charge in spite of keys, because of a crash
  overlapped,     ///< a double charge in spite of keys, because they aren't unique
  repeated_step,  ///< a reservation or a refund took effect more than once
  unknown,
  refunded,
  rolled_back,
  replayed,
  locked_out,  ///< a repeat arrived during the first write, and the key's lock stopped it
  paid
};

/// What the learner did last in this order.
enum class Move : std::uint8_t { none, deliver_or_drop, delay, crash };

class Retries : public ProtocolModelOf<Retries, Checkout> {
 public:
  static constexpr int price = 20;

  explicit Retries(std::uint64_t seed);

  const Checkout& checkout() const { return protocol_; }
  Dedupe dedupe() const { return dedupe_; }
  Item item() const { return item_; }
  /// Empty before the first order.
  std::optional<Status> status() const;
  /// Whether the client has its answer or has given up.
  bool is_over() const { return status() && status() != Status::waiting; }
  Outcome outcome() const;
  /// Whether this write and an earlier one have both committed the same operation.
  bool is_repeat(const Write& write) const;
  /// Whether this attempt's request reached the server while an earlier one held its key's lock.
  bool is_locked_out(retries::AttemptId attempt) const;
  /// What an operation adds to the card's total, in dollars.
  static int amount_of(Operation operation) {
    return operation == Operation::charge ? price : operation == Operation::refund ? -price : 0;
  }
  int count(Operation operation) const { return protocol_.count(0, operation); }
  /// The charges minus the refunds, in dollars.
  int total() const { return price * (count(Operation::charge) - count(Operation::refund)); }
  /// Whether the card has been overcharged or refunded too much. A refund should leave $0.
  bool is_total_wrong() const;
  /// Whether the payment server has a write in this state.
  bool has_write(Write::Progress progress) const;
  /// Whether the client is waiting for a reply that will never come.
  bool awaits_timeout() const;
  bool has_unique_key() const { return has_unique_key_; }
  /// In an order made by hand, time stops halfway through each message until the learner decides its
  /// fate. This is that message, or null.
  const Message* waiting_message() const;
  /// Whether time has stopped in the middle of the server's write instead.
  bool is_write_paused() const;
  /// How far a message in an order made by hand has come, from 0 to 1.
  std::optional<float> share_by_hand(const Message& message) const;
  /// The record of one of the protocol's messages, or null.
  const Message* message(retries::MessageId id) const;
  /// The idempotency key for one of this order's operations, such as "a7f3".
  std::string key(Operation operation) const;
  Move last_move() const { return last_move_; }
  /// The message that the learner last delivered, dropped or delayed, or null.
  const Message* last_decided() const {
    return last_decided_ == 0 ? nullptr : message(last_decided_);
  }
  bool follows_unfinished_order() const { return follows_unfinished_order_; }
  /// Whether the payment server has crashed and restarted during this order.
  bool has_restarted() const { return has_restarted_; }
  bool is_server_up() const { return protocol_.up(retries::payment_server); }
  static std::string dollars(int amount);

  /// The experiment's settings, in percent.
  int loss_rate() const { return loss_rate_; }
  int crash_rate() const { return crash_rate_; }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  double time_scale() const override;

 protected:
  void declare() override;
  void reset_scene() override { start_over(); }
  Time next_event_time() const override;
  void record_new_events(Milliseconds at) override;

 private:
  void declare_moves_by_hand();
  void start_over();
  void start_order();
  void start_order_by_hand();
  /// Applies the fault, if any, to the waiting message, and restarts the clock.
  void decide(std::optional<Fault> fault);
  /// Delivers the waiting request, and schedules a crash for the middle of its write.
  void deliver_and_crash();
  void crash_if_due();
  /// Notes where time must stop for the messages and writes that have just begun.
  void add_stops();
  void record_event(const retries::Event& event);
  void record_write(const Attempt& attempt);

  distributed::Generator rng_;
  Dedupe dedupe_ = Dedupe::none;
  Item item_ = Item::none;
  int orders_ = 0;
  bool follows_unfinished_order_ = false;
  bool has_restarted_ = false;
  bool has_unique_key_ = true;
  bool crashed_before_second_charge_ = false;
  Move last_move_ = Move::none;
  retries::MessageId last_decided_ = 0;
  struct Stop {
    Time at = 0;
    retries::MessageId message = 0;  // 0 for the server's write
    bool is_passed = false;
  };
  /// The earliest stop that the learner has yet to pass, or null.
  const Stop* next_stop() const;
  const Stop* stop_for(retries::MessageId message) const;
  std::vector<Stop> stops_;
  Time crash_at_ = distributed::simulation::never;
  bool is_by_hand_ = false, pauses_write_ = false;
  int loss_rate_ = 10, crash_rate_ = 5;
};

}  // namespace microsims::retries_sim
