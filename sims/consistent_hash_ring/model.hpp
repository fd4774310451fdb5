#pragma once
// Nodes and keys on a hash ring: who owns each key, and which keys move when the ring changes.
//
//          0° = 360°
//         . B .               A key belongs to the first node clockwise, so k1 belongs to A.
//      k2       . k1          If F joins between k1 and A, only k1 moves.
//       .        F
//         C . A .             Positions are XXH64 hashes of names, shown in degrees.
//
// When a node joins, leaves or is moved, ownership changes at once, but the migration takes a few seconds so
// that it can be watched. Changing the virtual nodes or the load limit rebuilds the ring and
// reassigns its keys instantly.
//
//   clock()           0 ─── arc_handover ─── departs ─────── lands
//   a migrating key   orange, still in place         in flight     in its new owner's color

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "consistent_hash_ring/placements.hpp"
#include "partition/balance.hpp"
#include "partition/membership_change.hpp"
#include "random/generator.hpp"
#include "stage/model/model.hpp"
#include "stage/model/self_narrating.hpp"

namespace microsims {

/// One node's keys in the histogram, from the bottom up.
struct Pile {
  distributed::NodeId node;
  double kept = 0, gained = 0, copies = 0, lost = 0;
  int change = 0;                   // in the keys on the ring that it owns
  std::vector<std::size_t> keys{};  // the indices of those that it stores, in that order

  double stored() const { return kept + gained + copies; }
};

class ConsistentHashRing : public ModelOf<ConsistentHashRing>, public SelfNarrating {
 public:
  using Node = distributed::Node;
  using NodeId = distributed::NodeId;
  using Ring = distributed::Ring;
  using Point = Ring::Point;

  static constexpr NodeId fixed_nodes = 4, default_max_nodes = 8, max_nodes = 64;
  static constexpr int max_keys = 10000;
  /// Up to this many keys are labeled and listed individually.
  static constexpr int max_named_keys = 12;
  /// When, after a change, the arcs have their new colors and the first key departs.
  static constexpr Milliseconds arc_handover = 700ms, departure = 1100ms;

  struct Key {
    Point point, token;                       // its hash, and its owner's position on the ring
    NodeId owner, from;                       // after and before the last change
    Milliseconds departs = 0ms, lands = 0ms;  // on clock(); both 0 if the key stays

    /// Whether it moves because a node joined, left or moved, as opposed to a rebuilt ring.
    bool migrates() const { return lands.count() > 0; }  // -Oz makes `0ms` a function call
    /// How far clockwise its owner is.
    Point distance() const { return token - point; }
  };

  struct Change {
    enum class Kind { none, joined, left, placed, vnodes, bound } kind = Kind::none;
    NodeId node = 0;     // the node that joined, left or was moved
    int moved = 0;       // keys that migrated as a result
    int reassigned = 0;  // keys that a rebuilt ring gave a new owner, relative to vnodes_before
    int vnodes_before = 0;
    int by_hash_mod = 0;      // how many of the same keys hash % N would have moved
    int already_leaving = 0;  // keys that were in flight from the node when it was removed
    bool keeps_sample =
        false;  // the slider is back at 1, and its bars stay while nodes are dragged
    bool was_compared = false;  // the user has come back from hash % N

    bool is_membership() const { return kind == Kind::joined || kind == Kind::left; }
  };
  using Kind = Change::Kind;

  /// The keys that a node holds right now: as their owner, and as an additional replica.
  struct Load {
    NodeId node;
    double keys, copies;
  };

  /// A key's owners before and after a change.
  struct Owners {
    NodeId before, after;
  };

  /// An arc that changed hands.
  struct Handover {
    Point start, end;
    NodeId from, to;
  };

  /// What a node that was placed by hand does for the load, compared with the same ring without it.
  struct Relief {
    enum class Verdict { wrong_arc, too_little, too_much, relieved } verdict;
    NodeId neighbor;  // the next node clockwise
    double had;       // its background keys without the placed node
    double taken;     // how many of those the placed node has
  };

  /// A timed explanation that leaves the ring unchanged.
  enum class Demo { lookup, hash_mod, pick };

  /// A key that isn't on the ring, for the user to find the owner of.
  struct Probe {
    std::size_t index;  // among the background keys
    Point point;
  };

  explicit ConsistentHashRing(std::uint64_t seed);

  /// Nodes are numbered from 1, and a node's id is its number.
  const distributed::Nodes& nodes() const { return ring_.nodes(); }
  static bool is_fixed(NodeId node) { return node <= fixed_nodes; }
  const Ring& ring() const { return ring_; }
  /// The position of one of a node's tokens. The node is drawn at its first.
  Point home_of(const Node& node, unsigned token = 0) const {
    return placements_.point_of(node, token);
  }
  /// The ring as it would be with another number of virtual nodes.
  Ring ring_with(int vnodes) const { return placements_.ring_of(nodes(), vnodes); }
  /// The ring as it would be with this token at `degrees`. The node joins if it has to.
  Ring ring_with(NodeId node, unsigned token, int degrees) const;
  /// The node that would join next.
  NodeId spare() const;
  const std::vector<Key>& keys() const { return keys_; }
  const Change& change() const { return change_; }
  int vnodes() const { return vnodes_; }
  bool can_remove() const { return nodes().size() > fixed_nodes; }

