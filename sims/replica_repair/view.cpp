#include "replica_repair/view.hpp"

#include <algorithm>
#include <vector>

#include "replica_repair/texts.hpp"
#include "replica_repair/view_photo.hpp"
#include "replica_repair/view_tree.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

namespace {

using RowState = ReplicaRepair::RowState;
using RowId = ReplicaRepair::RowId;
using Slot = ReplicaRepair::Slot;

constexpr NodeId replica_count = ReplicaRepair::replica_count;

// A wide scene has each replica's node beside its photos. A phone has all the nodes above the tree.
struct RepairLayout {
  kit::Sizes sizes;
  Box all, client, stand_ins, tree, grid, numbers;
  ImVec2 node[ReplicaRepair::nodes];
  float radius, stand_in_radius;

  // `spread` runs from 0 to 1 as the photos take over the tree's space.
  RepairLayout(const Box& area, float spread)
      : sizes(area), all(area.middle(1060, sizes.margin())) {
    const bool phone = sizes.is_phone();
    const float left = phone ? 20 : 0.3f * all.width, right = sizes.pick(100, 88, 0);
    const float tight_pitch = all.height * (phone ? 0.073f : 0.125f),
                pitch = tight_pitch + spread * all.height * sizes.pick(0.07f, 0.03f, 0.04f),
                number_height = sizes.pick(24, 18, 16);
    numbers = {all.x + left, all.bottom() - sizes.pick(56, 40, 35) - number_height,
               all.width - left - right, number_height};
    grid = {numbers.x, numbers.y - 3 * pitch, numbers.width, 3 * pitch};
    const float top = all.y + (phone ? 0.355f * all.height : sizes.pick(34, 20, 0));
    tree = {grid.x, top, grid.width, grid.y - sizes.pick(16, 11, 8) - top};
    radius = phone ? 13 : std::min(0.36f * tight_pitch, 24.f);
    stand_in_radius = sizes.pick(18, 14, 11);
    if (phone) {
      client = {all.x, all.y + 4, 0.34f * all.width, 28};
      stand_ins = {client.right() + 8, client.y, all.right() - client.right() - 8, client.height};
    } else {
      const float height = sizes.pick(58, 50, 0);
      client = {all.x, grid.center().y - height / 2, 0.39f * left, height};
      stand_ins = {all.x, top - sizes.pick(18, 12, 0),
                   std::min(0.8f * left, left - 2 * radius - sizes.pick(22, 18, 0)),
                   sizes.pick(112, 84, 0)};
    }
    for (NodeId i = 0; i < replica_count; ++i) {
      const auto place = static_cast<float>(i);
      node[i] = phone ? ImVec2{all.x + 18 + place * all.width / 3,
                               all.y + (0.255f + 0.11f * spread) * all.height}
                      : ImVec2{grid.x - radius - sizes.pick(14, 10, 0), row(i).center().y};
      node[replica_count + i] =
          phone ? ImVec2{all.right() - 18 - (2 - place) * 0.135f * all.width, client.center().y - 2}
                : ImVec2{stand_ins.x + stand_ins.width * (0.2f + 0.3f * place),
                         stand_ins.y + sizes.pick(58, 44, 0)};
    }
  }

  Box row(NodeId replica) const {
    return {grid.x, grid.y + grid.height / 3 * static_cast<float>(replica), grid.width,
            grid.height / 3};
  }
  /// The part of a row or of the numbers that belongs to one photo.
  static Box column(const Box& strip, RowId photo) {
    const float width = strip.width / ReplicaRepair::rows;
    return {strip.x + width * static_cast<float>(photo), strip.y, width, strip.height};
  }
  Box photo(NodeId replica, RowId photo_row) const {
    const Box slot = column(row(replica), photo_row);
    const float gap = sizes.pick(5, 4, 3);
    return Box::around(slot.center(), slot.width - gap,
                       std::min(slot.height - gap, 1.35f * slot.width));
  }

