// The ring of nodes, with their links, timers, logs and messages.

#include <algorithm>

#include "leader_election/texts.hpp"
#include "leader_election/view/view.hpp"
#include "stage/draw/message_position.hpp"
#include "stage/model/words.hpp"

namespace microsims::election_scene {
namespace {

namespace texts = leader_election_texts;
using namespace cast;
using Role = Electorate::Role;
using Kind = ElectionMessage::Kind;

// `at` is measured from the top of the ring's axis, and the caption and the log from the node.
struct Seat {
  Point at, caption{140, -46}, log{130, 50};
  Side chip = Side::right;
};

// The left half mirrors the right. An even ring has no top seat, so it moves up by `lift`.
struct Ring {
  float radius, lift = 0;
  Seat top, right[3];
};

struct ClusterPlan {
  float axis, caption_width, log_width;
  bool log_hides_caption = false;
  Ring rings[3];  // for 3, for 4 or 5, and for 6 or 7 nodes
};
constexpr ClusterPlan wide_cluster{
    .axis = 388,
    .caption_width = 154,
    .log_width = 153,
    .rings = {{.radius = 64,
               .top = {.at = {0, 100}, .caption = {174, -62}, .log = {150, -2}},
               .right = {{.at = {138, 436}, .caption = {174, -70}, .log = {158, 64}}}},
              {.radius = 64,
               .lift = 50,
               .top = {.at = {0, 100}, .caption = {174, -62}, .log = {150, -8}},
               .right = {{.at = {216, 238}, .caption = {92, -120}, .log = {90, 92}},
                         {.at = {138, 468}, .caption = {174, -60}, .log = {152, 60}}}},
              {.radius = 44,
               .lift = 40,
               .top = {.at = {0, 74}, .log = {128, 0}},
               .right = {{.at = {150, 166}}, {.at = {170, 326}}, {.at = {85, 486}}}}}};
constexpr ClusterPlan narrow_cluster{
    .axis = 195,
    .caption_width = 90,
    .log_width = 80,
    .log_hides_caption = true,
    .rings = {
        {.radius = 33,
         .top = {.at = {0, 60}, .caption = {100, -10}, .log = {90, 0}},
         .right =
             {{.at = {105, 250}, .caption = {40, -78}, .log = {45, -68}, .chip = Side::below}}},
        {.radius = 33,
         .lift = 34,
         .top = {.at = {0, 54}, .caption = {104, -30}, .log = {88, -14}},
         .right = {{.at = {135, 154}, .caption = {16, 66}, .log = {14, 58}, .chip = Side::above},
                   {.at = {62, 278}, .caption = {84, 43}, .log = {78, 38}}}},
        {.radius = 29,
         .lift = 26,
         .top = {.at = {0, 48}, .caption = {88, -18}, .log = {80, -8}},
         .right = {{.at = {73, 104}, .caption = {77, 37}, .log = {77, 35}},
                   {.at = {90, 195}, .caption = {60, 43}, .log = {64, 37}},
                   {.at = {43, 286}, .caption = {79, 37}, .log = {73, 35}}}}}};

struct EnvelopeStyle {
  Text label;
  Color color;
};
// Indexed by Kind.
constexpr EnvelopeStyle envelope_styles[] = {{texts::pill_pre_vote_request, Color::read},
                                             {texts::pill_yes, Color::good},
                                             {texts::pill_vote_request, Color::read},
                                             {texts::pill_yes, Color::good},
                                             {texts::pill_no, Color::bad},
                                             {{}, Color::good},
                                             {texts::message_append, Color::write},
                                             {{}, Color::idle},
                                             {texts::message_election, Color::read},
                                             {texts::message_ok, Color::good},
                                             {texts::message_coordinator, Color::lead}};

struct ClusterPicture {
  Board& board;
  const LeaderElection& model;
  const Electorate& nodes = model.nodes();
  const ClusterPlan& plan = board.pick(wide_cluster, narrow_cluster);
  const Ring& ring = plan.rings[nodes.size() / 2 - 1];
  const float em = board.em();
  const bool has_logs = board.has_layout(Layout::with_logs) && model.is_raft();
  const std::optional<Finding> finding =
      board.has_layout(Layout::with_logs) ? finding_of(model) : std::nullopt;

