// The figure: a writer and a reader around the replicas, and what follows from N, W and R.

#include "quorum_calculator/view/view.hpp"

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;

struct CalculatorPlan {
  Stretch radius;
  float shelf_drop;  // from halfway between the clients; negative for two rows of chips
  Stretch panel_height;
  float bars_width;
  bool has_lines_under_bars;  // otherwise, they are beside the bars
};
constexpr CalculatorPlan wide_calculator{.radius = {54, 80},
                                         .shelf_drop = 4,
                                         .panel_height = {150, 216},
                                         .bars_width = 380,
                                         .has_lines_under_bars = false};
constexpr CalculatorPlan narrow_calculator{.radius = {30, 30},
                                           .shelf_drop = -9,
                                           .panel_height = {136, 194},
                                           .bars_width = 232,
                                           .has_lines_under_bars = true};

// One line of the panel, as large as its row allows.
Box draw_readout(Board& board, const Box& row, std::string_view words, Type type) {
  while (board.em(type.size) > 0.85f * row.height && type.size != Size::label)
    type.size = static_cast<Size>(static_cast<int>(type.size) - 1);
  return board.text(inside(row, Side::left, 0), words, board.shrunk_to_fit(words, row.width, type));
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
  Text words;
  bool is_unmet = false;  // by the write in the picture, which then seems to contradict the verdict
};

Condition condition_of(const Outcome& outcome) {
  if (outcome.awaits_next_write) return {texts::condition_current_w, true};
  if (!outcome.quorum.consistent()) return {texts::condition_can_miss};
  if (outcome.write == Progress::failed || (outcome.sale && outcome.write == Progress::waiting))
    return {texts::condition_unacknowledged, true};
  return {texts::condition_acknowledged};
}

// The specified labels, each followed by how many replicas are down. Returns the labels' type.
Type draw_tolerances(Board& board, const Outcome& outcome, Box box) {
  // Both lines get the same size, which a count of nodes doesn't change.
  const std::string widest = tolerance_text(texts::write_tolerance, 0);
  const float width = 0.96f * box.width;
  std::string down;
  if (outcome.down > 0) {
    down = board.fitting({fill(texts::already_down, {{"count", outcome.down}}),
                          fill(texts::count_down, {{"count", outcome.down}}), ""},
                         width - board.measure(widest, {.is_bold = false}).x);
  }
  const float down_width = down.empty() ? 0 : board.measure(down).x;
  const Type plain =
      board.shrunk_to_fit(widest, width - down_width, {.size = Size::subhead, .is_bold = false});
  const float height = box.height / 2;
  const auto draw_tolerance = [&](Text label, int nodes) {
    const ImU32 color = outcome.down > nodes ? board.hue(Color::bad).text : 0;
    const Box words = draw_readout(board, cut_top(box, height), tolerance_text(label, nodes),
                                   {.size = plain.size, .color = color, .is_bold = false});
    if (!down.empty()) board.text(right_of(words, 0.3f), down, {.color = color});
  };
  draw_tolerance(texts::write_tolerance, outcome.quorum.write_tolerance());
  draw_tolerance(texts::read_tolerance, outcome.quorum.read_tolerance());
  return plain;
}

// The two fault tolerances, the verdict and its condition.
void draw_guarantees(Board& board, const Outcome& outcome, Box box) {
  const Condition condition = condition_of(outcome);
  const float height = box.height;
  const Type tolerance = draw_tolerances(board, outcome, cut_top(box, 0.47f * height));
  // The guarantee says nothing about availability, so it mustn't drown out a failure.
  const bool is_unavailable = outcome.up < outcome.quorum.w || outcome.up < outcome.quorum.r;
  Type verdict{Size::heading, board.hue(verdict_color(outcome)).text};
  if (outcome.quorum.consistent() && (is_unavailable || condition.is_unmet))
    verdict = {.size = tolerance.size, .is_bold = false};
  draw_readout(board, cut_top(box, 0.3f * height), guarantee_text(outcome.quorum), verdict);
  Type note{.color = board.theme().text_soft, .is_bold = false};
  if (condition.is_unmet) note = {.color = board.hue(Color::write).text};
  draw_readout(board, box, board.fitting({condition.words, ""}, box.width, note), note);
}

std::string caption_of_quorums(const Outcome& outcome) {
  // Part of a read quorum may well miss the write.
  const bool is_read_whole = outcome.journal.picked.empty() && outcome.read != Progress::waiting;
  if (outcome.has_both_quorums() && is_read_whole) {
    if (outcome.overlap.empty()) return texts::actual_miss;
    return fill(texts::actual_overlap, {{"count", outcome.overlap.size()}});
  }
  if (!outcome.quorum.consistent()) return texts::worst_miss;
  return fill(texts::worst_overlap, {{"count", outcome.quorum.least_overlap()}});
}

