#pragma once
// The ring's geometry. Nodes stand outside the band and keys hang inside it, each on a stem that
// leads to its exact position, so neither can hide the other however close their hashes are.
//
//           (A)              Angles are in radians, clockwise from the top.
//      ━━●━━▶┃━━━━
//       [k3]      ━
//           hub

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "consistent_hash_ring/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::ring_sim {

struct Dial {
  cast::Point center;
  float radius;  // of the band
  float token;   // the radius of a node

  float band() const { return 0.48f * token; }
  /// How far the nodes are from the center.
  float orbit() const { return radius + 1.42f * token; }
  /// How far they reach.
  float reach() const { return orbit() + token; }
  Box face(cast::Point node) const { return Box::around(node, 2 * token, 2 * token); }
  cast::Point at(float angle, float distance) const;
  cast::Route arc(float from, float sweep, float distance) const;
};

float angle_of(Hash hash);

/// Pushes things on a circle apart until boxes of this size around them don't overlap.
void spread_out(std::vector<float>& angles, float radius, cast::Point size);

/// A node's color. It is never orange or red, which mark migrating keys and overload. The
/// eight colors differ in lightness too, so that they stay apart with color blindness.
Hue owner_hue(const Theme& theme, NodeId node);

/// The paler color of the replicas that a node stores for others.
Hue replica_hue(const Theme& theme, NodeId node);

/// Names a node that stores a key, so that color isn't the only cue.
struct Plate {
  std::string mark;
  Hue hue{.fill = cast::white, .edge = 0, .ink = cast::ink, .text = 0};
};

/// Draws a key as a flat tag in its owner's color, with plates of this width at its right end.
void draw_key(cast::Board& board, Box box, std::string_view words, const Hue& hue,
              bool has_migrated, std::span<const Plate> plates = {}, float plate_width = 0);

/// Finds room outside the ring for chips and labels, since hashes decide where the nodes are.
class Outskirts {
 public:
  Outskirts(cast::Board& board, const Dial& dial, const Box& zone)
      : board_(board), dial_(dial), zone_(zone) {}

  /// Takes the free place for something of this size that is nearest to `anchor`, from `least` to
  /// `most` away from it.
  std::optional<Box> claim(cast::Point anchor, cast::Point size, float least, float most);
  void take(const Box& box) { taken_.push_back(box); }
  /// Leaves this much more room around the band from now on.
  void widen_band(float by) { dial_.radius += by; }
  bool is_free(const Box& box) const;

 private:
  cast::Board& board_;
  Dial dial_;
  Box zone_;
  std::vector<Box> taken_;
};

/// The point of a box that is nearest to `to`.
cast::Point nearest_in(const Box& box, cast::Point to);

}  // namespace microsims::ring_sim
