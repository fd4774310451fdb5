// A small cluster: its nodes, and labels that say why.

#include <algorithm>

#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view/parts.hpp"
#include "stage/cast/movable.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"
#include "stage/touch/outcome.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

Command pick_of(std::uint32_t node) {
  return {phrase({"pick-", node + 1}), {}};
}

// --- The nodes

// Why picking a node would be pointless, or empty if it wouldn't.
Text why_not_pick(const Outcome& outcome, std::uint32_t node) {
  if (node == outcome.settings.down()) return texts::pick_down;
  if (outcome.settings.is_flood) return {};
  if (outcome.is_ticking()) return texts::pick_automatic;
  if (outcome.spread.status(node) >= NodeStatus::fresh) return texts::pick_knows;
  return outcome.is_picked(node) ? texts::pick_again : Text{};
}

// The chip that picks a node. A node that can't be picked says why when it is touched.
Chips pick_chips(const Drawing& drawing, Room& room, std::uint32_t node) {
  Board& board = drawing.board;
  const Outcome& outcome = drawing.outcome;
  const bool is_offered =
      (board.shows(Part::picks) || board.shows(Part::source)) && board.offers(pick_of(node));
  if (!is_offered) return {};
  const Box token = board.to_canvas(drawing.grid.token(node));
  const Text why_not = why_not_pick(outcome, node);
  if (!why_not.empty()) {
    // A learner may also try to drag the news from the source to a peer.
    Canvas& canvas = board.canvas();
    const touch::Thing thing{canvas.input().unnamed_key("explain"), token};
    const Interaction gesture = canvas.input().reach({.key = thing.key,
                                                      .box = token,
                                                      .layer = Area::Layer::backdrop,
                                                      .is_draggable = node == outcome.source});
    if (gesture.clicked || gesture.dropped) touch::refuse(canvas, thing, about_node(why_not, node));
    return {};
  }
  if (!board.shows(Part::picks)) return {};
  Chip chip{texts::probe, {pick_of(node), about_node(texts::touch_notice, node)}, Color::read};
  if (outcome.has_started) {
    const Command last{"tell-last", {}};
    chip = {texts::tell_chip,
            {board.allows(last) ? last : pick_of(node), about_node(texts::touch_tell, node)},
            Color::write};
  }
  const Side side = drawing.plan.cluster.chip_side;
  const Point size = chip_size(board, chip.text) + Point{0.5f, 0.7f} * board.em();
  room.take(beside(drawing.grid.token(node), side, 0).box_for(size, board.em()));
  return {{chip}, side};
}

// A listener can't see a node's color, so the name says whether it knows.
touch::Action crash_action(const Outcome& outcome, std::uint32_t node) {
  const Text name = outcome.knows(node) ? texts::touch_crash_informed : stage_texts::click_to_stop;
  return {{crash_id(node), {}}, about_node(name, node)};
}

// In the figure, a live node's chip starts the news between runs, and crashes the node during one.
// The rows are too close for it to hang between them, so it covers the token's lower edge.
Chips move_chips(const Drawing& drawing, std::uint32_t node) {
  const auto& [board, plan, grid, outcome] = drawing;
  if (outcome.shown(node) == NodeStatus::down) return {};
  Chip chip{
      texts::probe, {{start_at_id(node), {}}, about_node(texts::touch_notice, node)}, Color::read};
  if (outcome.is_running() && !outcome.converged_in())
    chip = {stage_texts::crash_chip, crash_action(outcome, node), Color::bad};
  return {{chip}, Side::below, -0.84f * grid.radius() - 0.5f * board.em()};
}

// A touch on a node that is down says so. One that the reader crashed keeps its element, and so the focus.
void explain_crash(const Drawing& drawing, std::uint32_t node) {
  const auto& [board, plan, grid, outcome] = drawing;
  const Box token = grid.token(node);
  if (node == outcome.settings.down())
    return board.explain_inert(token, about_node(texts::pick_down, node));
  if (outcome.crash_of(node))
    touch::tap(board.canvas(), board.model(), board.to_canvas(token), crash_action(outcome, node));
}

