#pragma once
// The ring itself: arcs that point at their owners, the nodes around them, and the keys inside.

#include <optional>
#include <span>
#include <vector>

#include "consistent_hash_ring/view/dial.hpp"
#include "consistent_hash_ring/view/tags.hpp"

namespace microsims::ring_sim {

/// One of a node's positions that is drawn as a server.
struct Token {
  NodeId node;
  unsigned index;
  Hash hash;
  float angle;  // where it stands once it has made room for its neighbors
  cast::Point at{};
  Box bounds{};  // once it is drawn, including its badge or rays
  bool is_movable = false;
  bool is_lifted = false;
  bool is_dragged = false;
};

struct TokenDrag {
  std::optional<int> degrees;  // where it would land
  std::vector<int> spots;      // where a tap can put it, in degrees
};

/// Lets the reader move a token among `all` of them, and circles its spots while it is lifted. The caller
/// draws the token, because the ring below it shows what the move would do.
TokenDrag drag_token(cast::Board& board, const ConsistentHashRing& model, const Dial& dial,
                     Token& token, std::span<const Token> all);

/// Lets the reader drag a node's second token onto another one among `all`, to swap the two.
void drag_to_swap(cast::Board& board, const ConsistentHashRing& model, const Dial& dial,
                  Token& token, std::span<const Token> all);

/// The most of the counted keys that a node may store in this scene, or 0 if there is no limit.
int key_limit(const cast::Board& board, const ConsistentHashRing& model);

class RingPicture {
 public:
  /// Draws the ground and lets nodes be dragged, since the rest of the picture previews the move.
  /// The next node to join waits at `dock`, and the keys keep clear of the boxes in `hub`.
  RingPicture(cast::Board& board, const ConsistentHashRing& model, const Dial& dial,
              cast::Point dock, std::vector<Box> hub);

  void draw();
  /// Draws what passes over everything else: migrating keys, and a node in the learner's hand.
  void draw_moving_things() const;

  const Dial& dial() const { return dial_; }
  /// Includes the node that was removed last. Empty if there are too many to draw.
  const std::vector<Token>& tokens() const { return tokens_; }
  /// The node that was tapped and waits for a spot, or 0.
  NodeId waiting() const { return spots_.empty() ? 0 : lifted_; }
  bool has_spare() const { return spare_.has_value(); }
  /// The model as it would be if the lifted node were put down now, if it can be.
  const ConsistentHashRing* preview() const { return preview_; }
  /// That preview, or else the model itself.
  const ConsistentHashRing& shown() const { return preview_ ? *preview_ : model_; }
  /// The key whose owner the learner is looking for.
  const std::optional<Probe>& probe() const { return probe_; }
  /// How many keys a story's scene counts as moved by the last change.
  int migrated_keys() const;

 private:
  void place_tokens();
  void place_keys(std::vector<Box> hub);
  void offer_drags();
  void offer_swaps();
  void offer_drag(Token& token);
  bool has_migrated(const Key& key) const;
  bool shows_replicas() const { return labels_keys_ && model_.settings().replicas() > 1; }
  float replica_radius(int replica) const;
  bool is_in_flight(const Key& key) const;
  cast::Point flight_position(const Key& key, float angle, float distance) const;

  void draw_arrow(float from, float sweep, ImU32 color) const;
  void draw_glow(float from, float sweep, cast::Color color) const;
  void draw_arcs(const distributed::Ring& ring) const;
  void draw_replica_arcs(const distributed::Ring& ring) const;
  void draw_reasons() const;
  void draw_band() const;
  void draw_key_dots() const;
  void draw_stem(Hash hash, const Box& tag, ImU32 color) const;
  std::vector<Plate> plates_of(const Key& key, std::size_t most) const;
  void draw_keys() const;
  void draw_probe() const;
  cast::Health health_of(NodeId node) const;
  Box draw_node(const Token& token) const;

  cast::Board& board_;
  const ConsistentHashRing& model_;
  const Outcome& outcome_;
  Dial dial_;
  bool labels_keys_;
  NodeId lifted_ = 0;
  std::vector<int> spots_;  // of a node that was tapped, in degrees
  std::vector<Token> tokens_;
  std::vector<Tag> tags_;  // the probe's is last
  std::optional<Token> spare_;
  std::optional<Probe> probe_;
  const ConsistentHashRing* preview_ = nullptr;
};

}  // namespace microsims::ring_sim
