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
  Stretch radius, readouts_height;
  // The bars go beside the readouts if they have a width, and otherwise above them if there is room.
  float bars_width = 0, bars_height = 0;
  float least_cluster_height = 0;
};
constexpr CalculatorPlan wide_calculator{
    .radius = {54, 80}, .readouts_height = {150, 216}, .bars_width = 420};
constexpr CalculatorPlan narrow_calculator{.radius = {28, 32},
                                           .readouts_height = {122, 136},
                                           .bars_height = 66,
                                           .least_cluster_height = 284};

// The lines that the specification lists, and the condition of its verdict.
void draw_readouts(Board& board, const QuorumCalculator& model, Box box) {
  const std::vector<Metric> metrics = model.metrics();
  const auto& [n, w, r] = model.quorum();
  const ImU32 verdict = board.hue(verdict_color(model)).text;
  const float line = box.height / 5;
  const auto draw_line = [&](std::string_view words, float lines, Type type) {
    const Box row = cut_top(box, lines * line);
    while (board.em(type.size) > 0.85f * row.height && type.size != Size::label)
      type.size = static_cast<Size>(static_cast<int>(type.size) - 1);
    board.text(inside(row, Side::left, 0), words, board.shrunk_to_fit(words, row.width, type));
  };
  draw_line(phrase({fill(texts::sum_is, {{"sum", w + r}}), w + r > n ? " > N" : " ≤ N"}), 1.3f,
            {Size::figure, verdict});
  const auto with_crashes = [&](const std::string& words) {
    if (model.down() == 0) return words;
    return board.fitting(
        {fill(texts::with_down, {{"tolerance", words}, {"down", model.down()}}), words}, box.width,
        {.is_bold = false});
  };
  // Both lines get the same size, which a count of nodes doesn't change.
  const Type tolerance = board.shrunk_to_fit(
      with_crashes(fill(texts::can_lose, {{"fact", texts::write_tolerance}, {"count", 0}})),
      0.96f * box.width, {.size = Size::subhead, .is_bold = false});
  for (const char* id : {"writeTolerance", "readTolerance"}) {
    const Metric& metric = find_metric(metrics, id);
    Type type = tolerance;
    if (metric.tone == Tone::bad) type.color = board.hue(Color::bad).text;
    draw_line(with_crashes(QuorumCalculator::label_for(metric)), 0.87f, type);
  }
  draw_line(QuorumCalculator::label_for(find_metric(metrics, "consistent")), 1.16f,
            {Size::heading, verdict});
  const auto [condition, in_short] = model.guarantee_condition();
  Type note{.color = board.theme().text_soft, .is_bold = false};
  // A reader who overlooked this would see the picture contradict the verdict.
  if (condition.view() == texts::condition_next_write.view())
    note = {.color = board.hue(Color::write).text};
  draw_line(board.fitting({condition, in_short}, box.width, note), 0.8f, note);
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
  if (const Command deliver{"let-them-arrive", {}}; board.allows(deliver) && !model.store().busy())
    hang_chips(board, client,
               {{{texts::deliver, {deliver, texts::let_arrive}, Color::write}}, Side::left});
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
  Box readouts =
      cut_bottom(area, board.stretch(plan.readouts_height)).middle(area.width, 0.8f * em);
  if (plan.bars_height > 0 && area.height - plan.bars_height >= plan.least_cluster_height)
    draw_quorums(board, model,
                 cut_bottom(area, plan.bars_height).inset_by(2).middle(readouts.width), true);
  board.line({{readouts.x, area.bottom()}, {readouts.right(), area.bottom()}},
             board.theme().board_edge, 2);
  cut_top(readouts, 0.3f * em);
  if (plan.bars_width > 0) {
    Box bars = cut_left(readouts, plan.bars_width);
    const Box caption = cut_bottom(bars, 0.18f * bars.height);
    draw_quorums(board, model, bars, true);
    const int shared = model.quorum().w + model.quorum().r - model.quorum().n;
    draw_note(board, inside(caption, Side::right, 0.1f),
              shared > 0 ? fill(texts::worst_overlap, {{"count", shared}}) : texts::worst_miss);
    cut_left(readouts, 1.3f * em);
  }
  draw_readouts(board, model, readouts);

  const Box writer = draw_writer(board, model, area), reader = draw_reader(board, model, area);
  draw_replicas(board, model,
                {.writer = writer.bottom_middle(),
                 .reader = reader.top_middle(),
                 .y = (writer.bottom() + reader.y) / 2 + 0.2f * em,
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
