#pragma once
// One database on the board: its five nodes, the wires that its writes took, and its messages. A layout
// says where the nodes sit and how the wires run.

#include <array>

#include "replication_topology_comparison/view/view.hpp"

namespace microsims::topology_scene {

using cast::Color;
using cast::Point;
using cast::Route;
using Places = std::array<Point, World::nodes>;

constexpr Color client_colors[] = {Color::write, Color::conflict};

/// "+$100".
std::string deposit_text(std::int64_t amount);

class Diagram {
 public:
  virtual ~Diagram() = default;

 protected:
  struct Style {
    bool is_large = false;     // there is room for names, and for amounts on the envelopes
    bool shows_whose = false;  // Ben's writes get a color of their own
  };

  Diagram(cast::Board& board, const ReplicationTopologyComparison& model, Topology topology,
          Style style);

  virtual Route client_route(std::size_t client, NodeId node) const = 0;
  virtual Route node_route(NodeId from, NodeId to) const = 0;
  virtual Point held_copy_at(NodeId from, NodeId to) const = 0;

  bool leads(NodeId node) const;
  bool is_drawn(NodeId node) const { return !hides_replicas_ || leads(node); }
  Color color_of(std::size_t client) const;
  Box bounds_of(NodeId node) const;
  cast::Server server_for(NodeId node) const;

  /// Draws the server, with both balances if the node holds two versions and has room for them.
  void draw_token(NodeId node, cast::Server server) const;
  ImU32 water_color() const;
  void draw_wave(Point at) const;
  void draw_arrow(const Route& route, Color color, bool is_usable, bool is_past = false) const;
  void draw_write_wires() const;
  /// Without `shows_flow`, they stay gray after they have carried a copy.
  void draw_copy_wires(bool shows_flow = true) const;
  void draw_messages() const;
  /// A client's deposit as something to move to a node.
  touch::Movable deposit_in(const Box& box, std::size_t client) const;

  cast::Board& board_;
  const ReplicationTopologyComparison& model_;
  const Clusters& clusters_;
  const Clusters::Database& database_;
  Ledger ledger_;
  Topology topology_;
  Style style_;
  Places seats_{};
  bool hides_replicas_ = false;
  float radius_ = 0, em_ = board_.em();

 private:
  std::optional<cast::Flight> flight_of(const Message& message) const;
};

}  // namespace microsims::topology_scene
