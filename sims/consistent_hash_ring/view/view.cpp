// Composes the scene: the ring, what is written around it, and the histogram.

#include "consistent_hash_ring/view/view.hpp"

#include <algorithm>

#include "consistent_hash_ring/balancing.hpp"
#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/view/parts.hpp"

namespace microsims::ring_sim {

using namespace cast;

namespace {

struct ScenePlan {
  Dial dial;
  Box zone;               // where chips and labels may go
  Point dock;             // where the next node waits
  Box legend{}, piles{};  // the histogram
};

struct FigurePlan {
  Stretch radius;
  Stretch sampled_radius;  // while free play counts 10,000 keys
  float token;
  float left, legend_width, right;  // across the histogram, around its piles
  float legend_row = 0;             // if not 0, the legend of 10,000 keys is a row below the bars
};

struct Plans {
  FigurePlan figure;
  ScenePlan alone, with_load;
};

constexpr Plans wide_plans{
    .figure = {.radius = {172, 256},
               .sampled_radius = {172, 216},
               .token = 23,
               .left = 12,
               .legend_width = 156,
               .right = 168},
    .alone = {.dial = {.center = {500, 277}, .radius = 201, .token = 31},
              .zone = wide_board,
              .dock = {500, 262}},
    .with_load = {.dial = {.center = {318, 276}, .radius = 203, .token = 29},
                  .zone = {.width = 636, .height = 560},
                  .dock = {318, 262},
                  .legend = {.x = 654, .y = 502, .width = 342, .height = 56},
                  .piles = {.x = 650, .y = 48, .width = 348, .height = 454}}};
constexpr Plans narrow_plans{
    .figure = {.radius = {120, 146},
               .sampled_radius = {120, 146},
               .token = 15,
               .left = 4,
               .legend_width = 84,
               .right = 5,
               .legend_row = 17},
    .alone = {.dial = {.center = {195, 205}, .radius = 136, .token = 19},
              .zone = narrow_board,
              .dock = {195, 195}},
    .with_load = {.dial = {.center = {195, 158}, .radius = 112, .token = 16},
                  .zone = {.width = 390, .height = 314},
                  .dock = {195, 150},
                  .legend = {.x = 6, .y = 314, .width = 88, .height = 96},
                  .piles = {.x = 98, .y = 330, .width = 290, .height = 80}}};

// The ring is as large as the board allows, and the histogram gets the rest. With 10,000 keys the bars
// are the result, so the ring makes room for them.
ScenePlan figure_plan(const Board& board, const FigurePlan& plan, const ConsistentHashRing& model) {
  const bool is_sampled = model.counts_sample();
  Box rest = board.bounds();
  Dial dial{.center = {}, .radius = 0, .token = plan.token};
  const float rim = dial.reach() + 2;
  dial.radius = std::min(board.stretch(plan.radius), rest.width / 2 - rim);
  const float shrinkage = std::max(0.f, dial.radius - board.stretch(plan.sampled_radius));
  dial.radius -= shrinkage * board.phase("sampled", is_sampled);
  const Box zone = cut_top(rest, 2 * (dial.radius + rim));
  dial.center = zone.center();
  cut_left(rest, plan.left);
  cut_right(rest, plan.right);
  Box legend;
  if (is_sampled && plan.legend_row > 0) {
    cut_bottom(rest, 2);  // keeps descenders clear of the board's edge
    legend = cut_bottom(rest, plan.legend_row);
  } else {
    legend = cut_left(rest, plan.legend_width);
  }
  return {.dial = dial,
          .zone = zone,
          .dock = {zone.right() - 3 * plan.token, 1.5f * plan.token},
          .legend = legend,
          .piles = rest};
}

struct RingScene {
  Board& board;
  const ConsistentHashRing& model;
  const ScenePlan& plan;

