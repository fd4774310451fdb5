#pragma once
// Two workers increment a counter in a store, and a lease is meant to make them take turns.
//
// A worker checks its lease, works for a moment and writes. If it pauses after the check, the lease
// expires, and its write undoes the other worker's. With fencing, the store refuses that write.
//
// Source: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapter 8.

#include <distributed/simulation/protocol_base.hpp>
#include <string>

using namespace distributed;
using namespace distributed::simulation;

struct Message {
  enum class Kind { acquire, grant, read, value, write, done };
  Kind kind = Kind::acquire;
  Time safe_until = 0;  // on the worker's clock; the others only pass it along
  int token = 0;
  int value = 0;
};

inline std::string describe(const Message& message) {
  const char* const kinds[] = {"acquire", "grant", "read", "value", "write", "done"};
  return phrase({kinds[static_cast<int>(message.kind)], ", token ", message.token, ", value ",
                 message.value});
}

struct Memory {
  Time leased_until = 0;  // at the lock server
  bool is_busy = false;   // at a worker
  Message write;          // at a worker
};

struct Disk {
  int token = 0;  // the last that the lock server has granted, or the lowest that the store accepts
  int counter = 0;  // at the store
};

enum class Fencing { off, on };

class Lease : public ProtocolBase<Lease, Message, Memory, Disk> {
 public:
  // Nodes 2 and 3, the clients, are the workers.
  static constexpr NodeId lock_server = 0;
  static constexpr NodeId store = 1;

  Lease(Fencing fencing, const Latency& latency, Generator rng)
      : ProtocolBase(2, 2, latency, rng), fencing_(fencing) {}

  void increment(NodeId worker) {
    if (!std::exchange(memory(worker).is_busy, true)) acquire(worker);
  }

  void receive(NodeId from, NodeId node, Message message) {
    switch (message.kind) {
      case Kind::acquire:
        return grant(from, message);
      case Kind::grant:
        message.kind = Kind::read;
        return send(node, store, message);
      case Kind::read:
      case Kind::write:
        return serve(from, message);
      case Kind::value:
        if (local_time(node) >= message.safe_until) return;
        memory(node).write = {Kind::write, 0, message.token, message.value + 1};
        return set_timer(node, milliseconds(10), work_timer);  // a pause can fall in here
      case Kind::done:
        memory(node).is_busy = false;
        return cancel_timer(node, retry_timer);
    }
  }

  void timer(NodeId worker, std::uint64_t token) {
    if (token == retry_timer) return acquire(worker);
    send(worker, store, memory(worker).write);
  }

  // The lock server has forgotten its last lease, which may still be running.
  void on_restart(NodeId server) { memory(server).leased_until = local_time(server) + term; }

  int increments = 0;  // that the store has accepted; only the test reads this

 private:
  using Kind = Message::Kind;
  enum Timer : std::uint64_t { retry_timer, work_timer };
  static constexpr Time term = milliseconds(100);
  static constexpr Time margin = milliseconds(30);  // covers the work, the network and the drift

  void acquire(NodeId worker) {
    send(worker, lock_server, {Kind::acquire, local_time(worker) + term - margin});
    set_timer(worker, term + margin, retry_timer);
  }

  void grant(NodeId worker, const Message& request) {
    if (local_time(lock_server) < memory(lock_server).leased_until) return;
    memory(lock_server).leased_until = local_time(lock_server) + term;
    const int token = ++write_disk(lock_server).token;
    sync(lock_server);  // or a restart could hand out the same token again
    send(lock_server, worker, {Kind::grant, request.safe_until, token});
  }

  void serve(NodeId worker, const Message& request) {
    if (fencing_ == Fencing::on && request.token < disk(store).token) return;
    const bool is_write = request.kind == Kind::write;
    // A read fences off older tokens. A write also uses up its own, so a duplicate is refused.
    Disk& state = write_disk(store);  // one write, so that a crash can't keep half of it
    state.token = is_write ? request.token + 1 : request.token;
    if (is_write) state.counter = request.value;
    sync(store);
    if (is_write) ++increments;
    const Kind reply = is_write ? Kind::done : Kind::value;
    send(store, worker, {reply, request.safe_until, request.token, disk(store).counter});
  }

  Fencing fencing_;
};
