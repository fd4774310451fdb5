// The line chart of informed nodes by round.

#include <algorithm>
#include <cmath>

#include "gossip_protocol_spread/model/curves.hpp"
#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view/parts.hpp"
#include "stage/diagrams/axis.hpp"
#include "stage/text/figures.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

struct Plot {
  Box box;
  float last_round, live;

  Point at(double round, double informed) const {
    return {box.x + box.width * std::min(static_cast<float>(round) / last_round, 1.f),
            box.bottom() - box.height * static_cast<float>(informed) / live};
  }
  Route route(const Curve& curve) const {
    Route route;
    for (std::size_t i = 0; i < curve.informed.size(); ++i)
      route.add(at(static_cast<double>(curve.from + i), curve.informed[i]));
    if (curve.is_expected) route.add(at(last_round, curve.informed.back()));  // it has leveled out
    return route;
  }
};

// The current run as far as it can be seen. It drops where the reader crashed informed nodes.
Route current_route(const Board& board, const Plot& plot, const Curve& curve,
                    const Outcome& outcome) {
  // A round's point appears once its messages have arrived.
  const bool is_in_flight = outcome.spread.round() > 0 && !curve.converged_in &&
                            !board.canvas().reduced_motion() && outcome.clock < request_latency;
  Route route;
  for (std::uint32_t round = 0; round + is_in_flight < curve.informed.size(); ++round) {
    const double informed = curve.informed[round];
    int crashed = 0;
    for (const Crash& crash : outcome.crashes) crashed += crash.round == round && crash.had_news;
    if (crashed > 0) route.add(plot.at(round, informed + crashed));
    route.add(plot.at(round, informed));
  }
  return route;
}

// Each fanout keeps its color, whichever one ran last. None is green, which would say that it is good.
Color curve_color(const Curve& curve) {
  constexpr Color by_fanout[] = {Color::idle, Color::conflict, Color::read, Color::peer,
                                 Color::write};
  return by_fanout[curve.fanout];
}

ImU32 ink_of(const Board& board, const Curve& curve) {
  if (curve.fanout > 0) return board.hue(curve_color(curve)).text;
  return curve.is_current ? board.theme().text : board.theme().text_soft;
}

// Each fanout has a shape too, so that color isn't the only cue.
void draw_point(Board& board, const Curve& curve, Point at, float radius) {
  const Paint paint{ink_of(board, curve)};
  if (curve.fanout == 1) return board.box(box_around(at, 0.9f * radius), 1, paint);
  if (curve.fanout < 3) return board.disc(at, radius, paint);
  Route outline;
  for (const Point corner : ring(static_cast<int>(curve.fanout), at, 1.3f * radius))
    outline.add(corner);
  board.polygon(outline, paint);
}

void draw_curve(Board& board, const Plot& plot, const Curve& curve, const Outcome& outcome) {
  const Pen::Scope noun = board.as_noun(curve_color(curve));
  const ImU32 color = ink_of(board, curve);
  const float em = board.em(), width = (curve.is_current ? 0.6f : 0.45f) * wire_width(board);
  const Route route =
      curve.is_current ? current_route(board, plot, curve, outcome) : plot.route(curve);
  // A band still shows when a run follows it exactly.
  if (curve.is_expected) return board.line(route, board.theme().rail, 0.62f * em);
  if (outcome.has_only_earlier_runs()) {
    board.dashes(route, color, 0.7f * width, 0, 2 * width);
    return draw_point(board, curve, route.at(1), 0.34f * em);
  }
  board.line(route, color, width);
  for (const Point point : route.points()) {
    if (plot.box.width / plot.last_round > 0.9f * em) draw_point(board, curve, point, 0.26f * em);
  }
  draw_point(board, curve, route.at(1), 0.34f * em);
}

// A curve's name, after a sample of its marker or its band.
void draw_name(Board& board, Box line, const Curve& curve) {
  const Pen::Scope noun = board.as_noun(curve_color(curve));
  const Box sample = cut_left(line, 0.8f * board.em());
  if (curve.is_expected) {
    board.box(Box::around(sample.center(), sample.width, 0.62f * board.em()), 1,
              {board.theme().rail});
  } else {
    draw_point(board, curve, sample.center(), 0.32f * board.em());
  }
  board.text(inside(line, Side::left, 0.25f), curve.name, {.color = ink_of(board, curve)});
}

