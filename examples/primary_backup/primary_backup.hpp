#pragma once
// A register on a primary and a backup, with a planted bug. test.cpp finds it.
//
// The primary answers a request once the backup has acknowledged its state. A client whose request
// times out turns to the backup, which takes over and ignores the old primary from then on.

#include <distributed/history/models.hpp>
#include <distributed/history/recorder.hpp>
#include <distributed/simulation/protocol_base.hpp>
#include <set>
#include <string>

using namespace distributed;
using namespace distributed::simulation;
using Register = history::RegisterModel;

struct Message {
  enum class Kind { read, write, replicate, ack, reply };
  Kind kind = Kind::read;
  NodeId client = 0;
  std::size_t request = 0;
  std::int64_t value = 0;
  int version = 0;
};

inline std::string describe(const Message& message) {
  const char* const kinds[] = {"read", "write", "replicate", "ack", "reply"};
  std::string text = phrase({kinds[static_cast<int>(message.kind)], ", request ", message.request});
  if (message.kind != Message::Kind::read) append(text, {", value ", message.value});
  return text;
}

// The bug is Reads::local. A read changes nothing, so it seems safe to answer without the backup.
enum class Reads { local, confirmed };

class PrimaryBackup : public ProtocolBase<PrimaryBackup, Message> {
 public:
  // Nodes 0 and 1 are the servers, and nodes 2 and 3 are clients.
  PrimaryBackup(Reads reads, const Latency& latency, Generator rng)
      : ProtocolBase(2, 2, latency, rng), reads_(reads) {}

  void read(NodeId client) {
    request({Kind::read, client, history.call({Register::read}, client)});
  }
  void write(NodeId client, std::int64_t value) {
    request({Kind::write, client, history.call({Register::write, value}, client), value});
  }

  void timer(NodeId client, std::uint64_t /*request*/) { timed_out_.insert(client); }

  void receive(NodeId /*from*/, NodeId node, const Message& message) {
    switch (message.kind) {
      case Kind::read:
      case Kind::write:
        return serve(node, message);
      case Kind::replicate:
        return replicate(message);
      case Kind::ack:
        return reply(primary, message);
      case Kind::reply:
        history.answer(message.request, message.value);
        return cancel_timer(node, message.request);
    }
  }

  history::Recorder<Register> history;

 private:
  using Kind = Message::Kind;
  static constexpr NodeId primary = 0;
  static constexpr NodeId backup = 1;

  struct Replica {
    std::int64_t value = 0;
    int version = 0;
    std::set<std::size_t> served;  // so that a duplicated request isn't applied twice
  };

  void request(const Message& message) {
    send(message.client, timed_out_.contains(message.client) ? backup : primary, message);
    set_timer(message.client, milliseconds(50), message.request);
  }

  void serve(NodeId node, const Message& message) {
    Replica& replica = replicas_[node];
    if (!replica.served.insert(message.request).second) return;
    if (node == backup) has_failed_over_ = true;
    if (message.kind == Kind::write) {
      replica.value = message.value;
      ++replica.version;
    }
    const Message state{Kind::replicate, message.client, message.request, replica.value,
                        replica.version};
    const bool skips_backup = message.kind == Kind::read && reads_ == Reads::local;
    if (node == backup || skips_backup) return reply(node, state);
    send(primary, backup, state);
  }

  void replicate(Message state) {
    if (has_failed_over_) return;
    Replica& replica = replicas_[backup];
    if (state.version > replica.version) {
      replica.value = state.value;
      replica.version = state.version;
    }
    state.kind = Kind::ack;
    send(backup, primary, state);
  }

  void reply(NodeId node, Message state) {
    state.kind = Kind::reply;
    send(node, state.client, state);
  }

  Reads reads_;
  Replica replicas_[2];
  bool has_failed_over_ = false;  // known only to the backup
  std::set<NodeId> timed_out_;    // the clients that have given up on the primary
};
