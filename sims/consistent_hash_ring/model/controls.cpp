// The ring's controls.

#include <algorithm>

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {

namespace {

constexpr Named copies_kept[] = {
    {"1", texts::copies_1}, {"2", texts::copies_2}, {"3", texts::copies_3}};
constexpr Named load_limits[] = {
    {"none", texts::limit_none}, {"1.25", texts::limit_tight}, {"2", texts::limit_loose}};
constexpr Named layouts[] = {
    {"hashed", texts::layout_hashed},           {"lopsided", texts::layout_lopsided},
    {"alternating", texts::layout_alternating}, {"interleaved", texts::layout_interleaved},
    {"bunched", texts::layout_bunched},         {"named", texts::layout_named}};

constexpr NodeId swapping_nodes = 4;  // as many as the bunched layout places

// A choice that also takes a list of from `fewest` to `most` names.
template <std::size_t fewest, std::size_t most>
void take_names(Control& control) {
  control.shown(Shown::never).problem_with_text = [](std::string_view list) {
    return problem_with_names(list, fewest, most);
  };
}

}  // namespace

// Links apply their values in this order.
void ConsistentHashRing::declare() {
  declare_figure();
  declare_removals();
  declare_options();
  declare_names();
  declare_starting_ring();
  declare_touches();
  declare_splitting();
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
  label_controls();
}

// The labels that name a node change with the author's names.
void ConsistentHashRing::label_controls() {
  for (NodeId node = 1; node <= default_max_nodes; ++node) {
    const auto label = [&](const std::string& id, Text words) {
      controls_.relabel(id, fill(words, {{"node", names_.node(node)}}));
    };
    label(removal_id(node), texts::remove_this);
    label(phrase({"pick-", node}), texts::pick_this);
    label(placement_id(node, 0), texts::place_this);
    label(placement_id(node, 1), texts::place_second);
    for (NodeId other = node + 1; other <= swapping_nodes; ++other) {
      controls_.relabel(
          swap_id(node, other),
          fill(texts::swap_these, {{"node", names_.node(node)}, {"other", names_.node(other)}}));
    }
  }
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
    controls_.button(removal_id(node), "", MarkKind::cut, [this, node] { remove(node); })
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
      .effect(Effect::changes_view);
}

// A list of names also sets the count and the layout, so it is declared before them, and their own values win.
void ConsistentHashRing::declare_names() {
  const auto name_nodes = [this](std::string_view list) {
    if (const std::size_t count = names_.set_nodes(list)) {
      settings_.nodes = static_cast<NodeId>(count);
      settings_.positions = Settings::Positions::named;
    }
    label_controls();
    restart();
  };
  const auto name_keys = [this](std::string_view list) {
    if (const std::size_t count = names_.set_keys(list)) {
      settings_.keys = static_cast<int>(count);
      settings_.positions = Settings::Positions::named;
    }
    restart();
  };
  const std::vector<Option> unnamed{{std::string{no_names}, texts::names_none}};
  take_names<min_nodes, default_max_nodes>(controls_.choice(
      "node-names", texts::node_names, unnamed, [this] { return names_.node_list(); }, name_nodes));
  take_names<min_keys, max_named_keys>(controls_.choice(
      "key-names", texts::key_names, unnamed, [this] { return names_.key_list(); }, name_keys));
}

// These have no Effect, because Reset would then keep their values, and with them the nodes that were added.
void ConsistentHashRing::declare_starting_ring() {
  // Removals can take the smallest ring below its start.
  controls_.slider("nodes", texts::nodes, settings_.nodes, {})
      .shown(Shown::never)
      .on_change([this] { restart(); })
      .range = [this] {
    return Range{static_cast<double>(std::min(min_nodes, settings_.nodes)), max_nodes, 1};
  };
  controls_.slider("keys", texts::keys, settings_.keys, {min_keys, max_keys, 1})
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
    controls_.button(phrase({"pick-", node}), "", MarkKind::read, [this, node] { pick(node); })
        .shown(Shown::in_scene)
        .when([this, node] { return nodes().contains(node) && !outcome_.is_migrating(); },
              texts::needs_settled_node);
    for (unsigned token = 0; token < Placements::tokens; ++token) declare_placement(node, token);
  }
}

void ConsistentHashRing::declare_placement(NodeId node, unsigned token) {
  const auto range = [this] { return Range{0, 360, static_cast<double>(placement_step())}; };
  const auto chosen = [this, node, token]() -> double {
    const int degrees = nodes().contains(node) ? placements_.degrees[node - 1][token] : 0;
    return degrees - degrees % placement_step();
  };
  const auto choose = [this, node, token](double degrees) {
    place(node, token, static_cast<int>(degrees));
  };
  const auto can_place = [this, node, token] {
    if (nodes().contains(node)) return static_cast<int>(token) < settings_.vnodes;
    return token == 0 && can_add();
  };
  controls_.slider(placement_id(node, token), "", range, chosen, choose)
      .shown(Shown::in_scene)
      .when(can_place, texts::no_such_position);
}

// Only the bunched ring has these. Its nodes are placed by hand, so their virtual nodes can be too.
void ConsistentHashRing::declare_splitting() {
  const auto has_ring = [this](NodeId count, int vnodes) {
    return settings_.positions == Settings::Positions::bunched && nodes().size() == count &&
           nodes().end()[-1].id <= swapping_nodes && settings_.vnodes == vnodes;
  };
  const auto can_split = [has_ring] {
    return has_ring(swapping_nodes - 1, 1) || has_ring(swapping_nodes - 1, 2);
  };
  const auto is_split = [has_ring] { return has_ring(swapping_nodes, 2); };
  controls_.button("split-nodes", texts::split_nodes, MarkKind::heal, [this] { split_nodes(); })
      .shown(Shown::in_scene)
      .when(can_split, texts::needs_lost_node);
  for (NodeId one = 1; one < swapping_nodes; ++one) {
    for (NodeId other = one + 1; other <= swapping_nodes; ++other) {
      controls_.button(swap_id(one, other), "", [this, one, other] { swap_tokens(one, other); })
          .shown(Shown::in_scene)
          .when(is_split, texts::needs_split_nodes);
    }
  }
  const auto remove_worst = [this] {
    remove(worst_loss(ring_, placed_keys(ring_, 0, hashed_keys())));
  };
  controls_.button("remove-worst", texts::remove_worst, MarkKind::cut, remove_worst)
      .shown(Shown::in_scene)
      .when([this, is_split] { return is_split() && can_remove(); }, texts::needs_split_nodes);
}

}  // namespace microsims::ring_sim
