// The three topologies get the same two deposits, and ledgers show what each did with them.

#include "replication_topology_comparison/view/figure.hpp"

namespace microsims::topology_scene {
namespace {

using namespace cast;

struct RacePlan {
  Box panels;
  float people_height, people_pitch;
  Text ordered_entry;
};
constexpr RacePlan wide_race{.panels = {8, 4, 984, 392},
                             .people_height = 125,
                             .people_pitch = 460,
                             .ordered_entry = texts::entry_named};
constexpr RacePlan narrow_race{.panels = {2, 2, 386, 256},
                               .people_height = 95,
                               .people_pitch = 300,
                               .ordered_entry = texts::entry_bare};

// How one kind of bank dealt with the two deposits.
void draw_ledger(Board& board, const Clusters& clusters, Topology topology, Log log, Text kept) {
  for (const std::size_t client : {0U, 1U}) {
    const Receipt receipt = receipt_of(clusters, topology, client);
    const std::string entry =
        fill(receipt.is_gone ? texts::entry_lower : kept, {{"name", name_of_client(client)},
                                                           {"before", dollars_text(receipt.before)},
                                                           {"after", dollars_text(receipt.after)}});
    log.entries.push_back({entry, client_colors[client]});
    if (receipt.is_gone) log.entries.back() = {entry, Color::bad, Icon::cross};
  }
  draw_log(board, log);
}

}  // namespace

void draw_race(Board& board, const ReplicationTopologyComparison& model) {
  const RacePlan& plan = board.pick(wide_race, narrow_race);
  draw_panels(board, model, plan.panels);
  if (model.has_finished_race()) {
    Box rest = moved(plan.panels, {0, plan.panels.height + board.em()});
    const Box left = cut_left(rest, rest.width / 3 - 0.3f * board.em());
    cut_left(rest, 0.6f * board.em());
    draw_ledger(board, model.clusters(), Topology::single_leader,
                {left.top_middle(), left.width, texts::ledger_ordered}, plan.ordered_entry);
    draw_ledger(board, model.clusters(), Topology::leaderless,
                {rest.top_middle(), rest.width, texts::ledger_concurrent}, texts::entry_higher);
    return;
  }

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
