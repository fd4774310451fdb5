#include "consistency_levels/view_wires.hpp"

#include <algorithm>
#include <cmath>

#include "consistency_levels/finding.hpp"
#include "consistency_levels/staging.hpp"
#include "consistency_levels/text_lists.hpp"

namespace microsims::levels_scene {
namespace {

namespace texts = consistency_levels_texts;
using namespace cast;
using Kind = distributed::replication::DatabaseMessageKind;

constexpr std::pair<NodeId, NodeId> directions[] = {{0, 1}, {1, 2}, {0, 2}, {1, 0}, {2, 1}, {2, 0}};

struct Wiring {
  Board& board;
  const Plan& plan;
  const ConsistencyLevels& model;
  const float em = board.em();

  // A client's wire to a node.
  struct Request {
    NodeId client, node;
    const StoreCall* call;  // null if it only shows where the next one will go
    std::string label;
  };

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
  // Whether a node's answer to its right-hand neighbor passed an update that is still held. The answer
  // then borrows the wire that runs the other way.
  bool has_passed(NodeId from, NodeId to) const {
    return to == from + 1 && progress(from, to) && model.majority_partner() == std::pair{from, to};
  }
  // What last arrived over a link in one direction, or idle if more is still to come.
  Color flow(NodeId from, NodeId to) const {
    if (progress(from, to)) return Color::idle;
    if (model.majority_partner() == std::pair{from, to} || has_passed(to, from)) return Color::read;
    return model.has_updated(from, to) && !is_lagging(from) ? update_color(from) : Color::idle;
  }
  bool is_used(NodeId from, NodeId to) const {
    return progress(from, to) || flow(from, to) != Color::idle;
  }

  // Neighbors share one wire until something goes leftward. Nodes 1 and 3 always share theirs.
  Route link(NodeId from, NodeId to) const {
    const Point a = at(from), b = at(to);
    if (from + to == 2) {
      const float y = plan.shelf_y + plan.tile_height / 2 + 5;
      return via_height({a.x, y}, {b.x, y}, plan.lane_y);
    }
    const NodeId left = std::min(from, to);
    const float parted = board.phase(phrase({"parted ", left}), is_used(left + 1, left));
    const Point aside{0, (from < to ? -parted : parted) * plan.spread};
    return Route{a + aside, b + aside}.trimmed(rim(aside.y), rim(aside.y));
  }
  float waiting_share(NodeId from, NodeId to) const {
    return from + to == 2 ? 0.68f : plan.waiting_share;
  }

  bool is_clear(const Box& box) const {
    const auto& taken = board.canvas().occupied_areas();
    return std::none_of(taken.begin(), taken.end(),
                        [&](const auto& area) { return area.box.overlaps(board.to_canvas(box)); });
  }

  void draw_label_if_clear(Point spot, std::string_view words, Color color) const {
    const Point size = board.measure(words) + Point{1, 0.35f} * em;
    if (is_clear(board.kept_inside(Box::around(spot, size.x, size.y))))
      draw_label(board, spot, words, color);
  }

  void draw_direction(NodeId from, NodeId to) const {
    const Route route = link(from, to);
    const bool reaches_node_3 = from == 2 || to == 2, is_cut = reaches_node_3 && model.cut();
    const Color color = is_cut ? Color::idle : flow(from, to);
    const touch::Action cut{{"cut", !is_cut}, is_cut ? texts::tip_heal : texts::tip_cut};
    const bool is_held = progress(from, to) && !is_cut;
    if (from < to && (!is_held || (reaches_node_3 && board.allows(cut.command)))) {
      draw_link(board, {route, is_cut, reaches_node_3 ? cut : touch::Action{}, 0.5f, color});
    } else if (color != Color::idle) {
      draw_wire(board, has_passed(to, from) ? route.reversed() : route, color);
    }
    if (is_held) {
      const float done = waiting_share(from, to) * route.length();
      draw_idle_wire(board, route.trimmed(done, 0), true);
      const Pen::Scope noun = board.as_noun(update_color(from));
      board.line(route.trimmed(0, route.length() - done).rounded(1.9f * wire_width(board)),
                 board.hue(update_color(from)).fill, wire_width(board));
    }
    if (color == Color::idle || (from + to == 2 && is_used(to, from))) return;
    const float side = from < to && from + to != 2 ? -1 : 1;
    const Point spot = route.at(0.5f) + Point{0, side * 0.95f * em};
    const Text name = color == Color::read ? texts::message_value : update_name(from);
    // On the narrow board, two parted wires have the clients' wires just above and the shelves just below.
    if (!board.is_wide() && from + to != 2 && (from > to || is_used(to, from)))
      draw_label_if_clear(route.at(0.46f), name, color);
    else if (is_clear(Box::around(spot, board.measure(name).x, 0.8f * em)))
      board.text(spot, name, {.color = board.hue(color).text});
  }

