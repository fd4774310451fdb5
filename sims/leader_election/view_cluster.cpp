// The ring of nodes, with their links, logs and messages, and a callout on whatever went wrong.

#include <algorithm>
#include <cmath>

#include "leader_election/texts.hpp"
#include "leader_election/view.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"
#include "stage/scene/space_time.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

using Role = Electorate::Role;
using Kind = ElectionMessage::Kind;

struct Ring {
  ImVec2 center{};
  std::vector<kit::Node> nodes{};
  std::vector<Box> logs{};
  std::size_t slots = 0;
  std::size_t first_write = 0;  // all logs skip the same number, so that they can be compared

  kit::Path path(int link) const {
    const auto [a, b] = LeaderElection::link(link);
    return kit::between(nodes[a], nodes[b]);
  }
};

kit::Node node_at(const Canvas& canvas, ImVec2 center, float radius, NodeId node,
                  const LeaderElection& model) {
  const Electorate& nodes = model.nodes();
  const Role role = nodes.role(node);
  const std::string name = node_name(static_cast<int>(node));
  return {.center = center,
          .radius = radius,
          .hue = role == Role::candidate ? canvas.theme().teal
                 : role == Role::leader  ? canvas.theme().gold
                                         : Hue{},
          .value = radius >= 30 ? name : short_node_name(node),
          .detail = model.is_raft() ? fill(texts::term, {{"term", nodes.allegiance(node)}}) : "",
          .is_leader = role == Role::leader,
          .is_down = role == Role::down,
          .timer = static_cast<float>(nodes.waited(node))};
}

// A phone needs its whole width to keep the links' targets apart.
bool shows_roles(const Canvas& canvas) {
  return !canvas.has_cue("task") || canvas.has_cue("votes") ||
         !kit::Sizes{canvas.region()}.is_phone();
}

Ring arrange(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  constexpr float pi = 3.1415927f;
  const kit::Sizes sizes{canvas.region()};
  const NodeId size = model.nodes().size();
  const auto count = static_cast<float>(size);
  const bool is_roomy = sizes.is_laptop() && box.width >= 560;
  const bool is_tiny = box.width < 330 || box.height < 180;
  const float radius = is_roomy   ? (size > 5 ? 33.f : 35.f)
                       : is_tiny  ? 16.f
                       : size > 5 ? 22.f
                                  : 25.f;
  Ring ring{.slots = box.width < 420 ? 2u : box.width < (is_roomy ? 700 : 560) ? 3u : 4u};
  const float log_width =
      canvas.has_cue("task") ? 68 : static_cast<float>(ring.slots) * (is_roomy ? 46.f : 33.f) - 3;
  const float log_height = is_roomy ? 28 : 20, gap = radius + (is_roomy ? 14.f : 10.f);
  // An odd number of nodes has none at the very bottom, so the ring can extend lower.
  const float lowest = size % 2 ? std::cos(pi / count) : 1;
  const float widest = size == 4 ? 1 : size == 3 || size == 6 ? 0.87f : 0.97f;
  const float above = std::max(radius, 20.f) + (is_roomy ? 22.f : 15.f);
  const float below = size % 2 ? radius + 7 : log_height + 16;
  const float high = (box.height - above - below) / (1 + lowest);
  const float wide = std::min(
      (box.width / 2 - gap - (shows_roles(canvas) ? std::max(log_width, 68.f) : 0)) / widest,
      1.5f * high);
  ring.center = {box.center().x, box.y + above + high};
  std::size_t longest = 0;
  for (NodeId node = 0; node < size; ++node) {
    const float angle = 2 * pi * static_cast<float>(node) / count, across = std::sin(angle);
    const ImVec2 at{ring.center.x + wide * across, ring.center.y - high * std::cos(angle)};
    ring.nodes.push_back(node_at(canvas, at, radius, node, model));
    // The top and bottom nodes have links on both sides, so their logs move out of the way.
    const float top = std::abs(across) > 0.1f ? at.y - log_height / 2 + 9
                      : node == 0             ? at.y - log_height + 3
                                              : at.y + 14;
    ring.logs.push_back(
        {across < -0.1f ? at.x - gap - log_width : at.x + gap, top, log_width, log_height});
    std::size_t writes = 0;
    for (const auto& entry : model.nodes().raft().log(node)) writes += entry.write > 0;
    longest = std::max(longest, writes);
  }
  ring.first_write = longest - std::min(longest, ring.slots);
  return ring;
}

