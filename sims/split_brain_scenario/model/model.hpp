#pragma once
// The model of a split brain: one LogCluster, whose links the reader cuts and heals, and two clients who write to it.
//
//             Ann ──► (1)   ¦   (2) ◄── Ben             each client reaches its own side only
//                           ¦   (3)
//
// Every move continues the same run. Partition Network cuts several links at once, and has both clients write once
// the election is over. The specified scene follows from that:
//
//   healthy ──► partitioned ──► elected ──► conflict ──► resolved
//        partition         10 s         heal        resolve
//
// model.cpp has the settings and the passing of time, moves.cpp the reader's moves, votes.cpp the elections that the
// reader calls, clients.cpp what Ann and Ben do, history.cpp what is noted after each step, and outcome.hpp what others
// may read.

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

/// Enables a control only while `why_not` gives no reason against it.
template <typename Reason>
Control& allow_unless(Control& control, Reason why_not) {
  return control.when([why_not] { return why_not().empty(); }, why_not);
}

class SplitBrainScenario : public ProtocolModelOf<SplitBrainScenario, LogCluster> {
 public:
  explicit SplitBrainScenario(std::uint64_t seed);

  const Settings& settings() const { return settings_; }
  /// Valid until the model changes.
  const Outcome& outcome() const;
  /// How every policy handles the chosen partition, which must have a node on each side.
  const Comparison& comparison() const;
  /// Whether one of the two writes of Partition Network has yet to be sent, or to be handled by its node.
  bool has_specified_write_to_come() const;
  /// Tests check outcome() against this.
  const LogCluster& cluster() const { return protocol_; }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;
  bool is_playing_run() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;

 protected:
  void declare() override;
  void reset_scene() override { start_over(rng_.split()); }
  Time next_event_time() const override;
  void record_messages() override;
  int lane_of(NodeId node, NodeId other) const override;
  bool refused(const Message& message) const override;
  void record_new_events(Milliseconds at) override;

 private:
  static constexpr Time never = simulation::never;

  /// What the model knows of a write beyond the cluster's record.
  struct Request {
    int client;
    Cause cause;
    int number;
    std::string name;
    std::bitset<max_nodes> holders{};    // the nodes whose log has ever held it
    Fate marked_fate = Fate::under_way;  // as the history last told it
    bool is_marked_lost = false;
  };

  /// The heartbeat timeout that the timer shows.
  struct Countdown {
    NodeId node;
    LogCluster::Timeout timeout;
    bool has_expired = false;
  };

  /// The latest election that the reader has called.
  struct Call {
    NodeId candidate;
    MessageNumber after;  // its messages have higher numbers
    bool is_open = true;
  };

  /// Everything that belongs to the current cluster. A new policy, size or choice of sides replaces both.
  struct Run {
    bool is_fresh = true;
    Journal journal{};
    std::vector<Request> requests{};  // one for each of the cluster's writes()
    std::size_t first_current = 0;    // the first write for which ClientWrite::is_current holds
    std::array<Time, 2> writes_due{never, never};  // when each client writes for Partition Network
    std::optional<Countdown> countdown{};          // until its election is won or given up
    NodeId timed_node = 1;                         // of the latest countdown
    bool is_timer_started = false;  // by Partition Network or its own button, in this partition
    std::optional<Call> call{};
    std::optional<Refusal> stale_leader_refusal{};  // since the links last changed

    // The cluster as the history last told it.
    std::array<Role, max_nodes> roles{Role::leader, Role::replica, Role::replica, Role::replica,
                                      Role::replica};
    Time elected_at = never;
    bool was_in_conflict = false;
    bool is_agreement_marked = true;  // since the latest cut
  };

  /// A conflict as it was just before it was resolved, for Choose Again.
  struct Conflict {
    LogCluster cluster;
    Run run;
  };

  explicit SplitBrainScenario(distributed::Generator rng);