  /// The time since the last change. It stops when the migration ends.
  Milliseconds clock() const { return clock_; }
  bool is_migrating() const { return clock_ < ends_; }
  /// The node that was just removed, until its keys have migrated. Otherwise null.
  const Node* leaving() const;
  bool is_moving(const Key& key) const { return clock_ < key.lands; }
  /// The node that holds the key right now, which is its previous owner until it lands.
  NodeId holder(const Key& key) const { return is_moving(key) ? key.from : key.owner; }
  /// The indices in keys() of the keys that a node holds right now.
  std::vector<std::size_t> keys_at(NodeId node) const;
  /// How many keys a node holds right now, including its replicas of other nodes' keys.
  int stored_at(NodeId node) const;
  /// How many migrating keys have landed.
  int arrived() const;
  /// With one token per node, the node that gave up or took over an arc in the last change.
  NodeId neighbor() const;
  /// The arc of the node that last joined, left or moved. There is none with virtual nodes or a
  /// load limit.
  std::optional<Handover> handover() const;
  /// How many keys would change owners on another ring.
  std::size_t moved_by(const Ring& other) const;
  /// The node that stores the most keys.
  NodeId fullest() const;
  /// Whether a node stores more than `limit` keys once they have all landed. 0 means no limit.
  bool is_overloaded(NodeId node, int limit) const;

  /// From 0 to 1 while this demo plays, and 1 at any other time.
  float demo_progress(Demo demo) const;
  /// The index of the key that the user has selected.
  std::optional<std::size_t> followed() const;
  /// The key that is farthest from its owner, and so shows the clockwise rule best. Only a ring
  /// with labeled keys that hasn't been changed has one.
  std::optional<std::size_t> example() const;

  /// The key to find after `found` correct picks. The first is just past a node, and the second is
  /// just before 0°, so that neither belongs to the nearest fixed node.
  Probe probe(int found) const;
  /// How many picks were correct.
  int found() const { return found_; }
  /// The node that was picked last, or 0 if the ring has changed since.
  NodeId picked() const { return picked_; }
  /// That node if it was the wrong one, and otherwise 0.
  NodeId missed() const { return was_right_ ? 0 : picked_; }

  /// The histogram's bars in node order, including a node that is leaving.
  std::vector<Load> loads() const;
  /// The same in detail. A removed node keeps its place until the next change.
  std::vector<Pile> piles() const;
  /// The background keys' piles on a ring that has one token per node, one of which is being placed.
  static std::vector<Pile> piles_on(const Ring& planned, NodeId placed);
  /// Whether loads() counts the 10,000 background keys instead of the keys on the ring.
  bool counts_background() const { return counted_ == Counted::background || change_.keeps_sample; }
  /// How many background keys each node owns, indexed by node number.
  const std::vector<double>& background_keys() const;
  /// How many a node would own with this many virtual nodes and no load limit.
  double background_keys_with(int vnodes, NodeId node) const;
  /// Whether the histogram compares its bars with those for one virtual node.
  bool compares_evenness() const;
  /// Whether the last change was to the virtual nodes, and not just as an initial setting.
  bool has_moved_slider() const { return change_.kind == Kind::vnodes && !record_.marks().empty(); }
  /// How many background keys a node gained in the last join, removal or relief(), without a load
  /// limit. A loss is negative.
  double background_gain(NodeId node) const;
  /// The node that owns the most background keys.
  NodeId busiest() const;
  /// Whether the slider is back at 1, with the bars to show how uneven that is and a node to spare.
  bool awaits_new_node() const;
  /// There is one if the last change placed a node's only token, and the bars count background keys.
  std::optional<Relief> relief() const;
  /// The tallest bar as a multiple of the average.
  double peak_load() const;
  /// The load limit as a multiple of the average, or 0 if there is none.
  double bound() const;
  /// The same limit in the units of loads().
  std::optional<int> capacity() const;
  /// The nodes that store a key: its owner, then the next distinct nodes clockwise.
  std::vector<NodeId> replicas_of(const Key& key) const;
  /// The replication factor, from 1 to 3.
  int replicas() const { return 1 + static_cast<int>(copies_); }
  /// The fraction of the ring that a node owns, or 0 if it has left.
  double share_of_ring(NodeId node) const;

