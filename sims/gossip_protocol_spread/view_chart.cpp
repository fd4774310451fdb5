// The line chart of informed nodes by round. Each curve carries its own name.

#include <algorithm>
#include <cmath>

#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view_parts.hpp"
#include "stage/diagrams/axis.hpp"
#include "stage/text/figures.hpp"

namespace microsims::gossip_scene {
namespace {

using namespace cast;
namespace texts = gossip_protocol_spread_texts;
using Curve = GossipProtocolSpread::Curve;

struct Plot {
  Box box;
  float last_round, live;

  Point at(double round, double informed) const {
    return {box.x + box.width * std::min(static_cast<float>(round) / last_round, 1.f),
            box.bottom() - box.height * static_cast<float>(informed) / live};
  }
  /// Leaves out the last `unfinished` rounds.
  Route route(const Curve& curve, std::size_t unfinished = 0) const {
    Route route;
    for (std::size_t i = 0; i + unfinished < curve.informed.size(); ++i)
      route.add(at(static_cast<double>(curve.from + i), curve.informed[i]));
    if (curve.is_expected) route.add(at(last_round, curve.informed.back()));  // it has leveled out
    return route;
  }
};

// Each fanout keeps its color, whichever one ran last.
Color curve_color(const Curve& curve) {
  constexpr Color by_fanout[] = {Color::conflict, Color::good, Color::read, Color::write};
  if (curve.fanout > 0) return by_fanout[curve.fanout - 1];
  if (curve.is_expected) return Color::idle;
  return curve.is_current ? Color::peer : Color::down;
}

ImU32 ink_of(const Board& board, const Curve& curve) {
  return curve.is_expected ? board.theme().text_soft : board.hue(curve_color(curve)).text;
}

[[gnu::noinline]] void draw_curve(Board& board, const Plot& plot, const Curve& curve,
                                  const GossipProtocolSpread& model) {
  const Pen::Scope noun = board.as_noun(curve_color(curve));
  const ImU32 color = ink_of(board, curve);
  const float em = board.em(), width = (curve.is_current ? 0.6f : 0.45f) * wire_width(board);
  Route route = plot.route(curve, curve.is_current);
  // A band still shows when a run follows it exactly.
  if (curve.is_expected) return board.line(route, board.theme().rail, 0.62f * em);
  // A round's point appears once its messages have arrived.
  const bool is_in_flight = model.spread().round() > 0 && !curve.converged_in &&
                            !board.canvas().reduced_motion() &&
                            model.clock() < GossipProtocolSpread::request_latency;
  if (curve.is_current && !is_in_flight)
    route.add(plot.at(static_cast<double>(curve.informed.size() - 1), model.shown_informed()));
  board.line(route, color, width);
  for (const Point point : route.points()) {
    if (plot.box.width / plot.last_round > 0.9f * em) board.disc(point, 0.26f * em, {color});
  }
  board.disc(route.at(1), 0.36f * em, {color, board.theme().region});
  if (!curve.converged_in) return;
  const Point foot = plot.at(*curve.converged_in, 0);
  board.dashes({plot.at(*curve.converged_in, plot.live), foot}, color, 1.5f, 3, 6);
}

// Puts the words beside the point of `route` where they are clearest of the curves, and ties them to it.
// A curve only rises, so it leaves room to its upper left and its lower right.
void label_route(Board& board, Room& room, const Route& route, std::string_view words,
                 ImU32 color) {
  const float em = board.em();
  float lowest = 1e6f;
  Route tie;
  Box best;
  // Every curve starts at the same point, so a label there could belong to any.
  for (int step = 5; step <= 20 && !route.points().empty(); ++step) {
    const Point from = route.at(static_cast<float>(step) / 20);
    const float crossings = room.wires_in(Box::around(from, em, em));
    const float off_center = 0.2f * static_cast<float>(std::abs(step - 11));
    if (crossings + off_center >= lowest) continue;
    for (const Side side : {Side::left, Side::right}) {
      const Point reach = Point{0.7f * em, 0.7f * em} * outward(side).x, to = from + reach;
      const Box box = label_box(board, beside(Box::around(to, 0, 0), side, -0.3f), words);
      if (!room.is_free(box)) continue;
      const float cost = 4 * room.wires_in(box) +
                         3 * room.wires_in(Box::around(from + reach * 0.6f, 0.6f * em, 0.6f * em)) +
                         crossings + off_center;
      if (cost >= lowest) continue;
      lowest = cost;
      tie = {from, to};
      best = box;
    }
  }
  if (tie.points().empty()) return;
  board.line(tie, color, 1.5f);
  draw_if_free(board, best.center(), words, {.color = color});
  room.take(best);
}

// Labels go by the end of the round, so that they stay put while its messages arrive.
[[gnu::noinline]] void label_curves(Board& board, Room& room, const Plot& plot,
                                    const std::vector<Curve>& curves) {
  const bool compares = board.shows(Part::fanouts) || curves.size() > 2 || !curves[0].is_current;
  for (const Curve& curve : curves) {
    room.trace(plot.route(curve));
    // Between fanouts, a label has to cross something, and a dashed line matters least.
    if (const auto round = curve.converged_in; round && !compares)
      room.trace({plot.at(*round, 0), plot.at(*round, plot.live)});
  }
  for (const Curve& curve : curves) {
    const Pen::Scope noun = board.as_noun(curve_color(curve));
    if (curve.is_current && curve.converged_in && !compares) {
      const Route drop{plot.at(*curve.converged_in, 0),
                       plot.at(*curve.converged_in, 0.5 * plot.live)};
      label_route(board, room, drop, texts::all_informed_mark, ink_of(board, curve));
    }
    label_route(board, room, plot.route(curve, curve.is_current && !curve.converged_in), curve.name,
                ink_of(board, curve));
  }
}

}  // namespace

void draw_growth_chart(Board& board, Box box, const GossipProtocolSpread& model) {
  const float em = board.em(), live = static_cast<float>(model.spread().live());
  const std::vector<Curve> curves =
      board.shows(Part::fanouts) ? model.curves_by_fanout() : model.curves();
  std::size_t rounds = !model.started() && board.shows(Part::long_axis) ? 300
                       : model.small()                                  ? 6
                                                                        : 12;
  for (const Curve& curve : curves)
    rounds = std::max(rounds, curve.from + curve.informed.size() - 1);

  const Box ticks = cut_bottom(box, 1.7f * em);
  const Box most = draw_note(board, inside(box, Side::above, 0, Flush::start) + Point{0.2f * em, 0},
                             number_text(live));
  const Box unit = draw_note(board, inside(ticks, Side::right, 0), texts::fact_round);
  cut_left(box, most.width + 0.7f * em);
  Room room{box.inset_by(-1)};
  cut_top(box, most.height / 2);
  cut_right(box, unit.width + 1.4f * em);
  const Plot plot{.box = box,
                  .last_round = board.canvas().tween("last-round", static_cast<float>(rounds)),
                  .live = live};
  draw_note(board, plot.at(0, 0) - Point{0.5f * em, 0}, "0", Align::right);

  // The rounds in which runs converged come first, and other numbers make way for them.
  const auto draw_tick = [&](std::uint32_t round, const Type& type) {
    const Point at{plot.at(round, 0).x, unit.center().y};
    if (board.canvas().is_free(board.to_canvas(Box::around(at, 2 * em, em / 2))))
      board.text(at, phrase({round}), type);
  };
  for (const Curve& curve : curves) {
    if (curve.converged_in) draw_tick(*curve.converged_in, {.color = ink_of(board, curve)});
  }
  const int most_ticks = static_cast<int>(box.width / ((rounds < 100 ? 2.4f : 4) * em));
  const auto step =
      static_cast<std::uint32_t>(std::max(1.f, tick_step(plot.last_round, most_ticks)));
  for (std::uint32_t round = 0; static_cast<float>(round) <= plot.last_round + 0.01f; round += step)
    draw_tick(round, {.color = board.theme().text_soft, .is_bold = false});
  board.line({box.top_left(), plot.at(plot.last_round, live)}, board.theme().board_edge, 1.5f);
  board.line({box.top_left(), plot.at(0, 0), box.bottom_right()}, board.theme().text_soft, 1.5f);

  for (auto curve = curves.rbegin(); curve != curves.rend(); ++curve)
    draw_curve(board, plot, *curve, model);
  if (!curves.empty()) label_curves(board, room, plot, curves);
  const Box title =
      label_box(board, inside(box, Side::above, 0, Flush::start), texts::fact_informed);
  if (room.cost_of(title) == 0) draw_note(board, inside(title, Side::left), texts::fact_informed);
}

}  // namespace microsims::gossip_scene
