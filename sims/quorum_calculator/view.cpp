// The figure: a writer and a reader around the replicas, and what follows from N, W and R.

#include "quorum_calculator/view.hpp"

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view_parts.hpp"

namespace microsims::quorum_scene {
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
                                           .panel_height = {144, 204},
                                           .bars_width = 232,
                                           .has_lines_under_bars = true};

// One line of the panel, as large as its row allows.
void draw_readout(Board& board, const Box& row, std::string_view words, Type type) {
  while (board.em(type.size) > 0.85f * row.height && type.size != Size::label)
    type.size = static_cast<Size>(static_cast<int>(type.size) - 1);
  board.text(inside(row, Side::left, 0), words, board.shrunk_to_fit(words, row.width, type));
}

void draw_sum(Board& board, const QuorumCalculator& model, const Box& row) {
  const auto& [n, w, r] = model.quorum();
  draw_readout(board, row,
               phrase({fill(texts::sum_is, {{"sum", w + r}}), w + r > n ? " > N" : " ≤ N"}),
               {Size::figure, board.hue(verdict_color(model)).text});
}

// The two fault tolerances, the verdict and its condition.
void draw_guarantees(Board& board, const QuorumCalculator& model, Box box) {
  const std::vector<Metric> metrics = model.metrics();
  const float height = box.height;
  // Both lines get the same size, which a count of nodes doesn't change.
  const Type tolerance =
      board.shrunk_to_fit(fill(texts::can_lose, {{"fact", texts::write_tolerance}, {"count", 0}}),
                          0.96f * box.width, {.size = Size::subhead, .is_bold = false});
  for (const char* id : {"writeTolerance", "readTolerance"}) {
    const Metric& metric = find_metric(metrics, id);
    Type type = tolerance;
    if (metric.tone == Tone::bad) type.color = board.hue(Color::bad).text;
    draw_readout(board, cut_top(box, 0.235f * height), QuorumCalculator::label_for(metric), type);
  }
  draw_readout(board, cut_top(box, 0.3f * height),
               QuorumCalculator::label_for(find_metric(metrics, "consistent")),
               {Size::heading, board.hue(verdict_color(model)).text});
  const auto [condition, in_short] = model.guarantee_condition();
  Type note{.color = board.theme().text_soft, .is_bold = false};
  // A reader who overlooked this would see the picture contradict the verdict.
  if (condition.view() == texts::condition_next_write.view())
    note = {.color = board.hue(Color::write).text};
  draw_readout(board, box, board.fitting({condition, in_short}, box.width, note), note);
}

std::string caption_of_bars(const QuorumCalculator& model) {
  const auto& [n, w, r] = model.quorum();
  if (model.down() > 0) return fill(texts::count_up, {{"up", model.up()}, {"n", n}});
  return w + r > n ? fill(texts::worst_overlap, {{"count", w + r - n}}) : texts::worst_miss;
}

// What follows from N, W and R.
void draw_panel(Board& board, const QuorumCalculator& model, const CalculatorPlan& plan, Box box) {
  board.line({box.top_left(), {box.right(), box.y}}, board.theme().board_edge, 2);
  cut_top(box, 0.3f * board.em());
  if (plan.has_lines_under_bars) {
    Box top = cut_top(box, 0.45f * box.height);
    draw_quorums(board, model, cut_left(top, plan.bars_width), true);
    cut_left(top, 0.7f * board.em());
    draw_sum(board, model, cut_top(top, 0.42f * top.height));
    // A third line would cover the fault tolerances, and the bars make the same point.
    const std::string caption = caption_of_bars(model);
    if (board.measure(caption, {.width = top.width, .is_bold = false}).y < 3 * board.em())
      draw_note(board, inside(top, Side::left, 0), caption, Align::left, top.width);
  } else {
    Box bars = cut_left(box, plan.bars_width);
    const Box caption = cut_bottom(bars, 0.18f * bars.height);
    draw_quorums(board, model, bars, true);
    draw_note(board, inside(caption, Side::right, 0.1f), caption_of_bars(model));
    cut_left(box, 1.3f * board.em());
    draw_sum(board, model, cut_top(box, 0.26f * box.height));
  }
  draw_guarantees(board, model, box);
}