  // Writes and reads leave a phone side by side, and a wire to another column leaves toward it.
  float port(NodeId client, NodeId node, bool is_write) const {
    if (client != node) return (client < node ? 0.7f : -0.7f) * plan.radius;
    return (is_write == (client == 1) ? 0.3f : -0.3f) * plan.radius;
  }
  Route request_route(NodeId client, NodeId node, bool is_write) const {
    const float x = port(client, node, is_write), foot = plan.phone.bottom() + 3;
    const Point start{at(client).x + (client == node ? x : 1.2f * x), foot};
    const Point end = at(node) + Point{client == node ? x : -x, -rim(x)};
    if (client == node) return {start, end};
    const float middle = (foot + end.y) / 2 - 0.1f * em;
    // Ben's wire runs below the others, which make more room for it when he has a reply to reload.
    const float offset = client == 1 ? 1.3f : model.key() == 1 ? -0.6f : 0;
    return via_height(start, end, middle + offset * wire_width(board));
  }
  Route route_of(const Request& request) const {
    return request_route(request.client, request.node,
                         request.call && request.call->kind == Operation::write);
  }

  // A client's last write and read, and an earlier read that returned something newer.
  void add_requests(NodeId client, std::vector<Request>& all) const {
    const StoreCall *write = nullptr, *read = nullptr, *earlier = nullptr;
    for (const StoreCall& call : model.store().calls()) {
      if (model.client_of(call) == client) (call.kind == Operation::write ? write : read) = &call;
    }
    for (const StoreCall& call : model.store().calls()) {
      if (read && read->answered() && call.client == read->client && call.key == read->key &&
          call.kind == Operation::read && model.store().is_newer(call.write, read->write))
        earlier = &call;
    }
    const auto pinned = pinned_node(board, client);
    if (pinned && !read)
      all.push_back({client, *pinned, nullptr, fill(texts::wire_only, {{"node", *pinned + 1}})});
    // With two writers, the reloads cross, and an older write would only add to the tangle.
    if (write && (!read || read < write || model.key() == 0))
      all.push_back(
          {client, write->node, write, write->key == 0 ? texts::wire_posts : texts::wire_replies});
    if (earlier) all.push_back({client, earlier->node, earlier, texts::wire_saw});
    if (read) all.push_back({client, read->node, read, texts::wire_reads});
  }

  std::vector<Request> requests() const {
    std::vector<Request> all;
    const bool is_chat = board.has_layout(Layout::chat);
    for (NodeId client = 0; client < ConsistencyLevels::clients; ++client) {
      const StoreCall* last = model.feed(client).last;
      if (is_chat || (last && (!last->answered() || last == &model.store().calls().back())))
        add_requests(client, all);
    }
    const bool shows_selection = std::any_of(all.begin(), all.end(), [&](const Request& each) {
      return each.client == model.client() && each.node == model.node();
    });
    if (!is_chat && !shows_selection)
      all.insert(all.begin(), {model.client(), model.node(), nullptr, ""});
    return all;
  }

  Color color_for(const Request& request) const {
    if (!request.call) return Color::idle;
    return request.call->kind == Operation::write ? color_of(request.call->key) : Color::read;
  }

