// The figure's status line, and the ideas that lead from a comparison to a conflict and on to a crash.

#include <algorithm>

#include "replication_topology_comparison/model.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

namespace texts = replication_topology_comparison_texts;

std::vector<int> crashed_nodes(const Clusters& clusters) {
  std::vector<int> down;
  for (const NodeId node : World::all) {
    if (!clusters.up(node)) down.push_back(static_cast<int>(node) + 1);
  }
  return down;
}

// The commands that set each crashed node's switch: "node-1=true,node-3=true,".
std::string switch_crashed(const Clusters& clusters, const char* is_up) {
  std::string commands;
  for (const int node : crashed_nodes(clusters)) append(commands, {"node-", node, "=", is_up, ","});
  return commands;
}

Idea restart(const Clusters& clusters) {
  return {fill(texts::idea_restart, {{"count", crashed_nodes(clusters).size()}}),
          switch_crashed(clusters, "true")};
}

// What to try after a write: a comparison if all nodes are up, and otherwise the end of the outage.
Idea idea_after_write(const Clusters& clusters) {
  return clusters.single().live() == World::nodes ? Idea{texts::write_all, "write-all"}
                                                  : restart(clusters);
}

}  // namespace

StatusLine ReplicationTopologyComparison::status_line() const {
  if (full()) return {.news = full_run, .control = "reset"};
  if (record_.marks().empty() && !moving() && protocol_.single().live() == World::nodes &&
      !protocol_.is_cable_cut())
    return {.news = texts::opening, .control = "simulate-write"};
  auto [news, idea] = status();
  return {.news = std::move(news),
          .control = "simulate-write",
          .idea = moving() ? Idea{} : std::move(idea)};
}

// The first frame doesn't need this, so noinline lets the module splitter load it later.
[[gnu::noinline]] ReplicationTopologyComparison::Status ReplicationTopologyComparison::status()
    const {
  const std::vector<Mark>& marks = record_.marks();
  for (const NodeId node : World::all) {
    if (rejection_by(node) != Clusters::Rejection::none) return {as_sentence(marks.back().words)};
  }
  if (protocol_.single().live() == 0) return {texts::all_down, restart(protocol_)};
  if (topology_ == Topology::single_leader && protocol_.is_failover_pending())
    return {texts::leader_missing};
  if (protocol_.is_cable_cut()) return {texts::cable_is_cut};

  const auto last_command = [&](std::string_view except) {
    const auto mark = std::find_if(marks.rbegin(), marks.rend(), [&](const Mark& each) {
      return each.command && each.id != except;
    });
    return mark == marks.rend() ? std::string_view{} : std::string_view{mark->id};
  };
  // Picking a topology after a comparison asks about that one.
  if (last_command("") == "write-all" || last_command("") == "concurrent-all") {
    if (const std::optional<Status> all = status_of_comparison()) return *all;
  }
  // After a crash, an earlier write is news only if it didn't get to the live nodes.
  const TopologyOutcome::Kind kind = outcome(topology_).kind;
  const bool is_about_crash =
      protocol_.deposits(topology_).empty() ||
      (last_command("topology").starts_with("node-") &&
       (kind == TopologyOutcome::replicated || kind >= TopologyOutcome::ordered));
  const std::vector<int> down = crashed_nodes(protocol_);
  if (down.empty() || !is_about_crash) return status_of_writes();
  const int leaders = protocol_.up(Clusters::leaders[0]) + protocol_.up(Clusters::leaders[1]);
  const Text effect = topology_ == Topology::leaderless     ? texts::no_failover_leaderless
                      : topology_ == Topology::multi_leader ? texts::leaders_left[leaders]
                      : protocol_.failover()                ? texts::now_leads
                                                            : Text{};
  return {
      joined(fill(texts::nodes_down, {{"count", down.size()}, {"numbers", list_of_numbers(down)}}),
             fill(effect, {{"node", protocol_.single().leader() + 1}})),
      {texts::write_all, "write-all"}};
}

std::optional<ReplicationTopologyComparison::Status>
ReplicationTopologyComparison::status_of_comparison() const {
  if (rules_.holds_copies || protocol_.deposits(Topology::leaderless).empty()) return std::nullopt;
  const TopologyOutcome::Kind kind = outcome(Topology::leaderless).kind;
  const auto with_amounts = [&](Text news, Topology topology = Topology::leaderless) {
    const auto& deposits = protocol_.deposits(topology);
    return fill(news, {{"first", dollars_text(deposits[deposits.size() - 2].amount)},
                       {"second", dollars_text(deposits.back().amount)}});
  };
  if (protocol_.deposits(Topology::leaderless).back().is_concurrent) {
    if (moving()) return Status{with_amounts(texts::race_running_news)};
    if (outcome(Topology::single_leader).kind != TopologyOutcome::ordered ||
        outcome(Topology::multi_leader).kind != kind)
      return std::nullopt;
    if (kind == TopologyOutcome::merged)
      return Status{with_amounts(texts::all_kept_both), {texts::idea_crash, "node-1=false"}};
    if (kind != TopologyOutcome::overwritten) return std::nullopt;
    return Status{with_amounts(texts::only_single_kept),
                  {texts::idea_merge, "conflicts=merge,concurrent-all"}};
  }
  // The leaders take turns, so two comparisons in quick succession conflict there.
  if (const auto* conflict = protocol_.last_conflict(Topology::multi_leader);
      outcome(Topology::multi_leader).kind == TopologyOutcome::overwritten &&
      conflict->first + 1 == conflict->second)
    return Status{with_amounts(texts::leaders_overlapped, Topology::multi_leader)};
  const auto single = latency_ms(Topology::single_leader),
             quorum = latency_ms(Topology::leaderless), both = both_leaders_ms(protocol_);
  if (single && quorum && both && are_both_leaders_up()) {
    // The CRDT that comes next starts from an empty account, so this does too, for the same totals.
    return Status{fill(texts::compared, {{"single", ms_text(*single)},
                                         {"both", ms_text(*both)},
                                         {"quorum", ms_text(*quorum)}}),
                  {texts::idea_concurrent, "reset,concurrent-all"}};
  }
  if (moving()) return Status{texts::comparing};
  if (kind == TopologyOutcome::unanswered) return status_without_quorum();
  return std::nullopt;
}

