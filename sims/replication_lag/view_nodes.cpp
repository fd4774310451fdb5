#include "replication_lag/view_nodes.hpp"

#include <algorithm>
#include <cmath>

#include "replication_lag/texts.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = replication_lag_texts;

float heading_height(const Canvas& canvas) {
  return kit::Sizes{canvas.region()}.pick(24, 18, 16);
}

// The parts of a card. A narrow card has its name and status on one line, above the log.
struct CardLayout {
  bool is_stacked;
  float radius, text_x;
  ImVec2 node;
  Box log, read;

  CardLayout(const Canvas& canvas, const Box& card)
      : is_stacked(card.width < (canvas.has_cue("task") ? 400 : 340)) {
    const kit::Sizes sizes{canvas.region()};
    const float padding = sizes.pick(14, 10, 6), middle = card.center().y;
    radius = std::min(sizes.pick(22, 13, 11), 0.3f * card.height);
    node = {card.x + padding + radius + 1, middle};
    text_x = node.x + radius + sizes.pick(14, 10, 9);
    const float x = is_stacked ? text_x : text_x + sizes.pick(122, 116, 116);
    const float height =
        is_stacked ? std::min(22.f, 0.42f * card.height) : std::min(36.f, 0.6f * card.height);
    // A task has a Read button at the end of each card.
    const float button = canvas.has_cue("task") ? sizes.pick(64, 52, 48) : 0;
    const float button_height = std::min(sizes.pick(34, 28, 30), card.height - 6);
    read = {card.right() - padding - button, middle - button_height / 2, button, button_height};
    log = {x, std::floor(is_stacked ? card.bottom() - height - 5 : middle - height / 2),
           read.x - (button > 0 ? padding : 0) - x, height};
  }
};

// The log positions in view, which are the same on every card and follow the longest log.
struct LogWindow {
  bool shows_letters;  // instead of words, so that more of a busy log fits
  std::size_t slots, first;

  LogWindow(const Canvas& canvas, const Box& log, const ReplicationLag& model)
      : shows_letters(model.has_visitor_writes()) {
    const float pitch = shows_letters ? kit::Sizes{canvas.region()}.pick(28, 24, 22) : 50;
    slots = static_cast<std::size_t>(std::clamp(log.width / pitch, 2.f,
                                                shows_letters            ? 16.f
                                                : canvas.has_cue("task") ? 3.f
                                                                         : 5.f));
    first = model.set().longest_log() - std::min(slots, model.set().longest_log());
  }
};

void draw_node_log(const Canvas& canvas, const Box& box, const LogWindow& window,
                   const ReplicationLag& model, NodeId node) {
  const Theme& theme = canvas.theme();
  const ReplicaSet& set = model.set();
  const auto& cluster = set.cluster();
  const auto& log = cluster.log(node);
  for (std::size_t slot = 0; slot < window.slots; ++slot) {
    const Box place = kit::log_slot(box, window.slots, slot);
    const std::size_t position = window.first + slot;
    if (position >= log.size()) {
      if (position < cluster.log(set.leader()).size()) {
        kit::draw_box(canvas, place, {}, kit::Look::dashed);
      } else {
        canvas.fill(place, mixed(theme.card, theme.region, 0.7f), 6);
      }
      continue;
    }
    const std::uint32_t write = log[position].write;
    kit::Pill entry{.text = window.shows_letters ? ReplicationLag::initial_of(write)
                                                 : std::string{model.comment_words(write)},
                    .look = kit::Look::tinted};
    if (cluster.writes()[write - 1].lost) {
      // A line through a single letter would make it hard to read.
      entry = {entry.text, theme.red, window.shows_letters ? kit::Look::solid : kit::Look::dashed,
               !window.shows_letters};
    } else if (write > ReplicaSet::writes_before) {
      entry.hue = theme.orange;
      if (position >= cluster.applied(node)) {
        entry.look = kit::Look::dashed;
      } else if (window.shows_letters || write == cluster.writes().size()) {
        entry.look = kit::Look::solid;
      }
    }
    kit::draw_pill_in(canvas, place, entry);
  }
}

struct NodeStatus {
  std::string words;
  Hue hue{};
};

NodeStatus status_of(const Canvas& canvas, const ReplicationLag& model, NodeId node) {
  const Theme& theme = canvas.theme();
  const ReplicaSet& set = model.set();
  const auto& cluster = set.cluster();
  if (!cluster.up(node)) return {texts::is_off, theme.red};
  if (set.cut_off() == node) return {texts::is_cut_off, theme.red};
  if (model.holds_read(node)) return {texts::holds_read, theme.blue};
  if (node == set.leader()) {
    if (node != 0 && !cluster.degraded()) return {texts::new_leader};
    const bool is_plain =
        set.settings().mode == distributed::replication::ReplicationMode::asynchronous;
    return {canvas.has_cue("task") && is_plain ? "" : model.leader_words()};
  }
  const auto& log = cluster.log(node);
  if (!cluster.diverged(node).empty() ||
      (!log.empty() && cluster.writes()[log.back().write - 1].lost))
    return {texts::has_diverged, theme.red};
  if (cluster.unseen(node) > 0) {
    // Under heavy traffic, this label would flicker.
    if (cluster.lag(node) == 0 && !model.has_visitor_writes())
      return {texts::is_applying, theme.orange};
    // The clock stops for a held log, so a lag in milliseconds would mean nothing.
    if (model.is_holding()) return {texts::is_behind, theme.orange};
    return {fill(texts::lag, {{"time", ReplicationLag::duration_text(cluster.lag_time(node))}}),
            theme.orange};
  }
  const auto* read = model.current_read();
  if (read && read->node == node && read->served_at != distributed::simulation::never &&
      read->waited() > 0 && !model.is_holding()) {
    return {fill(texts::held_read, {{"time", ReplicationLag::duration_text(read->waited())}}),
            theme.blue};
  }
  return {texts::in_step};
}

