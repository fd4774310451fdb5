#include "consistent_hash_ring/model.hpp"

#include <cmath>
#include <utility>

#include "consistent_hash_ring/texts.hpp"
#include "order/stable_sort.hpp"
#include "partition/bounded_loads.hpp"
#include "partition/migration.hpp"
#include "random/distributions.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = consistent_hash_ring_texts;

constexpr Named counted_keys[] = {{"shown", texts::keys_on_ring},
                                  {"background", texts::keys_10000}};
constexpr Named copies_kept[] = {
    {"1", texts::copies_1}, {"2", texts::copies_2}, {"3", texts::copies_3}};
constexpr Named load_limits[] = {
    {"none", texts::limit_none}, {"1.25", texts::limit_tight}, {"2", texts::limit_loose}};
constexpr Named layouts[] = {{"hashed", texts::layout_hashed},
                             {"lopsided", texts::layout_lopsided},
                             {"alternating", texts::layout_alternating},
                             {"interleaved", texts::layout_interleaved}};
constexpr Placements layout_placements[] = {
    {},
    {{{{150}, {270}, {330}, {360}}}},
    {{{{30}, {110}, {160}, {270}, {310}}}},
    {{{{310, 330}, {10, 110}, {70, 200}, {30, 270}, {130, 250}}}}};
constexpr double limits[] = {0, 1.25, 2};
constexpr Milliseconds settle_time = 400ms;  // after the last key has landed

Milliseconds duration_of(ConsistentHashRing::Demo demo) {
  return demo == ConsistentHashRing::Demo::pick ? 1400ms : 3000ms;
}

// All names are drawn up front, so that a node that rejoins gets its old position back. Even the
// largest ring has a name to spare, for preview_join().
std::vector<std::string> names_of_nodes(distributed::Generator rng) {
  std::vector<std::string> names{"", "node:1", "node:2", "node:3", "node:4"};
  while (names.size() <= ConsistentHashRing::max_nodes + 1) {
    std::string name = "node:";
    for (int i = 0; i < 4; ++i) name += "0123456789abcdef"[distributed::uniform_below(rng, 16)];
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
  return names;
}

}  // namespace

std::span<const std::string> key_names(std::size_t count) {
  static std::vector<std::string> names;
  names.reserve(ConsistentHashRing::max_keys);  // so that earlier spans stay valid
  while (names.size() < count) names.push_back(phrase({"key_", names.size() + 1}));
  return std::span{names}.first(count);
}

ConsistentHashRing::ConsistentHashRing(std::uint64_t seed)
    : names_(names_of_nodes(distributed::Generator{seed})),
      initial_rng_(distributed::Generator{seed}.split()),
      rng_(initial_rng_) {
  restart();
  declare();
}

void ConsistentHashRing::declare() {
  controls_.slider("vnodes", texts::vnodes, vnodes_, {1, 50, 1}).changed = [this] {
    rebuild_ring(Kind::vnodes);
    // Ten keys are too few to show the load evening out, so count 10,000 until the slider is back.
    if (vnodes_ > 1) {
      slider_chose_background_ |= counted_ == Counted::shown;
      counted_ = Counted::background;
    } else if (std::exchange(slider_chose_background_, false)) {
      counted_ = Counted::shown;
      change_.keeps_sample = bound() == 0;
    }
  };
  controls_.button("add-node", texts::add_node, MarkKind::heal, [this] { add_node(); })
      .when([this] { return nodes().size() < node_limit_; }, texts::ring_is_full);
  controls_.button("remove-node", texts::remove_node, MarkKind::cut, [this] { remove_node(); })
      .when([this] { return can_remove(); }, texts::ring_is_small);
  for (NodeId node = 1; node <= default_max_nodes; ++node) {
    const auto is_here = [this, node] { return nodes().contains(node); };
    controls_
        .button(phrase({"remove-node-", node}),
                fill(texts::remove_this, {{"node", node_label(node)}}), MarkKind::cut,
                [this, node] { change_nodes(node, false); })
        .when([this, is_here] { return can_remove() && is_here(); },
              [is_here] { return is_here() ? texts::ring_is_small : texts::not_on_ring; })
        .place = ControlPlace::picture;
  }

  controls_.choice("replicas", texts::copies, copies_, copies_kept).changed = [this] {
    counted_ = Counted::shown;  // background keys aren't replicated
    change_.keeps_sample = false;
  };
  controls_.explore();
  controls_.choice("bound", texts::limit, limit_, load_limits).changed = [this] {
    rebuild_ring(Kind::bound);
  };
  // Declared after the controls that change it, so that a link's value wins.
  Control& histogram = controls_.choice("histogram", texts::histogram, counted_, counted_keys);
  histogram.place = ControlPlace::panel;
  histogram.changed = [this] {
    slider_chose_background_ = false;
    change_.keeps_sample = false;
  };

  const std::size_t parameters = controls_.all().size();
  const auto restart = [this] { this->restart(); };
  controls_.slider("nodes", texts::nodes, shown_nodes_, {fixed_nodes, max_nodes, 1}).changed =
      restart;
  controls_.slider("keys", texts::keys, shown_keys_, {8, max_keys, 1}).changed = restart;
  // Declared after "keys", since its range depends on it.
  controls_.slider("follow-key", texts::follow_key, followed_, {}).range = [this] {
    return Range{0, static_cast<double>(keys_.size()), 1};
  };
  controls_.button("look-up", texts::look_up, MarkKind::read, [this] { start_demo(Demo::lookup); })
      .when([this] { return example().has_value(); }, texts::needs_fresh_ring);
  controls_
      .button("compare-hash-mod", texts::compare_hash_mod, [this] { start_demo(Demo::hash_mod); })
      .when([this] { return change_.is_membership() && !is_migrating(); }, texts::needs_change);
  controls_.choice("layout", texts::layout, layout_, layouts).changed = restart;
  declare_touches();
  controls_.button("show-ring", texts::show_ring, [this] { end_comparison(); })
      .when([this] { return is_comparing(); }, texts::shows_ring);
  controls_.place(ControlPlace::parameter, parameters);
}

