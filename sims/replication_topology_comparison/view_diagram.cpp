#include "replication_topology_comparison/view_diagram.hpp"

#include <algorithm>

#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = replication_topology_comparison_texts;

using distributed::replication::DatabaseMessageKind;
using distributed::replication::Role;

struct Arrangement {
  ImVec2 seats[World::nodes];      // as shares of the space that the nodes' centers span
  float radii_across, radii_down;  // how many node radii that space must have room for
};
constexpr Arrangement tree{{{.5f, 0}, {0, 1}, {.333f, 1}, {.667f, 1}, {1, 1}}, 9.5f, 5.4f};
constexpr Arrangement fan{{{.5f, 0}, {0, .3f}, {.3f, 1}, {.7f, 1}, {1, .3f}}, 8.2f, 5.4f};
constexpr Arrangement shores{{{.16f, 0}, {0, 1}, {.82f, 0}, {.6f, 1}, {1, 1}}, 7.8f, 5.4f};
constexpr Arrangement arc{{{0, .55f}, {.25f, .9f}, {.5f, 1}, {.75f, .9f}, {1, .55f}}, 11.4f, 3};
constexpr Arrangement bowl{{{0, 0}, {.1f, 1}, {.5f, 1}, {.9f, 1}, {1, 0}}, 8.2f, 4.2f};

constexpr float min_radius_for_balance = 19;

class Diagram {
 public:
  Diagram(Canvas& canvas, const Box& box, Topology topology,
          const ReplicationTopologyComparison& model)
      : canvas_(canvas),
        theme_(canvas.theme()),
        model_(model),
        clusters_(model.clusters()),
        database_(clusters_.of(topology)),
        box_(box),
        topology_(topology),
        is_alone_(canvas.has_cue("one-bank")),
        is_active_(topology == model.topology() && !canvas.has_cue("race")),
        is_tiny_(box.width < 100),
        has_regions_(model.world().regions || clusters_.is_cable_cut() || canvas.has_cue("ocean")) {
    lay_out_nodes(lay_out_clients());
  }

  void draw() {
    if (has_regions_) draw_border();
    topology_ == Topology::leaderless ? draw_quorum_links() : draw_leader_links();
    // A lifted deposit claims the nodes as its drop spots before they become targets themselves.
    std::optional<kit::Drag> bills[2];
    for (std::size_t client = 0; client < clients_.size(); ++client)
      bills[client] = drag_bill(client);
    for (std::size_t client = 0; client < clients_.size(); ++client)
      draw_client(client, bills[client].has_value());
    for (const NodeId node : World::all) draw_node(node);
    if (!bills[0] != !bills[1]) send_on_tap(bills[0] ? 0 : 1);
    if (topology_ == Topology::leaderless) draw_quorum_label();
    for (const NodeId node : World::all) draw_held_copy(node);
    for (std::size_t client = 0; client < 2; ++client) {
      if (bills[client]) draw_bill(client, *bills[client]);
    }
    for (std::size_t client = 0; client < 2; ++client) draw_messages(client);
  }

 private:
  // Returns the top of the room that is left for the nodes.
  float lay_out_clients() {
    if (is_tiny_ && topology_ != Topology::leaderless) return box_.y + 1;
    const bool is_tall = box_.height >= 240,
               has_two = !is_tiny_ && has_two_clients(canvas_, topology_, model_);
    float height = is_tiny_ ? 15 : is_tall ? 40 : is_active_ && box_.height >= 100 ? 28 : 20;
    float width = is_tiny_ ? 42 : is_active_ && box_.width >= 240 ? 132 : 72;
    if (is_alone_) {
      width = client_width(box_);
      height = (width >= 170 ? 60.f : 40.f) + (canvas_.has_cue("timestamps") ? 16.f : 0);
    }
    if (has_two) {
      width = std::min(
          width, box_.width / 2 - (topology_ == Topology::leaderless && !is_alone_ ? 18.f : 3.f));
      clients_ = {{box_.x, box_.y, width, height}, {box_.right() - width, box_.y, width, height}};
    } else {
      const float x = is_tiny_                                       ? box_.x
                      : !has_regions_                                ? box_.center().x - width / 2
                      : World::is_in_region_b(model_.world().home()) ? box_.right() - width
                                                                     : box_.x;
      clients_ = {{x, box_.y, width, height}};
    }
    return box_.y + height + (is_tiny_ ? 6 : std::clamp(box_.height * 0.11f, 10.f, 56.f));
  }

