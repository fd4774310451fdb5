// The ring of nodes, and next to each of the three that keep the rows its tree. Under Experiments: what
// finding differences costs, and what reads alone leave behind.

#include <algorithm>

#include "random/distributions.hpp"
#include "repair/read_repair.hpp"
#include "replica_repair/model.hpp"
#include "replica_repair/text_lists.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/cluster.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

namespace {

using RowState = ReplicaRepair::RowState;

// The nodes that keep the rows are one side of the ring: the right one, with their trees beside them, or on
// a phone the lower one, with their trees below them.
struct RingLayout {
  Box field;
  bool stacked;
  float radius = std::clamp(field.height / 14, 13.f, 20.f);

  float tree_height() const { return stacked ? 0.3f * field.height : field.height / 3 - 12; }

  // Through the centres of the nodes.
  Box ring() const {
    if (!stacked)
      return {field.x + 50, field.y + field.height / 6 - 4, 0.3f * field.width,
              field.height * 2 / 3 - 4};
    return {field.x + field.width / 6, field.y + radius + 4, field.width * 2 / 3,
            field.height - tree_height() - 2 * radius - 30};
  }
  ImVec2 place_of(NodeId node) const {
    const Box box = ring();
    const bool home = node < ReplicaRepair::homes;
    const float along = static_cast<float>(home ? node : ReplicaRepair::nodes - 1 - node) / 2;
    if (stacked) return {box.x + along * box.width, home ? box.bottom() : box.y};
    return {home ? box.right() : box.x, box.y + along * box.height};
  }
  // In a flat ring the middle is too close to two of the nodes for a message to be seen.
  ImVec2 client() const {
    const Box box = ring();
    return {stacked && box.height < 140 ? box.x + box.width / 4 : box.centre().x, box.centre().y};
  }
  Box tree_of(NodeId node) const {
    const auto [x, y] = place_of(node);
    const float width = field.width / 3 - 8, height = tree_height();
    if (stacked) return {x - width / 2, field.bottom() - height, width, height};
    const float left = x + radius + 84;  // behind its caption
    return {left, y - height / 2, field.right() - left, height};
  }
};

const Hue& hue_of(const Theme& theme, const ReplicaRepair& model, NodeId node) {
  if (node >= ReplicaRepair::homes) return model.hints_of(node) > 0 ? theme.gold : theme.plain;
  return model.behind(node) > 0 ? theme.red : theme.teal;
}

ClusterPicture picture_of(const Canvas& canvas, const RingLayout& layout,
                          const ReplicaRepair& model) {
  const Theme& theme = canvas.theme();
  ClusterPicture picture;
  picture.nodes.push_back(
      {.centre = layout.client(), .radius = 17, .hue = theme.blue, .label = texts::client});
  for (NodeId node = 0; node < ReplicaRepair::nodes; ++node) {
    const bool up = model.replicas().up(node);
    const bool idle = up && node >= ReplicaRepair::homes && model.hints_of(node) == 0;
    const std::string name = node_name(static_cast<int>(node));
    picture.nodes.push_back(
        {.centre = layout.place_of(node),
         .radius = layout.radius,
         .hue = hue_of(theme, model, node),
         .label = phrase({node + 1}),
         .caption = idle ? "" : model.node_words(node),
         .caption_side = !layout.stacked && node < ReplicaRepair::homes ? Side::right : Side::below,
         .caption_colour =
             node < ReplicaRepair::homes && model.behind(node) > 0 ? theme.red.text : 0,
         .down = !up,
         .tip = fill(up ? texts::stop_tip : texts::start_tip, {{"node", name}}),
         .control = ReplicaRepair::control_of(node)});
  }
  return picture;
}

// The hashes that were compared last are coloured; a row stands below its leaf.
void draw_tree(const Canvas& canvas, const Box& box, const ReplicaRepair& model, NodeId node) {
  const Theme& theme = canvas.theme();
  const int levels = model.replicas().options().tree_levels;
  const float pitch = box.width / static_cast<float>(1 << levels);
  const float cell = std::min(pitch - 1.5f, 16.f),
              down = (box.height - cell - 9) / static_cast<float>(levels);
  const auto at = [&](std::uint32_t of) {
    int level = 0;
    while ((of >> level) > 1) ++level;
    const auto place = static_cast<float>(of - (1u << level)) + 0.5f;
    return ImVec2{box.x + box.width * place / static_cast<float>(1 << level),
                  box.y + 4 + down * static_cast<float>(level)};
  };
  enum { unseen, equal, different };
  std::vector<int> seen(2u << levels);
  for (const auto& look : model.looks()) {
    if (look.a == node || look.b == node) {
      seen[look.node] = std::max<int>(seen[look.node], look.equal ? equal : different);
    }
  }
  const ImU32 colours[] = {faded(theme.line, 0.5f), theme.green.text, theme.red.text};
  for (std::uint32_t of = 1; of < seen.size(); ++of) {
    const ImU32 line = colours[seen[of] == different ? different : unseen];
    if (of > 1) canvas.ink().AddLine(at(of / 2), at(of), line, seen[of] == different ? 2 : 1);
    canvas.disc(at(of), seen[of] == unseen ? 1.5f : 3.f, colours[seen[of]]);
  }
  for (ReplicaRepair::RowId row = 0; row < ReplicaRepair::rows; ++row) {
    const RowState state = model.row_state(node, row);
    const Hue hues[] = {theme.teal, theme.red, theme.plain, theme.purple};
    const Hue& hue = hues[static_cast<int>(state)];
    const Box place{at((1u << levels) + row).x - cell / 2, box.bottom() - cell, cell, cell};
    const bool faint = state == RowState::old || state == RowState::deleted;
    canvas.framed(place, faint ? theme.region : hue.fill, hue.edge, 2,
                  state == RowState::old ? 2 : 1);
    if (canvas.pointed_at(place)) {
      canvas.tooltip(fill(texts::row_tip, {{"row", row + 1},
                                           {"node", node_name(static_cast<int>(node))},
                                           {"state", texts::row_states[static_cast<int>(state)]}}));
    }
  }
}

void draw_trees_chart(const Canvas& canvas, const Box& box, const ReplicaRepair&) {
  constexpr int levels = 10;
  constexpr float most = 100;
  const auto law = [](double rows) {
    return distributed::hashes_by_law(levels, rows < 1 ? 0 : rows);
  };
  const auto run = [](double rows) {
    distributed::Generator chance{1};
    distributed::HashTree a(levels), b(levels);
    for (int i = 0; i < static_cast<int>(rows); ++i) {
      a.change(distributed::uniform_below(chance, 100000), 0, 1);
    }
    return static_cast<double>(compare(a, b).hashes);
  };
  const auto series = law_beside_run(canvas.theme(), texts::by_law, curve(0, most, 50, law),
                                     texts::measured, curve(0, most, 10, run));
  canvas.answer().lines = {texts::trees_words};
  draw_line_chart(canvas, box,
                  {series, most, static_cast<float>(law(most)), texts::trees_x, texts::trees_y});
}

void draw_reads_chart(const Canvas& canvas, const Box& box, const ReplicaRepair&) {
  constexpr float most = 5000;
  // A thousand logarithms for each point: once is enough.
  const auto old = [](double exponent) {
    return curve(0, most, 20, [exponent](double reads) {
      return 100 * distributed::still_old_by_law(1000, exponent, reads);
    });
  };
  static const std::vector<ImVec2> even = old(0), popular = old(1);
  const std::vector<Series> series{{texts::reads_even, even, canvas.theme().green},
                                   {texts::reads_popular, popular, canvas.theme().red}};
  canvas.answer().lines = {texts::reads_words};
  draw_line_chart(canvas, box, {series, most, 100, texts::reads_x, texts::reads_y});
}

void tell_mechanisms(const Canvas& canvas, const Box&, const ReplicaRepair&) {
  canvas.answer().lines = ReplicaRepair::mechanisms();
}

constexpr Question questions[] = {
    {"delete", texts::ask_delete, "delete,days-later"},
    {"mechanisms", texts::ask_mechanisms, "hints,read-repair", answer_by<tell_mechanisms>},
    {"trees", texts::ask_trees, "", answer_by<draw_trees_chart>, 220},
    {"reads", texts::ask_reads, "", answer_by<draw_reads_chart>, 220}};

std::vector<LegendEntry> signs_of(const Theme& theme, const ReplicaRepair& model) {
  std::vector<LegendEntry> signs{{Sign::square, theme.teal, texts::key_new, texts::key_new_short}};
  if (model.revived() > 0) {
    signs.push_back({Sign::square, theme.purple, texts::key_back, texts::key_back_short});
  } else if (model.behind(0) + model.behind(1) + model.behind(2) > 0) {
    signs.push_back({Sign::outline, theme.red, texts::key_old});
  }
  if (!model.looks().empty()) {
    signs.push_back({Sign::disc, theme.green, texts::key_equal, texts::key_equal_short});
    signs.push_back({Sign::disc, theme.red, texts::key_different, texts::key_different_short});
  }
  return signs;
}

class ReplicaRepairView : public ViewOf<ReplicaRepair> {
  void draw(Canvas& canvas, const Box& area, const ReplicaRepair& model) override {
    const Theme& theme = canvas.theme();
    const bool narrow = area.width < narrow_page;
    const Box inner = draw_news(canvas, area, model.news()).middle(widest_row, narrow ? 4 : 12);
    const Box key{inner.x, inner.bottom() - 23, inner.width, 22};
    const RingLayout layout{{inner.x, inner.y + 5, inner.width, key.y - inner.y - 6}, narrow};
    const Box ring = layout.ring();
    canvas.ink().AddRect(ring.low(), ring.high(), faded(theme.line, 0.5f), 16, 0, 2);
    const ClusterPicture picture = picture_of(canvas, layout, model);
    draw_messages(canvas, picture, model);
    draw_nodes(canvas, picture, model);
    for (NodeId node = 0; node < ReplicaRepair::homes; ++node) {
      draw_tree(canvas, layout.tree_of(node), model, node);
    }
    draw_legend(canvas, key, signs_of(theme, model));
  }
};

}  // namespace

extern const Sim replica_repair;
const Sim replica_repair =
    sim_of<ReplicaRepair, ReplicaRepairView>({.id = "replica-repair",
                                              .title = replica_repair_texts::title,
                                              .texts = replica_repair_texts::all_texts,
                                              .step = 0.5,
                                              .first = "write,read,compare,reset",
                                              .questions = questions});

}  // namespace microsims
