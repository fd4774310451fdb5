#pragma once
// Nodes 1-3 replicate an album of 16 photos (one row each), and nodes 4-6 store hints for them.
// Core's ReplicatedRows runs the protocol. This class adds the controls, and records what each move did.

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "repair/replicated_rows.hpp"
#include "replica_repair/model/tree_diff.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims {

using distributed::ReplicatedRows, distributed::RowMessage;

class ReplicaRepair : public ProtocolModelOf<ReplicaRepair, ReplicatedRows> {
 public:
  static constexpr NodeId nodes = 6, replica_count = 3;
  static constexpr std::uint32_t rows = 16;
  using RowId = ReplicatedRows::RowId;

  enum class Mechanism : std::uint8_t { none, handoff, read_repair, anti_entropy };
  struct Repair {
    NodeId node;
    RowId row;
    Mechanism mechanism;
  };
  /// Why one of a replica's photos is the way it is.
  struct Diagnosis {
    RowId row;
    Text words;
    Tone tone{};
  };

  /// The latest command, unless it was a read or a comparison.
  enum class Move : std::uint8_t { none, edit, erase, crash, restart, skip_hours, skip_days };
  struct LastMove {
    Move kind = Move::none;
    NodeId node = 0;  // that crashed or restarted
  };
  enum class ReadResult : std::uint8_t { revived, stale, unrepaired, deleted, latest };

  explicit ReplicaRepair(std::uint64_t seed);

  const ReplicatedRows& replicas() const { return protocol_; }
  static std::string node_control_id(NodeId node);

  bool keeps_hints() const { return hints_; }
  std::size_t replicas_up() const;
  std::optional<NodeId> first_replica_down() const;
  distributed::RowCopy newest_copy(RowId row, bool counts_hints = true) const;
  /// Whether the replica's hints have expired since the last write, crash or restart.
  bool has_expired_hints(NodeId node) const { return has_expired_hints_[node]; }

  const LastMove& last_move() const { return last_move_; }
  /// The row that was edited or deleted last.
  std::optional<RowId> written_row() const { return written_row_; }
  /// What the latest command finds, if it is a read.
  std::optional<ReadResult> read_result() const;
  /// Whether the user has dropped one of the latest command's messages.
  bool has_dropped_message() const;

  /// Whether the copy is stale or should have been deleted.
  bool is_wrong(NodeId node, RowId row) const;
  bool is_wrong_anywhere(RowId row) const;
  /// Whether only hints had the row's latest write, and they have expired.
  bool is_lost(RowId row) const;
  /// How many rows that is true of. After the next write, the loss is old news and this returns 0.
  std::uint32_t newly_lost() const;
  bool is_repaired(NodeId node, RowId row) const;
  bool is_healthy(NodeId node) const {
    return protocol_.up(node) && missed_writes(node) == 0 && !has_revived(node) &&
           newly_lost() == 0;
  }
  /// The replica's latest repair, or else its first fault, starting from current_row().
  std::optional<Diagnosis> diagnose(NodeId node) const;
  /// The replica that last brought a deleted row back.
  std::optional<NodeId> reviver() const { return reviver_; }
  /// Whether a deleted row has come back since the latest command.
  bool has_just_revived() const { return has_just_revived_; }
  /// The number of rows that are newer on another replica.
  std::uint32_t behind(NodeId node) const;
  /// Like behind(), but also counts writes that only a hint has, and writes to revived rows.
  std::uint32_t missed_writes(NodeId node) const;
  /// Whether the replica has a row whose tombstones have been purged, with nothing newer to replace it.
  bool has_revived(NodeId node) const;
  /// The number of deleted rows that have come back.
  std::uint32_t revived() const;
  /// Whether all replicas are up and identical.
  bool is_in_sync() const;
  std::size_t hints_of(NodeId stand_in) const;
  std::string node_status(NodeId node) const;
  /// The name of the message's type, except that the writes of a delete say so.
  std::string label_of(const Message& message) const;

  /// The selected row, which Edit, Delete and Read act on.
  RowId current_row() const { return selected_ - 1; }

  /// Whether any message has been sent since the latest command.
  bool has_new_messages() const { return last_message() > before_command_; }
  /// The copies repaired since the latest command.
  const std::vector<Repair>& repairs() const { return repairs_; }
  /// What made the last of them.
  Mechanism mechanism() const {
    return repairs_.empty() ? Mechanism::none : repairs_.back().mechanism;
  }
  /// The Merkle trees at the start of the latest anti-entropy run, until the next command.
  const std::optional<TreeDiff>& tree_diff() const { return tree_diff_; }

  // The learner can also compare the trees by hand. The root is 1, and the children of i are 2i and 2i + 1.

  static constexpr std::uint32_t tree_size = 2 * rows - 1;
  static std::string check_id(std::uint32_t index) { return phrase({"check-", index}); }
  bool is_comparing_by_hand() const { return checked_ != 0; }
  /// Whether the learner or anti-entropy has compared this hash.
  bool has_compared(std::uint32_t index) const;
  /// Whether the comparisons so far show that it differs, if only because its sibling matches.
  bool is_known_to_differ(std::uint32_t index) const;
  /// "3 of 31 hashes compared", or empty if there is no tree_diff().
  std::string hashes_compared() const;

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string arrow_label(const Message& message) const override;

 protected:
  void declare() override;
  void record_new_events(Milliseconds at) override;
  void record_messages() override;
  int lane_of(NodeId node, NodeId) const override {
    return node == protocol_.client() ? 0 : static_cast<int>(node) + 1;
  }

 private:
  struct Arrival {
    NodeId node;
    RowMessage::Kind kind;
  };

  /// The messages that the client sent for one command.
  struct Request {
    MessageNumber first, last;
    RowId row;
    bool is_delete;
  };

  const Request* request_of(const Message& message) const;
  void declare_nodes();
  MessageNumber last_message() const;
  void clear_highlights();
  void write(bool is_delete);
  void read();
  void compare();
  void skip(Move move, int hours, const char* event, Text words);
  bool is_revived(NodeId node, RowId row) const;
  bool has_newer_copy(NodeId node, RowId row) const;
  bool can_check(std::uint32_t index) const;

  RowId selected_ = 9;  // the photo's number, from 1
  bool hints_ = true, read_repair_ = true;
  std::optional<RowId> written_row_;
  std::uint32_t checked_ = 0;      // a bit for each hash that the learner has compared
  std::optional<RowId> read_row_;  // if the latest command was a read
  LastMove last_move_;
  std::array<bool, replica_count> has_expired_hints_{};
  std::optional<NodeId> reviver_;
  std::uint32_t revived_ = 0;
  bool has_just_revived_ = false;
  MessageNumber before_command_ = 0;  // the last message sent before the latest command
  std::vector<Request> requests_;
  std::array<std::uint64_t, rows> hinted_versions_{};  // each row's newest hint before a skip
  bool has_new_loss_ = false;
  std::vector<Repair> repairs_;
  std::optional<TreeDiff> tree_diff_;
  // As of the previous event, to tell which rows a repair changed.
  std::array<std::array<std::uint64_t, rows>, replica_count> versions_{};
  std::vector<Arrival> arrived_;  // not yet recorded as events
};

}  // namespace microsims
