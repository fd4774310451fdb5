#pragma once
// A small cluster's geometry: a loose grid of nodes, routes between them that avoid all other nodes,
// and the room that is left for labels.

#include <vector>

#include "gossip_protocol_spread/model/outcome.hpp"
#include "stage/cast/board.hpp"

namespace microsims::gossip_sim {

class Grid {
 public:
  /// Fills the field with the cluster's nodes, of at most this radius. Keeps its routes if nothing moved.
  void lay_out(const Box& field, float radius, const Settings& settings);

  std::uint32_t size() const { return static_cast<std::uint32_t>(centers_.size()); }
  cast::Point center(std::uint32_t node) const { return centers_[node]; }
  float radius() const { return radius_; }
  /// The bounds of a node's token, including its lower edge.
  Box token(std::uint32_t node) const;
  /// The center of the crashed node's label.
  cast::Point down_label() const { return centers_[down_] + cast::Point{0, 1.36f * radius_}; }

  /// These go from rim to rim. A route avoids the other nodes, and a link bows by a share of the radius.
  const cast::Route& route(std::uint32_t from, std::uint32_t to);
  cast::Route link(std::uint32_t from, std::uint32_t to, float bow) const;

 private:
  struct Curve;
  Curve curve(std::uint32_t from, std::uint32_t to, float start_bend, float end_bend) const;
  float collisions(const Curve& curve, std::uint32_t from, std::uint32_t to) const;

  Box field_;
  std::uint32_t down_ = 0;
  float radius_ = 0, row_pitch_ = 0;
  std::vector<cast::Point> centers_;
  std::vector<cast::Route> routes_;  // by sender and receiver, found on first use
};

/// What is where on the ground. Peers are random, so labels and envelopes have to look for a free place.
class Room {
 public:
  explicit Room(const Box& ground) : ground_(ground) {}

  void take(const Box& box, float weight = 1) { taken_.push_back({box, weight}); }
  /// Covering a wire is allowed, but counts for a little, and covering its arrowhead for more.
  void take(const cast::Route& wire);
  bool is_free(const Box& box) const { return covered_by(box) == 0; }
  float cost_of(const Box& box) const;

 private:
  struct Taken {
    Box box;
    float weight;
  };
  float covered_by(const Box& box) const;

  Box ground_;
  std::vector<Taken> taken_;
  std::vector<cast::Point> wires_;
};

}  // namespace microsims::gossip_sim
