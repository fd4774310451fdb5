#pragma once
// A leader and three replicas that store a site's comments, as seen from one user's phone.
//
//   You ──write──► leader   | 1 | 2 | 3 | 4 |
//    ▲               ├────► | 1 | 2 | 3 |        received: in the log, and acknowledged
//    └──read── replica ───► | 1 | 2 |            applied: visible to reads
//
// In slow motion, 20 ms of network time takes one second. Long waits with nothing in flight are
// fast-forwarded. All times on screen are network time since the start of the run.

#include <optional>
#include <string>
#include <vector>

#include "replication/lag_study.hpp"
#include "replication/replica_set.hpp"
#include "stage/model/news.hpp"
#include "stage/protocol/database_messages.hpp"
#include "stage/protocol/holding_model.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

using distributed::replication::NodeId;
using distributed::replication::ReplicaSet;
using distributed::simulation::Time;

class ReplicationLag : public HoldingModelOf<ReplicationLag, ReplicaSet> {
 public:
  static constexpr NodeId nodes = ReplicaSet::Settings::nodes;

  explicit ReplicationLag(std::uint64_t seed) : HoldingModelOf({50, 5}, ReplicaSet{seed}) {
    declare();
  }

  const ReplicaSet& set() const { return protocol_; }
  /// The experiments' results for the current settings, but always with asynchronous replication.
  /// Cached, because charts ask every frame.
  const distributed::replication::LagStudy& study() const;
  int read_after_ms() const { return read_after_ms_; }
  /// The study's means and their expected values. Only the loss is defined under overload.
  std::vector<Metric> averages() const;

  /// The node that the next read goes to, or nullopt for a random one.
  std::optional<NodeId> read_from() const;
  /// Converts a network time to milliseconds since the start of the run.
  double ms(Time at) const {
    return distributed::simulation::to_milliseconds(at - protocol_.origin());
  }

  /// A comment's state on the phone. The last two apply only to the page as a whole.
  enum class OnPhone : std::uint8_t { there, sending, saved, gone, lost, back, loading };
  struct Comment {
    std::uint32_t write;
    OnPhone how;
  };
  struct Page {
    std::vector<Comment> comments;  // in the order in which they were sent
    OnPhone status = OnPhone::there;
  };
  Page page() const;
  /// Whether only other visitors have been active, in which case the phone shows their view.
  bool shows_visitors() const;

  /// Whether other visitors have written anything since the run started.
  bool has_visitor_writes() const;
  /// The user's latest request if it is a read, and otherwise null.
  const distributed::replication::NodeRead* current_read() const;
  /// Formats a network duration in whole milliseconds.
  static std::string duration_text(Time duration);

  /// A comment's text, and the letter that stands for it in a crowded log.
  Text comment_words(std::uint32_t write) const;
  static std::string initial_of(std::uint32_t write);
  /// Names a comment the way the scene does: “Cute!”, “Aww” (C).
  std::string comment_name(std::uint32_t write) const;
  std::string comment_names(const std::vector<std::uint32_t>& writes) const;

  /// A node's id ("replica-1") and name ("Replica 1").
  static const char* id(NodeId node);
  std::string name(NodeId node) const;
  /// Whether the message is the response to a stale or non-monotonic read.
  bool is_bad_answer(const Message& message) const;
  /// Whether the node is holding a read until it has applied the write that the read needs.
  bool holds_read(NodeId node) const;
  /// Whether the current leader inherited this write from an earlier leader.
  bool survived_failover(const distributed::replication::WriteRecord& write) const;
  /// Whether the write never reached a leader and is no longer on its way to one.
  bool never_reached_leader(const distributed::replication::WriteRecord& write) const;
  /// A node that is down, and without whose ACK a synchronous write can't finish.
  std::optional<NodeId> blocker_of(const distributed::replication::WriteRecord& write) const;
  /// The number of live nodes that have the write.
  int live_copies(const distributed::replication::WriteRecord& write) const;
  int live_nodes() const { return static_cast<int>(protocol_.cluster().live()); }
  distributed::replication::Remedy remedy() const { return remedy_; }
  distributed::replication::ReplicationMode mode() const { return settings_.mode; }
  /// Whether the latest page has the write and the previous one lacked it.
  bool is_back(const distributed::replication::WriteRecord& own) const;
  /// How many replicas the leader currently waits for.
  int acks_needed() const;
  /// Whether a response can still arrive.
  bool is_pending(const distributed::replication::NodeRead& read) const;
  bool only_leader_has(const distributed::replication::WriteRecord& write) const;
  /// Whether any node, live or not, has the write in its log.
  bool is_in_a_log(std::uint32_t write) const;
  bool full() const;
  /// The read whose page the phone shows, or null before the first one returns.
  const distributed::replication::NodeRead* loaded_read() const {
    return loaded_ ? &protocol_.cluster().reads()[loaded_ - 1] : nullptr;
  }
  /// Whether the read strategy sent the latest read to another node than the user chose.
  bool was_read_rerouted() const {
    return chosen_node_ && chosen_node_ != protocol_.cluster().reads().back().node;
  }
  /// Whether log entries are being held for this node.
  bool has_held_log(NodeId node) const {
    return can_deliver(lane_of(protocol_.leader(), nodes), lane_of(node, node));
  }
  enum class Receiver : std::uint8_t { up, down };
  std::optional<NodeId> receiver_of_held_log(Receiver receiver) const;
  /// Whether the node's ACK for the write has arrived.
  bool has_acked(NodeId node, const distributed::replication::WriteRecord& write) const;
  using HoldingModelOf::waits_for_delivery;

  enum class Move : std::uint8_t { request, crash, restart, cut, heal, delivery };
  struct LastMove {
    Move kind = Move::request;
    NodeId node = 0;
    // What has happened since.
    bool has_failed_over = false;
    std::optional<NodeId> diverged{};  // a node that dropped entries to match the new leader
  };
  const LastMove& last_move() const { return last_move_; }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  /// "written-not-copied": a read now would miss the latest acknowledged write.
  /// "written-not-copied-again": the same, after a failover.
  /// "only-leader-has-it": a crash now would lose it.
  /// "some-have-it": the leader waited for a replica, so a crash now would not.
  std::string_view moment() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override { return database_message_kinds(); }
  std::string arrow_label(const Message& message) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  int lane_of(NodeId node, NodeId other) const override;
  bool should_fast_forward() const override;
  void record_new_events(Milliseconds at) override;
  Time next_event_time() const override;
  bool should_hold(const Message& message) const override;
  bool is_working() const override;

 private:
  enum class From : std::uint8_t { leader, replica_1, replica_2, replica_3, any };
  Control& action(const char* id, Text label, void (*what)(ReplicaSet&));
  void declare_faults();
  void declare_moves();
  void send_read(std::optional<NodeId> node);
  void crash_or_restart(NodeId node, bool up);
  void load_page(const distributed::replication::NodeRead& read);
  /// Whether a read sent now would return a stale page within 10 ms.
  bool would_miss() const;
  void record_event(Milliseconds at, const distributed::replication::ReplicaSetEvent& event);

  ReplicaSet::Settings settings_;  // bound to the controls, and copied to protocol_
  From from_ = From::replica_2;
  distributed::replication::Remedy remedy_ = distributed::replication::Remedy::none;
  int read_after_ms_ = 60;
  LastMove last_move_;
  std::optional<NodeId> chosen_node_;  // for the latest read, which a strategy may send elsewhere
  std::uint32_t loaded_ = 0;           // the latest answered read, or 0
  std::vector<std::uint32_t> loaded_comments_{1, 2};
};

}  // namespace microsims
