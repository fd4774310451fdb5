// Declares Leader Election: its experiments, its controls and its timeline moments.

#include <utility>

#include "leader_election/texts.hpp"
#include "leader_election/view.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/metrics.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

using distributed::election::ElectionAlgorithm;

Electorate run_until_idle(const Electorate::Settings& settings, std::uint64_t seed,
                          Situation situation) {
  Electorate nodes{settings, distributed::Generator{seed}, situation};
  while (!nodes.rests()) nodes.advance_to(nodes.next_event());
  return nodes;
}

void draw_flapping(const Canvas& canvas, const Box& box, const LeaderElection&) {
  constexpr std::uint64_t runs = 20;
  const auto count_elections = [](bool pre_vote) {
    std::size_t count = 0;
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
      count +=
          run_until_idle({.pre_vote = pre_vote}, seed, Situation::flapping_node).elections().size();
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
  const auto leaders = [](ElectionAlgorithm algorithm, Situation situation) {
    return run_until_idle({.algorithm = algorithm}, 1, situation).leaders().size();
  };
  static const std::size_t counts[2][2] = {
      {leaders(ElectionAlgorithm::raft, Situation::two_sides),
       leaders(ElectionAlgorithm::bully, Situation::two_sides)},
      {leaders(ElectionAlgorithm::raft, Situation::three_sides),
       leaders(ElectionAlgorithm::bully, Situation::three_sides)}};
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
  canvas.answer().lines = {model.describe_experiments()};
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

constexpr Question questions[] = {
    {"failover", texts::ask_failover, "crashes,second-down", draw_with_model<draw_failover>, 220},
    {"situations", texts::ask_situations, "flapping-node,pre-vote,go-on",
     draw_with_model<draw_flapping>, 180},
    {"cuts", texts::ask_cuts, "two-sides,three-sides,link,cut-link",
     draw_with_model<compare_partitions>, 0, false},
    {"failed-elections", texts::ask_elections, "split-vote,stale-candidate",
     draw_with_model<explain_failed_elections>, 0, false},
    {"price", texts::ask_price, "", draw_with_model<draw_bully_cost>, 220, false},
    {"promises", texts::ask_promises, "", draw_with_model<explain_promises>, 0, false}};

constexpr Named moments[] = {{"elected", texts::moment_elected},
                             {"deposed", texts::moment_deposed},
                             {"given-up", texts::moment_discarded}};

std::array<Text, 3> things_to_try() {
  return {leader_election_texts::try_1, leader_election_texts::try_2, leader_election_texts::try_3};
}

}  // namespace

extern const Sim leader_election;
const Sim leader_election = sim_of<LeaderElection, election_scene::SceneView>(
    {.id = "leader-election",
     .title = leader_election_texts::title,
     .texts = leader_election_texts::all_texts,
     .step = 0.5,
     .first = "crash-leader,restart,reset",
     .first_screen_override = "algorithm",
     .settings = {.apply_from_now_on = "pre-vote", .start_over = "algorithm,nodes,by-hand"},
     .unlisted =
         "crash-leader,restart,write,heal,term-rule,crashes,flapping-node,go-on,link,cut-link",
     .questions = questions,
     .tasks = leader_election_story,
     .moments = moments,
     .has_board = true,
     .shows = show(election_scene::Layout::with_logs),
     .things_to_try = things_to_try,
     .things_to_try_need = "by-hand=false"});

}  // namespace microsims
