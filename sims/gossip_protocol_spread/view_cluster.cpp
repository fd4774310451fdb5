// A small cluster: its nodes, and labels that say why.

#include <algorithm>

#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view_parts.hpp"
#include "stage/cast/movable.hpp"
#include "stage/model/words.hpp"

namespace microsims::gossip_scene {
namespace {

using namespace cast;
namespace texts = gossip_protocol_spread_texts;
using Status = GossipProtocolSpread::Status;

std::string about_node(Text sentence, std::uint32_t node) {
  return fill(sentence, {{"node", node_name(static_cast<int>(node))}});
}

Command pick_of(std::uint32_t node) {
  return {phrase({"pick-", node + 1}), {}};
}

// --- The nodes

// The chip that picks a node. A node that can't be picked says why when it is touched.
Chips pick_chips(const Drawing& drawing, Room& room, std::uint32_t node) {
  Board& board = drawing.board;
  const GossipProtocolSpread& model = drawing.model;
  const bool is_offered =
      (board.shows(Part::picks) || board.shows(Part::source)) && board.offers(pick_of(node));
  if (!is_offered) return {};
  const Box token = board.to_canvas(drawing.grid.token(node));
  const Text why_not = model.why_not_pick(node);
  if (!why_not.empty()) touch::explain(board.canvas(), token, about_node(why_not, node));
  if (!why_not.empty() || !board.shows(Part::picks)) return {};
  Chip chip{texts::probe, {pick_of(node), about_node(texts::touch_notice, node)}, Color::read};
  if (model.started()) {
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

void draw_node(const Drawing& drawing, Room& room, std::uint32_t node) {
  constexpr const char* signs[] = {"", "?", "!", " "};  // indexed by Status
  Board& board = drawing.board;
  const Status status = drawing.model.shown(node);
  const Point at = drawing.grid.center(node);
  const float radius = drawing.grid.radius();
  const bool is_guarded = board.shows(Part::secret) && node == guarded_node;
  const bool was_missed = drawing.model.has_flood_ended() && !board.shows(Part::secret);
  const Color color = status != Status::unknown ? color_of(status)
                      : is_guarded              ? Color::read
                      : was_missed              ? Color::bad
                                                : Color::idle;
  const bool is_traced = drawing.model.traced() == node;
  const bool shows_round = shows_rounds_heard(drawing) && drawing.model.knows(node);
  if (is_traced) draw_selection(board, drawing.grid.token(node).center(), 1.16f * radius);
  if (is_marked_first(drawing, node))
    board.disc(drawing.grid.token(node).center(), 1.14f * radius,
               {0, board.hue(Color::read).fill, 0.14f * radius});
  draw_server(board, {.at = at,
                      .radius = radius,
                      .number = phrase({node + 1}),
                      .value = shows_round ? " " : signs[static_cast<std::size_t>(status)],
                      .color = color,
                      .health = status == Status::down ? Health::down : Health::up,
                      .chips = pick_chips(drawing, room, node)});
  const Point corner = at + Point{0.8f, -0.8f} * radius;
  const Pen::Scope noun = board.as_noun(color);
  if (status == Status::down) {
    draw_badge(board, Icon::cross, corner, std::max(10.f, 0.44f * radius), Color::bad);
  } else if (radius < 1.5f * board.em()) {
    // A token this small has room only for its number.
    if (status != Status::unknown)
      draw_badge(board, status == Status::fresh ? Icon::alert : Icon::check, corner, 0.5f * radius,
                 color);
  } else if (shows_round) {
    draw_round_heard(board, at + Point{0, 0.36f * radius}, drawing.model.nodes()[node].heard_round,
                     0.68f * board.em());
  } else if (status == Status::spread) {
    draw_icon(board, Icon::check, at + Point{0, 0.3f * radius}, 0.62f * radius,
              board.hue(color).ink);
  }
  if (is_guarded && status == Status::unknown && drawing.model.running())
    draw_padlock(board, at + Point{1.1f, 1.1f} * radius, 0.8f * radius, Color::read);
  Canvas& canvas = board.canvas();
  // The selected node's tooltip would cover its path.
  if (board.shows(Part::details) && !is_traced &&
      canvas.is_hovered(board.to_canvas(at), radius * board.scale()))
    canvas.tooltip(drawing.model.knowledge_in_words(node));
}

// --- The labels

// The best place for a label that touches the node's rim, if any is free.
std::optional<Box> place_on(const Drawing& drawing, Room& room, std::uint32_t node,
                            std::string_view words) {
  const Box token = drawing.grid.token(node).inset_by(0.09f * drawing.grid.radius());
  std::optional<Box> best;
  for (const Flush flush : {Flush::center, Flush::start, Flush::end}) {
    for (const Side side : {Side::above, Side::below, Side::right, Side::left}) {
      const Box box = label_box(drawing.board, beside(token, side, 0, flush), words);
      // A label that comes close to another node could be taken for that node's.
      bool is_clear = room.is_free(box);
      for (std::uint32_t other = 0; other < drawing.grid.size() && is_clear; ++other)
        is_clear = other == node || !drawing.grid.token(other).overlaps(box);
      if (is_clear && (!best || room.cost_of(box) < room.cost_of(*best))) best = box;
    }
  }
  return best;
}

// Returns whether there was room.
bool pin(const Drawing& drawing, Room& room, std::uint32_t node, std::string_view words,
         Color color) {
  const auto box = place_on(drawing, room, node, words);
  if (box) room.take(draw_label(drawing.board, box->center(), words, color));
  return box.has_value();
}

// A label that the learner can move to another live node.
void draw_marker(const Drawing& drawing, const char* id, const Box& box, const std::string& words,
                 Text name, Color color, std::uint32_t owner, Command (*move_to)(std::uint32_t)) {
  touch::Movable marker{
      .id = id, .label = name, .box = box, .spots = {}, .why_not_there = texts::to_live_node};
  for (std::uint32_t node = 0; node < drawing.grid.size(); ++node) {
    if (node == owner || node == drawing.model.down()) continue;
    marker.spots.push_back(
        {drawing.grid.token(node), {move_to(node), node_name(static_cast<int>(node))}});
  }
  const auto draw = [&](const touch::Move&) {
    draw_tag(drawing.board, box.center(), words, color);
  };
  if (draw_movable(drawing.board, marker, draw, color).is_lifted ||
      !drawing.board.shows(Part::source))
    return;
  // Nothing else can be done to a node here, so touching one is enough.
  for (const touch::Spot& spot : marker.spots) {
    touch::tap_also(drawing.board.canvas(), drawing.model, drawing.board.to_canvas(spot.box),
                    spot.action.command);
  }
}

void label_detours(const Drawing& drawing, Room& room) {
  for (const GossipProtocolSpread::Link& blocked : drawing.model.detours()) {
    const std::uint32_t teller = drawing.model.nodes()[blocked.to].heard_from;
    pin(drawing, room, blocked.to, fill(texts::heard_from, {{"other", teller + 1}}), Color::write);
  }
}

// One example is enough, so this takes the one whose label hides the least.
void label_redundancy(const Drawing& drawing, Room& room) {
  const GossipProtocolSpread& model = drawing.model;
  std::optional<Box> best;
  Text label;
  for (const auto& transfer : model.transfers()) {
    if (transfer.fate != GossipProtocolSpread::Fate::redundant || !model.knows(transfer.to))
      continue;
    const Text words = transfer.could_inform ? texts::told_again : texts::already_knew;
    const auto box = place_on(drawing, room, transfer.to, words);
    if (!box || (best && room.cost_of(*box) >= room.cost_of(*best))) continue;
    best = box;
    label = words;
  }
  if (best) draw_label(drawing.board, best->center(), label, Color::down);
}

// What became of a flood, once it has ended.
void label_outcome(const Drawing& drawing, Room& room) {
  const GossipProtocolSpread& model = drawing.model;
  if (drawing.board.shows(Part::secret)) {
    const bool is_kept = !model.knows(guarded_node);
    pin(drawing, room, guarded_node, is_kept ? texts::never_heard : texts::found_out_label,
        is_kept ? Color::good : Color::bad);
    return;
  }
  const std::uint32_t missed = *model.gossip_reach().missed;
  const std::string words =
      missed > 1 ? fill(texts::never_heard_many, {{"count", missed}}) : texts::never_heard;
  for (std::uint32_t node = 0; node < drawing.grid.size(); ++node) {
    if (model.shown(node) == Status::unknown && pin(drawing, room, node, words, Color::bad)) return;
  }
}

[[gnu::noinline]] void draw_labels(const Drawing& drawing, Room& room) {
  const Board& board = drawing.board;
  const GossipProtocolSpread& model = drawing.model;
  for (const std::uint32_t peer : model.picks())
    pin(drawing, room, peer, texts::picked, Color::write);
  if (model.is_flood()) {
    if (model.has_flood_ended()) label_outcome(drawing, room);
  } else if (model.spread().round() == 0 || board.shows(Part::ping)) {
    if (model.knows(model.first()))
      pin(drawing, room, model.first(), texts::got_no_reply, Color::read);
  } else if (board.allows({"start", {}}) && board.shows(Part::picks) && model.running()) {
    pin(drawing, room, model.first(),
        drawing.plan.cluster.has_long_labels ? texts::your_peers : texts::your_node, Color::down);
  }
  // A label can't be read in the time between two automatic rounds.
  if (model.moving()) return;
  if (board.shows(Part::detours)) {
    if (!model.running()) label_detours(drawing, room);
  } else if (!model.is_flood() && shows_gray_arrows(drawing) &&
             model.options().exchange == GossipProtocolSpread::Exchange::push &&
             (model.running() || board.shows(Part::tally))) {
    label_redundancy(drawing, room);
  }
}

}  // namespace

Color color_of(GossipProtocolSpread::Status status) {
  constexpr Color colors[] = {Color::down, Color::idle, Color::write, Color::good};
  return colors[static_cast<std::size_t>(status)];
}

bool is_marked_first(const Drawing& drawing, std::uint32_t node) {
  const auto& [board, plan, grid, model] = drawing;
  return board.shows(Part::details) && model.started() && node == model.first() &&
         model.knows(node);
}

bool shows_rounds_heard(const Drawing& drawing) {
  const auto& [board, plan, grid, model] = drawing;
  if (!board.shows(Part::details) || !model.is_over()) return false;
  return !model.small() || grid.radius() >= 1.5f * board.em();
}

void draw_cluster(const Drawing& drawing, const Box& area) {
  Board& board = drawing.board;
  const Grid& grid = drawing.grid;
  const GossipProtocolSpread& model = drawing.model;
  Room room{area.inset_by(-0.2f * board.em())};
  for (std::uint32_t node = 0; node < grid.size(); ++node)
    room.take(grid.token(node).inset_by(0.1f * grid.radius()));
  const std::string down = drawing.plan.cluster.has_long_labels && grid.size() <= 12
                               ? fill(texts::node_down, {{"down", model.down_number()}})
                               : std::string{texts::down.view()};
  const Box down_box = board.kept_inside(label_box(board, grid.down_label(), down));
  room.take(down_box);

  draw_messages(drawing, room, [&] {
    for (std::uint32_t node = 0; node < grid.size(); ++node) draw_node(drawing, room, node);
    if (board.shows(Part::details)) {
      if (model.started()) offer_traces(drawing, area);
      draw_marker(drawing, "down-node", down_box, down, texts::touch_down, Color::bad, model.down(),
                  [](std::uint32_t node) {
                    return Command{"down-node", node + 1.};
                  });
    } else {
      draw_tag(board, down_box.center(), down, Color::bad);
    }
  });
  if (board.shows(Part::source) && model.started()) {
    const Box box = label_box(board, below(grid.token(model.first()), -0.25f), texts::source);
    room.take(box);
    draw_marker(drawing, "source", box, texts::source, texts::touch_source, Color::write,
                model.first(), pick_of);
  }
  if (model.started()) draw_labels(drawing, room);
}

}  // namespace microsims::gossip_scene
