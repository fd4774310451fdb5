#pragma once
// The model of a split brain. The network is partitioned, a replica may take over, a client on each
// side writes, and the logs are compared when the partition heals.
//
//   healthy ──► partitioned ──► elected ──► conflict ──► resolved
//        partition         10 s         heal        resolve
//
//             Ann ──► (1)   ¦   (2) ◄── Ben             each client reaches its own side only
//                           ¦   (3)
//
// One pass through these phases is an episode, and each has a new LogCluster.
//
// In the figure, the reader's first move in the scene makes the episode live. It then follows no script:
// see play.cpp.
//
// The story and older links cut links one at a time within the script. The "other side" is then the nodes
// that have lost their link to Node 1. The heartbeat timeout waits until the network is in two parts, or
// until the user starts it (but see Settings::times_first_cut()). In the links of 0.10.0, each new set of
// cuts starts an episode of its own, called a trial.
// Links can be healed one at a time too. After an election, the nodes sync once the last one is back.
//
// model.cpp has the settings and the course of an episode, moves.cpp the buttons and when they work, and
// outcome.hpp what happened.

#include <bitset>
#include <memory>
#include <optional>

#include "split_brain_scenario/model/names.hpp"
#include "split_brain_scenario/model/outcome.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims::split_brain {

namespace simulation = distributed::simulation;
using distributed::replication::LogCluster;
using distributed::replication::LogClusterEntry;
using distributed::replication::LogClusterMessage;

class SplitBrainScenario : public ProtocolModelOf<SplitBrainScenario, LogCluster> {
 public:
  explicit SplitBrainScenario(std::uint64_t seed);

  const Settings& settings() const { return settings_; }
  Outcome outcome() const;
  /// How every policy handles the chosen partition, which must have a node on each side.
  const Comparison& comparison() const;

  // Tests check outcome() against these.
  const LogCluster& cluster() const { return protocol_; }
  /// Whether no chain of links joins some nodes to Node 1.
  bool is_disconnected() const;
  /// A node's heartbeat timeout. Timeouts are staggered so that only one node runs at a time.
  double timeout_of(NodeId node) const;
  /// Whether both writes have been acknowledged, rejected or given up on.
  bool answered() const;

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;

 protected:
  void declare() override;
  void reset_scene() override;
  Time next_event_time() const override;
  void record_messages() override;
  int lane_of(NodeId node, NodeId other) const override;
  bool refused(const Message& message) const override;
  void record_new_events(Milliseconds at) override;

 private:
  /// Small enough that adding a delay to it can't overflow.
  static constexpr Time never = simulation::never / 2;

  /// What the model needs to run an episode. The Journal has what others may read.
  struct Episode {
    Time began = 0;  // when the heartbeat timeout started
    Time ends = 0;   // the model stays active until then, even without events
    Time writes_at = never;
    std::bitset<std::size_t{max_nodes} * max_nodes> healed{};  // indexed by link_index()
    std::array<std::size_t, 2> retries{};  // the number of each client's second write, or 0
    std::vector<Time> manual_decisions{};  // when a conflict was resolved by hand

    // Once it is live.
    std::vector<int> senders{};        // the client of each write
    std::size_t settled_writes = 0;    // how many came before Journal::opening_balance
    std::vector<bool> is_finished{};   // whether each write has ever stopped pending
    std::array<bool, 2> owes_write{};  // Partition Network has yet to send this client's
    int round = 0;
    bool is_rewired = false;                 // a link has changed since this round began
    std::optional<NodeId> earlier_winner{};  // of an earlier round in the same partition

    // What the history has so far.
    std::array<NodeId, max_nodes> fencers{};  // who last powered off each node
    std::string events{};  // "[id lane about]" of each event that is marked only once
    std::array<Role, max_nodes> roles{Role::leader, Role::replica, Role::replica, Role::replica,
                                      Role::replica};
  };

  /// A conflict as it was just before it was resolved.
  struct Conflict {
    LogCluster cluster;
    Episode episode;
    Journal journal;
  };

  explicit SplitBrainScenario(distributed::Generator rng);

  // model.cpp: the settings, and the course of an episode.
  void declare_cluster();
  void declare_story_options();
  void declare_released_options();  // released.cpp
  void declare_free_play();
  Text why_not_change_sides(NodeId node) const;
  static LogCluster cluster_of(const Settings& settings, distributed::Generator rng);
  void begin_episode(distributed::Generator rng);
  void start_over() { begin_episode(rng_.split()); }
  void start_over_if_begun();
  void partition();
  void start_timeout();
  void start_timer();
  void send_write(int client);
  void send_due_writes();
  void decide_election_if_due();
  void heal();
  /// Resolves the conflict with the given balance, or else with last-write-wins.
  void resolve(std::optional<std::int64_t> balance = {});
  void reopen_conflict();
  bool can_heal() const;
  bool is_idle() const;
  double timer() const;
  Time second_write_at() const;
  Time answered_at() const;
  Time last_takeover_at() const;

