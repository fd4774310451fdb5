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
#include "stage/model/self_narrating.hpp"
#include "stage/model/task.hpp"
#include "stage/protocol/database_messages.hpp"
#include "stage/protocol/holding_model.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

using distributed::replication::NodeId;
using distributed::replication::ReplicaSet;
using distributed::simulation::Time;

class ReplicationLag : public HoldingModelOf<ReplicationLag, ReplicaSet>, public SelfNarrating {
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
  enum class Shown : std::uint8_t { there, sending, saved, gone, lost, back, loading };
  struct Comment {
    std::uint32_t write;
    Shown how;
  };
  struct Page {
    std::vector<Comment> comments;  // oldest first
    Shown status = Shown::there;
  };
  Page page() const;
  /// A few words on the state of a request or a node.
  struct Caption {
    std::string words{};
    Tone tone = Tone::plain;
    Text complaint{};  // what the user says
  };
  /// The outcome that the phone shows. Without `checks_monotonic`, an older page is just stale.
  Caption phone_caption(bool checks_monotonic = true) const;
  Caption node_caption(NodeId node) const;
  /// The ACKs that the leader has for the user's latest write. Empty if it doesn't wait for any.
  Caption ack_count() const;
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

  /// The outcome of the user's latest request.
  News news() const;
  /// A node's id ("replica-1"), name ("Replica 1") and status ("1 write behind, lag 12 ms").
  static const char* id(NodeId node);
  std::string name(NodeId node) const;
  std::string lag_words(NodeId node) const;
  /// Lists the writes that were lost or dropped from the logs. Empty if there are none.
  std::string losses() const;
  /// Whether the message is the response to a stale or non-monotonic read.
  bool is_bad_answer(const Message& message) const;
  /// Whether the node is holding a read until it has applied the write that the read needs.
  bool holds_read(NodeId node) const;
  /// Whether the current leader inherited this write from an earlier leader.
  bool survived_failover(const distributed::replication::WriteRecord& write) const;
  /// Whether a failover lost the write, and no later one promoted a node that still had it.
  bool is_lost(const distributed::replication::WriteRecord& write) const {
    return write.lost && !survived_failover(write);
  }
  /// Whether the write never reached a leader and is no longer on its way to one.
  bool never_reached_leader(const distributed::replication::WriteRecord& write) const;
  /// Whether the read saw the user's latest write while the leader was still waiting for ACKs.
  bool saw_unacknowledged(const distributed::replication::NodeRead& read) const;
  /// A node that is down, and without whose ACK a synchronous write can't finish.
  std::optional<NodeId> blocker_of(const distributed::replication::WriteRecord& write) const;
  /// The number of live nodes that have the write.
  int live_copies(const distributed::replication::WriteRecord& write) const;
  int live_nodes() const { return static_cast<int>(protocol_.cluster().live()); }
  distributed::replication::Remedy remedy() const { return remedy_; }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::string describe() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;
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
  /// Whether log entries reached a node that had already switched to a newer leader.
  bool refused(const Message& message) const override;
  bool should_fast_forward() const override;
  void record_new_events(Milliseconds at) override;
  Time next_event_time() const override;
  bool should_hold(const Message& message) const override;
  bool is_working() const override;

 private:
  enum class From : std::uint8_t { leader, replica_1, replica_2, replica_3, any };
  enum class Move : std::uint8_t { request, crash, restart, cut, heal, delivery };
  struct LastMove {
    Move kind = Move::request;
    NodeId node = 0;
  };
  void action(const char* id, Text label, void (ReplicaSet::*what)());
  bool full() const;
  void declare_faults();
  void declare_moves();
  void send_read(std::optional<NodeId> node);
  void crash_or_restart(NodeId node, bool up);
  /// Names a comment the way the scene does: “Cute!”, “Aww” (C).
  std::string comment_name(std::uint32_t write) const;
  std::string comment_names(const std::vector<std::uint32_t>& writes) const;
  News news_of(const distributed::replication::WriteRecord& write) const;
  News news_of(const distributed::replication::NodeRead& read) const;
  void load_page(const distributed::replication::NodeRead& read);
  /// Whether the latest page has the write and the previous one lacked it.
  bool is_back(const distributed::replication::WriteRecord& own) const;
  /// How many replicas the leader currently waits for.
  int acks_needed() const;
  /// Explains what the read strategy did with the latest read. Empty if it did nothing.
  std::string strategy_note() const;
  /// Names the last move. Empty for a request, whose outcome says enough.
  std::string move_news() const;
  /// The current read, unless it has ended and a later move is more interesting.
  const distributed::replication::NodeRead* read_to_report() const;
  /// Adds a request to deliver the log, if time has stopped for that.
  StatusLine with_delivery_cue(std::string news) const;
  StatusLine request_status() const;
  std::string status_without_write() const;
  std::string status_before_ack(const distributed::replication::WriteRecord& own) const;
  std::string status_after_loss(const distributed::replication::WriteRecord& own) const;
  bool page_predates_earlier_ack(const distributed::replication::WriteRecord& own) const;
  std::string status_after_write(const distributed::replication::WriteRecord& own) const;
  std::string status_after_read(const distributed::replication::WriteRecord& own) const;
  /// Whether a read sent now would return a stale page within 10 ms.
  bool would_miss() const;
  /// Whether a response can still arrive.
  bool is_pending(const distributed::replication::NodeRead& read) const;
  bool only_leader_has(const distributed::replication::WriteRecord& write) const;
  /// Whether any node, live or not, has the write in its log.
  bool is_in_a_log(std::uint32_t write) const;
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

const tasks::Story& replication_lag_story();

}  // namespace microsims
