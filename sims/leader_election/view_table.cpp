// The table of recent elections, with a row for each term and a column for each voter.

#include <algorithm>

#include "leader_election/texts.hpp"
#include "leader_election/view.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

std::vector<TermVotes> witnessed_terms(const LeaderElection& model) {
  std::vector<TermVotes> terms = model.history().terms();
  std::erase_if(
      terms, [&](const TermVotes& votes) { return votes.term <= model.history().initial_term(); });
  return terms;
}

void draw_outcome(const Canvas& canvas, ImVec2 right, float width, const TermVotes& votes,
                  TextSize size) {
  using Outcome = TermVotes::Outcome;
  const Theme& theme = canvas.theme();
  const auto write = [&](std::string_view text, ImU32 color) {
    canvas.text(right, text, {size, color, Align::right, width});
  };
  if (votes.winner) {
    write(fill(texts::outcome_won, {{"node", node_name(static_cast<int>(*votes.winner))}}),
          theme.green.text);
  } else if (votes.outcome == Outcome::voting) {
    write(texts::outcome_voting, theme.text_soft);
  } else {
    write(votes.outcome == Outcome::split ? texts::outcome_split : texts::outcome_failed,
          theme.red.text);
  }
}

void draw_ballots(const Canvas& canvas, const Box& row, const TermVotes& votes) {
  const Theme& theme = canvas.theme();
  for (NodeId voter = 0; voter < votes.choices.size(); ++voter) {
    const Box cell = kit::log_slot(row, votes.choices.size(), voter);
    if (const auto choice = votes.choices[voter]) {
      kit::draw_pill_in(canvas, cell,
                        {*choice == voter && cell.width >= 34 ? std::string{texts::own_vote.view()}
                                                              : short_node_name(*choice),
                         choice == votes.winner ? theme.green : theme.plain, kit::Look::tinted});
    } else if (votes.rejecters.has(voter)) {
      kit::draw_pill_in(canvas, cell, {texts::pill_no, theme.red, kit::Look::tinted});
    } else {
      canvas.rounded(Box::around(cell.center(), 8, 1.5f), theme.line, 0);
    }
  }
}

void draw_voters(const Canvas& canvas, const Box& row, NodeId count) {
  for (NodeId voter = 0; voter < count; ++voter) {
    canvas.muted_text(kit::log_slot(row, count, voter).center(), short_node_name(voter),
                      Align::center);
  }
}

// The index of the oldest term to show if there is room for this many rows.
std::size_t first_shown(const std::vector<TermVotes>& terms, float rows) {
  return terms.size() - std::min(terms.size(), static_cast<std::size_t>(std::max(rows, 1.f)));
}

void draw_tall_table(const Canvas& canvas, const Box& in, const LeaderElection& model) {
  const kit::Sizes sizes{canvas.region()};
  const auto terms = witnessed_terms(model);
  const float pitch = sizes.pick(72, 50, 50), heading = sizes.pick(32, 23, 23),
              cell = sizes.pick(30, 22, 22);
  const float header = sizes.pick(26, 18, 18);
  draw_voters(canvas, {in.x, in.y, in.width, header}, model.nodes().size());
  float y = in.y + header;
  for (std::size_t i = first_shown(terms, (in.height - header + 6) / pitch); i < terms.size();
       ++i) {
    canvas.rounded({in.x, y, in.width, 1}, canvas.theme().card_edge, 0);
    canvas.text({in.x, y + heading / 2 + 1}, fill(texts::term_heading, {{"term", terms[i].term}}),
                {sizes.label_strong()});
    draw_outcome(canvas, {in.right(), y + heading / 2 + 1}, in.width, terms[i],
                 sizes.label_strong());
    draw_ballots(canvas, {in.x, y + heading, in.width, cell}, terms[i]);
    y += pitch;
  }
}

void draw_flat_table(const Canvas& canvas, const Box& in, const LeaderElection& model) {
  constexpr float pitch = 22, left = 54, right = 80;
  const auto terms = witnessed_terms(model);
  // With many nodes there is no room for the outcome, but the colors still show it.
  const bool has_outcome = in.width - left - right >= 25 * static_cast<float>(model.nodes().size());
  Box row{in.x + left, in.y, in.width - left - (has_outcome ? right : 0), pitch - 3};
  canvas.muted_text({in.x, row.center().y}, texts::voter);
  draw_voters(canvas, row, model.nodes().size());
  for (std::size_t i = first_shown(terms, (in.height + 3) / pitch - 1); i < terms.size(); ++i) {
    row.y += pitch;
    canvas.text({in.x, row.center().y}, fill(texts::term_heading, {{"term", terms[i].term}}),
                {TextSize::small_strong});
    draw_ballots(canvas, row, terms[i]);
    if (has_outcome)
      draw_outcome(canvas, {in.right(), row.center().y}, right, terms[i], TextSize::small_strong);
  }
}

void draw_message_counts(const Canvas& canvas, const Box& in, const LeaderElection& model) {
  const kit::Sizes sizes{canvas.region()};
  const std::vector<Fact> counts = model.price();
  for (std::size_t i = 0; i < counts.size(); ++i) {
    const std::string value = number_text(counts[i].value.value_or(0));
    if (sizes.is_phone()) {
      const auto [x, y] = kit::log_slot(in, counts.size(), i).center();
      canvas.muted_text({x, y - 10}, counts[i].label, Align::center);
      canvas.text({x, y + 10}, value, {sizes.value(), 0, Align::center});
    } else {
      const float y = in.y + sizes.pick(40, 32, 32) * (static_cast<float>(i) + 0.5f);
      canvas.text({in.x, y}, counts[i].label, {sizes.label()});
      canvas.text({in.right(), y}, value, {sizes.value(), 0, Align::right});
    }
  }
}

}  // namespace

void draw_election_table(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  const bool is_flat = kit::Sizes{canvas.region()}.is_phone();

  kit::Panel panel;
  if (!is_flat)
    panel.title = model.is_raft() ? texts::votes_title.view() : texts::bully_title.view();
  Box in = kit::draw_panel(canvas, box, panel);
  if (is_flat) in = {box.x + 8, box.y + 3, box.width - 16, box.height - 6};
  if (!model.is_raft()) {
    draw_message_counts(canvas, in, model);
  } else if (witnessed_terms(model).empty()) {
    canvas.muted_text(in.center(), texts::no_election, Align::center);
  } else if (is_flat) {
    draw_flat_table(canvas, in, model);
  } else {
    draw_tall_table(canvas, in, model);
  }
}

}  // namespace microsims