void draw_links(const Canvas& canvas, const Ring& ring, const LeaderElection& model) {
  for (int link = 1; link <= model.links(); ++link) {
    const auto [a, b] = LeaderElection::link(link);
    const kit::Dim dim{canvas, model.nodes().up(a) && model.nodes().up(b) ? 0 : 0.55f};
    const bool can_cut = canvas.has_cue("task") && link <= LeaderElection::links_with_controls &&
                         kit::can_touch(canvas, model, {LeaderElection::link_control(link), {}});
    kit::draw_link(canvas, ring.path(link),
                   {.hue = can_cut ? canvas.theme().green : Hue{}, .is_cut = model.is_cut(link)});
    if (model.is_cut(link))
      canvas.obstacles().push_back(Box::around(ring.path(link).at(0.5f), 16, 16));
  }
}

// In a task, each link has a target of its own, and one stroke can cut several.
void offer_links(Canvas& canvas, const Ring& ring, const LeaderElection& model) {
  for (int link = 1; link <= std::min(model.links(), LeaderElection::links_with_controls); ++link) {
    const bool is_cut = model.is_cut(link);
    const kit::Touch touch{
        {LeaderElection::link_control(link), Value{!is_cut}},
        fill(is_cut ? texts::tip_heal : texts::tip_cut, {{"link", model.link_words(link)}})};
    if (kit::sliceable(canvas, model, ring.path(link), touch, is_cut))
      canvas.disc(ring.path(link).at(0.5f), 12, faded(canvas.theme().line, 0.3f));
  }
}

void draw_ring_node(Canvas& canvas, kit::Node drawn, NodeId node, const LeaderElection& model) {
  const int number = static_cast<int>(node);
  drawn.click = {.control = node_id(number),
                 .tip = fill(drawn.is_down ? texts::tip_restart : texts::tip_crash,
                             {{"node", node_name(number)}})};
  const kit::Dim dim = kit::as_noun(canvas, drawn.is_leader ? "lead" : "peer");
  kit::draw_node(canvas, model, drawn);
}

// Links cross each other, so the one nearest the pointer gets the click. Call this after drawing the
// nodes and messages, which take priority.
void handle_link_clicks(Canvas& canvas, const Ring& ring, const LeaderElection& model) {
  const kit::Path chosen = ring.path(model.chosen_link());
  canvas.set_control_bounds("link", Box::around(chosen.at(0.35f), 24, 24));
  canvas.set_control_bounds("cut-link", Box::around(chosen.at(0.65f), 24, 24));
  const ImVec2 at = canvas.pointer();
  int nearest = 0;
  float least = 10;
  for (int link = 1; link <= model.links(); ++link) {
    const kit::Path path = ring.path(link);
    const float away = distance(at, path.from, path.to);
    if (away >= least) continue;
    least = away;
    nearest = link;
  }
  if (nearest == 0 || !canvas.offers("cut-link")) return;
  const Interaction touch = canvas.touch(phrase({"link ", nearest}), Box::around(at, 2, 2));
  const bool is_cut = model.is_cut(nearest);
  if (touch.hovered && !canvas.still_over_clicked()) {
    kit::draw_link(canvas, ring.path(nearest), {.hue = canvas.theme().accent});
    canvas.tooltip(
        fill(is_cut ? texts::tip_heal : texts::tip_cut, {{"link", model.link_words(nearest)}}));
  }
  if (!touch.clicked) return;
  canvas.set("link", double(nearest));
  canvas.set("cut-link", !is_cut);
}

// The full circle that the timer's arc has to cover.
void draw_timer_track(const Canvas& canvas, const kit::Node& node) {
  if (node.is_down || node.is_leader) return;
  canvas.draw_list().AddCircle(node.center, node.radius + std::min(6.f, node.radius / 4),
                               faded(canvas.theme().line, 0.22f), 48, 3);
}

// The story explains logs in a scene of their own.
bool shows_logs(const Canvas& canvas, const LeaderElection& model) {
  return model.is_raft() && !canvas.has_cue("task");
}

