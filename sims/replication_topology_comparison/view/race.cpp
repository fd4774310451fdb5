// The three topologies get the same two deposits, and ledgers show what each did with them.

#include "replication_topology_comparison/view/figure.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

struct RacePlan {
  Box panels;
  float people_height, people_pitch;
  float witness_height;  // Ann's, beside the ledgers
  Text ordered_entry;
};
constexpr RacePlan wide_race{.panels = {8, 4, 984, 392},
                             .people_height = 125,
                             .people_pitch = 460,
                             .witness_height = 115,
                             .ordered_entry = texts::entry_named};
constexpr RacePlan narrow_race{.panels = {2, 2, 386, 256},
                               .people_height = 95,
                               .people_pitch = 300,
                               .witness_height = 62,
                               .ordered_entry = texts::entry_bare};

// How each kind of bank dealt with the two deposits.
void draw_ledgers(Board& board, const ReplicationTopologyComparison& model, const RacePlan& plan) {
  const bool is_merged = model.outcome(Topology::leaderless) == TopologyOutcome::merged;
  Box rest = moved(plan.panels, {0, plan.panels.height + board.em()});
  const Box left = cut_left(rest, third_of(rest, Topology::single_leader, 0.4f * board.em()).width);
  const Box corner = cut_right(rest, 0.9f * plan.witness_height);
  cut_left(rest, 0.6f * board.em());
  Log ordered{.top = left.top_middle(), .width = left.width, .title = texts::ledger_ordered};
  Log concurrent{.top = rest.top_middle(),
                 .width = rest.width,
                 .title = is_merged ? texts::ledger_merged : texts::ledger_concurrent};
  for (const std::size_t client : {0U, 1U}) {
    const auto add = [&](Log& log, Topology topology, Text sentence) {
      const Receipt receipt = receipt_of(model.clusters(), topology, client);
      log.entries.push_back(
          {fill(sentence, {{"name", name_of_client(client)},
                           {"before", dollars_text(receipt.before)},
                           {"after", dollars_text(receipt.before + receipt.amount)}}),
           receipt.is_gone ? Color::bad : client_colors[client],
           receipt.is_gone ? Icon::cross : Icon::none});
    };
    add(ordered, Topology::single_leader, plan.ordered_entry);
    add(concurrent, Topology::leaderless,
        receipt_of(model.clusters(), Topology::leaderless, client).entry);
  }
  draw_log(board, ordered);
  draw_log(board, concurrent);
  draw_person(board, {.feet = {corner.center().x, board.bounds().bottom() - board.em()},
                      .height = plan.witness_height,
                      .mood = moods[receipt_of(model.clusters(), Topology::leaderless, 0).standing],
                      .faces_left = true,
                      .is_bust = true});
}

}  // namespace

void draw_race(Board& board, const ReplicationTopologyComparison& model) {
  const RacePlan& plan = board.pick(wide_race, narrow_race);
  draw_panels(board, model, plan.panels);
  if (model.has_finished_race()) return draw_ledgers(board, model, plan);

  const bool has_started = !model.clusters().single().writes().empty();
  const Point floor = Point{board.bounds().bottom_middle()} - Point{0, board.em()};
  for (const int client : {0, 1}) {
    draw_person(board, {.who = client == 0 ? Who::ann : Who::ben,
                        .feet = row(2, floor, plan.people_pitch)[client],
                        .height = plan.people_height,
                        .mood = has_started ? Mood::waiting : Mood::calm,
                        .faces_left = client == 1,
                        .is_bust = true});
  }
  if (!has_started)
    draw_chip(board, floor - Point{0, plan.people_height / 2},
              {texts::send_both, {{"concurrent-all", {}}}, Color::write});
}

}  // namespace microsims::topology_scene
