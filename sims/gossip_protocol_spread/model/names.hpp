#pragma once
// What nodes, links and styles are called, in the controls, the history, the status line and the scene alike.

#include <string>

#include "gossip_protocol_spread/model/outcome.hpp"
#include "gossip_protocol_spread/texts.hpp"
#include "stage/model/control.hpp"

namespace microsims::gossip_sim {

namespace texts = gossip_protocol_spread_texts;

inline constexpr Named exchanges[] = {
    {"push", texts::push}, {"pull", texts::pull}, {"push-pull", texts::push_pull}};

inline Text label_of(Exchange exchange) {
  return exchanges[static_cast<std::size_t>(exchange)].label;
}
/// "Node 1" for node 0.
std::string name_of(std::uint32_t node);
/// Fill in a sentence whose only placeholder is {node}, or {count}.
std::string about_node(Text sentence, std::uint32_t node);
std::string with_count(Text sentence, std::uint64_t count);
/// The ids of the controls that start the news at a node, and that crash it.
std::string start_at_id(std::uint32_t node);
std::string crash_id(std::uint32_t node);
/// The id of the control that cuts a link.
std::string cut_id(const Link& link);
/// "Round 2 — Nodes informed: 6 / 11."
std::string counter_text(const Outcome& outcome);

}  // namespace microsims::gossip_sim