void draw_card_labels(const Canvas& canvas, const Box& card, const CardLayout& layout,
                      const ReplicationLag& model, NodeId node) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  // A promoted replica keeps its name, so that the text can still refer to it.
  const bool leads_again = node == 0 && model.set().leader() == 0 && model.set().failovers() > 0;
  const std::string name = leads_again ? std::string{texts::leads_again} : model.name(node);
  const NodeStatus status = status_of(canvas, model, node);
  const ImU32 color = kit::text_color(theme, status.hue);
  if (!layout.is_stacked) {
    const float offset = sizes.pick(10, 8, 8), room = layout.log.x - layout.text_x - 4;
    canvas.text({layout.text_x, card.center().y - offset}, name,
                {sizes.pick(TextSize::strong, TextSize::small_strong, TextSize::small_strong),
                 theme.text, Align::left, room});
    canvas.text({layout.text_x, card.center().y + offset}, status.words,
                {sizes.label(), color, Align::left, room});
    return;
  }
  const float y = (card.y + layout.log.y) / 2 + 0.5f;
  canvas.text({layout.text_x, y}, name, {TextSize::small_strong});
  const float room = layout.log.width - canvas.text_width(name, TextSize::small_strong) - 4;
  if (canvas.text_width(status.words, TextSize::small) > room) return;
  canvas.text({layout.log.right(), y}, status.words, {TextSize::small, color, Align::right});
}

void draw_log_heading(const Canvas& canvas, float y, const CardLayout& layout,
                      const LogWindow& window) {
  canvas.muted_text({layout.log.x - 6, y},
                    layout.is_stacked ? texts::log_heading_short : texts::log_heading,
                    Align::right);
  // Three-digit positions don't fit above a single letter.
  const std::size_t stride = window.first + window.slots < 100 ? 1 : 2;
  for (std::size_t slot = stride - 1; slot < window.slots; slot += stride) {
    canvas.muted_text({kit::log_slot(layout.log, window.slots, slot).center().x, y},
                      phrase({window.first + slot + 1}), Align::center);
  }
}

}  // namespace

Box node_card(const Canvas& canvas, const Box& area, NodeId node) {
  const float gap = kit::Sizes{canvas.region()}.pick(14, 5, 4),
              top = area.y + heading_height(canvas);
  const float pitch = std::floor((area.bottom() - top + gap) / ReplicationLag::nodes);
  return {area.x, top + pitch * static_cast<float>(node), area.width, pitch - gap};
}

void draw_node_cards(Canvas& canvas, const Box& area, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const ReplicaSet& set = model.set();
  const CardLayout top{canvas, node_card(canvas, area, 0)};
  const LogWindow window{canvas, top.log, model};
  draw_log_heading(canvas, area.y + heading_height(canvas) / 2 - 2, top, window);
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    const Box card = node_card(canvas, area, node);
    const CardLayout layout{canvas, card};
    const bool is_down = !set.cluster().up(node), leads = node == set.leader() && !is_down;
    const kit::Dim noun = kit::as_noun(canvas, leads ? "lead,write,read" : "write,read");
    kit::draw_panel(canvas, card, {.hue = leads ? theme.gold : Hue{}});
    canvas.obstacles().push_back(card);
    // A task's card has one button, which crashes the node unless it's needed for reading.
    const Command read{phrase({"read-", node}), {}};
    const std::string crash_tip =
        fill(is_down ? texts::tip_restart : texts::tip_crash,
             {{"node", model.name(node)}, {"lag", model.lag_words(node)}});
    const bool has_buttons = canvas.has_cue("task") && set.last_own() && !is_down;
    const bool has_crash_button =
        has_buttons &&
        !kit::draw_button(canvas, model, layout.read, {read}, texts::read_short, theme.blue) &&
        kit::draw_button(canvas, model, layout.read,
                         {{ReplicationLag::id(node), Value{false}}, crash_tip}, texts::crash_short,
                         theme.red);
    kit::draw_node(
        canvas, model,
        {.center = {layout.node.x, layout.node.y + (leads ? 5.f : 0.f)},  // room for the crown
         .radius = layout.radius,
         .value = node == 0 ? std::string{texts::leader_letter} : phrase({node}),
         .is_leader = leads,
         .is_down = is_down,
         .click = has_crash_button
                      ? kit::Click{}
                      : kit::Click{.control = ReplicationLag::id(node), .tip = crash_tip}});
    draw_card_labels(canvas, card, layout, model, node);
    draw_node_log(canvas, layout.log, window, model, node);
  }
}

}  // namespace microsims
