#pragma once
// A feed on three replicas, with three clients and a selectable consistency level. Checkers judge
// the resulting history against each consistency model.
//
//   Ann ──write 1──► Node 1 ── after the lag ──► Node 2, Node 3
//   Ben ──read─────────────────────────────────► Node 3: 0?
//
// Register 0 holds the latest post, and register 1 the latest reply. Changing the level resets the
// replicas, so a history never mixes levels. One second of run time is 40 ms on the network.

#include <optional>
#include <string>
#include <vector>

#include "consistency_levels/model/ladder.hpp"
#include "replication/baseball.hpp"
#include "replication/tunable_store.hpp"
#include "stage/model/news.hpp"
#include "stage/protocol/database_messages.hpp"
#include "stage/protocol/holding_model.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

using distributed::history::History;
using distributed::history::Operation;
using distributed::replication::NodeId;
using distributed::replication::StoreCall;
using distributed::replication::TunableStore;

/// The latency of a completed call: "10 ms".
std::string time_taken(const StoreCall& call);
/// A history with evenly spaced times, and the checkers' verdict on it.
struct CheckedHistory {
  History history{};
  std::int64_t quiet = Operation::none;  // when the replicas converged
  unsigned holds = 0;                    // a bit for each level
  std::size_t broken = 0;                // the violated level to explain, from 1; 0 if all hold
  std::vector<std::size_t> places{};     // the operations that violate it
  std::string witness{};                 // those operations, as a sentence

  /// Replaces the history and renumbers its times as 0, 2, 4, …, but keeps the verdict.
  void take(History now, std::int64_t agreed);
  void judge();
  bool is(std::size_t level) const { return (holds >> level & 1) != 0; }
  /// Only a read can violate a level.
  bool has_read() const;
  std::vector<std::size_t> what_breaks(std::size_t level) const;
  /// Explains in a sentence how those operations violate the level.
  std::string why_not(std::size_t level, const std::vector<std::size_t>& by) const;
};

class ConsistencyLevels : public HoldingModelOf<ConsistencyLevels, TunableStore> {
 public:
  static constexpr NodeId nodes = 3, clients = 3;

  explicit ConsistencyLevels(std::uint64_t seed);

  const TunableStore& store() const { return protocol_; }
  /// Whether every call is answered and every write is everywhere. Acks may still be in flight.
  bool has_finished() const { return protocol_.converged() && waiting_.empty(); }
  NodeId client() const { return static_cast<NodeId>(client_); }
  NodeId node() const { return static_cast<NodeId>(node_); }
  std::uint32_t key() const { return uses_reply_ ? 1 : 0; }
  bool cut() const { return cut_; }
  static NodeId client_of(const StoreCall& call) { return call.client - nodes; }
  static int lane_of_node(NodeId node) { return static_cast<int>(clients + node); }
  /// The buttons for moves in the scene: "read-a-3" and "deliver-1-3".
  static std::string read_id(NodeId client, NodeId node);
  static std::string deliver_id(NodeId from, NodeId to) {
    return phrase({"deliver-", from + 1, "-", to + 1});
  }
  /// A write's position among the writes to its own register, from 1.
  std::size_t number_of(std::uint32_t write, std::uint32_t key) const;
  bool is_written(std::uint32_t key) const { return number_of(UINT32_MAX, key) > 0; }
  /// "Post 1", "Reply 1", "no post"
  std::string name_of_post(std::uint32_t write, std::uint32_t key) const;

  /// For a stale read, a newer write that was acknowledged before the read began, preferring the
  /// reader's own. Null for any other call.
  const StoreCall* missed_by(const StoreCall& read) const;
  /// An earlier call by the client of `call` that wrote or read something newer than `read` did, or null.
  const StoreCall* seen_newer_before(const StoreCall& call, const StoreCall& read) const;
  /// The weakest guarantee that a read violates.
  enum class Anomaly : std::uint8_t { none, own_write, went_back, reply_first, stale };
  Anomaly anomaly_of(const StoreCall& read) const;
  /// What a client sees, for both the scene and screen readers.
  struct Feed {
    const StoreCall* last = nullptr;  // its latest call
    const StoreCall* known[2] = {};   // its latest write or completed read of each register
    std::string status{};             // "Wrote in 10 ms"
  };
  Feed feed(NodeId client) const;
  /// The register that a node's replication messages carry. The trace omits payloads, so this is
  /// known only if the node has handled just one register.
  std::optional<std::uint32_t> key_sent_by(NodeId node) const;
  /// Whether a node has received its first reply but can't apply it yet.
  bool is_holding_reply(NodeId node) const;
  /// Whether the last update that one node sent to another has arrived.
  bool has_updated(NodeId from, NodeId to) const;
  /// Whether the response to a client's unfinished call is in flight.
  bool is_served(const StoreCall& call) const;
  /// Just after a strong read, the node whose answer completed the majority, and the node that asked.
  std::optional<std::pair<NodeId, NodeId>> majority_partner() const;

