#pragma once
// A client that pays over an unreliable network, with timeouts, retries and idempotency keys.
//
//   Checkout checkout{{.dedupe = Dedupe::none, .lose = Lose::reply}, Generator{1}};
//   const OrderId order = checkout.pay();
//   checkout.advance_to(simulation::seconds(1));
//   checkout.count(order, Operation::charge);      // 2, because the retry was charged too
//
// A server handles a request in two steps, `write_time` apart, and can crash between them:
//
//                        first step                second step
//   none                 commit the write          reply
//   key                  commit the write          commit the key, and reply
//   key_in_transaction   write without committing  commit the write and the key, and reply
//
// The idempotency key of a request is its order and its operation. A server that finds the key
// repeats its earlier reply. It ignores a duplicate of a request that it is still working on,
// unless Settings::has_unique_key is off.
//
// An order for an item is a saga (H. Garcia-Molina and K. Salem, "Sagas", SIGMOD 1987): charge the
// card, reserve the item, and refund the charge if the item is sold out. The client keeps its
// orders on disk, so it can resume them after a crash.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "../../simulation/cluster.hpp"

namespace distributed::retries {

using simulation::MessageId;
using simulation::NodeId;
using simulation::Time;

/// Indices into Checkout::orders() and Checkout::attempts().
using OrderId = std::size_t;
using AttemptId = std::size_t;

inline constexpr NodeId client = 0, payment_server = 1, stock_server = 2;

enum class Operation : std::uint8_t { charge, reserve, refund };
enum class Dedupe : std::uint8_t { none, key, key_in_transaction };
enum class Lose : std::uint8_t { nothing, request, reply };

constexpr NodeId server_for(Operation operation) {
  return operation == Operation::reserve ? stock_server : payment_server;
}

struct Settings {
  Dedupe dedupe = Dedupe::none;
  bool retry = true;
  /// Drops the next message of this kind in flight. The setting then resets to `nothing`.
  Lose lose = Lose::nothing;
  int stock = 0;  ///< how many items can be reserved
  /// Without a unique constraint, two overlapping attempts both find no key, and both go ahead.
  bool has_unique_key = true;
};

/// An order, as the client knows it.
struct Order {
  /// `unknown` means that the client timed out and didn't retry.
  enum class Status : std::uint8_t { waiting, paid, refunded, unknown };
  bool needs_item = false;
  Status status = Status::waiting;
  Operation step = Operation::charge;
  AttemptId latest_attempt = 0;
};

/// One request from the client, and what became of it.
struct Attempt {
  OrderId order = 0;
  Operation operation = Operation::charge;
  /// 1 for the first attempt at this operation, 2 for the first retry, and so on.
  int number = 1;
  Time sent_at = 0;
  MessageId request = 0;             ///< 0 if the client was down
  std::vector<MessageId> replies{};  ///< more than one if the network duplicated the request
  bool has_timed_out = false;
  bool was_replayed = false;  ///< the server found the key and repeated its earlier reply
};

/// One execution of a request on a server.
struct Write {
  enum class Progress : std::uint8_t { running, finished, interrupted };
  AttemptId attempt = 0;
  bool is_sold_out = false;  ///< a reservation that failed, and so changed nothing
  bool is_committed = false;
  bool has_key = false;  ///< whether its idempotency key is committed
  Progress progress = Progress::running;

  bool is_rolled_back() const { return progress == Progress::interrupted && !is_committed; }
};

struct Event {
  enum class What : std::uint8_t {
    wrote,
    stored_key,
    replayed,
    interrupted,
    lost_request,  ///< this and `lost_reply` report only losses caused by Settings::lose
    lost_reply,
    timed_out,
    ended,  ///< the client has learned the order's outcome
    restarted
  };
  What what = What::wrote;
  AttemptId attempt = 0;  ///< not set for `restarted`
};

struct Message {
  /// The requests come first, in the order of Operation.
  enum class Kind : std::uint8_t { charge, reserve, refund, ok, sold_out };
  Kind kind = Kind::charge;
  AttemptId attempt = 0;
};

class Checkout : public simulation::Cluster<Message> {
 public:
  /// A message takes 40 to 50 ms, so an undisturbed attempt never times out.
  static constexpr Time write_time = simulation::milliseconds(50),
                        timeout = simulation::milliseconds(200);

  Checkout(const Settings& settings, Generator rng);

  /// Starts an order. Several can be in progress at once.
  OrderId pay(bool needs_item = false);
  /// Crashes a node, which restarts by itself after `downtime`. Does nothing if it is down already.
  void crash(NodeId node, Time downtime = simulation::never);
  void restart(NodeId node);
  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  /// The client and the two servers.
  static std::size_t size() { return stock_server + 1; }
  bool settled() const { return next_event() == simulation::never; }

  const Settings& settings() const { return settings_; }
  void set_retry(bool retry) { settings_.retry = retry; }
  void set_lose(Lose lose) { settings_.lose = lose; }

  const std::vector<Order>& orders() const { return orders_; }
  const std::vector<Attempt>& attempts() const { return attempts_; }
  const std::vector<Write>& writes() const { return writes_; }
  /// How many times an operation has taken effect for an order.
  int count(OrderId order, Operation operation) const;
  /// The items that are neither reserved nor held by an open transaction.
  int items_left() const { return settings_.stock - items_held_; }
  /// The events since the last call.
  std::vector<Event> take_events() { return std::exchange(events_, {}); }

 private:
  friend class simulation::Simulation<Message>;
  void receive(NodeId from, NodeId to, const Message& message);
  void timer(NodeId node, std::uint64_t token);

  void send_request(OrderId id, Operation operation, int number);
  void receive_reply(const Message& reply);
  void time_out(OrderId id);

  void receive_request(AttemptId id);
  bool holds_item(const Write& write) const;
  void finish(Write& write);
  void send_reply(AttemptId id, bool is_sold_out);

  MessageId send(NodeId from, NodeId to, const Message& message);
  void lose_message(MessageId id);

  Settings settings_;
  std::vector<Order> orders_;
  std::vector<Attempt> attempts_;
  std::vector<Write> writes_;
  std::vector<std::vector<std::size_t>> writes_of_order_;  // indices into writes_
  int items_held_ = 0;  // the number of writes for which holds_item() is true
  std::vector<Event> events_;
};

}  // namespace distributed::retries
