#include "checkout.hpp"

#include <algorithm>

#include "../../text/error.hpp"
#include "../invariant.hpp"
#include "../lists.hpp"

namespace distributed::retries {
namespace {

using simulation::milliseconds;

// A helper node that never crashes. Its timers restart the other nodes and drop messages. A timer
// token below `environment` is the node to restart. Any other token is `environment` plus the ID of
// the message to drop.
constexpr NodeId environment = 3;

}  // namespace

Checkout::Checkout(const Settings& settings, Generator rng)
    : Cluster({environment + 1, simulation::Latency::uniform(milliseconds(40), milliseconds(50))},
              rng),
      settings_(settings) {}

OrderId Checkout::pay(bool needs_item) {
  orders_.push_back({.needs_item = needs_item});
  writes_of_order_.emplace_back();
  send_request(orders_.size() - 1, Operation::charge, 1);
  return orders_.size() - 1;
}

void Checkout::crash(NodeId node, Time downtime) {
  if (node >= size()) throw_out_of_range("Checkout: there is no node ", node);
  if (!up(node)) return;
  network().crash(node);
  simulation_.cancel_timers(node);
  simulation_.set_timer(environment, downtime, node);
  for (Write& write : writes_) {
    if (write.progress != Write::Progress::running) continue;
    if (server_for(attempts_[write.attempt].operation) != node) continue;
    items_held_ -= holds_item(write) && !write.is_committed;
    write.progress = Write::Progress::interrupted;
    events_.push_back({Event::What::interrupted, write.attempt});
  }
}

void Checkout::restart(NodeId node) {
  if (up(node)) return;
  network().restart(node);
  simulation_.cancel_timer(environment, node);
  events_.push_back({Event::What::restarted});
  if (node != client) return;
  // The client may have missed replies while it was down.
  for (OrderId id = 0; id < orders_.size(); ++id) {
    if (orders_[id].status == Order::Status::waiting) time_out(id);
  }
}

int Checkout::count(OrderId order, Operation operation) const {
  int count = 0;
  if (order >= orders_.size()) return count;
  for (const std::size_t index : writes_of_order_[order]) {
    const Write& write = writes_[index];
    count +=
        attempts_[write.attempt].operation == operation && write.is_committed && !write.is_sold_out;
  }
  return count;
}

bool Checkout::holds_item(const Write& write) const {
  return attempts_[write.attempt].operation == Operation::reserve && !write.is_sold_out &&
         !write.is_rolled_back();
}

void Checkout::receive(NodeId /*from*/, NodeId to, const Message& message) {
  to == client ? receive_reply(message) : receive_request(message.attempt);
}

void Checkout::timer(NodeId node, std::uint64_t token) {
  if (node == client) {
    time_out(static_cast<OrderId>(token));
  } else if (node != environment) {
    finish(writes_[static_cast<std::size_t>(token)]);
  } else if (token < environment) {
    restart(static_cast<NodeId>(token));
  } else {
    lose_message(token - environment);
  }
}

// The client.

void Checkout::send_request(OrderId id, Operation operation, int number) {
  Order& order = orders_[id];
  order.status = Order::Status::waiting;
  order.step = operation;
  order.latest_attempt = attempts_.size();
  attempts_.push_back({.order = id, .operation = operation, .number = number, .sent_at = now()});
  if (!up(client)) return;
  attempts_.back().request = send(client, server_for(operation),
                                  {static_cast<Message::Kind>(operation), order.latest_attempt});
  simulation_.set_timer(client, timeout, id);
}

void Checkout::receive_reply(const Message& reply) {
  // A reply to any attempt at the current step will do, even after a timeout.
  const OrderId id = attempts_[reply.attempt].order;
  Order& order = orders_[id];
  if (order.status == Order::Status::paid || order.status == Order::Status::refunded) return;
  if (attempts_[reply.attempt].operation != order.step) return;
  simulation_.cancel_timer(client, id);
  if (order.step == Operation::charge && order.needs_item) {
    send_request(id, Operation::reserve, 1);
  } else if (reply.kind == Message::Kind::sold_out) {
    send_request(id, Operation::refund, 1);
  } else {
    order.status = order.step == Operation::refund ? Order::Status::refunded : Order::Status::paid;
    events_.push_back({Event::What::ended, reply.attempt});
  }
}

void Checkout::time_out(OrderId id) {
  Order& order = orders_[id];
  Attempt& attempt = attempts_[order.latest_attempt];
  attempt.has_timed_out = true;
  events_.push_back({Event::What::timed_out, order.latest_attempt});
  if (settings_.retry) {
    send_request(id, order.step, attempt.number + 1);
  } else {
    order.status = Order::Status::unknown;
  }
}

// The servers.

void Checkout::receive_request(AttemptId id) {
  Attempt& attempt = attempts_[id];
  for (const std::size_t index : writes_of_order_[attempt.order]) {
    const Write& write = writes_[index];
    if (attempts_[write.attempt].operation != attempt.operation) continue;
    if (write.has_key) {
      attempt.was_replayed = true;
      events_.push_back({Event::What::replayed, id});
      return send_reply(id, write.is_sold_out);
    }
    // The key is locked in memory until it is stored, so a crash releases it.
    const bool is_locked = settings_.dedupe != Dedupe::none && settings_.has_unique_key;
    if (is_locked && write.progress == Write::Progress::running) return;
  }
  writes_.push_back({.attempt = id,
                     .is_sold_out = attempt.operation == Operation::reserve && items_left() <= 0,
                     .is_committed = settings_.dedupe != Dedupe::key_in_transaction});
  writes_of_order_[attempt.order].push_back(writes_.size() - 1);
  items_held_ += holds_item(writes_.back());
  events_.push_back({Event::What::wrote, id});
  simulation_.set_timer(server_for(attempt.operation), write_time, writes_.size() - 1);
}

void Checkout::finish(Write& write) {
  invariant(write.progress == Write::Progress::running, "only a running write finishes");
  write.progress = Write::Progress::finished;
  write.is_committed = true;
  write.has_key = settings_.dedupe != Dedupe::none;
  if constexpr (checks_invariants) {
    const Attempt& attempt = attempts_[write.attempt];
    invariant(settings_.dedupe != Dedupe::key_in_transaction || !settings_.has_unique_key ||
                  count(attempt.order, attempt.operation) <= 1,
              "a write that commits with a unique key takes effect at most once");
    invariant(items_left() >= std::min(settings_.stock, 0), "no item is reserved twice");
  }
  if (write.has_key) events_.push_back({Event::What::stored_key, write.attempt});
  send_reply(write.attempt, write.is_sold_out);
}

void Checkout::send_reply(AttemptId id, bool is_sold_out) {
  Attempt& attempt = attempts_[id];
  attempt.replies.push_back(send(server_for(attempt.operation), client,
                                 {is_sold_out ? Message::Kind::sold_out : Message::Kind::ok, id}));
}

// The network.

MessageId Checkout::send(NodeId from, NodeId to, const Message& message) {
  simulation_.send(from, to, message);
  if (settings_.lose == (from == client ? Lose::request : Lose::reply)) {
    settings_.lose = Lose::nothing;
    simulation_.set_timer(environment, milliseconds(24), environment + messages_sent());
  }
  return messages_sent();
}

void Checkout::lose_message(MessageId id) {
  if (drop(id) != simulation::Disturbance::done) return;
  for (AttemptId attempt = 0; attempt < attempts_.size(); ++attempt) {
    if (attempts_[attempt].request == id) events_.push_back({Event::What::lost_request, attempt});
    if (contains(attempts_[attempt].replies, id))
      events_.push_back({Event::What::lost_reply, attempt});
  }
}

}  // namespace distributed::retries
