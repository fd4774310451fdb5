// The story's scene: Dev writes a price, and his customers pay what their reads return.

#include <algorithm>
#include <optional>

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;

// Dev's ticket and the replicas.
struct OfficePlan {
  float ticket_top, shelf_y, radius;
  int fewest_seats = 5;
  std::optional<Side> deliver_side{};
};

// The bottom of the board, which the quorums share with the receipts.
struct CheckoutPlan {
  float quorums_width = 0;
  float receipts_top, first_x, second_x = 0;
  float customer_height = 0;  // 0 leaves the customers out
  Size caption = Size::label;
  Placement stamp{Side::below, -1};
  float footer_ems = 1;
};

struct LayoutPlan {
  OfficePlan office;
  std::optional<CheckoutPlan> checkout{};
};

struct CafePlan {
  float ticket_width, dev_height, speech_width;
  float receipt_width;
  float quorums_top, caption_ems;
  LayoutPlan office, cafe, design, two_customers;
};
constexpr OfficePlan wide_office{.ticket_top = 4, .shelf_y = 256, .radius = 57};
constexpr CafePlan wide_cafe{
    .ticket_width = 150,
    .dev_height = 96,
    .speech_width = 240,
    .receipt_width = 144,
    .quorums_top = 402,
    .caption_ems = 1.7f,
    .office = {{.ticket_top = 40, .shelf_y = 384, .radius = 72, .deliver_side = Side::above}},
    .cafe = {wide_office, CheckoutPlan{.quorums_width = 470,
                                       .receipts_top = 426,
                                       .first_x = 760,
                                       .customer_height = 142,
                                       .caption = Size::subhead,
                                       .stamp = {Side::left, -1.3f, Flush::end},
                                       .footer_ems = 0.4f}},
    .design = {wide_office, CheckoutPlan{.quorums_width = 640,
                                         .receipts_top = 420,
                                         .first_x = 800,
                                         .customer_height = 142,
                                         .caption = Size::subhead}},
    .two_customers = {
        {.ticket_top = 4,
         .shelf_y = 252,
         .radius = 62,
         .fewest_seats = 3,
         .deliver_side = Side::right},
        CheckoutPlan{
            .receipts_top = 424, .first_x = 290, .second_x = 740, .customer_height = 136}}};
constexpr OfficePlan narrow_office{.ticket_top = 4, .shelf_y = 163, .radius = 31};
constexpr CafePlan narrow_cafe{
    .ticket_width = 92,
    .dev_height = 64,
    .speech_width = 76,
    .receipt_width = 88,
    .quorums_top = 270,
    .caption_ems = 2.7f,
    .office = {{.ticket_top = 55, .shelf_y = 275, .radius = 34, .deliver_side = Side::above}},
    .cafe = {narrow_office, CheckoutPlan{.quorums_width = 218,
                                         .receipts_top = 282,
                                         .first_x = 284,
                                         .customer_height = 104}},
    .design = {{.ticket_top = 4, .shelf_y = 183, .radius = 31},
               CheckoutPlan{.quorums_width = 280, .receipts_top = 282, .first_x = 340}},
    .two_customers = {{.ticket_top = 4,
                       .shelf_y = 204,
                       .radius = 33,
                       .fewest_seats = 3,
                       .deliver_side = Side::above},
                      CheckoutPlan{.receipts_top = 314, .first_x = 140, .second_x = 338}}};

const LayoutPlan& layout_in(const Board& board, const CafePlan& plan) {
  if (board.has_layout(Layout::office)) return plan.office;
  if (board.has_layout(Layout::design)) return plan.design;
  return board.has_layout(Layout::two_customers) ? plan.two_customers : plan.cafe;
}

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

// Whether a design has served a fresh read despite its crashes, and fewer replicas could have too.
bool is_oversized(const Board& board, const Outcome& outcome) {
  return board.has_layout(Layout::design) && outcome.sale && !outcome.sale->is_stale &&
         outcome.has_needless_replicas();
}

Text complaint_of_dev(const Board& board, const Outcome& outcome) {
  if (!outcome.sale) return {};
  if (outcome.sale->is_stale) return texts::dev_changed;
  if (is_oversized(board, outcome)) return texts::dev_overpays;
  return outcome.has_write_failed() ? texts::dev_failed : Text{};
}

Mood mood_of_dev(const Outcome& outcome, Text complaint) {
  if (outcome.has_write_failed() || !complaint.empty()) return Mood::wronged;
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

  const Text complaint = complaint_of_dev(board, outcome);
  const Chip send{fill(texts::write_price, {{"price", price_of(next)}}),
                  {{"simulate-write", {}}},
                  Color::write};
  const bool can_send = complaint.empty() && !outcome.is_busy;
  const DrawnPerson dev = draw_person(
      board, {.who = Who::dev,
              .feet = {ticket.x - 0.43f * plan.dev_height, top + plan.dev_height},
              .height = plan.dev_height,
              .mood = mood_of_dev(outcome, complaint),
              .is_bust = true,
              .chips = {can_send ? std::vector{send} : std::vector<Chip>{}, Side::left}});
  if (!complaint.empty()) {
    draw_bubble(board, left_of(dev.bounds, 0.8f, Flush::end),
                fill(complaint, {{"price", price}, {"n", outcome.quorum.n}}),
                {dev.bounds.x - 0.1f * board.em(), dev.mouth.y}, plan.speech_width);
  }
  return ticket;
}