void draw_role(const Canvas& canvas, const Ring& ring, NodeId node, const LeaderElection& model) {
  const kit::Sizes sizes{canvas.region()};
  const Theme& theme = canvas.theme();
  const kit::Node& drawn = ring.nodes[node];
  const Box& log = ring.logs[node];
  const bool is_left = log.x < drawn.center.x;
  const Hue& hue = drawn.is_down ? theme.red : drawn.hue;
  canvas.text({is_left ? log.right() : log.x,
               shows_logs(canvas, model) ? log.y - sizes.pick(12, 9, 9) : log.center().y - 9},
              model.role_words(node),
              {kit::is_idle(theme, hue) ? sizes.label() : sizes.label_strong(),
               kit::text_color(theme, hue), is_left ? Align::right : Align::left});
}

void draw_node_log(const Canvas& canvas, const Ring& ring, NodeId node,
                   const LeaderElection& model) {
  const auto& raft = model.nodes().raft();
  const auto& log = raft.log(node);
  const Box& box = ring.logs[node];
  std::size_t writes = 0;
  std::vector<kit::LogEntry> entries;
  for (std::size_t i = 0; i < log.size(); ++i) {
    // A new leader's no-op is left out, because it would look like a write that survived.
    if (log[i].write == 0 || writes++ < ring.first_write) continue;
    const bool is_committed = i < raft.promises().applied().size();
    entries.push_back({.text = fill(texts::entry, {{"write", log[i].write}}),
                       .is_committed = is_committed,
                       .is_lost = model.is_doomed(node, i),
                       .hue = is_committed ? canvas.theme().green : canvas.theme().orange});
  }
  const kit::Dim dim{canvas, model.nodes().up(node) ? 0 : 0.5f};
  kit::draw_log(canvas, box, ring.slots, entries);
  if (canvas.is_hovered(box)) {
    canvas.tooltip(fill(texts::log_tip, {{"node", node_name(static_cast<int>(node))}}));
  }
}

std::string label_of(Kind kind, bool names_heartbeats) {
  switch (kind) {
    case Kind::pre_vote_request:
      return texts::pill_pre_vote_request;
    case Kind::vote_request:
      return texts::pill_vote_request;
    case Kind::pre_vote:
    case Kind::vote:
      return texts::pill_yes;
    case Kind::refusal:
      return texts::pill_no;
    case Kind::heartbeat:
      return names_heartbeats ? std::string{texts::message_heartbeat.view()} : "";
    case Kind::append:
      return texts::message_append;
    case Kind::ack:
      return {};
    case Kind::election:
      return texts::message_election;
    case Kind::coordinator:
      return texts::message_coordinator;
    default:
      return texts::message_ok;
  }
}

void draw_traffic(Canvas& canvas, const Ring& ring, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  const bool names_heartbeats = kit::Sizes{canvas.region()}.is_laptop();
  const bool is_crowded =
      !kit::Sizes{canvas.region()}.is_laptop() && model.nodes().cluster().in_flight().size() > 6;
  kit::draw_messages(
      canvas, model,
      {.path =
           [&](int from, int to) {
             return kit::between(ring.nodes[static_cast<NodeId>(from)],
                                 ring.nodes[static_cast<NodeId>(to)]);
           },
       .label =
           [&](const Message& message) {
             return is_crowded ? "" : label_of(static_cast<Kind>(message.kind), names_heartbeats);
           },
       .hue =
           [&](const Message& message) {
             switch (static_cast<Kind>(message.kind)) {
               case Kind::pre_vote_request:
               case Kind::vote_request:
               case Kind::election:
                 return theme.teal;
               case Kind::refusal:
                 return theme.red;
               case Kind::heartbeat:
               case Kind::coordinator:
                 return theme.gold;
               case Kind::append:
                 return theme.orange;
               case Kind::ack:
                 return Hue{};
               default:
                 return theme.green;
             }
           }});
}

struct Finding {
  NodeId node;
  kit::Callout callout;
};

