// The ways to take a hand in a run: picking peers, holding messages to drop them, choosing each round's
// style, and cutting the links of a flood.

#include <algorithm>

#include "gossip_protocol_spread/model/model.hpp"

namespace microsims::gossip_sim {

namespace {

constexpr std::size_t most_held = 20;  // two from each of ten informed nodes

bool can_pick(const Outcome& outcome, std::uint32_t node) {
  if (outcome.settings.nodes != specified_nodes || outcome.settings.exchange != Exchange::push ||
      node == outcome.settings.down() || !outcome.crashes.empty())
    return false;
  if (!outcome.has_started || outcome.settings.is_flood) return true;
  return outcome.is_running() && !outcome.is_ticking() && node != outcome.source &&
         !outcome.is_picked(node);
}

std::uint32_t last_uninformed(const Outcome& outcome) {
  std::uint32_t node = outcome.spread.nodes() - 1;
  while (node > 0 && outcome.spread.status(node) != NodeStatus::unknown) --node;
  return node;
}

}  // namespace

void GossipProtocolSpread::declare_steering() {
  Settings& values = outcome_.settings;
  controls_.toggle("stop-at-convergence", texts::stop_at_convergence, values.stops_at_convergence)
      .shown(Shown::never);
  controls_.slider("drop-budget", texts::drop_budget, values.drop_budget, {0, 8, 1})
      .shown(Shown::never)
      .on_change([this] {
        outcome_.drops_used = 0;
        release_messages();
      });
  const auto can_switch = [this] {
    return outcome_.is_running() && !outcome_.is_ticking() && !settings().is_small();
  };
  const auto why_not = [this] {
    return outcome_.spread.complete() ? texts::all_informed : texts::cannot_switch;
  };
  controls_.button("push-round", texts::push_round, [this] { run_round_of(Exchange::push); })
      .shown(Shown::never)
      .when(can_switch, why_not);
  controls_.button("pull-round", texts::pull_round, [this] { run_round_of(Exchange::pull); })
      .shown(Shown::never)
      .when(can_switch, why_not);
  controls_.button("deliver", texts::deliver, [this] { release_messages(); })
      .shown(Shown::in_scene)
      .when([this] { return outcome_.is_waiting(); }, texts::nothing_waits);
  declare_picks();
  declare_cuts();
  declare_tell_last();
  declare_deliveries();
}

void GossipProtocolSpread::declare_picks() {
  for (std::uint32_t node = 0; node < specified_nodes; ++node) {
    controls_
        .button(phrase({"pick-", node + 1}), fill(texts::pick, {{"number", node + 1}}),
                MarkKind::write, [this, node] { pick(node); })
        .shown(Shown::in_scene)
        .when([this, node] { return can_pick(outcome_, node); }, texts::cannot_pick);
  }
}

void GossipProtocolSpread::declare_cuts() {
  for (std::uint32_t i = 0; i < std::size(links); ++i) {
    const auto set_cut = [this, i](bool is_cut) {
      outcome_.cuts = is_cut ? outcome_.cuts | 1U << i : outcome_.cuts & ~(1U << i);
    };
    const auto can_toggle = [this, i] {
      const bool is_used =
          outcome_.has_started && links[i].from == outcome_.source && outcome_.spread.round() > 0;
      return settings().is_flood && (outcome_.is_cut(i) || (outcome_.cuts_left() > 0 && !is_used));
    };
    controls_
        .toggle(
            cut_id(links[i]),
            fill(texts::cut, {{"from", links[i].from + 1}, {"to", links[i].to + 1}}),
            [this, i] { return outcome_.is_cut(i); }, set_cut)
        .when(can_toggle, texts::cannot_cut)
        .in_scene(MarkKind::cut, MarkKind::heal);
  }
}

void GossipProtocolSpread::declare_tell_last() {
  const auto can_tell_last = [this] {
    return outcome_.uninformed() == 1 && !settings().is_flood &&
           can_pick(outcome_, last_uninformed(outcome_));
  };
  // With one node to go, there is nobody else worth picking, so the round's other peers are random.
  const auto tell_last = [this] {
    outcome_.picks.push_back(last_uninformed(outcome_));
    run_round(now());
  };
  controls_.button("tell-last", texts::tell_last, MarkKind::write, tell_last)
      .shown(Shown::in_scene)
      .when(can_tell_last, texts::not_one_left);
}

void GossipProtocolSpread::declare_deliveries() {
  for (std::size_t contact = 0; contact < most_held; ++contact) {
    controls_
        .button(phrase({"deliver-", contact + 1}),
                fill(texts::deliver_one, {{"number", contact + 1}}), MarkKind::write,
                [this, contact] { deliver(contact); })
        .shown(Shown::in_scene)
        .when([this, contact] { return outcome_.is_held(contact); }, texts::not_held);
  }
}

// The first pick is the node that notices, and the others are the peers that it tells.
void GossipProtocolSpread::pick(std::uint32_t node) {
  if (!outcome_.has_started || settings().is_flood) {
    start(node);
    outcome_.is_paused = true;
    return;
  }
  outcome_.picks.push_back(node);
  if (outcome_.picks.size() >= settings().fanout) run_round(now());
}

void GossipProtocolSpread::run_round_of(Exchange exchange) {
  outcome_.settings.exchange = exchange;
  apply_settings();
  outcome_.run_fanout = 0;
  outcome_.spread.switch_to(settings().options());
  run_round(now());
}

std::vector<GossipRun::Contact> GossipProtocolSpread::flood_pushes() const {
  std::vector<GossipRun::Contact> pushes;
  for (std::size_t i = 0; i < std::size(links); ++i) {
    if (outcome_.spread.status(links[i].from) == NodeStatus::fresh)
      pushes.push_back({.from = links[i].from, .to = links[i].to, .lost = outcome_.is_cut(i)});
  }
  return pushes;
}

bool GossipProtocolSpread::should_hold_messages() const {
  return outcome_.clock == held_at && outcome_.drops_left() > 0 && !settings().is_flood &&
         settings().exchange == Exchange::push && !outcome_.in_flight.empty() &&
         outcome_.spread.round() > 0;
}

void GossipProtocolSpread::deliver(std::size_t contact) {
  const MessageNumber number = outcome_.message_of(contact);
  record_.end(number, Delivery::arrived, now());
  std::erase_if(outcome_.in_flight,
                [number](const InFlight& one) { return one.message.number == number; });
  hear(outcome_.spread.contacts()[contact].to, outcome_.spread.contacts()[contact].from,
       outcome_.clock);
  list_arrivals();
  record_progress(now());
  if (outcome_.converged_in()) release_messages();
}

void GossipProtocolSpread::release_messages() {
  if (!outcome_.waiting_since) return;
  for (InFlight& one : outcome_.in_flight) {
    one.message.due += now() - *outcome_.waiting_since;
    record_.postpone(one.message.number, one.message.due);
  }
  outcome_.waiting_since.reset();
}

}  // namespace microsims::gossip_sim
