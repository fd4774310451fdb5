#pragma once
// A cluster that elects its leader with Raft or the Bully algorithm. The protocol is core's Electorate.
// This model adds the controls, the timeline marks and Ongaro's failover experiment.
// It runs in slow motion: 100 ms on the network take one second.

#include <optional>
#include <string>
#include <vector>

#include "election/electorate.hpp"
#include "election/failover_times.hpp"
#include "internal/raft_turns/raft_turns.hpp"
#include "leader_election/model/vote_history.hpp"
#include "stage/model/news.hpp"
#include "stage/protocol/protocol_model.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

using distributed::election::ElectionMessage;
using distributed::election::Electorate;
using distributed::election::FailoverTimes;
using StartingPoint = distributed::election::Situation;

namespace raft_turns = distributed::raft_turns;

/// "x=1 and x=2", with each entry in this wording.
std::string writes_in(const raft_turns::Log& log, Text wording);

/// A second cluster, in which the learner makes every move.
struct LogsByHand {
  enum class Move { none, term_rule, append, election, copy };

  raft_turns::Cluster cluster{};
  Move last_move = Move::none;
  std::optional<raft_turns::Election> election{};  // if that was the last move
  std::optional<std::size_t> copied_to{};          // if the last move copied an entry
  raft_turns::Log overwritten{};                   // by the last move
  bool has_committed = false;                      // with the last move
};

/// The last move, for the timeline and the status line. It must be of that kind.
std::string election_words(const LogsByHand& logs);
std::string copy_words(const LogsByHand& logs);

class LeaderElection : public ProtocolModelOf<LeaderElection, Electorate> {
 public:
  static constexpr NodeId most_nodes = 7;
  static constexpr std::size_t crashes = 1000;
  static constexpr int slow_motion = 10;

  /// What has happened since the last fault or repair.
  struct Episode {
    std::vector<std::uint32_t> discarded{};  // writes, some of them by `discarded_by`
    std::uint32_t unseated = 0;  // leaders that were deposed though they could reach a majority
    NodeId discarded_by = 0, last_unseated = 0;
    bool elected = false;
    bool is_new = false;               // the cluster was just reset
    std::optional<NodeId> outvoted{};  // ran for leader with an out-of-date log
    std::optional<NodeId> asked{};     // for pre-votes, while the leader was healthy
    std::size_t leaders_written_to = 0;
    // The move that began it. At most one of these is set.
    std::optional<NodeId> toggled_node{};
    int toggled_link = 0;
    std::uint32_t write = 0;
    bool healed = false;
  };

  explicit LeaderElection(std::uint64_t seed);

  const Electorate& nodes() const { return protocol_; }
  bool is_raft() const { return protocol_.is_raft(); }
  /// Null unless the scene shows this cluster instead.
  const LogsByHand* by_hand() const { return is_by_hand_ ? &by_hand_ : nullptr; }
  /// How many of the failover experiment's five nodes are down, and its results.
  std::uint32_t experiment_down() const { return second_down_ ? 2 : 1; }
  const FailoverTimes& failover_times() const;

  /// Whether an entry of a node's log can never be committed.
  bool is_doomed(NodeId node, std::size_t entry) const;
  /// The writes in a node's log: good if committed, and bad if they never can be. A new leader's
  /// no-op is left out, because it would look like a write that survived.
  std::vector<News> writes_of(NodeId node) const;
  /// How many votes a candidate has received, or 0 for any other node.
  std::size_t votes(NodeId node) const;

  /// Whether the node is asking for pre-votes.
  bool is_pre_voting(NodeId node) const {
    return protocol_.raft().role(node) == distributed::election::RaftRole::pre_candidate;
  }

