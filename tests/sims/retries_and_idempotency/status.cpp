// The status line answers each move, and claims only what is true of the run.

#include <catch2/catch_test_macros.hpp>

#include "../status_after.hpp"
#include "retries_and_idempotency/texts.hpp"

namespace microsims::retries_and_idempotency_status {
namespace {

namespace key = retries_and_idempotency_texts;
using play::HasSentence;

std::string after(const std::string& script) {
  return play::status_after("retries-and-idempotency", script);
}

}  // namespace

TEST_CASE("Retries: a crash isn't blamed for a double charge that came before it",
          "[retries-and-idempotency]") {
  const std::string unlocked = "dedupe=key unique-key=false ";
  CHECK_THAT(after(unlocked + "hold ... deliver-and-crash ..."),
             HasSentence(key::found_overlapped));
  CHECK_THAT(after(unlocked + "deliver-and-crash ... deliver ..."),
             HasSentence(key::found_key_lost));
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

}  // namespace microsims::retries_and_idempotency_status