ReplicationTopologyComparison::Status ReplicationTopologyComparison::status_without_quorum() const {
  const SiblingStore& store = protocol_.leaderless();
  const std::vector<NodeId> targets = store.targets();
  for (const NodeId node : World::all) {
    if (!protocol_.up(node) || std::find(targets.begin(), targets.end(), node) != targets.end())
      continue;
    // Changing a setting restarts the nodes, so the idea crashes the same ones again.
    return {
        fill(store.live() < static_cast<std::size_t>(rules_.w) ? texts::too_few_up
                                                               : texts::missed_quorum,
             {{"node", node + 1}, {"w", rules_.w}}),
        {texts::idea_write_to_all, phrase({"topology=leaderless,write-to-all=true,",
                                           switch_crashed(protocol_, "false"), "simulate-write"})}};
  }
  return {fill(texts::too_few_acks,
               {{"acks", store.acknowledgments(store.writes().size())}, {"w", rules_.w}}),
          idea_after_write(protocol_)};
}

ReplicationTopologyComparison::Status ReplicationTopologyComparison::status_of_writes() const {
  const auto index = static_cast<std::size_t>(topology_);
  const Clusters::Database& database = protocol_.of(topology_);
  const std::optional<double> latency = latency_ms(topology_), both = both_leaders_ms(protocol_);
  const std::string time = ms_text(latency.value_or(0)), sync = ms_text(both.value_or(0));
  const NamedValues names = {{"topology", title_of(topology_)},
                             {"description", texts::descriptions[index]},
                             {"w", rules_.w},
                             {"count", rules_.write_to_all ? World::nodes : rules_.w},
                             {"time", time},
                             {"both", sync}};
  if (database.writes().empty()) return {fill(texts::status_idle, names)};
  if (protocol_.moving(topology_)) {
    if (note(topology_) == texts::spreading.view() &&
        live_copies(protocol_, topology_) < static_cast<int>(database.live()) &&
        !rules_.write_to_all)
      return {as_sentence(texts::spreading)};
    const bool is_usual = !rules_.holds_copies && !protocol_.has_had_crash();
    return {fill(is_usual ? texts::flows[index] : texts::write_goes, names)};
  }
  const Idea next = idea_after_write(protocol_);
  const TopologyOutcome::Kind kind = outcome(topology_).kind;
  if ((kind == TopologyOutcome::lost || kind == TopologyOutcome::overwritten) &&
      acknowledged_losses(database) == 0)
    return {texts::lost_unacknowledged, next};
  switch (kind) {
    case TopologyOutcome::conflict:
      return {texts::decide};
    case TopologyOutcome::lost:
      if (topology_ != Topology::single_leader) return {texts::conflict_lost, next};
      if (outcome(Topology::multi_leader).kind == TopologyOutcome::stranded &&
          outcome(Topology::leaderless).kind == TopologyOutcome::replicated)
        return {texts::three_fates};
      return {texts::lost_for_good, next};
    case TopologyOutcome::ordered:
      return {texts::added_in_turn, next};
    case TopologyOutcome::overwritten:
      return {texts::conflict_lost, {texts::idea_merge, "conflicts=merge,concurrent-all"}};
    case TopologyOutcome::merged:
      return {texts::conflict_merged_news, next};
    case TopologyOutcome::resolved:
      return {texts::conflict_kept, next};
    case TopologyOutcome::stranded:
      return {texts::write_is_stranded, next};
    default:
      break;
  }
  if (protocol_.has_held_copies(topology_)) return {texts::copies_wait};
  if (const NodeId leader = protocol_.single().leader();
      !latency && topology_ == Topology::single_leader &&
      protocol_.deposits(topology_).back().single_leader != leader)
    return {fill(texts::leader_crashed, {{"node", leader + 1}}),
            {texts::idea_retry, "simulate-write"}};
  if (!latency)
    return topology_ == Topology::leaderless ? status_without_quorum()
                                             : Status{texts::client_gets_no_answer, next};
  if (topology_ == Topology::leaderless) return {fill(texts::waited_for_w, names), next};
  if (topology_ == Topology::multi_leader)
    return {fill(both ? texts::waited_locally : texts::one_answered, names), next};
  if (world_.home() == 0 && protocol_.deposits(topology_).back().single_leader != 0)
    return {fill(texts::leader_is_farther, names), next};
  return {fill(database.live() < World::nodes
                   ? texts::one_answered
                   : texts::waited_for_replicas[static_cast<std::size_t>(rules_.mode)],
               names),
          next};
}

}  // namespace microsims