// How a receipt and its customer look.
struct Receipt {
  Color color = Color::idle;
  Text stamp{};
  Mood mood = Mood::calm;
  bool is_aimed_at = false;
};

Receipt receipt_for(const Sale* sale, const Outcome& outcome, bool aims_at_older_price) {
  if (!sale && outcome.has_read_failed()) return {Color::idle, texts::failed, Mood::wronged};
  if (!sale) return {};
  if (!sale->is_stale && !sale->went_back()) return {Color::read, {}, Mood::pleased};
  const Text stamp = sale->is_stale ? texts::stale_stamp : texts::older_stamp;
  // A red stamp's cross would contradict the aim's check mark.
  const bool is_aimed_at = aims_at_older_price && sale->went_back();
  return {is_aimed_at ? Color::read : Color::bad, stamp, Mood::pleased, is_aimed_at};
}

// A customer's turn at the checkout. Their receipt is blank until `sale` has happened.
struct Turn {
  std::size_t customer;
  const Sale* sale = nullptr;
};

// The price that each of the first two customers is meant to pay: the new one, and then the old one.
void draw_aim(Board& board, const Outcome& outcome, const Turn& turn, const Box& receipt) {
  if (turn.customer > 1) return;
  const int version = turn.customer == 0 ? 2 : 1;
  const bool is_out_of_reach = !turn.sale && version == 1 && outcome.write == Progress::succeeded;
  Color color = is_out_of_reach ? Color::bad : Color::idle;
  if (turn.sale) color = turn.sale->version == version ? Color::good : Color::bad;
  const Box tag =
      draw_tag(board, left_of(receipt), fill(texts::aim, {{"price", price_of(version)}}), color,
               board.pick(0.f, 4.6f * board.em()));
  if (color != Color::idle)
    draw_badge(board, verdict_icon(color), above(tag, -0.2f), 0.7f * board.em(), color);
  if (is_out_of_reach && !outcome.last_read) {
    draw_label(board, above(receipt, 0.1f, Flush::end),
               fill(texts::every_read_finds, {{"price", price_of(outcome.latest_version)}}),
               Color::bad);
  }
}

void draw_checkout(Board& board, const Outcome& outcome, const CafePlan& plan,
                   const CheckoutPlan& checkout, float x, const Turn& turn) {
  const Sale* sale = turn.sale;
  const Receipt look = receipt_for(sale, outcome, board.has_layout(Layout::two_customers));
  const Box receipt = draw_paper(board, {.top = {x, checkout.receipts_top},
                                         .width = plan.receipt_width,
                                         .title = fill(sale ? texts::paid : texts::pays,
                                                       {{"name", customer_name(turn.customer)}}),
                                         .value = sale ? price_of(sale->version) : "?",
                                         .color = look.color,
                                         .footer = checkout.footer_ems * board.em()});
  if (look.is_aimed_at) {
    draw_tag(board, checkout.stamp(receipt), look.stamp, look.color);
  } else if (!look.stamp.empty()) {
    draw_stamp(board, checkout.stamp(receipt), look.stamp);
  }
  const bool is_next = turn.customer == outcome.journal.customers;
  if (is_next && !outcome.journal.picked.empty()) {
    draw_tag(board, below(receipt, -0.6f),
             fill(texts::count_picked,
                  {{"count", outcome.journal.picked.size()}, {"r", outcome.quorum.r}}),
             Color::read);
  }
  if (board.has_layout(Layout::two_customers)) draw_aim(board, outcome, turn, receipt);

  if (checkout.customer_height == 0) return;
  draw_person(board, {.who = static_cast<Who>(turn.customer % 3),
                      .feet = {x + plan.receipt_width / 2 + 0.325f * checkout.customer_height,
                               checkout.receipts_top + 6 * board.em()},
                      .height = checkout.customer_height,
                      .mood = look.mood,
                      .faces_left = true});
}

