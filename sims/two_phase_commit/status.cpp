// What the scene, the status line and a screen reader say about a run, and the pace of playback.

#include <algorithm>
#include <cstdlib>

#include "stage/text/sentences.hpp"
#include "two_phase_commit/model.hpp"

namespace microsims::two_phase_commit_sim {

namespace {

// Playback pauses only once for each id, so each transfer needs its own.
std::string_view pause_in_transfer(int transaction) {
  constexpr std::string_view ids[] = {"",           "", "half-told", "half-told-3", "half-told-4",
                                      "half-told-5"};
  return static_cast<std::size_t>(transaction) < std::size(ids) ? ids[transaction] : "";
}

}  // namespace

std::string_view TwoPhaseCommit::moment() const {
  if (!up(coordinator) || !node(coordinator).notified_one) return "";
  return pause_in_transfer(node(coordinator).transaction);
}

std::string TwoPhaseCommit::owners_of(const std::vector<NodeId>& shards) const {
  std::vector<std::string> owners;
  for (const NodeId shard : shards) owners.emplace_back(owner(shard));
  return list_of(owners);
}

std::string TwoPhaseCommit::discrepancy() const {
  const int missing = money().missing;
  const bool is_lost =
      phase_of(coordinator) == Phase::committed && all_shards_in(Phase::aborted_alone);
  if (missing == 0) return is_lost ? texts::stamp_lost : Text{};
  return fill(missing > 0 ? texts::money_missing : texts::money_too_much,
              {{"amount", dollars(std::abs(missing))}});
}

NodeId TwoPhaseCommit::victim() const {
  for (const NodeId shard : shards_in(Phase::aborted_alone)) {
    if (change(shard) > 0) return shard;
  }
  const auto blocked = shards_in(Phase::blocked);
  return blocked.empty() ? 0 : blocked[0];
}

std::string TwoPhaseCommit::tally(int phase) const {
  const CommitNode& self = node(coordinator);
  if (phase == 1) {
    // Votes are counted in memory, so a crash before the decision erases them.
    if (self.was_undecided || (!up(coordinator) && self.phase == Phase::asking))
      return texts::tally_lost;
    return fill(texts::tally, {{"votes", self.yes_votes.size()}, {"count", size() - 1}});
  }
  int told = 0;
  for (NodeId shard = 1; shard < size(); ++shard)
    told += phase_of(shard) != Phase::idle && node(shard).was_told;
  return fill(texts::applied, {{"done", told}, {"count", size() - 1}});
}

TwoPhaseCommit::Remark TwoPhaseCommit::log_remark() const {
  if (!is_decided()) return {};
  bool one_knows = false, one_timed_out = false;
  for (NodeId shard = 1; shard < size(); ++shard) {
    const Phase phase = phase_of(shard);
    const bool gave_up = phase == Phase::aborted_alone, was_told = node(shard).was_told;
    one_knows |= phase == Phase::committed || phase == Phase::aborted || (gave_up && was_told);
    one_timed_out |= phase == Phase::blocked || (gave_up && !was_told);
  }
  if (one_timed_out)
    return {one_knows ? texts::reason_partly_seen : texts::reason_unseen, Tone::bad};
  const CommitNode& self = node(coordinator);
  if (self.phase == Phase::committed) return {texts::reason_commit};
  return {self.was_refused ? texts::reason_veto : texts::reason_undecided};
}

TwoPhaseCommit::Remark TwoPhaseCommit::shard_status(NodeId shard) const {
  const CommitNode& self = node(shard);
  const Phase phase = phase_of(shard);
  if (phase == Phase::idle && is_decided()) return {texts::status_silent};
  if (phase == Phase::idle) return {will_refuse(shard) ? texts::status_frozen : texts::status_idle};
  if (self.voted_no) return {texts::status_no, Tone::bad};
  if (self.learned_from != 0) return {fill(texts::status_learned, {{"peer", self.learned_from}})};
  if (phase == Phase::prepared) return {texts::status_yes};
  if (phase == Phase::blocked) return {self.has_asked ? texts::status_asked : texts::status_doubt};
  if (phase == Phase::aborted_alone) return {texts::status_alone};
  return {phase == Phase::committed ? texts::status_committed : texts::status_aborted};
}

std::string TwoPhaseCommit::describe() const {
  return phrase({describe_nodes(), " ", as_sentence(tally(is_decided() ? 2 : 1)), " ",
                 fill(texts::sum_is, {{"sum", dollars(money().sum)}}),
                 discrepancy().empty() ? "" : " " + as_sentence(discrepancy())});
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

// How the latest transfer ended, or why it can't end. Empty before the first one.
std::string TwoPhaseCommit::outcome() const {
  const CommitNode& self = node(coordinator);
  const auto blocked = shards_in(Phase::blocked), alone = shards_in(Phase::aborted_alone);
  const auto committed = shards_in(Phase::committed);
  if (!blocked.empty()) {
    const bool one_is_up =
        std::any_of(blocked.begin(), blocked.end(), [this](NodeId shard) { return up(shard); });
    const bool one_knows =
        !asks_peers_ && (!committed.empty() || !shards_in(Phase::aborted).empty());
    Text reason = texts::must_wait;
    if (!one_is_up) {
      reason = texts::blocked_and_down;
    } else if (one_knows) {
      reason = texts::do_not_ask;
    } else if (node(blocked[0]).has_asked) {
      reason = texts::asked_in_vain;
    }
    return fill(
        reason,
        {{"owners", owners_of(blocked)}, {"count", blocked.size()}, {"shards", names(blocked)}});
  }
  // The amount isn't final while a shard has yet to apply its part.
  if (self.is_partial && shards_in(Phase::prepared).empty()) {
    int missing = 0;
    for (const NodeId shard : alone) missing += change(shard);
    return fill(missing > 0 ? texts::half_done : texts::half_too_much,
                {{"owners", owners_of(alone)}, {"amount", dollars(std::abs(missing))}});
  }
  if (self.phase == Phase::aborted)
    return self.was_refused ? texts::one_is_enough : texts::yes_was_missing;
  if (!alone.empty())
    return fill(is_decided() ? texts::commit_lost : texts::no_harm, {{"shards", names(alone)}});
  if (committed.size() < size() - 1) return {};
  for (const NodeId shard : committed) {
    if (node(shard).learned_from != 0) return texts::asking_paid;
  }
  return self.has_blocked ? texts::waiting_paid : texts::all_together;
}

Text TwoPhaseCommit::progress() const {
  const CommitNode& self = node(coordinator);
  for (NodeId shard = 1; shard < size(); ++shard) {
    if (phase_of(shard) != Phase::idle && node(shard).learned_from != 0)
      return texts::peer_answered;
  }
  if (!up(coordinator)) return texts::hear_nothing;
  if (self.phase == Phase::asking) return texts::asks_first;
  if (self.phase != Phase::committed) return texts::tells_abort;
  return self.has_blocked ? texts::repeats_commit : texts::tells_commit;
}

Text TwoPhaseCommit::advice() const {
  if (is_by_hand()) return {};
  if (!up(coordinator) && !shards_in(Phase::blocked).empty()) return texts::advise_restart;
  const bool will_pause =
      !refuses_ && !pause_in_transfer(node(coordinator).transaction + 1).empty();
  if (will_pause && all_up() && all_shards_in(Phase::committed)) return texts::advise_transfer;
  return {};
}

// What the learner's last move did. Empty if the outcome says it all.
std::string TwoPhaseCommit::answer() const {
  const auto& marks = record_.marks();
  const auto move =
      std::find_if(marks.rbegin(), marks.rend(), [](const Mark& each) { return each.command; });
  if (move == marks.rend()) return {};
  if (move->id == "time-out")
    return node(coordinator).had_timers ? texts::timers_expired : texts::no_timer_ran;
  if (move->id.starts_with("deliver-")) {
    const Message& last = record_.messages().back();
    const bool is_reply = last.to == int{coordinator};
    if (!is_reply && last.fate == Delivery::arrived) return {};  // a Prepare that came too late
    return fill(is_reply ? texts::shard_replied : texts::shard_missed,
                {{"shard", name(static_cast<NodeId>(is_reply ? last.from : last.to))},
                 {"kind", message_kinds()[last.kind].label}});
  }
  if (move->id == node_control_id(coordinator) && up(coordinator)) return texts::is_back_now;
  for (NodeId shard = 1; shard < size(); ++shard) {
    if (move->id == node_control_id(shard))
      return fill(up(shard) ? texts::shard_is_back : texts::shard_is_down,
                  {{"shard", name(shard)}});
  }
  return {};
}

// How things stand while nothing is in flight.
std::string TwoPhaseCommit::situation() const {
  if (std::string ending = outcome(); !ending.empty()) return ending;
  if (is_decided()) return texts::not_all_know;
  if (node(coordinator).phase == Phase::asking) return progress();
  std::vector<NodeId> paid;
  for (NodeId shard = 2; shard < size(); ++shard) paid.push_back(shard);
  return fill(paid.size() == 1 ? texts::wants_to_pay : texts::wants_to_pay_each,
              {{"payer", owner(1)},
               {"amount", dollars(payment)},
               {"owners", owners_of(paid)},
               {"count", size() - 1}});
}

// What the run is waiting for, unless the rest of the status line says so.
Text TwoPhaseCommit::obstacle() const {
  if (!up(coordinator)) {
    const bool is_said = !advice().empty() || situation() == texts::hear_nothing.view();
    return is_said ? Text{} : texts::is_down_now;
  }
  const auto& awaited = node(coordinator).awaited;
  if (awaited.empty() || !shards_in(Phase::blocked).empty()) return {};
  for (const NodeId shard : awaited) {
    if (is_decided() && !up(shard)) return texts::awaits_restart;
  }
  return is_by_hand() ? texts::awaits_delivery : Text{};
}

StatusLine TwoPhaseCommit::status_line() const {
  if (!moment().empty())
    return {.news = texts::decided,
            .words = texts::advise_crash,
            .control = node_control_id(coordinator)};
  if (moving()) return {.news = progress()};
  StatusLine status{.news = situation(), .words = advice(), .control = "begin"};
  if (!record_.marks().empty()) status.news = joined(answer(), status.news);
  status.news = joined(status.news, obstacle());
  for (NodeId id = size(); id-- > 0;) {
    if (!up(id)) status.control = node_control_id(id);
  }
  return status;
}

}  // namespace microsims::two_phase_commit_sim
