#include "stragglers.hpp"

#include <algorithm>

#include "../../random/distributions.hpp"

namespace distributed::simulation {

void Stragglers::catch_next(Fault fault, Generator& rng) {
  constexpr std::uint32_t most_at_once = 12;
  if (!is_active()) last_seen_ = cluster_.messages_sent().value_or(0);
  fault_ = fault;
  to_catch_ = 1 + uniform_below(rng, most_at_once);
  rng_ = Generator{rng()};
}

bool Stragglers::holds(MessageId message) const {
  return std::any_of(held_.begin(), held_.end(),
                     [message](const Flight& flight) { return flight.id == message; });
}

void Stragglers::follow(const std::vector<Flight>& flights) {
  for (const Flight& flight : flights) {
    if (flight.id <= last_seen_ || flight.copy_of != 0) continue;
    release_replies_to(flight);
    // Holding every message would only stall the cluster, as a partition does.
    if (to_catch_ > 0 && bernoulli(rng_, 0.5)) hold(flight);
  }
  last_seen_ = cluster_.messages_sent().value_or(0);
}

void Stragglers::hold(const Flight& flight) {
  if (flight.arrives_at == never) return;  // the protocol holds it, and decides when it goes on
  if (fault_ == Fault::duplicate && !cluster_.duplicate(flight.id, 0)) return;
  --to_catch_;
  if (cluster_.delay(flight.id, longest_)) held_.push_back(flight);
}

// Not at every chance, so that some are several requests or a restart out of date.
void Stragglers::release_replies_to(const Flight& request) {
  std::erase_if(held_, [&](const Flight& flight) {
    const bool could_be_reply = flight.to == request.from && flight.from == request.to;
    if (!could_be_reply || !bernoulli(rng_, 0.25)) return false;
    cluster_.deliver_now(flight.id);
    return true;
  });
}

void Stragglers::release_all() {
  to_catch_ = 0;
  for (const Flight& flight : held_) cluster_.deliver_now(flight.id);
  held_.clear();
}

}  // namespace distributed::simulation
