#pragma once
// The base class of the replicated databases: nodes and clients on a simulated network, a record of
// every write and read, and their statistics. One driver works for all of them:
//
//   for (Database* database : {&single_leader, &multi_leader, &leaderless}) {
//     database->write(500);
//     database->advance_to(seconds(1));
//     database->figures()->latency_ms;       // how long the client of the last write waited
//     const std::uint32_t read = database->read();
//     database->advance_to(seconds(2));
//     database->result_of(read).stale();     // statistics.hpp defines "stale" and "lost"
//     database->statistics();
//   }
//
// A crash loses whatever the node was still replicating. A real message spends part of its latency in
// the sender's buffers, and no guarantee can rest on its having left them, so the model takes the worst
// case: messages in flight to other nodes are lost, while answers to clients still arrive.
//
// Senders retry until they get an answer. So that a run can end, they pause while the receiver is
// down or cut off, and resume as soon as it restarts or its link is restored.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "../random/generator.hpp"
#include "../simulation/cluster.hpp"
#include "statistics.hpp"
#include "write_record.hpp"

namespace distributed::replication {

/// Builds a network of `nodes` database nodes, followed by `clients` clients. `link` and `loss`
/// apply between nodes, and `client_link` and `client_loss` between a client and a node. Throws
/// std::invalid_argument unless both losses (probabilities that a message is lost) are 0 to 1.
simulation::Network network_with_clients(std::size_t nodes, const simulation::Latency& link,
                                         double loss, const simulation::Latency& client_link,
                                         double client_loss, std::size_t clients = 1);

/// What a message is for. A client sends `write` and gets `answer`, or sends `read` and gets
/// `reply`. Nodes send each other `data`, `ack` and `anti_entropy`. In Leaderless, the client
/// instead gets `ack` for a write and `answer` for a read, and sends `data` for read repair.
enum class DatabaseMessageKind : std::uint8_t {
  write,
  data,
  ack,
  answer,
  anti_entropy,
  read,
  reply
};

/// "write", "data", "ack", "answer", "anti-entropy", "read" or "reply".
std::string_view name_of(DatabaseMessageKind kind);

/// The interface of all replicated databases: single-leader, multi-leader and leaderless.
class Database {
 public:
  virtual ~Database() = default;

  // simulation/cluster.hpp explains these.
  virtual Time now() const = 0;
  virtual simulation::Network& network() = 0;
  virtual const simulation::Network& network() const = 0;
  virtual bool up(NodeId node) const = 0;
  virtual Time next_event() const = 0;
  virtual std::vector<simulation::Pulse<DatabaseMessageKind>> in_flight() const = 0;
  virtual std::uint64_t messages_sent() const = 0;
  virtual simulation::Disturbance drop(simulation::MessageId message) = 0;
  virtual simulation::Disturbance delay(simulation::MessageId message, Time by) = 0;
  virtual simulation::Disturbance duplicate(simulation::MessageId message, Time behind) = 0;
  virtual void record(bool on) = 0;
  virtual std::vector<simulation::TraceEvent<DatabaseMessageKind>> take_trace() = 0;

  virtual void advance_to(Time time) = 0;

  /// A node keeps its data through a crash. Both throw std::out_of_range unless node < size().
  virtual void crash(NodeId node) = 0;
  virtual void restart(NodeId node) = 0;

  /// Cuts the links between groups of nodes (see simulation::Network), but none of a client's.
  void partition(const std::vector<std::vector<NodeId>>& groups);
  void heal();

  /// The first client sends a write now. Returns its number; its record is writes()[number - 1].
  virtual std::uint32_t write(std::int64_t value) = 0;

  /// The first client sends a read now, to one random node that is up, or in Leaderless to a quorum.
  /// Returns its number, 1, 2, ...
  virtual std::uint32_t read() = 0;

  /// Throws std::out_of_range if no read has that number.
  const ReadResult& result_of(std::uint32_t read) const;

  /// Of all writes and reads so far.
  Statistics statistics() const;

  /// The number of database nodes, without clients.
  std::size_t size() const { return network().size() - clients_; }

  /// The network id of client `which`, counted from 0. Clients are numbered after the nodes.
  /// This and the functions below throw std::out_of_range if there is no such client or node.
  NodeId client(std::size_t which = 0) const;

  virtual Role role(NodeId node) const = 0;

  /// The number of the latest write that the node has; 0 for none.
  virtual std::uint32_t version(NodeId node) const = 0;

  /// The node's current value; 0 before the first write. In SingleLeader this is the last value
  /// received, which reads see only once it is applied (see visible_value()).
  virtual std::int64_t value(NodeId node) const = 0;

  /// Whether nothing is left to do until a call or a repair. Timers may still be set, but they will
  /// change nothing.
  virtual bool settled() const = 0;

  /// Whether the nodes that are up have the same writes.
  bool agrees() const;

  const std::vector<WriteRecord>& writes() const { return writes_; }

  /// Whether the node has received the last write, and that write has not been lost. Leaderless
  /// also requires that the client sent the write to this node.
  virtual bool acked(NodeId node) const;

  /// The number of nodes that are up.
  std::size_t live() const;

  /// The measured latency and staleness of the last write; empty before the first write.
  std::optional<Figures> figures() const;

  // Called by the engine.
  void links_restored();

 protected:
  /// Resumes what `from` has to send to `to`, which it can reach again. Either may be a client.
  virtual void reconnect(NodeId from, NodeId to) = 0;

  /// Calls reconnect() for the links of a node that has restarted.
  void reconnect_links_of(NodeId node);

  virtual bool have_same_writes(NodeId a, NodeId b) const = 0;

  /// Throws std::out_of_range unless it is a database node.
  void check_node(NodeId node) const;

  /// Adds and returns the record of a write that a client sends now.
  WriteRecord& begin_write(std::int64_t value);

  /// Records that the client received the write's acknowledgment. Duplicates are ignored.
  void tell_client(std::size_t write);

  virtual std::size_t read_count() const = 0;
  virtual const ReadResult& read_at(std::size_t index) const = 0;

  /// Whether the write's client had its acknowledgment before the read was sent, even at one instant.
  bool was_acknowledged_before(std::uint32_t write, std::uint32_t read) const {
    return first_read_after_[write - 1] <= read;
  }

  /// A random node that is up; node 0 if none is.
  NodeId random_live_node(Generator& rng) const;

  /// Whether both nodes are up, and messages get from each to the other.
  bool reachable(NodeId from, NodeId to) const;

  /// The mean one-way latency between two nodes; 0 from a node to itself.
  Time way(NodeId from, NodeId to) const;

  /// How many nodes a read asks.
  virtual std::size_t asked() const { return 1; }

  std::vector<WriteRecord> writes_;
  std::size_t clients_ = 1;

 private:
  // For each ordered pair, how often its two links had been cut when they were last seen intact.
  std::vector<std::uint32_t> cuts_seen_;
  // By write number - 1: the first read that is sent after its acknowledgment; SIZE_MAX before that.
  std::vector<std::size_t> first_read_after_;
};

template <class Message>
using Cluster = simulation::Cluster<Message, Database>;

}  // namespace distributed::replication
