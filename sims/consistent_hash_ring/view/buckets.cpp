#include <algorithm>
#include <cmath>

#include "consistent_hash_ring/view/parts.hpp"
#include "stage/draw/easing.hpp"

namespace microsims::ring_sim {

using namespace cast;

namespace {

struct BucketsPlan {
  float heading, finding, remainders, servers;  // the heights of the rows around the piles
  float radius;
};
constexpr BucketsPlan wide_buckets{
    .heading = 50, .finding = 38, .remainders = 38, .servers = 86, .radius = 34};
constexpr BucketsPlan narrow_buckets{
    .heading = 36, .finding = 44, .remainders = 30, .servers = 54, .radius = 22};

// How far the keys are from their old piles to their new ones, from 0 to 1.
float rehash_progress(const ConsistentHashRing& model) {
  if (!model.outcome().has_changed_nodes) return 0;
  if (!model.outcome().is_migrating()) return model.outcome().demo_progress(Demo::hash_mod);
  return progress_between(model.outcome().clock, 0ms, model.outcome().clock + model.busy_for());
}

// Each key's level in its pile before (x) and after (y). Keys that stay are at the bottom, so that
// they hold still.
std::vector<Point> levels_of(std::span<const Owners> owners) {
  std::vector<Point> levels(owners.size());
  float piles[2][max_nodes + 2] = {};
  for (const bool movers : {false, true}) {
    for (std::size_t i = 0; i < owners.size(); ++i) {
      if ((owners[i].before != owners[i].after) == movers)
        levels[i] = {piles[0][owners[i].before]++, piles[1][owners[i].after]++};
    }
  }
  return levels;
}

void draw_heading(Board& board, const ConsistentHashRing& model, Box row) {
  const std::string title = fill(texts::hash_mod, {{"count", model.nodes().size()}});
  if (model.outcome().is_comparing()) {
    const Box corner = cut_left(row, chip_size(board, texts::show_ring).x + 0.4f * board.em());
    draw_chip(board, corner.center(), {texts::show_ring, {{"show-ring", {}}}});
    // Keep the title centered on the board if there is room.
    if (board.fits(title, row.width - corner.width, {Size::figure})) cut_right(row, corner.width);
  }
  board.text(row.center(), title,
             board.shrunk_to_fit(title, row.width - board.em(), {Size::figure}));
}

}  // namespace

void draw_buckets(Board& board, const ConsistentHashRing& model) {
  const BucketsPlan& plan = board.pick(wide_buckets, narrow_buckets);
  Box piles = board.bounds();
  const Box heading = cut_top(piles, plan.heading), finding = cut_top(piles, plan.finding);
  const Box servers = cut_bottom(piles, plan.servers),
            remainders = cut_bottom(piles, plan.remainders);
  const auto& change = model.compared_change();
  const distributed::Nodes& nodes = (change.joined() ? change.after : change.before).nodes();
  const auto count = static_cast<int>(nodes.size());
  const float em = board.em(), middle = board.bounds().center().x,
              progress = rehash_progress(model);
  const float pitch = (board.bounds().width - 0.4f * em) / static_cast<float>(count);
  const auto x_of = [&](NodeId node) {
    return row(count, {middle, 0}, pitch)[static_cast<int>(nodes.index(node))].x;
  };

  for (const distributed::Node& node : nodes) {
    const float x = x_of(node.id);
    const Box pile{x - 0.47f * pitch, piles.y, 0.94f * pitch, piles.height};
    const Point caption{x, remainders.center().y + 0.2f * em};
    const Point seat{x, servers.y + 1.1f * plan.radius};
    if (!model.nodes().contains(node.id)) {
      board.box(pile, 8, {0, board.theme().board_edge});
      if (model.outcome().has_changed_nodes) {
        draw_note(board, caption, texts::is_gone);
        draw_note(board, seat, model.names().mark(node.id));
        continue;
      }
      const std::string add = board.fitting({texts::add_node, texts::add}, pile.width - em);
      draw_chip(board, pile.center(), {add, {{"add-node", {}}, texts::add_node}});
      continue;
    }
    const Hue hue = owner_hue(board.theme(), node.id);
    draw_ground(board, pile, 8);
    const NamedValues remainder = {{"count", model.nodes().index(node.id)}};
    draw_note(
        board, caption,
        board.fitting({fill(texts::remainder_is, remainder), fill(texts::remainder, remainder)},
                      pitch));
    draw_server(board, {.at = seat,
                        .radius = std::min(plan.radius, 0.45f * pitch),
                        .number = model.names().mark(node.id),
                        .hue = &hue});
  }

  const auto owners = model.hash_mod_owners();
  const std::vector<Point> levels = levels_of(owners);
  float tallest = 5;
  for (const Point level : levels) tallest = std::max({tallest, level.x + 1, level.y + 1});
  const float unit = (piles.height - 0.3f * em) / tallest;
  int landed = 0;
  for (const bool is_flying : {false, true}) {
    for (std::size_t i = 0; i < owners.size(); ++i) {
      const bool moves = model.outcome().has_changed_nodes && owners[i].before != owners[i].after;
      // They all leave before the first one lands, so that no two share a place.
      const float delay = 0.25f * static_cast<float>(i) / static_cast<float>(owners.size());
      float gone = moves ? ease_in_out((progress - 0.2f - delay) / 0.45f) : 0;
      if (board.canvas().reduced_motion()) gone = std::round(gone);
      if ((gone > 0 && gone < 1) != is_flying) continue;
      landed += gone == 1;
      const auto place = [&](NodeId node, float level) {
        return Point{x_of(node), piles.bottom() - 0.15f * em - unit * (level + 0.5f)};
      };
      const Point at =
          between(place(owners[i].before, levels[i].x), place(owners[i].after, levels[i].y), gone);
      if (is_flying) {
        draw_flying_envelope(board, at, model.names().short_key(i), Color::write);
        continue;
      }
      const Box card = Box::around(at, 0.86f * pitch, unit - 0.25f * em);
      const Hue hue = moves ? board.hue(Color::write) : owner_hue(board.theme(), owners[i].before);
      draw_key(board, card,
               board.fitting({model.names().key(i), model.names().short_key(i), ""}, card.width),
               hue, moves);
    }
  }

  draw_heading(board, model, heading);
  const float width = board.bounds().width - em;
  // A count that is still rising would disagree with the status line.
  if (!model.outcome().has_changed_nodes || progress < 0.9f) {
    draw_note(board, finding.center(), texts::remainder_picks, Align::center, width);
    return;
  }
  draw_text(board, finding.center(),
            fill(texts::new_remainders, {{"count", landed}, {"all", owners.size()}}), Color::write,
            {.size = Size::subhead, .width = width});
}

}  // namespace microsims::ring_sim