  void draw() const {
    const bool has_captions = !has_logs || !plan.log_hides_caption;
    draw_panel(board, model, finding && !has_captions ? &*finding : nullptr);
    for (int link = 1; link <= model.links(); ++link) draw_network_link(link);
    for (NodeId node = 0; node < nodes.size(); ++node) draw_node(node);
    for (NodeId node = 0; node < nodes.size(); ++node) {
      if (has_logs) draw_writes(node);
      if (!has_captions) continue;
      draw_caption(board, beside_node(node, seat_of(node).caption),
                   finding && finding->node == node ? finding->caption : caption_of(model, node),
                   plan.caption_width);
    }
    if (board.has_layout(Layout::with_logs)) draw_cluster_chips();
    const bool is_crowded = nodes.cluster().in_flight().size() > 6;
    draw_traffic(board, [&](const Message& message) -> std::optional<Flight> {
      // Time stops when the cluster is at rest, so a lost message would never fade.
      if (nodes.settled()) return {};
      const bool is_heartbeat = !has_logs && static_cast<Kind>(message.kind) == Kind::append;
      const EnvelopeStyle& style =
          envelope_styles[is_heartbeat ? static_cast<int>(Kind::heartbeat) : message.kind];
      const auto from = static_cast<NodeId>(message.from), to = static_cast<NodeId>(message.to);
      // The cut mark already shows where such a message was lost.
      if (!message.is_in_flight() && !nodes.linked(from, to)) return {};
      // Envelopes keep clear of the words on the tokens.
      const Route path = route(from, to).trimmed(1.8f * em, 1.8f * em);
      // Heartbeats and their replies are on the links all the time, and would take a tap that is meant to cut one.
      const auto position = place_of(message, model.now());
      if (position && message.is_in_flight() && style.label.empty()) {
        draw_flying_envelope(board,
                             path.at(board.canvas().reduced_motion() ? 0.5f : position->share), "",
                             style.color);
        return {};
      }
      return Flight{path, is_crowded || !message.is_in_flight() ? Text{} : style.label,
                    style.color};
    });
  }

  // The actions that belong to no single node.
  void draw_cluster_chips() const {
    Anchor at = inside(board.bounds(), Side::above, 0.1f, Flush::start) + Point{2, 0};
    const auto add = [&](const Chip& chip) { at = right_of(draw_chip(board, at, chip)); };
    if (nodes.settled() && !nodes.leader() && model.is_electable()) {
      add({texts::let_it_run, {{"go-on", {}}}});
    } else if (model.is_raft() && nodes.leaders().size() > 1) {
      Text words = texts::write_to;
      for (const NodeId leader : nodes.leaders()) {
        add({fill(words, {{"node", leader + 1}}),
             board.action_for({model.write_control(leader), {}}), Color::write});
        words = board.pick(texts::write_to, texts::write_to_short);
      }
    } else if (model.is_raft()) {
      add({texts::write, {{"write", {}}}, Color::write});
    }
    at = inside(Box{0, 0, 2 * plan.axis - 2, em}, Side::above, 0.1f, Flush::end);
    if (!nodes.is_whole()) add({texts::heal_short, board.action_for({"heal", {}}), Color::good});
  }

  bool is_left(NodeId node) const { return 2 * node >= nodes.size(); }
  Point mirrored(NodeId node, Point offset) const { return Mirror{{}, is_left(node)}(offset); }

  // Here, `at` is a point on the board.
  Seat seat_of(NodeId node) const {
    const NodeId tops = nodes.size() % 2,
                 level = is_left(node) ? nodes.size() - 1 - node : node - tops;
    Seat seat = node < tops ? ring.top : ring.right[level];
    seat.at = Point{plan.axis, tops == 0 ? -ring.lift : 0} + mirrored(node, seat.at);
    seat.chip = Mirror{{}, node < tops || is_left(node)}(seat.chip);
    return seat;
  }
  Point beside_node(NodeId node, Point offset) const {
    return seat_of(node).at + mirrored(node, offset);
  }

  // An arrow that comes from below stops short, or the token's rim would hide its head.
  Route route(NodeId from, NodeId to) const {
    const Point start = seat_of(from).at, end = seat_of(to).at;
    const float rise = std::max((start - end).unit().y, 0.f);
    return Route{start, end}.trimmed(ring.radius, ring.radius * (1.04f + 0.26f * rise));
  }

