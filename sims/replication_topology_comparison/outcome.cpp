#include "replication_topology_comparison/outcome.hpp"

#include "replication_topology_comparison/texts.hpp"

namespace microsims {

namespace texts = replication_topology_comparison_texts;

using distributed::replication::ConflictPolicy;
using distributed::replication::WriteRecord;

namespace {

bool is_kept(const Clusters& clusters, const WriteRecord& write) {
  return std::any_of(World::all.begin(), World::all.end(),
                     [&](NodeId node) { return clusters.up(node) && write.had(node); });
}

std::string vector_text(const BalanceVersion& version) {
  return phrase({"[", version.clock[0], ",", version.clock[1], "]"});
}

std::string balance_text(std::int64_t dollars) {
  return fill(texts::fate_balance, {{"balance", dollars_text(dollars)}});
}

std::optional<TopologyOutcome> conflict_outcome(const Clusters& clusters, const Rules& rules,
                                                Topology topology) {
  if (const auto versions = clusters.undecided(topology); !versions.empty()) {
    return TopologyOutcome{TopologyOutcome::conflict, Tone::bad, texts::fate_conflict,
                           fill(texts::fate_vectors, {{"first", vector_text(versions[0])},
                                                      {"second", vector_text(versions[1])}})};
  }
  const auto& deposits = clusters.deposits(topology);
  const auto* conflict = clusters.last_conflict(topology);
  if (!conflict || conflict->second != deposits.size()) return std::nullopt;

  const std::string balance = balance_text(clusters.of(topology).value(conflict->found_by));
  if (conflict->winner) {
    return TopologyOutcome{
        TopologyOutcome::overwritten, Tone::bad,
        fill(texts::fate_lost, {{"amount", dollars_text(deposits[conflict->loser() - 1].amount)}}),
        balance};
  }
  if (rules.policy != ConflictPolicy::crdt) return std::nullopt;
  return TopologyOutcome{TopologyOutcome::merged, Tone::good, texts::fate_merged, balance};
}

}  // namespace

std::string dollars_text(std::int64_t dollars) {
  return fill(texts::dollars, {{"dollars", dollars}});
}

std::string write_text(const Clusters& clusters, Topology topology, std::size_t write) {
  const std::int64_t amount = clusters.deposits(topology)[write - 1].amount;
  if (amount == 0) return texts::the_resolution;
  return fill(texts::the_deposit, {{"amount", dollars_text(amount)}});
}

std::string balances_text(const Clusters& clusters, Topology topology) {
  std::vector<std::int64_t> balances;
  for (const NodeId node : World::all) {
    balances.push_back(clusters.of(topology).value(node));
    for (const BalanceVersion& version : clusters.siblings(topology, node))
      balances.push_back(version.value);
  }
  const auto [least, most] = std::minmax_element(balances.begin(), balances.end());
  return fill(*least == *most ? texts::all_hold : texts::balance_range,
              {{"least", dollars_text(*least)}, {"most", dollars_text(*most)}});
}

std::optional<double> both_leaders_ms(const Clusters& clusters) {
  if (clusters.multi().writes().empty()) return std::nullopt;
  const WriteRecord& write = clusters.multi().writes().back();
  const Time both =
      std::max(write.had_at[Clusters::leaders[0]], write.had_at[Clusters::leaders[1]]);
  if (both > clusters.now()) return std::nullopt;
  return distributed::simulation::to_milliseconds(both - write.sent_at);
}

bool has_latest_write(const Clusters& clusters, Topology topology, NodeId node) {
  const auto& writes = clusters.of(topology).writes();
  return !writes.empty() && !writes.back().lost && clusters.up(node) && writes.back().had(node);
}

int acknowledged_losses(const Clusters::Database& database) {
  int losses = 0;
  for (const WriteRecord& write : database.writes()) losses += write.lost && write.confirmed;
  return losses;
}

int live_copies(const Clusters& clusters, Topology topology) {
  int copies = 0;
  for (const NodeId node : World::all) copies += has_latest_write(clusters, topology, node);
  return copies;
}

Receipt receipt_of(const Clusters& clusters, Topology topology, std::size_t client) {
  const std::size_t number = clusters.last_write_of(topology, client);
  if (number == 0)
    return {.amount = Clusters::carried_amounts[client], .remark = texts::says_please};
  const WriteRecord& write = clusters.of(topology).writes()[number - 1];
  const std::int64_t amount = clusters.deposits(topology)[number - 1].amount;
  const bool is_leaderless = topology == Topology::leaderless;
  // Until a failover, a write that only a crashed leader has could come back.
  const bool is_pending = topology == Topology::single_leader && clusters.is_failover_pending();
  const bool is_stranded =
      !is_kept(clusters, write) && write.copies(clusters.now()) > 0 && clusters.single().live() > 0;
  const auto* conflict = clusters.last_conflict(topology);
  Receipt receipt{
      .write = number,
      .amount = amount,
      .before = is_leaderless ? clusters.leaderless().base(number) : write.value - amount,
      .after = write.value,
      .acks = is_leaderless ? clusters.leaderless().acknowledgments(number) : 0,
      .is_in_hand = is_leaderless && clusters.unfinished_write(client) > 0 && !write.lost,
      .is_acknowledged = write.acknowledged_at <= clusters.now(),
      .is_gone = !is_pending && (write.lost || is_stranded),
      .has_won = conflict && conflict->winner == number};
  const bool is_undecided = !clusters.undecided(topology).empty();
  receipt.standing = receipt.is_gone                            ? Receipt::wronged
                     : receipt.is_acknowledged && !is_undecided ? Receipt::safe
                                                                : Receipt::uncertain;
  receipt.fate = write.lost && conflict    ? texts::ticket_discarded
                 : receipt.is_gone         ? texts::ticket_gone
                 : receipt.has_won         ? texts::ticket_wins
                 : receipt.is_acknowledged ? texts::ticket_acknowledged
                 : is_leaderless           ? texts::ticket_too_few
                                           : texts::ticket_waiting;
  receipt.remark = !receipt.is_acknowledged ? texts::says_waiting
                   : receipt.is_gone        ? texts::says_lost
                                            : texts::says_saved;
  receipt.entry = write.lost        ? texts::entry_lower
                  : receipt.has_won ? texts::entry_higher
                  : is_undecided    ? texts::entry_kept
                                    : texts::entry_counted;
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

TopologyOutcome verdict_of(const Clusters& clusters, const Rules& rules, Topology topology) {
  std::int64_t missing = 0;
  for (const WriteRecord& write : clusters.of(topology).writes()) {
    if (write.confirmed && (write.lost || !is_kept(clusters, write)))
      missing += clusters.deposits(topology)[write.number - 1].amount;
  }
  if (missing > 0 &&
      (receipt_of(clusters, topology, 0).is_gone || receipt_of(clusters, topology, 1).is_gone))
    return {TopologyOutcome::lost, Tone::bad,
            fill(texts::fate_lost, {{"amount", dollars_text(missing)}})};
  if (const auto versions = clusters.undecided(topology); !versions.empty()) {
    const Text question =
        versions[0].value == versions[1].value ? texts::fate_conflict : texts::either_balance;
    return {TopologyOutcome::conflict, Tone::bad,
            fill(question, {{"first", dollars_text(versions[0].value)},
                            {"second", dollars_text(versions[1].value)}})};
  }
  if (outcome_of(clusters, rules, topology).kind != TopologyOutcome::merged ||
      clusters.moving(topology))
    return {};
  return {TopologyOutcome::merged, Tone::good, texts::no_loss};
}

TopologyOutcome outcome_of(const Clusters& clusters, const Rules& rules, Topology topology) {
  const auto& writes = clusters.of(topology).writes();
  if (writes.empty()) return {};
  if (const auto outcome = conflict_outcome(clusters, rules, topology)) return *outcome;

  const auto& write = writes.back();
  const Deposit& deposit = clusters.deposits(topology).back();
  const bool is_acknowledged = write.acknowledged_at <= clusters.now();
  if (write.lost) {
    return {TopologyOutcome::lost, Tone::bad,
            fill(texts::fate_lost, {{"amount", dollars_text(deposit.amount)}}),
            topology != Topology::single_leader ? texts::fate_superseded
            : is_acknowledged                   ? texts::fate_in_failover
                                                : texts::fate_never_acknowledged};
  }
  const int copies = live_copies(clusters, topology);
  const std::string where = fill(texts::fate_copies, {{"copies", copies}});
  if (!is_acknowledged && !clusters.moving(topology) && !clusters.has_held_copies(topology)) {
    return {TopologyOutcome::unanswered, Tone::bad, texts::fate_unanswered, where};
  }
  if (write.copies(clusters.now()) == 0) return {};
  if (copies == 0)
    return {TopologyOutcome::stranded, Tone::plain, texts::fate_stranded, texts::fate_on_dead};
  if (deposit.amount == 0) {
    return {TopologyOutcome::resolved, Tone::plain, texts::fate_resolved,
            fill(texts::fate_kept, {{"balance", dollars_text(write.value)}})};
  }
  if (deposit.is_concurrent) {
    // Elsewhere, it is too early to say: no node has seen both writes yet.
    if (topology != Topology::single_leader) return {};
    const auto& first = writes[writes.size() - 2];
    if (first.copies(clusters.now()) > 0 && !first.lost) {
      return {TopologyOutcome::ordered, Tone::good, texts::fate_no_conflict,
              balance_text(write.value)};
    }
  }
  if (copies == 1) {
    return {TopologyOutcome::one_copy, Tone::plain, texts::fate_one_copy,
            texts::fate_not_replicated};
  }
  return {TopologyOutcome::replicated, Tone::good, texts::fate_replicated, where};
}

}  // namespace microsims
