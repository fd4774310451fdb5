#include "gossip_protocol_spread/model/names.hpp"

#include "stage/model/words.hpp"

namespace microsims::gossip_sim {

std::string name_of(std::uint32_t node) {
  return node_name(static_cast<int>(node));
}

std::string about_node(Text sentence, std::uint32_t node) {
  return fill(sentence, {{"node", name_of(node)}});
}

std::string with_count(Text sentence, std::uint64_t count) {
  return fill(sentence, {{"count", count}});
}

std::string start_at_id(std::uint32_t node) {
  return phrase({"start-at-", node + 1});
}

std::string crash_id(std::uint32_t node) {
  return phrase({"crash-", node + 1});
}

std::string cut_id(const Link& link) {
  return phrase({"cut-", link.from + 1, "-", link.to + 1});
}

std::string counter_text(const Outcome& outcome) {
  // The question was how many rounds the news takes, so the counter ends on the answer.
  const std::uint32_t round = outcome.converged_in().value_or(outcome.spread.round());
  const Broadcast* sent = outcome.active_broadcast();
  std::uint32_t informed = outcome.shown_informed();
  for (std::uint32_t node = 0; sent && node < outcome.nodes.size(); ++node)
    informed += outcome.knows(node);
  return fill(sent ? texts::broadcast_counter : texts::counter,
              {{"round", round}, {"informed", informed}, {"live", outcome.spread.live()}});
}

}  // namespace microsims::gossip_sim