  void lay_out_nodes(float top) {
    const bool is_wide = box_.width >= 280;
    const Arrangement& arrangement = has_regions_ || topology_ == Topology::multi_leader ? shores
                                     : topology_ == Topology::leaderless ? (is_wide ? arc : bowl)
                                     : is_wide                           ? tree
                                                                         : fan;
    const float height = box_.bottom() - 2 - top;
    // Held copies need room between the rows, and a low diagram needs the rows closer together.
    const float radii_down = is_alone_ && &arrangement != &arc ? 6.8f
                             : height < 130 ? std::min(arrangement.radii_down, 4.7f)
                                            : arrangement.radii_down;
    radius_ = std::clamp(std::min(box_.width / arrangement.radii_across, height / radii_down), 7.5f,
                         is_alone_ ? 52.f : 40.f);
    field_ = {box_.x + radius_ + 1, top + radius_, box_.width - 2 * radius_ - 2,
              height - 2 * radius_};
    // After a failover, the new leader trades seats with node 1.
    const bool trades = topology_ == Topology::single_leader && !has_regions_;
    const NodeId head = trades ? clusters_.single().leader() : 0;
    for (const NodeId node : World::all) {
      const NodeId seat = node == head ? 0 : node == 0 ? head : node;
      const ImVec2 place = arrangement.seats[seat];
      centers_[node] = {field_.x + field_.width * place.x, field_.y + field_.height * place.y};
    }
  }

  bool leads(NodeId node) const { return database_.role(node) == Role::leader; }
  Box bounds_of(NodeId node) const { return Box::around(centers_[node], 2 * radius_, 2 * radius_); }

  kit::Path client_path(std::size_t client, NodeId node) const {
    const Box& card = clients_[std::min(client, clients_.size() - 1)];
    // Fan the links out along the card, so that they don't overlap.
    const float reach = card.width / 2 - 8, x = card.center().x;
    const ImVec2 from{x + std::clamp((centers_[node].x - x) * 0.3f, -reach, reach),
                      card.bottom() + 1};
    return path_between(from, 0, centers_[node], radius_ + 2);
  }

  kit::Path node_path(NodeId from, NodeId to) const {
    return path_between(centers_[from], radius_ + 1, centers_[to], radius_ + 2);
  }

  // A link lights up while it carries a write.
  void draw_link(const kit::Path& path, NodeId from, NodeId to, bool is_usable) const {
    bool is_busy = false;
    for (const auto& packet : database_.in_flight()) {
      is_busy |=
          packet.from == from && packet.to == to && !packet.lost() &&
          (packet.kind == DatabaseMessageKind::write || packet.kind == DatabaseMessageKind::data);
    }
    const kit::Dim dim = kit::as_noun(canvas_, is_busy ? "write" : "");
    kit::draw_link(canvas_, path,
                   {.hue = is_busy ? theme_.orange : Hue{},
                    .is_dashed = !is_usable,
                    .has_arrow = is_usable && path.length() >= 9});
  }

  // Whether to draw a link from the client to this leader.
  bool uses(std::size_t client, NodeId leader) const {
    if (topology_ == Topology::single_leader) return true;
    const std::size_t write = clusters_.last_write_of(topology_, client);
    if (write > 0) return clusters_.multi().takers()[write - 1] == leader;
    return !is_alone_ && Clusters::leaders[client] == leader;
  }

  void draw_leader_links() const {
    const bool is_single = topology_ == Topology::single_leader;
    for (const NodeId leader : World::all) {
      if (!leads(leader)) continue;
      const bool is_up = clusters_.up(leader);
      for (std::size_t client = 0; client < clients_.size(); ++client) {
        if (!uses(client, leader)) continue;
        draw_link(client_path(client, leader), Clusters::client, leader,
                  is_up && !clusters_.is_across_cut(Clusters::leaders[client], leader));
      }
      for (const NodeId to : World::all) {
        if (to == leader || !(is_single || leads(to) || clusters_.multi().leader_of(to) == leader))
          continue;
        kit::Path path = node_path(leader, to);
        // Each leader draws the half with its own arrowhead, which makes a two-way arrow.
        if (leads(to)) path = kit::straight(path.at(0.5f), path.to);
        draw_link(path, leader, to,
                  is_up && clusters_.up(to) && !clusters_.is_across_cut(leader, to));
      }
    }
  }