void ConsistentHashRing::declare_touches() {
  controls_
      .button("find-owner", texts::find_owner, MarkKind::read,
              [this] { pick(ring_.next(probe(found_).point).owner); })
      .when([this] { return !is_migrating(); }, texts::needs_settled_node);
  for (NodeId node = 1; node <= Placements::nodes; ++node) {
    const std::string label = node_label(node);
    controls_
        .button(phrase({"pick-", node}), fill(texts::pick_this, {{"node", label}}), MarkKind::read,
                [this, node] { pick(node); })
        .when([this, node] { return nodes().contains(node) && !is_migrating(); },
              texts::needs_settled_node);
    for (unsigned token = 0; token < Placements::tokens; ++token) {
      const auto chosen = [this, node, token]() -> double {
        return nodes().contains(node) ? placements_.degrees[node - 1][token] : 0;
      };
      controls_
          .slider(
              placement_id(node, token),
              fill(token == 0 ? texts::place_this : texts::place_second, {{"node", label}}),
              [] {
                return Range{0, 360, Placements::step};
              },
              chosen,
              [this, node, token](double degrees) {
                place(node, token, static_cast<int>(degrees));
              })
          .when(
              [this, node, token] {
                if (nodes().contains(node)) return static_cast<int>(token) < vnodes_;
                return token == 0 && nodes().size() < node_limit_;
              },
              texts::no_such_position);
    }
  }
}

std::string placement_id(distributed::NodeId node, unsigned token) {
  return phrase({"place-", node, token == 0 ? "" : "b"});
}

double ConsistentHashRing::bound() const {
  return limits[static_cast<int>(limit_)];
}

void ConsistentHashRing::restart() {
  rng_ = initial_rng_;
  node_limit_ = shown_nodes_ <= default_max_nodes ? default_max_nodes : max_nodes;
  placements_ = layout_placements[static_cast<int>(layout_)];
  distributed::Nodes members;
  for (NodeId number = 1; number <= shown_nodes_; ++number)
    members.add({.id = number, .name = names_[number]});
  ring_ = placements_.ring_of(members, vnodes_);
  has_changed_nodes_ = false;
  preview_join();
  spreads_.clear();
  change_ = {};
  total_migrated_ = 0;
  keys_.resize(static_cast<std::size_t>(shown_keys_));
  place_keys();
  followed_ = std::min(followed_, shown_keys_);
}

distributed::NodeId ConsistentHashRing::spare() const {
  NodeId number = 1;
  while (nodes().contains(number)) ++number;
  return number;
}

void ConsistentHashRing::add_node() {
  const NodeId number = spare();
  if (placements_.has(number)) placements_.degrees[number - 1] = {};
  change_nodes(number, true);
}