  /// The nodes whose rejections have reached a candidate.
  distributed::election::Votes refusers(NodeId candidate) const;
  /// The candidate with the most votes, among those that can reach a majority if there are such.
  std::optional<NodeId> front_runner() const;
  /// The Raft candidates in the latest term that can reach a majority, plus any whose requests are
  /// in flight.
  std::vector<int> contenders() const;
  /// The leader that can commit a write. In Raft, it must be able to reach a majority.
  std::optional<NodeId> working_leader() const;
  /// The latest committed write. Writes are numbered, and write 3 is shown as x=3.
  std::uint32_t last_committed() const;
  /// The Raft leader that stepped down last, its term after that, and whether that term was news to it.
  struct StepDown {
    NodeId node;
    std::uint32_t term;
    bool saw_higher_term;
  };
  std::optional<StepDown> last_step_down() const { return last_step_down_; }
  const Episode& episode() const { return episode_; }
  const VoteHistory& history() const { return history_; }
  /// For how long this cluster has had no working leader, in total.
  double downtime_ms() const;
  /// Whether any node could win an election.
  bool is_electable() const;
  /// Whether the node's log is missing the latest committed write.
  bool lacks_write(NodeId node) const;
  /// Whether the node's log ends with a write that can never be committed.
  bool has_doomed_write(NodeId node) const;

  /// The log is limited because the safety check keeps a copy of it for every election.
  bool full() const {
    return is_raft() && protocol_.leader() &&
           protocol_.raft().log(*protocol_.leader()).size() >= request_limit / 4;
  }
  /// A Raft leader that has lost its majority and hasn't accepted a write since.
  std::optional<NodeId> cut_off_leader() const;
  /// How many nodes it can reach, including itself, and whether that is a majority.
  NodeId reached(NodeId node) const;
  bool reaches_majority(NodeId node) const;

  /// Links are numbered from 1 in the order 1–2, 1–3, 2–3, 1–4, ..., so that a link's number doesn't
  /// depend on the size of the cluster.
  int links() const { return static_cast<int>(protocol_.size() * (protocol_.size() - 1) / 2); }
  struct Link {
    NodeId a, b;
  };
  static Link link(int number);
  bool is_cut(int link) const { return !protocol_.linked(this->link(link).a, this->link(link).b); }
  std::string link_words(int link) const;
  /// The id of the toggle that cuts a link: "cut-1-3".
  static std::string link_control(int link);
  /// The id of the button that writes to one of several leaders.
  static std::string write_control(NodeId node) { return phrase({"write-to-", node + 1}); }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  /// The message counts of the latest Bully election.
  std::vector<Metric> message_counts() const;
  std::string_view moment() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string arrow_label(const Message& message) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  void record_messages() override;
  void record_new_events(Milliseconds at) override;

 private:
  explicit LeaderElection(distributed::Generator rng);
  Control& action(const char* id, Text label, MarkKind kind, void (Electorate::*what)());
  void declare_nodes();
  void declare_experiments();
  void declare_writes();
  void declare_moves_by_hand();
  /// Makes a move by hand, and records what it commits.
  void take_turn(LogsByHand::Move kind, Callback<void()> move);
  void write_logs_by_hand(Json& json) const;
  /// Call this before a fault or a repair.
  void begin_episode();
  void begin(StartingPoint situation);
  void crash_with_staggered_timeouts();
  void record_event(const distributed::election::ElectionEvent& event);

  Electorate::Settings settings_;
  distributed::Generator rng_;
  bool second_down_ = false;
  bool fault_injected_ = false;  // if so, Bully's expected message counts don't apply
  Episode episode_;
  std::vector<std::uint32_t> sender_terms_{0};  // by message number, which counts from 1
  bool is_idling_ = false;  // running only because the user asked it to keep going
  VoteHistory history_;
  std::optional<StepDown> last_step_down_;
  std::optional<NodeId> stranded_;  // lost its majority at some point since it was elected
  Time past_downtime_ = 0;
  std::optional<Time> down_since_;
  LogsByHand by_hand_;
  bool is_by_hand_ = false;
};

}  // namespace microsims
