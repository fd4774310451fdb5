// The story: the learner carries deposits to each bank in turn, and then races all three.

#include "replication_topology_comparison/story.hpp"

#include "replication_topology_comparison/model/model.hpp"
#include "replication_topology_comparison/view/staging.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replication_topology_comparison_texts;

namespace {

using tasks::Attempt;
using tasks::Status;

constexpr int outlive_crashes = 2;

bool was_reset(const Attempt& attempt) {
  return attempt.count("replication,conflicts,w,r,write-to-all,hold-copies,regions") > 0 ||
         attempt.count("deposit,second-deposit,test*") > 0;
}

// The page's author chooses both deposits.
std::string with_amounts(Text sentence, const ReplicationTopologyComparison& banks) {
  const auto [first, second] = banks.rules().amounts;
  return fill(sentence, {{"first", dollars_text(first)},
                         {"second", dollars_text(second)},
                         {"total", dollars_text(first + second)}});
}

// What to say instead of judging a step that is about one bank, if anything.
std::optional<Status> off_track(const Attempt& attempt, const ReplicationTopologyComparison& banks,
                                Topology topology) {
  if (was_reset(attempt)) return tasks::lost(texts::changed_settings);
  if (banks.topology() == topology) return std::nullopt;
  return tasks::note(texts::other_panel, {{"topology", title_of(topology)}});
}

// Explains the last move if a node turned it down with this event.
std::optional<Status> rejected(const Attempt& attempt, std::string_view id, Text sentence) {
  for (auto mark = attempt.marks.rbegin(); mark != attempt.marks.rend() && !mark->command; ++mark) {
    if (mark->id == id) return tasks::miss(sentence, {{"node", mark->lane % Clusters::lanes_each}});
  }
  return std::nullopt;
}

Status write_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  if (const auto miss = rejected(attempt, "not-leader", texts::write_replica)) return *miss;
  // A URL can start the story in any topology.
  const Topology topology = banks.topology();
  if (banks.clusters().moving(topology) || live_copies(banks.clusters(), topology) == 0) return {};
  if (topology == Topology::leaderless)
    return tasks::won(texts::write_leaderless, {{"w", banks.rules().w}});
  return tasks::won(topology == Topology::multi_leader ? texts::write_multi : texts::write_result);
}

// The first half of `crash`.
Status try_to_lose_deposit(const Clusters& clusters) {
  const auto& bank = clusters.single();
  if (bank.writes().front().copies(clusters.now()) >= Clusters::majority)
    return tasks::lost(texts::crash_safe);
  if (receipt_of(clusters, Topology::single_leader, 0).has_survived_failover)
    return tasks::miss(texts::crash_survived, {{"node", bank.leader() + 1}});
  return bank.live() < World::nodes ? tasks::miss(texts::crash_replica) : Status{};
}

// The second half.
Status try_to_keep_deposit(const Clusters& clusters) {
  const NodeId leader = clusters.single().leader() + 1;
  if (clusters.single().writes().size() == 1) return tasks::note(texts::crash_first_lost);
  const Receipt receipt = receipt_of(clusters, Topology::single_leader, 0);
  if (receipt.is_gone) return tasks::lost(texts::crash_lost_again, {{"node", leader}});
  if (receipt.has_survived_failover) return tasks::won(texts::crash_result, {{"node", leader}});
  return tasks::note(texts::crash_second_deposit);
}

Status crash_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  if (const auto status = off_track(attempt, banks, Topology::single_leader)) return *status;
  const Clusters& clusters = banks.clusters();
  const bool has_lost_one = attempt.count("lost") > 0;
  const bool has_extra_deposit =
      has_lost_one ? clusters.single().writes().size() > 2
                   : attempt.count("ann-to-*") > 0 || clusters.single().writes().size() > 1;
  if (has_extra_deposit) return tasks::lost(texts::crash_extra_deposit);
  if (clusters.is_failover_pending()) return tasks::note(texts::crash_failing_over);
  if (!clusters.has_live_leader(Topology::single_leader)) return tasks::miss(texts::crash_nobody);
  if (const auto miss = rejected(attempt, "not-leader", texts::write_replica)) return *miss;
  return has_lost_one ? try_to_keep_deposit(clusters) : try_to_lose_deposit(clusters);
}

