// A tally for each recent term: a candidate, the nodes that voted for it, and an empty seat for each
// vote that it lacks.

#include <algorithm>

#include "leader_election/texts.hpp"
#include "leader_election/view.hpp"
#include "stage/model/words.hpp"

namespace microsims::election_scene {
namespace {

namespace texts = leader_election_texts;
using namespace cast;

// The points are measured from the middle of the card.
struct TallyPlan {
  Point size, step, term, outcome, seats;
  float seats_width, radius;
};
constexpr TallyPlan wide_tally{{212, 142}, {0, 158}, {0, -52}, {0, -16}, {0, 43}, 200, 19},
    narrow_tally{{190, 60}, {194, 0}, {-62, 13}, {0, -19}, {32, 12}, 122, 12};

struct Ballot {
  NodeId voter, candidate;
};

// The winner, or else each candidate, followed by its voters. While a candidate is still running, only
// the votes that have reached it count.
std::vector<Ballot> ballots_of(const LeaderElection& model, const TermVotes& votes) {
  const auto& raft = model.nodes().raft();
  std::vector<Ballot> ballots;
  for (const NodeId candidate : votes.candidates()) {
    if (votes.winner && candidate != votes.winner) continue;
    const bool is_running = model.votes(candidate) > 0 && !model.only_asks(candidate) &&
                            raft.term(candidate) == votes.term;
    ballots.push_back({candidate, candidate});
    for (NodeId voter = 0; voter < votes.choices.size(); ++voter) {
      if (voter != candidate && votes.choices[voter] == candidate &&
          (!is_running || raft.backers(candidate).has(voter)))
        ballots.push_back({voter, candidate});
    }
  }
  return ballots;
}

Caption outcome_of(const TermVotes& votes, int received, int missing) {
  using Outcome = TermVotes::Outcome;
  if (votes.winner) return {fill(texts::outcome_won, {{"count", received}}), Tone::good};
  if (votes.outcome != Outcome::voting)
    return {votes.outcome == Outcome::split ? texts::outcome_split : texts::outcome_failed,
            Tone::bad};
  if (missing == 0) return {texts::outcome_voting};
  return {fill(texts::outcome_needs, {{"count", missing}})};
}

void draw_tally(Board& board, Point at, const LeaderElection& model, const TermVotes& votes) {
  const TallyPlan& plan = board.pick(wide_tally, narrow_tally);
  const std::vector<Ballot> ballots = ballots_of(model, votes);
  const int filled = static_cast<int>(ballots.size());
  const int needed = static_cast<int>(model.nodes().size() / 2 + 1);
  const int count = votes.candidates().size() == 1 ? std::max(filled, needed) : filled;
  const std::string term = fill(texts::term_heading, {{"term", votes.term}});
  const Caption outcome = outcome_of(votes, filled, count - filled);
  draw_ground(board, Box::around(at, plan.size.x, plan.size.y), board.em());
  board.text(at + plan.term, term);
  board.text(at + plan.outcome, outcome.words,
             type_of(board, outcome, plan.size.x - board.pick(22.f, 6.f)));

  const float pitch = std::min(2.6f * plan.radius, plan.seats_width / static_cast<float>(count));
  const float radius = std::min(plan.radius, 0.48f * pitch);
  const Seats seats = row(count, at + plan.seats, pitch);
  for (int i = filled; i < count; ++i)
    board.dashes(arc(seats[i], radius, 0, full_turn), board.theme().text_soft, 2, 3, 5);
  for (int i = 0; i < filled; ++i) {
    const auto [voter, candidate] = ballots[i];
    const bool has_won = candidate == votes.winner;
    if (i > 0 && voter == candidate) {
      const Point gap = between(seats[i - 1], seats[i], 0.5f), half{0, 1.3f * plan.radius};
      board.line({gap - half, gap + half}, board.theme().text_soft, 1.5f);
    }
    draw_server(board, {.at = seats[i],
                        .radius = radius,
                        .number = number_text(voter + 1),
                        .color = voter != candidate ? Color::good
                                 : has_won          ? Color::lead
                                                    : Color::read,
                        .has_crown = has_won && voter == candidate,
                        .group = term});
  }
}

void draw_message_counts(Board& board, const LeaderElection& model) {
  const Seats seats = board.pick(column(4, {888, 305}, 90), row(4, {195, 382}, 94));
  const float em = board.em();
  draw_ground(board, board.pick(Box{782, 70, 212, 420}, Box{2, 342, 386, 61}), em);
  board.text(board.pick(Point{888, 102}, Point{195, 353}), texts::bully_title);
  int seat = 0;
  for (const Metric& count : model.price()) {
    draw_note(board, seats[seat] - Point{0, 0.75f * em}, count.label);
    board.text(seats[seat++] + Point{0, 0.65f * em}, number_text(count.value.value_or(0)),
               {board.pick(Size::heading, Size::subhead)});
  }
}

}  // namespace

void draw_tallies(Board& board, const LeaderElection& model) {
  if (!model.is_raft()) return draw_message_counts(board, model);
  const auto& terms = model.history().terms();
  // The downtime takes the top of the wide board's column, and half of the narrow board's footer.
  const bool has_downtime = board.has_layout(Layout::with_logs);
  const std::size_t room = board.pick(3, has_downtime ? 1 : 2);
  std::size_t count = std::min(terms.size(), room);
  while (count > 0 && board.shows(Part::new_terms_only) &&
         terms[terms.size() - count].term <= model.history().initial_term())
    --count;
  const Point middle = has_downtime ? board.pick(Point{888, 318}, Point{104, 372})
                                    : board.pick(Point{888, 280}, Point{195, 372});
  const Point step = board.pick(wide_tally, narrow_tally).step;
  Point at = middle - step * (static_cast<float>(count - 1) / 2);
  for (std::size_t i = terms.size() - count; i < terms.size(); ++i, at = at + step)
    draw_tally(board, at, model, terms[i]);
}

}  // namespace microsims::election_scene