  void draw_requests() const {
    const std::vector<Request> all = requests();
    std::vector<Box> runs;  // the bounds of the wires between columns
    for (const Request& request : all) {
      const Route route = route_of(request);
      const bool returns = color_for(request) == Color::read && request.call->answered();
      request.call ? draw_wire(board, returns ? route.reversed() : route, color_for(request))
                   : draw_idle_wire(board, route, true);
      const Point from = route.at(0), to = route.at(1);
      if (request.client != request.node)
        runs.push_back(
            Box::around(between(from, to, 0.5f), std::abs(to.x - from.x), to.y - from.y));
    }
    // A label goes beside a straight wire and on any other, unless it would cover something.
    for (const Request& request : all) {
      if (request.label.empty()) continue;
      const Route route = route_of(request);
      const Color color = color_for(request);
      if (request.client != request.node || !request.call) {
        const Point spot = route.at(request.client + request.node == 2 ? 0.75f : 0.5f);
        // Where two people's wires run side by side, a label has to say whose it is on.
        if (runs.size() < 2 || model.key() == 0 || color != Color::read)
          draw_label_if_clear(spot, request.label, color);
        else if (board.is_wide())
          draw_label_if_clear(
              spot, fill(texts::wire_reader, {{"name", texts::people[request.client]}}), color);
        continue;
      }
      const Point size = board.measure(request.label);
      const float outward = route.at(0).x < at(request.node).x ? -1 : 1;
      const Point spot = route.at(0.42f) + Point{outward * (size.x / 2 + 0.8f * em), 0};
      const Box box = board.kept_inside(Box::around(spot, size.x, size.y));
      const auto crosses = [&](const Box& run) { return run.overlaps(box); };
      if (is_clear(box) && std::none_of(runs.begin(), runs.end(), crosses))
        board.text(box.center(), request.label, {.color = board.hue(color).text});
    }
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
    const std::string deliver = model.deliver_id(from, to);
    // Once the attempt is over, the page has its own explanation.
    const bool is_open = pinned_node(board, 0) || pinned_node(board, 2);
    const Box box = draw_waiting_envelope(
        board, {.at = spot,
                .label = update_name(from),
                .color = update_color(from),
                .destination = at(to),
                .deliver = {{deliver, {}}, model.controls().find(deliver)->label},
                .drop_side = {},
                .why_inert = is_open ? texts::stays_in_flight : Text{}});
    const Remark reason = reason_in(model);
    if (from == 0 && to == 2 && !is_used(to, from) && !reason.words.empty() && reason.at == to)
      board.text({box.x - 0.5f * em, spot.y + 0.95f * em}, texts::still_in_flight,
                 {.color = board.hue(update_color(from)).text, .align = Align::right});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    constexpr NodeId clients = ConsistencyLevels::clients;
    const auto kind = static_cast<Kind>(message.kind);
    // The clock stops on convergence, which would strand the last acknowledgments. Only the Strong
    // level waits for a replica's.
    if (model.store().settled() || model.is_held(message) ||
        (kind == Kind::ack && !model.promises(rung("linearizable"))))
      return {};
    const auto from = static_cast<NodeId>(message.from), to = static_cast<NodeId>(message.to);
    const bool is_write = kind == Kind::write || kind == Kind::answer;
    const Color color = is_write ? Color::write : Color::read;
    if (from < clients) return Flight{request_route(from, to - clients, is_write), "", color};
    if (to < clients)
      return Flight{request_route(to, from - clients, is_write).reversed(), "", color};
    // An envelope stops short of the nodes and keeps to the lane, where it covers no label.
    const Route whole = link(from - clients, to - clients);
    const float margin =
        from + to == 2 * clients + 2 ? plan.lane_y - whole.at(0).y : board.pick(2.f, 0.9f) * em;
    const auto flight = [&](Text label, Color hue) {
      return Flight{whole.trimmed(margin, margin), board.is_wide() ? label : Text{}, hue};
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

void draw_wires(Board& board, const Plan& plan, const ConsistencyLevels& model) {
  const Wiring wiring{board, plan, model};
  wiring.draw_requests();
  for (const auto& [from, to] : directions) wiring.draw_direction(from, to);
}

void draw_envelopes(Board& board, const Plan& plan, const ConsistencyLevels& model) {
  const Wiring wiring{board, plan, model};
  for (const auto& [from, to] : directions) wiring.draw_update(from, to);
  draw_traffic(board, [&](const Message& message) { return wiring.flight_of(message); });
}

}  // namespace microsims::levels_scene
