#pragma once
// What the reader has chosen and what has happened, as plain values. The narrator, the view, the story's goals and
// state() read this, and work none of it out again. Note a new fact in the Journal at the moment that it happens.
//
// Nodes count from 0. Client 0 is Ann, and client 1 is Ben.

#include <array>
#include <bitset>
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
constexpr std::int64_t default_manual_balance = (balance_a + balance_b) / 2;
constexpr double heartbeat_timeout = 10;  // seconds
constexpr double not_yet = std::numeric_limits<double>::infinity();

/// The ends of a link, the lower one first.
using NodePair = std::pair<NodeId, NodeId>;
std::vector<NodeId> nodes_up_to(NodeId count);
std::vector<NodePair> links_among(NodeId count);

/// How a partition divides the nodes.
struct Sides {
  NodeId nodes = 3;
  std::array<bool, max_nodes> beside{true, false, false, false, true};  // on Node 1's side

  std::vector<NodeId> with_node_1() const;
  std::vector<NodeId> across() const;
  bool splits() const { return !across().empty(); }
  friend bool operator==(const Sides&, const Sides&) = default;
};

/// Saved links start from these values. Sim::defaults has the newer ones.
struct Settings {
  enum class Size { three, five };
  Promotion promotion = Promotion::timeout_only;
  Size size = Size::three;
  std::array<bool, max_nodes> beside = Sides{}.beside;
  std::int64_t manual_balance = default_manual_balance;
  /// Whether the user sends the writes, and starts the timeout after cutting links.
  bool by_hand = false;
  /// Whether the user sends the writes once the election is over. The timeout still starts by itself.
  bool holds_writes = false;
  bool has_eager_timer = false;
  bool has_retries = false;
  bool has_trials = false;
  bool has_free_play = false;

  /// Whether the timeout starts as soon as a replica loses Node 1. A second cut can then come while it
  /// runs, and only in this simplest cluster does that cut need no timeout of its own.
  bool times_first_cut() const {
    return has_eager_timer && !by_hand && size == Size::three &&
           promotion == Promotion::timeout_only;
  }
  bool writes_by_hand() const { return by_hand || holds_writes; }
  bool retries_writes() const { return has_retries && !writes_by_hand(); }
  bool runs_trials() const { return has_trials && !writes_by_hand(); }
  bool plays_freely() const { return has_free_play && !has_trials && !writes_by_hand(); }
  NodeId nodes() const { return size == Size::three ? 3 : 5; }
  /// The sides that Partition Network makes.
  Sides sides() const { return {nodes(), beside}; }
};

enum class Phase : std::uint8_t { healthy, partitioned, elected, conflict, resolved };
enum class Resolution : std::uint8_t { none, last_write_wins, manual };
enum class Fate : std::uint8_t { unsent, under_way, confirmed, refused, unanswered };

constexpr bool is_failure(Fate fate) {
  return fate == Fate::refused || fate == Fate::unanswered;
}

/// What a client adds to the balance.
constexpr std::int64_t change_by(int client) {
  return (client == 0 ? balance_a : balance_b) - initial_balance;
}

/// What the model notes during one episode.
struct Journal {
  Promotion policy = Promotion::timeout_only;
  Sides sides{};           // these differ from the settings' if links were cut one at a time
  bool is_custom = false;  // links were cut one at a time
  bool is_trial = false;   // healing one of several links starts a new trial too
  NodeId timed_node = 1;   // the replica whose timeout expires first
  std::bitset<max_nodes> had_a{};  // the nodes whose log has ever held Write A
  std::size_t most_leaders = 1;
  bool had_leader_at_heal = false;
  Resolution resolution = Resolution::none;
  bool has_restarted = false;        // Partition Network took back the reader's own writes
  bool has_fenced_majority = false;  // more than half of the nodes have been powered off
  std::bitset<max_nodes> waiting{};  // the nodes whose heartbeat timeouts were started last

  bool is_live = false;                            // the reader has made a move of free play
  std::int64_t opening_balance = initial_balance;  // before the first of Outcome::writes
  std::optional<int> latest_writer{};              // the client whose write is the latest news
};

/// The reader's attempt to have two leaders accept writes under a majority quorum.
struct Dare {
  static constexpr int most_moves = 6;

  int moves = 0;
  bool has_cut = false;                // the reader has changed the links, and some are cut
  std::array<bool, 2> have_written{};  // during the partition, since the links last changed
  bool has_ended = false;              // the reader has moved on from a verdict

  /// Whether both clients have written. After the first verdict, an attempt also takes new cuts.
  bool is_attempted() const {
    return have_written[0] && have_written[1] && (has_cut || !has_ended);
  }
  bool is_out_of_moves() const { return moves >= most_moves && !has_ended; }
};

enum class DareStage : std::uint8_t { unset, open, verdict, ended };

struct ClientWrite {
  std::uint32_t number;
  int client;
  bool is_retry;
  Text name;  ///< "Write A" or "Retry A"
  NodeId at;
  std::int64_t balance;
  Fate fate;
  bool lost;  ///< acknowledged, but no longer reflected in the balance
};

std::optional<ClientWrite> latest_write_of(int client, const std::vector<ClientWrite>& writes);

struct LogEntry {
  std::optional<int> client;  ///< none for the entry that resolves a conflict
  Text name;                  ///< of the client's write
  std::int64_t balance;
  Resolution resolution = Resolution::none;
  bool is_lost = false;
};