  void draw_quorum_links() const {
    const SiblingStore& store = clusters_.leaderless();
    for (std::size_t client = 0; client < clients_.size(); ++client) {
      std::vector<NodeId> targets;
      if (const std::size_t write = clusters_.last_write_of(topology_, client); write > 0) {
        targets = store.targets(write);
      } else if (!is_alone_) {
        // Before the first write, show a typical quorum.
        const std::size_t count = model_.rules().write_to_all ? World::nodes : model_.rules().w;
        const std::size_t spare = World::nodes - count,
                          first = clients_.size() > 1 ? client * spare : spare / 2;
        for (std::size_t i = 0; i < count; ++i) targets.push_back(static_cast<NodeId>(first + i));
      }
      for (const NodeId node : targets)
        draw_link(client_path(client, node), store.client(client), node, clusters_.up(node));
    }
  }

  void draw_quorum_label() const {
    const Box& card = clients_[0];
    const bool is_large = radius_ >= 26;
    const TextSize size = is_large                       ? TextSize::large
                          : is_tiny_ || box_.width < 150 ? TextSize::small_strong
                                                         : TextSize::medium_strong;
    const std::string label = fill(texts::badge_w, {{"w", model_.rules().w}});
    const float half = canvas_.text_width(label, size) / 2 + (is_tiny_ ? 2.f : 7.f);
    ImVec2 at{card.x - half >= box_.x + half ? card.x - half : card.right() + half,
              card.center().y};
    if (clients_.size() > 1) at.x = box_.center().x;
    // The statement and the Sync button are between the clients.
    if (clients_.size() > 1 && is_alone_) at = {box_.x + half, box_.bottom() - 10};
    if (clients_.size() > 1 && is_alone_ && has_regions_) at.x = field_.x + field_.width * 0.27f;
    if (is_tiny_ && at.x + half > box_.right() + 3) at = {box_.x + half, box_.y - 9};
    canvas_.text(at, label, {size, theme_.orange.text, Align::center});
  }

  void draw_border() {
    const float x = field_.x + field_.width * 0.43f, top = field_.y - radius_ * 0.6f;
    const bool is_cut = clusters_.is_cable_cut();
    if (is_alone_) {
      const Box ocean{x - radius_ * 0.45f, top, radius_ * 0.9f, box_.bottom() - top};
      canvas_.fill(ocean, kit::tint_color(theme_, is_cut ? theme_.red : theme_.blue), 8);
    } else {
      draw_dashes(canvas_, {{x, top}, {x, box_.bottom()}}, is_cut ? theme_.red.fill : theme_.line,
                  1.5f, 4);
    }
    if (!is_cut) return;
    const ImVec2 at{x, field_.center().y};
    draw_cross(canvas_, at, std::max(4.f, radius_ * 0.3f), theme_.red.text);
    if (is_active_)
      kit::tap_target(canvas_, model_, Box::around(at, 0, 0),
                      {{"cable-cut", false}, texts::repair_cable});
  }

  Box pocket_of(std::size_t client) const {
    const Box& card = clients_[client];
    const float body = card.height - (canvas_.has_cue("timestamps") ? 16.f : 0);
    const float width = card.width >= 170 ? 80 : 52, height = std::min(body - 6, width * 0.52f);
    return {card.right() - width - (body - height) / 2, card.y + (body - height) / 2, width,
            height};
  }

  // The deposit that the client has in hand, if any. In a task, each client has only one.
  std::optional<kit::Drag> drag_bill(std::size_t client) {
    const bool is_spent =
        clusters_.last_write_of(topology_, client) > 0 &&
        !(topology_ == Topology::leaderless && clusters_.unfinished_write(client));
    if (!is_active_ || clients_[client].width < 92) return std::nullopt;
    if (is_spent && (is_alone_ || clusters_.moving(topology_))) return std::nullopt;
    kit::Draggable bill{.id = phrase({"deposit-", client + 1}),
                        .label = fill(texts::bill, {{"name", name_on_card(client)}}),
                        .box = pocket_of(client),
                        .spots = {}};
    bool can_go = false;
    for (const NodeId node : World::all) {
      const Command command{carry_id(client, node), {}};
      can_go |= kit::can_touch(canvas_, model_, command);
      bill.spots.push_back({bounds_of(node).inset_by(-5), {command, node_name(node)}});
    }
    if (!can_go && !is_alone_) return std::nullopt;
    return kit::draggable(canvas_, model_, bill);
  }