  const Dial& dial = plan.dial;
  float em = board.em();
  bool is_figure = board.has_layout(Layout::specified);
  RingPicture picture{board, model, dial, plan.dock,
                      is_figure ? counter_room(board, model, dial) : std::vector<Box>{}};
  Outskirts outskirts{board, dial, plan.zone};
  NodeId chip_in_hub = 0;  // the node whose chip has no room beside it

  Chip chip_of(NodeId node) const {
    const std::string name = model.names().node(node);
    if (board.shows(Part::lookup))
      return {texts::pick,
              {{phrase({"pick-", node}), {}}, fill(texts::pick_this, {{"node", name}})}};
    return {texts::remove, {{removal_id(node), {}}, fill(texts::remove_this, {{"node", name}})}};
  }

  // Hangs a chip on each of these nodes, or on none if one of them has no room.
  bool hang_chips_on(std::span<const Token* const> tokens) {
    Outskirts rest = outskirts;
    // A tap near the band would go to one of the lifted node's spots.
    if (tokens[0]->is_lifted) rest.widen_band(0.8f * em);
    std::vector<Box> places;
    for (const Token* token : tokens) {
      const auto place = rest.claim(token->at, chip_size(board, chip_of(token->node).text),
                                    dial.token + 0.4f * em, dial.token + 2.5f * em);
      if (!place) return false;
      places.push_back(*place);
    }
    for (std::size_t i = 0; i < tokens.size(); ++i) {
      const Point at = tokens[i]->at, end = nearest_in(places[i].inset_by(0.4f * em), at);
      const Point knot = at + (end - at).unit() * dial.token;
      const Chip chip = chip_of(tokens[i]->node);
      const ImU32 color =
          board.allows(chip.action.command) ? board.theme().text : board.theme().rail;
      board.line({knot, end}, color, 2);
      board.disc(knot, 0.17f * em, {color});
      draw_chip(board, places[i].center(), chip);
    }
    return true;
  }

  // A figure shows only the chip of the node that the reader has reached for.
  void offer_hidden_chip(const Token& token) {
    const Box home = dial.face(dial.at(token.angle, dial.orbit()));
    if (!model.nodes().contains(token.node)) {
      board.explain_inert(home, texts::not_on_ring);
      return;
    }
    if (token.index > 0) return;
    const Chip chip = chip_of(token.node);
    if (!token.is_dragged && board.offers(chip.action.command) &&
        shows_chips(board, {.all = {chip}})) {
      const Token* const owner[] = {&token};
      if (hang_chips_on(owner)) return;
      if (chip_in_hub == 0) {
        chip_in_hub = token.node;
        return;
      }
    }
    touch::conceal(board.canvas(), model, board.to_canvas(home), chip.action, !token.is_movable);
    if (!token.is_movable && !board.offers(chip.action.command)) board.explain_inert(home);
  }

  Text why_inert_in_balancing() const {
    const Balancing beat = balancing_of(model);
    if (beat == Balancing::uneven) return texts::only_glowing_move;
    if (beat != Balancing::split) return {};
    return model.outcome().swaps < max_swaps ? texts::only_glowing_move : texts::balance_last_swap;
  }

  // A token has room only for a mark, so an author's name stands beside it, where there is room.
  void name_nodes() {
    for (const Token& token : picture.tokens()) {
      if (token.is_lifted) continue;
      const std::string name = model.names().node(token.node);
      if (name == model.names().mark(token.node)) continue;
      const auto place = outskirts.claim(token.at, board.measure(name), dial.token + 0.2f * em,
                                         dial.token + 3.4f * em);
      if (place)
        board.text(place->center(), name, {.color = owner_hue(board.theme(), token.node).text});
    }
  }

