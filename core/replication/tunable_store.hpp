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
//
// Calls and their answers are retried too. Retries pause while the receiver is down or cut off. A node
// keeps its writes and its calls through a crash.

#include <cstdint>
#include <map>
#include <vector>

#include "../history/operation.hpp"
#include "leaderless.hpp"
#include "retries.hpp"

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

class TunableStore : public simulation::Cluster<LeaderlessMessage> {
 public:
  /// `network` has the nodes first, then the clients. Nodes wait for `lag` before they send a write
  /// to the others. Throws std::invalid_argument unless there are 1 to 32 nodes and lag >= 0.
  TunableStore(const simulation::Network& network, NodeId nodes, Time lag, Generator rng);

  Time lag = 0;

  /// Sends a call and returns its index in calls(). Calls of one client may overlap, but session
  /// guarantees cover only those that were answered before it sent this one. Throws
  /// std::out_of_range for an unknown client or node, and std::invalid_argument if `staleness` is
  /// negative.
  std::size_t call(StoreCall call);
  /// Whether the node would answer the call if it were cut off from all other nodes now. This runs
  /// on a copy of the store, so it changes nothing.
  bool answers_alone(const StoreCall& call) const;

  const std::vector<StoreCall>& calls() const { return calls_; }
  /// All calls as a history. Values are the numbers of writes, and clients are counted from 0.
  history::History history() const;

  /// The number of nodes, without clients.
  NodeId size() const { return static_cast<NodeId>(nodes_.size()); }
  /// The write that a read of the node would return; 0 for none.
  std::uint32_t latest(NodeId node, std::uint32_t key = 0) const;
  /// Whether a write is still waiting at its node to be replicated.
  bool is_held_back(std::uint32_t write) const { return now() < writes_.at(write).sent_on_at; }
  /// Whether write `a` wins over write `b` to the same register.
  bool is_newer(std::uint32_t a, std::uint32_t b) const;
  /// Whether nothing is left to do until a call or a repair.
  bool settled() const;
  /// Whether the nodes that are up have applied the same writes.
  bool agrees() const;
  /// Whether every node has applied every write in calls().
  bool converged() const;

  /// These three throw std::out_of_range unless node < size().
  void crash(NodeId node);
  void restart(NodeId node);
  /// Cuts a node off from the other nodes (but not from clients), or restores its links if `cut` is
  /// false. On restoring, messages that did not arrive are sent again.
  void cut_off(NodeId node, bool cut);

  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const LeaderlessMessage& message);
  void timer(NodeId node, std::uint64_t token);
  void links_restored() { resume(); }

 private:
  enum class Copy : std::uint8_t { missing, stored, applied };

  // A node's newest writes to one register; 0 for none. `applied` is never newer than `stored`.
  struct Register {
    std::uint32_t stored = 0;
    std::uint32_t applied = 0;
  };

  struct Node {
    std::vector<Copy> copies;  // by write number; may be shorter than writes_
    std::size_t applied = 0;   // how many of `copies` are
    std::map<std::uint32_t, Register> registers;
    std::vector<std::uint32_t> blocked;  // the stored writes, which wait for their dependencies
    std::vector<std::uint32_t> waiting;  // the calls that wait for writes, in ascending order
    Time clock = 0;                      // at least the timestamp of each applied write
  };

  // A list of writes that only grows.
  struct WriteList {
    std::vector<std::uint32_t> writes{};
    std::vector<std::size_t>
        applied{};  // for each node, the length of a prefix that it has applied
  };

  struct Write {
    std::uint32_t key = 0;
    Time clock = 0;  // 0 until it is made; no two writes share `clock` and `origin`
    NodeId origin = 0;
    Time made_at = simulation::never;
    Time sent_on_at = 0;
    bool is_unsent = false;  // its node has answered for it, and has yet to send it on
    // It is applied after the first `needs` writes of lists_[list].
    std::size_t list = 0;
    std::size_t needs = 0;
    unsigned stored = 0;  // bitmask of the nodes that `origin` knows to have this write
  };

  // The progress of a call, whose stage never goes back.
  struct Progress {
    enum Stage : std::uint8_t { sent, arrived, decided, served, answered } stage = sent;
    std::uint32_t write = 0;  // the write that it makes or has read
    // Only strong calls use the rest. The last two are bitmasks of the nodes that have answered the
    // query, and of those that have `newest`.
    std::uint32_t newest = 0;
    unsigned asked = 0;
    unsigned holders = 0;
  };

  // Indexes into lists_: all writes in order of making, and those a client has seen, or has made.
  static constexpr std::size_t all_made = 0;
  std::size_t seen_by(NodeId client) const { return 1 + 2 * std::size_t{client - size()}; }
  std::size_t made_by(NodeId client) const { return seen_by(client) + 1; }

  void check_node(NodeId node) const;
  bool is_majority(unsigned nodes) const;
  bool reachable(NodeId a, NodeId b) const;
  bool reaches_any_but(NodeId node, unsigned but) const;
  Register register_of(NodeId node, std::uint32_t key) const;
  bool has_applied(NodeId node, std::uint32_t write) const;
  std::size_t catch_up(std::size_t list, NodeId node);

  void receive_call(std::uint32_t place);
  void receive_answer(std::uint32_t place, std::uint32_t write);
  void receive_vote(NodeId from, const LeaderlessMessage& message);
  void enter(std::uint32_t place, Progress::Stage stage);
  bool should_resend(std::uint32_t place) const;
  void send_for(std::uint32_t place);
  bool should_spread(const Write& write) const;
  void spread(std::uint32_t write);
  void send_to_others(NodeId node, unsigned but, const LeaderlessMessage& message);
  void note_copy(std::uint32_t write, NodeId holder);
  void resume();
  bool serve_if_ready(std::uint32_t place);
  void serve_waiting(NodeId node);
  void go_on(std::uint32_t place);
  void make(std::uint32_t place, std::uint32_t after);
  void take(NodeId node, std::uint32_t write);

  std::vector<Node> nodes_;
  std::vector<StoreCall> calls_;    // the protocol reads only the requests, and records the results
  std::vector<Progress> progress_;  // indexed like calls_
  std::vector<Write> writes_;       // index 0 stands for no write
  std::vector<WriteList> lists_;
  // The unanswered calls, and the writes that some node may lack. Each to resend has a timer.
  Retries open_calls_;
  Retries spreading_;
};

}  // namespace distributed::replication
