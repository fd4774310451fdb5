// The figure: a writer and a reader around the replicas, and what follows from N, W and R.

#include "quorum_calculator/view/view.hpp"

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;
namespace texts = quorum_calculator_texts;

struct CalculatorPlan {
  Stretch radius;
  float
      shelf_drop;  // from halfway between the clients; negative to make room for two rows of chips
  Stretch panel_height;
  float bars_width;
  bool has_lines_under_bars;  // otherwise, they are beside the bars
};
constexpr CalculatorPlan wide_calculator{.radius = {54, 80},
                                         .shelf_drop = 4,
                                         .panel_height = {150, 216},
                                         .bars_width = 420,
                                         .has_lines_under_bars = false};
constexpr CalculatorPlan narrow_calculator{.radius = {30, 30},
                                           .shelf_drop = -9,
                                           .panel_height = {136, 184},
                                           .bars_width = 232,
                                           .has_lines_under_bars = true};

// One line of the panel, as large as its row allows.
void draw_readout(Board& board, const Box& row, std::string_view words, Type type) {
  while (board.em(type.size) > 0.85f * row.height && type.size != Size::label)
    type.size = static_cast<Size>(static_cast<int>(type.size) - 1);
  board.text(inside(row, Side::left, 0), words, board.shrunk_to_fit(words, row.width, type));
}

void draw_sum(Board& board, const Outcome& outcome, const Box& row) {
  const auto& [n, w, r] = outcome.quorum;
  draw_readout(board, row,
               phrase({fill(texts::sum_is, {{"sum", w + r}}),
                       outcome.quorum.consistent() ? " > N" : " ≤ N"}),
               {Size::figure, board.hue(verdict_color(outcome)).text});
}

// The verdict's condition.
struct Condition {
  Text words, in_short;
  bool is_unmet = false;  // by the write in the picture, which then seems to contradict the verdict
};

Condition condition_of(const Outcome& outcome) {
  const bool is_consistent = outcome.quorum.consistent();
  if (outcome.awaits_next_write) {
    const Text words = is_consistent ? texts::condition_current_w : texts::condition_next_write;
    return {words, texts::remark_next_write, true};
  }
  if (!is_consistent) return {texts::condition_can_miss, texts::remark_can_miss};
  if (outcome.write == Progress::failed || (outcome.sale && outcome.write == Progress::waiting))
    return {texts::condition_unacknowledged, texts::remark_acknowledged, true};
  return {texts::condition_acknowledged, texts::remark_acknowledged};
}

// The two fault tolerances, the verdict and its condition. A phone has the condition only while it is unmet.
void draw_guarantees(Board& board, const QuorumCalculator& model, const Outcome& outcome, Box box) {
  const std::vector<Metric> metrics = model.metrics();
  const Condition condition = condition_of(outcome);
  const bool has_condition = condition.is_unmet || board.pick(true, false);
  const float height = has_condition ? box.height : box.height / 0.8f;
  // Both lines get the same size, which a count of nodes doesn't change.
  const Type tolerance =
      board.shrunk_to_fit(fill(texts::can_lose, {{"fact", texts::write_tolerance}, {"count", 0}}),
                          0.96f * box.width, {.size = Size::subhead, .is_bold = false});
  for (const char* id : {"writeTolerance", "readTolerance"}) {
    const Metric& metric = find_metric(metrics, id);
    Type type = tolerance;
    if (metric.tone == Tone::bad) type.color = board.hue(Color::bad).text;
    draw_readout(board, cut_top(box, 0.235f * height), label_for(metric), type);
  }
  draw_readout(board, cut_top(box, 0.3f * height), label_for(find_metric(metrics, "consistent")),
               {Size::heading, board.hue(verdict_color(outcome)).text});
  if (!has_condition) return;
  Type note{.color = board.theme().text_soft, .is_bold = false};
  if (condition.is_unmet) note = {.color = board.hue(Color::write).text};
  draw_readout(board, box, board.fitting({condition.words, condition.in_short}, box.width, note),
               note);
}

std::string caption_of_bars(const Outcome& outcome) {
  const distributed::Quorum& quorum = outcome.quorum;
  if (outcome.down > 0) return fill(texts::count_up, {{"up", outcome.up}, {"n", quorum.n}});
  if (!quorum.consistent()) return texts::worst_miss;
  return fill(texts::worst_overlap, {{"count", least_overlap(quorum)}});
}

