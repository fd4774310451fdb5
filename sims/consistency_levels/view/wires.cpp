#include "consistency_levels/view/wires.hpp"

#include <algorithm>
#include <cmath>

#include "consistency_levels/model/diagnosis.hpp"
#include "consistency_levels/text_lists.hpp"

namespace microsims::levels_scene {
namespace {

namespace texts = consistency_levels_texts;
using namespace cast;
using Kind = distributed::replication::DatabaseMessageKind;

constexpr std::pair<NodeId, NodeId> directions[] = {{0, 1}, {1, 2}, {0, 2}, {1, 0}, {2, 1}, {2, 0}};

// The link between Nodes 1 and 3 passes under Node 2.
constexpr bool is_outer(NodeId from, NodeId to) {
  return from != 1 && to != 1;
}

struct Wiring {
  Board& board;
  const Plan& plan;
  const ConsistencyLevels& model;
  const float em = board.em();

  Point at(NodeId node) const { return plan.nodes[static_cast<int>(node)]; }
  // How far the rim of a node is along a wire that passes `offset` from its center.
  float rim(float offset) const {
    return std::sqrt(plan.radius * plan.radius - offset * offset) + 3;
  }
  std::optional<float> progress(NodeId from, NodeId to) const {
    return model.delivery_progress(model.lane_of_node(from), model.lane_of_node(to));
  }
  Color update_color(NodeId from) const { return color_of(model.key_sent_by(from).value_or(0)); }
  Text update_name(NodeId from) const {
    const auto key = model.key_sent_by(from);
    return !key ? texts::message_copy : *key == 0 ? texts::message_post : texts::message_reply;
  }
  bool is_lagging(NodeId node) const {
    const auto& calls = model.store().calls();
    return std::any_of(calls.begin(), calls.end(), [&](const StoreCall& call) {
      return call.node == node && call.kind == Operation::write &&
             model.store().is_held_back(call.write);
    });
  }
  bool is_used(NodeId from, NodeId to) const {
    return progress(from, to) || model.has_updated(from, to) ||
           model.majority_partner() == std::pair{to, from};
  }

  // Neighbors share one wire until something goes leftward. Nodes 1 and 3 always share theirs.
  Route link(NodeId from, NodeId to) const {
    const Point a = at(from), b = at(to);
    if (is_outer(from, to)) {
      return via_height(plan.shelf(from, em).bottom_middle(), plan.shelf(to, em).bottom_middle(),
                        plan.outer_link_y)
          .trimmed(5, 5);
    }
    const NodeId left = std::min(from, to);
    const float parted = board.phase(phrase({"parted ", left}), is_used(left + 1, left));
    const Point aside{0, (from < to ? -parted : parted) * plan.wire_spread};
    return Route{a + aside, b + aside}.trimmed(rim(aside.y), rim(aside.y));
  }
  float waiting_share(NodeId from, NodeId to) const {
    return is_outer(from, to) ? 0.68f : plan.waiting_share;
  }

  void draw_caption(Point spot, std::string_view words, Color color) const {
    if (!words.empty()) draw_if_free(board, spot, words, {.color = board.hue(color).text});
  }

  void draw_direction(NodeId from, NodeId to) const {
    const Route route = link(from, to);
    const bool reaches_node_3 = from == 2 || to == 2, is_cut = reaches_node_3 && model.cut();
    const touch::Action cut{{"cut", !is_cut}, is_cut ? texts::tip_heal : texts::tip_cut};
    if (from < to) draw_link(board, {route, is_cut, reaches_node_3 ? cut : touch::Action{}});
    if (is_cut) return;
    if (progress(from, to)) {
      const float ahead = (1 - waiting_share(from, to)) * route.length();
      if (!is_outer(from, to)) draw_idle_wire(board, route);
      draw_wire_segment(board, route.trimmed(0, ahead), update_color(from));
    } else if (model.has_updated(from, to) && !is_lagging(from)) {
      draw_wire(board, route, update_color(from), /*is_past=*/true);
    }
  }

  // The answer that completed a strong read's majority returns along the wire of the question.
  void draw_majority_answer() const {
    const auto nodes = model.majority_partner();
    if (!nodes || model.cut()) return;
    const Route route = link(nodes->second, nodes->first).reversed();
    draw_wire(board, route, Color::read);
    draw_caption(route.at(0.42f), texts::message_value, Color::read);
  }

  // Writes and reads leave a phone side by side, and a wire to another column leaves toward it.
  float port(NodeId client, NodeId node, bool is_write) const {
    if (client != node) return (client < node ? 0.7f : -0.7f) * plan.radius;
    return (is_write == (client == 1) ? 0.3f : -0.3f) * plan.radius;
  }
  Route request_route(NodeId client, NodeId node, bool is_write) const {
    const float x = port(client, node, is_write), foot = plan.phone(client).bottom() + 3;
    const Point start{at(client).x + (client == node ? x : 1.2f * x), foot};
    const Point end = at(node) + Point{client == node ? x : -x, -rim(x)};
    if (client == node) return {start, end};
    const float middle = (foot + end.y) / 2 - 0.1f * em;
    // Ben's wire runs below the others.
    return via_height(start, end, middle + (client == 1 ? 1.2f : -0.3f) * wire_width(board));
  }

  void draw_call(const StoreCall& call, bool is_past, std::string_view caption) const {
    const bool is_write = call.kind == Operation::write;
    const Route route = request_route(model.client_of(call), call.node, is_write);
    const Color color = is_write ? color_of(call.key) : Color::read;
    draw_wire(board, !is_write && call.answered() ? route.reversed() : route, color, is_past);
    draw_caption(route.at(is_write ? 0.35f : 0.6f), caption, color);
  }

