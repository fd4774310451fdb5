#include "gossip_protocol_spread/narrator/summary.hpp"

#include <algorithm>

#include "gossip_protocol_spread/model/curves.hpp"
#include "gossip_protocol_spread/model/names.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::gossip_sim {

namespace {

SummaryTable table_of(const std::vector<Curve>& curves) {
  SummaryTable table{.caption = texts::curve_caption, .headings = {texts::fact_round}};
  std::size_t rows = 0;
  for (const auto& curve : curves) {
    table.headings.push_back(curve.name);
    if (!curve.is_expected) rows = std::max(rows, curve.informed.size());
  }
  for (std::size_t round = 0; round < rows; ++round) {
    std::vector<std::string>& row = table.rows.emplace_back();
    row.push_back(phrase({round}));
    for (const auto& curve : curves) {
      const std::size_t last = curve.from + curve.informed.size() - 1;
      const bool stays_level = curve.converged_in || curve.is_expected;
      std::string& cell = row.emplace_back();
      if (round >= curve.from && (round <= last || stays_level))
        cell = number_text(curve.informed[std::min(round, last) - curve.from], 0);
    }
  }
  return table;
}

// An exchange counts as one message, but the scene also shows the reply to each pull.
std::string with_note_on_replies(std::string message_count, const Outcome& outcome) {
  if (outcome.settings.exchange != Exchange::push)
    append(message_count, {" ", texts::replies_uncounted});
  return message_count;
}

std::vector<std::string> about_run(const Outcome& outcome) {
  std::vector<std::string> items;
  if (!outcome.crashes.empty()) items.push_back(about_crashes(outcome));
  if (outcome.settings.is_playable() && outcome.is_spreading() && outcome.is_between_rounds())
    items.push_back(about_informed(outcome));
  items.push_back(counter_text(outcome));
  if (outcome.converged_in()) {
    items.push_back(joined(about_cost(outcome), about_curve(outcome)));
  } else {
    const auto [messages, wasted] = outcome.shown_calls();
    items.push_back(with_note_on_replies(
        fill(texts::calls_so_far, {{"count", messages}, {"vain", wasted}}), outcome));
  }
  items.push_back(about_node(texts::noticed_first, outcome.source));
  return items;
}

}  // namespace

SceneSummary summarize(const Outcome& outcome) {
  SceneSummary summary;
  if (outcome.has_started) summary.items = about_run(outcome);
  summary.items.push_back(about_cluster(outcome));
  if (const auto curves = curves_of(outcome); !curves.empty()) summary.table = table_of(curves);
  return summary;
}

std::string about_cluster(const Outcome& outcome) {
  std::string group = fill(
      texts::group, {{"nodes", outcome.settings.nodes}, {"down", outcome.settings.down_number}});
  if (outcome.has_started) return group;
  if (outcome.broadcast) return joined(group, about_broadcast(outcome));
  return joined(group, fill(texts::others_unaware, {{"live", outcome.spread.live()}}));
}

std::string about_broadcast(const Outcome& outcome) {
  if (!outcome.broadcast_reach())
    return as_sentence(about_node(texts::broadcast_sent, outcome.broadcast->sender));
  const Reach& reach = outcome.broadcast->reach;
  return fill(
      texts::broadcast_result,
      {{"sent", reach.messages}, {"reached", reach.informed}, {"live", outcome.spread.live()}});
}

std::string about_crashes(const Outcome& outcome) {
  std::vector<int> nodes;
  for (const Crash& crash : outcome.crashes) nodes.push_back(static_cast<int>(crash.node));
  return fill(texts::you_crashed, {{"nodes", node_names(nodes)}});
}

std::string about_informed(const Outcome& outcome) {
  const auto knows = [&](std::uint32_t node) { return outcome.knows(node); };
  const auto nodes = distributed::indexes_where<int>(outcome.nodes.size(), knows);
  if (nodes.empty()) return {};
  return fill(texts::who_knows, {{"nodes", node_names(nodes)}, {"count", nodes.size()}});
}

std::string about_cost(const Outcome& outcome) {
  const std::string cost = fill(texts::converged, {{"live", outcome.spread.live()},
                                                   {"rounds", *outcome.converged_in()},
                                                   {"peak", outcome.peak()}});
  return with_note_on_replies(cost, outcome);
}

// The summary's table has the values of a curve that is too long to read out.
std::string about_curve(const Outcome& outcome) {
  const auto rounds = outcome.converged_in();
  if (!rounds || !outcome.crashes.empty()) return {};
  const std::vector<int> values(outcome.spread.history().begin(),
                                outcome.spread.history().begin() + *rounds + 1);
  const auto bend = flattens_after(values);
  if (values.size() > longest_spoken_list) {
    if (!bend) return {};
    return fill(texts::curve_bend, {{"round", *bend}, {"informed", values[*bend]}});
  }
  if (!bend) return fill(texts::curve_values, {{"values", list_of_numbers(values)}});
  return fill(texts::curve_values_and_bend,
              {{"values", list_of_numbers(values)}, {"round", *bend}});
}

}  // namespace microsims::gossip_sim
