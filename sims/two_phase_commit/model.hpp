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

#include "stage/model/self_narrating.hpp"
#include "stage/model/task.hpp"
#include "stage/protocol/nodes_model.hpp"
#include "two_phase_commit/texts.hpp"

namespace microsims::two_phase_commit_sim {

namespace texts = two_phase_commit_texts;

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

class TwoPhaseCommit : public NodesModelOf<TwoPhaseCommit, CommitNode, CommitMessage>,
                       public SelfNarrating {
  using Kind = CommitMessage::Kind;
  using Phase = CommitNode::Phase;
  static constexpr NodeId coordinator = 0;  // shards are numbered from 1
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
  bool will_refuse(NodeId shard) const { return refuses_ && shard == refuser; }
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
  Money money() const {
    Money money;
    const bool has_begun = !shards_in(Phase::committed).empty();
    for (NodeId shard = 1; shard < size(); ++shard) {
      money.sum += balance(shard);
      money.missing -= node(shard).commits * change(shard);
      if (has_begun && is_locked(shard)) money.pending += change(shard);
    }
    money.missing -= money.pending;
    return money;
  }

  /// "$50 missing", "$50 extra", "Transfer lost" or nothing.
  std::string discrepancy() const;
  /// The shard whose deposit was lost or, failing that, one that is blocked. 0 if there is none.
  NodeId victim() const;
  /// How many shards have voted yes (phase 1), or have been told the decision (phase 2).
  std::string tally(int phase) const;

  struct Remark {
    std::string words;
    Tone tone{};
  };
  /// Why the coordinator's log says what it does, or who still can't see it.
  Remark log_remark() const;
  Remark shard_status(NodeId shard) const;

  std::vector<MessageKind> message_kinds() const override {
    return {{"prepare", texts::prepare, MarkKind::read},
            {"yes", texts::yes, MarkKind::write},
            {"no", texts::no, MarkKind::lost},
            {"commit", texts::commit, MarkKind::settled},
            {"abort", texts::abort, MarkKind::lost},
            {"done", texts::done, MarkKind::write},
            {"too-late", texts::too_late, MarkKind::conflict}};
  }

  NodeAppearance appearance(NodeId id) const override {
    if (id == coordinator && !up(id)) return {.phase = "unknown"};  // it can't be queried
    const NodeAppearance appearances[] = {{.phase = "idle"},
                                          {texts::asks, MarkKind::act, "asking"},
                                          {texts::said_yes, MarkKind::write, "prepared"},
                                          {texts::is_blocked, MarkKind::cut, "blocked"},
                                          {texts::has_committed, MarkKind::settled, "committed"},
                                          {texts::has_aborted, MarkKind::lost, "aborted"},
                                          {texts::has_aborted, MarkKind::conflict, "aborted"}};
    if (phase_of(id) != Phase::idle && node(id).missed_prepare)
      return {texts::has_missed, {}, "aborted"};
    return appearances[static_cast<int>(phase_of(id))];
  }

  std::vector<Metric> metrics() const override {
    return {count_metric("done", texts::transfers_done, mark_count("done")),
            count_metric("half", texts::transfers_half_done, mark_count("half"), true),
            count_metric("blocked", texts::shards_blocked,
                         static_cast<double>(shards_in(Phase::blocked).size()), true),
            count_metric("aborted", texts::transfers_aborted, mark_count("aborted"))};
  }

  std::string describe() const override;

  /// Pauses while only Shard 1 has been sent the commit, in a few transfers after the first.
  std::string_view moment() const override;

  StatusLine status_line() const override;
  double time_scale() const override;

 protected:
  void declare() override {
    declare_nodes(texts::shards, {2, 5, 1});
    controls_.toggle("refuse", texts::refuse, refuses_);
    controls_.toggle("abort-alone", texts::abort_alone, aborts_alone_).changed = [this] {
      if (!aborts_alone_) return;
      for (const NodeId shard : shards_in(Phase::blocked)) {
        if (up(shard)) time_out(shard);
      }
    };
    controls_.button("begin", texts::begin, [this] { begin_transaction(false); })
        .when([this] { return up(coordinator) && node(coordinator).awaited.empty(); },
              [this] { return up(coordinator) ? texts::not_finished : texts::is_stopped; });
    controls_.toggle("ask-peers", texts::ask_peers, asks_peers_);
    declare_moves_by_hand();
    controls_.button("reset-accounts", texts::reset_accounts, [this] { reset_nodes(); }).place =
        ControlPlace::parameter;
  }

  void receive(NodeId from, NodeId to, const CommitMessage& message) override {
    if (message.transaction < node(to).transaction) return;  // from an earlier transfer
    if (to == coordinator) {
      receive_reply(from, message.kind);
    } else if (message.kind != Kind::prepare) {
      apply_decision(to, message);
    } else if (message.transaction > node(to).transaction) {
      vote(to, message.transaction);
    }
  }

  void timer(NodeId id, std::uint64_t token) override {
    if (id != coordinator) {
      time_out(id);
    } else if (node(coordinator).phase == Phase::asking) {
      decide(Phase::aborted, texts::answer_missing);
    } else if (token == coordinator) {
      notify_from(2);
    } else {
      notify(static_cast<NodeId>(token));
    }
  }

  void restarted(NodeId id) override {
    const bool gives_up = aborts_alone_ && node(id).phase == Phase::blocked;
    if (node(id).phase == Phase::prepared || gives_up) start_timer(id, decision_timeout);
    if (id != coordinator) return;
    if (node(id).phase == Phase::asking) nodes_[id].was_undecided = true;
    node(id).phase == Phase::asking ? decide(Phase::aborted, texts::was_undecided) : notify_from(1);
  }

 private:
  std::string owners_of(const std::vector<NodeId>& shards) const;
  std::string answer() const;
  std::string outcome() const;
  std::string situation() const;
  Text obstacle() const;
  Text progress() const;
  Text advice() const;
  void declare_moves_by_hand();
  void expire_timers();
  /// Cooperative termination. Returns whether a running shard could settle the outcome.
  bool learn_from_peers(NodeId id);

  void start_timer(NodeId id, Microseconds after) {
    if (!is_by_hand()) set_timer(id, after);
  }
  void post(NodeId shard, Kind kind) {
    if (is_by_hand()) {
      nodes_[coordinator].waiting[shard] = kind;
    } else {
      send(coordinator, shard, {kind, node(coordinator).transaction});
    }
  }

  // The coordinator.

  void await_all() {
    for (NodeId id = 1; id < size(); ++id) nodes_[coordinator].awaited.insert(id);
  }

  void begin_transaction(bool by_hand) {
    CommitNode& self = nodes_[coordinator];
    self = {Phase::asking, self.transaction + 1};
    self.is_by_hand = by_hand;
    await_all();
    for (NodeId shard = 1; shard < size(); ++shard) post(shard, Kind::prepare);
    start_timer(coordinator, reply_timeout);
  }

  void receive_reply(NodeId from, Kind answer) {
    CommitNode& self = nodes_[coordinator];
    // After a no, the remaining votes still show in the tally.
    if (answer == Kind::yes && (self.phase == Phase::asking || self.was_refused)) {
      self.yes_votes.insert(from);
    }
    if (answer == Kind::ack || answer == Kind::already_aborted) {
      if (self.awaited.erase(from) == 0) return;
      cancel_timer(coordinator, from);
      if (all_shards_in(Phase::committed) && self.awaited.empty()) {
        mark(MarkKind::settled, "done", texts::all_have_changed);
      }
    } else if (self.phase != Phase::asking) {
      return;  // the decision was made without this vote
    } else if (answer == Kind::no) {
      self.was_refused = true;
      decide(Phase::aborted, texts::one_refused);
    } else {
      self.awaited.erase(from);
      if (self.awaited.empty()) decide(Phase::committed, texts::all_agreed);
    }
  }

  void decide(Phase decision, Text words) {
    const bool commits = decision == Phase::committed;
    nodes_[coordinator].phase = decision;
    mark(commits ? MarkKind::write : MarkKind::lost, commits ? "committed" : "aborted", words,
         coordinator);
    await_all();
    if (is_by_hand()) return notify_from(1);
    notify(1);
    nodes_[coordinator].notified_one = commits;
    set_timer(coordinator, notify_delay);
  }

  void notify_from(NodeId first) {
    nodes_[coordinator].notified_one = false;
    for (const NodeId shard : node(coordinator).awaited) {
      if (shard >= first) notify(shard);
    }
  }

  /// Sends the decision, and retries until the shard acknowledges it.
  void notify(NodeId shard) {
    const CommitNode& self = node(coordinator);
    const Kind decision = self.phase == Phase::committed ? Kind::commit : Kind::abort;
    post(shard, decision);
    if (!is_by_hand()) retry(coordinator, shard, reply_timeout, shard);
  }

  // The shards.

  void vote(NodeId id, int transaction) {
    const bool refuses = will_refuse(id);
    nodes_[id] = {refuses ? Phase::aborted : Phase::prepared, transaction, false, node(id).commits,
                  refuses};
    send(id, coordinator, {refuses ? Kind::no : Kind::yes, transaction});
    if (refuses) {
      mark(MarkKind::lost, "refused", fill(texts::shard_refused, {{"shard", name(id)}}), id);
    } else {
      start_timer(id, decision_timeout);
    }
  }

  /// The shard voted yes, and no decision has arrived.
  void time_out(NodeId id) {
    if (asks_peers_ && learn_from_peers(id)) return;
    nodes_[id].phase = aborts_alone_ ? Phase::aborted_alone : Phase::blocked;
    nodes_[coordinator].has_blocked = true;
    mark(aborts_alone_ ? MarkKind::lost : MarkKind::act, aborts_alone_ ? "alone" : "blocked",
         fill(aborts_alone_ ? texts::shard_alone : texts::shard_blocked, {{"shard", name(id)}}),
         id);
    check_for_partial_commit();
  }

  void apply_decision(NodeId id, const CommitMessage& decision) {
    cancel_timer(id);
    const bool commits = decision.kind == Kind::commit;
    const bool is_too_late = commits && node(id).phase == Phase::aborted_alone;
    send(id, coordinator, {is_too_late ? Kind::already_aborted : Kind::ack, decision.transaction});
    nodes_[id].was_told = true;
    if (is_too_late) return;
    const bool missed_prepare =
        node(id).missed_prepare || node(id).transaction < decision.transaction;
    const bool changes = commits && node(id).phase != Phase::committed;  // ignore duplicates
    const bool voted_no = node(id).voted_no && !missed_prepare;
    nodes_[id] = {commits ? Phase::committed : Phase::aborted,
                  decision.transaction,
                  missed_prepare,
                  node(id).commits + changes,
                  voted_no,
                  true};
    check_for_partial_commit();
  }

  void check_for_partial_commit() {
    bool& is_partial = nodes_[coordinator].is_partial;
    if (is_partial || shards_in(Phase::committed).empty() ||
        shards_in(Phase::aborted_alone).empty())
      return;
    is_partial = true;
    mark(MarkKind::conflict, "half", texts::half_has_changed);
  }

  bool refuses_ = false, aborts_alone_ = false, asks_peers_ = false;
};

}  // namespace microsims::two_phase_commit_sim

namespace microsims {
const tasks::Story& two_phase_commit_story();
}  // namespace microsims
