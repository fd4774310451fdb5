#pragma once
// What the reader has chosen and what has happened, as plain values. The narrator, the view, the story's goals and
// state() read this, and work none of it out again.
//
// Nodes count from 0. Client 0 is Ann, and client 1 is Ben.

#include <array>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "internal/lists.hpp"
#include "replication/log_cluster.hpp"
#include "stage/text/text.hpp"

namespace microsims::split_brain {

using distributed::contains;
using distributed::indexes_where;
using distributed::replication::Promotion;
using distributed::simulation::NodeId;
using Role = distributed::replication::LogCluster::Role;

constexpr NodeId max_nodes = 5;
constexpr std::size_t policy_count = 4;
constexpr double not_yet = std::numeric_limits<double>::infinity();

/// The ends of a link, the lower one first.
using NodePair = std::pair<NodeId, NodeId>;
std::vector<NodeId> nodes_up_to(NodeId count);
std::vector<NodePair> links_among(NodeId count);

/// How Partition Network divides the nodes.
struct Sides {
  NodeId nodes = 3;
  std::array<bool, max_nodes> beside{true, false, false, false, true};  // on Node 1's side

  std::vector<NodeId> members(bool is_beside_node_1) const;
  /// The links between the two sides.
  std::vector<NodePair> cuts() const;
  bool splits() const { return !members(false).empty(); }
  friend bool operator==(const Sides&, const Sides&) = default;
};

/// The shared account, in dollars. Ann withdraws from it, and Ben deposits into it.
struct Account {
  std::int64_t balance = 600;
  std::int64_t withdrawal = 100;  // at most the balance
  std::int64_t deposit = 150;

  std::int64_t change_by(int client) const { return client == 0 ? -withdrawal : deposit; }
};

struct Settings {
  enum class Size { three, five };
  Promotion promotion = Promotion::timeout_only;
  Size size = Size::three;
  std::array<bool, max_nodes> beside = Sides{}.beside;
  Account account{};
  int timeout = 10;  // seconds without a heartbeat
  std::int64_t manual_balance = account.balance;
  /// After the reader cuts a link, its timeout waits until they start the timer, and until then they may call a
  /// vote. During a partition, each client writes only when asked, and only once.
  bool by_hand = false;

  NodeId nodes() const { return size == Size::three ? 3 : 5; }
  Sides sides() const { return {nodes(), beside}; }
  bool allows_two_leaders() const {
    return promotion == Promotion::timeout_only || promotion == Promotion::bully;
  }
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
  none,    ///< there are none, or none that could win
  held,    ///< a timeout waits for the reader to start the timer
  running  ///< a timeout is running, or its node waits for votes, answers or a power cut
};

constexpr bool is_failure(Fate fate) {
  return fate == Fate::refused || fate == Fate::unanswered;
}

/// What has happened since the last move that found the cluster whole and done with its work. Each such move
/// opens a new journal, as a bank opens a new statement, so that a conflict counts only the writes since then.
struct Journal {
  std::int64_t opening_balance = 0;
  std::size_t first_write = 0;  // the index in the cluster's writes() from which they count

