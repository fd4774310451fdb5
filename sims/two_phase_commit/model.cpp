#include "two_phase_commit/model.hpp"

#include <algorithm>

namespace microsims::two_phase_commit_sim {
namespace {

// Playback pauses only once for each id, so each transfer needs its own.
std::string_view pause_in_transfer(int transaction) {
  constexpr std::string_view ids[] = {"",           "", "half-told", "half-told-3", "half-told-4",
                                      "half-told-5"};
  return static_cast<std::size_t>(transaction) < std::size(ids) ? ids[transaction] : "";
}

}  // namespace

void TwoPhaseCommit::declare() {
  declare_nodes(texts::shards, {2, 5, 1});
  controls_.toggle("refuse", texts::refuse, settings_.refuses)
      .shown(Shown::main)
      .effect(Effect::replays_moves);
  controls_.toggle("abort-alone", texts::abort_alone, settings_.aborts_alone)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] {
        if (!settings_.aborts_alone) return;
        for (const NodeId shard : shards_in(Phase::blocked)) {
          if (up(shard)) time_out(shard);
        }
      });
  controls_.button("begin", texts::begin, [this] { begin_transaction(false); })
      .shown(Shown::main)
      .when([this] { return up(coordinator) && node(coordinator).awaited.empty(); },
            [this] { return up(coordinator) ? texts::not_finished : texts::is_stopped; });
  controls_.toggle("ask-peers", texts::ask_peers, settings_.asks_peers)
      .effect(Effect::replays_moves);
  declare_moves_by_hand();
}

void TwoPhaseCommit::declare_moves_by_hand() {
  constexpr NodeId most_shards = 5;
  for (NodeId shard = 1; shard <= most_shards; ++shard) {
    const auto deliver = [this, shard] {
      const Kind kind = *next_message(shard);
      if (node(coordinator).transaction == 0) begin_transaction(true);
      nodes_[coordinator].waiting.erase(shard);
      send(coordinator, shard, {kind, node(coordinator).transaction});
    };
    controls_
        .button(phrase({"deliver-", shard}), fill(texts::deliver, {{"number", shard}}), deliver)
        .shown(Shown::in_scene)
        .when([this, shard] { return next_message(shard).has_value(); }, texts::nothing_waits);
  }
  controls_.button("time-out", texts::time_out, [this] { expire_timers(); })
      .shown(Shown::in_scene)
      .when([this] { return is_by_hand(); },
            [this] {
              return node(coordinator).transaction == 0 ? texts::no_timer : texts::not_by_hand;
            });
}

std::optional<CommitMessage::Kind> TwoPhaseCommit::next_message(NodeId shard) const {
  if (shard >= size() || !up(coordinator)) return std::nullopt;
  const CommitNode& self = node(coordinator);
  if (self.transaction == 0) return Kind::prepare;
  const auto found = self.waiting.find(shard);
  return found == self.waiting.end() ? std::nullopt : std::optional{found->second};
}

void TwoPhaseCommit::expire_timers() {
  nodes_[coordinator].had_timers = up(coordinator) && !node(coordinator).awaited.empty();
  if (up(coordinator)) {
    node(coordinator).phase == Phase::asking ? decide(Phase::aborted, texts::answer_missing)
                                             : notify_from(1);
  }
  for (NodeId shard = 1; shard < size(); ++shard) {
    if (!up(shard) || !is_locked(shard)) continue;
    nodes_[coordinator].had_timers = true;
    time_out(shard);
  }
}

void TwoPhaseCommit::receive(NodeId from, NodeId to, const CommitMessage& message) {
  if (message.transaction < node(to).transaction) return;  // from an earlier transfer
  if (to == coordinator) {
    receive_reply(from, message.kind);
  } else if (message.kind != Kind::prepare) {
    apply_decision(to, message);
  } else if (message.transaction > node(to).transaction) {
    vote(to, message.transaction);
  }
}