// The receipts. Returns the x of the one that the next read is for, or the last read was.
float draw_checkouts(Board& board, const Outcome& outcome, const CafePlan& plan,
                     const CheckoutPlan& checkout) {
  const std::size_t next_customer = outcome.journal.customers;
  if (!board.has_layout(Layout::two_customers)) {
    draw_checkout(
        board, outcome, plan, checkout, checkout.first_x,
        outcome.sale ? Turn{outcome.sale->customer, &*outcome.sale} : Turn{next_customer});
    return checkout.first_x;
  }
  // The last two receipts stay until the next read begins.
  const std::vector<Sale>& sales = outcome.journal.sales;
  const bool is_reading = !outcome.sale && (!outcome.journal.picked.empty() || outcome.last_read);
  const std::size_t current = sales.size() - (is_reading || sales.empty() ? 0 : 1);
  const std::size_t second = std::max<std::size_t>(current, 1);
  const auto turn = [&](std::size_t i) {
    return i < sales.size() ? Turn{sales[i].customer, &sales[i]}
                            : Turn{next_customer + i - sales.size()};
  };
  draw_checkout(board, outcome, plan, checkout, checkout.first_x, turn(second - 1));
  draw_checkout(board, outcome, plan, checkout, checkout.second_x, turn(second));
  return current == 0 ? checkout.first_x : checkout.second_x;
}

struct Caption {
  std::string words{};
  Color color = Color::bad;
  bool is_legend = false;  // it follows one of the bars' circles
};

Caption caption_of_overlap(const Outcome& outcome) {
  const distributed::Quorum& quorum = outcome.quorum;
  return {fill(quorum.consistent() ? texts::least_overlap : texts::no_overlap,
               {{"sum", quorum.w + quorum.r}}),
          verdict_color(outcome)};
}

// What the test of a design has shown or, until then, how to read its bars.
Caption caption_of_design(const Board& board, const Outcome& outcome) {
  if (outcome.has_write_failed())
    return {fill(texts::short_for_write, {{"up", outcome.up}, {"w", outcome.quorum.w}})};
  if (outcome.has_read_failed())
    return {fill(texts::short_for_read, {{"up", outcome.up}, {"r", outcome.quorum.r}})};
  if (is_oversized(board, outcome)) return {texts::fewer_would_do};
  return outcome.sale ? caption_of_overlap(outcome)
                      : Caption{texts::spare_legend, Color::idle, true};
}

Caption caption_of_rule(const Board& board, const Outcome& outcome) {
  if (board.has_layout(Layout::design)) return caption_of_design(board, outcome);
  if (board.shows(Part::guarantee)) return {guarantee_text(outcome.quorum), verdict_color(outcome)};
  const auto& write = outcome.last_write;
  if (write && !write->succeeded) return {texts::no_write_quorum, Color::write};
  return caption_of_overlap(outcome);
}

// W, N and R, and what they guarantee.
void draw_rule(Board& board, const Outcome& outcome, const CafePlan& plan,
               const CheckoutPlan& checkout) {
  Box area{0.4f * board.em(), plan.quorums_top, checkout.quorums_width,
           board.bounds().height - plan.quorums_top};
  Box footer = cut_bottom(area, plan.caption_ems * board.em());
  draw_quorums(board, outcome, area);
  const Caption caption = caption_of_rule(board, outcome);
  const float radius = 0.45f * board.em(checkout.caption);
  const Box margin = cut_left(footer, caption.is_legend ? 3 * radius : 0);
  const Box words = draw_text(board, inside(footer, Side::below, 0.2f, Flush::start), caption.words,
                              caption.color,
                              {.size = checkout.caption,
                               .color = board.theme().text_soft,
                               .is_bold = caption.color != Color::idle});
  if (caption.is_legend)
    board.disc({margin.x + radius, words.center().y}, radius, {0, board.theme().rail, 2});
}

// The rule in a corner, for a scene without bars.
void draw_formula(Board& board, const Outcome& outcome) {
  const auto [n, w, r] = outcome.quorum;
  const char* sign = outcome.quorum.consistent() ? " > " : " ≤ ";
  const Box rule = draw_text(
      board, inside(board.bounds().inset_by(board.pick(20.f, 6.f)), Side::above, 0, Flush::start),
      phrase({"W + R", sign, "N"}), verdict_color(outcome),
      {board.pick(Size::heading, Size::label)});
  draw_note(board, below(rule, 0.1f), phrase({w, " + ", r, sign, n}));
}

}  // namespace

void draw_cafe(Board& board, const QuorumCalculator& model, const Outcome& outcome) {
  const CafePlan& plan = board.pick(wide_cafe, narrow_cafe);
  const auto& [office, checkout] = layout_in(board, plan);
  Point reader = board.bounds().bottom_middle();
  if (checkout) {
    if (board.shows(Part::bars)) draw_rule(board, outcome, plan, *checkout);
    reader = {draw_checkouts(board, outcome, plan, *checkout), checkout->receipts_top - 2};
  }
  if (board.has_layout(Layout::two_customers)) draw_formula(board, outcome);
  const Box ticket = draw_office(board, outcome, plan, office.ticket_top);
  draw_replicas(board, model, outcome,
                {.writer = ticket.bottom_middle(),
                 .reader = reader,
                 .y = office.shelf_y,
                 .radius = office.radius,
                 .fewest_seats = office.fewest_seats,
                 .deliver_side = office.deliver_side});
}

}  // namespace microsims::quorum_sim
