// What has changed since links were stored. Each function takes one sim's links past one release.
//
// A handwritten link means what the manual says today. So each rule needs a sign of an earlier release: a name
// that is gone, or is_generated(). A link from Share also spells out every setting that its sim had, so if it has
// an obscure one but lacks a later one, it was played without that.

#include "stage/migrations/table.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <string>

#include "stage/text/text.hpp"

namespace microsims {
namespace {

using Move = StoredLink::Move;

/// A setting's value in the course of a link's moves.
class Tracked {
 public:
  Tracked(const StoredLink& link, std::string_view id, std::string_view by_default)
      : id_(id), value_(link.has(id) ? link.value_of(id) : by_default) {}

  void follow(const Move& move) {
    if (move.is(id_)) value_ = move.value();
  }
  void set(std::string_view value) { value_ = value; }
  void add(std::uint32_t amount) { value_ = std::to_string(number() + amount); }
  const std::string& text() const { return value_; }
  std::uint32_t number() const {
    return static_cast<std::uint32_t>(std::strtoul(value_.c_str(), nullptr, 10));
  }

 private:
  std::string_view id_;
  std::string value_;
};

// For controls that had no effect on the run.
void forget(StoredLink& link, std::string_view ids) {
  link.drop(ids);
  link.replace_move(ids, "");
}

// For a setting that now always has this value: "lag=100". Returns whether the link ever gave it another.
bool fix_setting(StoredLink& link, std::string_view setting) {
  forget(link, setting);
  const std::string_view id = take_until(setting, '=');
  const bool had_other_value = link.uses(id);
  link.retire(id);
  return had_other_value;
}

bool has_move_after(const StoredLink& link, std::string_view earlier, std::string_view later) {
  bool has_seen_earlier = false;
  for (const Move& move : link.moves()) {
    if (has_seen_earlier && move.is(later)) return true;
    has_seen_earlier |= move.is(earlier);
  }
  return false;
}

// Whether a release wrote this link. The oldest links to settings have no link-version, but a speed and a seed.
bool is_generated(const StoredLink& link) {
  return link.has("link-version") || (link.has("speed") && link.has("seed") && !link.has_run());
}

// Whether Share wrote this link, with all of its settings.
bool is_spelled_out(const StoredLink& link, std::string_view obscure_setting) {
  return is_generated(link) && link.has("seed") && link.has(obscure_setting);
}

// Like fix_setting(), for a switch that is now always on, and was off in the links that were shared before it existed.
bool fix_switch(StoredLink& link, std::string_view id, std::string_view obscure_setting) {
  const bool predates_it = is_spelled_out(link, obscure_setting) && !link.has(id);
  const bool was_turned_off = fix_setting(link, phrase({id, "=true"}));
  return predates_it || was_turned_off;
}

void drop_questions(StoredLink& link, std::string_view ids) {
  if (!is_listed(link.value_of("question"), ids)) return;
  link.drop("question");
  link.set("explore", "true");
}

// The page recognizes a scenario by its parameters.
void move_scenario_end(StoredLink& link, std::string_view moves, std::string_view from,
                       std::string_view to) {
  if (link.has("play") && link.value_of("do") == moves && link.value_of("at") == from)
    link.set("at", to);
}

// For a puzzle whose start has changed. A run that begins otherwise is no longer an attempt at it.
void require_start(StoredLink& link, std::string_view task, std::string_view moves) {
  const bool is_attempt = is_generated(link) && link.value_of("task") == task && link.has_run();
  if (is_attempt && !link.value_of("do").starts_with(moves)) link.mark_as_differing();
}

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

void migrate_ring(StoredLink& link) {
  const bool is_earlier = is_generated(link) || link.uses("look-up");
  forget(link, "look-up");
  drop_questions(link, "limit,copies");
  move_scenario_end(link, "add-node@0", "3.2", "3.6");
  if (!is_earlier) return;
  // Add Node brought a removed node back at its old position.
  bool has_removal = false;
  link.rewrite_moves([&](const Move& move) {
    has_removal |= move.is("remove-node*");
    return has_removal && move.is("add-node") ? std::string{"rejoin-node"} : move.command;
  });
}

// The first goal started from the default ring, and the third from one position per node.
void migrate_ring_goals(StoredLink& link) {
  if (!is_generated(link)) return;
  bool has_own_ring = link.has_move("vnodes,replicas,bound,nodes,layout");
  for (const char* setting : {"vnodes=1", "replicas=1", "bound=none", "nodes=5", "layout=hashed"}) {
    std::string_view rest = setting;
    has_own_ring |= link.has(take_until(rest, '=')) && !link.has(setting);
  }
  if (link.has_move("goal-survive") || (link.has_move("goal-join") && has_own_ring))
    link.mark_as_differing();
}

void migrate_locks(StoredLink& link) {
  if (fix_setting(link, "timeout=4")) link.mark_as_differing();
  // The store applied a duplicated write again.
  if (is_generated(link) && link.has_move("duplicate")) link.mark_as_differing();
  link.retire("new-run,try-again,oversleep");
  drop_questions(link, "servers,store");
}

void migrate_gossip(StoredLink& link) {
  const auto starts = std::count_if(link.moves().begin(), link.moves().end(),
                                    [](const Move& move) { return move.is("start"); });
  if (fix_switch(link, "next-round-pauses", "topic") && link.has_move("next-round"))
    link.mark_as_differing();
  if (fix_switch(link, "start-restarts", "topic") && starts > 1) link.mark_as_differing();
  forget(link, "topic");
  // Unlike its replacement, it left the cuts alone.
  if (link.has_move("clear")) link.mark_as_differing();
  link.replace_move("clear", "clear-run");
  drop_questions(link, "rumors,anti-entropy");
  // A crash paused the rounds, and choosing a source after a run began a new one.
  const bool had_pauses = link.has_move("crash-*") || has_move_after(link, "*", "start-at-*");
  if (is_generated(link) && had_pauses) link.mark_as_differing();
}

void migrate_gossip_goals(StoredLink& link) {
  forget(link, "trace");
  // Two goals used to begin from the default cluster.
  if (!is_generated(link)) return;
  const auto is_changed = [&](std::string_view id, std::string_view by_default) {
    return link.has_move(id) || Tracked{link, id, by_default}.text() != by_default;
  };
  if (link.has_move("goal-scale,goal-stop") && is_changed("down-node", "4"))
    link.mark_as_differing();
  if (link.has_move("goal-stop") && (is_changed("nodes", "12") || is_changed("loss", "0")))
    link.mark_as_differing();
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

void migrate_quorum(StoredLink& link) {
  bool has_crash = false;
  for (int node = 1; node <= 7; ++node)
    has_crash |= link.uses(phrase({"node-", node, "-down=true"}));
  if (fix_switch(link, "write-anyway", "node-availability") && has_crash && link.has_run())
    link.mark_as_differing();
  Tracked n{link, "n", "5"};
  link.replace_move("preset-dynamo", "n=3,w=2,r=1");
  link.replace_move("preset-one", "w=1,r=1");
  link.rewrite_moves([&](const Move& move) {
    n.follow(move);
    const std::uint32_t majority = n.number() / 2 + 1;
    if (move.is("preset-quorum")) return phrase({"w=", majority, ",r=", majority});
    if (move.is("preset-all")) return phrase({"w=", n.number(), ",r=1"});
    return move.command;
  });
}

void migrate_quorum_goals(StoredLink& link) {
  if (!is_generated(link)) return;
  constexpr std::string_view random_reads = "simulate-read,simulate-stale-read,simulate-worst-read";
  const std::string reads = phrase({random_reads, ",ask-*"});
  // A held write could be delayed or duplicated, and kept its turn when the others had gone. Its
  // acknowledgment took as long as the replica's last response to a read.
  const bool had_other_timing =
      link.has_move("delay,duplicate") ||
      has_move_after(link, "deliver-*,write-*,drop,node-*", "let-them-arrive") ||
      (link.has_move("deliver-*,write-*,send-write,let-them-arrive") &&
       has_move_after(link, reads,
                      "deliver-*,write-*,let-them-arrive,simulate-write,simulate-stale-read"));
  // Any stale read won this goal.
  const bool had_easier_goal = has_move_after(link, "goal-old-price", random_reads);
  if (had_other_timing || had_easier_goal) link.mark_as_differing();
  link.replace_move("goal-old-price", "n=5,w=3,r=3,goal-old-price");
  link.replace_move("goal-survive", "n=4,goal-survive,w=3,r=2");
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

// Two rows had switches that applied only to their own tests, and a crash acted on the test's run.
void migrate_scorecard(StoredLink& link) {
  const bool tests_latency = link.uses("test=latency,test-latency,dare");
  const bool tests_conflicts = link.uses("test=conflicts,test-conflicts");
  const bool has_test = tests_latency || tests_conflicts ||
                        link.uses("test=reads,test-reads,test=geography,test-geography");
  const bool has_changes = link.has_move(
      "node-*,replication,conflicts,w,r,write-to-all,hold-copies,regions,leader-waits,on-conflict");
  const bool had_other_test =
      has_test && (has_changes || link.has("leader-waits=yes,on-conflict=merge"));
  // Multi-Leader waited for no replica.
  const bool had_quicker_writes =
      link.uses("replication=s*") && link.uses("write-all,concurrent-all,topology=multi-leader");
  if (is_generated(link) && link.has_run() && (had_other_test || had_quicker_writes))
    link.mark_as_differing();
  if (tests_latency) {
    if (link.has("leader-waits=yes")) link.set("replication", "majority");
    link.replace_move("leader-waits=yes", "replication=majority");
    link.replace_move("leader-waits=no", "replication=asynchronous");
  }
  if (tests_conflicts) {
    if (link.has("on-conflict=merge")) link.set("conflicts", "merge");
    link.replace_move("on-conflict=merge", "conflicts=merge");
    link.replace_move("on-conflict=last-write-wins", "conflicts=last-write-wins");
  }
  forget(link, "leader-waits,on-conflict");
  link.replace_move("dare", "goal-lose");
}

void migrate_topology(StoredLink& link) {
  const bool has_crash = link.uses("node-*=false");
  const bool skipped_no_nodes = fix_switch(link, "skip-down-nodes", "write-to-all");
  const bool had_no_retries = fix_switch(link, "clients-retry", "write-to-all");
  if ((skipped_no_nodes || had_no_retries) && has_crash && link.has_run()) {
    link.mark_as_differing();
    // A failover takes longer now, and these tasks wait for one.
    if (link.has("task=crash,task=outlive,task=ocean")) link.extend(28s);
  }
  // Clients now resend what was dropped.
  if (is_generated(link) && link.has_move("drop")) link.mark_as_differing();
  if (fix_setting(link, "link=40")) link.mark_as_differing();
  const bool had_regions = link.uses("regions=true");
  if (fix_setting(link, "between=120") && had_regions) link.mark_as_differing();
  if (fix_setting(link, "client-in-b=false") && had_regions) link.mark_as_differing();

  link.replace_move("concurrent-writes", "topology=multi-leader,ann-to-1,ben-to-3");
  if (link.has_move("write-quorum-at-node-1,write-leaders-at-node-1")) link.mark_as_differing();
  Tracked highlighted{link, "topology", "single-leader"};
  link.rewrite_moves([&](const Move& move) {
    highlighted.follow(move);
    const std::string back = phrase({"topology=", highlighted.text()});
    if (move.is("write-quorum-at-node-1")) return "topology=leaderless,ann-to-1," + back;
    if (move.is("write-leaders-at-node-1"))
      return "topology=single-leader,ann-to-1,topology=multi-leader,ann-to-1," + back;
    return move.command;
  });
  drop_questions(link, "leader,conflicts,distance");
  migrate_scorecard(link);
}

void migrate_topology_goals(StoredLink& link) {
  if (!is_generated(link) || !link.has_move("goal-lose,goal-survive")) return;
  // These goals chose Async. They also let the reader highlight any panel, and sent the second write sooner.
  if (link.uses("replication=s*,replication=majority")) {
    link.replace_move("goal-lose", "replication=asynchronous,goal-lose");
    link.replace_move("goal-survive", "replication=asynchronous,goal-survive");
  }
  const bool has_other_panel =
      link.has_move("topology") || link.has("topology=multi-*,topology=leaderless");
  if (has_other_panel || link.has_move("goal-survive,node-1=true,test-latency,test=latency"))
    link.mark_as_differing();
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

// Partition Network played a script of its own, and switches chose among several kinds of run.
void migrate_split_brain(StoredLink& link) {
  constexpr std::string_view switches =
      "free-play,retry-writes,replay-cuts,hold-writes,eager-timer";
  if (link.has("question=promises")) link.set("question", "rules");
  if (!is_generated(link) && !link.uses(switches) && !link.uses("compare-rules")) return;
  const bool is_by_hand = link.uses("by-hand=true");
  const bool held_writes = link.uses("hold-writes=true");
  const bool had_trials = link.uses("replay-cuts=true");
  const bool switched_midway = has_move_after(link, "*", switches);
  const bool had_script = fix_switch(link, "free-play", "manual-balance");
  const bool had_no_retries = fix_switch(link, "retry-writes", "manual-balance");
  link.retire(switches);
  forget(link, "compare-rules");
  // The manual balance started at $625, which a task would now take for a changed setting.
  if (link.has("task")) {
    link.drop("manual-balance=625");
  } else if (link.has_move("resolve-manual") && !link.has("manual-balance")) {
    link.set("manual-balance", "625");
  }

  const bool has_cuts = link.has_move("cut-*,heal-*");
  const bool started_over =
      switched_midway || (had_trials && has_cuts) ||
      has_move_after(link, "partition,write-*,cut-*", "partition,beside-*,by-hand") ||
      (had_script && has_move_after(link, "heal", "cut-*"));
  const bool had_other_writes = held_writes ? link.has_move("partition") : had_script && has_cuts;
  const bool lost_a_write = had_no_retries && link.uses("promotion=majority,promotion=fencing") &&
                            has_move_after(link, "partition", "heal");
  const bool had_other_timer =
      link.has_move("start-timeout") || (held_writes && link.has_move("heal-*"));
  if (started_over || (!is_by_hand && (had_other_writes || lost_a_write || had_other_timer)))
    link.mark_as_differing();
}

// Goals discarded the reader's settings, the last one had another verdict, and a write that a replica was
// passing on survived the cut of that link.
void migrate_split_brain_goals(StoredLink& link) {
  if (!is_spelled_out(link, "manual-balance")) return;
  constexpr std::string_view other_settings =
      "promotion=majority,promotion=bully,promotion=fencing,nodes=5,by-hand=true,beside-2=true,"
      "beside-3=true";
  const bool lost_settings = (link.has(other_settings) && link.has_move("goal-*")) ||
                             has_move_after(link, other_settings, "goal-*");
  const bool cut_a_relay = has_move_after(link, "write-b", "partition,cut-*") ||
                           (has_move_after(link, "heal*", "write-a") &&
                            has_move_after(link, "write-a", "partition,cut-*"));
  if (lost_settings || cut_a_relay || has_move_after(link, "goal-rivals", "heal-*,leave-goal"))
    link.mark_as_differing();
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
    {"coordination-service", "2", migrate_locks},
    {"gossip-protocol-spread", "2", migrate_gossip},
    {"gossip-protocol-spread", "0.12.0", migrate_gossip_goals},
    {"grow-a-database", "2", migrate_growth},
    {"leader-election", "2", migrate_election},
    {"quorum-calculator", "2", migrate_quorum},
    {"quorum-calculator", "0.12.0", migrate_quorum_goals},
    {"read-replica-load", "2", migrate_read_replicas},
    {"replica-repair", "2", migrate_repair},
    {"replication-lag", "2", migrate_lag},
    {"replication-topology-comparison", "2", migrate_topology},
    {"replication-topology-comparison", "0.12.0", migrate_topology_goals},
    {"retries-and-idempotency", "2", migrate_retries},
    {"sharding-strategies", "2", migrate_sharding},
    {"split-brain-scenario", "2", migrate_split_brain},
    {"split-brain-scenario", "0.12.0", migrate_split_brain_goals},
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
