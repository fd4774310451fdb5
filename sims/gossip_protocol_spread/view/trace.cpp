// Who told whom: the whole tree in a small cluster, and one path at a time in a crowd.

#include <algorithm>
#include <cmath>

#include "gossip_protocol_spread/view/parts.hpp"
#include "stage/model/words.hpp"
#include "stage/touch/outcome.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

touch::Action trace_action(std::uint32_t node) {
  return {{"trace", node + 1.}, about_node(texts::touch_trace, node)};
}

// Where draw_crowd() puts its dots.
class Dots {
 public:
  Dots(const Box& box, std::uint32_t count) : count_(count) {
    const float columns = std::ceil(std::sqrt(static_cast<float>(count) * box.width / box.height));
    const float rows = std::ceil(static_cast<float>(count) / columns);
    columns_ = static_cast<std::uint32_t>(columns);
    pitch_ = std::min(box.width / columns, box.height / rows);
    first_ = Point{box.center()} - Point{columns - 1, rows - 1} * (pitch_ / 2);
  }

  float radius() const { return 0.46f * pitch_; }
  Point center(std::uint32_t node) const {
    const std::uint32_t line = node / columns_;
    return first_ + Point{static_cast<float>(node % columns_), static_cast<float>(line)} * pitch_;
  }
  std::uint32_t nearest(Point at) const {
    std::uint32_t best = 0;
    for (std::uint32_t node = 1; node < count_; ++node) {
      if ((center(node) - at).length() < (center(best) - at).length()) best = node;
    }
    return best;
  }

 private:
  std::uint32_t count_;
  std::uint32_t columns_;
  float pitch_;
  Point first_;
};

// A pointer selects the nearest dot. The keyboard gets a sample, since nobody could step through them all.
void offer_dots(const Drawing& drawing, const Box& box, const Dots& dots) {
  Board& board = drawing.board;
  Canvas& canvas = board.canvas();
  const Outcome& outcome = drawing.outcome;
  if (!board.allows(trace_action(0).command)) return;
  const auto offer = [&](std::uint32_t node) {
    const Box dot = box_around(dots.center(node), dots.radius());
    const touch::Action action = trace_action(node);
    const touch::Thing thing =
        touch::add_element(canvas, {touch::target_id_of(action.command), board.to_canvas(dot)},
                           action, Canvas::Target::Kind::tap, touch::Access::open);
    // Unlike touch::tap(), it leaves its neighbors within the pointer's reach.
    if (canvas.input().reach({thing.key, thing.box, Area::Layer::backdrop}).clicked)
      canvas.set("trace", node + 1.);
  };
  if (outcome.is_over()) offer(outcome.last_to_hear());
  constexpr std::uint32_t sampled = 6;
  for (std::uint32_t i = 1; i <= sampled; ++i) offer(i * outcome.settings.nodes / (sampled + 1));

  if (!canvas.input().reach({"crowd", board.to_canvas(box)}).clicked) return;
  const Point at = (Point{canvas.pointer()} - board.to_canvas(Point{})) * (1 / board.scale());
  canvas.set("trace", dots.nearest(at) + 1.);
}

// A hop bows to its right, so that one which doubles back doesn't hide the one before it.
Route hop_between(Point from, Point to, const Box& box) {
  Point bend = between(from, to, 0.5f) + (to - from).normal() * 0.16f;
  bend = {std::clamp(bend.x, box.x, box.right()), std::clamp(bend.y, box.y, box.bottom())};
  constexpr int pieces = 16;
  Route route;
  for (int i = 0; i <= pieces; ++i) {
    const float share = static_cast<float>(i) / pieces;
    route.add(between(between(from, bend, share), between(bend, to, share), share));
  }
  return route;
}

// A numbered disc is larger than its dot, so it moves aside if a neighbor has one too.
Point seat_near(Point dot, float radius, const Box& box, Room& room) {
  const Point step = (Point{box.center()} - dot).unit() * (0.5f * radius);
  for (int i = 0; i < 40 && !room.is_free(box_around(dot, radius)); ++i) dot = dot + step;
  room.take(box_around(dot, 1.1f * radius));
  return dot;
}

void label_path(Board& board, const Room& room, const Box& end, std::string_view words) {
  for (const float gap : {0.3f, 2.f, 4.f}) {
    std::optional<Box> best;
    for (const Flush flush : {Flush::center, Flush::start, Flush::end}) {
      for (const Side side : {Side::above, Side::below, Side::right, Side::left}) {
        const Box box = label_box(board, beside(end, side, gap, flush), words);
        if (room.is_free(box) && (!best || room.cost_of(box) < room.cost_of(*best))) best = box;
      }
    }
    if (!best) continue;
    draw_label(board, best->center(), words, Color::write);
    return;
  }
}

