// The picture for moves by hand: three logs, one above the other, and what Ann was told.

#include "internal/lists.hpp"
#include "leader_election/texts.hpp"
#include "leader_election/view/view.hpp"
#include "stage/model/words.hpp"

namespace microsims::election_scene {
namespace {

namespace texts = leader_election_texts;
using namespace cast;

struct LogsPlan {
  Seats nodes;
  float radius;
  Point cell_size;
  float wire_reach;  // the wires run this far to the right of the logs
  Point ann_feet;
  float ann_height;
  bool ann_faces_left = false;
  Side speech_side;
  float speech_width;
};
constexpr LogsPlan wide_logs{.nodes = {.first = {240, 164}, .step = {0, 162}},
                             .radius = 52,
                             .cell_size = {90, 72},
                             .wire_reach = 64,
                             .ann_feet = {900, 400},
                             .ann_height = 145,
                             .ann_faces_left = true,
                             .speech_side = Side::above,
                             .speech_width = 165};
constexpr LogsPlan narrow_logs{.nodes = {.first = {97, 104}, .step = {0, 98}},
                               .radius = 27,
                               .cell_size = {48, 42},
                               .wire_reach = 29,
                               .ann_feet = {40, 402},
                               .ann_height = 56,
                               .speech_side = Side::right,
                               .speech_width = 280};

struct LogsPicture {
  Board& board;
  const LogsByHand& logs;
  const raft_turns::Cluster& cluster = logs.cluster;
  const LogsPlan& plan = board.pick(wide_logs, narrow_logs);
  const float em = board.em(), gap = 0.22f * em;

  void draw() const {
    constexpr int count = raft_turns::node_count;
    for (int node = 0; node < count && cluster.leader(); ++node) {
      if (!leads(node)) draw_idle_wire(board, route_to(node), true);
    }
    if (logs.copied_to) draw_wire(board, route_to(static_cast<int>(*logs.copied_to)), Color::write);
    for (int node = 0; node < count; ++node) draw_row(node);
    for (int node = 0; node < count; ++node) draw_next_entry(node);
    draw_ann();
    const bool is_on = cluster.has_term_rule();
    const Text rule = is_on ? texts::rule_on : texts::rule_off;
    const Chip chip{rule, {{"term-rule", !is_on}}, is_on ? Color::good : Color::bad};
    const Box box = draw_chip(board, inside(board.bounds(), Side::above, 0.3f, Flush::start), chip);
    if ((!is_on || board.shows(Part::term_rule)) && !board.offers(chip.action.command))
      draw_tag(board, box.center(), rule, chip.color);
  }

  static std::string name_of(const raft_turns::Entry& entry) {
    return fill(texts::entry, {{"write", entry.write}});
  }
  bool leads(int node) const { return cluster.leader() == static_cast<std::size_t>(node); }
  Box token_of(int node) const { return box_around(plan.nodes[node], plan.radius); }
  Box tray_of(int node) const {
    const Point size{raft_turns::max_entries * (plan.cell_size.x + gap) + gap,
                     plan.cell_size.y + 2 * gap};
    return board.box_at(right_of(token_of(node), 0.3f), size);
  }
  Point bend_of(int node) const { return Point{plan.wire_reach, 0} + tray_of(node).right_middle(); }
  Route route_to(int node) const {
    const auto from = static_cast<int>(*cluster.leader());
    return {tray_of(from).right_middle(), bend_of(from), bend_of(node),
            tray_of(node).right_middle()};
  }

  // It waits at the end of its follower's row, so it's clear which one it is for.
  void draw_next_entry(int node) const {
    const auto entry = cluster.next_entry(node);
    if (!entry) return;
    draw_waiting_envelope(board, {.at = bend_of(node),
                                  .label = name_of(*entry),
                                  .destination = tray_of(node).center(),
                                  .deliver = board.action_for({phrase({"copy-", node + 1}), {}}),
                                  .drop_side = {}});
  }

  Chip chip_of(int node) const {
    if (leads(node)) return {texts::write, board.action_for({"append", {}}), Color::write};
    return {board.fitting({texts::run_for_leader, texts::run_short}, token_of(node).x - 1.8f * em),
            board.action_for({phrase({"elect-", node + 1}), {}}), Color::read};
  }

  void draw_row(int node) const {
    const Box tray = tray_of(node);
    draw_ground(board, tray, 0.6f * em);
    const raft_turns::Log& log = cluster.log(node);
    const Seats slots = row(raft_turns::max_entries, tray.center(), plan.cell_size.x + gap);
    for (std::size_t i = 0; i < raft_turns::max_entries; ++i) {
      const Box cell = Box::around(slots[static_cast<int>(i)], plan.cell_size.x, plan.cell_size.y);
      board.box(cell, 5, {board.theme().region});
      if (i < log.size()) draw_entry(cell, log[i]);
    }
    draw_server(board, {.at = plan.nodes[node],
                        .radius = plan.radius,
                        .number = number_text(node + 1),
                        .name = node_name(node),
                        .value = term_label(board, cluster.term(), 1.8f * plan.radius),
                        .color = leads(node) ? Color::lead : Color::idle,
                        .has_crown = leads(node),
                        .chips = {{chip_of(node)}, Side::left}});
    const Caption caption = caption_of(logs, node);
    if (!caption.is_violation)
      return draw_caption(board, above(tray, 0.2f, Flush::start), caption, tray.width + 1.5f * em);
    draw_stamp(board, above(tray, 0.15f), caption.words);
  }

  void draw_entry(const Box& cell, const raft_turns::Entry& entry) const {
    const bool is_committed = cluster.is_committed(entry);
    const bool is_erased = distributed::contains(cluster.erased(), entry);
    const Color color = is_erased ? Color::bad : is_committed ? Color::good : Color::write;
    draw_tile(board, cell,
              {name_of(entry), color, is_committed, term_label(board, entry.term, cell.width),
               Size::subhead});
  }

  void draw_ann() const {
    const raft_turns::Log &committed = cluster.committed(), &erased = cluster.erased();
    Person person{.feet = plan.ann_feet,
                  .height = plan.ann_height,
                  .faces_left = plan.ann_faces_left,
                  .is_bust = true};
    person.mood = !erased.empty()     ? Mood::wronged
                  : committed.empty() ? Mood::waiting
                                      : Mood::pleased;
    const Box ann = draw_person(board, person).bounds;
    const Anchor speech = beside(ann, plan.speech_side, 1.2f);
    if (!erased.empty()) {
      draw_bubble(board, speech, fill(texts::complaint, {{"write", erased.front().write}}),
                  board.center_at(beside(ann, plan.speech_side, 0), {}), plan.speech_width);
      return;
    }
    const std::string writes =
        committed.empty() ? texts::nothing_yet : writes_in(committed, texts::entry);
    draw_caption(board, speech, {fill(texts::acknowledged_writes, {{"writes", writes}})},
                 plan.speech_width);
  }
};

}  // namespace

void draw_logs_by_hand(Board& board, const LogsByHand& logs) {
  LogsPicture{board, logs}.draw();
}

}  // namespace microsims::election_scene