  void draw_bill(std::size_t client, const kit::Drag& drag) const {
    const Box pocket = pocket_of(client);
    const Box box = Box::around(drag.at, pocket.width, pocket.height)
                        .inset_by(drag.is_lifted    ? -3.f
                                  : drag.is_hovered ? -1.5f
                                                    : 0.f);
    const kit::Dim dim = kit::as_noun(canvas_, "write");
    canvas_.fill(box, kit::stroke_color(theme_, theme_.orange), 5);
    canvas_.fill(box.inset_by(2), kit::bold_color(theme_, theme_.orange), 3);
    canvas_.text(
        drag.at, deposit_text(Clusters::carried_amounts[client]),
        {pocket.width >= 80 ? TextSize::large : TextSize::medium_strong, 0, Align::center});
  }

  // With one deposit in hand and no nodes to crash, a tap on a node is as good as a drag.
  void send_on_tap(std::size_t client) {
    for (const NodeId node : World::all) {
      const Command command{carry_id(client, node), {}};
      if (!canvas_.offers(node_id(node)) && kit::can_touch(canvas_, model_, command) &&
          canvas_.clicked(phrase({"under ", command.id}), bounds_of(node)))
        canvas_.press(command.id);
    }
  }

  static std::string deposit_text(std::int64_t amount) {
    return amount == 0 ? "" : fill(texts::deposit, {{"amount", dollars_text(amount)}});
  }

  Text name_on_card(std::size_t client) const {
    return clients_.size() == 1 && !is_alone_ ? texts::client : name_of_client(client);
  }

  void draw_client(std::size_t client, bool has_bill) const {
    const Box& card = clients_[client];
    const std::size_t write = clusters_.last_write_of(topology_, client);
    const bool is_saved =
        write > 0 && database_.writes()[write - 1].acknowledged_at <= clusters_.now();
    const Hue hue = write == 0 ? Hue{} : is_saved ? theme_.green : theme_.orange;
    const kit::Dim dim = kit::as_noun(canvas_, "write");
    canvas_.fill(card, write == 0 ? theme_.line : kit::stroke_color(theme_, hue), 7);
    canvas_.fill(card.inset_by(is_tiny_ ? 1 : 2), theme_.card, 5.5f);
    canvas_.obstacles().push_back(card);

    const bool is_large = card.width >= 170, has_status = is_alone_ && write > 0;
    const float room = (has_bill ? pocket_of(client).x : card.right()) - card.x;
    const float x = card.x + room / 2, y = pocket_of(client).center().y, spread = is_large ? 12 : 8;
    std::string name = name_on_card(client);
    if (has_status && !has_bill)
      append(name, {" ", deposit_text(clusters_.deposits(topology_)[write - 1].amount)});
    canvas_.text({x, has_status ? y - spread : y}, name,
                 {is_large            ? TextSize::large
                  : card.height >= 28 ? TextSize::medium_strong
                                      : TextSize::small_strong,
                  0, Align::center, room - 2});
    if (!has_status) return;
    const SiblingStore& store = clusters_.leaderless();
    const bool is_leaderless = topology_ == Topology::leaderless;
    std::string status = is_saved ? texts::client_saved : texts::client_waiting;
    if (!is_saved && is_leaderless)
      status = fill(texts::client_acks,
                    {{"acks", store.acknowledgments(write)}, {"w", model_.rules().w}});
    canvas_.text(
        {x, y + spread}, status,
        {is_large ? TextSize::strong : TextSize::small_strong, hue.text, Align::center, room - 2});
    if (!canvas_.has_cue("timestamps") || !is_leaderless) return;
    canvas_.text(
        {card.center().x, card.bottom() - 12},
        fill(texts::client_read, {{"balance", dollars_text(store.base(write))}, {"minute", write}}),
        {is_large ? TextSize::medium : TextSize::small, theme_.text_soft, Align::center,
         card.width - 4});
  }

