// What a screen reader says: the response to each action, and the summary of the scene.

#include <algorithm>

#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

namespace {

constexpr std::size_t longest_spoken_list = 9;

std::string_view last_command_in(const Record& record) {
  for (auto mark = record.marks().rbegin(); mark != record.marks().rend(); ++mark) {
    if (mark->command) return mark->id;
  }
  return {};
}

[[gnu::noinline]] SummaryTable table_of(const std::vector<GossipProtocolSpread::Curve>& curves) {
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

}  // namespace

std::optional<std::string> GossipProtocolSpread::response() const {
  const std::string_view command = last_command_in(record_);
  if (is_listed(command, "exchange,nodes,rumor,down-node,clear-run")) {
    if (!started_) return joined(cluster_in_words(), rule());
  } else if (!is_listed(command, "start,next-round,fanout,loss,auto,trace")) {
    // The Announcer has the words for experiments and for faults.
    return std::nullopt;
  }
  if (traced()) return trace_in_words(longest_spoken_list);
  if (has_untried_settings() || is_waiting()) return status();
  if (is_listed(command, "fanout,loss") && !is_over()) {
    if (loss_percent_ == 0) return rule();
    return joined(rule(), fill(texts::loss_rule, {{"loss", loss_percent_}}));
  }
  if (!started_) return status();
  if (ticking()) return joined(cluster_in_words(), rule());
  if (!is_between_rounds()) return "";
  if (is_over()) return joined(outcome(), curve_in_words());
  return spread_.round() == 0 ? status() : round_in_words();
}

std::string GossipProtocolSpread::round_in_words() const {
  const std::string count = fill(
      texts::round_count,
      {{"round", spread_.round()}, {"informed", spread_.informed()}, {"live", spread_.live()}});
  if (converged_in()) return joined(count, curve_in_words());
  std::vector<int> fresh;
  for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
    if (shown(node) == Status::fresh) fresh.push_back(static_cast<int>(node));
  }
  if (fresh.empty() || fresh.size() > longest_spoken_list)
    return joined(count, as_sentence(fill(texts::heard_now, {{"count", fresh.size()}})));
  return joined(count, fill(texts::round_reached, {{"nodes", node_names(fresh)}}));
}

// The summary's table has the values of a curve that is too long to read out.
std::string GossipProtocolSpread::curve_in_words() const {
  const auto rounds = converged_in();
  if (!rounds) return {};
  const std::vector<int> values(spread_.history().begin(), spread_.history().begin() + *rounds + 1);
  const auto bend = flattens_after(values);
  if (values.size() > longest_spoken_list) {
    if (!bend) return {};
    return fill(texts::curve_bend, {{"round", *bend}, {"informed", values[*bend]}});
  }
  if (!bend) return fill(texts::curve_values, {{"values", list_of_numbers(values)}});
  return fill(texts::curve_values_and_bend,
              {{"values", list_of_numbers(values)}, {"round", *bend}});
}

std::string GossipProtocolSpread::cluster_in_words() const {
  std::string group = fill(texts::group, {{"nodes", options_.nodes}, {"down", down_number()}});
  if (started_) return group;
  if (broadcast_) return joined(group, before_start());
  return joined(group, fill(texts::others_unaware, {{"live", spread_.live()}}));
}

[[gnu::noinline]] std::vector<std::string> GossipProtocolSpread::run_in_words() const {
  std::vector<std::string> items;
  if (traced()) items.push_back(trace_in_words(longest_spoken_list));
  // Held messages may still be dropped, so their round has no result yet.
  const std::uint32_t live = spread_.live();
  const std::uint32_t informed = is_waiting() ? shown_informed() : spread_.informed();
  if (!is_past_convergence())
    items.push_back(
        fill(texts::counter, {{"round", spread_.round()}, {"informed", informed}, {"live", live}}));
  if (converged_in()) {
    items.push_back(joined(with_note_on_replies(cost_in_words()), curve_in_words()));
  } else {
    const auto [messages, wasted] = is_waiting() ? shown_calls() : calls();
    items.push_back(
        with_note_on_replies(fill(texts::calls_so_far, {{"count", messages}, {"vain", wasted}})));
  }
  items.push_back(fill(texts::noticed_first, {{"node", node_name(static_cast<int>(first_))}}));
  return items;
}

std::vector<std::string> GossipProtocolSpread::summary_items() const {
  std::vector<std::string> items;
  if (started_) items = run_in_words();
  if (comparison() != Comparison::none) {
    for (const Curve& curve : curves()) {
      if (!curve.converged_in || curve.fanout == 0) continue;
      items.push_back(
          fill(options_.exchange == Exchange::pull ? texts::compared_run_pull : texts::compared_run,
               {{"run", curve.name},
                {"rounds", *curve.converged_in},
                {"peak", peak_messages(curve.live, curve.fanout)}}));
    }
  }
  items.push_back(cluster_in_words());
  return items;
}

SceneSummary GossipProtocolSpread::summary() const {
  const std::vector<Curve> all = curves();
  if (all.empty() || is_waiting()) return {.items = summary_items()};
  return {.items = summary_items(), .table = table_of(all)};
}

std::string GossipProtocolSpread::describe() const {
  std::string text;
  for (const std::string& item : summary_items()) text = joined(text, item);
  if (!is_past_convergence()) return text;
  // Scripts can always find the specified counter, although the scene has stopped counting.
  return joined(text, fill(texts::counter, {{"round", spread_.round()},
                                            {"informed", spread_.informed()},
                                            {"live", spread_.live()}}));
}

}  // namespace microsims