// The curves rise, so they leave the lower right corner free.
Box draw_legend(Board& board, Box plot, const std::vector<Curve>& curves) {
  float width = 0;
  for (const Curve& curve : curves) width = std::max(width, board.measure(curve.name).x);
  const float pitch = 1.25f * board.em();
  cut_bottom(plot, 0.15f * board.em());
  Box column = cut_right(plot, width + 1.4f * board.em());
  const Box legend = cut_bottom(column, pitch * static_cast<float>(curves.size()));
  board.box(legend, 1, {board.theme().region});
  Box rest = legend;
  for (const Curve& curve : curves) draw_name(board, cut_top(rest, pitch), curve);
  return legend;
}

}  // namespace

void draw_growth_chart(Board& board, Box box, const Outcome& outcome) {
  const float em = board.em(), live = static_cast<float>(outcome.settings.live());
  const std::vector<Curve> curves =
      board.shows(Part::fanouts) ? curves_by_fanout(outcome) : curves_of(outcome);
  std::size_t rounds = outcome.settings.is_small() ? 6 : 12;
  if (!outcome.has_started && board.shows(Part::long_axis)) rounds = 300;
  for (const Curve& curve : curves)
    rounds = std::max(rounds, curve.from + curve.informed.size() - 1);

  const Box ticks = cut_bottom(box, 1.7f * em);
  const Box unit = draw_note(board, inside(ticks, Side::left, 0.2f), texts::fact_round);
  const Box title = draw_note(board, inside(box, Side::left, 0.2f), texts::axis_informed_short);
  // Only the levels near the middle have to fit beside the title.
  const float level_width = board.measure(number_text(std::ceil(0.7f * live))).x;
  cut_left(box, std::max(unit.width + 0.4f * em, title.width + level_width) + 0.9f * em);
  cut_top(box, unit.height / 2);
  cut_right(box, 1.1f * em);
  const Plot plot{.box = box,
                  .last_round = board.canvas().tween("last-round", static_cast<float>(rounds)),
                  .live = live};
  const auto draw_level = [&](float value) {
    const Point start = plot.at(0, value);
    board.line({start, Point{box.right(), start.y}}, board.theme().board_edge, 1.5f);
    draw_note(board, start - Point{0.4f * em, 0}, number_text(value), Align::right);
  };
  // A level that is too close to the top is left out.
  const float level_step = tick_step(live, 3);
  for (int level = 0; static_cast<float>(level) * level_step <= 0.8f * live; ++level)
    draw_level(static_cast<float>(level) * level_step);
  draw_level(live);

  // The rounds in which runs converged come first, and other numbers make way for them.
  const auto draw_tick = [&](std::uint32_t round, const Type& type) {
    const Point at{plot.at(round, 0).x, unit.center().y};
    if (board.canvas().is_free(board.to_canvas(Box::around(at, 2 * em, em / 2))))
      board.text(at, phrase({round}), type);
  };
  for (const bool is_current : {true, false}) {
    for (const Curve& curve : curves) {
      if (curve.converged_in && curve.is_current == is_current)
        draw_tick(*curve.converged_in, {.color = ink_of(board, curve)});
    }
  }
  const int most_ticks = static_cast<int>(box.width / ((rounds < 100 ? 2.4f : 4) * em));
  const auto step =
      static_cast<std::uint32_t>(std::max(1.f, tick_step(plot.last_round, most_ticks)));
  for (std::uint32_t round = 0; static_cast<float>(round) <= plot.last_round + 0.01f; round += step)
    draw_tick(round, {.color = board.theme().text_soft, .is_bold = false});
  board.line({box.top_left(), plot.at(0, 0), box.bottom_right()}, board.theme().text_soft, 1.5f);

  for (auto curve = curves.rbegin(); curve != curves.rend(); ++curve)
    draw_curve(board, plot, *curve, outcome);
  if (curves.empty()) return;
  const Box legend = draw_legend(board, box, curves);
  if (outcome.has_only_earlier_runs()) {
    draw_chip(board, left_of(moved(legend, {0, -0.3f * em}), 0.5f, Flush::end),
              {texts::clear_chart, {{"clear-chart", {}}}});
  }
}

}  // namespace microsims::gossip_sim
