#include "leader_election/experiments.hpp"

#include <utility>

#include "leader_election/narrator/summary.hpp"
#include "leader_election/texts.hpp"
#include "stage/diagrams/charts.hpp"

namespace microsims::election_sim {

namespace texts = leader_election_texts;

namespace {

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

}  // namespace microsims::election_sim
