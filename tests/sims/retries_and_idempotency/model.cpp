#include "retries_and_idempotency/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "../sanitized.hpp"
#include "../task_walk.hpp"
#include "retries_and_idempotency/experiments.hpp"
#include "stage/scene/space_time.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::retries_sim {
namespace {

bool state_has(const Model& model, std::string_view member) {
  return play::state(model).find(member) != std::string::npos;
}

}  // namespace

TEST_CASE("Retries: every combination of the controls gives the expected state",
          "[retries-and-idempotency]") {
  for (const std::string_view dedupe : {"none", "key", "key-in-transaction"}) {
    for (const std::string_view lose : {"nothing", "request", "reply"}) {
      for (const bool retry : {true, false}) {
        INFO(dedupe << ", " << lose << ", retry " << retry);
        Retries sim{1};
        play::set(sim, "dedupe", dedupe);
        play::set(sim, "lose", lose);
        play::set(sim, "retry", retry ? "true" : "false");
        CHECK(state_has(sim, R"("client":"idle")"));
        play::press(sim, "pay");
        CHECK(state_has(sim, R"("client":"waiting")"));
        CHECK_FALSE(play::enabled(sim, "pay"));
        sim.advance(play::long_enough);
        const bool has_loss = lose != "nothing";
        const bool is_doubled = retry && lose == "reply" && dedupe == "none";
        const bool is_missed = !retry && lose == "request";
        CHECK(play::figure(sim, "charges") == (is_doubled ? 2 : is_missed ? 0 : 1));
        CHECK(play::figure(sim, "attempts") == (retry && has_loss ? 2 : 1));
        CHECK(state_has(sim, has_loss && !retry ? R"("client":"unknown")" : R"("client":"paid")"));
        CHECK(state_has(sim, R"("lose":"nothing")"));
      }
    }
  }
}

TEST_CASE("Retries: setting Lose again loses the retry too", "[retries-and-idempotency]") {
  Retries sim{1};
  play::set(sim, "lose", "reply");
  play::press_and_wait(sim, "pay", 3);
  play::set(sim, "lose", "reply");
  sim.advance(play::long_enough);
  CHECK(play::figure(sim, "charges") == 3);
}

TEST_CASE("Retries: each order has its own keys and its own metrics", "[retries-and-idempotency]") {
  Retries sim{1};
  play::set(sim, "dedupe", "key");
  play::press_and_wait(sim, "pay", play::long_enough);
  const std::string first_key = sim.key(Operation::charge);
  CHECK(first_key != sim.key(Operation::refund));
  play::press(sim, "pay");
  CHECK(play::figure(sim, "charges") == 0);
  sim.advance(play::long_enough);
  CHECK(play::figure(sim, "charges") == 1);
  CHECK(sim.key(Operation::charge) != first_key);
}

TEST_CASE("Retries: a crashed server restarts by itself, even if the design changes meanwhile",
          "[retries-and-idempotency]") {
  Retries sim{1};
  play::set(sim, "server", "false");
  play::set(sim, "dedupe", "key");
  CHECK(state_has(sim, R"("serverUp":false)"));
  sim.advance(play::long_enough);
  CHECK(state_has(sim, R"("serverUp":true)"));
}

TEST_CASE("Retries: the experiment's headline holds at the ends of both sliders",
          "[retries-and-idempotency]") {
  const Retries sim{1};
  const Range losses = sim.controls().find("loss-rate")->range();
  const Range crashes = sim.controls().find("crash-rate")->range();
  for (const double loss : {losses.min, losses.max}) {
    for (const double crash : {crashes.min, crashes.max}) {
      const auto errors = errors_by_design(static_cast<int>(loss), static_cast<int>(crash));
      CHECK(errors[0].uncharged > 0);
      CHECK(errors[1].overcharged > errors[2].overcharged);
      CHECK(errors[2].overcharged > 0);
      CHECK(errors[3].uncharged + errors[3].overcharged == 0);
      if (MICROSIMS_SANITIZED) return;
    }
  }
}

TEST_CASE("Retries: paying during an order starts a new one, and Messages shows only that",
          "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::moves(session, "deliver ...");
  const Milliseconds paid_at = session.model().now();
  play::moves(session, "pay ...");
  CHECK(play::narrated(session).status_line().news == joined(texts::found_paid, texts::new_order));
  CHECK(message_window(session, 900).from == paid_at);
  play::moves(session, "pay ...");
  CHECK(play::narrated(session).status_line().news == texts::found_paid.view());
}

TEST_CASE("Retries: the setting that stops an overlapping retry is named as in the scene",
          "[retries-and-idempotency]") {
  const Retries shop{1};
  CHECK(shop.controls().find("unique-key")->label.starts_with(texts::key_lock.view()));
}

}  // namespace microsims::retries_sim
