#include "leader_election/experiments.hpp"

#include <utility>

#include "leader_election/narrator/summary.hpp"
#include "leader_election/texts.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/metrics.hpp"

namespace microsims::election_sim {

namespace texts = leader_election_texts;

namespace {

using distributed::election::ElectionAlgorithm;

Electorate run_until_idle(const Electorate::Settings& settings, std::uint64_t seed,
                          StartingPoint situation) {
  Electorate nodes{settings, distributed::Generator{seed}, situation};
  while (!nodes.settled()) nodes.advance_to(nodes.next_event());
  return nodes;
}

}  // namespace

void draw_flapping(const Canvas& canvas, const Box& box, const LeaderElection&) {
  constexpr std::uint64_t runs = 20;
  const auto count_elections = [](bool pre_vote) {
    std::size_t count = 0;
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
      count += run_until_idle({.pre_vote = pre_vote}, seed, StartingPoint::flapping_node)
                   .elections()
                   .size();
    }
    return count;
  };
  static const std::size_t without = count_elections(false), with = count_elections(true);
  canvas.answer().lines = {
      fill(texts::flapping_finding, {{"runs", runs}, {"without", without}, {"with", with}}),
      texts::flapping_note};
  draw_bar_chart(canvas, box,
                 {.bars = {{texts::without_pre_vote, double(without), canvas.theme().red},
                           {texts::with_pre_vote, double(with), canvas.theme().green}},
                  .max_bar_width = 140,
                  .y_name = texts::flapping_y});
}

void compare_partitions(const Canvas& canvas, const Box&, const LeaderElection&) {
  const auto leaders = [](ElectionAlgorithm algorithm, StartingPoint situation) {
    return run_until_idle({.algorithm = algorithm}, 1, situation).leaders().size();
  };
  static const std::size_t counts[2][2] = {
      {leaders(ElectionAlgorithm::raft, StartingPoint::two_sides),
       leaders(ElectionAlgorithm::bully, StartingPoint::two_sides)},
      {leaders(ElectionAlgorithm::raft, StartingPoint::three_sides),
       leaders(ElectionAlgorithm::bully, StartingPoint::three_sides)}};
  Table table{{{texts::column_partition}, {texts::column_raft}, {texts::column_bully}}};
  for (std::size_t row = 0; row < 2; ++row) {
    table.push_back({{row == 0 ? "2 + 3" : "2 + 2 + 1"}});
    for (const std::size_t count : counts[row]) {
      table.back().push_back({phrase({count}), count > 1 ? Tone::bad : Tone::plain});
    }
  }
  canvas.answer() = {{texts::cuts_finding}, std::move(table)};
}

void explain_failed_elections(const Canvas& canvas, const Box&, const LeaderElection&) {
  canvas.answer().lines = {texts::elections_finding};
}

// Only a few points were published, so they aren't joined by a line.
void draw_failover(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {describe_experiments(model)};
  const auto published = distributed::election::published_failover(model.experiment_down());
  LineChart chart{{},
                  static_cast<float>(published.points.back().ms),
                  100,
                  texts::x_after_crash,
                  texts::y_share};
  const auto share = [&](double ms) { return 100 * model.failover_times().within(ms); };
  chart.series.push_back({texts::series_here, curve(0, chart.x_max, 150, share), theme.orange});
  Text name = texts::series_published;
  for (const auto& [ms, within] : published.points) {
    const ImVec2 point{static_cast<float>(ms), static_cast<float>(100 * within)};
    chart.series.push_back({std::exchange(name, ""), {point}, theme.purple, false, true});
  }
  draw_line_chart(canvas, box, chart);
}

void draw_bully_cost(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  const NodeId nodes = model.nodes().size();
  canvas.answer().lines = {texts::price_words};
  if (!model.is_raft()) {
    canvas.answer().table = table_of(
        {texts::messages_of_election, model.message_counts(), texts::measured, texts::predicted});
  }
  BarChart chart;
  chart.y_name = texts::price_y;
  chart.x_name = texts::price_x;
  for (NodeId node = 0; node + 1 < nodes; ++node) {
    chart.bars.push_back({number_text(node + 1),
                          double(distributed::election::bully_price(nodes, node)), theme.gold});
  }
  draw_bar_chart(canvas, box, chart);
}

void explain_promises(const Canvas& canvas, const Box&, const LeaderElection& model) {
  if (!model.is_raft()) {
    canvas.answer().lines = {texts::promises_of_raft_only};
    return;
  }
  canvas.answer() = {{fill(texts::promises_checked, {{"steps", model.nodes().raft().events()}})},
                     table_of({texts::five_promises, model.promises(), texts::so_far})};
}

}  // namespace microsims::election_sim
