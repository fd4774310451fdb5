// Lays out the scene and draws its strip of key figures.

#include "leader_election/view.hpp"

#include <algorithm>

#include "leader_election/texts.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

std::vector<kit::Stat> key_figures(const LeaderElection& model) {
  const NodeId size = model.nodes().size();
  const auto leaders = model.nodes().leaders();
  const auto share = [size](NodeId part) {
    return fill(texts::part_of, {{"part", part}, {"nodes", size}});
  };
  std::vector<kit::Stat> stats{{texts::stat_leader,
                                leaders.empty() ? std::string{texts::none.view()}
                                                : node_names({leaders.begin(), leaders.end()}),
                                leaders.size() == 1 ? Tone::plain : Tone::bad},
                               {texts::stat_running, share(model.running())}};
  if (model.is_raft()) {
    stats.push_back({texts::stat_majority, share(size / 2 + 1)});
    stats.push_back({texts::stat_downtime, ms_text(model.downtime_ms()),
                     model.working_leader() && !model.unseated() ? Tone::plain : Tone::bad});
  }
  return stats;
}

}  // namespace

std::string short_node_name(NodeId node) {
  return fill(texts::short_node, {{"node", node + 1}});
}

void LeaderElectionView::draw(Canvas& canvas, const Box& area, const LeaderElection& model) {
  if (model.by_hand()) return draw_logs_by_hand(canvas, area, model);
  const kit::Sizes sizes{area};
  const bool is_task = canvas.has_cue("task");
  if (is_task && !canvas.has_cue("votes"))
    return draw_election_cluster(canvas, area.inset_by(sizes.pick(16, 8, 5)), model);
  Box ring, table;
  if (sizes.is_phone()) {
    const float height = area.height >= 260 ? 72 : 50;
    table = {area.x + 6, area.bottom() - height - 5, area.width - 12, height};
    ring = {area.x + 5, area.y + 2, area.width - 10, table.y - area.y - 4};
  } else {
    const Box stage = (is_task ? area : kit::draw_facts_strip(canvas, area, key_figures(model)))
                          .inset_by(sizes.pick(16, 8, 8));
    const float width = std::clamp(0.28f * stage.width, 190.f, 270.f);
    table = {stage.right() - width, stage.y, width, stage.height};
    ring = {stage.x, stage.y, stage.width - width - sizes.margin(), stage.height};
  }
  if (!is_task || !model.nodes().leader() || !model.nodes().elections().empty())
    draw_election_table(canvas, table, model);
  draw_election_cluster(canvas, ring, model);
}

}  // namespace microsims
