#include "replication_topology_comparison/view/diagram.hpp"

#include <utility>

#include "stage/model/words.hpp"

namespace microsims::topology_scene {

using namespace cast;
using distributed::replication::DatabaseMessageKind;
using distributed::replication::Role;

std::string deposit_text(std::int64_t amount) {
  return amount == 0 ? "" : fill(texts::deposit, {{"amount", dollars_text(amount)}});
}

Diagram::Diagram(Board& board, const ReplicationTopologyComparison& model, Topology topology,
                 Style style)
    : board_(board),
      model_(model),
      clusters_(model.clusters()),
      database_(clusters_.of(topology)),
      ledger_(clusters_, topology),
      topology_(topology),
      style_(style) {}

bool Diagram::leads(NodeId node) const {
  return database_.role(node) == Role::leader;
}

Color Diagram::color_of(std::size_t client) const {
  return client_colors[style_.shows_whose ? client : 0];
}

Box Diagram::bounds_of(NodeId node) const {
  return Box::around(seats_[node], 2 * radius_, 2 * radius_);
}

Server Diagram::server_for(NodeId node) const {
  const Role role = database_.role(node);
  Server server{.at = seats_[node],
                .radius = radius_,
                .number = number_text(node + 1),
                .name = style_.is_large ? node_name(node) : "",
                .detail = texts::roles[static_cast<int>(role)].label,
                .health = model_.is_up(node) ? Health::up : Health::down,
                .has_crown = role == Role::leader};
  if (role == Role::leader) server.color = Color::lead;
  if (role == Role::peer) server.color = Color::peer;
  server.group = id_of(topology_);
  if (style_.shows_whose || !database_.writes().empty()) {
    server.value = dollars_text(ledger_.balance(node));
    if (!style_.is_large && ledger_.has_unanswered(node))
      server.value += texts::unacknowledged_mark.view();
  }
  return server;
}

void Diagram::draw_token(NodeId node, Server server) const {
  const std::vector<std::uint32_t> versions = clusters_.siblings(topology_, node);
  if (versions.empty() || !model_.is_up(node) || radius_ < 1.5f * em_) {
    draw_server(board_, server);
    return;
  }
  // The group keeps the token's identity, so that its crown doesn't land again.
  const std::string number = std::exchange(server.number, "");
  server.group += number;
  server.value.clear();
  draw_server(board_, server);
  const bool has_number = radius_ >= 2.4f * em_;
  const float pitch = 1.25f * em_;
  Point at = server.at - Point{0, (has_number ? 0.15f : 0.5f) * pitch};
  if (has_number) {
    const Pen::Scope face = board_.piece(bounds_of(node), server.color);
    board_.text(at - Point{0, pitch}, number, {.color = board_.hue(server.color).ink});
  }
  for (const std::uint32_t version : versions) {
    const std::string balance = dollars_text(ledger_.balance_after(version));
    const Color color = client_colors[clusters_.deposits(topology_)[version - 1].client];
    const Box slip = Box::around(at, board_.measure(balance).x + 0.35f * em_, pitch);
    const Pen::Scope piece = board_.piece(slip, color);
    board_.box(slip, 0.3f * em_, {board_.hue(color).fill, white, 1.2f});
    board_.text(at, balance, {.color = board_.hue(color).ink});
    at.y += pitch;
  }
}

ImU32 Diagram::water_color() const {
  return mixed(board_.theme().board, board_.hue(Color::read).fill, 0.22f);
}

void Diagram::draw_wave(Point at) const {
  const Pen::Scope placed = board_.place(at, em_ / 20);
  board_.path("M-9 0Q-4.5 -6 0 0Q4.5 6 9 0",
              {0, mixed(water_color(), board_.hue(Color::read).fill, 0.5f), 2});
}

void Diagram::draw_arrow(const Route& route, Color color, bool is_usable, bool is_past) const {
  const float scale = style_.is_large ? 1 : 0.72f;
  Route enlarged;
  for (const Point point : route.points()) enlarged.add(point * (1 / scale));
  const Pen::Scope thinner = board_.place({}, scale);
  is_usable ? draw_wire(board_, enlarged, color, is_past) : draw_idle_wire(board_, enlarged, true);
}

void Diagram::draw_write_wires() const {
  const int client_lane = Clusters::lane(topology_, Clusters::client);
  for (const std::size_t write : clusters_.recent_writes(topology_, style_.shows_whose)) {
    const std::size_t client = clusters_.deposits(topology_)[write - 1].client;
    for (const NodeId node : clusters_.receivers(topology_, write)) {
      // An arrow to a deposed leader would look as if the client still wrote there.
      if (database_.role(node) == Role::replica) continue;
      bool is_past = false;
      for (const Message& message : model_.record().messages()) {
        if (message.from == client_lane && message.to == Clusters::lane(topology_, node))
          is_past = style_.is_large && board_.is_past(message.sent);
      }
      const bool was_received = style_.is_large && database_.writes()[write - 1].had(node);
      draw_arrow(client_route(client, node), color_of(client), clusters_.up(node) || was_received,
                 is_past);
    }
  }
}

void Diagram::draw_copy_wires(bool shows_flow) const {
  // Wires can share a stretch, so the colored ones go on top.
  for (const bool colored : {false, true}) {
    for (const NodeId from : World::all) {
      for (const NodeId to : World::all) {
        if (!clusters_.copies_to(topology_, from, to) || !is_drawn(to)) continue;
        // A new leader's wire to the old one would run along its other wires.
        if (style_.is_large && to == 0 && !clusters_.up(to) && !leads(to)) continue;
        const auto client = shows_flow
                                ? clusters_.whose_copy(topology_, from, to, style_.shows_whose)
                                : std::nullopt;
        if (colored != client.has_value()) continue;
        Route route = node_route(from, to);
        // In a panel, each leader draws the half with its own arrowhead, which makes a two-way arrow.
        if (leads(to) && !style_.is_large) route = {route.at(0.5f), route.at(1)};
        draw_arrow(route, client ? color_of(*client) : Color::idle, clusters_.can_reach(from, to));
      }
    }
  }
}

std::optional<Flight> Diagram::flight_of(const Message& message) const {
  if (message.from / Clusters::lanes_each != static_cast<int>(topology_) ||
      model_.is_hidden(message))
    return {};
  const int client_lane = Clusters::lane(topology_, Clusters::client);
  const auto node_at = [&](int lane) { return static_cast<NodeId>(lane - client_lane - 1); };
  const auto label = [&](const std::string& words) { return style_.is_large ? words : ""; };
  const auto [client, dollars] = model_.payload(message);
  const DatabaseMessageKind kind{message.kind};
  if (kind == DatabaseMessageKind::read)
    return Flight{client_route(client, node_at(message.to)), "", Color::read};
  if (message.from == client_lane)
    return Flight{client_route(client, node_at(message.to)), label(deposit_text(dollars)),
                  color_of(client)};
  const NodeId from = node_at(message.from);
  if (message.to == client_lane)
    return Flight{client_route(client, from).reversed(), label(texts::message_ack), Color::good};

  const NodeId to = node_at(message.to);
  if (model_.trial() && !clusters_.up(to)) return {};
  if (!is_drawn(from) || !is_drawn(to)) return {};
  // In a panel these run among the peers, so they can't share their color.
  if (kind == DatabaseMessageKind::anti_entropy)
    return Flight{node_route(from, to), "", style_.is_large ? Color::peer : Color::down};
  if (kind == DatabaseMessageKind::ack) {
    if (leads(from) && leads(to) && !style_.is_large &&
        (!model_.trial() || clusters_.rules().leaders_wait))
      return Flight{node_route(from, to), "", Color::good};
    // A replica's acknowledgment matters only to a leader that waits for it.
    if (clusters_.copies_needed(topology_) == 1) return {};
    return Flight{node_route(to, from).reversed(), label(texts::message_ack), Color::good};
  }
  // A copy that was held goes on from where it waited.
  const bool was_held = model_.rules().holds_copies && style_.is_large;
  const Route route = node_route(from, to);
  return Flight{was_held ? Route{held_copy_at(from, to), route.at(1)} : route,
                label(dollars_text(dollars)), color_of(client)};
}

void Diagram::draw_messages() const {
  draw_traffic(board_, [this](const Message& message) { return flight_of(message); });
}

touch::Movable Diagram::deposit_in(const Box& box, std::size_t client) const {
  touch::Movable deposit{.id = phrase({"deposit-", client + 1}),
                         .label = fill(texts::bill, {{"name", name_of_client(client)}}),
                         .box = box,
                         .spots = {},
                         .why_not_there = texts::needs_a_node};
  for (const NodeId node : World::all)
    deposit.spots.push_back({bounds_of(node), {{carry_id(client, node), {}}, node_name(node)}});
  return deposit;
}

}  // namespace microsims::topology_scene
