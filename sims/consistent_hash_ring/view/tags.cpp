#include "consistent_hash_ring/view/tags.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace microsims::ring_sim {

using namespace cast;

namespace {

enum class TagWords { whole, shortened, none };

struct TagRoom {
  const Dial& dial;
  float radius;
  float em;
  std::vector<Box> taken;

  // The box in this direction whose outer corner is `depth` inside the circle.
  Box box_at(float angle, Point size, float depth) const {
    const Point corner = size * 0.5f;
    const float along = std::abs(std::sin(angle)) * corner.x + std::abs(std::cos(angle)) * corner.y;
    const float across_squared = corner.x * corner.x + corner.y * corner.y - along * along;
    const float reach = std::sqrt(std::max(0.f, radius * radius - across_squared));
    return Box::around(dial.at(angle, std::max(0.f, reach - along - depth)), size.x, size.y);
  }

  bool take(Tag& tag, float angle, float depth) {
    const Box box = box_at(angle, {tag.box.width, tag.box.height}, depth);
    const auto is_in_the_way = [&](const Box& other) {
      return other.overlaps(box.inset_by(-0.1f * em));
    };
    if (std::any_of(taken.begin(), taken.end(), is_in_the_way)) return false;
    taken.push_back(box);
    tag.box = box;
    tag.angle = angle;
    return true;
  }

  // Looks farther and farther along the ring, and then in a second and a third row.
  bool take_nearest(Tag& tag, float angle) {
    constexpr int most_steps = 48;
    constexpr int steps_per_row = 9;
    for (int effort = 0; effort <= most_steps; ++effort) {
      for (int row = 0; row < 3 && row * steps_per_row <= effort; ++row) {
        const float turn = static_cast<float>(effort - row * steps_per_row) * 0.3f * em / radius;
        const float depth = static_cast<float>(row) * 1.6f * em;
        if (take(tag, angle + turn, depth) || take(tag, angle - turn, depth)) return true;
      }
    }
    return false;
  }

  // Those that fit where they belong go first, so that one tag's detour doesn't displace all others.
  bool hang(std::vector<Tag>& tags) {
    std::vector<Tag*> displaced;
    for (Tag& tag : tags) {
      tag.box = box_at(tag.angle, {tag.box.width, tag.box.height}, 0);
      if (!take(tag, tag.angle, 0)) displaced.push_back(&tag);
    }
    return std::all_of(displaced.begin(), displaced.end(),
                       [this](Tag* tag) { return take_nearest(*tag, tag->angle); });
  }
};

}  // namespace

float plate_width(const Board& board, const ConsistentHashRing& model) {
  float widest = 0.6f * board.em();
  for (const Pile& pile : model.outcome().piles)
    widest = std::max(widest, board.measure(model.names().mark(pile.node), {.is_bold = false}).x);
  return widest + 0.3f * board.em();
}

std::vector<Tag> hang_tags(const Board& board, const ConsistentHashRing& model, const Dial& dial,
                           float radius, std::span<const TaggedKey> keys,
                           std::span<const Box> taken) {
  const float em = board.em();
  const float height = 1.4f * em;
  const auto replicas = static_cast<std::size_t>(model.settings().replicas());
  const float plate = plate_width(board, model);
  std::vector<float> angles;
  for (const TaggedKey& key : keys) angles.push_back(angle_of(key.point));
  spread_out(angles, radius - 1.5f * em,
             {2.3f * em + static_cast<float>(replicas) * plate, height + 0.3f * em});

  std::vector<Tag> tags;
  for (const auto& [length, plates] : {std::pair{TagWords::whole, replicas},
                                       {TagWords::shortened, replicas},
                                       {TagWords::none, replicas},
                                       {TagWords::none, std::size_t{1}}}) {
    tags.clear();
    for (std::size_t i = 0; i < keys.size(); ++i) {
      std::string words;
      if (length == TagWords::whole) words = model.names().key(keys[i].index);
      if (length == TagWords::shortened) words = model.names().short_key(keys[i].index);
      const float width = board.measure(words).x + 0.5f * em + static_cast<float>(plates) * plate;
      tags.push_back({std::move(words), {0, 0, width, height}, angles[i], plates});
    }
    if (TagRoom{dial, radius, em, {taken.begin(), taken.end()}}.hang(tags)) break;
  }
  return tags;
}

}  // namespace microsims::ring_sim