void draw_crowd_path(const Drawing& drawing, const Box& box, const Dots& dots, std::uint32_t end) {
  const auto& [board, plan, grid, outcome] = drawing;
  const std::vector<std::uint32_t> path = outcome.path_to(end);
  if (path.empty()) {
    draw_selection(board, dots.center(end), dots.radius());
    return;
  }
  const float radius = 0.72f * board.em();
  Room room{box.inset_by(-0.5f * board.em())};
  std::vector<Point> seats(path.size());
  // The two ends go first, so that they stay on their dots.
  seats.front() = seat_near(dots.center(path.front()), radius, box, room);
  for (std::size_t i = path.size() - 1; i > 0; --i)
    seats[i] = seat_near(dots.center(path[i]), radius, box, room);
  for (std::size_t i = 1; i < path.size(); ++i) {
    const Route hop = hop_between(seats[i - 1], seats[i], box);
    board.line(hop, board.theme().region, 1.3f * wire_width(board));
    if (hop.length() > 2.2f * radius + board.em()) {
      draw_message_arrow(board, hop.trimmed(radius, 1.2f * radius), true);
    } else {
      draw_wire_segment(board, hop, Color::write);
    }
    room.trace(hop);
  }
  draw_selection(board, seats.back(), radius);
  board.disc(seats.front(), 1.3f * radius, {board.hue(Color::read).fill});
  for (std::size_t i = 0; i < path.size(); ++i)
    draw_round_heard(board, seats[i], outcome.nodes[path[i]].heard_round, radius);

  const std::string name = outcome.traced() ? name_of(end) : texts::last_to_hear;
  // A selected dot may have the focus ring around it.
  label_path(board, room, box_around(seats.back(), outcome.traced() ? 2.2f * radius : radius),
             fill(texts::hops_label, {{"node", name}, {"hops", path.size() - 1}}));
}

}  // namespace

void draw_selection(Board& board, Point at, float radius) {
  const float width = 0.22f * board.em();
  board.disc(at, radius + width / 2, {0, board.hue(Color::write).fill, width});
}

void draw_round_heard(Board& board, Point at, std::uint32_t round, float radius) {
  const std::string number = phrase({round});
  const Box box = Box::around(at, std::max(2 * radius, board.measure(number).x + 2), 2 * radius);
  const Pen::Scope piece = board.piece(box, Color::good);
  board.box(box, radius, {white, board.hue(Color::good).edge, 1.5f});
  board.text(at, number, {.color = ink});
}

bool is_on_traced_path(const Outcome& outcome, std::uint32_t node) {
  const auto traced = outcome.traced();
  if (!traced) return false;
  const std::vector<std::uint32_t> path = outcome.path_to(*traced);
  return std::find(path.begin(), path.end(), node) != path.end();
}

bool has_traced_path(const Outcome& outcome) {
  return outcome.traced() != outcome.source && is_on_traced_path(outcome, outcome.source);
}

void draw_tree(const Drawing& drawing) {
  const auto& [board, plan, grid, outcome] = drawing;
  const bool recedes = !outcome.is_over() || has_traced_path(outcome);
  for (const bool is_traced : {false, true}) {
    for (std::uint32_t node = 0; node < grid.size(); ++node) {
      const auto teller = outcome.teller_of(node);
      if (!teller || is_on_traced_path(outcome, node) != is_traced) continue;
      const Route& route = grid.route(*teller, node);
      if (is_traced) {
        draw_message_arrow(board, route, true);
      } else {
        const Pen::Scope faint = board.fade(recedes ? 0.6f : 0);
        draw_branch(board, route);
      }
    }
  }
}

void offer_traces(const Drawing& drawing, const Box& ground) {
  const auto& [board, plan, grid, outcome] = drawing;
  Canvas& canvas = board.canvas();
  for (std::uint32_t node = 0; node < grid.size() && !offers_moves(drawing); ++node)
    touch::tap(canvas, board.model(), board.to_canvas(grid.token(node)), trace_action(node));
  if (outcome.traced() &&
      canvas.input().reach({"ground", board.to_canvas(ground), Area::Layer::backdrop}).clicked)
    canvas.set("trace", 0.);
}

std::optional<std::uint32_t> path_end(const Outcome& outcome) {
  if (outcome.traced()) return outcome.traced();
  if (!outcome.is_over() || outcome.goal == Goal::scale) return std::nullopt;
  return outcome.last_to_hear();
}

void draw_crowd_trace(const Drawing& drawing, const Box& box) {
  const Outcome& outcome = drawing.outcome;
  const Dots dots{box, outcome.settings.nodes};
  if (const auto end = path_end(outcome)) draw_crowd_path(drawing, box, dots, *end);
  offer_dots(drawing, box, dots);
}

}  // namespace microsims::gossip_sim