  // Where links meet a lane. Lane 0 is the client.
  ImVec2 port(int lane) const {
    if (lane == 0) return sizes.is_phone() ? client.bottom_middle() : client.right_middle();
    const auto [x, y] = node[lane - 1];
    if (lane > static_cast<int>(replica_count))
      return {x, sizes.is_phone() ? y + stand_in_radius : stand_ins.bottom()};
    return sizes.is_phone() ? ImVec2{x, y - radius} : ImVec2{x - radius, y};
  }

  kit::Path path(int from, int to) const {
    if (from > to) return path(to, from).back();
    const ImVec2 start = port(from), end = port(to);
    const bool to_stand_in = to > static_cast<int>(replica_count);
    if (from > 0 && !to_stand_in) {
      const float bulge = (to - from == 1 ? 1.f : 2.f) * sizes.pick(55, 42, 14);
      const ImVec2 way = sizes.is_phone() ? ImVec2{0, -bulge} : ImVec2{-bulge, 0};
      return {start, {start.x + way.x, start.y + way.y}, {end.x + way.x, end.y + way.y}, end};
    }
    if (sizes.is_phone()) {
      if (from == 0 && to_stand_in)
        return {start, {start.x, start.y + 20}, {end.x, end.y + 24}, end};
      return kit::vertical_curve(start, end);
    }
    if (!to_stand_in) return kit::horizontal_curve(start, end);
    if (from == 0) return kit::vertical_curve(client.top_middle(), end);
    return {start, {start.x - 70, start.y}, {end.x, end.y + 50}, end};
  }
};

class RepairScene {
 public:
  RepairScene(Canvas& canvas, const Box& area, const ReplicaRepair& model)
      : canvas_(canvas),
        model_(model),
        spread_(canvas.tween("spread", canvas.has_cue("task") && !canvas.has_cue("tree") ? 1 : 0,
                             0.4f)),
        layout_(area, spread_) {}

  void draw() const {
    draw_links();
    draw_stand_ins();
    const Box& all = layout_.all;
    const float left = sizes_.is_phone() ? all.x : layout_.grid.x;
    if (spread_ < 0.05f)
      draw_merkle_tree(canvas_, layout_.tree, {left, all.y, all.right() - left, 0}, model_);
    for (NodeId node = 0; node < replica_count; ++node) {
      draw_photos(node);
      draw_replica(node);
    }
    draw_numbers();
    if (canvas_.offers("photo")) canvas_.set_control_bounds("photo", layout_.grid);
    kit::draw_client(
        canvas_, layout_.client,
        {.name = texts::client, .value = fill(texts::photo, {{"row", shown_row() + 1}})});
    draw_note();
    kit::draw_messages(
        canvas_, model_,
        {.path = [this](int from, int to) { return layout_.path(from, to); },
         // Hashes travel as dots, since their many labels would cover the client's links.
         .label =
             [this](const Message& message) {
               const bool is_hashes =
                   static_cast<RowMessage::Kind>(message.kind) == RowMessage::Kind::hashes;
               return is_hashes ? std::string{} : model_.label_of(message);
             },
         .draws_paths = true});
  }

 private:
  // Without a selection, an edit moves on to another photo, which a task shows in advance.
  RowId shown_row() const {
    const bool awaits_edit = canvas_.has_cue("edit") && model_.record().messages().empty();
    return awaits_edit ? model_.next_row() : model_.current_row();
  }

  bool is_wrong(NodeId node, RowId row) const {
    const RowState state = model_.row_state(node, row);
    // A write that is still in flight isn't a fault.
    const bool is_arriving = replicas_.up(node) && model_.moving() && state == RowState::stale &&
                             row == model_.current_row() && is_write_in_flight(node);
    return (state == RowState::stale || state == RowState::revived) && !is_arriving;
  }

