// A tally for each recent term: a candidate, the nodes that voted for it, and an empty seat for each
// vote that it lacks.

#include <algorithm>

#include "leader_election/texts.hpp"
#include "leader_election/view/view.hpp"
#include "stage/model/words.hpp"

namespace microsims::election_scene {
namespace {

namespace texts = leader_election_texts;
using namespace cast;

struct PanelPlan {
  Box panel;
  Point card_size, card_step;
  std::size_t cards, cards_with_downtime;
  Placement term, outcome, voters;  // on a card
  float outcome_width, voters_width, voter_radius;
  Side downtime_side;
};
constexpr PanelPlan wide_panel{.panel = {782, 4, 212, 552},
                               .card_size = {212, 142},
                               .card_step = {0, 158},
                               .cards = 3,
                               .cards_with_downtime = 3,
                               .term = {.side = Side::above, .gap = 0.1f, .is_inside = true},
                               .outcome = {.side = Side::above, .gap = 1.4f, .is_inside = true},
                               .voters = {.gap = 0.3f, .is_inside = true},
                               .outcome_width = 190,
                               .voters_width = 200,
                               .voter_radius = 19,
                               .downtime_side = Side::above};
constexpr PanelPlan narrow_panel{.panel = {2, 342, 386, 60},
                                 .card_size = {190, 60},
                                 .card_step = {194, 0},
                                 .cards = 2,
                                 .cards_with_downtime = 1,
                                 .term = {.flush = Flush::start, .is_inside = true},
                                 .outcome = {.side = Side::above, .gap = 0, .is_inside = true},
                                 .voters = {.gap = 0.2f, .flush = Flush::end, .is_inside = true},
                                 .outcome_width = 184,
                                 .voters_width = 118,
                                 .voter_radius = 12,
                                 .downtime_side = Side::right};

void draw_tally(Board& board, const PanelPlan& plan, Point at, const Tally& tally) {
  const int filled = static_cast<int>(tally.voters.size()), count = filled + tally.missing;
  const std::string term = fill(texts::term_heading, {{"term", tally.votes.term}});
  const Box card = Box::around(at, plan.card_size.x, plan.card_size.y), inner = card.inset_by(3);
  draw_ground(board, card, board.em());
  board.text(plan.term(inner), term);
  draw_caption(board, plan.outcome(inner), tally.outcome, plan.outcome_width);

  const Box voters = board.box_at(plan.voters(inner), {plan.voters_width, 2 * plan.voter_radius});
  const float pitch = std::min(2.6f * plan.voter_radius, voters.width / static_cast<float>(count));
  const float radius = std::min(plan.voter_radius, 0.48f * pitch);
  const Seats seats = row(count, voters.center(), pitch);
  for (int i = filled; i < count; ++i)
    board.dashes(arc(seats[i], radius, 0, full_turn), board.theme().text_soft, 2, 3, 5);
  for (int i = 0; i < filled; ++i) {
    const NodeId voter = tally.voters[i];
    const bool has_won = voter == tally.votes.winner;
    const Color color = tally.votes.choices[voter] == voter ? Color::read : Color::good;
    const Box divider = Box::around(seats[i] - seats.step * 0.5f, 1.5f, 2.6f * radius);
    if (i > 0 && color == Color::read) board.box(divider, 0, {board.theme().text_soft});
    draw_server(board, {.at = seats[i],
                        .radius = radius,
                        .number = number_text(voter + 1),
                        .color = has_won ? Color::lead : color,
                        .has_crown = has_won,
                        .group = term});
  }
}

void draw_message_counts(Board& board, const PanelPlan& plan, const LeaderElection& model) {
  const Point center = Point{0, 0.8f * board.em()} + plan.panel.center();
  Box tile = Box::around(center - plan.card_step * 0.75f, 6.7f * board.em(), 2.9f * board.em());
  board.text(above(tile, 0.2f), texts::bully_title);
  for (const Metric& count : model.message_counts()) {
    draw_tile(board, tile,
              {.words = number_text(count.value.value_or(0)), .detail = std::string{count.label}});
    tile = moved(tile, plan.card_step * 0.5f);
  }
}

void draw_downtime(Board& board, const Box& box, const LeaderElection& model,
                   const Finding* finding) {
  if (finding && model.working_leader()) {
    const std::string words =
        fill(texts::finding, {{"node", node_name(static_cast<int>(finding->node))},
                              {"finding", finding->caption.words}});
    return draw_caption(board, box.center(), {words, finding->caption.tone}, box.width);
  }
  const Box title = draw_note(board, inside(box, Side::above, 0), texts::stat_downtime);
  draw_text(board, below(title, 0), ms_text(model.downtime_ms()),
            model.working_leader() ? Color::idle : Color::bad, {Size::heading});
}

}  // namespace

void draw_panel(Board& board, const LeaderElection& model, const Finding* finding) {
  const PanelPlan& plan = board.pick(wide_panel, narrow_panel);
  if (!model.is_raft()) return draw_message_counts(board, plan, model);
  const bool has_downtime = board.has_layout(Layout::with_logs);
  Point middle = plan.panel.center();
  if (has_downtime) {
    const Point size{plan.card_size.x, 3.2f * board.em()};
    const Box box = board.box_at(inside(plan.panel, plan.downtime_side, 0), size);
    draw_downtime(board, box, model, finding);
    middle = middle - outward(plan.downtime_side).scaled(size) * 0.5f;
  }
  const auto& terms = model.history().terms();
  std::size_t count = std::min(terms.size(), has_downtime ? plan.cards_with_downtime : plan.cards);
  while (count > 0 && board.shows(Part::new_terms_only) &&
         terms[terms.size() - count].term <= model.history().initial_term())
    --count;
  Point at = middle - plan.card_step * (static_cast<float>(count - 1) / 2);
  for (std::size_t i = terms.size() - count; i < terms.size(); ++i, at = at + plan.card_step)
    draw_tally(board, plan, at, tally_of(model, terms[i]));
}

}  // namespace microsims::election_scene
