#include "consistent_hash_ring/model/model.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "order/stable_sort.hpp"
#include "random/distributions.hpp"

namespace microsims::ring_sim {

namespace {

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
constexpr Placements bunched_in_threes{{{{20}, {50}, {90}, {200}, {230}, {260}}}};
// D and E each have their two tokens side by side. Any loss is safe once they split the two long arcs.
constexpr Placements nearly_safe{
    {{{360, 120}, {210, 30}, {270, 150}, {180, 170}, {90, 80}, {300, 60}}}};
constexpr double limits[] = {0, 1.25, 2};
constexpr Milliseconds settle_time = 400ms;  // after the last key has landed

std::string unused_name(distributed::Generator& rng, const std::vector<std::string>& names) {
  while (true) {
    std::string name = "node:";
    for (int i = 0; i < 4; ++i) name += "0123456789abcdef"[distributed::uniform_below(rng, 16)];
    if (std::find(names.begin(), names.end(), name) == names.end()) return name;
  }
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

// Links apply their values in this order.
void ConsistentHashRing::declare() {
  declare_figure();
  declare_removals();
  declare_options();
  declare_starting_ring();
  declare_touches();
  const auto show_ring = [this] {
    outcome_.demo = Demo::none;
    outcome_.demo_left = 0ms;
  };
  controls_.button("show-ring", texts::show_ring, show_ring)
      .shown(Shown::in_scene)
      .when([this] { return outcome_.is_comparing(); }, texts::shows_ring);
  controls_.button("rejoin-node", texts::rejoin, MarkKind::heal, [this] { join_at_hash(spare()); })
      .shown(Shown::never)
      .when([this] { return can_add(); }, texts::ring_is_full);
}

void ConsistentHashRing::declare_figure() {
  controls_.slider("vnodes", texts::vnodes, settings_.vnodes, {1, max_vnodes, 1})
      .shown(Shown::main)
      .effect(Effect::applies_from_now_on)
      .on_change([this] {
        rebuild_ring(Kind::vnodes);
        choose_counted_keys();
      });
  controls_.button("add-node", texts::add_node, MarkKind::heal, [this] { add_node(); })
      .shown(Shown::main)
      .when([this] { return can_add(); }, texts::ring_is_full);
  controls_.button("remove-node", texts::remove_node, MarkKind::cut, [this] { remove_node(); })
      .shown(Shown::main)
      .when([this] { return can_remove(); }, texts::ring_is_small);
}

void ConsistentHashRing::declare_removals() {
  for (NodeId node = 1; node <= default_max_nodes; ++node) {
    const auto is_here = [this, node] { return nodes().contains(node); };
    controls_
        .button(removal_id(node), fill(texts::remove_this, {{"node", node_label(node)}}),
                MarkKind::cut, [this, node] { remove(node); })
        .shown(Shown::in_scene)
        .when([this, is_here] { return can_remove() && is_here(); },
              [is_here] { return is_here() ? texts::ring_is_small : texts::not_on_ring; });
  }
}

// These are in the figure's menu.
void ConsistentHashRing::declare_options() {
  controls_.choice("replicas", texts::copies, settings_.copies, copies_kept)
      .effect(Effect::applies_from_now_on)
      .on_change([this] {
        settings_.counted = Settings::Counted::shown;  // the sample isn't replicated
        preview_.reset();
        note_piles();
      });
  controls_.choice("bound", texts::limit, settings_.limit, load_limits)
      .effect(Effect::applies_from_now_on)
      .on_change([this] { rebuild_ring(Kind::bound); });
  const auto counted = [this] {
    return std::string_view{counts_sample() ? "background" : "shown"};
  };
  const auto count = [this](std::string_view id) {
    settings_.counted = id == "shown" ? Settings::Counted::shown : Settings::Counted::background;
    slider_chose_sample_ = false;
    preview_.reset();
  };
  const std::vector<Option> options{{"shown", texts::keys_automatic},
                                    {"background", texts::keys_10000}};
  // Declared after the controls that change it, so that a link's value wins.
  controls_.choice("histogram", texts::histogram, options, counted, count)
      .effect(Effect::changes_view)
      .why_irrelevant = [this] { return is_load_goal() ? texts::keys_are_given : Text{}; };
}

// These have no Effect, because Reset would then keep their values, and with them the nodes that were added.
void ConsistentHashRing::declare_starting_ring() {
  controls_.slider("nodes", texts::nodes, settings_.nodes, {fixed_nodes, max_nodes, 1})
      .shown(Shown::never)
      .on_change([this] {
        starting_nodes_ = settings_.nodes;
        restart();
      });
  controls_.slider("keys", texts::keys, settings_.keys, {8, max_keys, 1})
      .shown(Shown::never)
      .on_change([this] {
        restart();
        if (slider_chose_sample_) choose_counted_keys();
      });
  // Declared after "keys", since its range depends on it.
  controls_.slider("follow-key", texts::follow_key, settings_.followed_key, {})
      .shown(Shown::in_scene)
      .range = [this] {
    return Range{0, static_cast<double>(outcome_.keys.size()), 1};
  };
  controls_
      .button("compare-hash-mod", texts::compare_hash_mod, [this] { start_demo(Demo::hash_mod); })
      .shown(Shown::in_scene)
      .when([this] { return outcome_.change.is_membership() && !outcome_.is_migrating(); },
            texts::needs_change);
  controls_.choice("layout", texts::layout, settings_.positions, layouts)
      .shown(Shown::never)
      .on_change([this] { restart(); });
}

void ConsistentHashRing::declare_touches() {
  controls_
      .button("find-owner", texts::find_owner, MarkKind::read,
              [this] { pick(probe(outcome_.found).owner); })
      .shown(Shown::never)
      .when([this] { return !outcome_.is_migrating(); }, texts::needs_settled_node);
  for (NodeId node = 1; node <= Placements::nodes; ++node) {
    controls_
        .button(phrase({"pick-", node}), fill(texts::pick_this, {{"node", node_label(node)}}),
                MarkKind::read, [this, node] { pick(node); })
        .shown(Shown::in_scene)
        .when([this, node] { return nodes().contains(node) && !outcome_.is_migrating(); },
              texts::needs_settled_node);
    for (unsigned token = 0; token < Placements::tokens; ++token) declare_placement(node, token);
  }
}

void ConsistentHashRing::declare_placement(NodeId node, unsigned token) {
  const Text label = token == 0 ? texts::place_this : texts::place_second;
  const auto range = [] { return Range{0, 360, Placements::step}; };
  const auto chosen = [this, node, token]() -> double {
    return nodes().contains(node) ? placements_.degrees[node - 1][token] : 0;
  };
  const auto choose = [this, node, token](double degrees) {
    place(node, token, static_cast<int>(degrees));
  };
  const auto can_place = [this, node, token] {
    if (nodes().contains(node)) return static_cast<int>(token) < settings_.vnodes;
    return token == 0 && can_add();
  };
  controls_
      .slider(placement_id(node, token), fill(label, {{"node", node_label(node)}}), range, chosen,
              choose)
      .shown(Shown::in_scene)
      .when(can_place, texts::no_such_position);
}

void ConsistentHashRing::restart() {
  restart_with(layout_placements[static_cast<int>(settings_.positions)]);
}

void ConsistentHashRing::restart_with(const Placements& placements) {
  rng_ = distributed::Generator{seed_}.split();
  name_rng_ = distributed::Generator{seed_};
  // Even the largest ring has a name to spare, for preview_join().
  names_ = {"", "node:1", "node:2", "node:3", "node:4"};
  while (names_.size() <= max_nodes + 1) names_.push_back(unused_name(name_rng_, names_));
  has_left_.reset();
  node_limit_ = settings_.nodes <= default_max_nodes ? default_max_nodes : max_nodes;
  placements_ = placements;
  distributed::Nodes members;
  for (NodeId number = 1; number <= settings_.nodes; ++number)
    members.add({.id = number, .name = names_[number]});
  set_ring(placements_.ring_of(members, settings_.vnodes));
  spreads_.clear();
  outcome_.total_migrated = 0;
  outcome_.keys.resize(static_cast<std::size_t>(settings_.keys));
  settings_.followed_key = std::min(settings_.followed_key, settings_.keys);
  forget_change();
}

void ConsistentHashRing::forget_change() {
  outcome_.has_changed_nodes = false;
  preview_join();
  outcome_.change = {};
  place_keys();
  note_piles();
}

// Ten keys are too few to show the load evening out, so count 10,000 until the slider is back.
void ConsistentHashRing::choose_counted_keys() {
  if (settings_.vnodes > 1 && outcome_.has_named_keys()) {
    slider_chose_sample_ |= settings_.counted == Settings::Counted::shown;
    settings_.counted = Settings::Counted::background;
  } else if (std::exchange(slider_chose_sample_, false)) {
    settings_.counted = Settings::Counted::shown;
  }
}

// A new node may reuse the letter of one that has left, but not its name, which would give it the same position.
void ConsistentHashRing::add_node() {
  const NodeId node = spare();
  if (has_left_[node]) names_[node] = unused_name(name_rng_, names_);
  join_at_hash(node);
}

void ConsistentHashRing::join_at_hash(NodeId node) {
  if (placements_.has(node)) placements_.degrees[node - 1] = {};
  change_nodes(Kind::joined, node);
}

// Picks a random node that is not fixed. Those sort after the fixed ones. The last goal is about any
// loss, so a lucky pick would leave a ring that looks fine beside a failed attempt.
void ConsistentHashRing::remove_node() {
  if (goal() == Goal::survive && sample().losses.worst != 0) {
    remove(sample().losses.worst);
    return;
  }
  const auto first = std::find_if(nodes().begin(), nodes().end(),
                                  [](const Node& node) { return !is_fixed(node.id); });
  const auto count = static_cast<std::uint32_t>(nodes().end() - first);
  remove(first[distributed::uniform_below(rng_, count)].id);
}

void ConsistentHashRing::remove(NodeId node) {
  const bool was_within_goal = is_within_goal();
  const NodeId worst_loss = goal() == Goal::survive ? sample().losses.worst : 0;
  has_left_[node] = true;
  change_nodes(Kind::left, node);
  outcome_.change.was_within_goal = was_within_goal;
  outcome_.change.worst_loss = worst_loss;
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

void ConsistentHashRing::pick(NodeId node) {
  const Probe sought = probe(outcome_.found);
  const auto mark = [&](const char* id, Text sentence) {
    record_.mark(now(), MarkKind::read, id,
                 fill(sentence, {{"node", node_label(node)}, {"key", key_label(sought.index)}}));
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
  const Node node{.id = number, .name = names_[number]};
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
      static_cast<int>(compared_.moved_by_hash_mod(key_names(outcome_.keys.size())));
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
  compare(ring_, {.id = spare(), .name = names_[spare()]}, Kind::joined);
}

// Assigns the keys on the current ring, and returns how many changed owners.
int ConsistentHashRing::place_keys() {
  sample_.reset();
  preview_.reset();
  outcome_.picked = outcome_.missed = 0;
  outcome_.demo = Demo::none;
  outcome_.clock = outcome_.ends = outcome_.demo_left = 0ms;
  outcome_.arrived = 0;
  std::vector<Key> keys = placed_keys(ring_, bound_, outcome_.keys.size());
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
  if (!is_load_goal()) schedule_moves();  // the sample's keys change owners at once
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
    if (moved > max_named_keys) continue;
    record_.mark(began + keys[i].lands, MarkKind::write, "key-moved",
                 describe_move(texts::key_moved, outcome_, i));
  }
  if (outcome_.arrived > arrived_before) note_piles();
  if (!is_due(last)) return;
  record_.mark(began + last, MarkKind::settled, "moved",
               moved == 0 ? texts::none_moved
                          : fill(texts::keys_moved, {{"count", moved}, {"all", keys.size()}}));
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
  return {placed_keys(ring_, 0, index + 1).back(), index};
}

Turnover ConsistentHashRing::turnover() const {
  const Change& change = outcome_.change;
  if (counts_sample()) return {sample().moved, max_keys};
  const auto all = static_cast<int>(outcome_.keys.size());
  return {change.node == 0 ? change.reassigned : outcome_.arrived, all};
}

bool ConsistentHashRing::is_within_goal() const {
  if (!is_load_goal()) return false;
  if (goal() == Goal::balance) return sample().most <= goal_load();
  return sample().outlines == Sample::Outlines::worst_loss &&
         sample().tallest_outline <= goal_load();
}

bool ConsistentHashRing::is_overloaded(NodeId node, int limit) const {
  return limit > 0 && !outcome_.is_migrating() && !counts_sample() && nodes().contains(node) &&
         outcome_.stored_at(node) > limit;
}

std::optional<int> ConsistentHashRing::capacity() const {
  if (!settings_.has_limit()) return std::nullopt;
  const auto keys = static_cast<double>(counts_sample() ? max_keys : outcome_.keys.size());
  return static_cast<int>(
      std::ceil(settings_.bound() * keys / static_cast<double>(nodes().size())));
}

}  // namespace microsims::ring_sim