  // Votes and heartbeats keep their arrows, so that a still picture shows who backs whom.
  Color flow(NodeId from, NodeId to) const {
    if (!nodes.up(from) || !nodes.up(to)) return Color::idle;
    if (nodes.role(from) == Role::leader && nodes.role(to) == Role::follower) {
      const bool follows = model.is_raft() ? nodes.allegiance(to) <= nodes.allegiance(from)
                                           : nodes.allegiance(to) == from + 1;
      return follows ? Color::good : Color::idle;
    }
    if (model.votes(to) > 0 && nodes.raft().backers(to).has(from)) return Color::read;
    for (const auto& packet : nodes.cluster().in_flight()) {
      if (packet.from == from && packet.to == to && packet.kind <= Kind::refusal)
        return packet.kind == Kind::refusal ? Color::bad : Color::read;
    }
    return Color::idle;
  }

  void draw_network_link(int number) const {
    auto [from, to] = LeaderElection::link(number);
    const bool is_cut = model.is_cut(number);
    if (!is_cut && flow(from, to) == Color::idle && flow(to, from) != Color::idle)
      std::swap(from, to);

    const touch::Action toggle{
        {LeaderElection::link_control(number), !is_cut},
        fill(is_cut ? texts::tip_heal : texts::tip_cut, {{"link", model.link_words(number)}})};
    // In an even ring, the longest links all meet in the middle.
    const bool is_diameter = 2 * (std::max(from, to) - std::min(from, to)) == nodes.size();
    draw_link(board, {route(from, to), is_cut, toggle, is_diameter ? 0.3f : 0.5f, flow(from, to)});
  }

  void draw_node(NodeId node) const {
    const Seat seat = seat_of(node);
    const Role role = nodes.role(node);
    const int index = static_cast<int>(node);
    const std::string name = node_name(index);
    const Chip crash = crash_chip({node_id(index), role == Role::down}, role != Role::down, name);
    Chips chips{{crash}, seat.chip, seat.chip == Side::above ? 0.5f * ring.radius : 0};
    if (role == Role::leader && board.shows(Part::staggered_crash)) {
      chips.all.front().action = {{"staggered-crash", {}}, texts::crash_leader};
      chips.is_owner_tappable = false;
      touch::tap(board.canvas(), model, board.to_canvas(box_around(seat.at, ring.radius)),
                 crash.action);
    }
    draw_server(
        board,
        {.at = seat.at,
         .radius = ring.radius,
         .number = number_text(node + 1),
         .name = name,
         .value = model.is_raft() ? term_label(board, nodes.allegiance(node), 2 * ring.radius) : "",
         .detail = role_words(model, node),
         .color = role == Role::leader      ? Color::lead
                  : role == Role::candidate ? Color::read
                                            : Color::idle,
         .health = role == Role::down ? Health::down : Health::up,
         .has_crown = role == Role::leader,
         .chips = chips});
    if (role == Role::leader || role == Role::down) return;
    const auto spent = static_cast<float>(nodes.waited(node));
    draw_timer(board, beside_node(node, Point{1.07f, -0.9f} * ring.radius), 0.34f * ring.radius,
               spent, spent > 0.8f ? Color::bad : Color::write);
  }

  // The latest writes. Any earlier ones peek out from behind the first.
  void draw_writes(NodeId node) const {
    // From x=10 on, the entries are wider.
    const std::size_t slots = model.last_committed() < 8 && plan.log_width > 7 * em ? 3 : 2;
    const std::vector<News> writes = model.writes_of(node);
    const std::size_t first = writes.size() - std::min(writes.size(), slots);
    Box rest = Box::around(beside_node(node, seat_of(node).log), plan.log_width, 1.55f * em + 3);
    const Pen::Scope dimmed = board.fade(nodes.up(node) ? 0 : 0.4f);
    if (first > 0) {
      board.box(left_of(rest, 0).box_for({0.33f * em, 1.4f * em}, em), 2,
                {board.hue(tone_color(writes[first - 1].tone, Color::write)).fill});
    }
    for (std::size_t i = first; i < writes.size(); ++i) {
      const Color color = tone_color(writes[i].tone, Color::write);
      draw_tile(board, cut_left(rest, plan.log_width / static_cast<float>(slots)).inset_by(1.5f),
                {writes[i].head, color, color == Color::good});
    }
  }
};

}  // namespace

void draw_cluster(Board& board, const LeaderElection& model) {
  ClusterPicture{board, model}.draw();
}

}  // namespace microsims::election_scene
