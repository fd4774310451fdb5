#pragma once
// What the reader has chosen and what has happened, as plain values. The narrator, the view, the story's goals and
// state() read this, and work none of it out again.
//
// Nodes count from 0. Client 0 is Ann, and client 1 is Ben.

#include <array>
#include <limits>
#include <optional>
#include <utility>
#include <vector>

#include "replication/log_cluster.hpp"
#include "stage/text/text.hpp"

namespace microsims::split_brain {

using distributed::replication::Promotion;
using distributed::simulation::NodeId;
using Role = distributed::replication::LogCluster::Role;

constexpr NodeId max_nodes = 5;
constexpr std::size_t policy_count = 4;
constexpr std::int64_t initial_balance = 600;
constexpr std::int64_t balance_a = 500;
constexpr std::int64_t balance_b = 750;
/// The correct balance after both the withdrawal and the deposit.
constexpr std::int64_t balance_of_both = balance_a + balance_b - initial_balance;
constexpr double heartbeat_timeout = 10;  // seconds
constexpr double not_yet = std::numeric_limits<double>::infinity();

/// The ends of a link, the lower one first.
using NodePair = std::pair<NodeId, NodeId>;
std::vector<NodeId> nodes_up_to(NodeId count);
std::vector<NodePair> links_among(NodeId count);

enum class Goal { none, split, prevent, rivals };

/// In the last goal, Nodes 1 and 2 compete for the other three. Every link but these stays cut.
constexpr bool is_contested(NodePair link) {
  return link.first < 2 && link.second >= 2;
}

/// How Partition Network divides the nodes.
struct Sides {
  NodeId nodes = 3;
  std::array<bool, max_nodes> beside{true, false, false, false, true};  // on Node 1's side

  std::vector<NodeId> with_node_1() const;
  std::vector<NodeId> across() const;
  /// The links between the two sides.
  std::vector<NodePair> cuts() const;
  bool splits() const { return !across().empty(); }
  friend bool operator==(const Sides&, const Sides&) = default;
};

struct Settings {
  enum class Size { three, five };
  Promotion promotion = Promotion::timeout_only;
  Size size = Size::three;
  std::array<bool, max_nodes> beside = Sides{}.beside;
  std::int64_t manual_balance = initial_balance;
  /// After the reader cuts a link, its timeout waits until they start the timer. During a partition, each client
  /// writes only when asked, and only once. The puzzles and one step of the story are played this way.
  bool by_hand = false;

  NodeId nodes() const { return size == Size::three ? 3 : 5; }
  Sides sides() const { return {nodes(), beside}; }
};

enum class Phase : std::uint8_t { healthy, partitioned, elected, conflict, resolved };
enum class Resolution : std::uint8_t { none, last_write_wins, manual };
enum class Fate : std::uint8_t { unsent, under_way, confirmed, refused, unanswered };

/// Why a client sent a write.
enum class Cause : std::uint8_t {
  reader,     ///< the reader asked for it
  partition,  ///< it is one of the two that follow Partition Network
  retry       ///< one of those two failed, and the cluster has recovered since
};

/// How far the replicas without a leader have come.
enum class Election : std::uint8_t {
  none,      ///< there are none, or none that could win
  held,      ///< a timeout waits for the reader to start the timer
  counting,  ///< a timeout is running
  voting     ///< it has expired, and its node waits for votes, answers or a power cut
};

constexpr bool is_failure(Fate fate) {
  return fate == Fate::refused || fate == Fate::unanswered;
}

/// What a client adds to the balance.
constexpr std::int64_t change_by(int client) {
  return (client == 0 ? balance_a : balance_b) - initial_balance;
}

/// What has happened since the last move that found the cluster whole and done with its work. Each such move
/// opens a new journal, as a bank opens a new statement, so that a conflict counts only the writes since then.
struct Journal {
  std::int64_t opening_balance = initial_balance;
  std::size_t first_write = 0;  // the index in the cluster's writes() from which they count

  bool is_recovering =
      false;  // from a cut until one leader's nodes agree, or a conflict is resolved
  bool has_timed_out = false;       // some replica's timeout has expired
  bool has_ousted = false;          // a leader has stepped down or been fenced while a link was cut
  std::optional<NodeId> elected{};  // the latest winner of an election
  double elected_after = not_yet;   // the seconds on the timer when it won
  std::size_t most_leaders = 1;     // at any one time
  bool was_deposed = false;  // since that election, a leader with a majority has met a higher term
  bool has_fenced_majority = false;  // more than half of the nodes have been off at once
  Resolution resolution = Resolution::none;
};

struct ClientWrite {
  std::size_t index;  ///< in the cluster's writes()
  int client;
  Cause cause;
  Text name;  ///< "Write A" or "Retry A"
  NodeId at;
  std::int64_t balance;
  Fate fate;
  bool lost;  ///< acknowledged, but no longer reflected in the balance
  bool
      is_current;  ///< since it was sent, no link or role has changed, and the timer hasn't been started or run out
};

struct LogEntry {
  std::optional<int> client;  ///< none for the entry that resolves a conflict
  Text name;                  ///< of the client's write
  std::int64_t balance;
  Resolution resolution = Resolution::none;
  bool is_lost = false;
  bool is_committed = true;
};

struct NodeState {
  Role role = Role::replica;
  std::int64_t balance = initial_balance;  // as a read would return it, without uncommitted writes
  std::uint32_t term = 1;
  std::vector<LogEntry> log{};
  std::vector<NodeId> reaches{};   // over a working link; it also reaches itself
  std::optional<NodeId> leader{};  // itself if it leads, or else the one whose heartbeats it gets
  bool lacks_majority = false;     // and the policy requires one
  bool has_rolled_back = false;    // it logged a write, and then gave it up for a new leader's log
  std::optional<NodeId> fencer{};  // the node that is powering it off, or has done so