  // moves.cpp: the buttons, and cutting or healing one link at a time.
  void declare_partition();
  void declare_decision();
  Range balance_range() const;
  void declare_cuts();
  void declare_writes();
  void declare_link_heals();
  void declare_second_choice();
  /// Whether a cut can begin this episode or, once it has ended, the next.
  bool can_begin() const;
  bool can_send(int client) const;
  bool can_cut_link(NodeId a, NodeId b) const;
  bool can_heal_link(NodeId a, NodeId b) const;
  Text why_not_begin() const;
  Text why_not_send(int client) const;
  Text why_not_heal() const;
  void cut_link(NodeId a, NodeId b);
  void cut_before_timeout(const std::vector<NodePair>& cuts);
  void cut_after_timer_start(NodeId a, NodeId b);
  void heal_link(NodeId a, NodeId b);
  void run_trial(const std::vector<NodePair>& cuts);
  void update_sides();
  static std::size_t link_index(NodeId a, NodeId b) { return std::size_t{a} * max_nodes + b; }

  // play.cpp
  bool is_dare_set() const { return settings_.promotion == Promotion::majority; }
  void leave_verdict();
  void take_over();
  void open_statement();
  void play_write(int client);
  /// Makes these the links that are cut.
  void play_cuts(const std::vector<NodePair>& cuts);
  void continue_play();
  void write_now(int client);
  void set_cuts(const std::vector<NodePair>& cuts);
  void start_round();
  void end_round();
  void stay_active_for(Time time);
  Time round_ends_at() const;
  bool is_electing() const { return journal_.is_live && protocol_.split() && !is_decided(); }
  bool needs_another_round() const;
  bool was_just_deposed() const;
  /// The node itself if it leads, and otherwise the newest leader that it would follow.
  std::optional<NodeId> leader_heard_by(NodeId node) const;
  bool is_leaderless(NodeId node) const { return protocol_.up(node) && !leader_heard_by(node); }
  bool has_leader_without_majority() const;
  NodeId home_of(int client) const;
  NodeId recipient_of(int client) const;
  void note_finished_writes();
  bool is_pending(const LogCluster::Write& write) const;
  Text why_not_write(int client) const;

  // retries.cpp
  std::optional<int> next_to_retry() const;
  void retry_if_idle();
  /// The client that sent the write with this number, if it is a retry.
  std::optional<int> retrier_of(std::size_t write) const;
  std::optional<int> latest_retrier() const { return retrier_of(protocol_.writes().size()); }
  /// Who sent the write with this number to this node.
  int client_of(std::size_t write, NodeId node) const;

  // comparison.cpp
  void declare_comparison();
  void rerun_comparison();
  void forget_results();
  PolicyResult simulate_policy(Promotion policy, distributed::Generator rng) const;

  // history.cpp
  void record_role_changes(Milliseconds at);
  /// The number of the latest write that was sent to a node, or 0.
  std::size_t latest_write_to(NodeId node) const;

  // outcome.cpp: the facts that the rules share with outcome(), which explains them.
  bool is_fresh() const { return episode_.ends == 0; }
  bool is_cutting() const { return !protocol_.split() && !cuts().empty(); }
  bool can_start_timeout() const { return is_cutting() && journal_.sides.splits(); }
  bool is_healing() const { return protocol_.split() && episode_.healed.any(); }
  bool is_decided() const { return episode_.writes_at < never; }
  bool is_syncing() const { return !protocol_.split() && protocol_.leaders().size() > 1; }
  bool in_conflict() const { return !protocol_.contradiction().empty(); }
  bool is_cut(NodeId a, NodeId b) const {
    return b < protocol_.size() && !protocol_.connected(a, b);
  }
  bool is_over() const;
  Phase phase() const;
  std::optional<NodeId> elected() const;
  bool lacks_majority(NodeId node) const;
  std::vector<NodePair> cuts() const;
  NodeId target_of(int client) const;
  /// Whether a node's log has an entry that `leader` wrote.
  bool holds(NodeId node, NodeId leader) const;
  Text name_of(std::size_t write, NodeId node) const;
  std::vector<ClientWrite> writes() const;
  std::int64_t stored_balance() const { return protocol_.value(protocol_.leaders().front()); }
  std::int64_t correct_balance() const;
  PolicyResult result() const;
  Fate fate_of(const LogCluster::Write& write) const;
  NodeState node_state(NodeId node, const std::vector<ClientWrite>& writes) const;
  void add_election(Outcome& outcome) const;
  void add_clients(Outcome& outcome) const;
  void add_recovery(Outcome& outcome) const;

  distributed::Generator rng_;
  Settings settings_;
  Episode episode_;
  Journal journal_;
  Dare dare_;
  std::shared_ptr<const Conflict> last_conflict_;  // shared, because checkpoints copy the model
  PastResults past_results_;
  mutable std::optional<Comparison> comparison_;  // a cache, unless rerun_comparison() has set it
  bool has_just_compared_ = false;
};

}  // namespace microsims::split_brain
