#pragma once
// Workers that share an invoice in storage, and a replicated service that grants them a lock on it.
//
//   (1)   (2)   (3)      the servers agree on who holds the lock
//     \    |    /
//   (A)   (B)   (C)      a paused worker doesn't notice that its lease has expired
//     \    |    /
//      Storage           with fencing on, rejects tokens lower than the highest it has seen
//
// The protocol is core's LockService. This class adds the invoice, the controls and the events.
// When the learner plays the workers by hand, a holder writes only when told to, and the clock waits.

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "coordination/lock_service.hpp"
#include "coordination_service/texts.hpp"
#include "stage/model/news.hpp"
#include "stage/model/words.hpp"
#include "stage/protocol/protocol_model.hpp"
#include "stage/text/text.hpp"

namespace microsims {

using distributed::coordination::LockMessage;
using distributed::coordination::LockService;

class CoordinationService : public ProtocolModelOf<CoordinationService, LockService> {
 public:
  static constexpr NodeId workers = 3, most_servers = 7;

  static constexpr Named letters[] = {{"a", "A"}, {"b", "B"}, {"c", "C"}};

  /// In dollars: the invoice before any write, and the item that each worker adds.
  static constexpr int first_total = 100, prices[] = {20, 50, 5};

  /// One occasion on which the service granted the lock.
  struct Grant {
    NodeId worker = 0;
    std::uint64_t token = 0;
    bool has_expired = false;
    int read = first_total;  // the total that the worker read on getting the lock
    int source_write = -1;   // the index of the write that it came from, if any
  };

  /// The protocol doesn't expose a message's contents, so they are inferred when it is sent.
  struct Purpose {
    enum Kind : std::uint8_t { routine, acquire, renew, release, grant, expiry, write, rejection };
    MessageNumber message = 0;
    Kind kind = routine;
    std::uint64_t token = 0;
  };

  static constexpr int lease_seconds = 4;

  explicit CoordinationService(std::uint64_t seed);

  const LockService& service() const { return protocol_; }
  NodeId chosen() const { return static_cast<NodeId>(worker_); }
  bool is_fencing() const { return is_fencing_; }
  /// The lease in the experiment, in seconds. It doesn't affect the scene.
  int tested_lease() const { return tested_lease_; }

  static std::string name(NodeId worker) {
    return fill(coordination_service_texts::worker_name, {{"letter", letters[worker].label}});
  }
  /// The toggle that pauses and resumes a worker: "worker-a".
  static std::string node_control_id(NodeId worker) {
    return phrase({"worker-", letters[worker].id});
  }

  /// A button for one worker's move by hand: "lock-a", "write-a", "pause-a" or "resume-a".
  static std::string move_id(std::string_view verb, NodeId worker) {
    return phrase({verb, "-", letters[worker].id});
  }
  bool is_by_hand() const { return is_by_hand_; }

  static std::string dollars(int amount) {
    return fill(coordination_service_texts::money, {{"amount", amount}});
  }
  Grant grant_of(std::uint64_t token) const;
  /// What the holder of this token writes, which is the total that it read plus its own item: "$120".
  std::string total(std::uint64_t token) const { return dollars(total_of(grant_of(token))); }
  /// The total in storage.
  std::string invoice() const { return dollars(stored_total_); }

  /// What the learner last acted on, until there is newer news.
  struct Move {
    std::optional<NodeId> worker{};
    std::optional<NodeId> server{};
  };
  const Move& last_move() const { return last_move_; }
  bool is_full() const { return protocol_.writes().size() >= 200; }
  bool can_take(NodeId worker) const { return !protocol_.worker(worker).wants && !is_full(); }
  bool is_writing() const;

  /// Oldest first.
  const std::vector<Grant>& grants() const { return grants_; }
  /// The latest token that storage accepted after its lease had ended but before it saw a newer one, or 0.
  std::uint64_t late_token() const { return late_token_; }
  /// The seconds until the holder's lease expires, or nullopt if there is no lease to renew.
  std::optional<double> lease_left() const;

  /// The write whose total is in storage, or null if there is none.
  const LockService::Write* stored() const { return stored_before(protocol_.writes().size()); }
  /// The last accepted write before the one with this index, or null.
  const LockService::Write* stored_before(std::size_t write) const;
  /// How many writes storage has accepted after one with a higher token.
  std::size_t overwritten() const { return overwritten_; }
  /// Whether the stored total lacks this write's item.
  bool is_lost(std::size_t write) const;
  /// Whether storage accepted this write, and it isn't a duplicate of an earlier one.
  bool adds_item(std::size_t write) const;
  /// How many accepted writes are lost.
  int lost_updates() const;
  /// The stored write that the latest one erased, or null.
  const LockService::Write* just_erased() const;
  /// That write, if it was lost because it came late, after the next holder had read the total.
  const LockService::Write* lost_late_write() const;
  bool has_written(NodeId worker) const;
  /// Whether the worker has yet to ask for the lock and add its item.
  bool has_item_left(NodeId worker) const { return can_take(worker) && !has_written(worker); }
  /// Whether the worker has asked for the lock, and the service can't grant it now.
  bool is_blocked(NodeId worker) const;
  std::optional<NodeId> paused_worker() const;
  const LockService::Write* last_write_by(NodeId worker) const;
  /// What became of the latest write. Its `head` is empty if the write was routine.
  News write_outcome() const;
  /// Whether the latest write is a successful retry of the one before it.
  bool has_retried() const;

  /// What a message is for. A renewal counts as routine once it has arrived.
  Purpose purpose_of(MessageNumber message) const;

  /// The lanes are storage, the workers, and then the servers, so that old messages stay in their lanes
  /// when the number of servers changes.
  int lane_of(NodeId node, NodeId = 0) const override {
    if (node == protocol_.store()) return 0;
    const NodeId servers = protocol_.options().servers;
    return static_cast<int>(1 + (node < servers ? workers + node : node - servers));
  }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  /// "holds-lock" while the holder is about to write, or "holds-lock-checked" if fencing is on.
  std::string_view moment() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string arrow_label(const Message& message) const override;

 protected:
  void declare() override;
  void reset_scene() override;
  void record_new_events(Milliseconds at) override;
  Time next_event_time() const override;

 private:
  enum class Worker : std::uint8_t { a, b, c };

  static int total_of(const Grant& grant) { return grant.read + prices[grant.worker]; }
  void declare_scene_controls();
  void declare_moves(NodeId worker);
  void take_lock(NodeId worker);
  void pause(NodeId worker);
  void resume(NodeId worker);
  void set_by_hand(bool on);
  void track(const LockService::Event& event);
  std::size_t first_write_with(std::uint64_t token) const;
  void track_messages();
  Purpose infer_purpose(const Message& message) const;
  bool is_acquiring() const;

  Worker worker_ = Worker::a;
  bool is_fencing_ = protocol_.options().check_tokens;
  static constexpr int initial_servers = 3;
  int servers_ = initial_servers;
  int tested_lease_ = lease_seconds;
  distributed::Generator rng_;
  std::size_t overwritten_ = 0, refused_ = 0;
  std::vector<Grant> grants_;
  std::array<Grant, workers> latest_grants_{};
  std::uint64_t late_token_ = 0;
  int stored_write_ = -1, stored_total_ = first_total;  // as of the last event
  bool is_by_hand_ = false;
  Move last_move_;
  std::vector<Purpose> purposes_;
  MessageNumber last_tracked_message_ = 0;
};

}  // namespace microsims