void ConsistentHashRing::place(NodeId node, unsigned token, int degrees) {
  auto& chosen = placements_.degrees[node - 1];
  const bool keeps_sample = change_.keeps_sample;
  if (!nodes().contains(node)) {
    if (degrees == 0) return;
    chosen = {degrees, 0};
    change_nodes(node, true);
    change_.keeps_sample = keeps_sample;
    return;
  }
  if (chosen[token] == degrees) return;
  chosen[token] = degrees;
  ring_ = ring_with(vnodes_);
  if (!has_changed_nodes()) preview_join();
  spreads_.clear();
  change_ = {.kind = Kind::placed, .node = node, .keeps_sample = keeps_sample};
  change_.moved = place_keys();
  total_migrated_ += change_.moved;
  schedule_moves();
}

distributed::Ring ConsistentHashRing::ring_with(NodeId node, unsigned token, int degrees) const {
  Placements placements = placements_;
  distributed::Nodes members = nodes();
  if (!members.contains(node)) {
    members.add({.id = node, .name = names_[node]});
    placements.degrees[node - 1] = {};
  }
  placements.degrees[node - 1][token] = degrees;
  return placements.ring_of(members, vnodes_);
}

ConsistentHashRing::Probe ConsistentHashRing::probe(int found) const {
  const std::size_t index = found == 0 ? 61 : 89;
  return {index, ring_.scheme().of_key(key_names(index + 1)[index])};
}

void ConsistentHashRing::pick(NodeId node) {
  const Probe sought = probe(found_);
  const bool is_owner = ring_.next(sought.point).owner == node;
  picked_ = node;
  was_right_ = is_owner;
  found_ += is_owner;
  demo_left_ = 0ms;
  if (is_owner) start_demo(Demo::pick);
  record_.mark(now(), MarkKind::read, is_owner ? "owner-found" : "owner-missed",
               fill(is_owner ? texts::owner_found : texts::owner_missed,
                    {{"node", node_label(node)}, {"key", key_label(sought.index)}}));
}

// Picks a random node that is not fixed. Those sort after the fixed ones.
void ConsistentHashRing::remove_node() {
  const auto first = std::find_if(nodes().begin(), nodes().end(),
                                  [](const Node& node) { return !is_fixed(node.id); });
  const auto count = static_cast<std::uint32_t>(nodes().end() - first);
  change_nodes(first[distributed::uniform_below(rng_, count)].id, false);
}

void ConsistentHashRing::start_demo(Demo demo) {
  demo_ = demo;
  demo_left_ = duration_of(demo);
}

void ConsistentHashRing::end_comparison() {
  demo_ = Demo::lookup;
  demo_left_ = 0ms;
  change_.was_compared = true;
}

float ConsistentHashRing::demo_progress(Demo demo) const {
  return demo == demo_
             ? static_cast<float>(1 - seconds_of(demo_left_) / seconds_of(duration_of(demo)))
             : 1;
}

void ConsistentHashRing::change_nodes(NodeId number, bool joins) {
  const auto already_leaving = std::count_if(keys_.begin(), keys_.end(), [&](const Key& key) {
    return is_moving(key) && key.from == number;
  });
  has_changed_nodes_ = true;
  compare(ring_, {.id = number, .name = names_[number]}, joins);
  ring_ = compared_.after;
  spreads_.clear();
  shown_nodes_ = static_cast<NodeId>(nodes().size());
  change_ = {.kind = joins ? Kind::joined : Kind::left,
             .node = number,
             .already_leaving = static_cast<int>(already_leaving)};
  change_.by_hash_mod = static_cast<int>(compared_.moved_by_hash_mod(key_names(keys_.size())));
  change_.moved = place_keys();
  total_migrated_ += change_.moved;
  schedule_moves();
}

void ConsistentHashRing::preview_join() {
  compare(ring_, {.id = spare(), .name = names_[spare()]}, true);
}

void ConsistentHashRing::compare(const Ring& before, const Node& node, bool joins) {
  compared_ = {before, node, joins};
  if (has_changed_nodes_ && joins && placements_.has(node.id))
    compared_.after = placements_.ring_of(compared_.after.nodes(), vnodes_);
  methods_.clear();
  background_before_ = {};
}

std::vector<ConsistentHashRing::Key> ConsistentHashRing::placed_keys(std::size_t count) const {
  std::optional<distributed::BoundedLoads<>> bounded;
  const auto names = key_names(count);
  if (bound() > 0) bounded.emplace(ring_, bound()).add({names.begin(), names.end()});
  std::vector<Key> keys;
  keys.reserve(count);
  for (const std::string& name : names) {
    const Point point = ring_.scheme().of_key(name);
    const NodeId owner = bounded ? bounded->owner(name) : ring_.owner_of_hash(point);
    keys.push_back({point, ring_.table().points()[ring_.next_of(owner, point)], owner, owner});
  }
  return keys;
}

