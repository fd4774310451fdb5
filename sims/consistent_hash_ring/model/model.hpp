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
// controls.cpp has the controls, model.cpp what they do, outcome.hpp what happened, measurements.cpp what is
// worked out only on demand, and report.cpp the metrics and state().

#include <bitset>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "consistent_hash_ring/model/names.hpp"
#include "consistent_hash_ring/model/outcome.hpp"
#include "consistent_hash_ring/model/own_names.hpp"
#include "consistent_hash_ring/model/placements.hpp"
#include "partition/balance.hpp"
#include "partition/membership_change.hpp"
#include "random/generator.hpp"
#include "stage/model/model.hpp"

namespace microsims::ring_sim {

struct Settings {
  enum class Counted { shown, background };
  enum class Copies { one, two, three };
  enum class Limit { none, tight, loose };
  /// Only `named` hashes the author's names. The others hash ours, so that a task or a scenario keeps its ring.
  enum class Positions { hashed, lopsided, alternating, interleaved, bunched, named };

  int vnodes = 1;
  Copies copies = Copies::one;
  Limit limit = Limit::none;
  Counted counted = Counted::shown;
  int followed_key = 0;  // 1 for the first key, 0 for none

  // A link or a step of the story starts the ring from these.
  NodeId nodes = 5;  // it follows each join and removal
  int keys = 10;
  Positions positions = Positions::hashed;

  /// The replication factor, from 1 to 3.
  int replicas() const { return 1 + static_cast<int>(copies); }
  bool has_limit() const { return limit != Limit::none; }
  /// The load limit as a multiple of the average, or 0 if there is none.
  double bound() const;
  /// The index of the key that the user has selected.
  std::optional<std::size_t> followed() const;
};

class ConsistentHashRing : public ModelOf<ConsistentHashRing> {
 public:
  using Node = distributed::Node;
  using Ring = distributed::Ring;

  explicit ConsistentHashRing(std::uint64_t seed);

  const Settings& settings() const { return settings_; }
  const Outcome& outcome() const { return outcome_; }
  const Names& names() const { return names_; }
  /// The first call after a change hashes 10,000 keys.
  const Sample& sample() const;

  // The ring's geometry.

  const Ring& ring() const { return ring_; }
  const distributed::Nodes& nodes() const { return ring_.nodes(); }
  /// The position of one of a node's tokens. The node is drawn at its first.
  Hash home_of(const Node& node, unsigned token = 0) const {
    return placements_.point_of(node, token);
  }
  /// The degrees between the positions that can be chosen. The bunched ring is about whole quarters.
  int placement_step() const {
    return settings_.positions == Settings::Positions::bunched ? 30 : Placements::step;
  }
  /// The node that would join next.
  NodeId spare() const;
  bool can_add() const { return nodes().size() < node_limit_; }
  /// Remove Node never picks one of the first this many nodes, and the ring never has fewer.
  NodeId fixed_nodes() const { return fixed_nodes_; }
  bool is_fixed(NodeId node) const { return node <= fixed_nodes_; }
  bool can_remove() const { return nodes().size() > fixed_nodes_; }
  /// The nodes that store a key: its owner, then the next distinct nodes clockwise.
  std::vector<NodeId> replicas_of(const Key& key) const;
  /// The key to find after `found` correct picks. The first is just past a node, and the second is
  /// just before 0°, so that neither belongs to the nearest fixed node.
  Probe probe(int found) const;

  // Which keys are counted. The counter, the histogram and the words all count the same ones.

  bool counts_sample() const { return settings_.counted == Settings::Counted::background; }
  /// Whether the sample is counted only because the slider is high.
  bool slider_chose_sample() const { return slider_chose_sample_; }
  const std::vector<Pile>& piles() const {
    return counts_sample() ? sample().piles : outcome_.piles;
  }
  /// The last change in those keys. Outside the sample, a key is counted when it lands.
  Turnover turnover() const;
  /// Whether a node stores more than `limit` of them, once they have all landed. 0 means no limit.
  bool is_overloaded(NodeId node, int limit) const;
  /// The most of them that a node may own, if there is a load limit.
  std::optional<int> capacity() const;

