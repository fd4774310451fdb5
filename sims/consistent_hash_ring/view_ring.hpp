#pragma once
// The ring: arcs in their owners' colors, nodes on the circle, and keys inside it.
//
//        ━━━(A)━━━            Nodes and keys are nudged apart where they would overlap. A thin
//      ●╴[k2]     ━           line leads from each key to its exact position. Too many keys to
//     ━    hub     (B)        label become dots. The hub holds the next thing to touch.
//
// Angles are in radians, clockwise from the top.

#include <optional>
#include <vector>

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/view_drag.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

/// The node or key that the scene emphasizes, if any.
struct RingFocus {
  distributed::NodeId node = 0;
  std::optional<std::size_t> key{};
  bool dims_others = true;
  float walked = 1;  // how much of the path from the key to its owner is drawn

  bool is_set() const { return node != 0 || key; }
};

/// The direction of each key from the center of the ring. The view keeps these between frames,
/// because 10,000 sines and cosines would take a sixth of each frame.
class KeyDirections {
 public:
  /// A unit vector toward `point`, which is the hash of the key with this index.
  ImVec2 of(std::size_t index, std::uint32_t point);

 private:
  struct Entry {
    std::uint32_t point = 0;
    ImVec2 direction{0, -1};
  };
  std::vector<Entry> entries_;
};

class RingPicture {
 public:
  RingPicture(Canvas& canvas, const ConsistentHashRing& model, const Box& square, bool is_phone);

  /// Makes the nodes and the hub respond to taps and drags. Call this first.
  void add_targets();
  /// What is under the pointer in the Simulation view. Clicking a key selects or deselects it.
  RingFocus handle_pointer() const;
  void draw(const RingFocus& focus, KeyDirections& directions);
  /// Call this last, so that the callout can keep clear of everything else.
  void draw_callout() const;

 private:
  using NodeId = distributed::NodeId;
  using Key = ConsistentHashRing::Key;
  struct PlacedNode {
    NodeId number;
    unsigned token;
    float angle;
    bool is_hovered = false;
  };
  struct PlacedKey {
    float angle, radius;
  };
  /// The token that is being dragged, or that waits for a spot.
  struct Held {
    NodeId number;
    unsigned token;
    ImVec2 at;
  };

  ImVec2 at(float angle, float radius) const;
  void place_nodes();
  void place_keys();
  bool is_in_flight(const Key& key) const;
  bool is_held(NodeId number, unsigned token) const;
  bool drag(NodeId number, unsigned token, ImVec2 from);
  Box split_button() const;
  std::optional<ConsistentHashRing::Probe> shown_probe() const;

  void draw_arc(float from, float sweep, float radius, ImU32 color, float thickness) const;
  void draw_arc_arrow(float from, float sweep, float radius, ImU32 color, float thickness) const;
  void draw_arcs(const distributed::Ring& ring, float opacity) const;
  void draw_changed_arc() const;
  void draw_band() const;
  void draw_degrees() const;
  void draw_hub() const;
  void draw_hub_lines(const std::string& above, const std::string& headline, ImU32 color = 0) const;
  void draw_lookup(const Key& key, float walked) const;
  void draw_probe() const;
  void draw_sample(KeyDirections& directions) const;
  void draw_token(NodeId number, ImVec2 place, float radius) const;
  void draw_key(std::size_t index) const;
  void draw_dot(std::size_t index, ImVec2 place) const;
  void draw_flights() const;
  void draw_flight(std::size_t index) const;
  void draw_nodes() const;

  Canvas& canvas_;
  const ConsistentHashRing& model_;
  ImVec2 center_;
  bool is_large_, labels_nodes_, labels_keys_, hides_keys_, has_spare_ = false,
                                                            is_hub_hovered_ = false;
  ImVec2 chip_;
  std::optional<Held> held_;
  std::optional<distributed::Ring> planned_;  // the ring if the held token were dropped now
  float node_radius_, radius_, band_, key_orbit_, hub_radius_;
  std::vector<Hue> hues_;  // indexed by node number, and dimmed outside the focus
  std::vector<PlacedNode> nodes_;
  std::vector<PlacedKey> keys_;
  PlacedKey probe_{};
  RingFocus focus_;
};

}  // namespace microsims