// What follows from N, W and R.
void draw_panel(Board& board, const QuorumCalculator& model, const Outcome& outcome,
                const CalculatorPlan& plan, Box box) {
  board.line({box.top_left(), {box.right(), box.y}}, board.theme().board_edge, 2);
  cut_top(box, 0.3f * board.em());
  if (plan.has_lines_under_bars) {
    Box top = cut_top(box, 0.45f * box.height);
    draw_quorums(board, outcome, cut_left(top, plan.bars_width), true);
    cut_left(top, 0.7f * board.em());
    draw_sum(board, outcome, cut_top(top, 0.55f * top.height));
    if (outcome.down == 0 && outcome.quorum.consistent()) {
      const std::string legend =
          fill(texts::bar_shared, {{"count", least_overlap(outcome.quorum)}});
      draw_note(board, inside(top, Side::left, 0), board.fitting({legend, ""}, top.width),
                Align::left);
    }
  } else {
    Box bars = cut_left(box, plan.bars_width);
    const Box caption = cut_bottom(bars, 0.18f * bars.height);
    draw_quorums(board, outcome, bars, true);
    draw_note(board, inside(caption, Side::right, 0.1f), caption_of_bars(outcome));
    cut_left(box, 1.3f * board.em());
    draw_sum(board, outcome, cut_top(box, 0.26f * box.height));
  }
  draw_guarantees(board, model, outcome, box);
}

// The result of a request, beside its client.
void draw_result(Board& board, const Box& client, std::string_view result, Color color) {
  if (color == Color::bad) {
    draw_stamp(board, right_of(client), result);
    return;
  }
  const float room = board.bounds().width - client.right() - board.em();
  draw_text(board, right_of(client), board.fitting({result, ""}, room), color);
}

std::string result_of_write(const Outcome& outcome) {
  if (outcome.has_write_failed()) return texts::failed;
  if (outcome.write != Progress::succeeded) return {};
  const int needed = outcome.last_write->needed;
  if (needed == outcome.quorum.w) return texts::acknowledged;
  return fill(texts::acknowledged_earlier, {{"needed", needed}});
}

std::string with_price(Text client, int version) {
  return fill(texts::tells, {{"fact", client}, {"value", price_of(version)}});
}

Box draw_writer(Board& board, const Outcome& outcome, const Box& area) {
  const auto& write = outcome.last_write;
  const bool has_failed = outcome.has_write_failed();
  const Box client = draw_client(board, inside(area, Side::above, 0.1f),
                                 write ? with_price(texts::writer, write->version) : texts::writer);
  draw_result(board, client, result_of_write(outcome), has_failed ? Color::bad : Color::write);
  const Command deliver{"let-them-arrive", {}};
  if (board.allows(deliver) && !outcome.is_busy && !is_inviting(board)) {
    hang_chips(board, client,
               {{{texts::deliver, {deliver, texts::let_arrive}, Color::write}}, Side::left});
  } else if (has_failed) {
    const NamedValues counts = {{"count", write->answered.size()}, {"needed", write->needed}};
    draw_text(board, left_of(client),
              board.fitting({fill(texts::count_acks, counts), fill(texts::count_only, counts)},
                            client.x - board.em()),
              Color::bad);
  }
  return client;
}

Box draw_reader(Board& board, const Outcome& outcome, const Box& area) {
  const std::optional<Sale>& sale = outcome.sale;
  const Box client = draw_client(board, inside(area, Side::below, 0.5f),
                                 sale ? with_price(texts::reader, sale->version) : texts::reader);
  if (!outcome.journal.picked.empty()) {
    draw_result(board, client,
                fill(texts::count_picked,
                     {{"count", outcome.journal.picked.size()}, {"r", outcome.quorum.r}}),
                Color::read);
  } else if (outcome.has_read_failed()) {
    draw_result(board, client, texts::failed, Color::bad);
  } else if (sale && (sale->is_stale || sale->went_back())) {
    draw_result(board, client, sale->is_stale ? texts::stale_stamp : texts::older_stamp,
                Color::bad);
  } else if (sale) {
    draw_result(board, client, fill(texts::consulted, {{"count", outcome.last_read->needed}}),
                Color::read);
  }
  return client;
}

void draw_calculator(Board& board, const QuorumCalculator& model, const Outcome& outcome) {
  const CalculatorPlan& plan = board.pick(wide_calculator, narrow_calculator);
  const float em = board.em();
  Box area = board.bounds();
  draw_panel(board, model, outcome, plan,
             cut_bottom(area, board.stretch(plan.panel_height)).middle(area.width, 0.8f * em));
  // Where the dare can be won, the hand would give the answer away or mislead, so it stays off the board.
  if (is_inviting(board) && !outcome.must_overlap)
    board.invite(*board.canvas().hand, moved(area, {-2 * area.width, 0}));
  const Box writer = draw_writer(board, outcome, area), reader = draw_reader(board, outcome, area);
  draw_replicas(board, model, outcome,
                {.writer = writer.bottom_middle(),
                 .reader = reader.top_middle(),
                 .y = (writer.bottom() + reader.y) / 2 + plan.shelf_drop,
                 .radius = board.stretch(plan.radius)});
}

}  // namespace

void QuorumCalculatorView::draw(Canvas& canvas, const Box& area, const QuorumCalculator& model) {
  const Outcome outcome = model.outcome();
  cast::Board board{canvas, area, model};
  board.has_layout(Layout::calculator) ? draw_calculator(board, model, outcome)
                                       : draw_cafe(board, model, outcome);
}

}  // namespace microsims::quorum_sim
