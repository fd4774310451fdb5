// Plays the Simulation view by hand.

#include "../by_hand.hpp"
#include "retries_and_idempotency/texts.hpp"

namespace microsims::retries_by_hand {

namespace texts = retries_and_idempotency_texts;
using play::HasSentence;

TEST_CASE("Retries: the three things to try work in order", "[retries-and-idempotency]") {
  play::Figure figure{"retries-and-idempotency"};
  make_moves(figure, {"deliver", "discard", "deliver"});
  CHECK(figure.shows("$40"));
  change_and_settle(figure, "dedupe=key");
  CHECK_THAT(figure.said(), HasSentence(texts::key_found));
  CHECK_FALSE(figure.shows("$40"));
  figure.use("clear-run");
  make_moves(figure, {"deliver-and-crash"});
  CHECK_THAT(figure.said(), HasSentence(texts::after_crash_lost_key));
  make_moves(figure, {"deliver"});
  CHECK_THAT(figure.said(), HasSentence(texts::found_key_lost));
  change_and_settle(figure, "dedupe=key-in-transaction");
  CHECK_THAT(figure.said(), HasSentence(texts::after_crash_redone));
  make_moves(figure, {"deliver"});
  CHECK_THAT(figure.said(), HasSentence(texts::found_rolled_back));
}

TEST_CASE("Retries: crashing a saga's refund takes no reflexes", "[retries-and-idempotency]") {
  play::Figure figure{"retries-and-idempotency", "?dedupe=key&item=sold-out"};
  make_moves(figure, {"deliver", "deliver", "deliver", "deliver", "deliver-and-crash", "deliver"});
  CHECK_THAT(figure.said(), HasSentence(texts::found_repeated_step));
}

TEST_CASE("Retries: without keys, the card shows every request that arrived",
          "[retries-and-idempotency][at-random]") {
  constexpr std::uint32_t seeds = MICROSIMS_SANITIZED ? 2 : 8;
  for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
    play::Figure figure{"retries-and-idempotency", seed % 2 == 0 ? "?item=sold-out" : ""};
    figure.controls = {"deliver", "discard", "hold", "deliver-and-crash"};
    figure.check = [&] {
      const Model& model = figure.session().model();
      int charges = 0;
      int refunds = 0;
      for (const Message& message : model.record().messages()) {
        if (message.fate != Delivery::arrived) continue;
        const std::string_view kind = model.message_kinds()[message.kind].id;
        charges += kind == "charge";
        refunds += kind == "refund";
      }
      const int total = 20 * (charges - refunds);
      CHECK(play::figure(model, "total") == total);
      CHECK(figure.shows(
          fill(total < 0 ? texts::money_minus : texts::money, {{"amount", std::abs(total)}})));
      if (charges != 1) CHECK_THAT(figure.said(), !HasSentence(texts::found_paid));
      if (!model.moving())
        CHECK(HasSentence(texts::found_double_charge).match(figure.said()) == (charges > 1));
    };
    figure.play_at_random(seed, 16);
    change_and_settle(figure, "retry=false");
  }
}

TEST_CASE("Retries: only a live server with a transaction shows its key lock",
          "[retries-and-idempotency]") {
  play::Figure figure{"retries-and-idempotency"};
  change_and_settle(figure, "dedupe=key");
  CHECK_FALSE(figure.shows(texts::key_lock));
  change_and_settle(figure, "dedupe=key-in-transaction");
  CHECK(figure.shows(texts::key_lock));
  figure.use("server=false");
  figure.wait(0.1);
  CHECK_FALSE(figure.shows(texts::key_lock));
}

}  // namespace microsims::retries_by_hand