  /// The latest response or move on the network. A new call makes it old news.
  struct LastEvent {
    enum Kind : std::uint8_t { none, response, partition, heal, delivery } kind = none;
    NodeId from = 0, to = 0;  // a delivery's nodes; a response goes `to` a client
  };
  const LastEvent& last_event() const { return last_event_; }
  /// The latest call that has no response yet, or null.
  const StoreCall* waiting_call() const {
    return waiting_.empty() ? nullptr : &protocol_.calls()[waiting_.back()];
  }
  /// Caps the history, because judging it takes quadratic time.
  bool is_full() const { return protocol_.calls().size() >= request_limit / 4; }
  using HoldingModelOf::waits_for_delivery;

  /// The history since the level was last changed.
  const CheckedHistory& live() const { return live_; }
  /// Whether the selected level guarantees this rung of the ladder on a single register.
  bool promises(std::size_t level) const;
  const Named& level() const;
  distributed::replication::Service service() const { return level_; }
  /// The editable history in Experiments, its selected operation, and its explanation.
  const CheckedHistory& draft() const;
  int chosen() const { return operation_ - 1; }
  std::string draft_words() const;
  struct Cost {
    Text level;
    double write_ms, read_ms;
    bool is_available;  // whether the node would respond during a partition
  };
  /// Measures a write and then a read on a node at each level, weakest first.
  std::vector<Cost> costs(NodeId on) const;
  /// How often a reader got each score in 600 baseball games.
  static const distributed::replication::ScoresRead& scores(std::size_t reader);

  /// Names the strongest level that holds and the next one up, which doesn't.
  static std::string verdict(const CheckedHistory& judged);

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string arrow_label(const Message& message) const override;

 protected:
  void declare() override;
  Time next_event_time() const override;
  int lane_of(NodeId node, NodeId other) const override;
  void record_new_events(Milliseconds at) override;
  bool should_hold(const Message& message) const override;
  bool is_working() const override;

 private:
  enum class Client : std::uint8_t { a, b, c };
  enum class Node : std::uint8_t { one, two, three };

  void declare_draft();
  bool is_idle(NodeId client) const;
  void declare_moves();
  void call(NodeId client, NodeId node, Operation::Kind kind, std::uint32_t key);
  void reload(NodeId client, NodeId node);
  void restart_protocol();
  void record_response(Milliseconds at, const StoreCall& call);
  void record_violation(Milliseconds at, unsigned held);
  Operation& selected_operation();
  Range start_time_range();
  void take(const History& history, std::int64_t quiet, bool changed);
  void show_example();

  static constexpr int lag_ms = 100;

  distributed::replication::Service level_ = distributed::replication::Service::eventual;
  Client client_ = Client::a;
  Node node_ = Node::one;
  bool uses_reply_ = false, cut_ = false;
  bool has_replied_ = false;          // in the scene, without switching registers
  std::vector<std::size_t> waiting_;  // calls still awaiting a response
  std::vector<std::size_t> reloads_;  // reads of the reply, after which the client reads the post
  bool answers_alone_ = false;        // whether the last call would survive a partition
  LastEvent last_event_;
  std::int64_t converged_at_ = Operation::none;
  CheckedHistory live_;
  mutable CheckedHistory draft_;  // draft() judges it, because only the last one is ever shown
  mutable bool is_draft_judged_ = false;
  bool is_draft_edited_ = false;  // the draft differs from the live history
  int operation_ = 1;
  int is_ = rung("sequential") + 1, is_not_ = rung("linearizable") + 1;  // the sliders count from 1
};

}  // namespace microsims
