#pragma once
// The model of a split brain. The network is partitioned, a replica may take over, a client on each
// side writes, and the logs are compared when the partition heals.
//
//   healthy ──► partitioned ──► elected ──► conflict ──► resolved
//        partition         10 s         heal        resolve
//
//        Client A ──► (1)   ¦   (2) ◄── Client B        each client reaches its own side only
//                           ¦   (3)
//
// One pass through these phases is an episode. Each has a new LogCluster; episode.cpp schedules it.
// The model also keeps each failover policy's latest outcome.
//
// Links can also be cut one at a time. The "other side" is then the nodes that have lost their link to
// Node 1. In the figure, each new set of cuts starts an episode of its own, called a trial.
//
// In the story and in older links, the heartbeat timeout instead waits until the network is in two
// parts, or until the user starts it (but see Setup::times_first_cut()).
// Links can be healed one at a time too. After an election, the nodes sync once the last one is back.

#include <array>
#include <bitset>
#include <limits>
#include <memory>
#include <optional>

#include "replication/log_cluster.hpp"
#include "split_brain_scenario/text_lists.hpp"
#include "stage/model/self_narrating.hpp"
#include "stage/model/words.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims {

namespace simulation = distributed::simulation;
using distributed::replication::LogCluster, distributed::replication::LogClusterEntry,
    distributed::replication::LogClusterMessage, distributed::replication::Promotion;

constexpr NodeId max_nodes = 5;
constexpr std::int64_t initial_balance = 600, balance_a = 500, balance_b = 750;
/// The correct balance after both the withdrawal and the deposit.
constexpr std::int64_t balance_of_both = balance_a + balance_b - initial_balance;
constexpr std::int64_t default_manual_balance = (balance_a + balance_b) / 2;
/// What one press of the stepper adds to the manual balance.
constexpr std::int64_t balance_step = 25;
static_assert((balance_of_both - default_manual_balance) % balance_step == 0);
constexpr double heartbeat_timeout = 10;  // seconds
/// How long a new leader flashes. The clients write only after that.
constexpr double flash_seconds = 1.4;
constexpr double not_yet = std::numeric_limits<double>::infinity();

struct Setup {
  enum class Size { three, five };
  Promotion promotion = Promotion::timeout_only;
  Size size = Size::three;
  /// Which nodes are on Node 1's side of the partition.
  std::array<bool, max_nodes> beside{true, false, false, false, true};
  /// Whether the user sends the writes, and starts the timeout after cutting links.
  bool by_hand = false;
  /// Whether the user sends the writes once the election is over. The timeout still starts by itself.
  bool holds_writes = false;
  bool has_eager_timer = false;
  /// Sim::defaults turns these two on. Stored links and the story's replays need them off.
  bool has_retries = false;
  bool has_trials = false;

  /// Whether the timeout starts as soon as a replica loses Node 1. A second cut can then come while it
  /// runs, and only in this simplest cluster does that cut need no timeout of its own.
  bool times_first_cut() const {
    return has_eager_timer && !by_hand && size == Size::three &&
           promotion == Promotion::timeout_only;
  }
  bool writes_by_hand() const { return by_hand || holds_writes; }
  bool retries_writes() const { return has_retries && !writes_by_hand(); }
  bool runs_trials() const { return has_trials && !writes_by_hand(); }
  NodeId nodes() const { return size == Size::three ? 3 : 5; }
  /// The nodes on Node 1's side, or on the other side.
  std::vector<NodeId> side(bool with_node_1) const;
  /// Whether any node is on the other side.
  bool splits() const { return !side(false).empty(); }
  /// The first node on the other side. Requires splits().
  NodeId first_across() const { return side(false).front(); }
};

enum class Phase : std::uint8_t { healthy, partitioned, elected, conflict, resolved };
enum class Resolution : std::uint8_t { none, last_write_wins, manual };
enum class Fate : std::uint8_t { unsent, under_way, confirmed, refused, unanswered };

/// What Client A (0) or Client B (1) adds to the balance.
constexpr std::int64_t change_by(int client) {
  return (client == 0 ? balance_a : balance_b) - initial_balance;
}

/// A client's write and its outcome.
struct ClientWrite {
  const char* id;  ///< "A"
  Text name;       ///< "Write A"
  NodeId at;
  std::int64_t balance;
  Fate fate;
  bool lost;   ///< acknowledged, but no longer reflected in the balance
  int client;  ///< 0 for Client A and 1 for Client B
  bool is_retry;

  bool has_failed() const { return fate == Fate::refused || fate == Fate::unanswered; }
};

/// The result of one episode, not counting retries.
struct Outcome {
  std::size_t leaders = 1;         // the most at any one time
  double elected_after = not_yet;  // seconds after the partition
  Fate a = Fate::unsent, b = Fate::unsent;
  int lost = 0;
};

