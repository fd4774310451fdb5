#include "consistent_hash_ring/model/placements.hpp"

#include "stage/text/text.hpp"

namespace microsims::ring_sim {

using distributed::Ring;

Ring::Point Placements::point_of(const distributed::Node& node, unsigned token) const {
  const int chosen = node.id <= nodes && token < tokens ? degrees[node.id - 1][token] : 0;
  if (chosen == 0) return distributed::PlainPoints{}.of_key(phrase({node.name, "#", token}));
  // The offset keeps two tokens at the same angle from sharing a point.
  return static_cast<Ring::Point>((static_cast<std::uint64_t>(chosen) << 32) / 360) +
         node.id * tokens + token;
}

Ring Placements::ring_of(const distributed::Nodes& members, int vnodes) const {
  std::vector<distributed::Node> hashed;
  for (const distributed::Node& node : members) {
    if (!has(node.id)) hashed.push_back(node);
  }
  Ring ring{{.vnodes = static_cast<std::uint32_t>(vnodes)}, std::move(hashed)};
  for (const distributed::Node& node : members) {
    if (!has(node.id)) continue;
    std::vector<Ring::Point> points;
    for (unsigned token = 0; token < ring.scheme().vnodes; ++token) {
      points.push_back(point_of(node, token));
    }
    ring.join(node, points);
  }
  return ring;
}

Arc arc_of(const Ring& ring, distributed::NodeId node) {
  const auto& table = ring.table();
  const std::size_t place = ring.next_of(node, 0);
  return {.start = table.points()[(place + table.size() - 1) % table.size()],
          .end = table.points()[place],
          .neighbor = table.owner((place + 1) % table.size())};
}

}  // namespace microsims::ring_sim