  bool is_up() const { return role != Role::down; }
  bool leads() const { return role == Role::leader; }
  bool is_leaderless() const { return is_up() && !leader; }
};

struct ClientState {
  NodeId target = 0;                   // the node that it is at, which may redirect it to a leader
  std::optional<ClientWrite> write{};  // its latest
  Fate fate = Fate::unsent;            // as far as it knows, which lags by the reply's latency
  bool is_lost = false;                // at least one of its acknowledged writes is
  std::int64_t total = 0;              // of its acknowledged writes, which is negative for Ann
  /// Whether its node leads during a partition without the other client's acknowledged write.
  bool has_missed = false;
  /// Whether its write has failed, or the loss of its write has left the account short.
  bool is_wronged = false;

  bool has_failed() const { return is_failure(fate); }
  bool has_retried() const { return write && write->cause == Cause::retry; }
};

/// How a policy fared in one partition, not counting retries.
struct PolicyResult {
  std::size_t leaders = 1;         // the most at any one time
  double elected_after = not_yet;  // seconds without a heartbeat
  Fate a = Fate::unsent;
  Fate b = Fate::unsent;
  int lost = 0;
};

/// One result for each failover policy, in the order of Promotion.
using Comparison = std::array<PolicyResult, policy_count>;
/// How each policy last fared with the two writes of Partition Network, with the current nodes and sides.
using PastResults = std::array<std::optional<PolicyResult>, policy_count>;

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): a run has only one
struct Outcome {
  Settings settings;
  Goal goal = Goal::none;
  Journal journal;
  Phase phase = Phase::healthy;
  bool is_fresh = true;  // no move has been made on this cluster
  bool is_moving = false;
  std::vector<NodeState> nodes;
  std::array<ClientState, 2> clients;

  // The network.
  std::vector<NodePair> cuts;
  bool is_split = false;  // some link is cut

  // The election.
  Election election = Election::none;
  NodeId timed_node = 1;            // whose timeout is the next to expire, or was the last
  double timer = 0;                 // its seconds without a heartbeat, which stop when it wins
  double since_election = not_yet;  // seconds
  std::vector<NodeId> leaders;

  // The writes.
  std::vector<ClientWrite> writes;   // the journal's, in order
  std::optional<int> latest_writer;  // the sender of the last one, while that is current
  bool awaits_writes =
      false;                  // the two that follow Partition Network have yet to get their replies
  bool has_diverged = false;  // each client's leader lacks the other client's acknowledged write

  // The recovery.
  bool is_syncing = false;          // the partition has healed, and its leaders have yet to agree
  std::vector<NodeId> conflicting;  // the leaders, while their logs conflict
  int last_writer = 1;              // in a conflict, the client with the later timestamp
  bool is_over = false;             // the cluster is whole, has one leader, and isn't recovering
  std::optional<int> retrier;  // the client that sent the latest write, if that is a current retry

  // The result so far, which is final once `is_over`.
  std::int64_t stored_balance = initial_balance;   // the leader's
  std::int64_t correct_balance = initial_balance;  // what the acknowledged writes add up to
  std::int64_t surplus = 0;                        // the difference, which is the bank's loss
  std::optional<int> first_loser;                  // a client whose write was lost; Ann if both
  std::optional<int> first_victim;                 // a client who was wronged; Ann if both
  bool has_changed_history = false;                // a write was lost or a conflict resolved
  bool has_failed_safely =
      false;  // every write that failed has been retried, and the balance is right

  PolicyResult result;

  bool has_policy(Promotion policy) const { return settings.promotion == policy; }
  bool in_conflict() const { return phase == Phase::conflict; }
  /// Whether the conflicting logs differ at this index or before it.
  bool is_disputed(std::size_t entry) const;
  bool is_resolved() const { return journal.resolution != Resolution::none; }
  bool is_electing() const {
    return election == Election::counting || election == Election::voting;
  }
  bool is_timer_full() const { return timer >= heartbeat_timeout; }
  /// Whether the latest news is the writes that followed Partition Network.
  bool has_specified_writes() const {
    return latest_writer && writes.back().cause == Cause::partition;
  }
  const NodeState& node_of(int client) const { return nodes[clients[client].target]; }
  std::vector<NodeId> all_nodes() const { return nodes_up_to(settings.nodes()); }
  std::vector<NodeId> nodes_in(Role role) const;
  std::vector<NodeId> leaderless_nodes() const;
  bool are_linked(NodeId a, NodeId b) const;
  /// Whether a node is within reach of both Node 1 and Node 2.
  bool is_shared(NodeId node) const { return are_linked(0, node) && are_linked(1, node); }
  /// Whether one node hears the other's heartbeats, which the protocol doesn't send as messages.
  bool has_heartbeat(NodeId from, NodeId to) const {
    return !is_syncing && from != to && nodes[to].leader == from;
  }
};

}  // namespace microsims::split_brain