  // model.cpp
  void declare_example();
  void declare_settings();
  static LogCluster cluster_of(const Settings& settings, distributed::Generator rng);
  void start_over(distributed::Generator rng);
  bool is_timer_held() const;
  bool is_specified_scene() const;
  PolicyResult simulate_policy(Promotion policy, distributed::Generator rng) const;

  // moves.cpp
  void declare_partition();
  void declare_decision();
  void declare_links();
  void declare_writes();
  Text why_not_partition() const;
  Text why_not_heal() const;
  Text why_healing_waits() const;
  Text why_not_cut(NodePair link) const;
  Text why_not_restore(NodePair link) const;
  Range balance_range() const;
  void begin_move();
  void partition();
  void toggle_link(NodePair link);
  /// Makes these the links that are cut.
  void rewire(const std::vector<NodePair>& cuts);
  void set_cuts(const std::vector<NodePair>& cuts);
  /// Resolves the conflict with the given balance, or else with last-write-wins.
  void resolve(std::optional<std::int64_t> balance = {});
  void reopen_conflict();

  // votes.cpp
  void declare_votes();
  bool awaits_calls() const;
  Text why_not_ask(NodeId node) const;
  void ask_for_votes(NodeId node);
  void note_vote();
  void note_refusal_of(NodeId stale_leader);
  void add_vote(Outcome& outcome) const;

  // clients.cpp
  NodeId home_of(int client) const;
  NodeId recipient_of(int client) const;
  std::int64_t next_balance(int client, NodeId node) const;
  std::optional<std::size_t> latest_write_of(int client) const;
  Fate fate_of(std::size_t write) const;
  Text why_not_write(int client) const;
  void write(int client, Cause cause);
  void drop_writes_across(const std::vector<NodePair>& cuts);
  void drop_outdated_writes();
  void schedule_writes(Time first);
  void send_due_writes();
  void retry_if_settled();

  // history.cpp
  /// There is newer news than the writes so far.
  void age_writes() { run_.first_current = run_.requests.size(); }
  void note_roles();
  void note_election();
  void note_countdown();
  void note_writes();
  void note_recovery();
  void mark_node(MarkKind kind, const char* id, Text words, NodeId node);
  std::size_t latest_write_to(NodeId node) const;

  // outcome.cpp: the facts that the rules share with outcome(), which explains them.
  bool is_syncing() const { return !protocol_.split() && protocol_.leaders().size() > 1; }
  bool in_conflict() const { return !protocol_.contradiction().empty(); }
  bool is_cut(NodePair link) const;
  bool is_over() const { return !run_.journal.is_recovering && protocol_.leaders().size() == 1; }
  Phase phase() const;
  double timer() const;
  std::vector<NodeId> reach_of(NodeId node) const;
  bool lacks_majority(NodeId node) const;
  std::vector<NodePair> cuts() const;
  bool holds(NodeId node, std::size_t write) const;
  std::vector<ClientWrite> writes() const;
  std::int64_t stored_balance() const { return protocol_.value(protocol_.leaders().front()); }
  std::int64_t correct_balance() const;
  PolicyResult result() const;
  LogEntry entry_of(const LogClusterEntry& entry, const std::vector<ClientWrite>& writes) const;
  NodeState node_state(NodeId node, const std::vector<ClientWrite>& writes) const;
  void add_clients(Outcome& outcome) const;
  void add_recovery(Outcome& outcome) const;
  Outcome read_cluster() const;

  distributed::Generator rng_;
  Settings settings_;
  Run run_;
  int specified_partitions_ = 0;                   // only the first counts down in real time
  std::shared_ptr<const Conflict> last_conflict_;  // shared, because checkpoints copy the model
  mutable std::optional<Outcome> outcome_;         // a cache, until the cluster's next step
  mutable std::optional<Comparison> comparison_;   // a cache, until the next run
};

}  // namespace microsims::split_brain
