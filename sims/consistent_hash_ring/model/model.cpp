#include "consistent_hash_ring/model/model.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "order/stable_sort.hpp"
#include "random/distributions.hpp"

namespace microsims::ring_sim {

namespace {

constexpr Placements layout_placements[] = {
    {},
    {{{{150}, {270}, {330}, {360}}}},
    {{{{30}, {110}, {160}, {270}, {310}}}},
    {{{{310, 330}, {10, 110}, {70, 200}, {30, 270}, {130, 250}}}},
    {{{{90}, {180}, {210}, {240}}}},
    {}};
constexpr double limits[] = {0, 1.25, 2};
constexpr Milliseconds settle_time = 400ms;  // after the last key has landed

std::string unused_name(distributed::Generator& rng, const std::vector<std::string>& names) {
  while (true) {
    std::string name = "node:";
    for (int i = 0; i < 4; ++i) name += "0123456789abcdef"[distributed::uniform_below(rng, 16)];
    if (std::find(names.begin(), names.end(), name) == names.end()) return name;
  }
}

// The specification fixes four. A smaller ring, and the one that is there to lose a node, can spare one.
NodeId fixed_nodes_for(const Settings& settings) {
  if (settings.nodes <= min_nodes) return min_nodes - 1;
  return settings.positions == Settings::Positions::bunched ? 3 : 4;
}

}  // namespace

double Settings::bound() const {
  return limits[static_cast<int>(limit)];
}

std::optional<std::size_t> Settings::followed() const {
  if (followed_key == 0) return std::nullopt;
  return followed_key - 1;
}

ConsistentHashRing::ConsistentHashRing(std::uint64_t seed) : seed_(seed) {
  restart();
  declare();
}

void ConsistentHashRing::restart() {
  rng_ = distributed::Generator{seed_}.split();
  name_rng_ = distributed::Generator{seed_};
  // Even the largest ring has a name to spare, for preview_join().
  hashed_nodes_ = {"", "node:1", "node:2", "node:3", "node:4"};
  while (hashed_nodes_.size() <= max_nodes + 1)
    hashed_nodes_.push_back(unused_name(name_rng_, hashed_nodes_));
  for (NodeId node = 1; hashes_own_nodes() && node <= max_nodes + 1; ++node)
    hashed_nodes_[node] = names_.node(node);
  has_left_.reset();
  fixed_nodes_ = fixed_nodes_for(settings_);
  node_limit_ = settings_.nodes <= default_max_nodes ? default_max_nodes : max_nodes;
  placements_ = layout_placements[static_cast<int>(settings_.positions)];
  distributed::Nodes members;
  for (NodeId number = 1; number <= settings_.nodes; ++number)
    members.add({.id = number, .name = hashed_nodes_[number]});
  set_ring(placements_.ring_of(members, settings_.vnodes));
  spreads_.clear();
  outcome_.total_migrated = 0;
  outcome_.peak_before_split = 0;
  outcome_.swaps = 0;
  outcome_.keys.resize(static_cast<std::size_t>(settings_.keys));
  settings_.followed_key = std::min(settings_.followed_key, settings_.keys);
  outcome_.has_changed_nodes = false;
  preview_join();
  outcome_.change = {};
  place_keys();
  note_piles();
}

std::span<const std::string> ConsistentHashRing::hashed_keys(std::size_t count) const {
  const bool has_own = hashes_own_names() && names_.has_own_keys();
  return has_own ? names_.own_keys().first(count) : key_names(count);
}

// Ten keys are too few to show the load evening out, so count 10,000 until the slider is back.
void ConsistentHashRing::choose_counted_keys() {
  if (settings_.vnodes >= vnodes_for_sample && outcome_.has_named_keys()) {
    slider_chose_sample_ |= settings_.counted == Settings::Counted::shown;
    settings_.counted = Settings::Counted::background;
  } else if (std::exchange(slider_chose_sample_, false)) {
    settings_.counted = Settings::Counted::shown;
  }
}

// A new node may reuse the letter of one that has left, but not its name, which would give it the same position.
// An author's name is on show, so its node goes back to where that name hashes.
void ConsistentHashRing::add_node() {
  const NodeId node = spare();
  if (has_left_[node] && !hashes_own_nodes())
    hashed_nodes_[node] = unused_name(name_rng_, hashed_nodes_);
  join_at_hash(node);
}

void ConsistentHashRing::join_at_hash(NodeId node) {
  if (placements_.has(node)) placements_.degrees[node - 1] = {};
  change_nodes(Kind::joined, node);
}

// Picks a random node that is not fixed. Those sort after the fixed ones.
void ConsistentHashRing::remove_node() {
  const auto first = std::find_if(nodes().begin(), nodes().end(),
                                  [this](const Node& node) { return !is_fixed(node.id); });
  const auto count = static_cast<std::uint32_t>(nodes().end() - first);
  remove(first[distributed::uniform_below(rng_, count)].id);
  outcome_.change.was_random = true;
}

void ConsistentHashRing::remove(NodeId node) {
  has_left_[node] = true;
  change_nodes(Kind::left, node);
}

void ConsistentHashRing::place(NodeId node, unsigned token, int degrees) {
  auto& chosen = placements_.degrees[node - 1];
  if (!nodes().contains(node)) {
    if (degrees == 0) return;
    chosen = {degrees, 0};
    change_nodes(Kind::joined, node);
    return;
  }
  if (chosen[token] == degrees) return;
  chosen[token] = degrees;
  set_ring(ring_with(settings_.vnodes));
  if (!outcome_.has_changed_nodes) preview_join();
  outcome_.change = {.kind = Kind::placed, .node = node};
  start_migration();
}

// The lost node returns, and each node gets a second token halfway along its own arc. So no key changes owners
// until tokens are swapped. A ring that is already split starts again from its first tokens, unless it is partway
// through its swaps.
void ConsistentHashRing::split_nodes() {
  if (settings_.vnodes > 1 && outcome_.swaps > 0 && outcome_.swaps < max_swaps) {
    change_nodes(Kind::joined, spare());
    rebuild_ring(Kind::vnodes);
    return;
  }
  if (std::exchange(settings_.vnodes, 1) > 1) set_ring(ring_with(1));
  change_nodes(Kind::joined, spare());
  outcome_.peak_before_split = sample().most;
  outcome_.swaps = 0;
  for (const Node& node : nodes()) {
    const Arc arc = arc_of(ring_, node.id);
    const auto middle =
        static_cast<int>(std::lround(Ring::degrees(arc.start + (arc.end - arc.start) / 2)));
    placements_.degrees[node.id - 1][1] = middle == 0 ? 360 : middle;
  }
  settings_.vnodes = 2;
  rebuild_ring(Kind::vnodes);
  spreads_.clear();
}

void ConsistentHashRing::swap_tokens(NodeId one, NodeId other) {
  std::swap(placements_.degrees[one - 1][1], placements_.degrees[other - 1][1]);
  ++outcome_.swaps;
  set_ring(ring_with(settings_.vnodes));
  if (!outcome_.has_changed_nodes) preview_join();
  outcome_.change = {.kind = Kind::swapped, .node = one, .partner = other};
  start_migration();
}

void ConsistentHashRing::pick(NodeId node) {
  const Probe sought = probe(outcome_.found);
  const auto mark = [&](const char* id, Text sentence) {
    record_.mark(now(), MarkKind::read, id,
                 fill(sentence, {{"node", names_.node(node)}, {"key", names_.key(sought.index)}}));
  };
  outcome_.picked = node;
  if (node != sought.owner) {
    outcome_.missed = node;
    outcome_.demo_left = 0ms;
    mark("owner-missed", texts::owner_missed);
    return;
  }
  outcome_.missed = 0;
  ++outcome_.found;
  start_demo(Demo::pick);
  mark("owner-found", texts::owner_found);
}

void ConsistentHashRing::start_demo(Demo demo) {
  outcome_.demo = demo;
  outcome_.demo_left = duration_of(demo);
}

void ConsistentHashRing::set_ring(Ring ring) {
  earlier_ring_ = std::exchange(ring_, std::move(ring));
  earlier_bound_ = std::exchange(bound_, settings_.bound());
  earlier_owners_.clear();
  if (sample_) earlier_owners_ = std::move(sample_->owners);
  sample_.reset();
}

// `kind` is `joined` or `left`.
void ConsistentHashRing::change_nodes(Kind kind, NodeId number) {
  const Node node{.id = number, .name = hashed_nodes_[number]};
  outcome_.has_changed_nodes = true;
  compare(ring_, node, kind);
  set_ring(compared_.after);
  settings_.nodes = static_cast<NodeId>(nodes().size());

  Change& change = outcome_.change;
  change = {.kind = kind, .node = number};
  // The nodes that give up arcs to a new node are those that would inherit them again.
  change.neighbors = kind == Kind::left ? compared_.heirs()
                                        : distributed::MembershipChange{ring_, node, false}.heirs();
  change.by_hash_mod =
      static_cast<int>(compared_.moved_by_hash_mod(hashed_keys(outcome_.keys.size())));
  start_migration();
}

void ConsistentHashRing::rebuild_ring(Kind why) {
  Change& change = outcome_.change;
  // A setting that the page opens with has moved no keys.
  change = {.kind = record_.total_marks() == 0 ? Kind::none : why};
  set_ring(ring_with(settings_.vnodes));
  // Keep the experiments in step with the slider.
  compare(placements_.ring_of(compared_.before.nodes(), settings_.vnodes), Node{compared_.node},
          compared_.joined() ? Kind::joined : Kind::left);
  change.reassigned = place_keys();
  note_piles();
}

void ConsistentHashRing::compare(const Ring& before, const Node& node, Kind kind) {
  const bool joins = kind == Kind::joined;
  compared_ = {before, node, joins};
  if (outcome_.has_changed_nodes && joins && placements_.has(node.id))
    compared_.after = placements_.ring_of(compared_.after.nodes(), settings_.vnodes);
  methods_.clear();
}

void ConsistentHashRing::preview_join() {
  compare(ring_, {.id = spare(), .name = hashed_nodes_[spare()]}, Kind::joined);
}

// Assigns the keys on the current ring, and returns how many changed owners.
int ConsistentHashRing::place_keys() {
  sample_.reset();
  preview_.reset();
  outcome_.picked = outcome_.missed = 0;
  outcome_.demo = Demo::none;
  outcome_.clock = outcome_.ends = outcome_.demo_left = 0ms;
  outcome_.arrived = 0;
  std::vector<Key> keys = placed_keys(ring_, bound_, hashed_keys(outcome_.keys.size()));
  int changed = 0;
  for (std::size_t i = 0; i < keys.size() && outcome_.change.kind != Kind::none; ++i) {
    keys[i].from = outcome_.keys[i].owner;
    changed += keys[i].from != keys[i].owner;
  }
  outcome_.keys = std::move(keys);
  return changed;
}

// Follows a join, a removal or a move by hand, once the ring and the Change are set.
void ConsistentHashRing::start_migration() {
  Change& change = outcome_.change;
  spreads_.clear();
  change.moved = place_keys();
  outcome_.total_migrated += change.moved;
  schedule_moves();
  if (settings_.vnodes == 1 && !settings_.has_limit()) {
    change.handover = arc_of(change.kind == Kind::left ? compared_.before : ring_, change.node);
    change.neighbor = change.handover->neighbor;
  }
  note_piles();
}

// Staggers the departures, nearest key first, so that each one can be followed.
void ConsistentHashRing::schedule_moves() {
  std::vector<Key*> movers;
  for (Key& key : outcome_.keys) {
    if (key.from != key.owner) movers.push_back(&key);
  }
  distributed::stable_sort(
      movers, [](const Key* a, const Key* b) { return a->distance() < b->distance(); });
  const auto at = [](double seconds) {
    return Milliseconds{static_cast<std::int64_t>(std::ceil(seconds * 1000 - 1e-9))};
  };
  const double between = std::min(0.35, 1.4 / static_cast<double>(movers.size()));
  outcome_.ends = arc_handover;
  for (std::size_t i = 0; i < movers.size(); ++i) {
    const double departs = seconds_of(departure) + between * static_cast<double>(i);
    movers[i]->departs = at(departs);
    movers[i]->lands = at(departs + 0.9 + Ring::degrees(movers[i]->distance()) / 90);
    outcome_.ends = std::max(outcome_.ends, movers[i]->lands + settle_time);
  }
}

void ConsistentHashRing::simulate(Milliseconds time) {
  if (outcome_.demo_left > 0ms) {
    outcome_.demo_left -= time;
    return;
  }
  const Milliseconds before = outcome_.clock;
  outcome_.clock += time;
  note_landings(before);
}

// A long migration plays faster, so that nobody waits more than two seconds for its result.
double ConsistentHashRing::time_scale() const {
  constexpr double longest_wait = 2;
  return outcome_.is_migrating() ? std::max(1., seconds_of(outcome_.ends) / longest_wait) : 1;
}

// Counts each node's keys as they are right now.
void ConsistentHashRing::note_piles() {
  std::vector<Pile>& piles = outcome_.piles;
  piles.clear();
  std::size_t index_of[max_nodes + 1] = {};
  for (NodeId node = 1; node <= max_nodes; ++node) {
    index_of[node] = piles.size();
    if (nodes().contains(node) || node == outcome_.change.node) piles.push_back({node});
  }
  const auto stack = [&](NodeId node, double Pile::*layer, std::size_t key) {
    Pile& pile = piles[index_of[node]];
    ++(pile.*layer);
    pile.keys.push_back(key);
  };
  const std::vector<Key>& keys = outcome_.keys;
  const bool is_replicated = settings_.replicas() > 1;
  const auto has_landed = [&](const Key& key) {
    return key.migrates() && !outcome_.is_moving(key);
  };
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (!has_landed(keys[i])) stack(outcome_.holder(keys[i]), &Pile::kept, i);
  }
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (!has_landed(keys[i])) continue;
    stack(keys[i].owner, &Pile::gained, i);
    // A node that gives up a key may keep a replica of it.
    if (!is_replicated) ++piles[index_of[keys[i].from]].lost;
  }
  for (std::size_t i = 0; is_replicated && i < keys.size(); ++i) {
    for (const NodeId node : replicas_of(keys[i])) {
      if (node != keys[i].owner && node != outcome_.holder(keys[i])) stack(node, &Pile::copies, i);
    }
  }

  double most = -1;
  for (const Pile& pile : piles) {
    if (pile.stored() <= most || !nodes().contains(pile.node)) continue;
    most = pile.stored();
    outcome_.fullest = pile.node;
  }
}

