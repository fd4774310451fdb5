// The status line answers each move, and claims only what is true of the run.

#include "../by_hand.hpp"
#include "retries_and_idempotency/model/model.hpp"
#include "retries_and_idempotency/texts.hpp"

namespace microsims::retries_and_idempotency_status {

namespace key = retries_and_idempotency_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"retries-and-idempotency"};

TEST_CASE("Retries: a crash isn't blamed for a double charge that came before it",
          "[retries-and-idempotency]") {
  const std::string unlocked = "dedupe=key unique-key=false ";
  CHECK_THAT(after(unlocked + "hold ... deliver-and-crash ..."),
             HasSentence(key::found_overlapped));
  CHECK_THAT(after(unlocked + "deliver-and-crash ... deliver ..."),
             HasSentence(key::found_key_lost));
}

TEST_CASE("Retries: a duplicate that waits can be delivered in the scene",
          "[retries-and-idempotency]") {
  play::Figure figure{"retries-and-idempotency", "?story=0&do=hold@0,duplicate=m1@1&at=9"};
  const auto& shop = play::model_of<retries_sim::Retries>(figure.session());
  REQUIRE(shop.waiting_message());
  REQUIRE(shop.waiting_message()->copy_of != 0);
  CHECK(figure.shows(key::deliver_short));
}

TEST_CASE("Retries: the opening explains the item and the key lock", "[retries-and-idempotency]") {
  CHECK_THAT(after("item=in-stock"), HasSentence(key::ready_with_item));
  CHECK_THAT(after("dedupe=key unique-key=false"), HasSentence(key::ready_without_lock));
  CHECK_THAT(after("dedupe=key"), !HasSentence(key::ready_without_lock));
}

TEST_CASE("Retries: every move gets an answer", "[retries-and-idempotency]") {
  CHECK_THAT(after("deliver ..."), HasSentence(key::answer_request_arrived));
  CHECK_THAT(after("discard ..."), HasSentence(key::answer_request_lost));
  CHECK_THAT(after("deliver ... deliver ..."), HasSentence(key::answer_reply_arrived));
  CHECK_THAT(after("deliver ... discard ..."), HasSentence(key::answer_reply_lost));
  CHECK_THAT(after("hold ..."), HasSentence(key::answer_delayed));
  CHECK_THAT(after("deliver-and-crash ..."), HasSentence(key::answer_restarted));
  CHECK_THAT(after("server=false ..."), HasSentence(key::answer_restarted));
  CHECK_THAT(after("discard ... server=false deliver ..."), HasSentence(key::answer_request_lost));
}

TEST_CASE("Retries: the status line says what stopped a repeat", "[retries-and-idempotency]") {
  const std::string both_arrived = "dedupe=key hold ... deliver ... ";
  CHECK_THAT(after(both_arrived), HasSentence(key::key_locked));
  CHECK_THAT(after(both_arrived + "deliver ..."), HasSentence(key::found_locked_out));
}

TEST_CASE("Retries: a fault that does no harm says what to do differently",
          "[retries-and-idempotency]") {
  CHECK_THAT(after("discard ... deliver ... deliver ..."), HasSentence(key::found_request_lost));
  CHECK_THAT(after("dedupe=key deliver ... server=false server=true deliver ..."),
             HasSentence(key::found_crash_missed));
}

TEST_CASE("Retries: Restart is offered only while the server won't restart by itself",
          "[retries-and-idempotency]") {
  play::Figure figure{"retries-and-idempotency"};
  const auto offers_chip = [&] {
    return std::ranges::any_of(figure.targets(),
                               [](const auto& each) { return each.id.starts_with("server"); });
  };
  figure.use("deliver-and-crash");
  figure.wait(2);
  CHECK(figure.shows(key::restarting));
  CHECK_FALSE(offers_chip());
  figure.settle();
  figure.use("server=false");
  CHECK_FALSE(figure.shows(key::restarting));
  CHECK(offers_chip());
}

TEST_CASE("Retries: the status line mentions each repeat, loss and crash",
          "[retries-and-idempotency][at-random]") {
  using namespace retries_sim;
  play::wander<Retries>("retries-and-idempotency", 60, [](const Retries& shop) {
    const std::string said = play::narrated(shop).prompt();
    const auto mentions = [&](const char* word) { return said.find(word) != std::string::npos; };
    const bool is_overcharged = shop.count(Operation::charge) > 1;
    const bool is_repeated =
        shop.count(Operation::refund) > 1 || shop.count(Operation::reserve) > 1;
    if (is_overcharged) {
      CHECK((mentions("charged again") || mentions("both charged")));
    } else if (is_repeated) {
      CHECK(mentions("more than once"));
    } else if (shop.status() == Status::unknown) {
      CHECK(mentions("gave up"));
    }
    const auto& marks = shop.record().marks();
    const std::string latest = marks.empty() ? "" : marks.back().id;
    if (is_overcharged || is_repeated || shop.is_over()) return;
    if (!shop.is_server_up() || latest == "restarted")
      CHECK((mentions("crash") || mentions("down")));
    if (latest == "lost" && shop.awaits_timeout()) CHECK((mentions("lost") || mentions("down")));
  });
}

TEST_CASE("Retries: a lost message is reported as soon as the scene marks it",
          "[retries-and-idempotency]") {
  play::Figure figure{"retries-and-idempotency", "?story=0"};
  figure.use("deliver");
  figure.settle();
  figure.use("discard");
  CHECK(figure.shows(key::reply_lost));
  CHECK_THAT(figure.said(), HasSentence(key::silent_reply_lost));
  figure.settle();
  figure.use("discard");
  CHECK(figure.shows(key::request_lost));
  CHECK_THAT(figure.said(), HasSentence(key::silent_request_lost));
}

}  // namespace microsims::retries_and_idempotency_status