/// One outcome for each failover policy, in the order of Promotion.
using Comparison = std::array<Outcome, std::size(split_brain_scenario_texts::rules)>;

/// A few words that explain something, and whether it is good news.
struct Reason {
  std::string words{};
  Tone tone = Tone::plain;
};

/// How much room there is for a log entry's text.
enum class Length : std::uint8_t { full, brief };

class SplitBrainScenario : public ProtocolModelOf<SplitBrainScenario, LogCluster>,
                           public SelfNarrating {
 public:
  explicit SplitBrainScenario(std::uint64_t seed);

  const LogCluster& cluster() const { return protocol_; }
  const Setup& setup() const { return setup_; }
  /// Like setup(), but with this episode's sides, which differ if links were cut one at a time.
  const Setup& sides() const { return episode_.sides; }

  /// Whether links are cut, but the heartbeat timeout hasn't started yet.
  bool is_cutting() const { return !protocol_.split() && cut_links() > 0; }
  /// Whether some of the partition's links have been healed since the election, but not all.
  bool is_healing() const { return protocol_.split() && episode_.healed.any(); }
  /// Every pair of nodes, the lower one first.
  std::vector<std::pair<NodeId, NodeId>> links() const;
  int cut_links() const;
  /// The nodes that have a working link to this one, and the node itself.
  std::vector<NodeId> reached_by(NodeId node) const;
  /// Whether the policy requires a majority that this node can't reach.
  bool lacks_majority(NodeId node) const {
    return setup_.promotion == Promotion::majority && 2 * reached_by(node).size() <= setup_.nodes();
  }
  /// Whether no chain of links joins some nodes to Node 1.
  bool is_disconnected() const;
  bool can_start_timeout() const { return is_cutting() && sides().splits(); }
  std::vector<NodeId> nodes_in(LogCluster::Role role) const;

  /// Whether this episode's timeout has yet to start.
  bool is_fresh() const { return episode_.ends == 0; }
  Phase phase() const;
  bool in_conflict() const { return !protocol_.contradiction().empty(); }
  Resolution resolution() const { return episode_.resolution; }
  std::int64_t manual_balance() const { return manual_balance_; }
  /// Seconds without a heartbeat. Stops once the election is decided.
  double timer() const;
  /// A node's heartbeat timeout. Timeouts are staggered so that only one node runs at a time.
  double timeout_of(NodeId node) const;
  /// Whether the election during the partition is over, with or without a winner.
  bool decided() const { return episode_.writes_at < never; }
  /// Whether both writes have been acknowledged, rejected or given up on.
  bool answered() const;
  /// Like answered(), but the replies have also reached the clients.
  bool replies_arrived() const;
  /// What Client A (0) or Client B (1) knows about its write, which lags by the reply's latency.
  Fate fate_seen_by(int client) const;
  /// Whether the partition has healed and any conflict is resolved.
  bool over() const;
  /// Seconds since a time in this episode, or infinity if it hasn't been set.
  double since(Time instant) const;

  /// Whether the partition has healed, and its leaders have yet to agree.
  bool is_syncing() const { return !protocol_.split() && protocol_.leaders().size() > 1; }
  /// Whether the leaders are comparing their logs, or have resolved a conflict between them.
  bool is_merging() const { return is_syncing() || resolution() != Resolution::none; }
  /// Whether one node hears the other's heartbeats, which the protocol doesn't send as messages.
  bool has_heartbeat(NodeId from, NodeId to) const;
  /// Whether each client's leader lacks the other client's acknowledged write.
  bool has_diverged() const { return has_missed(0) && has_missed(1); }
  /// Whether the episode is over, and a write was lost or a conflict resolved.
  bool has_changed_history() const {
    return over() && (outcome().lost > 0 || resolution() != Resolution::none);
  }
  /// Whether a retry is in flight, or is waiting for the replicas to catch up.
  bool is_retrying() const;
  bool has_retried(int client) const {
    return episode_.retries[static_cast<std::size_t>(client)] > 0;
  }
  /// Whether the episode and its retries are over, and a write failed without making the balance wrong.
  bool has_failed_safely() const;
  /// The leader's balance. Requires over().
  std::int64_t stored_balance() const { return protocol_.value(protocol_.leaders().front()); }
  /// Whether that balance is the correct one, in a few words.
  Reason audit() const;
  /// How much more the account holds than it should, which is the bank's loss. 0 until over().
  std::int64_t surplus() const { return over() ? stored_balance() - correct_balance() : 0; }
  /// Whether a client's write has failed, or its loss has left the account short.
  bool is_wronged(int client) const;
  bool is_lost(int client) const;
  /// Whether this is the first client who was wronged.
  bool is_first_victim(int client) const;
  /// Whether a client's write was rejected or got no reply, as far as the client knows.
  bool has_failed(int client) const;

  /// The node that Client B writes to during the partition, while Client A writes to Node 1.
  NodeId target_b() const;
  NodeId target_of(int client) const { return client == 0 ? 0 : target_b(); }
  /// Whether a client's node leads during a partition without the other client's acknowledged write.
  bool has_missed(int client) const;
  /// Whether a node logged Write A, and then gave it up for a new leader's log.
  bool has_rolled_back(NodeId node) const { return episode_.had_a[node] && !holds(node, 0); }
  /// The node that is powering this one off, or has done so.
  std::optional<NodeId> fencer_of(NodeId node) const;
  /// The writes sent so far, in order, including retries.
  std::vector<ClientWrite> writes() const;
  /// A client's latest write.
  std::optional<ClientWrite> write_of(int client) const;
  /// Who sent the write with this number to this node, and what it is called: "Write A" or "Retry A".
  int client_of(std::size_t write, NodeId node) const;
  Text name_of(std::size_t write, NodeId node) const;
  /// The client whose write has the later timestamp. Requires in_conflict().
  int last_writer() const;
  /// The balance that the acknowledged writes add up to.
  std::int64_t correct_balance() const;
  Outcome outcome() const;

  /// "Write A: user balance = $500" or "Write A: $500".
  std::string description_of(const LogClusterEntry& entry, Length length = Length::full) const;
  using Model::description_of;

  /// The policy's latest outcome with the current nodes and sides, if it has been run.
  const std::optional<Outcome>& outcome(Promotion rule) const {
    return outcomes_[static_cast<std::size_t>(rule)];
  }
  /// How every policy handles the current partition, which must have a node on each side.
  const Comparison& comparison() const;
  /// Whether a node can change sides right now. Node 1 never can.
  bool can_change_sides(NodeId node) const;

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::string describe() const override;
  SceneSummary summary() const override;
  std::optional<std::string> response() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;
  /// One line that says what is happening.
  std::string status() const;
  /// Why a node is in its present state, if that needs saying. `as_specified` keeps to the
  /// specification's words for a new leader.
  Reason reason_for(NodeId node, bool as_specified) const;
  double time_scale() const override;

  /// Summarizes the episode once it is over().
  std::string verdict() const;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;

 protected:
  void declare() override;
  Time next_event_time() const override;
  void record_messages() override;
  int lane_of(NodeId node, NodeId other) const override;
  bool refused(const Message& message) const override;
  void record_new_events(Milliseconds at) override;

 private:
  explicit SplitBrainScenario(distributed::Generator rng);

  /// Small enough that adding a delay to it can't overflow.
  static constexpr Time never = simulation::never / 2;
  struct Episode {
    Setup sides{};
    bool is_custom = false;  // links were cut one at a time
    bool is_trial = false;   // healing one of several links starts a new trial too
    Time began = 0;          // when the heartbeat timeout started
    Time ends = 0;           // the model stays active until then, even without events
    NodeId timed_node = 1;   // the replica whose timeout expires first
    Time writes_at = never;
    std::bitset<std::size_t{max_nodes} * max_nodes> healed{};  // indexed by link_index()
    std::bitset<max_nodes> had_a{};  // the nodes whose log has ever held Write A
    std::size_t most_leaders = 1;
    Resolution resolution = Resolution::none;
    bool had_leader_at_heal = false;
    std::array<std::size_t, 2> retries{};  // the number of each client's second write, or 0

    // What has been recorded so far.
    std::string events{};  // "[id lane about]" of each event that is marked only once
    std::array<LogCluster::Role, max_nodes> roles{
        LogCluster::Role::leader, LogCluster::Role::replica, LogCluster::Role::replica,
        LogCluster::Role::replica, LogCluster::Role::replica};
  };

  /// A conflict as it was just before it was resolved.
  struct Conflict {
    LogCluster cluster;
    Episode episode;
  };

  static LogCluster cluster_of(const Setup& setup, distributed::Generator rng);
  void begin_episode(distributed::Generator rng);
  void cut();
  void cut_link(NodeId a, NodeId b);
  void cut_before_timeout(const std::vector<std::pair<NodeId, NodeId>>& cuts);
  void cut_after_timer_start(NodeId a, NodeId b);
  void run_trial(const std::vector<std::pair<NodeId, NodeId>>& cuts);
  std::vector<std::pair<NodeId, NodeId>> current_cuts() const;
  void change_policy();
  void update_sides();
  void heal_link(NodeId a, NodeId b);
  static std::size_t link_index(NodeId a, NodeId b) { return std::size_t{a} * max_nodes + b; }
  bool is_cut(NodeId a, NodeId b) const { return b < setup_.nodes() && !protocol_.connected(a, b); }
  bool can_cut_link(NodeId a, NodeId b) const;
  bool can_heal_link(NodeId a, NodeId b) const;
  /// Whether a node's log has an entry that `leader` wrote.
  bool holds(NodeId node, NodeId leader) const;
  void start_timeout();
  void send_write(int client);
  void heal();
  /// Resolves the conflict with the given balance, or else with last-write-wins.
  void resolve(std::optional<std::int64_t> balance = {});
  void reopen_conflict();
  bool can_cut() const { return is_fresh() && setup_.splits(); }
  /// Whether a cut can begin this episode or, once it has ended, the next.
  bool can_begin() const {
    return is_fresh() || (!protocol_.split() && !is_catching_up() && !in_conflict());
  }
  /// With held writes, a heal before the election leaves nothing to catch up on.
  bool is_catching_up() const { return moving() && (decided() || !setup_.holds_writes); }
  Text why_not_begin() const;
  bool can_send(int client) const;
  Text why_not_send(int client) const;
  Text why_not_heal() const;
  bool is_idle() const;
  /// True before the timeout, and again once both writes have finished.
  bool can_heal() const;
  Time second_write_at() const;
  Time answered_at() const;
  Time last_takeover_at() const;
  /// Like decided(), but no other replica is still about to take over.
  bool is_election_over() const;

  std::optional<int> next_to_retry() const;
  void retry_if_idle();
  /// The client that sent the write with this number, if it is a retry.
  std::optional<int> retrier_of(std::size_t write) const;
  std::optional<int> latest_retrier() const { return retrier_of(protocol_.writes().size()); }

  void declare_decision();
  void declare_cluster();
  void declare_moves();
  void declare_link_heals();
  void record_role_changes(Milliseconds at);
  Idea next_idea() const;
  bool invites_cuts() const;
  std::string status_while_cut() const;
  std::string status_after_heal() const;
  std::string election_result() const;
  std::string why_node_1_leads() const;
  std::string status_after_timeout() const;
  std::string status_of_writes() const;
  Reason reason_under_majority(NodeId node) const;
  Reason reason_for_safety(NodeId node) const;
  std::string finding() const;
  std::string finding_after_retries() const;
  std::string cost() const;
  std::string network_in_words() const;
  std::string response_while_cut() const;
  std::string response_to_loss() const;
  std::string safe_rules() const;
  void start_over() { begin_episode(rng_.split()); }
  void change_cluster();
  void compare_rules();
  Outcome simulate_policy(Promotion policy, distributed::Generator rng) const;

  distributed::Generator rng_;
  Setup setup_;
  std::int64_t manual_balance_ = default_manual_balance;
  std::array<std::optional<Outcome>, std::size(split_brain_scenario_texts::rules)> outcomes_;
  mutable std::optional<Comparison> comparison_;  // a cache, unless compare_rules() has set it
  bool compared_ = false;
  Episode episode_;
  std::shared_ptr<const Conflict> last_conflict_;  // shared, because checkpoints copy the model
};