// How long the first deposit took, which shows what a second leader is for.
Status first_deposit_note(const Clusters& clusters) {
  const std::size_t client = clusters.deposits(Topology::multi_leader).front().client;
  const Receipt receipt = receipt_of(clusters, Topology::multi_leader, client);
  if (!receipt.is_acknowledged || !clusters.world().regions) return {};
  const NodeId leader = clusters.multi().takers().front();
  return tasks::note(
      leader == Clusters::leaders[client] ? texts::conflict_near : texts::conflict_far,
      {{"name", name_of_client(client)},
       {"node", leader + 1},
       {"time", ms_text(distributed::simulation::to_milliseconds(receipt.latency))}});
}

Status conflict_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  if (const auto status = off_track(attempt, banks, Topology::multi_leader)) return *status;
  const auto& bank = banks.clusters().multi();
  if (!bank.conflicts().empty()) return tasks::won(texts::conflict_result);
  if (const auto miss = rejected(attempt, "not-leader", texts::write_replica)) return *miss;
  if (compare(bank.clock(Clusters::leaders[0]), bank.clock(Clusters::leaders[1])) ==
      distributed::Order::concurrent)
    return tasks::note(texts::conflict_unaware);
  if (banks.moving()) return {};
  if (bank.writes().size() == 1 && bank.writes()[0].had(Clusters::leaders[0]) &&
      bank.writes()[0].had(Clusters::leaders[1]))
    return tasks::lost(texts::conflict_too_soon);
  if (bank.writes().size() == 1) return first_deposit_note(banks.clusters());
  if (bank.writes().size() != 2) return {};
  if (!bank.writes()[0].confirmed || !bank.writes()[1].confirmed) return {};
  const std::vector<NodeId>& takers = bank.takers();
  return tasks::lost(takers[0] == takers[1] ? texts::conflict_same : texts::conflict_knew,
                     {{"node", takers[1] + 1}});
}

Status quorum_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  if (const auto status = off_track(attempt, banks, Topology::leaderless)) return *status;
  if (const auto miss = rejected(attempt, "no-response", texts::quorum_down)) return *miss;
  const auto& bank = banks.clusters().leaderless();
  if (bank.writes().empty() || banks.clusters().acknowledgments(bank.writes().size()) == 0)
    return {};
  if (!bank.writes().back().confirmed) {
    return tasks::note(
        texts::quorum_waiting,
        {{"acks", banks.clusters().acknowledgments(bank.writes().size())}, {"w", banks.rules().w}});
  }
  const auto copies = static_cast<std::size_t>(live_copies(banks.clusters(), Topology::leaderless));
  if (copies == bank.live()) return tasks::won(texts::quorum_result);
  if (attempt.count("sync") > 0 && banks.moving()) return tasks::note(texts::quorum_syncing);
  return copies + 1 == bank.live() ? tasks::note(texts::quorum_acknowledged) : Status{};
}

Status last_write_wins_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  if (was_reset(attempt)) return tasks::lost(texts::changed_settings);
  if (!banks.has_only_the_race()) return tasks::lost(texts::other_deposits);
  if (banks.moving()) return tasks::note(texts::race_running);
  const bool has_broken_promise = banks.ledger(Topology::leaderless).acknowledged_losses() > 0;
  if (!banks.has_finished_race() || !has_broken_promise) return {};
  return tasks::won(texts::last_write_wins_result,
                    {{"first", dollars_text(banks.rules().amounts[0])}});
}

Status crdt_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  if (const auto status = off_track(attempt, banks, Topology::multi_leader)) return *status;
  if (attempt.count("simulate-write,write-*,concurrent-*,ann-to-*,ben-to-*,keep-*") > 0)
    return tasks::lost(texts::other_deposits);
  const std::optional<MergeRule> rule =
      banks.clusters().deposits(Topology::multi_leader).back().merge;
  if (!rule) return {};
  // Node 1 has Ann's two deposits, and node 3 her first and Ben's.
  const auto [anns, bens] = banks.rules().amounts;
  if (rule == MergeRule::larger) {
    return tasks::note(texts::crdt_larger, {{"balance", dollars_text(anns + std::max(anns, bens))},
                                            {"name", name_of_client(anns > bens ? 1 : 0)},
                                            {"amount", dollars_text(std::min(anns, bens))}});
  }
  if (rule == MergeRule::sum) {
    return tasks::note(texts::crdt_sum, {{"one", dollars_text(2 * anns)},
                                         {"other", dollars_text(anns + bens)},
                                         {"sum", dollars_text(3 * anns + bens)},
                                         {"amount", dollars_text(anns)}});
  }
  const bool has_tried_all = attempt.count("merge-larger") > 0 && attempt.count("merge-sum") > 0;
  const auto say = has_tried_all ? tasks::won : tasks::note;
  return say(has_tried_all ? texts::crdt_result : texts::crdt_try_others,
             {{"one", dollars_text(2 * anns)},
              {"other", dollars_text(bens)},
              {"sum", dollars_text(2 * anns + bens)}});
}