// Records the keys that have landed since the clock showed `before`.
void ConsistentHashRing::note_landings(Milliseconds before) {
  const Milliseconds began = now() - before;
  const auto is_due = [&](Milliseconds at) { return before < at && at <= outcome_.clock; };
  const int moved = outcome_.change.moved;
  const int arrived_before = outcome_.arrived;
  const std::vector<Key>& keys = outcome_.keys;
  Milliseconds last = moved == 0 ? outcome_.ends : 0ms;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    last = std::max(last, keys[i].lands);
    if (!is_due(keys[i].lands)) continue;
    ++outcome_.arrived;
    if (moved > max_named_keys || counts_sample()) continue;
    record_.mark(began + keys[i].lands, MarkKind::write, "key-moved",
                 describe_move(texts::key_moved, i));
  }
  if (outcome_.arrived > arrived_before) note_piles();
  if (!is_due(last)) return;
  const Turnover counted = turnover();
  record_.mark(began + last, MarkKind::settled, "moved",
               counted.moved == 0
                   ? texts::none_moved
                   : fill(texts::keys_moved, {{"count", counted.moved}, {"all", counted.all}}));
}

NodeId ConsistentHashRing::spare() const {
  NodeId number = 1;
  while (nodes().contains(number)) ++number;
  return number;
}

