#include "partition/redis_slots.hpp"

#include <algorithm>
#include <cmath>

#include "hash/crc16.hpp"

namespace distributed {

std::string_view redis_key_tag(std::string_view key) {
  const std::size_t open = key.find('{');
  if (open == std::string_view::npos) return key;
  const std::size_t close = key.find('}', open + 1);
  if (close == std::string_view::npos || close == open + 1) return key;
  return key.substr(open + 1, close - open - 1);
}

std::size_t redis_slot(std::string_view key) {
  return crc16_xmodem(redis_key_tag(key)) % redis_slots;
}

// Source: Redis, redis-cli.c (clusterManagerCommandCreate). Its floats decide where blocks end.
void lay_out_as_redis(ShardMap& slots) {
  const Nodes& nodes = slots.nodes();
  const auto differs = [&](const Node& node) { return node.weight != nodes[0].weight; };
  if (slots.size() != redis_slots || nodes.empty() || nodes.size() > redis_slots) return;
  if (std::any_of(nodes.begin(), nodes.end(), differs)) return;
  const float each = static_cast<float>(redis_slots) / static_cast<float>(nodes.size());
  float cursor = 0;
  std::size_t slot = 0;
  for (const Node& node : nodes) {
    cursor += each;
    const auto last = std::max(slot, static_cast<std::size_t>(std::lround(cursor - 1)));
    for (; slot <= last && slot < redis_slots; ++slot) slots.move(slot, node.id);
  }
  for (; slot < redis_slots; ++slot) slots.move(slot, nodes[nodes.size() - 1].id);
  slots.keep_ties();
}

}  // namespace distributed
