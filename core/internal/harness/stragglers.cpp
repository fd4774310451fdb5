#include "stragglers.hpp"

#include <algorithm>

#include "../../random/distributions.hpp"

namespace distributed::simulation {

Stragglers::Stragglers(TestedCluster& cluster, const HarnessOptions& options)
    : cluster_(cluster), options_(options) {}

void Stragglers::set(const Trap& trap, Generator rng) {
  trap_ = trap;
  rng_ = rng;
}

bool Stragglers::holds(MessageId message) const {
  return std::any_of(held_.begin(), held_.end(),
                     [message](const Held& held) { return held.message.id == message; });
}

void Stragglers::follow(const Observer& observer) {
  for (const Envelope& message : observer.sent()) {
    // Not at every chance, so that some are several requests or a restart out of date.
    std::erase_if(held_, [&](const Held& held) {
      const bool could_be_reply =
          held.message.to == message.from && held.message.from == message.to;
      // A node that is cut off keeps asking, which would use up all that is held for it.
      const double chance = message.is_lost ? 0.05 : 0.25;
      if (!could_be_reply || held.awaits_ambush || !bernoulli(rng_, chance)) return false;
      release(held.message);
      return true;
    });
    const bool is_meant = !trap_.node || trap_.node == message.to ||
                          (trap_.node == message.from && !trap_.is_inbound);
    if (trap_.messages == 0 || !is_meant || message.is_lost) continue;
    // Holding every message would only stall the cluster, as a partition does. One that follows a
    // sync is likely to be a vote or an acknowledgment, and not just a heartbeat.
    const bool follows_sync = std::any_of(
        observer.acts().begin(), observer.acts().end(),
        [&](const Act& act) { return act.node == message.from && (act.cues & Act::syncs) != 0; });
    if (bernoulli(rng_, follows_sync ? 0.8 : 0.35)) hold(message);
  }
}

void Stragglers::hold(Envelope message) {
  if (message.arrives_at == never) return;  // the protocol holds it, and decides when it goes on
  if (holds(message.id)) return;
  if (!options_.cuts_client_links && std::max(message.from, message.to) >= cluster_.servers())
    return;
  if (trap_.fault == Fault::duplicate) {
    const std::optional<std::uint64_t> sent = cluster_.messages_sent();
    if (!cluster_.duplicate(message.id, 0) || cluster_.messages_sent() == sent) return;
    message.id = cluster_.messages_sent().value_or(0);
  }
  --trap_.messages;
  // A message that nothing releases must still arrive, because an operation may wait for it. Even a
  // lost one keeps a cluster from settling until then.
  const Time longest = std::min(500 * options_.pace, options_.time_to_settle / 4);
  if (!cluster_.delay(message.id, longest)) return;
  cluster_.outlast_cuts(message.id);
  held_.push_back({message, trap_.awaits_ambush});
}

void Stragglers::release(const Envelope& message) {
  cluster_.deliver_after(message.id, std::max<Time>(0, message.arrives_at - cluster_.now()));
}

void Stragglers::release_for(NodeId victim, Generator rng) {
  const double share_for_victim = bernoulli(rng, 0.5) ? 1 : 0.5;
  const double share_for_others = bernoulli(rng, 0.25) ? 0.3 : 0;
  std::erase_if(held_, [&](const Held& held) {
    const double share = held.message.to == victim ? share_for_victim : share_for_others;
    if (!cluster_.nodes()->up(held.message.to) || !bernoulli(rng, share)) return false;
    release(held.message);
    return true;
  });
}

void Stragglers::release_all() {
  trap_ = {};
  for (const Held& held : held_) release(held.message);
  held_.clear();
}

}  // namespace distributed::simulation
