// The ways to take a hand in a run: picking peers, holding messages to drop them, choosing each round's
// style, and cutting the links of a flood.

#include <algorithm>
#include <bit>

#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

std::string GossipProtocolSpread::cut_id(const Link& link) {
  return phrase({"cut-", link.from + 1, "-", link.to + 1});
}

void GossipProtocolSpread::declare_steering() {
  Control& rumor = controls_.toggle("rumor", texts::rumor, is_flood_);
  rumor.when([this] { return fits_links(); }, texts::rumor_needs);
  rumor.changed = [this] { start_over(); };

  const std::size_t settings = controls_.all().size();
  controls_.toggle("next-round-pauses", texts::next_round_pauses, next_round_pauses_);
  controls_.toggle("start-restarts", texts::start_restarts, start_restarts_);
  controls_.toggle("stop-at-convergence", texts::stop_at_convergence, stops_at_convergence_);
  controls_.slider("drop-budget", texts::drop_budget, drop_budget_, {0, 8, 1}).changed = [this] {
    drops_used_ = 0;
    release_messages();
  };
  const auto can_switch = [this] { return running() && !ticking() && !small(); };
  const auto why_not = [this] {
    return spread_.complete() ? texts::all_informed : texts::cannot_switch;
  };
  controls_.button("push-round", texts::push_round, [this] { run_round_of(Exchange::push); })
      .when(can_switch, why_not);
  controls_.button("pull-round", texts::pull_round, [this] { run_round_of(Exchange::pull); })
      .when(can_switch, why_not);
  controls_.place(ControlPlace::parameter, settings);

  const std::size_t in_scene = controls_.all().size();
  controls_.button("deliver", texts::deliver, [this] { release_messages(); })
      .when([this] { return is_waiting(); }, texts::nothing_waits);
  for (std::uint32_t node = 0; node < specified_nodes; ++node) {
    controls_
        .button(phrase({"pick-", node + 1}), fill(texts::pick, {{"number", node + 1}}),
                MarkKind::write, [this, node] { pick(node); })
        .when([this, node] { return can_pick(node); }, texts::cannot_pick);
  }
  for (std::uint32_t i = 0; i < std::size(links); ++i) {
    controls_
        .toggle(
            cut_id(links[i]),
            fill(texts::cut, {{"from", links[i].from + 1}, {"to", links[i].to + 1}}),
            [this, i] { return is_cut(i); },
            [this, i](bool cut) { cuts_ = cut ? cuts_ | 1U << i : cuts_ & ~(1U << i); })
        .when(
            [this, i] {
              const bool is_used = started_ && links[i].from == first_ && spread_.round() > 0;
              return is_flood_ && (is_cut(i) || (cuts_left() > 0 && !is_used));
            },
            texts::cannot_cut)
        .in_scene(MarkKind::cut, MarkKind::heal);
  }
  controls_.button("tell-last", texts::tell_last, MarkKind::write, [this] { tell_last(); })
      .when(
          [this] {
            return spread_.informed() + 1 == spread_.live() && !is_flood_ &&
                   can_pick(last_uninformed());
          },
          texts::not_one_left);
  for (std::size_t contact = 0; contact < most_held; ++contact) {
    controls_
        .button(phrase({"deliver-", contact + 1}),
                fill(texts::deliver_one, {{"number", contact + 1}}), MarkKind::write,
                [this, contact] { deliver(contact); })
        .when([this, contact] { return is_held(contact); }, texts::not_held);
  }
  controls_.place(ControlPlace::picture, in_scene);
}

int GossipProtocolSpread::cuts_left() const {
  return most_cuts - std::popcount(cuts_);
}

bool GossipProtocolSpread::fits_links() const {
  return options_.nodes == specified_nodes && down_number_ == 4 && options_.fanout == 2 &&
         options_.exchange == Exchange::push && loss_percent_ == 0;
}

bool GossipProtocolSpread::can_pick(std::uint32_t node) const {
  if (options_.nodes != specified_nodes || options_.exchange != Exchange::push || node == down())
    return false;
  if (!started_ || is_flood_) return true;
  return running() && !ticking() && node != first_ &&
         std::count(picks_.begin(), picks_.end(), node) == 0;
}

Text GossipProtocolSpread::why_not_pick(std::uint32_t node) const {
  if (node == down()) return texts::pick_down;
  if (is_flood_) return {};
  if (ticking()) return texts::pick_automatic;
  if (spread_.status(node) >= Status::fresh) return texts::pick_knows;
  return std::count(picks_.begin(), picks_.end(), node) > 0 ? texts::pick_again : Text{};
}

// The first pick is the node that notices, and the others are the peers that it tells.
void GossipProtocolSpread::pick(std::uint32_t node) {
  if (!started_ || is_flood_) return start(node);
  picks_.push_back(node);
  if (picks_.size() >= options_.fanout) run_round(now());
}

std::uint32_t GossipProtocolSpread::last_uninformed() const {
  std::uint32_t node = spread_.nodes() - 1;
  while (node > 0 && spread_.status(node) != Status::unknown) --node;
  return node;
}

// With one node to go, there is nobody else worth picking, so the round's other peers are random.
void GossipProtocolSpread::tell_last() {
  picks_.push_back(last_uninformed());
  run_round(now());
}

void GossipProtocolSpread::run_round_of(Exchange exchange) {
  options_.exchange = exchange;
  settings_changed();
  run_fanout_ = 0;
  runs_by_size_ = {};
  spread_.switch_to(options_);
  run_round(now());
}

std::vector<GossipRun::Contact> GossipProtocolSpread::flood_pushes() const {
  std::vector<GossipRun::Contact> pushes;
  for (std::size_t i = 0; i < std::size(links); ++i) {
    if (spread_.status(links[i].from) == Status::fresh)
      pushes.push_back({.from = links[i].from, .to = links[i].to, .lost = is_cut(i)});
  }
  return pushes;
}

bool GossipProtocolSpread::should_hold_messages() const {
  return clock_ == held_at && drops_left() > 0 && !is_flood_ &&
         options_.exchange == Exchange::push && !in_flight_.empty() && spread_.round() > 0;
}

bool GossipProtocolSpread::is_held(std::size_t contact) const {
  if (!is_waiting() || !message_of(contact)) return false;
  const GossipRun::Contact& held = spread_.contacts()[contact];
  return !held.lost && !knows(held.to);
}

int GossipProtocolSpread::held_count() const {
  int count = 0;
  for (std::size_t contact = 0; contact < spread_.contacts().size(); ++contact)
    count += is_held(contact);
  return count;
}

void GossipProtocolSpread::deliver(std::size_t contact) {
  const MessageNumber number = message_of(contact);
  record_.end(number, Delivery::arrived, now());
  std::erase_if(in_flight_, [number](const InFlight& one) { return one.message.number == number; });
  hear(spread_.contacts()[contact].to, spread_.contacts()[contact].from, clock_);
  list_arrivals();
  record_progress(now());
  if (converged_in()) release_messages();
}

void GossipProtocolSpread::release_messages() {
  if (!waiting_since_) return;
  for (InFlight& one : in_flight_) {
    one.message.due += now() - *waiting_since_;
    record_.postpone(one.message.number, one.message.due);
  }
  waiting_since_.reset();
}

}  // namespace microsims
