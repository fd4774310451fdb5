#include "replication_lag/view_site.hpp"

#include <algorithm>
#include <cmath>

#include "replication_lag/text_lists.hpp"
#include "replication_lag/view_nodes.hpp"
#include "replication_lag/view_phone.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = replication_lag_texts;
using distributed::replication::DatabaseMessageKind;

struct SiteLayout {
  Box phone, nodes, cards[ReplicationLag::nodes];
  float links_width;
  int leader_lane;

  SiteLayout(const Canvas& canvas, const Box& stage, int leader) : leader_lane(leader) {
    const kit::Sizes sizes{canvas.region()};
    const Box inner = stage.inset_by(sizes.pick(16, 6, 5)).middle(1000, sizes.pick(8, 8, 0));
    // On a laptop, the phone leaves room for a callout underneath.
    const bool is_task = canvas.has_cue("task");
    const float indent = is_task ? 0 : sizes.pick(30, 0, 0);
    phone = {inner.x + indent, inner.y,
             std::floor(std::max(80.f, inner.width * sizes.pick(0.17f, 0.16f, 0.235f))),
             inner.height - (is_task ? 0 : sizes.pick(68, 0, 0))};
    links_width = inner.width * sizes.pick(0.125f, 0.135f, is_task ? 0.15f : 0.115f);
    const float x =
        std::floor(phone.right() + inner.width * (is_task ? sizes.pick(0.08f, 0.08f, 0.04f)
                                                          : sizes.pick(0.11f, 0.11f, 0.06f)));
    nodes = {x, inner.y, std::floor(inner.right() - links_width - x), inner.height};
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node)
      cards[node] = node_card(canvas, nodes, node);
  }

  // Lane 0 is the phone, and lane n + 1 is node n.
  kit::Path path(int from, int to) const {
    if (from > to) return path(to, from).back();
    const float y = cards[to - 1].center().y;
    if (from == 0) {
      const float port = phone.center().y + 0.45f * (y - nodes.center().y);
      return kit::horizontal_curve({phone.right(), port}, {nodes.x, y});
    }
    // Longer links swing out farther, so that they nest instead of crossing.
    const float spread = 0.3f * cards[0].height * static_cast<float>(to - from - 2);
    const float start = cards[from - 1].center().y - (from == leader_lane ? spread : 0);
    const float end = y + (to == leader_lane ? spread : 0), edge = nodes.right();
    const float reach = edge + links_width * (0.12f + 0.35f * static_cast<float>(to - from));
    return {{edge, start}, {reach, start}, {reach, end}, {edge, end}};
  }
};

int lane_of_node(NodeId node) {
  return static_cast<int>(node) + 1;
}

bool is_kind(const Message& message, DatabaseMessageKind kind) {
  return message.kind == static_cast<int>(kind);
}

void draw_request_links(const Canvas& canvas, const SiteLayout& layout,
                        const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const ReplicaSet& set = model.set();
  const auto* read = model.current_read();
  const bool writes = !read && (set.last_own() || model.shows_visitors());
  kit::draw_link(
      canvas, layout.path(0, lane_of_node(set.leader())),
      {.hue = writes && model.page().status != ReplicationLag::Shown::lost ? theme.orange : Hue{}});
  if (read) {
    const bool is_stale =
        read->answered_at != distributed::simulation::never && set.outcome(*read).bad();
    kit::draw_link(canvas, layout.path(0, lane_of_node(read->node)),
                   {.hue = is_stale ? theme.red : theme.blue});
  } else if (const auto node = model.read_from();
             node && node != set.leader() && !model.shows_visitors() && !canvas.has_cue("task")) {
    kit::draw_link(canvas, layout.path(0, lane_of_node(*node)));
  }
}

