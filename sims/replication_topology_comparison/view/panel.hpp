#pragma once
// One of three topologies that stand side by side, in the figure or in a race.

#include "replication_topology_comparison/view/diagram.hpp"

namespace microsims::topology_scene {

struct PanelPlan {
  float gap, margin;    // between panels, and between a panel's side and its outer nodes
  float radius, radii;  // the nodes shrink if they get less than `radii` times `radius` of height
  float least_radius = 0;
  float shoulder;  // how far down a region's outer replicas sit, from 0 to 1
  float neck;      // how far apart the wires to the lower peers run; 0 for straight wires
  cast::Size title;
};

/// The third of `all` that belongs to a topology.
inline Box third_of(const Box& all, Topology topology, float gap) {
  const float pitch = (all.width + gap) / 3;
  return {all.x + pitch * static_cast<float>(topology), all.y, pitch - gap, all.height};
}

class Panel : protected Diagram {
 public:
  Panel(cast::Board& board, const ReplicationTopologyComparison& model, Topology topology,
        const PanelPlan& plan, const Box& all, bool is_race = false)
      : Diagram(board, model, topology, {.wire_scale = 0.72f, .shows_whose = is_race}),
        plan_(plan),
        box_(third_of(all, topology, plan.gap)) {}

 protected:
  Box draw_frame(std::string_view title) const {
    draw_ground(board_, box_, 0.9f * em_);
    return board_.text(inside(box_, cast::Side::above, 0.45f), title, {plan_.title});
  }

  void seat_two_clients(const Box& title) {
    const cast::Seats seats =
        cast::row(2, {box_.center().x, title.bottom() + 2.3f * em_}, 0.47f * box_.width);
    for (const int client : {0, 1}) outlets_[client] = seats[client];
  }

  /// One of two clients, as a deposit in that client's color.
  Box draw_client_deposit(std::size_t client) const {
    const std::int64_t amount = Clusters::amounts[client];
    const std::string label = board_.fitting(
        {phrase({name_of_client(client), " ", deposit_text(amount)}), dollars_text(amount)},
        0.47f * box_.width - 1.1f * em_);
    return draw_flying_envelope(board_, outlets_[client] - Point{0, 0.8f * em_}, label,
                                color_of(client));
  }

  /// Seats the nodes between two heights.
  void seat_nodes(float ceiling, float floor) {
    const float room = floor - ceiling;
    radius_ = std::clamp(room / plan_.radii, plan_.least_radius, plan_.radius);
    const float top = ceiling + 0.13f * room + 1.5f * radius_, span = floor - 1.25f * radius_ - top;
    const float outer = box_.width / 2 - plan_.margin - radius_;
    const float inner = std::min(outer, 2.1f * radius_);
    // In a short panel, two leaders move inward to leave room for the arrows to their replicas.
    const bool is_short = span < 3.6f * radius_;
    const float side = is_short ? inner : (outer + inner) / 2;
    const auto at = [&](float x, float y) { return Point{box_.center().x + x, top + y * span}; };
    if (has_regions_ || topology_ == Topology::multi_leader) {
      seats_ = {at(-side, 0), at(-outer, plan_.shoulder), at(side, 0), at(0, 1),
                at(outer, plan_.shoulder)};
    } else if (topology_ == Topology::leaderless) {
      const bool is_flat = is_short && outer > 3 * radius_;
      const Point low = is_flat ? Point{2.6f * radius_, 0.95f} : Point{inner, 0.6f};
      seats_ = {at(-outer, 0), at(-low.x, low.y), at(0, 1), at(low.x, low.y), at(outer, 0)};
    } else {
      const float low = std::max(1.12f * radius_, 0.47f * outer);
      seats_ = {at(0, 0), at(-outer, 0.46f), at(-low, 1), at(low, 1), at(outer, 0.46f)};
    }
  }

  /// Like seat_nodes(), and draws the wires that a write would take.
  void lay_out(float ceiling, float floor) {
    seat_nodes(ceiling, floor);
    if (has_regions_) {
      const float x = between(seats_[1], seats_[3], 0.5f).x;
      const float overhang = 0.2f * (seats_[3].y - seats_[0].y);
      const ImU32 color =
          clusters_.is_cable_cut() ? board_.hue(Color::bad).text : board_.theme().rail;
      board_.dashes({{x, seats_[0].y - overhang}, {x, seats_[3].y + overhang}}, color, 0.12f * em_,
                    0.35f * em_, 0.45f * em_);
    }
    const bool is_race = style_.shows_whose;
    for (std::size_t client = 0; client < (is_race ? 2U : 1U); ++client) {
      for (const NodeId node : World::all) {
        if (model_.is_usual_receiver(topology_, node,
                                     is_race ? std::optional{client} : std::nullopt))
          draw_arrow(client_route(client, node), Color::idle, clusters_.up(node));
      }
    }
  }

  Route client_route(std::size_t client, NodeId node) const override {
    const Point seat = seats_[node], outlet = outlets_[client];
    const float middle = box_.center().x, offset = outlet.x - middle, across = seat.x - middle;
    Route route{outlet + Point{offset == 0 ? 0.13f * across : 0, 0}};
    const bool is_low = seat.y > seats_[0].y;
    const bool is_tree = topology_ == Topology::single_leader && !has_regions_;
    // Only a lone client's wires to a ring of peers can be straight without crossing the upper nodes.
    const bool is_fan = topology_ == Topology::leaderless && !style_.shows_whose && !has_regions_;
    const float neck = is_fan ? plan_.neck : std::max(plan_.neck, 0.24f);
    if (is_low && is_tree) {
      const float aside = std::max(1.3f * radius_, 0.75f * std::abs(across));
      route.add({middle + std::copysign(aside, across), seats_[0].y - 0.7f * radius_});
    } else if (is_low && neck > 0) {
      route.add({middle + neck * across + 0.14f * offset, seats_[0].y + 0.3f * radius_});
    }
    route.add(seat + Point{across == 0 ? 0.2f * offset : 0, 0});
    const bool meets_crown = leads(node) && model_.is_up(node) && (offset == 0 || across != 0);
    return route.trimmed(0, (meets_crown ? 1.55f : 1.08f) * radius_);
  }
  Route node_route(NodeId from, NodeId to) const override {
    return Route{seats_[from], seats_[to]}.trimmed(radius_, radius_ + 1);
  }
  // Two leaders can each have a copy waiting between them.
  Point held_copy_at(NodeId from, NodeId to) const override {
    const float aside = leads(to) ? (from < to ? -0.7f : 0.7f) * em_ : 0;
    return between(seats_[from], seats_[to], leads(to) ? 0.5f : 0.46f) + Point{0, aside};
  }

  const PanelPlan& plan_;
  Box box_;
  Point outlets_[2];  // where each client's wires start
  bool has_regions_ = model_.world().regions || clusters_.is_cable_cut();
};

}  // namespace microsims::topology_scene