void draw_node(const Drawing& drawing, Room& room, std::uint32_t node) {
  constexpr const char* signs[] = {"", "?", "!", " "};  // indexed by NodeStatus
  Board& board = drawing.board;
  const bool is_guarded = board.shows(Part::secret) && node == guarded_node;
  NodeStatus status = drawing.outcome.shown(node);
  // A check mark would say that the leak is good news.
  if (is_guarded) status = std::min(status, NodeStatus::fresh);
  const Point at = drawing.grid.center(node);
  const float radius = drawing.grid.radius();
  const bool was_missed = drawing.outcome.has_flood_ended() && !board.shows(Part::secret);
  Color color = color_of(status);
  if (status == NodeStatus::unknown && was_missed) color = Color::bad;
  if (is_guarded) color = status == NodeStatus::unknown ? Color::read : Color::bad;
  if (board.shows(Part::details) && node == drawing.outcome.source && drawing.outcome.has_started &&
      drawing.outcome.knows(node))
    board.disc(drawing.grid.token(node).center(), 1.14f * radius,
               {0, board.hue(Color::read).fill, 0.14f * radius});
  const bool has_moves = board.shows(Part::details) && drawing.outcome.settings.is_playable() &&
                         board.offers({crash_id(0), {}});
  const Chips chips = has_moves ? move_chips(drawing, node) : pick_chips(drawing, room, node);
  const bool is_sign_covered = has_moves && !chips.all.empty() && shows_chips(board, chips);
  if (is_sign_covered) {
    const Point size = chip_size(board, chips.all.front().text);
    room.take(Box::around(at + Point{0, 0.4f * radius + size.y / 2}, size.x, size.y));
  }
  draw_server(board, {.at = at,
                      .radius = radius,
                      .number = phrase({node + 1}),
                      .value = is_sign_covered ? "" : signs[static_cast<std::size_t>(status)],
                      .color = color,
                      .health = status == NodeStatus::down ? Health::down : Health::up,
                      .chips = chips});
  if (has_moves) explain_crash(drawing, node);
  const Point corner = at + Point{0.8f, -0.8f} * radius;
  const Pen::Scope noun = board.as_noun(color);
  if (status == NodeStatus::down) {
    draw_badge(board, Icon::cross, corner, std::max(10.f, 0.44f * radius), Color::bad);
  } else if (radius < 1.5f * board.em() || is_sign_covered) {
    // The token has room only for its number.
    if (status != NodeStatus::unknown)
      draw_badge(board, status == NodeStatus::fresh ? Icon::alert : Icon::check, corner,
                 0.5f * radius, color);
  } else if (status == NodeStatus::spread) {
    draw_icon(board, Icon::check, at + Point{0, 0.3f * radius}, 0.62f * radius,
              board.hue(color).ink);
  }
  if (is_guarded && status == NodeStatus::unknown && drawing.outcome.is_running())
    draw_padlock(board, at + Point{1.1f, 1.1f} * radius, 0.8f * radius, Color::read);
  // A tooltip would cover the nodes that the reader is about to tap.
  constexpr Text tips[] = {texts::tip_down, texts::tip_unknown, texts::tip_knows, texts::tip_knows};
  if (board.shows(Part::details) && !has_moves &&
      board.canvas().is_hovered(board.to_canvas(at), radius * board.scale()))
    board.canvas().tooltip(about_node(tips[static_cast<std::size_t>(status)], node));
}

// --- The labels

// Puts a label in the best free place on the node's rim, and returns whether there was one.
bool pin(const Drawing& drawing, Room& room, std::uint32_t node, std::string_view words,
         Color color) {
  const Box token = drawing.grid.token(node).inset_by(0.09f * drawing.grid.radius());
  const Point size = label_size(drawing.board, words);
  std::optional<Box> best;
  for (const Flush flush : {Flush::center, Flush::start, Flush::end}) {
    for (const Side side : {Side::above, Side::below, Side::right, Side::left}) {
      const Box box = beside(token, side, 0, flush).box_for(size, drawing.board.em());
      // A label that comes close to another node could be taken for that node's.
      bool is_clear = room.is_free(box);
      for (std::uint32_t other = 0; other < drawing.grid.size() && is_clear; ++other)
        is_clear = other == node || !drawing.grid.token(other).overlaps(box);
      if (is_clear && (!best || room.cost_of(box) < room.cost_of(*best))) best = box;
    }
  }
  if (best) room.take(draw_label(drawing.board, best->center(), words, color));
  return best.has_value();
}

// A label that the learner can move to another live node.
void draw_marker(const Drawing& drawing, const char* id, const Box& box, const std::string& words,
                 Text name, Color color, std::uint32_t owner, Command (*move_to)(std::uint32_t)) {
  touch::Movable marker{
      .id = id, .label = name, .box = box, .spots = {}, .why_not_there = texts::to_live_node};
  for (std::uint32_t node = 0; node < drawing.grid.size(); ++node) {
    if (node == owner || node == drawing.outcome.settings.down()) continue;
    marker.spots.push_back({drawing.grid.token(node), {move_to(node), name_of(node)}});
  }
  const auto draw = [&](const touch::Move&) {
    draw_tag(drawing.board, box.center(), words, color);
  };
  if (draw_movable(drawing.board, marker, draw, color).is_lifted ||
      !drawing.board.shows(Part::source))
    return;
  // Nothing else can be done to a node here, so touching one is enough.
  for (const touch::Spot& spot : marker.spots) {
    touch::tap_also(drawing.board.canvas(), drawing.board.model(),
                    drawing.board.to_canvas(spot.box), spot.action.command);
  }
}

