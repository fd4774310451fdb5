#include "quorum_calculator/view_fan.hpp"

#include <algorithm>

#include "stage/model/text.hpp"

namespace microsims {

void arrange_fan(const Canvas& canvas, ClusterPicture& cluster, const Box& client, const Box& row,
                 int nodes) {
  const auto count = static_cast<float>(nodes);
  const float pitch = std::min(row.width / count, 150.f);
  const float radius = std::clamp(std::min(pitch * 0.34f, row.height * 0.16f), 15.f, 32.f);
  const float y = row.bottom() - canvas.line_height(TextSize::small) - radius - 8;
  cluster.nodes.push_back({.centre = client.centre(), .hidden = true});
  for (int i = 0; i < nodes; ++i) {
    const std::string number = number_text(i + 1);
    const float x = row.centre().x + pitch * (static_cast<float>(i) - (count - 1) / 2);
    cluster.nodes.push_back({.centre = {canvas.glide(phrase({"replica ", number}), x), y},
                             .radius = radius,
                             .hue = canvas.theme().plain,
                             .label = number});
  }
  // Leaving the client side by side keeps the ways apart.
  const float spread = std::min(0.8f, (client.width - 48) / (pitch * (count - 1)));
  cluster.way = [&cluster, spread, middle = client.centre().x, bottom = client.bottom()](int from,
                                                                                         int to) {
    const DrawnNode& stand = cluster.nodes[static_cast<std::size_t>(std::max(from, to))];
    const ImVec2 mouth{middle + (stand.centre.x - middle) * spread, bottom};
    const Bow way = way_between(mouth, 4, stand.centre, stand.radius + 5);
    return from == 0 ? way : way.back();
  };
}

void mark_sets(const Canvas& canvas, ClusterPicture& cluster, const NodeSet& left,
               const NodeSet& right, const Hue& both) {
  const bool close = cluster.nodes[2].centre.x - cluster.nodes[1].centre.x < 62;
  for (std::size_t i = 1; i < cluster.nodes.size(); ++i) {
    DrawnNode& stand = cluster.nodes[i];
    const auto lit_in = [node = static_cast<int>(i) - 1](const NodeSet& set) {
      return std::count(set.nodes.begin(), set.nodes.end(), node) > 0;
    };
    const bool first = lit_in(left), second = lit_in(right);
    stand.glow = canvas.glide(phrase({"lit ", stand.label}), first || second ? 1.f : 0.f, 0.3f);
    if (stand.down || !(first || second)) continue;
    stand.hue = first && second ? both : first ? left.hue : right.hue;
    if (close) {
      append(stand.caption, {" ", first ? left.letter : "", second ? right.letter : ""});
      continue;
    }
    // The letters keep clear of the number of a small node.
    const ImVec2 side = stand.radius < 21 ? ImVec2{1.15f, 0.7f} : ImVec2{0.8f, 0.8f};
    if (first) stand.badges.push_back({left.letter, left.hue, {-side.x, side.y}});
    if (second) stand.badges.push_back({right.letter, right.hue, side});
  }
}

}  // namespace microsims
