// The story's scene: Dev writes a price, and his customers pay what their reads return.

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;

// The bottom of the board, which the quorums share with the receipts.
struct CheckoutPlan {
  float quorums_width, first_x, second_x = 0;
  float customer_height = 0;  // 0 leaves the customers out
  Size caption = Size::label;
  Placement stamp{Side::below, -1};
  float footer_ems = 1;
};

struct CafePlan {
  // Dev's ticket and the replicas, with customers below them and without.
  struct Office {
    float ticket_top, shelf_y, radius;
  } above_customers, alone;
  float ticket_width, dev_height, speech_width;
  float receipts_top, receipt_width;
  float quorums_top, caption_ems;
  CheckoutPlan one_receipt, two_receipts;
};
constexpr CafePlan wide_cafe{
    .above_customers = {.ticket_top = 4, .shelf_y = 256, .radius = 57},
    .alone = {.ticket_top = 58, .shelf_y = 364, .radius = 72},
    .ticket_width = 150,
    .dev_height = 96,
    .speech_width = 240,
    .receipts_top = 426,
    .receipt_width = 144,
    .quorums_top = 402,
    .caption_ems = 1.7f,
    .one_receipt = {.quorums_width = 470,
                    .first_x = 760,
                    .customer_height = 142,
                    .caption = Size::subhead,
                    .stamp = {Side::left, -1.3f, Flush::end},
                    .footer_ems = 0.4f},
    .two_receipts = {
        .quorums_width = 479, .first_x = 588, .second_x = 826, .customer_height = 142}};
constexpr CafePlan narrow_cafe{
    .above_customers = {.ticket_top = 4, .shelf_y = 163, .radius = 31},
    .alone = {.ticket_top = 69, .shelf_y = 260, .radius = 34},
    .ticket_width = 92,
    .dev_height = 64,
    .speech_width = 76,
    .receipts_top = 282,
    .receipt_width = 88,
    .quorums_top = 270,
    .caption_ems = 2.7f,
    .one_receipt = {.quorums_width = 218, .first_x = 284, .customer_height = 104},
    .two_receipts = {.quorums_width = 155, .first_x = 222, .second_x = 334}};

// How far Dev's write has come, beside his ticket.
void draw_progress(Board& board, const Outcome& outcome, const Box& ticket) {
  const auto& write = outcome.last_write;
  const bool is_saved = outcome.write == Progress::succeeded;
  const float em = board.em();
  const float room = board.bounds().width - ticket.right() - 1.3f * em;
  const bool has_room = board.fits(texts::acknowledged, room);
  const int needed = write ? write->needed : outcome.quorum.w;
  Text state = outcome.write == Progress::waiting ? texts::waiting : Text{};
  Text count = has_room ? texts::count_acknowledged : texts::count_only;
  if (is_saved) {
    state = has_room ? texts::acknowledged : Text{};
    count = needed == outcome.quorum.w ? texts::by_replicas : texts::with_earlier_w;
  }
  const Anchor corner = right_of(ticket, 0.9f, Flush::start);
  const Box headline = outcome.has_write_failed() ? draw_stamp(board, corner, texts::failed)
                                                  : board.text(corner + Point{0, 0.5f * em}, state);
  draw_note(board, below(headline, 0.1f, Flush::start),
            fill(count, {{"count", write ? write->answered.size() : 0},
                         {"needed", needed},
                         {"n", outcome.quorum.n}}),
            Align::left, room);
  if (is_saved)
    draw_badge(board, Icon::check, {ticket.right(), ticket.bottom() - 0.8f * em}, 0.7f * em,
               Color::good);
}

Text complaint_of_dev(const Outcome& outcome) {
  if (!outcome.sale) return {};
  if (outcome.sale->is_stale) return texts::dev_changed;
  return outcome.has_write_failed() ? texts::dev_failed : Text{};
}

Mood mood_of_dev(const Outcome& outcome) {
  if (outcome.has_write_failed() || !complaint_of_dev(outcome).empty()) return Mood::wronged;
  return outcome.write == Progress::waiting ? Mood::waiting : Mood::calm;
}

// Dev and the price that he writes. Returns the bounds of his ticket.
Box draw_office(Board& board, const Outcome& outcome, const CafePlan& plan, float top) {
  const auto& write = outcome.last_write;
  const int next = outcome.latest_version + 1;
  const std::string price = price_of(write ? write->version : next);
  const Box ticket = draw_paper(board, {.kind = Paper::Kind::ticket,
                                        .top = {board.bounds().center().x, top},
                                        .width = plan.ticket_width,
                                        .title = texts::new_price,
                                        .value = price,
                                        .color = Color::write});
  draw_progress(board, outcome, ticket);

  const Text complaint = complaint_of_dev(outcome);
  const Chip send{fill(texts::write_price, {{"price", price_of(next)}}),
                  {{"simulate-write", {}}},
                  Color::write};
  const bool can_send = complaint.empty() && !outcome.is_busy;
  const DrawnPerson dev = draw_person(
      board, {.who = Who::dev,
              .feet = {ticket.x - 0.43f * plan.dev_height, top + plan.dev_height},
              .height = plan.dev_height,
              .mood = mood_of_dev(outcome),
              .is_bust = true,
              .chips = {can_send ? std::vector{send} : std::vector<Chip>{}, Side::left}});
  if (!complaint.empty()) {
    draw_bubble(board, left_of(dev.bounds, 0.8f, Flush::end), fill(complaint, {{"price", price}}),
                {dev.bounds.x - 0.1f * board.em(), dev.mouth.y}, plan.speech_width);
  }
  return ticket;
}