  bool is_write_in_flight(NodeId node) const {
    const auto packets = replicas_.in_flight();
    return std::any_of(packets.begin(), packets.end(), [node](const auto& packet) {
      return packet.to == node && packet.kind == RowMessage::Kind::write;
    });
  }

  bool is_repaired(NodeId node, RowId row) const {
    return std::any_of(model_.repairs().begin(), model_.repairs().end(),
                       [&](const Slot& slot) { return slot.node == node && slot.row == row; });
  }

  void draw_links() const {
    for (NodeId node = 0; node < replica_count; ++node)
      kit::draw_link(canvas_, layout_.path(0, static_cast<int>(node) + 1),
                     {.is_dashed = !replicas_.up(node)});
    for (const auto& hint : replicas_.hints()) {
      kit::draw_link(
          canvas_,
          layout_.path(static_cast<int>(hint.keeper) + 1, static_cast<int>(hint.owner) + 1),
          {.hue = theme_.orange, .is_dashed = true});
    }
  }

  void draw_node(NodeId node, float radius, const Hue& hue) const {
    const bool up = replicas_.up(node);
    kit::draw_node(canvas_, model_,
                   {.center = layout_.node[node],
                    .radius = radius,
                    .hue = hue,
                    .value = phrase({node + 1}),
                    .is_down = !up,
                    .click = {.control = ReplicaRepair::node_control_id(node),
                              .tip = fill(up ? texts::stop_tip : texts::start_tip,
                                          {{"node", node_name(static_cast<int>(node))}})}});
  }

  void draw_stand_ins() const {
    const Box& box = layout_.stand_ins;
    const float radius = layout_.stand_in_radius;
    if (sizes_.is_phone()) {
      const auto [x, y] = layout_.node[replica_count];
      // The links leave from under the nodes, so the count goes beside them.
      const std::size_t hints = replicas_.hints().size();
      const float right = x - radius - 8;
      canvas_.muted_text({right, y - (hints > 0 ? 7.f : 0.f)}, texts::stand_ins, Align::right,
                         right - box.x);
      if (hints > 0) {
        canvas_.text({right, y + 9}, fill(texts::keeps_hints, {{"count", hints}}),
                     {TextSize::small_strong, theme_.orange.text, Align::right, right - box.x});
      }
    } else {
      kit::draw_panel(canvas_, box, {.title = texts::stand_ins});
    }
    for (NodeId node = replica_count; node < ReplicaRepair::nodes; ++node) {
      const std::size_t hints = model_.hints_of(node);
      draw_node(node, radius, hints > 0 ? theme_.orange : Hue{});
      const float pitch = layout_.node[4].x - layout_.node[3].x;
      if (sizes_.is_phone() || (hints == 0 && pitch < 50)) continue;
      const auto [x, y] = layout_.node[node];
      canvas_.text(
          {x, y + radius + sizes_.pick(16, 14, 12)},
          hints > 0 ? fill(texts::keeps_hints, {{"count", hints}}) : std::string{texts::no_hints},
          {hints > 0 ? TextSize::small_strong : TextSize::small,
           hints > 0 ? theme_.orange.text : theme_.text_soft, Align::center, pitch - 2});
    }
  }