// Assigns the keys on the current ring, and returns how many changed owners. If this continues the
// previous change, the count is relative to the start of that change.
int ConsistentHashRing::place_keys(bool continues) {
  background_.clear();
  picked_ = 0;
  demo_ = Demo::lookup;
  clock_ = ends_ = demo_left_ = 0ms;
  std::vector<Key> keys = placed_keys(keys_.size());
  int changed = 0;
  for (std::size_t i = 0; i < keys.size() && change_.kind != Kind::none; ++i) {
    keys[i].from = continues ? keys_[i].from : keys_[i].owner;
    changed += keys[i].from != keys[i].owner;
  }
  keys_ = std::move(keys);
  return changed;
}

void ConsistentHashRing::rebuild_ring(Kind why) {
  // Dragging the slider issues many commands, which count as one change.
  const bool continues = why == Kind::vnodes && change_.kind == why;
  change_ = {
      .kind = why,
      .vnodes_before = continues ? change_.vnodes_before : static_cast<int>(ring_.scheme().vnodes)};
  ring_ = ring_with(vnodes_);
  // Keep the experiments in step with the slider.
  compare(placements_.ring_of(compared_.before.nodes(), vnodes_), Node{compared_.node},
          compared_.joined());
  change_.reassigned = place_keys(continues);
}

// Staggers the departures, nearest key first, so that each one can be followed.
void ConsistentHashRing::schedule_moves() {
  std::vector<Key*> movers;
  for (Key& key : keys_) {
    if (key.from != key.owner) movers.push_back(&key);
  }
  distributed::stable_sort(
      movers, [](const Key* a, const Key* b) { return a->distance() < b->distance(); });
  const auto at = [](double seconds) {
    return Milliseconds{static_cast<std::int64_t>(std::ceil(seconds * 1000 - 1e-9))};
  };
  const double between = std::min(0.35, 1.4 / static_cast<double>(movers.size()));
  ends_ = arc_handover;
  for (std::size_t i = 0; i < movers.size(); ++i) {
    const double departs = seconds_of(departure) + between * static_cast<double>(i);
    movers[i]->departs = at(departs);
    movers[i]->lands = at(departs + 0.9 + Ring::degrees(movers[i]->distance()) / 90);
    ends_ = std::max(ends_, movers[i]->lands + settle_time);
  }
}

const distributed::Node* ConsistentHashRing::leaving() const {
  return change_.kind == Kind::left && is_migrating() ? &compared_.node : nullptr;
}

std::optional<std::size_t> ConsistentHashRing::followed() const {
  return followed_ == 0 ? std::nullopt : std::optional<std::size_t>(followed_ - 1);
}

std::optional<std::size_t> ConsistentHashRing::example() const {
  if (change_.kind != Kind::none || bound() != 0 || keys_.size() > max_named_keys) return {};
  const auto longest = std::max_element(keys_.begin(), keys_.end(), [](const Key& a, const Key& b) {
    return a.distance() < b.distance();
  });
  return static_cast<std::size_t>(longest - keys_.begin());
}

int ConsistentHashRing::arrived() const {
  return static_cast<int>(std::count_if(keys_.begin(), keys_.end(), [&](const Key& key) {
    return key.migrates() && !is_moving(key);
  }));
}

distributed::NodeId ConsistentHashRing::neighbor() const {
  const Ring& without = compared_.joined() ? compared_.before : compared_.after;
  return without.next(home_of(compared_.node)).owner;
}

void ConsistentHashRing::simulate(Milliseconds time) {
  if (demo_left_ > 0ms) {
    demo_left_ -= time;
    return;
  }
  const Milliseconds before = clock_, began = now() - clock_;
  clock_ += time;
  const auto is_due = [&](Milliseconds at) { return before < at && at <= clock_; };
  Milliseconds last = change_.moved == 0 ? ends_ : 0ms;
  for (std::size_t i = 0; i < keys_.size(); ++i) {
    const Milliseconds lands = keys_[i].lands;
    last = std::max(last, lands);
    if (change_.moved <= max_named_keys && keys_[i].migrates() && is_due(lands))
      record_.mark(began + lands, MarkKind::write, "key-moved", describe_move(texts::key_moved, i));
  }
  if (!is_due(last)) return;
  record_.mark(began + last, MarkKind::settled, "moved",
               change_.moved == 0
                   ? texts::none_moved
                   : fill(texts::keys_moved, {{"count", change_.moved}, {"all", keys_.size()}}));
}

const std::vector<double>& ConsistentHashRing::background_keys() const {
  if (background_.empty()) {
    background_.resize(max_nodes + 1);
    for (const Key& key : placed_keys(max_keys)) ++background_[key.owner];
  }
  return background_;
}