  // A client's last call, which fades once someone else makes one or its node has something newer.
  void draw_last_call(NodeId client) const {
    const StoreCall* last = model.feed(client).last;
    if (const auto pinned = pinned_node(board, client);
        pinned && (!last || last->node != *pinned)) {
      const Route route = request_route(client, *pinned, false);
      draw_idle_wire(board, route, true);
      draw_caption(route.at(0.5f), fill(texts::wire_only, {{"node", *pinned + 1}}), Color::idle);
    }
    if (!last) return;
    if (!last->answered()) return draw_call(*last, false, "");
    if (is_read_outdated(model, client)) return draw_call(*last, true, texts::wire_earlier);
    if (last != &model.store().calls().back()) return draw_call(*last, true, "");
    if (const StoreCall* newer = model.seen_newer_before(*last, *last))
      draw_call(*newer, true, newer->kind == Operation::read ? texts::wire_saw : Text{});
    // The clock stops while updates are held, so a latency would mean nothing.
    draw_call(*last, false,
              model.is_holding() ? "" : fill(texts::took, {{"time", time_taken(*last)}}));
  }

  // Marks the way to a client's own node if it may write there but has to read elsewhere.
  void draw_write_only_rule(NodeId client) const {
    const auto may_read = [&](NodeId node) {
      return board.offers({model.read_id(client, node), {}});
    };
    if (may_read(client) || !may_read(2) || pinned_node(board, client)) return;
    const Route route = request_route(client, client, /*is_write=*/true);
    const StoreCall* last = model.feed(client).last;
    // It would seem to label the wire of any read that passes by.
    for (const NodeId reader : {0u, 1u}) {
      const StoreCall* call = model.feed(reader).last;
      if (call && call->kind == Operation::read) return;
    }
    if (!last) draw_idle_wire(board, route, true);
    draw_caption(route.at(0.35f), texts::wire_writes_only, Color::idle);
  }

  void draw_update(NodeId from, NodeId to) const {
    const Route route = link(from, to);
    const auto done = progress(from, to);
    const float share = waiting_share(from, to);
    if (!done) {
      if (is_lagging(from))
        draw_flying_envelope(board, route.trimmed(em, 0).at(0), "", update_color(from));
      return;
    }
    const Point spot = route.at(share + *done * (1 - share));
    if (*done > 0)
      return void(draw_flying_envelope(board, spot, update_name(from), update_color(from)));
    draw_waiting_envelope(board, {.at = spot,
                                  .label = update_name(from),
                                  .color = update_color(from),
                                  .destination = at(to),
                                  .deliver = board.action_for({model.deliver_id(from, to), {}}),
                                  .drop_side = {}});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    constexpr NodeId clients = ConsistencyLevels::clients;
    const auto kind = static_cast<Kind>(message.kind);
    // The clock stops on convergence, which would strand the last acknowledgments. Only the Strong
    // level waits for a replica's.
    if (model.has_finished() || model.is_held(message) ||
        (kind == Kind::ack && !model.promises(rung("linearizable"))))
      return {};
    const auto from = static_cast<NodeId>(message.from), to = static_cast<NodeId>(message.to);
    const bool is_write = kind == Kind::write || kind == Kind::answer;
    const Color color = is_write ? Color::write : Color::read;
    if (from < clients) return Flight{request_route(from, to - clients, is_write), "", color};
    if (to < clients)
      return Flight{request_route(to, from - clients, is_write).reversed(), "", color};
    // An envelope stops short of the nodes, and has a label only if its link has room for one.
    const Route whole = link(from - clients, to - clients);
    const bool has_room = whole.length() > 8 * em;
    const float margin = is_outer(from - clients, to - clients) ? 3.5f * em : whole.length() / 6;
    const auto flight = [&](Text label, Color hue) {
      return Flight{whole.trimmed(margin, margin), has_room ? label : Text{}, hue};
    };
    if (kind == Kind::data)
      return flight(update_name(from - clients), update_color(from - clients));
    if (kind == Kind::ack) return flight(texts::message_ack, Color::good);
    return flight(kind == Kind::read ? texts::read : texts::message_value, color);
  }
};

}  // namespace

std::optional<NodeId> pinned_node(const Board& board, NodeId client) {
  std::optional<NodeId> only;
  for (NodeId node = 0; node < ConsistencyLevels::nodes; ++node) {
    if (!board.offers({ConsistencyLevels::read_id(client, node), {}})) continue;
    if (only) return {};
    only = node;
  }
  return only;
}

void draw_network(Board& board, const Plan& plan, const ConsistencyLevels& model) {
  const Wiring wiring{board, plan, model};
  // The latest caller goes last, so that the current wire is on top.
  const auto& calls = model.store().calls();
  const NodeId latest = calls.empty() ? 0 : model.client_of(calls.back());
  for (const NodeId i : {1u, 2u, 0u})
    wiring.draw_last_call((latest + i) % ConsistencyLevels::clients);
  for (const auto& [from, to] : directions) wiring.draw_direction(from, to);
  wiring.draw_majority_answer();
  for (const NodeId author : {0u, 1u}) wiring.draw_write_only_rule(author);
}

void draw_envelopes(Board& board, const Plan& plan, const ConsistencyLevels& model) {
  const Wiring wiring{board, plan, model};
  for (const auto& [from, to] : directions) wiring.draw_update(from, to);
  draw_traffic(board, [&](const Message& message) { return wiring.flight_of(message); });
}

}  // namespace microsims::levels_scene