  void draw_replica(NodeId node) const {
    const bool is_healthy =
        replicas_.up(node) && model_.missed_writes(node) == 0 && !model_.has_revived(node);
    draw_node(node, layout_.radius, {});
    const auto [x, y] = layout_.node[node];
    const float left = sizes_.is_phone() ? x + layout_.radius + 7 : layout_.grid.right() + 10;
    const float room =
        sizes_.is_phone() ? layout_.all.width / 3 - 36 : layout_.all.right() - left + 6;
    const bool has_face = canvas_.has_cue("task") && spread_ > 0.95f;
    const float face = has_face ? sizes_.pick(15, 9, 13) : 0;
    const kit::Mood mood = !replicas_.up(node) ? kit::Mood::asleep
                           : is_healthy        ? kit::Mood::happy
                                               : kit::Mood::upset;
    if (has_face) kit::draw_face(canvas_, {left + face + 2, y - face}, face, mood);
    canvas_.text({left, y + (has_face ? 11.f : 0.f)}, model_.node_status(node),
                 {is_healthy ? sizes_.label() : sizes_.label_strong(),
                  is_healthy ? theme_.text_soft : theme_.red.text, Align::left, room});
    if (!sizes_.is_phone()) return;
    canvas_.text({layout_.all.x + 7, layout_.row(node).center().y}, phrase({node + 1}),
                 {TextSize::small_strong, replicas_.up(node) ? theme_.text : theme_.red.text,
                  Align::center});
  }

  Text tip_for(NodeId node, RowId row) const {
    const RowState state = model_.row_state(node, row);
    if (state == RowState::stale) return texts::tip_old;
    if (state == RowState::revived) return texts::tip_back;
    if (state == RowState::newest) return texts::tip_newest;
    return replicas_.copy(node, row).deleted ? texts::tip_tombstone : texts::tip_purged;
  }

  void draw_photos(NodeId node) const {
    canvas_.obstacles().push_back(layout_.row(node));
    for (RowId row = 0; row < ReplicaRepair::rows; ++row) {
      const Box box = layout_.photo(node, row);
      const bool wrong = is_wrong(node, row), marked = wrong || is_repaired(node, row);
      if (marked)
        canvas_.rounded(box.inset_by(-sizes_.pick(3.5f, 2.5f, 2)),
                        wrong ? theme_.red.fill : theme_.green.fill, 4);
      {
        const kit::Dim noun = kit::as_noun(canvas_, wrong ? "bad" : marked ? "good" : "");
        const kit::Dim dim{canvas_, marked                            ? 0.f
                                    : !replicas_.up(node)             ? 0.75f
                                    : has_focus_ && !is_in_focus(row) ? 0.3f
                                                                      : 0.f};
        draw_row_copy(canvas_, box, row, replicas_.copy(node, row));
      }
      const Box slot = RepairLayout::column(layout_.row(node), row);
      if (wrong && canvas_.has_cue("task") && row != model_.current_row() &&
          node == first_wrong(row))
        kit::tap_target(
            canvas_, model_, slot,
            {{"photo", Value{row + 1.0}}, fill(texts::select_photo, {{"row", row + 1}})});
      if (canvas_.clicked("photo", slot)) canvas_.set("photo", Value{row + 1.0});
      if (!canvas_.has_cue("task") && canvas_.is_hovered(slot) && !canvas_.still_over_clicked())
        canvas_.tooltip(fill(tip_for(node, row),
                             {{"row", row + 1}, {"node", node_name(static_cast<int>(node))}}));
    }
  }

  NodeId first_wrong(RowId row) const {
    NodeId node = 0;
    while (node < replica_count && !is_wrong(node, row)) ++node;
    return node;
  }

  // Whether some copy of the photo is wrong or has just been repaired.
  bool is_in_focus(RowId row) const {
    for (NodeId node = 0; node < replica_count; ++node) {
      if (is_wrong(node, row) || is_repaired(node, row)) return true;
    }
    return false;
  }

  bool any_in_focus() const {
    for (RowId row = 0; row < ReplicaRepair::rows; ++row) {
      if (is_in_focus(row)) return true;
    }
    return false;
  }

  void draw_numbers() const {
    for (RowId row = 0; row < ReplicaRepair::rows; ++row) {
      const Box box = RepairLayout::column(layout_.numbers, row);
      const bool is_current = row == shown_row();
      if (!is_current && box.width < 19) continue;
      if (is_current) {
        canvas_.rounded(Box::around(box.center(), sizes_.pick(26, 22, 20), sizes_.pick(18, 15, 14)),
                        theme_.blue.fill, 7);
      }
      canvas_.text(box.center(), phrase({row + 1}),
                   {is_current ? TextSize::small_strong : TextSize::small,
                    is_current ? theme_.blue.ink : theme_.text_soft, Align::center});
    }
  }