// What became of a flood.
void label_outcome(const Drawing& drawing, Room& room) {
  const Outcome& outcome = drawing.outcome;
  if (drawing.board.shows(Part::secret)) {
    const bool is_kept = !outcome.knows(guarded_node);
    // The stamp keeps off the link that the news came in on.
    const Box token = drawing.grid.token(guarded_node);
    const bool came_from_below = outcome.teller_of(guarded_node) > guarded_node;
    draw_stamp(drawing.board, beside(token, came_from_below ? Side::above : Side::below, -0.3f),
               is_kept ? texts::never_heard : texts::found_out_label,
               is_kept ? Color::good : Color::bad);
    return;
  }
  const std::uint32_t missed = outcome.uninformed();
  const std::string words =
      missed > 1 ? with_count(texts::never_heard_many, missed) : texts::never_heard;
  for (std::uint32_t node = 0; node < drawing.grid.size(); ++node) {
    if (outcome.shown(node) == NodeStatus::unknown && pin(drawing, room, node, words, Color::bad))
      return;
  }
}

void label_holdout(const Drawing& drawing, Room& room) {
  const Outcome& outcome = drawing.outcome;
  const std::string words = fill(texts::held_back, {{"round", outcome.spread.round()}});
  for (std::uint32_t node = 0; node < drawing.grid.size(); ++node) {
    if (outcome.shown(node) == NodeStatus::fresh && pin(drawing, room, node, words, Color::good))
      return;
  }
}

void draw_labels(const Drawing& drawing, Room& room) {
  const Board& board = drawing.board;
  const Outcome& outcome = drawing.outcome;
  for (const std::uint32_t peer : outcome.picks)
    pin(drawing, room, peer, texts::picked, Color::write);
  if (board.shows(Part::holdout)) label_holdout(drawing, room);
  if (outcome.settings.is_flood) {
    if (outcome.is_over()) label_outcome(drawing, room);
  } else if (outcome.spread.round() == 0) {
    if (outcome.knows(outcome.source))
      pin(drawing, room, outcome.source, texts::got_no_reply, Color::read);
  } else if (board.allows({"start", {}}) && board.shows(Part::picks) && outcome.is_running()) {
    pin(drawing, room, outcome.source,
        drawing.plan.cluster.has_long_labels ? texts::your_peers : texts::your_node, Color::down);
  }
}

}  // namespace

Color color_of(NodeStatus status) {
  constexpr Color colors[] = {Color::down, Color::idle, Color::write, Color::good};
  return colors[static_cast<std::size_t>(status)];
}

void draw_cluster(const Drawing& drawing, const Box& area) {
  Board& board = drawing.board;
  const Grid& grid = drawing.grid;
  const Outcome& outcome = drawing.outcome;
  Room room{area.inset_by(-0.2f * board.em())};
  for (std::uint32_t node = 0; node < grid.size(); ++node)
    room.take(grid.token(node).inset_by(0.1f * grid.radius()));
  const std::string down = drawing.plan.cluster.has_long_labels && grid.size() <= 12
                               ? fill(texts::node_down, {{"down", outcome.settings.down_number}})
                               : std::string{texts::down.view()};
  const Box down_box = board.box_at(grid.down_label(), label_size(board, down));
  room.take(down_box);

  draw_messages(drawing, room, [&] {
    for (std::uint32_t node = 0; node < grid.size(); ++node) draw_node(drawing, room, node);
    if (board.shows(Part::details)) {
      draw_marker(drawing, "down-node", down_box, down, texts::touch_down, Color::bad,
                  outcome.settings.down(), [](std::uint32_t node) {
                    return Command{"down-node", node + 1.};
                  });
    } else {
      draw_tag(board, down_box.center(), down, Color::bad);
    }
  });
  if (board.shows(Part::source) && outcome.has_started) {
    const Box box =
        board.box_at(below(grid.token(outcome.source), -0.25f), label_size(board, texts::source));
    room.take(box);
    draw_marker(drawing, "source", box, texts::source, texts::touch_source, Color::write,
                outcome.source, pick_of);
  }
  if (outcome.has_started) draw_labels(drawing, room);
}

}  // namespace microsims::gossip_sim
