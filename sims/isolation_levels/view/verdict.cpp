// Draws the rule that the transactions must keep and, once they have ended, the checker's verdict.

#include "isolation_levels/narrator/labels.hpp"
#include "isolation_levels/staging.hpp"
#include "isolation_levels/view/view.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::isolation_levels_sim {
namespace {

using namespace cast;

// Each arrow starts at the transaction that has to come first. Two of them make a cycle.
void draw_order(Board& board, const Box& area, const IsolationLevels& run,
                const tx::Verdict& verdict) {
  const Color color = verdict.is_serializable() ? Color::good : Color::bad;
  const Box left =
      draw_tag(board, inside(area, Side::left, 0), IsolationLevels::name(0), Color::down);
  const Box right =
      draw_tag(board, inside(area, Side::right, 0), IsolationLevels::name(1), Color::down);
  const auto draw_edge = [&](int transaction, Text reason) {
    const int from = run.schedule().client_of(transaction);
    const Side side = from == 0 ? Side::above : Side::below;
    const Point shift = outward(side) * (verdict.is_serializable() ? 0 : 0.35f * board.em());
    const Route route =
        Route{shift + left.right_middle(), shift + right.left_middle()}.trimmed(8, 8);
    draw_wire(board, from == 0 ? route : route.reversed(), color);
    draw_text(board, beside(box_around(route.at(0.5f)), side, 0.3f),
              fill(reason, {{"first", IsolationLevels::name(from)},
                            {"second", IsolationLevels::name(1 - from)}}),
              color);
  };
  if (verdict.is_serializable()) draw_edge(verdict.order.front(), texts::edge_serial);
  // Indexed by Dependency::Kind.
  constexpr Text reasons[] = {texts::edge_overwrote, texts::edge_read, texts::edge_missed};
  for (const tx::Dependency& edge : verdict.cycle)
    draw_edge(edge.from, reasons[static_cast<std::size_t>(edge.kind)]);

  const Type aside{.color = board.hue(color).text, .width = 11 * board.em()};
  draw_if_free(board, left_of(left, 1), labeled(run.current_case().outcome, outcome_text(run)),
               aside);
  draw_if_free(board, right_of(right, 1),
               verdict.is_serializable() ? texts::verdict_fine : texts::verdict_cycle, aside);
}

}  // namespace

void draw_verdict(Board& board, const Box& area, const IsolationLevels& run) {
  const std::optional<int> aborted = run.aborted_client();
  const std::optional<tx::Verdict>& verdict = run.verdict();
  if (verdict && !aborted && board.shows(Part::serial_order))
    return draw_order(board, area, run, *verdict);
  std::string result = labeled(run.current_case().outcome, outcome_text(run));
  Color color = run.shows_anomaly() ? Color::bad : Color::idle;
  // An abort is the level doing its job, so red is kept for anomalies.
  if (aborted) {
    result = labeled(texts::verdict_fine,
                     fill(texts::verdict_aborted, {{"name", IsolationLevels::name(*aborted)}}));
    color = Color::good;
  }
  const Box title =
      draw_text(board, inside(area, Side::above, 0), result, color,
                board.shrunk_to_fit(result, board.bounds().width - 4, {.size = Size::subhead}));
  draw_note(
      board, below(title, 0),
      aborted ? abort_reason(run, *aborted) : labeled(texts::rule, run.current_case().rule.view()),
      Align::center, board.bounds().width - 4);
}

}  // namespace microsims::isolation_levels_sim
