#include "../simulation/seeds.hpp"
#include "internal/retries/checkout.hpp"

namespace checkout_faults {

using namespace distributed;
using namespace distributed::retries;
using simulation::Draw, simulation::Harness, simulation::milliseconds;

bool is_exactly_once(const Settings& settings) {
  return settings.dedupe == Dedupe::key_in_transaction && settings.has_unique_key;
}

TEST_CASE("Checkout holds under random faults", "[harness]") {
  Harness harness{[](Draw& draw) {
                    return Checkout{{.dedupe = draw.one_of("dedupe", {Dedupe::none, Dedupe::key,
                                                                      Dedupe::key_in_transaction}),
                                     .retry = draw.flag("retry"),
                                     .stock = draw.number("stock", 0, 2),
                                     .has_unique_key = draw.flag("unique key")},
                                    draw.rng()};
                  },
                  {.pace = milliseconds(80), .clocks = {{.max_drift = 0.1}}}};
  harness.operation(
      "pay", [](Checkout& checkout, Draw& draw) { checkout.pay(draw.flag("item")); },
      [](const Checkout& checkout) {
        const Order::Status status = checkout.orders().back().status;
        return status == Order::Status::paid || status == Order::Status::refunded;
      });
  harness.operation("lose", [](Checkout& checkout, Draw& draw) {
    checkout.set_lose(draw.one_of("kind", {Lose::request, Lose::reply}));
  });
  harness.operation("crash for a while", [](Checkout& checkout, Draw& draw) {
    const NodeId node = draw.node();
    checkout.crash(node, draw.time("downtime", 0, milliseconds(500)));
  });
  harness.invalid_call("crash node 3", [](Checkout& checkout, Draw&) { checkout.crash(3); });
  harness.always("no item is sold twice",
                 [](const Checkout& checkout) { return checkout.items_left() >= 0; });
  harness.at_rest("the items left and those reserved make up the stock",
                  [](const Checkout& checkout) {
                    int items = checkout.items_left();
                    for (OrderId id = 0; id < checkout.orders().size(); ++id)
                      items += checkout.count(id, Operation::reserve);
                    return items == checkout.settings().stock;
                  });
  harness.at_rest(
      "every order has ended, and is charged as its status says", [](const Checkout& checkout) {
        for (OrderId id = 0; id < checkout.orders().size(); ++id) {
          const Order& order = checkout.orders()[id];
          if (order.status == Order::Status::waiting) return false;
          if (order.status == Order::Status::unknown && checkout.settings().retry) return false;
          if (order.status == Order::Status::unknown || !is_exactly_once(checkout.settings()))
            continue;
          const bool is_refunded = order.status == Order::Status::refunded;
          if (checkout.count(id, Operation::charge) != 1) return false;
          if (checkout.count(id, Operation::refund) != int{is_refunded}) return false;
          if (checkout.count(id, Operation::reserve) != int{order.needs_item && !is_refunded})
            return false;
        }
        return true;
      });
  check_seeds(harness);
}

}  // namespace checkout_faults
