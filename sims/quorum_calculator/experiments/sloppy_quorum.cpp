// With N = 3 and W = R = 2, two of a key's three home replicas are down during a write, and are back in time
// to answer the next read.

#include "quorum_calculator/experiments/experiments.hpp"

namespace microsims::quorum_sim {
namespace {

using distributed::ReplicaGroup;

constexpr int home_replicas = 3;
constexpr int node_count = 5;

// What each node from `first` to before `end` holds.
Cell contents_of(const ReplicaGroup& group, int first, int end) {
  std::vector<std::string> prices;
  for (int node = first; node < end; ++node) {
    const auto version = static_cast<int>(group.version(node));
    if (version > 0) prices.push_back(group.is_up(node) ? price_of(version) : texts::node_down);
  }
  return {prices.empty() ? "–" : list_of(prices)};
}

std::vector<Cell> row_of(Text step, const ReplicaGroup& group, Cell result) {
  return {{step},
          contents_of(group, 0, home_replicas),
          contents_of(group, home_replicas, node_count),
          std::move(result)};
}

// The read that the two recovered replicas answer first. It runs on a copy of the group, so that the
// row shows what the read found, before read repair.
std::vector<Cell> unlucky_read(Text step, const ReplicaGroup& group) {
  distributed::Generator rng{1};
  ReplicaGroup::ReadOutcome read;
  while (read.answered != std::vector{1, 2}) read = ReplicaGroup{group}.read(rng);
  const std::string result = fill(read.stale ? texts::outcome_stale : texts::outcome_fresh,
                                  {{"price", price_of(static_cast<int>(read.version))}});
  return row_of(step, group, {result, read.stale ? Tone::bad : Tone::good});
}

}  // namespace

Table outage_table(distributed::QuorumKind kind) {
  ReplicaGroup group{{home_replicas, 2, 2}, node_count, kind};
  group.write();
  ReplicaGroup retried = group;
  retried.write();
  Table table{
      {{texts::sloppy_settings}, {texts::home_replicas}, {texts::stand_ins}, {texts::result}}};

  for (const int node : {1, 2}) group.crash(node);
  const bool has_written = group.write().succeeded;
  table.push_back(
      row_of(texts::sloppy_write, group,
             has_written ? Cell{texts::acknowledged, Tone::good} : Cell{texts::failed, Tone::bad}));

  for (const int node : {1, 2}) group.restart(node);
  table.push_back(unlucky_read(texts::sloppy_read, group));
  group.hand_off();
  table.push_back(has_written ? unlucky_read(texts::sloppy_handoff, group)
                              : unlucky_read(texts::strict_handoff, retried));
  return table;
}

}  // namespace microsims::quorum_sim