void TwoPhaseCommit::timer(NodeId id, std::uint64_t token) {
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

void TwoPhaseCommit::restarted(NodeId id) {
  const bool gives_up = settings_.aborts_alone && node(id).phase == Phase::blocked;
  if (node(id).phase == Phase::prepared || gives_up) start_timer(id, decision_timeout);
  if (id != coordinator) return;
  if (node(id).phase == Phase::asking) nodes_[id].was_undecided = true;
  node(id).phase == Phase::asking ? decide(Phase::aborted, texts::was_undecided) : notify_from(1);
}

void TwoPhaseCommit::start_timer(NodeId id, Microseconds after) {
  if (!is_by_hand()) set_timer(id, after);
}

void TwoPhaseCommit::post(NodeId shard, Kind kind) {
  if (is_by_hand()) {
    nodes_[coordinator].waiting[shard] = kind;
  } else {
    send(coordinator, shard, {kind, node(coordinator).transaction});
  }
}

// The coordinator.

void TwoPhaseCommit::await_all() {
  for (NodeId id = 1; id < size(); ++id) nodes_[coordinator].awaited.insert(id);
}

void TwoPhaseCommit::begin_transaction(bool by_hand) {
  CommitNode& self = nodes_[coordinator];
  self = {Phase::asking, self.transaction + 1};
  self.is_by_hand = by_hand;
  await_all();
  for (NodeId shard = 1; shard < size(); ++shard) post(shard, Kind::prepare);
  start_timer(coordinator, reply_timeout);
}

void TwoPhaseCommit::receive_reply(NodeId from, Kind answer) {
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

void TwoPhaseCommit::decide(Phase decision, Text words) {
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

void TwoPhaseCommit::notify_from(NodeId first) {
  nodes_[coordinator].notified_one = false;
  for (const NodeId shard : node(coordinator).awaited) {
    if (shard >= first) notify(shard);
  }
}

void TwoPhaseCommit::notify(NodeId shard) {
  const CommitNode& self = node(coordinator);
  const Kind decision = self.phase == Phase::committed ? Kind::commit : Kind::abort;
  post(shard, decision);
  if (!is_by_hand()) retry(coordinator, shard, reply_timeout, shard);
}

// The shards.

void TwoPhaseCommit::vote(NodeId id, int transaction) {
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

void TwoPhaseCommit::time_out(NodeId id) {
  if (settings_.asks_peers && learn_from_peers(id)) return;
  nodes_[id].phase = settings_.aborts_alone ? Phase::aborted_alone : Phase::blocked;
  nodes_[coordinator].has_blocked = true;
  mark(settings_.aborts_alone ? MarkKind::lost : MarkKind::act,
       settings_.aborts_alone ? "alone" : "blocked",
       fill(settings_.aborts_alone ? texts::shard_alone : texts::shard_blocked,
            {{"shard", name(id)}}),
       id);
  check_for_partial_commit();
}

void TwoPhaseCommit::apply_decision(NodeId id, const CommitMessage& decision) {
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

void TwoPhaseCommit::check_for_partial_commit() {
  bool& is_partial = nodes_[coordinator].is_partial;
  if (is_partial || !has_shard_in(Phase::committed) || !has_shard_in(Phase::aborted_alone)) return;
  is_partial = true;
  mark(MarkKind::conflict, "half", texts::half_has_changed);
}

bool TwoPhaseCommit::learn_from_peers(NodeId id) {
  const int transaction = node(id).transaction;
  nodes_[id].has_asked = true;
  nodes_[id].asked_at = now();
  for (NodeId peer = 1; peer < size(); ++peer) {
    if (peer == id || !up(peer)) continue;
    CommitNode& other = nodes_[peer];
    // A shard that hasn't voted is free to abort, and then nobody can commit.
    if (other.transaction < transaction)
      other = {Phase::aborted, transaction, false, other.commits};
    const bool knows = other.transaction == transaction &&
                       (other.phase == Phase::committed || other.phase == Phase::aborted);
    if (!knows) continue;
    nodes_[id].phase = other.phase;
    nodes_[id].learned_from = peer;
    nodes_[id].commits += other.phase == Phase::committed;
    mark(MarkKind::act, "learned",
         fill(texts::shard_learned, {{"shard", name(id)}, {"peer", name(peer)}}),
         static_cast<int>(id));
    check_for_partial_commit();
    return true;
  }
  return false;
}

// What the run reports.

NodeId TwoPhaseCommit::victim() const {
  for (const NodeId shard : shards_in(Phase::aborted_alone)) {
    if (change(shard) > 0) return shard;
  }
  const auto blocked = shards_in(Phase::blocked);
  return blocked.empty() ? 0 : blocked[0];
}

TwoPhaseCommit::Money TwoPhaseCommit::money() const {
  Money money;
  const bool has_begun = has_shard_in(Phase::committed);
  for (NodeId shard = 1; shard < size(); ++shard) {
    money.sum += balance(shard);
    money.missing -= node(shard).commits * change(shard);
    if (has_begun && is_locked(shard)) money.pending += change(shard);
  }
  money.missing -= money.pending;
  return money;
}

std::vector<MessageKind> TwoPhaseCommit::message_kinds() const {
  return {{"prepare", texts::prepare, MarkKind::read},
          {"yes", texts::yes, MarkKind::write},
          {"no", texts::no, MarkKind::lost},
          {"commit", texts::commit, MarkKind::settled},
          {"abort", texts::abort, MarkKind::lost},
          {"done", texts::done, MarkKind::write},
          {"too-late", texts::too_late, MarkKind::conflict}};
}

NodeAppearance TwoPhaseCommit::appearance(NodeId id) const {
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

std::vector<Metric> TwoPhaseCommit::metrics() const {
  return {count_metric("done", texts::transfers_done, mark_count("done")),
          count_metric("half", texts::transfers_half_done, mark_count("half"), true),
          count_metric("blocked", texts::shards_blocked,
                       static_cast<double>(shards_in(Phase::blocked).size()), true),
          count_metric("aborted", texts::transfers_aborted, mark_count("aborted"))};
}

std::string_view TwoPhaseCommit::moment() const {
  if (!up(coordinator) || !node(coordinator).notified_one) return "";
  return pause_in_transfer(node(coordinator).transaction);
}

bool TwoPhaseCommit::will_pause() const {
  return !settings_.refuses && !pause_in_transfer(node(coordinator).transaction + 1).empty();
}

// Speeds through timeouts, and slows down after the commit point so that the user has time to act.
double TwoPhaseCommit::time_scale() const {
  if (is_by_hand()) return 2;
  if (up(coordinator) && node(coordinator).notified_one) return 0.55;
  const auto& messages = record_.messages();
  const bool in_flight = std::any_of(messages.rbegin(), messages.rend(),
                                     [](const Message& message) { return message.is_in_flight(); });
  return in_flight ? 0.8 : 2.5;
}

}  // namespace microsims::two_phase_commit_sim
