#pragma once
// What has happened in a run, as plain values. The narrator, the view, the story's goals and state() read this,
// and work none of it out again. Record a fact where it happens, in model.cpp.
//
//   clock             0 ─── arc_handover ─── departs ─────── lands
//   a migrating key   orange, still in place         in flight     in its new owner's color

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "consistent_hash_ring/model/placements.hpp"
#include "stage/model/record.hpp"

namespace microsims::ring_sim {

using distributed::NodeId;
/// A position on the ring.
using Hash = distributed::Ring::Point;

/// Nodes are numbered from 1, and a node's id is its number. A ring starts with at least `min_nodes`.
constexpr NodeId min_nodes = 3;
constexpr NodeId default_max_nodes = 8;
constexpr NodeId max_nodes = 64;
constexpr int max_vnodes = 50;
/// How many swaps of virtual nodes a split is good for.
constexpr int max_swaps = 2;
constexpr int min_keys = 4;
/// Also the size of the Sample.
constexpr int max_keys = 10000;
/// Up to this many keys are labeled and listed individually.
constexpr int max_named_keys = 12;
/// When, after a change, the arcs have their new colors and the first key departs.
constexpr Milliseconds arc_handover = 700ms;
constexpr Milliseconds departure = 1100ms;

/// As the slider rises, the figure brings in one thing at a time: first the virtual nodes themselves, then the
/// sample, then its bars without virtual nodes, and last their standard deviation.
constexpr int vnodes_for_sample = 5;
constexpr int vnodes_for_outlines = 12;
constexpr int vnodes_for_deviation = 25;

struct Key {
  Hash point;
  Hash token;  // its owner's position on the ring
  NodeId owner;
  NodeId from;                 // its owner before the last change
  Milliseconds departs = 0ms;  // on Outcome::clock; both are 0 if the key stays
  Milliseconds lands = 0ms;

  /// Whether it moves because a node joined, left or moved, as opposed to a rebuilt ring.
  bool migrates() const { return lands.count() > 0; }  // -Oz makes `0ms` a function call
  /// How far clockwise its owner is.
  Hash distance() const { return token - point; }
};

/// The keys with these names on a ring, at rest. `bound` limits each load to that multiple of the average,
/// unless it is 0.
std::vector<Key> placed_keys(const distributed::Ring& ring, double bound,
                             std::span<const std::string> names);

/// The last thing that changed the ring.
struct Change {
  enum class Kind { none, joined, left, placed, swapped, vnodes, bound };
  Kind kind = Kind::none;

  // If a node joined, left, was placed or swapped a token.
  NodeId node = 0;
  NodeId partner = 0;  // in a swap
  int moved = 0;       // keys that migrate as a result
  /// Its arc, and the next node clockwise. There are none with virtual nodes or a load limit.
  std::optional<Arc> handover{};
  NodeId neighbor = 0;

  // If it joined or left.
  std::size_t neighbors = 0;  // how many nodes gave up or inherited its arcs
  int by_hash_mod = 0;        // how many of the same keys hash % N would have moved
  bool was_random = false;    // Remove Node picked it

  // If the ring was rebuilt.
  int reassigned = 0;  // keys that got a new owner

  bool is_membership() const { return kind == Kind::joined || kind == Kind::left; }
};
using Kind = Change::Kind;

/// One node's keys in the histogram, from the bottom up. A key in flight counts for its previous owner.
struct Pile {
  NodeId node;
  double kept = 0;
  double gained = 0;
  double copies = 0;  // replicas of other nodes' keys
  double lost = 0;
  std::vector<std::size_t> keys{};  // the indices of those that it stores, in that order
  double outline = 0;               // its keys with one virtual node; see Sample::has_outlines

  double owned() const { return kept + gained; }
  double stored() const { return kept + gained + copies; }
};

/// A timed explanation that leaves the ring unchanged.
enum class Demo { none, hash_mod, pick };
Milliseconds duration_of(Demo demo);

/// A key that isn't on the ring, for the user to find the owner of.
struct Probe : Key {
  std::size_t index;  // among the sample's keys
};

struct Outcome {
  std::vector<Key> keys;
  Change change;
  bool has_changed_nodes = false;  // by any join or removal
  int total_migrated = 0;
  double peak_before_split = 0;  // the most of the sample that a node had when the nodes were split
  int swaps = 0;

  /// The time since the last change. It stops at `ends`, when the migration is over.
  Milliseconds clock = 0ms;
  Milliseconds ends = 0ms;
  int arrived = 0;  // migrating keys that have landed
  /// In node order. A removed node keeps its place until the next change.
  std::vector<Pile> piles;
  NodeId fullest = 0;  // the node on the ring that stores the most keys

  Demo demo = Demo::none;        // the last one since the ring changed
  Milliseconds demo_left = 0ms;  // always 0 during a migration

  int found = 0;      // how many picks of a Probe's owner were correct
  NodeId picked = 0;  // the last pick, or 0 if the ring has changed since
  NodeId missed = 0;  // the same node if it was the wrong one, and otherwise 0

  bool has_named_keys() const { return keys.size() <= max_named_keys; }
  bool is_migrating() const { return clock < ends; }
  bool is_moving(const Key& key) const { return clock < key.lands; }
  /// The node that holds the key right now, which is its previous owner until it lands.
  NodeId holder(const Key& key) const { return is_moving(key) ? key.from : key.owner; }
  /// Requires a node that has a pile.
  const Pile& pile_of(NodeId node) const;
  /// How many keys such a node holds, without and with its replicas of other nodes' keys.
  int owned_by(NodeId node) const { return static_cast<int>(pile_of(node).owned()); }
  int stored_at(NodeId node) const { return static_cast<int>(pile_of(node).stored()); }

  /// Whether the comparison with hash % N is on screen. It stays until the user leaves it or the
  /// ring changes.
  bool is_comparing() const { return demo == Demo::hash_mod; }
  /// From 0 to 1 while this demo plays, and 1 at any other time.
  float demo_progress(Demo which) const;
};

/// How many keys changed owners, and out of how many.
struct Turnover {
  int moved;
  int all;
};

/// The node whose loss would leave the most of these keys on one survivor.
NodeId worst_loss(const distributed::Ring& ring, const std::vector<Key>& keys);

/// The last change's outcome for 10,000 keys, which are enough to show how even the load is. They change
/// owners at once, and they aren't replicated.
struct Sample {
  std::vector<double> keys;  // how many each node owns, indexed by node number
  /// How many each gained in a join or a removal. A loss is negative.
  std::vector<double> gains;
  std::vector<Pile> piles;           // for the same nodes as Outcome::piles
  std::vector<std::uint8_t> owners;  // of each key
  std::vector<Key> drawn;            // the first of the keys, which the ring shows as dots
  int moved = 0;                     // keys that changed owners
  NodeId busiest = 0;
  double most = 0;       // the busiest node's keys
  double peak_load = 0;  // the same, as a multiple of the average
  /// Whether the slider has just chosen so many virtual nodes that the piles are compared with one each.
  bool has_outlines = false;
  double tallest_outline = 0;
};

/// A key's owners before and after a change.
struct Owners {
  NodeId before;
  NodeId after;
};

}  // namespace microsims::ring_sim