  // Gives each node its action. If there is no room for chips, touching the node does it.
  void offer_actions() {
    std::vector<const Token*> tokens;
    for (const Token& token : picture.tokens()) {
      const Chip chip = chip_of(token.node);
      const Box face = dial.face(token.at);
      if (board.canvas().hides_chips) {
        offer_hidden_chip(token);
      } else if (board.shows(Part::balancing) && balancing_of(model) != Balancing::even) {
        if (!token.is_movable) board.explain_inert(face, why_inert_in_balancing());
      } else if (!board.offers(chip.action.command)) {
        board.explain_inert(face);
      } else {
        if (!token.is_movable)
          touch::tap_also(board.canvas(), model, board.to_canvas(face), chip.action.command);
        if (token.index == 0 && model.nodes().contains(token.node)) tokens.push_back(&token);
      }
    }
    if (tokens.empty() || hang_chips_on(tokens)) return;
    for (const Token* token : tokens) {
      const Box face = board.to_canvas(dial.face(token->at));
      const touch::Action action = chip_of(token->node).action;
      if (token->is_movable) {
        touch::conceal(board.canvas(), model, face, action, false);  // a tap lifts it instead
      } else {
        touch::tap(board.canvas(), model, face, action);
      }
    }
  }

  // Marks where the hash space starts. The label steps aside for a node.
  void draw_zero() const {
    const Point tip =
        dial.at(0, dial.radius + (model.settings().vnodes > 2 ? 2.2f : 1.2f) * dial.band());
    board.line({dial.at(0, dial.radius + 0.5f * dial.band()), tip}, board.theme().text_soft, 2);
    for (const float shift : {0.f, 0.5f, -0.5f, 0.9f, -0.9f, 1.3f, -1.3f}) {
      const Box box = Box::around(tip + Point{shift, -0.6f} * em, 1.1f * em, 0.8f * em);
      if (!outskirts.is_free(box)) continue;
      draw_note(board, box.center(), degrees_text(0));
      return;
    }
  }

  void draw() {
    board.canvas().set_control_bounds(
        "follow-key",
        board.to_canvas(Box::around(dial.center, 2 * dial.reach(), 2 * dial.reach())));
    picture.draw();
    float lowest =
        dial.center.y + dial.radius + (model.settings().vnodes > 2 ? 2.2f : 1) * dial.band();
    for (const Token& token : picture.tokens()) {
      outskirts.take(token.bounds);
      lowest = std::max(lowest, token.bounds.bottom());
    }
    if (plan.piles.width > 0) {
      // In the figure, the piles reach up to the ring, or to a node that stands below it.
      Box piles = plan.piles;
      if (is_figure) cut_top(piles, lowest + 0.5f * em - piles.y);
      // A puzzle's blocks wait for the drop, or a drag around the ring would solve it.
      draw_histogram(board, is_figure || model.counts_sample() ? picture.shown() : model,
                     plan.legend, piles);
    }
    // An author's names matter more than the label of 0°.
    const bool has_names = model.names().has_own_nodes();
    if (!has_names) draw_zero();
    offer_actions();
    if (chip_in_hub != 0) {
      const Box chip = draw_chip(board, dial.center, chip_of(chip_in_hub));
      draw_if_free(board, above(chip, 0.2f),
                   fill(texts::node_name, {{"node", model.names().node(chip_in_hub)}}), {});
    } else if (is_figure) {
      draw_counter(board, model, picture);
    } else {
      draw_hub(board, model, picture);
    }
    if (has_names) {
      name_nodes();
      draw_zero();
    }
    picture.draw_moving_things();
  }
};

}  // namespace

void ConsistentHashRingView::draw(Canvas& canvas, const Box& area,
                                  const ConsistentHashRing& model) {
  cast::Board board{canvas, area, model};
  if ((board.has_layout(Layout::buckets) || model.outcome().is_comparing()) &&
      model.can_show_hash_mod())
    return draw_buckets(board, model);
  const Plans& plans = board.pick(wide_plans, narrow_plans);
  ScenePlan plan = board.has_layout(Layout::with_load) ? plans.with_load : plans.alone;
  if (board.has_layout(Layout::specified)) plan = figure_plan(board, plans.figure, model);
  RingScene{board, model, plan}.draw();
}

}  // namespace microsims::ring_sim
