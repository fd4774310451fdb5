#pragma once
// What joins the pieces. A wire only shows where something went. A link is part of the network, and
// the learner can cut it.

#include "stage/cast/board.hpp"

namespace microsims::cast {

/// The width of a wire that is in use, which is also a good unit for spacing wires.
float wire_width(const Board& board);

/// A wire that carried something, with an arrowhead at the end of the route. It is faint if it belongs
/// to an earlier move; see Board::is_past().
void draw_wire(Board& board, const Route& route, Color color, bool is_past = false);
/// The same without an arrowhead, for the part of the way that something has covered.
void draw_wire_segment(Board& board, const Route& route, Color color);
/// A wire that hasn't carried anything. It is dotted if it can't right now.
void draw_idle_wire(Board& board, const Route& route, bool is_dotted = false);

struct Wire {
  Route route;
  Color color = Color::idle;  // of what it carried, if anything
  bool is_dotted = false;     // only while it is idle
  bool is_past = false;       // only once it has carried something
};

/// Draws wires that overlap: the idle ones, then those of earlier moves, and the current ones on top.
void draw_wires(Board& board, std::span<const Wire> wires);

struct Link {
  Route route;
  bool is_cut = false;
  /// Cuts the link or, if it is cut, heals it.
  touch::Action toggle{};
  float cut_at = 0.5f;  // the share of the route at which the cut and the named target are
  /// What flows along it while it is whole, such as heartbeats. A color gives it an arrowhead.
  Color flow = Color::idle;
  Text why_inert{};  // what a touch says if `toggle` isn't offered; see Board::explain_inert()
};

void draw_link(Board& board, const Link& link);

}  // namespace microsims::cast