  void point_at(RowId row, std::string words, const Hue& hue) const {
    Box target = RepairLayout::column(layout_.numbers, row);
    target.height -= sizes_.pick(4, 5, 8);
    kit::draw_callout(
        canvas_, target,
        {.title = std::move(words), .hue = hue, .edge = kit::Edge::below, .max_width = 300});
  }

  std::string repair_note(const Slot& slot) const {
    using Mechanism = ReplicaRepair::Mechanism;
    if (model_.last_mechanism() == Mechanism::handoff) return texts::callout_handoff;
    if (replicas_.copy(slot.node, slot.row).deleted) return texts::callout_tombstone;
    if (model_.last_mechanism() == Mechanism::read_repair) return texts::callout_read_repair;
    int photos = 0;
    for (RowId row = 0; row < ReplicaRepair::rows; ++row)
      photos += is_repaired(0, row) || is_repaired(1, row) || is_repaired(2, row);
    return fill(texts::callout_copied, {{"count", photos}});
  }

  // The replicas that lack the latest write to a photo: "Node 1 and Node 3".
  std::string lagging_nodes(RowId row) const {
    std::vector<std::string> names;
    for (NodeId node = 0; node < replica_count; ++node) {
      if (is_wrong(node, row)) names.push_back(node_name(static_cast<int>(node)));
    }
    return list_of(names);
  }

  // Below the photos: the latest repair, or else the worst problem, or else how to read the grid.
  void draw_note() const {
    if (!model_.repairs().empty()) {
      const Slot& slot = model_.repairs().back();
      if (replicas_.is_back(slot.row)) return point_at(slot.row, texts::callout_back, theme_.red);
      return point_at(slot.row, repair_note(slot), theme_.green);
    }
    if (const auto slot = model_.missed_delete();
        slot && !is_write_in_flight(slot->node) && (replicas_.up(slot->node) || !model_.moving())) {
      bool has_tombstone = false;
      for (NodeId node = 0; node < replica_count; ++node)
        has_tombstone |= replicas_.copy(node, slot->row).deleted;
      return point_at(slot->row,
                      has_tombstone
                          ? fill(texts::callout_missed_delete, {{"node", lagging_nodes(slot->row)}})
                          : std::string{texts::callout_purged},
                      theme_.red);
    }
    const RowId row = model_.current_row();
    for (NodeId node = 0; node < replica_count; ++node) {
      if (is_wrong(node, row) && model_.row_state(node, row) == RowState::stale &&
          !model_.tree_diff())
        return point_at(row, fill(texts::callout_missed_write, {{"node", lagging_nodes(row)}}),
                        theme_.red);
    }
    const Box& strip = sizes_.is_phone() ? layout_.all : layout_.grid;
    canvas_.text({strip.center().x, layout_.numbers.bottom() + sizes_.pick(22, 18, 16)},
                 texts::grid_caption,
                 {sizes_.label(), theme_.text_soft, Align::center, layout_.all.width});
  }

  Canvas& canvas_;
  const ReplicaRepair& model_;
  const float spread_;
  const RepairLayout layout_;
  const kit::Sizes& sizes_ = layout_.sizes;
  const Theme& theme_ = canvas_.theme();
  const ReplicatedRows& replicas_ = model_.replicas();
  const bool has_focus_ = any_in_focus();
};

}  // namespace

void ReplicaRepairView::draw(Canvas& canvas, const Box& area, const ReplicaRepair& model) {
  canvas.has_cue("search") ? draw_tree_search(canvas, area, model)
                           : RepairScene{canvas, area, model}.draw();
}

}  // namespace microsims