struct NodeState {
  Role role = Role::replica;
  std::int64_t balance = initial_balance;
  std::uint32_t term = 1;
  std::vector<LogEntry> log{};
  std::vector<NodeId> reaches{};   // over a working link; it also reaches itself
  bool lacks_majority = false;     // and the policy requires one
  bool is_timing_out = false;      // it hears no leader
  bool has_rolled_back = false;    // it logged Write A, and then gave it up for a new leader's log
  std::optional<NodeId> fencer{};  // the node that is powering it off, or has done so

  bool is_up() const { return role != Role::down; }
  bool leads() const { return role == Role::leader; }
};

struct ClientState {
  NodeId target = 0;                   // the node that it writes to during the partition
  std::optional<ClientWrite> write{};  // its latest
  Fate fate = Fate::unsent;            // as far as it knows, which lags by the reply's latency
  bool has_retried = false;
  bool is_lost = false;    // at least one of its acknowledged writes is
  std::int64_t total = 0;  // of its acknowledged writes, which is negative for Ann
  /// Whether its node leads during a partition without the other client's acknowledged write.
  bool has_missed = false;
  /// Whether its write has failed, or the loss of its write has left the account short.
  bool is_wronged = false;

  bool has_failed() const { return is_failure(fate); }
};

/// How a policy fared in one episode, not counting retries.
struct PolicyResult {
  std::size_t leaders = 1;         // the most at any one time
  double elected_after = not_yet;  // seconds after the partition
  Fate a = Fate::unsent;
  Fate b = Fate::unsent;
  int lost = 0;
};

/// One result for each failover policy, in the order of Promotion.
using Comparison = std::array<PolicyResult, policy_count>;
/// Each policy's latest result with the current nodes and sides, if it has been run.
using PastResults = std::array<std::optional<PolicyResult>, policy_count>;

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): a run has only one
struct Outcome {
  Settings settings;
  Journal journal;
  Phase phase = Phase::healthy;
  bool is_moving = false;
  std::vector<NodeState> nodes;
  std::array<ClientState, 2> clients;

  // The network.
  std::vector<NodePair> cuts;
  bool is_fresh = true;     // this episode's timeout has yet to start
  bool is_cutting = false;  // links are cut, but the timeout hasn't started
  bool can_start_timeout = false;
  bool is_split = false;    // from the start of the timeout until the last link is healed
  bool is_healing = false;  // some links have been healed since the election, but not all

  // The election.
  double timer = 0;               // seconds without a heartbeat, until the election is decided
  std::optional<NodeId> fencer;   // the node that is powering others off right now
  bool is_decided = false;        // with or without a winner
  bool is_election_over = false;  // and no other replica is still about to take over
  std::optional<NodeId> elected;  // the latest winner
  bool was_elected_apart = false;
  double since_election = not_yet;  // seconds
  std::vector<NodeId> leaders;

  // The writes.
  std::vector<ClientWrite> writes;  // since the opening balance, in order, including retries
  bool have_replies_arrived = false;
  bool has_diverged = false;  // each client's leader lacks the other client's acknowledged write

  // The recovery.
  bool is_syncing = false;          // the partition has healed, and its leaders have yet to agree
  std::vector<NodeId> conflicting;  // the leaders, while their logs conflict
  int last_writer = 1;              // in a conflict, the client with the later timestamp
  bool is_over = false;             // the partition has healed, and any conflict is resolved
  std::optional<int> retrier;       // the client that sent the latest write, if that is a retry
  bool is_retrying = false;         // a retry is in flight, or waits for the replicas to catch up

  // The ending, once `is_over`.
  std::int64_t stored_balance = initial_balance;   // the leader's
  std::int64_t correct_balance = initial_balance;  // what the acknowledged writes add up to
  std::int64_t surplus = 0;                        // the difference, which is the bank's loss
  std::optional<int> first_loser;                  // the first client whose write was lost
  std::optional<int> first_victim;                 // the first client who was wronged
  bool has_changed_history = false;                // a write was lost or a conflict resolved
  bool has_failed_safely = false;  // the retries are over too, and a failure left the balance right

  Dare dare;
  DareStage dare_stage = DareStage::unset;

  PolicyResult result;
  PastResults past_results;
  /// The comparison, if rerunning it is the latest news.
  std::optional<Comparison> rerun;

  bool has_policy(Promotion policy) const { return settings.promotion == policy; }
  const std::optional<PolicyResult>& past_result(Promotion policy) const {
    return past_results[static_cast<std::size_t>(policy)];
  }
  bool in_conflict() const { return phase == Phase::conflict; }
  bool is_resolved() const { return journal.resolution != Resolution::none; }
  /// Whether a replica is waiting out its heartbeat timeout, or is running for leader.
  bool is_counting() const;
  bool has_timed_out() const { return timer >= heartbeat_timeout; }
  /// The node that a client writes to during the partition.
  const NodeState& node_of(int client) const { return nodes[clients[client].target]; }
  std::vector<NodeId> all_nodes() const { return nodes_up_to(settings.nodes()); }
  std::vector<NodeId> nodes_in(Role role) const;
  bool are_linked(NodeId a, NodeId b) const;
  /// Whether one node hears the other's heartbeats, which the protocol doesn't send as messages.
  bool has_heartbeat(NodeId from, NodeId to) const;
  /// The first leader whose heartbeats a node hears.
  std::optional<NodeId> leader_of(NodeId node) const;
};

}  // namespace microsims::split_brain
