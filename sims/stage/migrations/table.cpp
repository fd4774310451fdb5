// What has changed since links were stored. Each function takes one sim's links past one release.
//
// A handwritten link means what the manual says today. So each rule needs a sign of an earlier release: a name
// that is gone, or is_generated(). A link from Share also spells out every setting that its sim had, so if it has
// an obscure one but lacks a later one, it was played without that.

#include "stage/migrations/table.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <string>

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims {
namespace {

using namespace migration;

void migrate_any_sim(StoredLink& link) {
  link.drop("question=time");
}

void migrate_cap(StoredLink& link) {
  if (fix_setting(link, "cp-reads=majority")) link.mark_as_differing();
  // A withdrawal now builds on what the core says that it follows, and merges end.
  const bool had_other_balances = link.uses("at-heal=keep-both,cut-kind=partial,cut-kind=one-way");
  if (is_generated(link) && had_other_balances && link.has_move("write-*"))
    link.mark_as_differing();
  link.retire("steady");
  drop_questions(link, "corners,heal,news");
}

// An atomic withdrawal was paid whatever the balance, and a read could see a failed one that was being replaced.
void migrate_cap_withdrawals(StoredLink& link) {
  if (!is_generated(link)) return;
  Tracked opening{link, "opening", "500"};
  Tracked kind{link, "withdrawal", "atomic"};
  std::uint32_t requested = 0;
  for (const Move& move : link.moves()) {
    opening.follow(move);
    kind.follow(move);
    if (move.is("write-*") && kind.text() == "atomic") requested += move.is("write-b") ? 50 : 100;
  }
  const bool may_have_raced = has_move_after(link, "write-*", "cut,delay,drop,node-*=false") &&
                              has_move_after(link, "cut,delay,drop,node-*=false", "write-*") &&
                              has_move_after(link, "heal,delay,drop,node-*=true", "read-*");
  if (requested > opening.number() || may_have_raced) link.mark_as_differing();
}

void migrate_clocks(StoredLink& link) {
  if (fix_setting(link, "tell=true")) link.mark_as_differing();
  Tracked from{link, "node", "1"};
  Tracked to{link, "to", "others"};
  link.rewrite_moves([&](const Move& move) {
    from.follow(move);
    to.follow(move);
    // Today's moves have one receiver.
    if (!move.is("send") || to.text() == "others" || to.text() == from.text()) return move.command;
    return phrase({"send-", from.text(), "-", to.text()});
  });
  forget(link, "to");
  link.retire("send,clear");
  drop_questions(link, "messages,wait");
}

void migrate_levels(StoredLink& link) {
  if (fix_setting(link, "lag=100")) link.mark_as_differing();
  if (fix_setting(link, "hold=false")) link.mark_as_differing();
  drop_questions(link, "needs");
}

void migrate_locks(StoredLink& link) {
  if (fix_setting(link, "timeout=4")) link.mark_as_differing();
  // The store applied a duplicated write again.
  if (is_generated(link) && link.has_move("duplicate")) link.mark_as_differing();
  link.retire("new-run,try-again,oversleep");
  drop_questions(link, "servers,store");
}

void migrate_growth(StoredLink& link) {
  drop_questions(link, "without,claims");
  if (!is_generated(link) || !link.has("task=forum") || !link.has("core-price=0.0408")) return;
  link.set("core-price", "0.02");
  link.mark_as_differing();
}

// The links were numbered 1-2, 1-3, 2-3, 1-4 and so on.
std::string cut_command(std::uint32_t link_number) {
  constexpr std::uint32_t most_links = 21;
  std::uint32_t low = std::min(link_number, most_links);
  std::uint32_t high = 2;
  while (low >= high) low -= high++ - 1;
  return phrase({"cut-", low, "-", high});
}

void migrate_election(StoredLink& link) {
  Tracked chosen{link, "link", "1"};
  if (link.has("cut-link=true")) link.set(cut_command(chosen.number()), "true");
  link.rewrite_moves([&](const Move& move) {
    chosen.follow(move);
    if (move.is("nodes")) chosen.set("1");
    if (!move.is("cut-link")) return move.command;
    return phrase({cut_command(chosen.number()), "=", move.value()});
  });
  // An even number of nodes was split in half.
  const bool had_halves = link.uses("nodes=4,nodes=6") && link.has_move("two-sides");
  if (is_generated(link) && had_halves) link.mark_as_differing();
  // That experiment drew random numbers.
  if (link.has_move("crashes")) link.mark_as_differing();
  forget(link, "link,cut-link");
  link.retire("crashes,three-sides");
  drop_questions(link, "cuts,failed-elections,price,promises");
  move_scenario_end(link, "two-sides@0,write@0.5,write@12,heal@16", "17.4", "22");
}

void migrate_read_replicas(StoredLink& link) {
  forget(link, "guess");
  Tracked rate{link, "rate", "8000"};
  Tracked replicas{link, "replicas", "3"};
  bool is_under_load = false;
  link.rewrite_moves([&](const Move& move) {
    rate.follow(move);
    replicas.follow(move);
    const bool was_under_load = is_under_load;
    is_under_load |= move.is("measure,burst,add-replica,admit-*,more-traffic");
    if (move.is("admit-*")) rate.set(move.id().substr(std::size("admit")));
    if (move.is("add-replica,compare-guess")) replicas.add(1);
    if (move.is("compare-guess")) return "replicas=" + replicas.text();
    if (!move.is("more-traffic")) return move.command;
    rate.add(1000);
    return phrase({"rate=", rate.text(), was_under_load ? "" : ",measure"});
  });
  drop_questions(link, "latency");
}

// Without a selected photo, each write went on to another one, which reads and deletes then used.
void migrate_repair(StoredLink& link) {
  constexpr std::uint32_t photos = 16;
  const bool predates_selection = is_spelled_out(link, "node-6-down");
  Tracked selected{link, "photo", predates_selection ? "0" : "9"};
  std::uint32_t last = Tracked{link, "seed", "1"}.number() % photos;
  link.rewrite_moves([&](const Move& move) {
    selected.follow(move);
    if (!move.is("write,delete,read")) return move.command;
    if (selected.number() > 0) {
      if (!move.is("read")) last = selected.number() - 1;
      return move.command;
    }
    if (move.is("write")) last = (last + 7) % photos;
    return phrase({"photo=", last + 1, ",", move.command});
  });
  forget(link, "photo=0");
  // A lost hint is now sent again, and a duplicated answer counts once.
  if (is_generated(link) && link.has_move("drop,duplicate")) link.mark_as_differing();
  drop_questions(link, "mechanisms");
  move_scenario_end(link, "node-2-down=true@0,write@0.2,node-2-down=false@3", "3.4", "4");
  move_scenario_end(
      link,
      "node-2-down=true@0,later@0,write@0.2,write@1.2,write@2.2,node-2-down=false@4,compare@4.2",
      "6.6", "10");
}

void migrate_lag(StoredLink& link) {
  if (is_generated(link) && link.has("task=unsaved") && link.has("mode=semi-synchronous"))
    link.mark_as_differing();
  drop_questions(link, "waits");
}

void migrate_retries(StoredLink& link) {
  require_start(link, "profit", "deliver@0,deliver@2.307");
  require_start(link, "overlap", "deliver@0,deliver@2.341");
}

void migrate_sharding(StoredLink& link) {
  if (fix_setting(link, "zipf=1")) link.mark_as_differing();
  link.retire("remove-shard,move-logical,restore-table");
  drop_questions(link, "compare");
}

void migrate_two_phase_commit(StoredLink& link) {
  link.retire("reset-accounts");
  require_start(link, "silence", "deliver-1@0.001,");
  move_scenario_end(link, "begin@0", link.has("refuse=true") ? "4" : "1.7", "6");
  move_scenario_end(link, "begin@0,coordinator=false@2.5,coordinator=true@8", "8.5", "10.5");
}

// There were three versions of the judge's rules, and today's follow the third.
void migrate_write_a_node(StoredLink& link) {
  const bool predates_versions = is_spelled_out(link, "operations") && !link.has("rules");
  if (predates_versions || link.uses("rules=1,rules=2")) link.mark_as_differing();
  link.drop("rules");
  link.replace_move("rules", "schedule=none");
}

constexpr Migration all_migrations[] = {
    {"*", "2", migrate_any_sim},
    {"cap-theorem", "2", migrate_cap},
    {"cap-theorem", "0.12.0", migrate_cap_withdrawals},
    {"clocks-and-order", "2", migrate_clocks},
    {"consistency-levels", "2", migrate_levels},
    {"consistent-hash-ring", "2", migrate_ring},
    {"consistent-hash-ring", "0.12.0", migrate_ring_goals},
    {"consistent-hash-ring", "0.13.0", migrate_ring_tasks},
    {"coordination-service", "2", migrate_locks},
    {"gossip-protocol-spread", "2", migrate_gossip},
    {"gossip-protocol-spread", "0.12.0", migrate_gossip_goals},
    {"gossip-protocol-spread", "0.13.0", migrate_gossip_tasks},
    {"grow-a-database", "2", migrate_growth},
    {"leader-election", "2", migrate_election},
    {"quorum-calculator", "2", migrate_quorum},
    {"quorum-calculator", "0.12.0", migrate_quorum_goals},
    {"quorum-calculator", "0.13.0", migrate_quorum_tasks},
    {"read-replica-load", "2", migrate_read_replicas},
    {"replica-repair", "2", migrate_repair},
    {"replication-lag", "2", migrate_lag},
    {"replication-topology-comparison", "2", migrate_topology},
    {"replication-topology-comparison", "0.12.0", migrate_topology_goals},
    {"replication-topology-comparison", "0.13.0", migrate_topology_tasks},
    {"retries-and-idempotency", "2", migrate_retries},
    {"sharding-strategies", "2", migrate_sharding},
    {"split-brain-scenario", "2", migrate_split_brain},
    {"split-brain-scenario", "0.12.0", migrate_split_brain_goals},
    {"split-brain-scenario", "0.13.0", migrate_split_brain_tasks},
    {"two-phase-commit", "2", migrate_two_phase_commit},
    {"write-a-node", "2", migrate_write_a_node},
};

#ifdef MICROSIMS_ONLY_SIM
// Blanking the other sims' rows at compile time leaves their code out of a page's module.
constexpr auto linked_migrations = [] {
  auto rows = std::to_array(all_migrations);
  for (Migration& row : rows) {
    if (row.sim_id != "*" && row.sim_id != MICROSIMS_ONLY_SIM) row = {};
  }
  return rows;
}();
#else
constexpr const auto& linked_migrations = all_migrations;
#endif

}  // namespace

std::span<const Migration> migrations() {
  return linked_migrations;
}

}  // namespace microsims