std::vector<ConsistentHashRing::Load> ConsistentHashRing::loads() const {
  std::vector<double> keys(max_nodes + 1), copies = keys;
  if (counts_background()) {
    keys = background_keys();
  } else {
    for (const Key& key : keys_) {
      ++keys[holder(key)];
      if (replicas() == 1) continue;
      for (const NodeId node : replicas_of(key)) copies[node] += node != key.owner;
    }
  }
  std::vector<Load> loads;
  for (NodeId node = 1; node <= max_nodes; ++node) {
    const bool leaves = leaving() && leaving()->id == node;
    if (leaves || nodes().contains(node)) loads.push_back({node, keys[node], copies[node]});
  }
  return loads;
}

double ConsistentHashRing::background_gain(NodeId node) const {
  if (const auto result = relief()) {
    if (node == change_.node) return result->taken;
    return node == result->neighbor ? -result->taken : 0;
  }
  if (!change_.is_membership() || bound() != 0) return 0;
  const Ring& before = compared_.before;
  if (!before.nodes().contains(node)) return background_keys()[node];
  if (background_before_.shares.empty()) background_before_ = key_balance(before, key_names());
  const double had = background_before_.shares[before.nodes().index(node)].share * max_keys;
  return background_keys()[node] - std::round(had);
}

double ConsistentHashRing::peak_load() const {
  double highest = 0, total = 0;
  for (const Load& load : loads()) {
    highest = std::max(highest, load.keys);
    total += load.keys;
  }
  return highest * static_cast<double>(nodes().size()) / total;
}

std::vector<std::size_t> ConsistentHashRing::keys_at(NodeId node) const {
  std::vector<std::size_t> held;
  for (std::size_t i = 0; i < keys_.size(); ++i) {
    if (holder(keys_[i]) == node) held.push_back(i);
  }
  return held;
}

int ConsistentHashRing::stored_at(NodeId node) const {
  int stored = 0;
  for (const Key& key : keys_) {
    stored += holder(key) == node;
    if (replicas() == 1 || key.owner == node || holder(key) == node) continue;
    for (const NodeId replica : replicas_of(key)) stored += replica == node;
  }
  return stored;
}

std::vector<distributed::NodeId> ConsistentHashRing::replicas_of(const Key& key) const {
  return ring_.preference_list_of_hash(key.token, static_cast<std::size_t>(replicas()));
}

std::optional<int> ConsistentHashRing::capacity() const {
  if (bound() == 0) return std::nullopt;
  const double keys = counts_background() ? max_keys : static_cast<double>(keys_.size());
  return static_cast<int>(std::ceil(bound() * keys / static_cast<double>(nodes().size())));
}

double ConsistentHashRing::share_of_ring(NodeId node) const {
  if (!nodes().contains(node)) return 0;
  return distributed::arc_balance(ring_).shares[nodes().index(node)].share;
}

std::vector<ConsistentHashRing::Owners> ConsistentHashRing::hash_mod_owners() const {
  const auto partitioner = [](const Ring& ring) {
    return distributed::HashModPartitioner{{ring.nodes().begin(), ring.nodes().end()}};
  };
  const auto before = partitioner(compared_.before), after = partitioner(compared_.after);
  std::vector<Owners> owners;
  owners.reserve(keys_.size());
  for (const std::string& name : key_names(keys_.size())) {
    owners.push_back({before.owner(name), after.owner(name)});
  }
  return owners;
}

const std::vector<distributed::MethodMoves>& ConsistentHashRing::methods() const {
  if (!methods_.empty()) return methods_;
  methods_ = compare_methods(compared_, key_names());
  if (has_changed_nodes_ && compared_.joined() && placements_.has(compared_.node.id)) {
    // That comparison puts the new node at its hash.
    methods_[0].moved = migration(compared_.before, compared_.after, key_names()).moves.size();
    methods_[0].max_over_mean = key_balance(compared_.after, key_names()).max_over_mean();
  }
  return methods_;
}

const distributed::Balance& ConsistentHashRing::spread_with(int vnodes) const {
  spreads_.resize(51);
  distributed::Balance& spread = spreads_[static_cast<std::size_t>(vnodes)];
  if (spread.shares.empty()) spread = distributed::key_balance(ring_with(vnodes), key_names());
  return spread;
}

double ConsistentHashRing::expected_variation() const {
  return distributed::expected_ring_variation(static_cast<std::uint32_t>(nodes().size()),
                                              static_cast<std::uint32_t>(vnodes_));
}

}  // namespace microsims