  void draw_node(NodeId node) {
    const Role role = database_.role(node);
    const bool is_up = clusters_.up(node);
    // A task only crashes nodes, and has Undo to bring one back.
    const bool is_hovered =
        is_active_ && (is_up || !canvas_.has_cue("task")) &&
        kit::tap_target(
            canvas_, model_, bounds_of(node),
            {{node_id(node), !is_up},
             fill(is_up ? texts::crash_node : texts::restart_node, {{"node", node + 1}})});
    const auto siblings = clusters_.siblings(topology_, node);
    const bool is_split = is_up && !siblings.empty();
    const Hue hue = !is_up                 ? theme_.red
                    : role == Role::leader ? theme_.gold
                    : role == Role::peer   ? theme_.teal
                                           : Hue{};
    const kit::Dim dim = kit::as_noun(canvas_, !is_up                 ? "bad"
                                               : role == Role::peer   ? "peer"
                                               : role != Role::leader ? ""
                                               : is_split             ? "lead,conflict"
                                                                      : "lead");
    const ImVec2 at = centers_[node];
    const ImU32 inside = is_up ? kit::bold_color(theme_, hue) : kit::tint_color(theme_, hue);
    if (is_split) canvas_.disc(at, radius_ * 1.16f + 1, theme_.purple.fill);
    canvas_.disc(at, radius_, is_hovered ? mixed(inside, theme_.card, 0.45f) : inside,
                 kit::is_idle(theme_, hue) ? theme_.line : kit::stroke_color(theme_, hue),
                 radius_ < 14 ? 1.5f : 2.5f);
    canvas_.obstacles().push_back(bounds_of(node));
    if (role == Role::leader && is_up && radius_ >= 14)
      draw_crown(canvas_, {at.x - radius_ * 0.8f, at.y - radius_ * 0.9f}, radius_ * 0.4f + 7);
    draw_face(node, siblings);
  }

  void draw_face(NodeId node, const std::vector<BalanceVersion>& siblings) const {
    const float x = centers_[node].x, y = centers_[node].y;
    const bool is_up = clusters_.up(node);
    const auto write = [&](float dy, std::string_view text, TextSize size) {
      canvas_.text({x, y + dy}, text, {size, is_up ? theme_.text : theme_.red.text, Align::center});
    };
    const std::string number = number_text(node + 1);
    if (radius_ < min_radius_for_balance) {
      write(0, number, radius_ >= 13 ? TextSize::medium_strong : TextSize::small_strong);
      const ImVec2 corner{x + radius_ * 0.8f, y - radius_ * 0.8f};
      if (!is_up) return draw_cross(canvas_, corner, 3, theme_.red.text);
      const auto& writes = database_.writes();
      if (!writes.empty() && writes.back().had(node) && !writes.back().lost)
        canvas_.disc(corner, is_tiny_ ? 3 : 4.5f, theme_.orange.fill, theme_.card, 1);
      return;
    }
    const TextSize size = radius_ >= 44   ? TextSize::title
                          : radius_ >= 34 ? TextSize::large
                          : radius_ >= 26 ? TextSize::strong
                                          : TextSize::small_strong;
    if (is_up && !siblings.empty()) {
      const float spread = std::max(8.f, radius_ * 0.3f);
      write(-spread, dollars_text(siblings[0].value), size);
      return write(spread, dollars_text(siblings[1].value), size);
    }
    const float lift = std::max(9.f, radius_ * 0.48f), drop = std::max(6.f, radius_ * 0.14f);
    write(-lift, number,
          radius_ >= 34   ? TextSize::strong
          : radius_ >= 26 ? TextSize::medium
                          : TextSize::small);
    if (!is_up) return draw_cross(canvas_, {x, y + drop + 1}, radius_ * 0.22f, theme_.red.text);
    write(drop, dollars_text(database_.value(node)), size);
  }

  void draw_held_copy(NodeId node) {
    const std::optional<NodeId> source = clusters_.copy_waits_at(topology_, node);
    if (!source || !is_active_) return;
    // Two leaders can each have a copy waiting on the link between them.
    const ImVec2 at = node_path(*source, node).at(leads(node) ? 0.27f : 0.6f);
    const kit::Touch touch{{phrase({"deliver-", node + 1}), {}},
                           fill(texts::deliver_to, {{"node", node + 1}})};
    const kit::Dim dim = kit::as_noun(canvas_, "write");
    if (!is_alone_ || has_regions_ || radius_ < 17) {
      const ImVec2 offset =
          kit::can_touch(canvas_, model_, touch.command)
              ? touch::envelope(canvas_, model_, Box::around(at, 12, 12), centers_[node], touch, {})
                    .offset
              : ImVec2{};
      return canvas_.disc({at.x + offset.x, at.y + offset.y}, 6, theme_.orange.fill, theme_.card,
                          1.5f);
    }
    // A copy of two conflicting versions has no one balance to show.
    const bool is_split = !clusters_.siblings(topology_, *source).empty();
    kit::draw_waiting_message(canvas_, model_,
                              {.at = at,
                               .to = centers_[node],
                               .text = is_split ? "" : dollars_text(database_.value(*source)),
                               .hue = theme_.orange,
                               .deliver = touch,
                               .width = radius_ >= 34 && box_.width >= 450 ? 60.f : 44.f});
  }

