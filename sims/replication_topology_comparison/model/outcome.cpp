#include "replication_topology_comparison/model/outcome.hpp"

#include "replication_topology_comparison/texts.hpp"

namespace microsims {

namespace texts = replication_topology_comparison_texts;

using distributed::replication::ConflictPolicy;
using distributed::replication::WriteRecord;

namespace {

std::optional<TopologyOutcome> conflict_outcome(const Clusters& clusters, Topology topology,
                                                const Ledger& ledger) {
  if (!clusters.undecided(topology).empty()) return TopologyOutcome::conflict;
  const Deposit& last = clusters.deposits(topology).back();
  if (last.merge == MergeRule::larger) return TopologyOutcome::resolved;
  if (last.merge) return last.amount > 0 ? TopologyOutcome::counted_twice : TopologyOutcome::merged;
  const auto* conflict = clusters.last_conflict(topology);
  if (!conflict || conflict->second != clusters.deposits(topology).size()) return std::nullopt;
  if (conflict->winner && ledger.fate(conflict->loser()) == DepositFate::lost)
    return TopologyOutcome::overwritten;
  if (clusters.rules().policy == ConflictPolicy::crdt) return TopologyOutcome::merged;
  return std::nullopt;
}

std::string choice_between(const Ledger& ledger, const std::vector<std::uint32_t>& versions) {
  return fill(texts::either_balance, {{"first", dollars_text(ledger.balance_after(versions[0]))},
                                      {"second", dollars_text(ledger.balance_after(versions[1]))}});
}

}  // namespace

std::string dollars_text(std::int64_t dollars) {
  return fill(texts::dollars, {{"dollars", dollars}});
}

std::string write_text(const Clusters& clusters, Topology topology, std::size_t write) {
  const Deposit& deposit = clusters.deposits(topology)[write - 1];
  if (deposit.amount == 0 || deposit.merge) return texts::the_resolution;
  return fill(texts::the_deposit, {{"amount", dollars_text(deposit.amount)}});
}

std::string balances_text(const Clusters& clusters, Topology topology) {
  const Ledger ledger{clusters, topology};
  if (const auto versions = clusters.undecided(topology); !versions.empty())
    return choice_between(ledger, versions);
  std::vector<std::int64_t> balances;
  for (const NodeId node : World::all) {
    if (!clusters.up(node)) continue;
    balances.push_back(ledger.balance(node));
    for (const std::uint32_t version : clusters.siblings(topology, node))
      balances.push_back(ledger.balance_after(version));
  }
  if (balances.empty()) return {};
  const auto [least, most] = std::minmax_element(balances.begin(), balances.end());
  return fill(*least == *most ? texts::all_hold : texts::balance_range,
              {{"least", dollars_text(*least)}, {"most", dollars_text(*most)}});
}

int live_copies(const Clusters& clusters, Topology topology) {
  const Ledger ledger{clusters, topology};
  int copies = 0;
  for (const NodeId node : World::all) copies += ledger.has_latest(node);
  return copies;
}

Receipt receipt_of(const Clusters& clusters, Topology topology, std::size_t client) {
  const std::size_t number = clusters.last_write_of(topology, client);
  if (number == 0)
    return {.amount = clusters.rules().amounts[client], .remark = texts::says_please};
  const WriteRecord& write = clusters.of(topology).writes()[number - 1];
  const std::int64_t amount = clusters.deposits(topology)[number - 1].amount;
  const bool is_leaderless = topology == Topology::leaderless;
  const bool is_single = topology == Topology::single_leader;
  // Until a failover, a write that only a crashed leader has could come back.
  const bool is_pending = is_single && !clusters.has_live_leader(topology);
  const Ledger ledger{clusters, topology};
  const bool is_lost = ledger.fate(number) == DepositFate::lost;
  const bool is_stranded =
      ledger.fate(number) == DepositFate::stranded && clusters.single().live() > 0;
  const auto* conflict = clusters.last_conflict(topology);
  Receipt receipt{.write = number,
                  .amount = amount,
                  .before = ledger.balance_before(number),
                  .after = ledger.balance_after(number),
                  .acks = is_leaderless ? clusters.acknowledgments(number) : 0,
                  .is_in_hand = is_leaderless && clusters.unfinished_write(client) > 0 && !is_lost,
                  .is_acknowledged = write.acknowledged_at <= clusters.now(),
                  .is_gone = !is_pending && (is_lost || is_stranded),
                  .has_won = conflict && conflict->winner == number};
  receipt.has_survived_failover =
      is_single && !is_pending && write.confirmed && ledger.fate(number) == DepositFate::kept &&
      clusters.receivers(topology, number).front() != clusters.single().leader();
  receipt.standing = Receipt::uncertain;
  receipt.fate = is_leaderless ? texts::ticket_too_few : texts::ticket_waiting;
  receipt.remark = texts::says_waiting;
  if (receipt.is_acknowledged) {
    receipt.latency = write.latency();
    if (clusters.undecided(topology).empty() && !is_pending) receipt.standing = Receipt::safe;
    receipt.fate = texts::ticket_acknowledged;
    receipt.remark = receipt.is_gone ? texts::says_lost : texts::says_saved;
  }
  if (receipt.has_won) receipt.fate = texts::ticket_wins;
  if (receipt.is_gone) {
    receipt.standing = Receipt::wronged;
    receipt.fate = texts::ticket_gone;
  }
  if (is_lost && clusters.deposits(topology).back().merge) receipt.fate = texts::ticket_left_out;
  if (is_lost && conflict && conflict->winner) receipt.fate = texts::ticket_discarded;
  return receipt;
}

Text part_in_deposit(const Clusters& clusters, Topology topology, NodeId node) {
  const std::size_t number = clusters.last_write_of(topology, 0);
  if (number == 0) return {};
  const WriteRecord& write = clusters.of(topology).writes()[number - 1];
  const bool is_only_copy = write.copies(clusters.now()) == 1;
  if (!clusters.up(node) && write.had(node))
    return is_only_copy ? texts::had_only_copy : texts::had_a_copy;
  const bool has_taken_over =
      topology == Topology::single_leader && node == clusters.single().leader();
  return write.lost && is_only_copy && has_taken_over ? texts::took_over_without : Text{};
}

DepositVerdict verdict_of(const Clusters& clusters, Topology topology) {
  const Ledger ledger{clusters, topology};
  std::int64_t missing = 0;
  for (const WriteRecord& write : clusters.of(topology).writes()) {
    const Deposit& deposit = clusters.deposits(topology)[write.number - 1];
    const DepositFate fate = ledger.fate(write.number);
    const bool is_gone = fate == DepositFate::lost || fate == DepositFate::stranded;
    if (write.confirmed && !deposit.merge && is_gone) missing += deposit.amount;
  }
  if (missing > 0 &&
      (receipt_of(clusters, topology, 0).is_gone || receipt_of(clusters, topology, 1).is_gone))
    return {TopologyOutcome::lost, fill(texts::fate_lost, {{"amount", dollars_text(missing)}})};
  if (topology == Topology::single_leader && !clusters.has_live_leader(topology) &&
      !clusters.is_failover_pending())
    return {TopologyOutcome::unanswered, texts::result_no_leader};
  if (receipt_of(clusters, topology, 0).has_survived_failover)
    return {TopologyOutcome::replicated, texts::fate_survived};
  const TopologyOutcome outcome = outcome_of(clusters, topology);
  if (outcome == TopologyOutcome::counted_twice) {
    const std::int64_t amount = clusters.deposits(topology).back().amount;
    return {outcome, fill(texts::counted_twice, {{"amount", dollars_text(amount)}})};
  }
  if (const auto versions = clusters.undecided(topology); !versions.empty()) {
    const bool are_equal = ledger.balance_after(versions[0]) == ledger.balance_after(versions[1]);
    return {outcome,
            are_equal ? std::string{texts::fate_conflict} : choice_between(ledger, versions)};
  }
  if (outcome != TopologyOutcome::merged || clusters.moving(topology)) return {};
  return {outcome, texts::no_loss};
}

TopologyOutcome outcome_of(const Clusters& clusters, Topology topology) {
  const auto& writes = clusters.of(topology).writes();
  if (writes.empty()) return TopologyOutcome::none;
  const Ledger ledger{clusters, topology};
  if (const auto outcome = conflict_outcome(clusters, topology, ledger)) return *outcome;

  const auto& write = writes.back();
  const Deposit& deposit = clusters.deposits(topology).back();
  if (ledger.fate(write.number) == DepositFate::lost) return TopologyOutcome::lost;
  if (ledger.is_unanswered()) return TopologyOutcome::unanswered;
  if (write.copies(clusters.now()) == 0) return TopologyOutcome::none;
  if (live_copies(clusters, topology) == 0) return TopologyOutcome::stranded;
  if (deposit.amount == 0) return TopologyOutcome::resolved;
  if (!deposit.is_concurrent) return TopologyOutcome::replicated;
  // Elsewhere, it is too early to say: no node has seen both writes yet.
  if (topology != Topology::single_leader) return TopologyOutcome::none;
  const bool has_both = ledger.fate(write.number - 1) == DepositFate::kept;
  return has_both ? TopologyOutcome::ordered : TopologyOutcome::replicated;
}

}  // namespace microsims
