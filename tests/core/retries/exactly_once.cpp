// Concurrent orders under random drops, duplicates, delays and crashes that eventually stop.

#include <catch2/catch_test_macros.hpp>

#include "internal/retries/checkout.hpp"
#include "random/distributions.hpp"

namespace distributed::retries {
namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(MICROSIMS_QUICK)
constexpr std::uint64_t fault_seeds = 150;
#else
constexpr std::uint64_t fault_seeds = 3000;
#endif
constexpr int items_in_stock = 2;

/// Starts six orders, four of them for an item, and injects faults for two seconds. The seed also
/// picks how common each fault is, so some runs have almost none of a kind and others have many.
Checkout run_with_faults(Dedupe dedupe, bool retry, std::uint64_t seed, bool has_crashes = true) {
  Generator rng{seed};
  Checkout checkout{{.dedupe = dedupe, .retry = retry, .stock = items_in_stock}, rng.split()};
  const auto rate = [&rng] { return 0.2 * uniform_unit(rng) * uniform_unit(rng); };
  const auto duration = [&rng] { return simulation::milliseconds(uniform_below(rng, 600)); };
  const double drops = rate(), duplicates = rate() / 4, delays = rate(), crashes = rate();
  for (int tick = 0; tick < 200; ++tick) {
    if (tick % 10 == 0 && tick < 60) checkout.pay(tick % 30 != 0);
    for (const auto& message : checkout.in_flight()) {
      if (bernoulli(rng, drops)) checkout.drop(message.id);
      if (bernoulli(rng, delays)) checkout.delay(message.id, duration());
      // Copies of copies would multiply without bound.
      if (!message.copy_of && bernoulli(rng, duplicates))
        checkout.duplicate(message.id, duration());
    }
    if (has_crashes && bernoulli(rng, crashes)) {
      const NodeId node = uniform_below(rng, 3);  // the client too
      checkout.crash(node, duration());
    }
    checkout.advance_to(checkout.now() + simulation::milliseconds(10));
  }
  checkout.advance_to(simulation::seconds(600));
  REQUIRE(checkout.next_event() == simulation::never);
  return checkout;
}

int orders_charged(const Checkout& checkout, int at_least, int at_most) {
  int orders = 0;
  for (OrderId id = 0; id < checkout.orders().size(); ++id) {
    const int charges = checkout.count(id, Operation::charge);
    orders += charges >= at_least && charges <= at_most;
  }
  return orders;
}

/// Whether every order has ended, with each of its steps applied exactly once.
bool is_exactly_once(const Checkout& checkout) {
  for (OrderId id = 0; id < checkout.orders().size(); ++id) {
    const Order& order = checkout.orders()[id];
    const bool is_refunded = order.status == Order::Status::refunded;
    if (!is_refunded && order.status != Order::Status::paid) return false;
    if (checkout.count(id, Operation::charge) != 1) return false;
    if (checkout.count(id, Operation::refund) != (is_refunded ? 1 : 0)) return false;
    if (checkout.count(id, Operation::reserve) != (order.needs_item && !is_refunded ? 1 : 0))
      return false;
  }
  return checkout.items_left() >= 0;
}

}  // namespace

TEST_CASE("Retries: with the key in the transaction, every payment is charged exactly once",
          "[retries]") {
  std::uint64_t rollbacks = 0, replays = 0;
  for (std::uint64_t seed = 1; seed <= fault_seeds; ++seed) {
    INFO("Seed " << seed);
    const Checkout checkout = run_with_faults(Dedupe::key_in_transaction, true, seed);
    REQUIRE(is_exactly_once(checkout));
    for (const Write& write : checkout.writes()) rollbacks += write.is_rolled_back();
    for (const Attempt& attempt : checkout.attempts()) replays += attempt.was_replayed;
  }
  // The faults must have exercised both defenses.
  CHECK(rollbacks > fault_seeds / 2);
  CHECK(replays > fault_seeds);
}

TEST_CASE("Retries: each weaker setting has a seed that breaks it", "[retries]") {
  constexpr std::uint64_t seed = 7;
  CHECK(is_exactly_once(run_with_faults(Dedupe::key_in_transaction, true, seed)));
  for (const Dedupe dedupe : {Dedupe::none, Dedupe::key}) {
    CHECK(orders_charged(run_with_faults(dedupe, true, seed), 2, 1000) > 0);
  }
  for (const Dedupe dedupe : {Dedupe::none, Dedupe::key, Dedupe::key_in_transaction}) {
    CHECK(orders_charged(run_with_faults(dedupe, false, seed), 0, 0) > 0);
  }
}

TEST_CASE("Retries: each weaker setting keeps its own weaker guarantee", "[retries]") {
  for (std::uint64_t seed = 1; seed <= fault_seeds / 10; ++seed) {
    INFO("Seed " << seed);
    // At least once, at most once, and exactly once as long as nothing crashes.
    CHECK(orders_charged(run_with_faults(Dedupe::none, true, seed), 0, 0) == 0);
    CHECK(orders_charged(run_with_faults(Dedupe::key_in_transaction, false, seed), 2, 1000) == 0);
    CHECK(is_exactly_once(run_with_faults(Dedupe::key, true, seed, false)));
  }
}

}  // namespace distributed::retries