Status outlive_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  const auto& bank = banks.clusters().single();
  if (banks.ledger(Topology::single_leader).acknowledged_losses() > 0)
    return tasks::won(texts::outlive_result);
  if (banks.moving()) return {};
  const int crashes_left = outlive_crashes - attempt.count("node-*");
  const int copies = live_copies(banks.clusters(), Topology::single_leader);
  if (crashes_left == 0) return tasks::lost(texts::outlive_survived, {{"node", bank.leader() + 1}});
  if (!bank.writes().front().confirmed)
    return crashes_left < outlive_crashes ? tasks::doomed(texts::outlive_too_early) : Status{};
  if (copies <= crashes_left) return {};
  return tasks::doomed(texts::outlive_spread, {{"copies", copies}, {"left", crashes_left}});
}

Status count_acknowledgments(const Clusters& clusters) {
  if (clusters.deposits(Topology::leaderless).empty()) return {};
  return tasks::note(texts::ghost_progress_both,
                     {{"ann", receipt_of(clusters, Topology::leaderless, 0).acks},
                      {"ben", receipt_of(clusters, Topology::leaderless, 1).acks}});
}

Status ghost_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  const std::vector<Deposit>& deposits = banks.clusters().deposits(Topology::leaderless);
  const auto& bank = banks.clusters().leaderless();
  const bool has_synced = attempt.count("sync") > 0 && !banks.moving();
  if (deposits.size() < 2) {
    if (attempt.count("sync") > 0) return has_synced ? tasks::lost(texts::ghost_alone) : Status{};
    const auto copies =
        static_cast<std::size_t>(live_copies(banks.clusters(), Topology::leaderless));
    if (bank.live() - copies >= banks.rules().r) return count_acknowledgments(banks.clusters());
    return tasks::doomed(texts::ghost_too_late, {{"first", name_of_client(deposits[0].client)}});
  }
  if (deposits.size() > 2 || deposits[0].client == deposits[1].client)
    return tasks::lost(texts::ghost_twice);
  const Text first = name_of_client(deposits[0].client),
             second = name_of_client(deposits[1].client);
  if (deposits[1].base > 0)
    return tasks::lost(texts::ghost_saw, {{"first", first}, {"second", second}});
  if (bank.writes()[1].confirmed)
    return tasks::lost(texts::ghost_later_acknowledged, {{"second", second}});
  if (!has_synced) return count_acknowledgments(banks.clusters());
  if (!bank.writes()[0].confirmed) return tasks::lost(texts::ghost_neither, {{"first", first}});
  return tasks::won(texts::ghost_result, {{"first", first}, {"second", second}});
}

// The attack partitions the cluster with Ann on the smaller side, and sends her deposit to node 1.
std::string cut_and_crash(const ReplicationTopologyComparison& banks) {
  const std::string start = "cable-cut=true +900 ann-to-1 ... +400 ";
  if (banks.topology() == Topology::single_leader) return start + "ben-to-1 +600";
  const std::size_t w = banks.topology() == Topology::leaderless ? banks.rules().w : 1;
  if (w > 2) return start + "ann-to-2 ... +400 ann-to-3 +600";
  return start + (w == 2 ? "ann-to-2 ben-to-3 ben-to-5" : "ben-to-3") +
         " ... +900 node-1=false +1500 cable-cut=false +600 sync ...";
}

Status ocean_goal(const Attempt& attempt, const ReplicationTopologyComparison& banks) {
  const Topology topology = banks.topology();
  if (attempt.count("cut-off") > 0) {
    if (topology == Topology::single_leader) return tasks::lost(texts::ocean_no_leader);
    return tasks::lost(texts::ocean_no_quorum, {{"w", banks.rules().w}});
  }
  if (attempt.count("cable-cut") == 0) return {};
  if (banks.clusters().is_cable_cut())
    return tasks::note(banks.clusters().up(0) ? texts::ocean_cut : texts::ocean_destroyed);
  if (attempt.count("sync") == 0 || banks.clusters().moving(topology))
    return tasks::note(texts::ocean_repaired);
  switch (banks.outcome(topology)) {
    case TopologyOutcome::merged:
      return tasks::won(texts::ocean_result);
    case TopologyOutcome::overwritten:
      return tasks::lost(texts::ocean_discarded);
    case TopologyOutcome::conflict:
      return tasks::lost(texts::ocean_siblings);
    default:
      return tasks::lost(texts::ocean_one_copy);
  }
}

}  // namespace