void draw_replication_links(Canvas& canvas, const SiteLayout& layout, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const ReplicaSet& set = model.set();
  const NodeId leader = set.leader();
  const kit::Click click{.control = "cut-leader",
                         .tip = set.cut_off() ? texts::tip_heal : texts::tip_partition};
  const auto path_to = [&](NodeId node) {
    return layout.path(lane_of_node(leader), lane_of_node(node));
  };
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    if (node == leader) continue;
    const bool is_up = set.cluster().up(node);
    kit::draw_link(canvas, model, path_to(node),
                   {.hue = is_up && set.cluster().lag(node) > 0 ? theme.orange : Hue{},
                    .is_cut = !set.cluster().network().connected(leader, node),
                    .is_dashed = !is_up,
                    .has_arrow = is_up,
                    .click = canvas.has_cue("task") ? kit::Click{} : click});
  }
  if (kit::Sizes{canvas.region()}.is_phone() || canvas.has_cue("task") || model.is_holding())
    return;
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    if (node == leader) continue;
    const ImVec2 end = path_to(node).to;
    canvas.muted_text({end.x + 6, end.y + (node > leader ? 13.f : -13.f)},
                      ms_text(1000 * set.settings().way(leader, node)));
  }
}

std::string message_label(const ReplicationLag& model, const Message& message) {
  if (is_kind(message, DatabaseMessageKind::read)) return texts::label_read;
  if (is_kind(message, DatabaseMessageKind::reply)) return texts::label_page;
  if (is_kind(message, DatabaseMessageKind::ack)) return texts::label_ack;
  if (is_kind(message, DatabaseMessageKind::answer)) return texts::phone_saved;
  const std::uint32_t write = model.write_in(message);
  if (write == 0)
    return is_kind(message, DatabaseMessageKind::write) ? texts::label_write : texts::label_log;
  return model.has_visitor_writes() ? ReplicationLag::initial_of(write)
                                    : std::string{model.comment_words(write)};
}

Hue message_hue(const Theme& theme, const ReplicationLag& model, const Message& message) {
  if (is_kind(message, DatabaseMessageKind::read)) return theme.blue;
  if (is_kind(message, DatabaseMessageKind::reply))
    return model.is_bad_answer(message) ? theme.red : theme.blue;
  const bool is_ack =
      is_kind(message, DatabaseMessageKind::ack) || is_kind(message, DatabaseMessageKind::answer);
  return is_ack ? theme.green : theme.orange;
}

// Moves at a constant speed, because easing would bunch messages up at the leader.
float linear_progress(const ReplicationLag& model, const Message& message) {
  const auto elapsed = in_milliseconds(model.now() - message.sent),
             total = in_milliseconds(message.due - message.sent);
  return std::clamp(static_cast<float>(elapsed / std::max(total, 1.0)), 0.f, 1.f);
}

void draw_site_messages(Canvas& canvas, const SiteLayout& layout, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const ReplicaSet& set = model.set();
  const int leader = layout.leader_lane;
  const bool is_narrow = kit::Sizes{canvas.region()}.is_phone();
  const bool is_crowded = set.others_are_writing() || set.cluster().in_flight().size() > 12;
  const bool acks_matter =
      set.settings().mode != distributed::replication::ReplicationMode::asynchronous;
  const auto matters = [&](const Message& message) {
    // The clock may stop before the cross for a lost entry has faded.
    if (model.is_holding() && !message.is_in_flight()) return false;
    return !model.is_held(message) && (acks_matter || !is_kind(message, DatabaseMessageKind::ack));
  };
  const auto is_replication = [](const Message& message) {
    return message.from != 0 && message.to != 0;
  };

  for (const Message& message : model.record().messages()) {
    if (!message.is_in_flight() || !is_replication(message) || !matters(message)) continue;
    const kit::Path path = layout.path(message.from, message.to);
    // A former leader's links aren't drawn, but its last messages still need one.
    if (message.from != leader && message.to != leader)
      kit::draw_link(canvas, path, {.is_dashed = true});
    // Heavy traffic is a stream of small dots, since labels would push each other off the links.
    if (is_crowded && !canvas.reduced_motion()) {
      canvas.disc(path.at(linear_progress(model, message)), 4,
                  message_hue(theme, model, message).fill, theme.region, 1);
    }
  }
  kit::draw_messages(
      canvas, model,
      {.path = [&](int from, int to) { return layout.path(from, to); },
       .label =
           [&](const Message& message) {
             // On a phone, a label would hide all three replication links.
             return is_narrow && is_replication(message) ? std::string{}
                                                         : message_label(model, message);
           },
       .hue = [&](const Message& message) { return message_hue(theme, model, message); },
       .shown =
           [&](const Message& message) {
             return canvas.is_highlighted(message.number) ||
                    (matters(message) && !(is_crowded && is_replication(message)));
           },
       .progress =
           [&](const Message& message, float share) {
             return message.is_in_flight() ? linear_progress(model, message) : share;
           }});
}