// What follows from N, W and R.
void draw_panel(Board& board, const Outcome& outcome, const CalculatorPlan& plan, Box box) {
  board.line({box.top_left(), {box.right(), box.y}}, board.theme().board_edge, 2);
  cut_top(box, 0.3f * board.em());
  if (plan.has_lines_under_bars) {
    Box top = cut_top(box, 0.43f * box.height);
    cut_top(box, 0.2f * board.em());
    draw_quorums(board, outcome, cut_left(top, plan.bars_width));
    cut_left(top, 0.7f * board.em());
    draw_sum(board, outcome, cut_top(top, 0.42f * top.height));
    // A translation that would take more than two lines is left out.
    const std::string caption = caption_of_quorums(outcome);
    if (board.measure(caption, {.width = top.width, .is_bold = false}).y < 3 * board.em())
      draw_note(board, inside(top, Side::left, 0), caption, Align::left, top.width);
  } else {
    Box bars = cut_left(box, plan.bars_width);
    const Box caption = cut_bottom(bars, 0.18f * bars.height);
    draw_quorums(board, outcome, bars);
    draw_note(board, inside(caption, Side::right, 0.1f), caption_of_quorums(outcome));
    cut_left(box, 1.3f * board.em());
    draw_sum(board, outcome, cut_top(box, 0.26f * box.height));
  }
  draw_guarantees(board, outcome, box);
}

// The result of a request, beside its client. One from before a crash or a restart is gray.
struct Result {
  std::string words{};
  Color color = Color::idle;
};

void draw_result(Board& board, const Box& client, const Result& result) {
  if (result.color == Color::bad) {
    draw_stamp(board, right_of(client), result.words);
    return;
  }
  const float room = board.bounds().width - client.right() - board.em();
  const Type type{.color = board.theme().text_soft, .is_bold = result.color != Color::idle};
  draw_text(board, right_of(client), board.fitting({result.words, ""}, room, type), result.color,
            type);
}

Result result_of_write(const Outcome& outcome) {
  const auto& write = outcome.last_write;
  if (!write || !write->over) return {};
  const bool has_same_w = write->needed == outcome.quorum.w;
  if (!write->succeeded && has_same_w && !write->is_earlier) return {texts::failed, Color::bad};
  if (!write->succeeded) return {texts::failed_earlier};
  if (write->is_earlier) return {texts::succeeded_earlier};
  if (has_same_w) return {texts::acknowledged, Color::write};
  return {fill(texts::acknowledged_earlier, {{"needed", write->needed}}), Color::write};
}

Result result_of_read(const Outcome& outcome) {
  if (const std::size_t picked = outcome.journal.picked.size(); picked > 0)
    return {fill(texts::count_picked, {{"count", picked}, {"r", outcome.quorum.r}}), Color::read};
  if (outcome.read == Progress::rejected) return {texts::failed, Color::bad};
  const auto& read = outcome.last_read;
  if (!read || !read->over) return {};
  if (read->is_earlier) return {read->succeeded ? texts::read_earlier : texts::failed_earlier};
  if (!outcome.sale) return {texts::failed, Color::bad};
  if (outcome.sale->is_stale) return {texts::stale_stamp, Color::bad};
  if (outcome.sale->went_back()) return {texts::older_stamp, Color::bad};
  if (outcome.verdict == Verdict::unacknowledged && outcome.has_write_failed())
    return {texts::not_rolled_back, Color::write};
  return {fill(texts::consulted, {{"count", read->needed}}), Color::read};
}

std::string with_price(Text client, int version) {
  return fill(texts::tells, {{"fact", client}, {"value", price_of(version)}});
}

Box draw_writer(Board& board, const Outcome& outcome, const Box& area) {
  const auto& write = outcome.last_write;
  const Box client = draw_client(board, inside(area, Side::above, 0.1f),
                                 write ? with_price(texts::writer, write->version) : texts::writer);
  const Result result = result_of_write(outcome);
  draw_result(board, client, result);
  if (result.color == Color::bad) {
    draw_text(
        board, left_of(client),
        fill(texts::count_acks, {{"count", write->answered.size()}, {"needed", write->needed}}),
        Color::bad);
  }
  return client;
}

Box draw_reader(Board& board, const Outcome& outcome, const Box& area) {
  const std::optional<Sale>& sale = outcome.sale;
  const Box client = draw_client(board, inside(area, Side::below, 0.5f),
                                 sale ? with_price(texts::reader, sale->version) : texts::reader);
  draw_result(board, client, result_of_read(outcome));
  return client;
}

void draw_calculator(Board& board, const QuorumCalculator& model, const Outcome& outcome) {
  const CalculatorPlan& plan = board.pick(wide_calculator, narrow_calculator);
  const float em = board.em();
  Box area = board.bounds();
  draw_panel(board, outcome, plan,
             cut_bottom(area, board.stretch(plan.panel_height)).middle(area.width, 0.8f * em));
  const Box writer = draw_writer(board, outcome, area);
  const Box reader = draw_reader(board, outcome, area);
  draw_replicas(board, model, outcome,
                {.writer = writer.bottom_middle(),
                 .reader = reader.top_middle(),
                 .y = (writer.bottom() + reader.y) / 2 + plan.shelf_drop,
                 .radius = board.stretch(plan.radius)});
}

}  // namespace

void QuorumCalculatorView::draw(Canvas& canvas, const Box& area, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  cast::Board board{canvas, area, model};
  board.has_layout(Layout::calculator) ? draw_calculator(board, model, outcome)
                                       : draw_cafe(board, model, outcome);
}

}  // namespace microsims::quorum_sim