  bool is_recovering = false;       // from a cut until the nodes agree, or a conflict is resolved
  bool has_timed_out = false;       // some replica's timeout has expired
  std::optional<NodeId> elected{};  // the latest winner of an election
  double elected_after = not_yet;   // the seconds on the timer when it won
  std::size_t most_leaders = 1;     // at any one time
  bool was_deposed = false;  // since that election, a leader with a majority has met a higher term
  Resolution resolution = Resolution::none;
  bool has_kept_a_side = false;  // the resolution chose the balance of one of the leaders
};

/// An election that the reader has called.
struct Vote {
  NodeId candidate;
  bool is_open;                    ///< requests or votes are in flight
  bool has_failed;                 ///< it is over, and the candidate doesn't lead
  std::vector<NodeId> supporters;  ///< the candidate, and the nodes whose votes it has received
};

/// A node has turned a rival down, because it follows another leader.
struct Refusal {
  NodeId voter;
  NodeId rival;
  NodeId leader;
  bool has_deposed = false;  ///< the rival led until then, rather than asking for a vote
};

struct ClientWrite {
  std::size_t index;  ///< in the cluster's writes()
  int client;
  Cause cause;
  std::string name;  ///< "Write A", "Write A2" or "Retry A"
  NodeId at;
  std::int64_t balance;
  Fate fate;
  bool lost;        ///< acknowledged, but no longer reflected in the balance
  bool is_current;  ///< since it was sent, no link, role or timer has changed
};

struct LogEntry {
  std::optional<int> client;  ///< none for the entry that resolves a conflict
  std::string name;
  std::int64_t balance;
  bool is_lost = false;
  bool is_committed = true;
};

struct NodeState {
  Role role = Role::replica;
  std::int64_t balance = 0;  // as a read would return it, without uncommitted writes
  std::uint32_t term = 1;
  std::vector<LogEntry> log{};
  std::vector<NodeId> reaches{};   // over a working link; it also reaches itself
  std::optional<NodeId> leader{};  // itself if it leads, or else the one whose heartbeats it gets
  bool lacks_majority = false;     // and the policy requires one
  double written_at = 0;           // the timestamp of its last entry, in seconds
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
  std::int64_t total = 0;              // the dollars that its acknowledged writes have moved
  std::int64_t lost = 0;               // those of them that the balance no longer counts
  int lost_writes = 0;                 // how many writes that is
  std::vector<NodeId> holders{};       // the nodes whose logs have its latest write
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

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): a run has only one
struct Outcome {
  Settings settings;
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
  bool has_fenced_majority = false;  // the leader has powered off more than half of the nodes
  std::optional<Vote> vote;          // until it is over and a link changes
  std::optional<Refusal> refusal;    // in that vote, or of a stale leader since the links changed

  // The writes.
  std::vector<ClientWrite> writes;   // the journal's, in order
  std::optional<int> latest_writer;  // the sender of the last one, while that is current
  bool awaits_writes = false;        // the two of Partition Network have yet to get their replies
  bool has_diverged = false;  // each client's leader lacks the other client's acknowledged write

  // The recovery.
  bool is_syncing = false;          // the partition has healed, and its leaders have yet to agree
  std::vector<NodeId> conflicting;  // the leaders, while their logs conflict
  std::size_t agreed_entries = 0;   // how many those logs have in common
  int last_writer = 1;              // in a conflict, the client with the later timestamp
  bool is_over = false;             // the cluster is whole, has one leader, and isn't recovering
  std::optional<int> retrier;  // the client that sent the latest write, if that is a current retry

  // The result so far, which is final once `is_over`.
  std::int64_t stored_balance = 0;   // the leader's
  std::int64_t correct_balance = 0;  // what the acknowledged writes add up to
  std::int64_t surplus = 0;          // the difference, which is the bank's loss
  std::optional<int> first_loser;    // a client whose write was lost; Ann if both
  std::optional<int> first_victim;   // a client who was wronged; Ann if both
  bool has_changed_history = false;  // a write was lost or a conflict resolved
  bool has_failed_safely = false;    // each failed write was retried, and the balance is right

  PolicyResult result;

  bool has_policy(Promotion policy) const { return settings.promotion == policy; }
  bool in_conflict() const { return phase == Phase::conflict; }
  bool is_disputed(std::size_t entry) const { return in_conflict() && entry >= agreed_entries; }
  bool is_resolved() const { return journal.resolution != Resolution::none; }
  bool is_electing() const { return election == Election::running; }
  bool is_timer_full() const { return timer >= settings.timeout; }
  /// Whether the latest news is the writes that followed Partition Network.
  bool has_specified_writes() const {
    return latest_writer && writes.back().cause == Cause::partition;
  }
  const NodeState& node_of(int client) const { return nodes[clients[client].target]; }
  std::vector<NodeId> all_nodes() const { return nodes_up_to(settings.nodes()); }
  std::vector<NodeId> nodes_in(Role role) const;
  std::vector<NodeId> leaderless_nodes() const;
  std::vector<NodeId> nodes_fenced_by(NodeId leader) const;
  /// The nodes within reach of both Node 1 and Node 2.
  std::vector<NodeId> shared_nodes() const;
  bool is_voting() const { return vote && vote->is_open; }
  bool are_linked(NodeId a, NodeId b) const { return contains(nodes[a].reaches, b); }
  /// Whether one node hears the other's heartbeats, which the protocol doesn't send as messages.
  /// A replica that reaches two leaders hears both, although it follows only the newer one.
  bool has_heartbeat(NodeId from, NodeId to) const {
    const bool is_follower = nodes[to].leader && !nodes[to].leads();
    return !is_syncing && nodes[from].leads() && is_follower && are_linked(from, to);
  }
};

}  // namespace microsims::split_brain