// The held log waits beside each replica, and slides into its card when delivered.
void draw_held_log(Canvas& canvas, const SiteLayout& layout, const ReplicationLag& model) {
  const kit::Dim noun = kit::as_noun(canvas, "write");
  const auto& log = model.set().cluster().log(model.set().leader());
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    const auto progress = model.delivery_progress(layout.leader_lane, lane_of_node(node));
    if (!progress) continue;
    const float width = std::min(64.f, layout.links_width - 4);
    const ImVec2 at{layout.nodes.right() + layout.links_width / 2 + 2,
                    layout.cards[node].center().y};
    if (*progress > 0) {
      canvas.disc({at.x + (layout.nodes.right() - at.x) * *progress, at.y}, 7,
                  canvas.theme().orange.fill);
      continue;
    }
    const std::string control = phrase({"deliver-", node});
    const std::string words = model.comment_words(log.back().write);
    kit::draw_waiting_message(
        canvas, model,
        {.at = at,
         .to = layout.cards[node].center(),
         .text = canvas.text_width(words, TextSize::small_strong) + 12 <= layout.links_width ? words
                                                                                             : "",
         .hue = canvas.theme().orange,
         .deliver = {{control, {}}, model.controls().find(control)->label},
         .width = width < 60 ? std::min(width, 45.f) : width});
  }
}

std::vector<kit::Stat> site_stats(const Canvas& canvas, const ReplicationLag& model) {
  const ReplicaSet& set = model.set();
  std::vector<kit::Stat> stats = kit::stats_of(pick(model.facts(), {"writeLatency", "staleReads"}));
  if (model.shows_visitors()) {
    const auto& writes = set.cluster().writes();
    const auto acknowledged =
        std::count_if(writes.begin() + ReplicaSet::writes_before, writes.end(),
                      [](const auto& write) { return write.confirmed; });
    stats = {{texts::acknowledged_writes, phrase({acknowledged})}};
  }
  stats.push_back({texts::lost_in_total, phrase({set.lost().size()}),
                   set.lost().empty() ? Tone::plain : Tone::bad});
  if (!kit::Sizes{canvas.region()}.is_phone() && !model.shows_visitors()) {
    stats.push_back({texts::remedy, texts::remedy_names[static_cast<int>(model.remedy())]});
  }
  return stats;
}

}  // namespace

void draw_site(Canvas& canvas, const Box& area, const ReplicationLag& model) {
  const bool is_task = canvas.has_cue("task");
  const Box stage = area.height < 260 || is_task
                        ? area
                        : kit::draw_facts_strip(canvas, area, site_stats(canvas, model));
  const SiteLayout layout{canvas, stage, lane_of_node(model.set().leader())};
  draw_request_links(canvas, layout, model);
  draw_replication_links(canvas, layout, model);
  draw_phone(canvas, layout.phone, model);
  if (is_task && model.page().status == ReplicationLag::Shown::there) {
    const float padding = kit::Sizes{area}.pick(12, 8, 6),
                height = kit::Sizes{area}.pick(32, 26, 26);
    kit::draw_button(canvas, model,
                     {layout.phone.x + padding, layout.phone.bottom() - padding - height,
                      layout.phone.width - 2 * padding, height},
                     {{"post", {}}}, texts::post_short, canvas.theme().orange);
  }
  draw_node_cards(canvas, layout.nodes, model);
  draw_held_log(canvas, layout, model);
  if (auto callout = phone_callout(canvas.theme(), model);
      callout && !is_task && kit::Sizes{area}.is_laptop()) {
    callout->edge = kit::Edge::below;
    kit::draw_callout(canvas, layout.phone, *callout);
  }
  draw_site_messages(canvas, layout, model);
}

}  // namespace microsims
