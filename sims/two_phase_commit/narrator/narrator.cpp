// What the status line and a screen reader say about a transfer.

#include "two_phase_commit/narrator/narrator.hpp"

#include <algorithm>
#include <cstdlib>

#include "stage/text/sentences.hpp"
#include "two_phase_commit/narrator/labels.hpp"

namespace microsims::two_phase_commit_sim {
namespace {

enum class Situation {
  // Something went wrong.
  money_lost,
  money_created,
  commit_lost,
  aborted_alone,
  blocked_and_down,
  blocked_without_asking,
  blocked_after_asking,
  blocked,
  // The transfer is in progress.
  commit_point,
  peer_answered,
  coordinator_down,
  refusing,
  preparing,
  aborting,
  resending_commit,
  committing,
  decision_undelivered,
  // It has ended.
  refused,
  decision_forgotten,
  vote_missing,
  committed_after_asking,
  committed_after_waiting,
  committed,
  opening,
};

using Phase = CommitNode::Phase;

bool has_peer_answered(const TwoPhaseCommit& bank) {
  for (NodeId shard = 1; shard < bank.size(); ++shard) {
    if (bank.phase_of(shard) != Phase::idle && bank.node(shard).learned_from != 0) return true;
  }
  return false;
}

// What the shards that aborted alone should have added to the total.
int amount_skipped(const TwoPhaseCommit& bank) {
  int amount = 0;
  for (const NodeId shard : bank.shards_in(Phase::aborted_alone)) amount += bank.change(shard);
  return amount;
}

Situation blocked_situation(const TwoPhaseCommit& bank) {
  const auto shards = bank.shards_in(Phase::blocked);
  if (std::none_of(shards.begin(), shards.end(), [&](NodeId shard) { return bank.up(shard); }))
    return Situation::blocked_and_down;
  const bool one_knows = bank.has_shard_in(Phase::committed) || bank.has_shard_in(Phase::aborted);
  if (one_knows && !bank.asks_peers()) return Situation::blocked_without_asking;
  return bank.node(shards[0]).has_asked ? Situation::blocked_after_asking : Situation::blocked;
}

// What came of shards aborting alone, if any did and the coordinator hasn't aborted too.
std::optional<Situation> harm_of(const TwoPhaseCommit& bank) {
  const CommitNode& self = bank.node(coordinator);
  if (!bank.has_shard_in(Phase::aborted_alone) || self.phase == Phase::aborted) return std::nullopt;
  // The amount isn't final while a shard has yet to apply its part.
  if (self.is_partial && !bank.has_locks())
    return amount_skipped(bank) > 0 ? Situation::money_lost : Situation::money_created;
  return bank.is_decided() ? Situation::commit_lost : Situation::aborted_alone;
}

Situation situation_in_progress(const TwoPhaseCommit& bank) {
  const CommitNode& self = bank.node(coordinator);
  if (!bank.up(coordinator) && bank.has_shard_in(Phase::blocked)) return blocked_situation(bank);
  // After a shard has aborted alone, the coordinator's decision matters more than who learned it how.
  if (has_peer_answered(bank) && !bank.has_shard_in(Phase::aborted_alone))
    return Situation::peer_answered;
  if (!bank.up(coordinator)) return Situation::coordinator_down;
  if (self.phase == Phase::asking)
    return bank.phase_of(1) == Phase::aborted && bank.node(1).voted_no ? Situation::refusing
                                                                       : Situation::preparing;
  if (self.was_undecided) return Situation::decision_forgotten;
  if (self.phase != Phase::committed) return Situation::aborting;
  return self.has_blocked ? Situation::resending_commit : Situation::committing;
}

Situation situation_at_rest(const TwoPhaseCommit& bank) {
  const CommitNode& self = bank.node(coordinator);
  if (bank.has_shard_in(Phase::blocked)) return blocked_situation(bank);
  if (self.was_undecided) return Situation::decision_forgotten;
  if (self.phase == Phase::aborted)
    return self.was_refused ? Situation::refused : Situation::vote_missing;
  if (self.phase == Phase::idle) return Situation::opening;
  if (self.phase == Phase::asking) return situation_in_progress(bank);
  if (!bank.all_shards_in(Phase::committed)) return Situation::decision_undelivered;
  if (has_peer_answered(bank)) return Situation::committed_after_asking;
  return self.has_blocked ? Situation::committed_after_waiting : Situation::committed;
}

std::string owners_of(const std::vector<NodeId>& shards) {
  std::vector<std::string> owners;
  for (const NodeId shard : shards) owners.emplace_back(TwoPhaseCommit::owner(shard));
  return list_of(owners);
}

std::string about_shards_in(Phase phase, Text sentence, const TwoPhaseCommit& bank) {
  const auto shards = bank.shards_in(phase);
  return fill(sentence, {{"owners", owners_of(shards)},
                         {"count", shards.size()},
                         {"shards", bank.names(shards)},
                         {"amount", TwoPhaseCommit::dollars(std::abs(amount_skipped(bank)))}});
}

std::string introduction(const TwoPhaseCommit& bank) {
  std::vector<NodeId> paid;
  for (NodeId shard = 2; shard < bank.size(); ++shard) paid.push_back(shard);
  return fill(paid.size() == 1 ? texts::wants_to_pay : texts::wants_to_pay_each,
              {{"payer", TwoPhaseCommit::owner(1)},
               {"amount", TwoPhaseCommit::dollars(TwoPhaseCommit::payment)},
               {"owners", owners_of(paid)},
               {"count", bank.size() - 1}});
}

std::string sentence_for(Situation situation, const TwoPhaseCommit& bank) {
  switch (situation) {
    case Situation::money_lost:
      return about_shards_in(Phase::aborted_alone, texts::half_done, bank);
    case Situation::money_created:
      return about_shards_in(Phase::aborted_alone, texts::half_too_much, bank);
    case Situation::commit_lost:
      // If the total is wrong, the next sentence says what was lost.
      return about_shards_in(Phase::aborted_alone,
                             bank.money().missing == 0 ? texts::commit_lost : texts::commit_missed,
                             bank);
    case Situation::blocked_and_down:
      return about_shards_in(Phase::blocked, texts::blocked_and_down, bank);
    case Situation::blocked_without_asking:
      return about_shards_in(Phase::blocked, texts::do_not_ask, bank);
    case Situation::blocked_after_asking:
      return about_shards_in(Phase::blocked, texts::asked_in_vain, bank);
    case Situation::blocked:
      return about_shards_in(Phase::blocked, texts::must_wait, bank);
    case Situation::commit_point:
      return texts::decided;
    case Situation::peer_answered:
      return texts::peer_answered;
    case Situation::coordinator_down:
      return texts::hear_nothing;
    case Situation::refusing:
      return texts::votes_no;
    case Situation::preparing:
      return texts::asks_first;
    case Situation::aborting:
      return texts::tells_abort;
    case Situation::resending_commit:
      return texts::repeats_commit;
    case Situation::committing:
      return texts::tells_commit;
    case Situation::decision_undelivered:
      return texts::not_all_know;
    case Situation::refused:
      return texts::one_is_enough;
    case Situation::decision_forgotten:
      return texts::found_no_decision;
    case Situation::vote_missing:
      return texts::yes_was_missing;
    case Situation::aborted_alone:
      return about_shards_in(Phase::aborted_alone, texts::no_harm, bank);
    case Situation::committed_after_asking:
      return texts::asking_paid;
    case Situation::committed_after_waiting:
      return texts::waiting_paid;
    case Situation::committed:
      return texts::all_together;
    case Situation::opening:
      return introduction(bank);
  }
  return {};
}

// For a status line that has no room for the situation's own sentence.
std::string brief_sentence(const TwoPhaseCommit& bank) {
  if (bank.has_shard_in(Phase::aborted_alone))
    return about_shards_in(Phase::aborted_alone, texts::no_harm, bank);
  if (bank.has_shard_in(Phase::blocked))
    return about_shards_in(Phase::blocked, texts::still_in_doubt, bank);
  return {};
}

// Explains the stamp on the total.
std::string total_news(const TwoPhaseCommit& bank) {
  const int missing = bank.money().missing;
  if (missing == 0) return {};
  return fill(missing > 0 ? texts::total_short : texts::total_over,
              {{"amount", TwoPhaseCommit::dollars(std::abs(missing))}});
}

// Empty if the situation's sentence has the same amount.
std::string damage_news(Situation situation, const TwoPhaseCommit& bank) {
  const bool has_amount =
      situation == Situation::money_lost || situation == Situation::money_created;
  return has_amount && bank.money().missing == amount_skipped(bank) ? "" : total_news(bank);
}

// What the learner's last move did. Empty if the outcome says it all.
std::string answer(const TwoPhaseCommit& bank) {
  const Mark* move = bank.record().last_command();
  if (!move) return {};
  if (move->id == bank.node_control_id(coordinator) && bank.up(coordinator))
    return texts::is_back_now;
  for (NodeId shard = 1; shard < bank.size(); ++shard) {
    if (move->id == bank.node_control_id(shard))
      return fill(bank.up(shard) ? texts::shard_is_back : texts::shard_is_down,
                  {{"shard", bank.name(shard)}});
  }
  if (bank.moving()) return {};
  if (move->id == "time-out") {
    if (!bank.node(coordinator).had_timers) return texts::no_timer_ran;
    return harm_of(bank) ? Text{} : texts::timers_expired;
  }
  if (move->id.starts_with("deliver-")) {
    const Message& last = bank.record().messages().back();
    const bool is_reply = last.to == int{coordinator};
    if (!is_reply && last.fate == Delivery::arrived) return {};  // a Prepare that came too late
    return fill(is_reply ? texts::shard_replied : texts::shard_missed,
                {{"shard", bank.name(static_cast<NodeId>(is_reply ? last.from : last.to))},
                 {"kind", bank.message_kinds()[last.kind].label}});
  }
  return {};
}

bool needs_restart(const TwoPhaseCommit& bank) {
  return !bank.is_by_hand() && !bank.up(coordinator) && bank.has_shard_in(Phase::blocked);
}

Text advice(Situation situation, const TwoPhaseCommit& bank) {
  if (needs_restart(bank)) return texts::advise_restart;
  if (bank.is_by_hand() || bank.money().missing != 0) return {};
  if (situation == Situation::aborted_alone) return texts::advise_later_crash;
  if (!bank.all_up()) return {};
  const bool is_second_refusal =
      situation == Situation::refused && bank.node(coordinator).transaction > 1;
  if (is_second_refusal && bank.will_refuse(1)) return texts::advise_yes;
  if (situation == Situation::committed && bank.will_pause()) return texts::advise_transfer;
  return {};
}

// What the run is waiting for, unless the rest of the status line says so.
Text obstacle(Situation situation, const TwoPhaseCommit& bank) {
  if (!bank.up(coordinator)) {
    const bool is_said =
        (needs_restart(bank) && !bank.moving()) || situation == Situation::coordinator_down;
    return is_said ? Text{} : texts::is_down_now;
  }
  if (bank.moving()) return {};
  const auto& awaited = bank.node(coordinator).awaited;
  if (awaited.empty() || bank.has_shard_in(Phase::blocked)) return {};
  for (const NodeId shard : awaited) {
    if (bank.is_decided() && !bank.up(shard)) return texts::awaits_restart;
  }
  return bank.is_by_hand() ? texts::awaits_delivery : Text{};
}

std::string next_control(const TwoPhaseCommit& bank) {
  for (NodeId id = 0; id < bank.size(); ++id) {
    if (!bank.up(id)) return bank.node_control_id(id);
  }
  return "begin";
}

// The hints go first. If several faults still compete for the line, the explanation goes too.
enum class Detail { full, without_hints, brief };

StatusLine status_for(Situation situation, const TwoPhaseCommit& bank, Detail detail) {
  const std::string move = answer(bank);
  const bool is_down = !bank.up(coordinator);
  StatusLine status;
  if (!bank.moment().empty()) {
    status.words = texts::advise_crash.view();
    status.control = bank.node_control_id(coordinator);
  } else if (!bank.moving()) {
    if (detail == Detail::full || needs_restart(bank))
      status.words = advice(situation, bank).view();
    status.control = next_control(bank);
  }
  if (detail == Detail::brief) {
    status.news = joined(move, joined(brief_sentence(bank), total_news(bank)));
    if (is_down && status.words.empty()) status.news = joined(status.news, texts::is_down_now);
    return status;
  }
  status.news = joined(move, joined(sentence_for(situation, bank), damage_news(situation, bank)));
  if (detail == Detail::full || is_down)
    status.news = joined(status.news, obstacle(situation, bank));
  return status;
}

// Whether the situation's sentence takes more than half of the status line.
bool has_long_sentence(Situation situation, const TwoPhaseCommit& bank) {
  switch (situation) {
    case Situation::commit_lost:
      return bank.money().missing == 0;
    case Situation::money_lost:
    case Situation::money_created:
    case Situation::blocked_and_down:
    case Situation::blocked_without_asking:
    case Situation::blocked_after_asking:
    case Situation::blocked:
    case Situation::decision_forgotten:
    case Situation::committed_after_asking:
    case Situation::committed_after_waiting:
    case Situation::opening:
      return true;
    default:
      return false;
  }
}

// A long sentence leaves room for one short remark, and any other for two. Counting them, rather than
// characters, makes every language say the same things.
Detail detail_that_fits(Situation situation, const TwoPhaseCommit& bank) {
  const int room = has_long_sentence(situation, bank) ? 1 : 2;
  const bool has_damage = !damage_news(situation, bank).empty();
  const bool must_say_down = !bank.up(coordinator) && situation != Situation::coordinator_down;
  const int remarks = !answer(bank).empty() + has_damage + must_say_down;
  if (remarks > room || (has_damage && room == 1)) return Detail::brief;
  return remarks < room && bank.money().missing == 0 ? Detail::full : Detail::without_hints;
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class CommitNarrator final : public NarratorOf<TwoPhaseCommit, Situation> {
  Situation situation_of(const TwoPhaseCommit& bank) const override {
    if (const auto harm = harm_of(bank)) return *harm;
    if (!bank.moment().empty()) return Situation::commit_point;
    return bank.moving() ? situation_in_progress(bank) : situation_at_rest(bank);
  }

  Narration narrate(Situation situation, const TwoPhaseCommit& bank) const override {
    return {status_for(situation, bank, detail_that_fits(situation, bank))};
  }

  SceneSummary summary_of(const TwoPhaseCommit&) const override { return {}; }

  std::string description_of(const TwoPhaseCommit& bank) const override {
    const std::string damage = discrepancy(bank);
    return phrase({bank.describe_nodes(), " ", as_sentence(tally(bank, bank.is_decided() ? 2 : 1)),
                   " ", fill(texts::sum_is, {{"sum", TwoPhaseCommit::dollars(bank.money().sum)}}),
                   damage.empty() ? "" : " " + as_sentence(damage)});
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr CommitNarrator instance{};
  return instance;
}

}  // namespace microsims::two_phase_commit_sim