std::vector<NodeId> ConsistentHashRing::replicas_of(const Key& key) const {
  return ring_.preference_list_of_hash(key.token, static_cast<std::size_t>(settings_.replicas()));
}

Probe ConsistentHashRing::probe(int found) const {
  const std::size_t index = found == 0 ? 61 : 89;
  return {placed_keys(ring_, 0, hashed_keys(index + 1)).back(), index};
}

Turnover ConsistentHashRing::turnover() const {
  const Change& change = outcome_.change;
  if (counts_sample()) return {sample().moved, max_keys};
  const auto all = static_cast<int>(outcome_.keys.size());
  return {change.node == 0 ? change.reassigned : outcome_.arrived, all};
}

std::string ConsistentHashRing::describe_move(Text sentence, std::size_t index) const {
  const Key& key = outcome_.keys[index];
  return fill(sentence, {{"key", names_.key(index)},
                         {"from", names_.node(key.from)},
                         {"to", names_.node(key.owner)}});
}

bool ConsistentHashRing::is_overloaded(NodeId node, int limit) const {
  if (limit == 0 || !nodes().contains(node)) return false;
  if (counts_sample()) return sample().keys[node] > limit;
  return !outcome_.is_migrating() && outcome_.stored_at(node) > limit;
}

std::optional<int> ConsistentHashRing::capacity() const {
  if (!settings_.has_limit()) return std::nullopt;
  const auto keys = static_cast<double>(counts_sample() ? max_keys : outcome_.keys.size());
  return static_cast<int>(
      std::ceil(settings_.bound() * keys / static_cast<double>(nodes().size())));
}

}  // namespace microsims::ring_sim