// The outcome of a request, beside its client.
void draw_outcome(Board& board, const Box& client, std::string_view outcome, Color color) {
  if (color == Color::bad) return void(draw_stamp(board, right_of(client), outcome));
  const float room = board.bounds().width - client.right() - board.em();
  draw_text(board, right_of(client), board.fitting({outcome, ""}, room), color);
}

std::string with_price(Text client, int version) {
  return fill(texts::tells, {{"fact", client}, {"value", price_of(version)}});
}

Box draw_writer(Board& board, const QuorumCalculator& model, const Box& area) {
  const auto& write = model.store().last_write();
  const bool has_failed = model.has_failed(true);
  const bool has_sent = write && !model.is_write_rejected();
  const Box client =
      draw_client(board, inside(area, Side::above, 0.1f),
                  has_sent ? with_price(texts::writer, write->version) : texts::writer);
  const Text outcome = has_failed                          ? texts::failed
                       : !write || !write->succeeded       ? Text{}
                       : write->needed == model.quorum().w ? texts::acknowledged
                                                           : texts::acknowledged_earlier;
  draw_outcome(board, client, fill(outcome, {{"needed", write ? write->needed : 0}}),
               has_failed ? Color::bad : Color::write);
  const Command deliver{"let-them-arrive", {}};
  if (board.allows(deliver) && !model.store().busy() && !is_inviting(board)) {
    hang_chips(board, client,
               {{{texts::deliver, {deliver, texts::let_arrive}, Color::write}}, Side::left});
  } else if (has_failed && has_sent) {
    const NamedValues counts = {{"count", write->answered.size()}, {"needed", write->needed}};
    draw_text(board, left_of(client),
              board.fitting({fill(texts::count_acks, counts), fill(texts::count_only, counts)},
                            client.x - board.em()),
              Color::bad);
  }
  return client;
}

Box draw_reader(Board& board, const QuorumCalculator& model, const Box& area) {
  const Sale* sale = model.current_sale();
  const Box client = draw_client(board, inside(area, Side::below, 0.5f),
                                 sale ? with_price(texts::reader, sale->version) : texts::reader);
  if (sale ? sale->is_stale : model.has_failed(false)) {
    draw_outcome(board, client, sale ? texts::stale_stamp : texts::failed, Color::bad);
  } else if (sale) {
    draw_outcome(board, client,
                 fill(texts::consulted, {{"count", model.store().last_read()->needed}}),
                 Color::read);
  }
  return client;
}

void draw_calculator(Board& board, const QuorumCalculator& model) {
  const CalculatorPlan& plan = board.pick(wide_calculator, narrow_calculator);
  const float em = board.em();
  Box area = board.bounds();
  draw_panel(board, model, plan,
             cut_bottom(area, board.stretch(plan.panel_height)).middle(area.width, 0.8f * em));
  const Box writer = draw_writer(board, model, area), reader = draw_reader(board, model, area);
  draw_replicas(board, model,
                {.writer = writer.bottom_middle(),
                 .reader = reader.top_middle(),
                 .y = (writer.bottom() + reader.y) / 2 + plan.shelf_drop,
                 .radius = board.stretch(plan.radius)});
}

}  // namespace
}  // namespace microsims::quorum_scene

void microsims::QuorumCalculatorView::draw(Canvas& canvas, const Box& area,
                                           const QuorumCalculator& model) {
  using namespace quorum_scene;
  cast::Board board{canvas, area, model};
  board.has_layout(Layout::calculator) ? draw_calculator(board, model) : draw_cafe(board, model);
}
