#pragma once
// Registers on a few nodes with tunable consistency: the client chooses the level of each
// operation.
//
//   TunableStore store(network, 3, milliseconds(100), Generator{42});  // nodes 0-2, then clients
//   store.call({.client = 3, .node = 0, .kind = Operation::write, .service = Service::session});
//   store.advance_to(seconds(1));
//   store.history();                       // for the checkers of history/levels.hpp
//
//   strong     the node asks a majority for the newest write, and answers when a majority has it
//              (H. Attiya, A. Bar-Noy and D. Dolev, "Sharing Memory Robustly in Message-Passing
//              Systems", JACM 42(1), 1995)
//   session    the node answers once it has all writes that the client has made or read; all nodes
//              apply the client's writes in the order it made them
//   causal     like session, and nodes apply a write only after all that its client had seen
//   bounded    the node answers once it has all writes that are older than `staleness`
//   eventual   the node answers at once with what it has
//
// Histories of strong operations are linearizable. Session and causal histories are sequentially
// consistent on a single register. Across registers, a session may see an effect without its cause,
// such as a reply without the question. Conflicts are resolved by last write wins. Causal memory
// does not require that rule, and the rule can violate causal memory when a concurrent write loses
// even though it arrived later (A. Bouajjani et al., "On Verifying Causal Consistency", POPL 2017).
//
// All writes except strong ones are acknowledged immediately. They are sent to the other nodes
// after `lag`, and retried until they arrive. Of two writes to the same register, the higher
// timestamp wins everywhere. A timestamp is the current time, raised above any that the node has
// seen, with the node id as a tiebreaker (L. Lamport, "Time, Clocks, and the Ordering of Events in
// a Distributed System", CACM 21(7), 1978). The nodes' clocks agree, so the most recent write
// eventually wins.

#include <cstdint>
#include <vector>

#include "../history/operation.hpp"
#include "leaderless.hpp"

namespace distributed::replication {

enum class Service : std::uint8_t { strong, session, causal, eventual, bounded };

/// A client's call, and its result.
struct StoreCall {
  NodeId client = 0, node = 0;
  history::Operation::Kind kind = history::Operation::read;
  std::uint32_t key = 0;
  Service service = Service::eventual;
  Time staleness = 0;  ///< the bound for Service::bounded

  /// The number of the write that the call made or read, counted from 1; 0 for none.
  std::uint32_t write = 0;
  Time sent_at = 0, answered_at = simulation::never;

  bool answered() const { return answered_at != simulation::never; }
};

class TunableStore final : public simulation::Cluster<LeaderlessMessage> {
 public:
  /// `network` has the nodes first, then the clients. Nodes wait for `lag` before they send a write
  /// to the others. Throws std::invalid_argument unless there are 1 to 32 nodes.
  TunableStore(const simulation::Network& network, NodeId nodes, Time lag, Generator rng);

  Time lag = 0;

  /// Sends a call and returns its index in calls(). The client's previous call must have been
  /// answered, unless it is reading several registers at once (not checked).
  std::size_t call(StoreCall call);
  /// Whether the node would answer the call if it were cut off from all other nodes now. This runs
  /// on a copy of the store, so it changes nothing.
  bool answers_alone(const StoreCall& call) const;

  const std::vector<StoreCall>& calls() const { return calls_; }
  /// All calls as a history. Values are the numbers of writes, and clients are counted from 0.
  history::History history() const;

  NodeId nodes() const { return static_cast<NodeId>(nodes_.size()); }
  /// The write that a read of the node would return; 0 for none.
  std::uint32_t latest(NodeId node, std::uint32_t key = 0) const;
  /// Whether a write is still waiting at its node to be replicated.
  bool is_held_back(std::uint32_t write) const { return now() < writes_[write].sent_on_at; }
  /// Whether write `a` wins over write `b` to the same register.
  bool is_newer(std::uint32_t a, std::uint32_t b) const;
  /// agrees() says whether all nodes have all writes. settled() also requires that every call has
  /// been answered.
  bool agrees() const;
  bool settled() const;

  /// Cuts a node off from the other nodes (but not from clients), or restores its links if `cut` is
  /// false. On restoring, messages that did not arrive are sent again.
  void cut_off(NodeId node, bool cut);

  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const LeaderlessMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  struct Node {
    std::vector<std::uint32_t> has;      // writes, in the order applied
    std::vector<std::uint32_t> arrived;  // writes waiting for their dependencies
    Time clock = 0;
  };
  struct Write {
    std::uint32_t key = 0;
    Time clock = 0;
    NodeId origin = 0;
    Time made_at = simulation::never, sent_on_at = 0;
    std::vector<std::uint32_t> needs{};  // writes that must be applied before this one
    unsigned stored = 0;  // bitmask of the nodes that `origin` knows to have this write
  };
  // The progress of a call. Only strong calls use `newest`, `asked` and `holders`.
  struct Progress {
    enum Stage : std::uint8_t { sent, arrived, decided, served } stage = sent;
    std::uint32_t newest = 0;
    // Bitmasks of the nodes that have answered the query, and of those that have `newest`.
    unsigned asked = 0, holders = 0;
  };

  bool is_majority(unsigned nodes) const;
  bool has_all(NodeId node, const std::vector<std::uint32_t>& writes) const;
  bool is_ready(const StoreCall& call) const;
  void enter(std::size_t place, Progress::Stage stage);
  void send_for(std::size_t place);
  void spread(std::uint32_t write);
  void send_to_others(NodeId node, unsigned but, const LeaderlessMessage& message,
                      std::uint64_t timer);
  void serve(std::size_t place);
  void go_on(std::size_t place);
  void make(const StoreCall& call, std::uint32_t after);
  void take(NodeId node, std::uint32_t write);

  std::vector<Node> nodes_;
  std::vector<StoreCall> calls_;
  std::vector<Progress> progress_;                // indexed like calls_
  std::vector<Write> writes_;                     // index 0 stands for no write
  std::vector<std::vector<std::uint32_t>> seen_;  // the writes that each client has seen
};

}  // namespace distributed::replication
