#include "split_brain_scenario/view/rivals.hpp"

#include <algorithm>

#include "split_brain_scenario/view/labels.hpp"

namespace microsims::split_brain {
namespace {

using namespace cast;

constexpr Color side_colors[] = {Color::peer, Color::conflict};

struct ContestPlan {
  float tally_x, tally_drop;  // the middle of Node 1's tally, and how far below the node it is
  float tile, label_width, bubble_width;
  float chip_reach;  // keeps the chip clear of the link to Node 3
};
constexpr ContestPlan wide_contest{.tally_x = 140,
                                   .tally_drop = 112,
                                   .tile = 46,
                                   .label_width = 250,
                                   .bubble_width = 280,
                                   .chip_reach = 30};
constexpr ContestPlan narrow_contest{.tally_x = 66,
                                     .tally_drop = 92,
                                     .tile = 26,
                                     .label_width = 104,
                                     .bubble_width = 100,
                                     .chip_reach = 48};

struct Contest {
  Board& board;
  const Outcome& outcome;
  const Seats& seats;
  const ContestPlan& plan = board.pick(wide_contest, narrow_contest);

  Box token_of(NodeId node) const {
    return Box::around(seats.at[node], 2 * seats.radius, 2 * seats.radius);
  }

  void draw_band(NodeId rival, ImU32 color, float inset) const {
    for (const NodeId node : outcome.nodes[rival].reaches) {
      const bool is_outer_ring = rival == 0 && contains(outcome.shared_nodes(), node);
      const float ring = (is_outer_ring ? 1.55f : 1.3f) * seats.radius;
      board.disc(seats.at[node] + Point{0, 0.12f * seats.radius}, ring - inset, {color});
      if (node != rival)
        board.line(Route{seats.at[rival], seats.at[node]}, color, seats.radius - 2 * inset);
    }
  }

  bool refuses(NodeId voter, NodeId rival) const {
    return outcome.refusal && outcome.refusal->voter == voter && outcome.refusal->rival == rival;
  }

  bool backs(NodeId voter, NodeId rival) const {
    if (voter == rival || outcome.nodes[voter].leader == rival) return true;
    return outcome.vote && outcome.vote->candidate == rival &&
           contains(outcome.vote->supporters, voter);
  }

  Tile tile_of(NodeId voter, NodeId rival) const {
    const std::string number = number_text(voter + 1);
    if (refuses(voter, rival)) return {number, Color::bad};
    return {number, backs(voter, rival) ? side_colors[rival] : Color::idle};
  }

  // A place for each vote that a majority takes, filled by the nodes within the rival's reach.
  void draw_tally(NodeId rival) const {
    const std::vector<NodeId>& voters = outcome.nodes[rival].reaches;
    const std::size_t places = std::max(voters.size(), outcome.nodes.size() / 2 + 1);
    const float pitch = 1.15f * plan.tile;
    const Point middle = Mirror{
        board.bounds(), rival == 1}(Point{plan.tally_x, seats.at[rival].y + plan.tally_drop});
    const Box row = Box::around(middle, pitch * static_cast<float>(places), plan.tile);
    for (std::size_t place = 0; place < places; ++place) {
      const Point center{row.x + pitch * (static_cast<float>(place) + 0.5f), middle.y};
      const Box box = Box::around(center, plan.tile, plan.tile);
      if (place >= voters.size()) {
        board.dashed_box(box, board.theme().text_soft, 0.09f * board.em());
        continue;
      }
      draw_tile(board, box, tile_of(voters[place], rival));
      if (refuses(voters[place], rival))
        draw_badge(board, Icon::cross, Point{box.right(), box.y}, 0.45f * board.em(), Color::bad);
    }
    const Reason standing = standing_of(rival, outcome);
    draw_label(board, below(row, 0.6f), standing.words, tone_color(standing.tone),
               plan.label_width);
  }

  void offer_vote(NodeId rival) const {
    if (!outcome.nodes[rival].is_leaderless()) return;
    const Chip chip{texts::ask_for_votes, board.action_for({texts::ask_ids[rival], {}})};
    hang_chips(board, token_of(rival), {{chip}, Side::above, plan.chip_reach});
  }

  void draw_refusal(const Refusal& refusal) const {
    const Box token = token_of(refusal.voter);
    const bool is_on_top = refusal.voter == 2;
    draw_bubble(board, is_on_top ? below(token, 0.6f) : above(token, 0.6f),
                fill(texts::follows_another, {{"leader", node_name(refusal.leader)}}),
                is_on_top ? token.bottom_middle() : token.top_middle(), plan.bubble_width);
  }
};

}  // namespace

// Each rival's side is a band over its working links, so a node that they share has both colors.
void draw_sides(Board& board, const Outcome& outcome, const Seats& seats) {
  const Contest contest{board, outcome, seats};
  for (const NodeId rival : {0U, 1U}) {
    const ImU32 edge = board.hue(side_colors[rival]).fill;
    contest.draw_band(rival, edge, 0);
    contest.draw_band(rival, mixed(board.theme().board, edge, 0.25f), 0.15f * board.em());
  }
}

void draw_contest(Board& board, const Outcome& outcome, const Seats& seats) {
  const Contest contest{board, outcome, seats};
  for (const NodeId rival : {0U, 1U}) {
    contest.draw_tally(rival);
    contest.offer_vote(rival);
  }
  if (outcome.refusal) contest.draw_refusal(*outcome.refusal);
}

std::optional<Flight> contest_flight(const Message& message, const Outcome& outcome,
                                     const Route& route) {
  using Kind = distributed::replication::LogClusterMessage::Kind;
  const NodeId from = node_of_lane(message.from);
  const NodeId to = node_of_lane(message.to);
  if (!is_contested(std::minmax(from, to))) return {};
  const auto follows_another = [&outcome](NodeId voter, NodeId rival) {
    return outcome.nodes[voter].leader.value_or(rival) != rival;
  };
  // A heartbeat is news only where it meets another leader's follower.
  switch (static_cast<Kind>(message.kind)) {
    case Kind::request_vote:
      return Flight{route, texts::asks_for_vote, Color::lead};
    case Kind::vote:
      return Flight{route, texts::says_yes, Color::good};
    case Kind::append:
      if (!follows_another(to, from)) return {};
      return Flight{route, {}, Color::good};
    case Kind::append_ack:
      if (!follows_another(from, to)) return {};
      return Flight{route, texts::says_no, Color::bad};
    default:
      return {};
  }
}

}  // namespace microsims::split_brain
