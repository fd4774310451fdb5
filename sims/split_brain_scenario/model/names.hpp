#pragma once
// What things are called, in the history, the status line and the scene alike.

#include <string>
#include <vector>

#include "split_brain_scenario/model/outcome.hpp"
#include "split_brain_scenario/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims::split_brain {

namespace texts = split_brain_scenario_texts;

static_assert(std::size(texts::promotions) == policy_count);

constexpr Text text_of(Fate fate) {
  return texts::fates[static_cast<std::size_t>(fate)];
}
constexpr Text text_of(Promotion policy) {
  return texts::promotions[static_cast<std::size_t>(policy)].label;
}
/// "$500"
std::string money(std::int64_t balance);
/// "10.0 s". It always has one decimal, so that a running timer keeps its width.
std::string tenths_text(double seconds);
/// "12.43 s". Two leaders' writes may be less than a tenth of a second apart.
std::string timestamp_text(double seconds);
/// "Nodes 1 and 2"
std::string names_of(const std::vector<NodeId>& nodes);
/// "Ann's withdrawal"
std::string transaction_of(int client);
/// Fills in whichever of the two names and the author's four numbers a sentence has.
std::string about_example(Text sentence, const Settings& settings);
/// Fills in a sentence about a client, and the amount of each of its writes.
std::string about_client(Text sentence, int client, const Account& account);
/// Fills in a sentence about the nodes on each side.
std::string about_sides(Text sentence, const Sides& sides);
/// Fills in a sentence about the ends of a link.
std::string about_link(Text sentence, NodePair link);

/// "Write A: user balance = $500"
std::string full_entry(const LogEntry& entry);
/// "Write A: $500"
std::string brief_entry(std::string_view name, std::int64_t balance);

/// A result as the metrics leaders, electedAfter, a, b and lost.
std::vector<Metric> metrics_of(const PolicyResult& result);

/// "cut-1-2", for a < b.
std::string cut_id(NodeId a, NodeId b);
/// "heal-1-2", for a < b.
std::string heal_id(NodeId a, NodeId b);

/// The lanes are Ann, Ben, Node 1, Node 2, ...
constexpr int lane_of_node(NodeId node) {
  return static_cast<int>(node) + 2;
}
constexpr NodeId node_of_lane(int lane) {
  return static_cast<NodeId>(lane - 2);
}

}  // namespace microsims::split_brain