// How a receipt and its customer look.
struct Receipt {
  Color color = Color::idle;
  Text stamp{};
  Mood mood = Mood::calm;
};

Receipt receipt_for(const Sale* sale, const Outcome& outcome) {
  if (!sale && outcome.has_read_failed()) return {Color::idle, texts::failed, Mood::wronged};
  if (!sale) return {};
  if (sale->is_stale) return {Color::bad, texts::stale_stamp, Mood::pleased};
  if (sale->went_back()) return {Color::bad, texts::older_stamp, Mood::pleased};
  return {Color::read, {}, Mood::pleased};
}

// A customer and their receipt, which is blank until `sale` has happened.
void draw_checkout(Board& board, const Outcome& outcome, const CafePlan& plan,
                   const CheckoutPlan& checkout, float x, const Sale* sale) {
  const std::size_t customer = (sale ? sale->customer : outcome.journal.customers) % 3;
  const Receipt look = receipt_for(sale, outcome);
  const Box receipt = draw_paper(
      board, {.top = {x, plan.receipts_top},
              .width = plan.receipt_width,
              .title = fill(sale ? texts::paid : texts::pays, {{"name", customer_name(customer)}}),
              .value = sale ? price_of(sale->version) : "?",
              .color = look.color,
              .footer = checkout.footer_ems * board.em()});
  if (!look.stamp.empty()) draw_stamp(board, checkout.stamp(receipt), look.stamp);
  if (!sale && !outcome.journal.picked.empty()) {
    draw_tag(board, below(receipt, -0.6f),
             fill(texts::count_picked,
                  {{"count", outcome.journal.picked.size()}, {"r", outcome.quorum.r}}),
             Color::read);
  }

  if (checkout.customer_height == 0) return;
  draw_person(board, {.who = static_cast<Who>(customer),
                      .feet = {x + plan.receipt_width / 2 + 0.325f * checkout.customer_height,
                               plan.receipts_top + 6 * board.em()},
                      .height = checkout.customer_height,
                      .mood = look.mood,
                      .faces_left = true});
}

// The receipts. Returns the x of the one that the next read is for, or the last read was.
float draw_checkouts(Board& board, const Outcome& outcome, const CafePlan& plan,
                     const CheckoutPlan& checkout) {
  if (!board.shows(Part::two_receipts)) {
    draw_checkout(board, outcome, plan, checkout, checkout.first_x,
                  outcome.sale ? &*outcome.sale : nullptr);
    return checkout.first_x;
  }
  // The last two receipts stay until the next read begins.
  const std::vector<Sale>& sales = outcome.journal.sales;
  const bool is_reading = !outcome.sale && (!outcome.journal.picked.empty() || outcome.last_read);
  const std::size_t current = sales.size() - (is_reading || sales.empty() ? 0 : 1);
  const std::size_t second = std::max<std::size_t>(current, 1);
  const auto sale = [&](std::size_t i) { return i < sales.size() ? &sales[i] : nullptr; };
  draw_checkout(board, outcome, plan, checkout, checkout.first_x, sale(second - 1));
  if (!sales.empty())
    draw_checkout(board, outcome, plan, checkout, checkout.second_x, sale(second));
  return current == 0 ? checkout.first_x : checkout.second_x;
}

// W, N and R, and what they guarantee.
void draw_rule(Board& board, const Outcome& outcome, const CafePlan& plan,
               const CheckoutPlan& checkout) {
  Box area{0.4f * board.em(), plan.quorums_top, checkout.quorums_width,
           board.bounds().height - plan.quorums_top};
  const Box caption = cut_bottom(area, plan.caption_ems * board.em());
  draw_quorums(board, outcome, area);
  if (!board.shows(Part::bars)) return;

  const distributed::Quorum& quorum = outcome.quorum;
  const auto& write = outcome.last_write;
  const bool is_unfinished = write && !write->succeeded;
  const Color color = is_unfinished ? Color::write : verdict_color(outcome);
  std::string words = fill(quorum.consistent() ? texts::least_overlap : texts::no_overlap,
                           {{"sum", quorum.w + quorum.r}});
  if (is_unfinished) words = texts::no_write_quorum.view();
  if (board.shows(Part::guarantee)) words = guarantee_text(quorum);
  draw_text(board, inside(caption, Side::below, 0.2f, Flush::start), words, color,
            {checkout.caption});
}

}  // namespace

void draw_cafe(Board& board, const QuorumCalculator& model, const Outcome& outcome) {
  const CafePlan& plan = board.pick(wide_cafe, narrow_cafe);
  const CheckoutPlan& checkout =
      board.shows(Part::two_receipts) ? plan.two_receipts : plan.one_receipt;
  const bool has_customers = board.has_layout(Layout::cafe);
  const CafePlan::Office& office = has_customers ? plan.above_customers : plan.alone;
  if (board.shows(Part::bars) || board.shows(Part::steppers))
    draw_rule(board, outcome, plan, checkout);
  const Point reader =
      has_customers ? Point{draw_checkouts(board, outcome, plan, checkout), plan.receipts_top - 2}
                    : Point{board.bounds().bottom_middle()};
  const Box ticket = draw_office(board, outcome, plan, office.ticket_top);
  draw_replicas(board, model, outcome,
                {.writer = ticket.bottom_middle(),
                 .reader = reader,
                 .y = office.shelf_y,
                 .radius = office.radius});
}

}  // namespace microsims::quorum_sim
