#pragma once
// Two-phase commit for a transfer between accounts on different shards.
//
//   Coordinator   ──prepare──►   ◄──yes / no──   logs its decision   ──commit / abort──►   ◄──ack──
//
// The coordinator notifies Shard 1 a moment before the others, so that the user can crash it in between.
//
// A shard that has voted yes can't commit or abort until it hears the decision. A node's state
// survives a crash, as if it were on disk.
//
// In a transfer by hand, each of the coordinator's messages waits until the learner delivers it, and no
// timer expires until the learner says so.

#include <map>
#include <set>

#include "stage/protocol/nodes_model.hpp"
#include "two_phase_commit/texts.hpp"

namespace microsims::two_phase_commit_sim {

namespace texts = two_phase_commit_texts;

constexpr NodeId coordinator = 0;  // shards are numbered from 1

struct CommitMessage {
  // In the order of message_kinds().
  enum class Kind : std::uint8_t { prepare, yes, no, commit, abort, ack, already_aborted };
  Kind kind;
  int transaction;
};

/// A node's view of the latest transaction that it has heard of.
struct CommitNode {
  enum class Phase { idle, asking, prepared, blocked, committed, aborted, aborted_alone };
  Phase phase = Phase::idle;
  int transaction = 0;

  // For shards only.
  bool missed_prepare = false;  // it got the decision without ever getting the prepare
  int commits = 0;              // how many transfers have changed its account
  bool voted_no = false;
  bool was_told = false;    // the coordinator's decision has reached it
  bool has_asked = false;   // it timed out and asked the other shards
  NodeId learned_from = 0;  // the shard that could answer, if any
  Microseconds asked_at = 0us;

  // For the coordinator only.
  std::set<NodeId> awaited{};  // the shards that still owe it a vote or an ack
  std::set<NodeId> yes_votes{};
  std::map<NodeId, CommitMessage::Kind> waiting{};  // for the learner to deliver
  bool is_by_hand = false;
  bool had_timers = false;     // when the learner last expired them
  bool notified_one = false;   // only Shard 1 has been sent the commit
  bool was_refused = false;    // a shard voted no
  bool was_undecided = false;  // it aborted because it restarted with no decision
  bool has_blocked = false;    // a shard timed out waiting for the decision
  bool is_partial = false;     // some shards committed, and others aborted on their own
};

struct Settings {
  bool refuses = false;  // Shard 1 votes no
  bool aborts_alone = false;
  bool asks_peers = false;
};

class TwoPhaseCommit : public NodesModelOf<TwoPhaseCommit, CommitNode, CommitMessage> {
  using Kind = CommitMessage::Kind;
  using Phase = CommitNode::Phase;
  static constexpr NodeId refuser = 1;
  // A message takes 30 to 60 ms, so 125 ms into a transfer, exactly one commit has been sent.
  static constexpr Microseconds reply_timeout = 130ms, notify_delay = 75ms,
                                decision_timeout = 250ms;

 public:
  /// Each shard holds one account. The first account pays this much to each of the others.
  static constexpr int payment = 50;

  explicit TwoPhaseCommit(std::uint64_t seed)
      : NodesModelOf({.nodes = 3,
                      .names = texts::shard_names,
                      .count = texts::shard_count,
                      .top_node = {"coordinator", texts::coordinator}},
                     seed) {
    declare();
  }

  /// The shards that are in this phase of the latest transfer.
  std::vector<NodeId> shards_in(Phase phase) const {
    std::vector<NodeId> shards;
    for (NodeId shard = 1; shard < size(); ++shard) {
      if (phase_of(shard) == phase) shards.push_back(shard);
    }
    return shards;
  }

  bool has_shard_in(Phase phase) const { return !shards_in(phase).empty(); }
  /// Whether a shard has voted yes and has yet to commit or abort.
  bool has_locks() const { return has_shard_in(Phase::prepared) || has_shard_in(Phase::blocked); }
  bool all_shards_in(Phase phase) const { return shards_in(phase).size() == size() - 1; }
  /// A shard's phase in the latest transfer, which is idle until it hears of that transfer.
  Phase phase_of(NodeId shard) const {
    return node(shard).transaction == node(coordinator).transaction ? node(shard).phase
                                                                    : Phase::idle;
  }
  bool is_locked(NodeId shard) const {
    return phase_of(shard) == Phase::prepared || phase_of(shard) == Phase::blocked;
  }

  bool is_decided() const {
    return phase_of(coordinator) == Phase::committed || phase_of(coordinator) == Phase::aborted;
  }
  bool will_refuse(NodeId shard) const { return settings_.refuses && shard == refuser; }
  bool asks_peers() const { return settings_.asks_peers; }
  using NodesModelBase::all_up;
  bool is_by_hand() const { return node(coordinator).is_by_hand; }
  /// What the control `deliver-N` would send. Before the first transfer, it would start one by hand.
  std::optional<Kind> next_message(NodeId shard) const;

  static Text owner(NodeId shard) {
    constexpr Text owners[] = {texts::owner_1, texts::owner_2, texts::owner_3, texts::owner_4,
                               texts::owner_5};
    return owners[shard - 1];
  }
  static std::string dollars(int amount) {
    return fill(amount < 0 ? texts::money_minus : texts::money,
                {{"amount", number_text(amount < 0 ? -amount : amount)}});
  }
  /// How much one transfer changes a shard's account.
  int change(NodeId shard) const {
    return shard == 1 ? -payment * static_cast<int>(size() - 2) : payment;
  }
  int balance(NodeId shard) const {
    return (shard == 1 ? 800 : 100) + node(shard).commits * change(shard);
  }
  /// The total balance, what the locked accounts will add to it now that another shard has committed,
  /// and what will still be missing after that.
  struct Money {
    int sum = 0, pending = 0, missing = 0;
  };
  Money money() const;

  /// The shard whose deposit was lost or, failing that, one that is blocked. 0 if there is none.
  NodeId victim() const;

  std::vector<MessageKind> message_kinds() const override;
  NodeAppearance appearance(NodeId id) const override;
  std::vector<Metric> metrics() const override;

  /// Pauses while only Shard 1 has been sent the commit, in a few transfers after the first.
  std::string_view moment() const override;

  /// Whether the next transfer would reach such a pause.
  bool will_pause() const;
  double time_scale() const override;

 protected:
  void declare() override;
  void receive(NodeId from, NodeId to, const CommitMessage& message) override;
  void timer(NodeId id, std::uint64_t token) override;
  void restarted(NodeId id) override;

 private:
  void declare_moves_by_hand();
  void expire_timers();
  /// Cooperative termination. Returns whether a running shard could settle the outcome.
  bool learn_from_peers(NodeId id);

  void start_timer(NodeId id, Microseconds after);
  void post(NodeId shard, Kind kind);

  // The coordinator.

  void await_all();
  void begin_transaction(bool by_hand);
  void receive_reply(NodeId from, Kind answer);
  void decide(Phase decision, Text words);
  void notify_from(NodeId first);
  /// Sends the decision, and retries until the shard acknowledges it.
  void notify(NodeId shard);

  // The shards.

  void vote(NodeId id, int transaction);
  /// The shard voted yes, and no decision has arrived.
  void time_out(NodeId id);
  void apply_decision(NodeId id, const CommitMessage& decision);
  void check_for_partial_commit();

  Settings settings_;
};

}  // namespace microsims::two_phase_commit_sim