  /// The last join or removal. Before the first one, the join that Add Node would make.
  const distributed::MembershipChange& compared_change() const { return compared_; }
  bool has_changed_nodes() const { return has_changed_nodes_; }
  /// Whether there are few enough keys and nodes to draw them under hash % N.
  bool can_show_hash_mod() const {
    return keys_.size() <= max_named_keys && nodes().size() <= default_max_nodes;
  }
  /// What that change would do to each key under hash % N.
  std::vector<Owners> hash_mod_owners() const;
  /// What it would do to the background keys under each scheme: the ring first, hash % N last.
  const std::vector<distributed::MethodMoves>& methods() const;
  /// The distribution of the background keys with 1 to 50 virtual nodes and no load limit.
  const distributed::Balance& spread_with(int vnodes) const;
  /// The coefficient of variation of that distribution, measured and analytic.
  double variation() const { return spread_with(vnodes_).variation(); }
  double expected_variation() const;

  /// "Keys migrated: 3 / Total keys: 10". It counts the last change's keys as they land. Another number
  /// of virtual nodes makes a different ring, which isn't a migration.
  std::string counter() const;
  /// The label of the load limit in the histogram, or empty.
  std::string capacity_text() const;
  std::string node_tooltip(NodeId node) const;
  std::string describe_key(std::size_t key) const;
  /// The findings of the experiments.
  std::string describe_methods() const;
  std::string describe_spread() const;

  /// Whether the comparison with hash % N is on screen. It stays until the user leaves it or the
  /// ring changes.
  bool is_comparing() const { return demo_ == Demo::hash_mod; }

  /// A long migration plays faster, so that nobody waits more than three seconds for its result.
  double time_scale() const override {
    return is_migrating() ? std::max(1., seconds_of(ends_) / 2.8) : 1;
  }
  Milliseconds busy_for() const override { return ends_ - clock_ + demo_left_; }
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::string describe() const override;
  SceneSummary summary() const override;
  std::optional<std::string> response() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

 private:
  enum class Counted { shown, background };
  enum class Copies { one, two, three };
  enum class Limit { none, tight, loose };
  enum class Layout { hashed, lopsided, alternating, interleaved };

  void restart();
  void add_node();
  void remove_node();
  void start_demo(Demo demo);
  void end_comparison();
  void declare_touches();
  void place(NodeId node, unsigned token, int degrees);
  void pick(NodeId node);

  /// The first `count` keys on the current ring, at rest.
  std::vector<Key> placed_keys(std::size_t count) const;
  int place_keys(bool continues = false);
  void change_nodes(NodeId number, bool joins);
  void rebuild_ring(Kind why);
  void schedule_moves();
  Pile pile_of(NodeId node) const;
  void compare(const Ring& before, const Node& node, bool joins);
  void preview_join();

  std::string describe_move(Text sentence, std::size_t key) const;
  std::string describe_change() const;
  std::string describe_evenness() const;
  std::string describe_relief(const Relief& result) const;
  std::string describe_range() const;
  std::string describe_sample_change() const;
  std::vector<std::string> summary_items() const;
  std::string explain_change() const;
  Text outcome() const;
  std::string news() const;
  Idea next_idea() const;

  std::vector<std::string> names_;  // indexed by node number
  distributed::Generator initial_rng_, rng_;
  int vnodes_ = 1, shown_keys_ = 10;
  NodeId shown_nodes_ = 5, node_limit_ = default_max_nodes;
  int followed_ = 0;  // 1 for the first key, 0 for none
  Counted counted_ = Counted::shown;
  bool slider_chose_background_ = false;
  Copies copies_ = Copies::one;
  Limit limit_ = Limit::none;
  Layout layout_ = Layout::hashed;
  Placements placements_;
  int found_ = 0;
  NodeId picked_ = 0;
  bool was_right_ = false;

  Ring ring_;
  std::vector<Key> keys_;
  Change change_;
  distributed::MembershipChange compared_;
  bool has_changed_nodes_ = false;
  int total_migrated_ = 0;
  Milliseconds clock_ = 0ms, ends_ = 0ms;
  Demo demo_ = Demo::lookup;      // the last one since the ring changed
  Milliseconds demo_left_ = 0ms;  // always 0 during a migration

  // Computed on demand, since each one hashes 10,000 keys.
  mutable std::vector<distributed::MethodMoves> methods_;
  mutable std::vector<distributed::Balance> spreads_;  // indexed by the number of virtual nodes
  mutable std::vector<double> background_;
  mutable distributed::Balance background_before_;
};

/// "A" to "H" for the first eight nodes, "A2" to "H2" for the next eight, and so on up to "H8".
std::string node_label(distributed::NodeId node);
/// The id of the slider that places a token: "place-5", or "place-5b" for a second token.
std::string placement_id(distributed::NodeId node, unsigned token);
/// The name of the scheme at this index in methods().
Text method_name(std::size_t method);
/// The label of the key at this index: "k3".
std::string key_label(std::size_t index);
/// A position on the ring in whole degrees: "142°".
std::string degrees_text(ConsistentHashRing::Point point);
/// The names that are hashed to place the keys: "key_1", "key_2" and so on. The keys on the ring
/// are the first of the 10,000 background keys.
std::span<const std::string> key_names(std::size_t count = ConsistentHashRing::max_keys);

}  // namespace microsims
