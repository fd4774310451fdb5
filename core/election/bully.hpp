#pragma once
// The Bully algorithm: the highest-numbered process that responds becomes the coordinator (leader).
//
//   Bully bully(BullyOptions{}, Generator{42});
//   bully.crash(4);
//   bully.start_election(0);
//   bully.advance_to(seconds(1));
//   bully.coordinator(0);                      // 3
//   bully.messages().total();                  // 19 = 10 elections + 6 answers + 3 coordinators
//
//      0 -- election --> 1, 2, 3, 4      0 asks every higher process
//      0 <-- answer ---- 1, 2, 3         each live one answers and starts its own election
//      3 -- coordinator --> 0, 1, 2      3 gets no answer, so it wins and tells the lower ones
//
// BullyProcess (bully_process.hpp) decides what a process does next. A coordinator may send
// heartbeats to all lower processes, and a process that misses them starts an election. Bully does
// not require a majority, so each side of a network partition elects its own highest process. It
// also assumes that messages arrive within the answer timeout: if an old coordinator's announcement
// arrives after its successor's, the processes follow the old one.
//
// Source: H. Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on
// Computers C-31(1), 1982, in the form of the textbooks (M. van Steen and A. S. Tanenbaum,
// "Distributed Systems", section on election algorithms).

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "../random/generator.hpp"
#include "../simulation/cluster.hpp"
#include "bully_process.hpp"
#include "message.hpp"

namespace distributed::election {

struct BullyMessages {
  std::uint64_t election = 0;
  std::uint64_t answer = 0;
  std::uint64_t coordinator = 0;

  std::uint64_t total() const { return election + answer + coordinator; }
  friend bool operator==(const BullyMessages&, const BullyMessages&) = default;
};

/// The message counts of one fault-free election that `starter` begins, where `up` says which of
/// the n processes are up. The counts are exact if all messages have the same latency; otherwise
/// the highest process may cut the other processes' elections short. Every live process
/// p >= starter holds one election: it asks the n - 1 - p higher processes, and the live ones
/// answer. The highest live process, w, then notifies the w lower ones. If only the highest process
/// is down and the lowest starts, the total is n(n-1)/2 + (n-1)(n-2)/2 + n - 2. Throws
/// std::out_of_range if there is no process `starter`, and std::invalid_argument if it is down.
BullyMessages bully_messages(const std::vector<bool>& up, NodeId starter);

struct BullyOptions {
  std::size_t nodes = 5;
  simulation::Latency latency = simulation::Latency::constant(simulation::milliseconds(10));
  /// How long a process waits for answers before it declares itself coordinator. Unless this is
  /// longer than a round trip, several processes may do so.
  Time answer_timeout = simulation::milliseconds(50);
  /// The interval between a coordinator's heartbeats. If it is 0, none are sent, and the caller
  /// starts elections with start_election().
  Time heartbeat_interval = 0;
  /// How long a process waits for a heartbeat before it begins an election, uniform over [low,
  /// high).
  Time timeout_low = simulation::milliseconds(150);
  Time timeout_high = simulation::milliseconds(300);
};

class Bully : public simulation::Cluster<ElectionMessage> {
 public:
  /// All processes are up, and none leads. Throws std::invalid_argument unless nodes >= 1,
  /// answer_timeout > 0, heartbeat_interval >= 0 and 0 < timeout_low <= timeout_high.
  Bully(const BullyOptions& options, Generator rng);

  void advance_to(Time time) { simulation_.advance_to(time, *this); }
  std::size_t size() const { return nodes_.size(); }

  /// Makes the process start an election. No effect if it is down or is already holding one.
  void start_election(NodeId node);

  void crash(NodeId node);

  /// Restarts a crashed process, which immediately starts an election, as the algorithm requires.
  void restart(NodeId node);

  /// The coordinator that the process follows; none during an election.
  std::optional<NodeId> coordinator(NodeId node) const { return nodes_.at(node).coordinator; }

  bool holds_election(NodeId node) const { return nodes_.at(node).process.holds_election(); }

  /// deadline() is when the process stops waiting for a heartbeat, or simulation::never if it isn't
  /// waiting for one. waits_since() is when that wait began. set_timeout() restarts the wait so
  /// that it ends after `delay`, and has no effect if the process isn't waiting. Raft has the same
  /// functions.
  Time deadline(NodeId node) const { return nodes_.at(node).deadline; }
  Time waits_since(NodeId node) const { return nodes_.at(node).waits_since; }
  void set_timeout(NodeId node, Time delay);

  /// The processes that are up and believe that they are the coordinator.
  std::vector<NodeId> coordinators() const;

  /// Whether the processes that are up follow the same coordinator, or all follow none.
  bool agrees() const;

  /// Whether only heartbeats are left. If there are any, every process must also follow the highest
  /// one that it can hear.
  bool settled() const;

  /// The messages sent so far, without heartbeats.
  const BullyMessages& messages() const { return messages_; }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const ElectionMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  struct Node {
    BullyProcess process;
    std::optional<NodeId> coordinator;
    Time settled_at = 0;  // when it last learned which process leads
    Time deadline = simulation::never, waits_since = 0;
    std::uint64_t timer_set = 0;
  };

  void act(NodeId node, BullyProcess::Next next);
  void lead(NodeId node);
  void beat(NodeId node);
  void listen(NodeId node);
  void send(NodeId from, NodeId to, ElectionMessage::Kind kind, std::uint32_t round = 0);
  void set_timer(NodeId node, Time delay);
  void set_answer_timer(NodeId node);

  BullyOptions options_;
  std::vector<Node> nodes_;
  BullyMessages messages_;
};

}  // namespace distributed::election
