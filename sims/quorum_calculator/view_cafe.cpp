// The story's scene: Dev writes a price, and his customers pay what their reads return.

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view_parts.hpp"

namespace microsims::quorum_scene {
namespace {

using namespace cast;
namespace texts = quorum_calculator_texts;

struct CafePlan {
  // Dev's ticket and the replicas, with customers below them and without.
  struct Office {
    float ticket_top, shelf_y, radius;
  } above_customers, alone;
  float ticket_width, dev_height, speech_width;
  float receipts_top, receipt_width;
  float only_receipt_x, first_receipt_x, second_receipt_x;
  float customer_height;
  float quorums_top, quorums_width;
  bool is_roomy;  // with a single receipt, the caption is larger and a stamp goes on the side
};
constexpr CafePlan wide_cafe{.above_customers = {.ticket_top = 4, .shelf_y = 256, .radius = 57},
                             .alone = {.ticket_top = 58, .shelf_y = 364, .radius = 72},
                             .ticket_width = 150,
                             .dev_height = 96,
                             .speech_width = 240,
                             .receipts_top = 426,
                             .receipt_width = 144,
                             .only_receipt_x = 760,
                             .first_receipt_x = 588,
                             .second_receipt_x = 826,
                             .customer_height = 142,
                             .quorums_top = 402,
                             .quorums_width = 470,
                             .is_roomy = true};
constexpr CafePlan narrow_cafe{.above_customers = {.ticket_top = 4, .shelf_y = 163, .radius = 31},
                               .alone = {.ticket_top = 69, .shelf_y = 260, .radius = 34},
                               .ticket_width = 92,
                               .dev_height = 64,
                               .speech_width = 76,
                               .receipts_top = 282,
                               .receipt_width = 88,
                               .only_receipt_x = 284,
                               .first_receipt_x = 222,
                               .second_receipt_x = 334,
                               .customer_height = 104,
                               .quorums_top = 270,
                               .quorums_width = 218,
                               .is_roomy = false};

// How far Dev's write has come, beside his ticket.
void draw_progress(Board& board, const QuorumCalculator& model, const Box& ticket) {
  const auto& write = model.store().last_write();
  const bool has_failed = model.has_failed(true),
             is_saved = write && write->succeeded && !has_failed;
  const float em = board.em(), room = board.bounds().width - ticket.right() - 1.3f * em;
  const bool has_room = board.fits(texts::acknowledged, room);
  const Text state = !write      ? Text{}
                     : !is_saved ? texts::waiting
                     : has_room  ? texts::acknowledged
                                 : Text{};
  const Anchor corner = right_of(ticket, 0.9f, Flush::start);
  const Box headline = has_failed ? draw_stamp(board, corner, texts::failed)
                                  : board.text(corner + Point{0, 0.5f * em}, state);
  const int needed = write ? write->needed : model.quorum().w;
  const Text count = !is_saved ? (has_room ? texts::count_acknowledged : texts::count_only)
                     : needed == model.quorum().w ? texts::by_replicas
                                                  : texts::with_earlier_w;
  draw_note(board, below(headline, 0.1f, Flush::start),
            fill(count, {{"count", write ? write->answered.size() : 0},
                         {"needed", needed},
                         {"n", model.quorum().n}}),
            Align::left, room);
  if (is_saved)
    draw_badge(board, Icon::check, {ticket.right(), ticket.bottom() - 0.8f * em}, 0.7f * em,
               Color::good);
}

// Dev and the price that he writes. Returns the bounds of his ticket.
Box draw_office(Board& board, const QuorumCalculator& model, const CafePlan& plan, float top) {
  const auto& write = model.store().last_write();
  const int next = model.store().latest() + 1;
  const std::string price = price_of(write ? write->version : next);
  const Box ticket = draw_paper(board, {.kind = Paper::Kind::ticket,
                                        .top = {board.bounds().center().x, top},
                                        .width = plan.ticket_width,
                                        .title = texts::new_price,
                                        .value = price,
                                        .color = Color::write});
  draw_progress(board, model, ticket);

  const Sale* sale = model.current_sale();
  const bool has_failed = model.has_failed(true);
  const Text complaint = !sale            ? Text{}
                         : sale->is_stale ? texts::dev_raised
                         : has_failed     ? texts::dev_failed
                                          : Text{};
  const Chip send{fill(texts::write_price, {{"price", price_of(next)}}),
                  {{"simulate-write", {}}},
                  Color::write};
  const bool can_send = complaint.empty() && !model.store().busy();
  const DrawnPerson dev = draw_person(
      board, {.who = Who::dev,
              .feet = {ticket.x - 0.43f * plan.dev_height, top + plan.dev_height},
              .height = plan.dev_height,
              .mood = has_failed || !complaint.empty() ? Mood::wronged
                      : write && !write->succeeded     ? Mood::waiting
                                                       : Mood::calm,
              .is_bust = true,
              .chips = {can_send ? std::vector{send} : std::vector<Chip>{}, Side::left}});
  if (!complaint.empty()) {
    draw_bubble(board, left_of(dev.bounds, 0.8f, Flush::end), fill(complaint, {{"price", price}}),
                {dev.bounds.x - 0.1f * board.em(), dev.mouth.y}, plan.speech_width);
  }
  return ticket;
}

void draw_coffee(Board& board, Point at, float scale) {
  const Pen::Scope placed = board.place(at, scale);
  board.path("M-12 -26L12 -26L9 4L-9 4Z", {white, ink, 1.6f});
  board.path("M-11 -17L11 -17L10 -5L-10 -5Z", {rgb(0xb48d62)});
  board.box({-14, -32, 28, 7}, 3, {rgb(0x54413f)});
}

// A customer and their receipt, which is blank until `sale` has happened.
void draw_checkout(Board& board, const QuorumCalculator& model, const CafePlan& plan, float x,
                   const Sale* sale) {
  const std::size_t customer = (sale ? sale->customer : model.customers()) % 3;
  const bool has_two = board.shows(Part::two_receipts), stamps_beside = plan.is_roomy && !has_two;
  const bool is_wrong = sale && (sale->is_stale || sale->went_back);
  const Box receipt = draw_paper(
      board, {.top = {x, plan.receipts_top},
              .width = plan.receipt_width,
              .title = fill(sale ? texts::paid : texts::pays, {{"name", customer_name(customer)}}),
              .value = sale ? price_of(sale->version) : "?",
              .color = is_wrong ? Color::bad
                       : sale   ? Color::read
                                : Color::idle,
              .footer = stamps_beside ? 0.4f * board.em() : board.em()});
  const Text verdict = !sale            ? (model.has_failed(false) ? texts::failed : Text{})
                       : sale->is_stale ? texts::stale_stamp
                       : is_wrong       ? texts::older_stamp
                                        : Text{};
  if (!verdict.empty()) {
    draw_stamp(board, stamps_beside ? left_of(receipt, -1.3f, Flush::end) : below(receipt, -1),
               verdict);
  }
  if (!sale && !model.picked().empty()) {
    draw_tag(board, below(receipt, -0.6f),
             fill(texts::count_picked, {{"count", model.picked().size()}, {"r", model.quorum().r}}),
             Color::read);
  }

  if (has_two && !plan.is_roomy) return;
  const DrawnPerson person =
      draw_person(board, {.who = static_cast<Who>(customer),
                          .feet = {x + plan.receipt_width / 2 + 0.325f * plan.customer_height,
                                   plan.receipts_top + 6 * board.em()},
                          .height = plan.customer_height,
                          .mood = sale                      ? Mood::pleased
                                  : model.has_failed(false) ? Mood::wronged
                                                            : Mood::calm,
                          .faces_left = true});
  if (sale) draw_coffee(board, person.hand, plan.customer_height / 230);
}

// The receipts. Returns the x of the one that the next read is for, or the last read was.
float draw_checkouts(Board& board, const QuorumCalculator& model, const CafePlan& plan) {
  if (!board.shows(Part::two_receipts)) {
    draw_checkout(board, model, plan, plan.only_receipt_x, model.current_sale());
    return plan.only_receipt_x;
  }
  // Each customer steps up once the one before has paid, and the last two are shown.
  const std::vector<Sale>& sales = model.sales();
  const std::size_t current = sales.size() - (model.current_sale() ? 1 : 0);
  const std::size_t second = std::max<std::size_t>(current, 1);
  const auto sale = [&](std::size_t i) { return i < sales.size() ? &sales[i] : nullptr; };
  draw_checkout(board, model, plan, plan.first_receipt_x, sale(second - 1));
  if (!sales.empty()) draw_checkout(board, model, plan, plan.second_receipt_x, sale(second));
  return current == 0 ? plan.first_receipt_x : plan.second_receipt_x;
}

// W, N and R, and what they guarantee.
void draw_rule(Board& board, const QuorumCalculator& model, const CafePlan& plan) {
  const float em = board.em(), left = 0.4f * em;
  const bool has_two = board.shows(Part::two_receipts);
  Box area{left, plan.quorums_top,
           has_two ? plan.first_receipt_x - 0.7f * plan.receipt_width - left : plan.quorums_width,
           board.bounds().height - plan.quorums_top};
  const Box caption = cut_bottom(area, plan.is_roomy ? 1.7f * em : 2.7f * em);
  draw_quorums(board, model, area, board.shows(Part::bars));
  if (!board.shows(Part::bars)) return;

  const auto& [n, w, r] = model.quorum();
  const auto& write = model.store().last_write();
  const bool is_unfinished = write && !write->succeeded;
  const Color color = is_unfinished ? Color::write : verdict_color(model);
  const std::string words =
      board.shows(Part::guarantee)
          ? QuorumCalculator::label_for(find_metric(model.metrics(), "consistent"))
      : is_unfinished
          ? texts::no_write_quorum
          : fill(w + r > n ? texts::least_overlap : texts::no_overlap, {{"sum", w + r}});
  draw_text(board, inside(caption, Side::below, 0.2f, Flush::start), words, color,
            {plan.is_roomy && !has_two ? Size::subhead : Size::label});
}

}  // namespace

void draw_cafe(Board& board, const QuorumCalculator& model) {
  const CafePlan& plan = board.pick(wide_cafe, narrow_cafe);
  const bool has_customers = board.has_layout(Layout::cafe);
  const CafePlan::Office& office = has_customers ? plan.above_customers : plan.alone;
  if (board.shows(Part::bars) || board.shows(Part::steppers)) draw_rule(board, model, plan);
  const Point reader = has_customers
                           ? Point{draw_checkouts(board, model, plan), plan.receipts_top - 2}
                           : Point{board.bounds().bottom_middle()};
  const Box ticket = draw_office(board, model, plan, office.ticket_top);
  draw_replicas(board, model,
                {.writer = ticket.bottom_middle(),
                 .reader = reader,
                 .y = office.shelf_y,
                 .radius = office.radius});
}

}  // namespace microsims::quorum_scene
