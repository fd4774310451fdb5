// The three topologies get the same two deposits, and ledgers show what each did with them.

#include "replication_topology_comparison/view/panel.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

struct RacePlan {
  PanelPlan panel;
  Box panels;
  float people_height, people_pitch;
  float witness_height;  // Ann's, beside the ledgers
  bool shows_details;    // for names, and for a balance on each node
};
constexpr RacePlan wide_race{.panel = {.gap = 12,
                                       .margin = 13,
                                       .radius = 34,
                                       .radii = 6.4f,
                                       .shoulder = 0.75f,
                                       .neck = 0.24f,
                                       .title = Size::subhead},
                             .panels = {8, 4, 984, 366},
                             .people_height = 135,
                             .people_pitch = 460,
                             .witness_height = 125,
                             .shows_details = true};
constexpr RacePlan narrow_race{.panel = {.gap = 3,
                                         .margin = 6,
                                         .radius = 14,
                                         .radii = 6.4f,
                                         .shoulder = 0.75f,
                                         .neck = 0.24f,
                                         .title = Size::label},
                               .panels = {2, 2, 386, 230},
                               .people_height = 95,
                               .people_pitch = 300,
                               .witness_height = 62,
                               .shows_details = false};

class RacingPanel : Panel {
 public:
  using Panel::Panel;

  void draw(bool shows_details) {
    // A race has too many wires to put the W label on them.
    const Box title = draw_frame(shows_details && topology_ == Topology::leaderless
                                     ? fill(texts::title_with_w, {{"w", model_.rules().w}})
                                     : std::string{title_of(topology_)});
    seat_two_clients(title);
    lay_out(outlets_[0].y, box_.bottom() - (shows_details ? 0.4f : 2) * em_);
    draw_copy_wires(false);
    draw_write_wires();
    draw_messages();
    for (const NodeId node : World::all) draw_server(board_, server_for(node));
    for (const std::size_t client : {0U, 1U}) draw_client_deposit(client);
    if (!shows_details)
      board_.text(inside(box_, Side::below, 0.45f), balances_text(clusters_, topology_));
  }
};

// How each kind of bank dealt with the two deposits.
void draw_ledgers(Board& board, const ReplicationTopologyComparison& model, const RacePlan& plan) {
  const TopologyOutcome outcome = model.outcome(Topology::leaderless);
  const bool is_merged = outcome.kind == TopologyOutcome::merged;
  Box rest = moved(plan.panels, {0, plan.panels.height + 2.5f * board.em()});
  const Box left = cut_left(rest, third_of(rest, Topology::single_leader, plan.panel.gap).width);
  draw_label(board, above(left, 0.5f), texts::no_loss, Color::good);
  draw_stamp(board, above(rest, 0.1f), is_merged ? std::string{texts::no_loss} : outcome.headline,
             tone_color(outcome.tone, Color::down));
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
    add(ordered, Topology::single_leader,
        plan.shows_details ? texts::entry_named : texts::entry_bare);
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
  for (const Topology topology : all_topologies)
    RacingPanel{board, model, topology, plan.panel, plan.panels, true}.draw(plan.shows_details);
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