/// An outcome as the metrics leaders, electedAfter, a, b and lost.
std::vector<Metric> metrics_of(const Outcome& outcome);
/// One of those metrics as a phrase: "2 leaders", "failover after 10.0 s", "1 write lost".
std::string cell_text(const Metric& metric);
/// "10.0 s". It always has one decimal, so that a running timer keeps its width.
std::string tenths_text(double seconds);

constexpr Text text_of(Fate fate) {
  return split_brain_scenario_texts::fates[static_cast<std::size_t>(fate)];
}
constexpr Text text_of(Promotion policy) {
  return split_brain_scenario_texts::promotions[static_cast<std::size_t>(policy)].label;
}
/// "$500"
inline std::string money(std::int64_t balance) {
  return fill(split_brain_scenario_texts::money, {{"amount", balance}});
}
/// "Write A: $500"
inline std::string brief_entry(Text name, std::int64_t balance) {
  return fill(split_brain_scenario_texts::write_brief,
              {{"write", name}, {"balance", money(balance)}});
}
/// Appends to a comma-separated list.
std::string listed(const std::string& before, const std::string& next);
/// "Nodes 1 and 2"
inline std::string names_of(const std::vector<NodeId>& nodes) {
  return node_names({nodes.begin(), nodes.end()});
}
std::vector<NodeId> all_nodes(const LogCluster& cluster);
/// "cut-1-2", for a < b.
inline std::string cut_id(NodeId a, NodeId b) {
  return phrase({"cut-", a + 1, "-", b + 1});
}
/// "heal-1-2", for a < b.
inline std::string heal_id(NodeId a, NodeId b) {
  return phrase({"heal-", a + 1, "-", b + 1});
}

/// The lanes are Client A, Client B, Node 1, Node 2, ...
constexpr int lane_of_node(NodeId node) {
  return static_cast<int>(node) + 2;
}
constexpr NodeId node_of_lane(int lane) {
  return static_cast<NodeId>(lane - 2);
}

}  // namespace microsims
