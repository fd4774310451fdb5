// The budget puzzle's bars, on one scale: what the rounds have cost, and what each kind of round would add.

#include <algorithm>

#include "gossip_protocol_spread/budget.hpp"
#include "gossip_protocol_spread/view/parts.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

// A bar's scale. It runs on beyond the budget, so that a cost can be seen to overshoot.
struct BudgetTrack {
  Box box;

  float x_of(float messages) const {
    return box.x + box.width * std::min(1.f, 0.88f * messages / message_budget);
  }
  Box span(float from, float to) const {
    return {x_of(from), box.y, x_of(to) - x_of(from), box.height};
  }
};

Color style_color(Exchange exchange) {
  return exchange == Exchange::pull ? Color::read : Color::write;
}

// One round's cost, which is red beyond the budget. Returns the part within it.
Box draw_cost(Board& board, const BudgetTrack& track, float from, float to, Color color) {
  constexpr float limit = message_budget;
  Box within = track.span(std::min(from, limit), std::min(to, limit));
  if (from < limit) {
    const Pen::Scope noun = board.as_noun(color);
    within.width = std::max(within.width - 1.5f, 2.f);  // leaves a gap between rounds
    board.box(within, 2, {board.hue(color).fill});
  }
  if (to > limit) {
    Box beyond = track.span(std::max(from, limit), to);
    beyond.width = std::max(beyond.width, 0.4f * board.em());
    board.box(beyond, 2, {board.hue(Color::bad).fill});
  }
  return within;
}

void draw_limit(Board& board, const BudgetTrack& track) {
  const float x = track.x_of(message_budget);
  const float reach = 0.2f * board.em();
  board.line({{x, track.box.y - reach}, {x, track.box.bottom() + reach}}, board.theme().text, 2);
}

void draw_spending(const Drawing& drawing, Box row) {
  const auto& [board, plan, grid, outcome] = drawing;
  const std::uint64_t spent = outcome.spread.exchanges();
  const Standing standing = standing_of(outcome);
  Color color = standing == Standing::met ? Color::good : Color::bad;
  if (standing == Standing::open) color = Color::idle;
  const Box heading = cut_top(row, 1.6f * board.em());
  draw_text(board, inside(heading, Side::left, 0),
            fill(texts::spent, {{"used", spent}, {"most", message_budget}}), color,
            {Size::subhead});

  const BudgetTrack track{cut_top(row, 1.4f * board.em())};
  board.box(track.span(0, message_budget), 2, {board.theme().rail});
  const float grown = board.canvas().tween("spent", static_cast<float>(spent));
  float from = 0;
  for (const RoundCost& round : outcome.costs) {
    const float to = from + static_cast<float>(round.messages);
    const Color style = style_color(round.exchange);
    const Box part = draw_cost(board, track, from, std::clamp(grown, from, to), style);
    const std::string cost = number_text(static_cast<double>(round.messages), 0);
    if (board.fits(cost, part.width - 0.3f * board.em()))
      board.text(part.center(), cost, {.color = board.hue(style).ink});
    from = to;
  }
  draw_limit(board, track);
}

// Draws the button for one kind of round, and returns the room beside it.
Box draw_round_chip(Board& board, Box row, Exchange exchange) {
  const bool pulls = exchange == Exchange::pull;
  const float width =
      std::max(chip_size(board, texts::push_chip).x, chip_size(board, texts::pull_chip).x);
  draw_chip(board, inside(cut_left(row, width + 0.7f * board.em()), Side::left, 0.1f),
            {pulls ? texts::pull_chip : texts::push_chip,
             {{pulls ? "pull-round" : "push-round", {}}},
             style_color(exchange)});
  return row;
}

void draw_total(const Drawing& drawing, const Box& line, Exchange exchange) {
  std::size_t rounds = 0;
  std::size_t messages = 0;
  for (const RoundCost& round : drawing.outcome.costs) {
    if (round.exchange != exchange) continue;
    ++rounds;
    messages += round.messages;
  }
  draw_text(drawing.board, inside(line, Side::left, 0),
            fill(texts::style_total, {{"rounds", rounds}, {"count", messages}}),
            style_color(exchange));
}

// What one more round of this kind would cost and bring.
void draw_offer(const Drawing& drawing, Box row, const BudgetTrack& track, Exchange exchange) {
  const auto& [board, plan, grid, outcome] = drawing;
  const bool pulls = exchange == Exchange::pull;
  const Color color = style_color(exchange);
  const Forecast next = outcome.forecast(exchange);
  const Pen::Scope noun = board.as_noun(color);

  board.box(track.span(0, message_budget), 2, {board.theme().rail});
  const float from = board.canvas().tween("offer-from", static_cast<float>(next.sent_before));
  const float cost =
      board.canvas().tween(pulls ? "pull-cost" : "push-cost", static_cast<float>(next.messages));
  board.box(track.span(0, from), 2, {board.hue(Color::down).fill});
  draw_cost(board, track, from, from + cost, color);
  draw_limit(board, track);

  const Box line = cut_top(row, row.height / 2);
  const bool is_affordable = next.sent_before + next.messages <= message_budget;
  const Box price =
      draw_text(board, inside(line, Side::left, 0), with_count(texts::offer_cost, next.messages),
                is_affordable ? color : Color::bad);
  board.text(right_of(price, 0.3f),
             board.fitting({with_count(texts::offer_gain, next.gain),
                            with_count(texts::offer_gain_short, next.gain)},
                           line.right() - price.right() - 0.3f * board.em()));
  draw_note(board, inside(row, Side::left, 0),
            board.fitting({with_count(pulls ? texts::pull_rule : texts::push_rule, next.senders),
                           with_count(texts::offer_senders, next.senders)},
                          row.width, {.is_bold = false}));
}

}  // namespace

void draw_ledger(const Drawing& drawing, Box area) {
  Board& board = drawing.board;
  draw_spending(drawing, cut_top(area, 3.2f * board.em()));
  const bool is_over = drawing.outcome.is_over();
  const float height = area.height / 2;
  for (const Exchange exchange : {Exchange::push, Exchange::pull}) {
    Box row = cut_top(area, height);
    cut_top(row, 0.55f * board.em());
    const BudgetTrack track{cut_bottom(row, 0.55f * board.em())};
    cut_bottom(row, 0.35f * board.em());
    const Box words = draw_round_chip(board, row, exchange);
    if (is_over) {
      draw_total(drawing, words, exchange);
    } else {
      draw_offer(drawing, words, track, exchange);
    }
  }
}

}  // namespace microsims::gossip_sim