std::optional<Finding> raft_finding(const Canvas& canvas, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  const Electorate& nodes = model.nodes();
  const auto reach = [&](NodeId node) {
    return fill(texts::callout_reach_detail,
                {{"part", model.reached(node)}, {"nodes", nodes.size()}});
  };
  if (model.gave_up()) {
    return Finding{model.discarded_by(),
                   {fill(texts::callout_discarded, {{"write", model.gave_up()}}),
                    texts::callout_discarded_detail, theme.red}};
  }
  for (const NodeId leader : nodes.leaders()) {
    if (!model.reaches_majority(leader))
      return Finding{leader, {texts::callout_stranded, reach(leader), theme.red}};
  }
  if (!model.is_electable()) {
    if (const auto candidate = model.front_runner())
      return Finding{*candidate, {texts::callout_no_majority, reach(*candidate), theme.red}};
    for (NodeId node = 0; node < nodes.size(); ++node) {
      if (nodes.up(node))
        return Finding{node, {texts::callout_no_majority, reach(node), theme.red}};
    }
  }
  if (model.unseated()) {
    if (!kit::Sizes{canvas.region()}.is_laptop() && nodes.size() > 3) {
      return Finding{model.last_unseated(), {texts::callout_deposed_short, "", theme.red}};
    }
    return Finding{
        model.last_unseated(),
        {fill(texts::callout_deposed, {{"count", model.unseated()}}),
         fill(texts::callout_deposed_detail, {{"time", ms_text(model.downtime_ms())}}), theme.red}};
  }
  for (NodeId node = 0; node < nodes.size() && !nodes.leader(); ++node) {
    if (nodes.up(node) && model.lacks_write(node)) {
      return Finding{node,
                     {fill(texts::callout_stale, {{"write", model.last_saved()}}),
                      texts::callout_stale_detail, theme.red}};
    }
  }
  if (const auto node = model.failed_pre_voter(); node && nodes.cluster().in_flight().empty()) {
    return Finding{*node, {texts::callout_pre_vote, texts::callout_pre_vote_detail, theme.green}};
  }
  return std::nullopt;
}

std::optional<Finding> bully_finding(const Canvas& canvas, const LeaderElection& model) {
  const auto leaders = model.nodes().leaders();
  if (leaders.size() < 2) return std::nullopt;
  return Finding{
      leaders.front(),
      {texts::callout_split_brain,
       fill(texts::callout_split_brain_detail, {{"count", leaders.size()}}), canvas.theme().red}};
}

void draw_finding(const Canvas& canvas, const Ring& ring, const LeaderElection& model) {
  auto finding = model.is_raft() ? raft_finding(canvas, model) : bully_finding(canvas, model);
  if (!finding) return;
  const kit::Node& node = ring.nodes[finding->node];
  // Prefer the outside of the ring, where the callout hides no links.
  finding->callout.edge = finding->node == 0              ? kit::Edge::left
                          : node.center.y < ring.center.y ? kit::Edge::below
                                                          : kit::Edge::above;
  if (!kit::Sizes{canvas.region()}.is_laptop()) {
    // A small scene has room for a second line only if the ring is sparse.
    if (ring.nodes.size() > 3) finding->callout.detail.clear();
    finding->callout.max_width = kit::Sizes{canvas.region()}.is_phone() ? 144 : 190;
  }
  // Leave room for the crown.
  kit::draw_callout(
      canvas,
      node.bounds().inset_by(node.is_leader && finding->callout.edge == kit::Edge::above ? -12 : 0),
      finding->callout);
}

}  // namespace

void draw_election_cluster(Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Ring ring = arrange(canvas, box, model);
  draw_links(canvas, ring, model);
  for (NodeId node = 0; node < model.nodes().size(); ++node) {
    draw_timer_track(canvas, ring.nodes[node]);
    draw_ring_node(canvas, ring.nodes[node], node, model);
    if (shows_roles(canvas)) draw_role(canvas, ring, node, model);
    if (shows_logs(canvas, model)) draw_node_log(canvas, ring, node, model);
  }
  // A task's sentence says what a callout would.
  const bool is_task = canvas.has_cue("task");
  if (!is_task) draw_finding(canvas, ring, model);
  draw_traffic(canvas, ring, model);
  is_task ? offer_links(canvas, ring, model) : handle_link_clicks(canvas, ring, model);
}

}  // namespace microsims