  /// Fills in a sentence about the key at this index, and its owners before and after the last change.
  std::string describe_move(Text sentence, std::size_t index) const;

  // Previews of a move.

  /// The model as it would be with this token at `degrees`, once the keys have landed. The node joins
  /// if it has to. The preview has no controls, and lasts until the next call.
  const ConsistentHashRing& preview(NodeId node, unsigned token, int degrees) const;

  // Comparisons with other schemes and other rings.

  /// The last join or removal. Before the first one, the join that Add Node would make.
  const distributed::MembershipChange& compared_change() const { return compared_; }
  /// Whether there are few enough keys and nodes to draw them under hash % N.
  bool can_show_hash_mod() const {
    return outcome_.has_named_keys() && nodes().size() <= default_max_nodes;
  }
  /// What that change would do to each key under hash % N.
  std::vector<Owners> hash_mod_owners() const;
  /// What it would do to the sample under each scheme: the ring first, hash % N last.
  const std::vector<distributed::MethodMoves>& methods() const;
  /// The distribution of the sample with 1 to 50 virtual nodes and no load limit.
  const distributed::Balance& spread_with(int vnodes) const;
  /// The coefficient of variation of that distribution, measured and analytic.
  double variation() const { return spread_with(settings_.vnodes).variation(); }
  double expected_variation() const;

  double time_scale() const override;
  Milliseconds busy_for() const override {
    return outcome_.ends - outcome_.clock + outcome_.demo_left;
  }
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

 private:
  void declare_figure();
  void declare_removals();
  void declare_options();
  void declare_names();
  void declare_starting_ring();
  void declare_touches();
  void declare_placement(NodeId node, unsigned token);
  void declare_splitting();
  void label_controls();

  void restart();
  void choose_counted_keys();
  void add_node();
  void join_at_hash(NodeId node);
  void remove_node();
  void remove(NodeId node);
  void place(NodeId node, unsigned token, int degrees);
  void split_nodes();
  void swap_tokens(NodeId one, NodeId other);
  void pick(NodeId node);
  void start_demo(Demo demo);

  bool hashes_own_names() const { return settings_.positions == Settings::Positions::named; }
  bool hashes_own_nodes() const { return hashes_own_names() && names_.has_own_nodes(); }
  /// The names that place the first keys.
  std::span<const std::string> hashed_keys(std::size_t count = max_keys) const;
  Ring ring_with(int vnodes) const { return placements_.ring_of(nodes(), vnodes); }
  void set_ring(Ring ring);
  void change_nodes(Kind kind, NodeId number);
  void rebuild_ring(Kind why);
  void compare(const Ring& before, const Node& node, Kind kind);
  void preview_join();
  int place_keys();
  void start_migration();
  void schedule_moves();

  void note_piles();
  void note_landings(Milliseconds before);
  Sample measure_sample() const;

  Settings settings_;
  Names names_;
  Outcome outcome_;

  std::uint64_t seed_;
  distributed::Generator rng_{0};  // picks the nodes to remove
  distributed::Generator name_rng_{0};
  std::vector<std::string> hashed_nodes_;  // indexed by node number
  std::bitset<max_nodes + 2> has_left_;
  NodeId fixed_nodes_ = 0;
  NodeId node_limit_ = default_max_nodes;
  bool slider_chose_sample_ = false;
  Placements placements_;
  Ring ring_;
  double bound_ = 0;  // under which the keys were last placed
  Ring earlier_ring_;
  double earlier_bound_ = 0;
  std::vector<std::uint8_t> earlier_owners_;  // of the sample, if it was measured on that ring
  distributed::MembershipChange compared_;

  // Computed on demand, since each one hashes 10,000 keys.
  mutable std::optional<Sample> sample_;
  mutable std::shared_ptr<const ConsistentHashRing> preview_;
  mutable std::string previewed_move_;
  mutable std::vector<distributed::MethodMoves> methods_;
  mutable std::vector<distributed::Balance> spreads_;  // indexed by the number of virtual nodes
};

}  // namespace microsims::ring_sim