const tasks::Story& replication_topology_comparison_story() {
  using tasks::goal;
  using topology_scene::Layout, topology_scene::Part;
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::write(),
                 .controls = "ann-to-*",
                 .shows = show(Layout::bank),
                 .goal = goal<write_goal>,
                 .solution = "ann-to-1 ..."},
                {.texts = texts::tasks::crash(),
                 .settings = "hold-copies=true",
                 .start = "ann-to-1 ... deliver-4 ...",
                 .controls = "deliver-*,node-*,ann-to-*",
                 .shows = show(Layout::bank, Part::recovery),
                 .hides_hand = true,
                 .goal = goal<crash_goal>,
                 .solution = "+500 node-1=false ... +1500 node-4=false ... +2500 ann-to-2 ... +900 "
                             "deliver-3 ... +900 node-1=true ... +900 node-2=false ...",
                 .depth = 5},
                {.texts = texts::tasks::conflict(),
                 .settings = "topology=multi-leader&conflicts=ask&hold-copies=true&regions=true",
                 .controls = "ann-to-*,ben-to-*,deliver-*",
                 .shows = show(Layout::bank, Part::ben, Part::cities),
                 .goal = goal<conflict_goal>,
                 .solution = "ben-to-3 ... +2500 ann-to-1 ... +900 deliver-3 ..."},
                {.texts = texts::tasks::quorum(),
                 .settings = "topology=leaderless&hold-copies=true",
                 .start = "node-1=false ...",
                 .controls = "ann-to-*,sync",
                 .shows = show(Layout::bank),
                 .correct = 1,
                 .goal = goal<quorum_goal>,
                 .solution = "ann-to-2 +400 ann-to-3 +400 ann-to-4 ... +1200 sync ..."},
                {.texts = texts::tasks::last_write_wins(),
                 .controls = "concurrent-all",
                 .shows = show(Layout::race),
                 .correct = 3,
                 .goal = goal<last_write_wins_goal>,
                 .solution = "concurrent-all ..."},
                {.texts = texts::tasks::crdt(),
                 .settings = "topology=multi-leader&conflicts=ask",
                 .start = "ann-to-1 ... ann-to-1 ben-to-3 ...",
                 .controls = "merge-*",
                 .shows = show(Layout::bank, Part::ben, Part::merges),
                 .hides_hand = true,
                 .goal = goal<crdt_goal>,
                 .solution = "merge-larger ... +1500 merge-sum ... +1500 merge-per-writer ..."}},
      .puzzles = {{.texts = texts::tasks::outlive(),
                   .settings = "replication=semi-synchronous&hold-copies=true",
                   .start = "ann-to-1 ...",
                   .controls = "deliver-*,node-*",
                   .shows = show(Layout::bank),
                   .goal = goal<outlive_goal>,
                   .solution = "deliver-3 ... +900 node-3=false +900 node-1=false ...",
                   .budget = {"node-*", outlive_crashes},
                   .depth = 4},
                  {.texts = texts::tasks::ghost(),
                   .settings = "topology=leaderless&hold-copies=true",
                   .start = "node-5=false ...",
                   .controls = "ann-to-1,ann-to-2,ann-to-3,ann-to-4,ben-to-1,ben-to-2,ben-to-3,"
                               "ben-to-4,sync",
                   .shows = show(Layout::bank, Part::ben),
                   .goal = goal<ghost_goal>,
                   .solution = "ann-to-1 ... +500 ben-to-4 ... +500 ann-to-2 +400 ann-to-3 ... "
                               "+900 sync ...",
                   .depth = 5},
                  {.texts = texts::tasks::ocean(),
                   .settings = "r=1&hold-copies=true",
                   .controls = "topology,conflicts,w",
                   .shows = show(Layout::bank, Part::ben, Part::cable),
                   .goal = goal<ocean_goal>,
                   .solution = "topology=leaderless +600 w=2 +600 conflicts=merge +600",
                   .attack =
                       [](const ReplicationTopologyComparison& banks) {
                         return cut_and_crash(banks);
                       },
                   .depth = 3}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .fill =
          [](Text sentence, const ReplicationTopologyComparison& banks) {
            return with_amounts(sentence, banks);
          },
      .authors_example = "deposit,second-deposit",
      .drawn_controls = "topology,w,conflicts"};
  return story;
}

}  // namespace microsims