  // The links between nodes are too short for two writes that travel together, and in a small
  // diagram, for the replicas' acknowledgments.
  bool is_clutter(const Message& message) const {
    const DatabaseMessageKind kind{message.kind};
    if (kind == DatabaseMessageKind::ack)
      return radius_ < min_radius_for_balance && topology_ != Topology::leaderless;
    if (kind != DatabaseMessageKind::data) return false;
    const auto& all = model_.record().messages();
    for (auto later = all.rbegin(); later != all.rend() && later->number > message.number;
         ++later) {
      if (later->from == message.from && later->to == message.to && later->kind == message.kind &&
          later->sent == message.sent && later->due == message.due && later->fate == message.fate)
        return true;
    }
    return false;
  }

  // Both clients share a lane, so each one's messages are drawn in a pass of their own.
  void draw_messages(std::size_t client) {
    const int first_lane = Clusters::lane(topology_, Clusters::client);
    const auto node_at = [first_lane](int lane) {
      return static_cast<NodeId>(lane - first_lane - 1);
    };
    const auto kind_of = [](const Message& message) { return DatabaseMessageKind{message.kind}; };
    const auto is_reply = [&](const Message& message) {
      return kind_of(message) == DatabaseMessageKind::ack ||
             kind_of(message) == DatabaseMessageKind::answer;
    };
    const kit::Dim dim = kit::as_noun(canvas_, "write");
    kit::draw_messages(
        canvas_, model_,
        {.path =
             [&](int from, int to) {
               if (from == first_lane) return client_path(client, node_at(to));
               if (to == first_lane) return client_path(client, node_at(from)).back();
               return node_path(node_at(from), node_at(to));
             },
         .label = [&](const Message& message) -> std::string {
           if (radius_ < 32 || kind_of(message) == DatabaseMessageKind::anti_entropy) return "";
           if (is_reply(message)) return texts::message_ack;
           const std::int64_t dollars = model_.payload(message).dollars;
           return message.from == first_lane ? deposit_text(dollars) : dollars_text(dollars);
         },
         .hue =
             [&](const Message& message) {
               if (kind_of(message) == DatabaseMessageKind::anti_entropy) return theme_.teal;
               return is_reply(message) ? theme_.green : theme_.orange;
             },
         .shown =
             [&](const Message& message) {
               const bool has_client = message.from == first_lane || message.to == first_lane;
               return message.from / Clusters::lanes_each == static_cast<int>(topology_) &&
                      model_.payload(message).client == client && !is_clutter(message) &&
                      !(has_client && clients_.empty());
             }});
  }

  Canvas& canvas_;
  const Theme& theme_;
  const ReplicationTopologyComparison& model_;
  const Clusters& clusters_;
  const Clusters::Database& database_;
  Box box_;
  Topology topology_;
  bool is_alone_;   // it fills the scene
  bool is_active_;  // it is the one that the scene's controls act on
  bool is_tiny_, has_regions_;
  Box field_;  // spanned by the centers of the nodes
  float radius_ = 0;
  std::array<ImVec2, World::nodes> centers_;
  std::vector<Box> clients_;
};

}  // namespace

bool has_two_clients(const Canvas& canvas, Topology topology,
                     const ReplicationTopologyComparison& model) {
  return topology == Topology::multi_leader || canvas.has_cue("two-clients") ||
         model.clusters().last_write_of(topology, 1) > 0;
}

float client_width(const Box& diagram) {
  return diagram.width >= 600 && diagram.height >= 380 ? 180
                                                       : std::min(132.f, diagram.width * 0.33f);
}

void draw_topology_diagram(Canvas& canvas, const Box& box, Topology topology,
                           const ReplicationTopologyComparison& model) {
  Diagram{canvas, box, topology, model}.draw();
}

}  // namespace microsims
