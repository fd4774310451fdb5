// The status line answers each move, and claims only what is true of the run.

#include <catch2/catch_test_macros.hpp>

#include "../status_after.hpp"
#include "two_phase_commit/texts.hpp"

namespace microsims::two_phase_commit_status {
namespace {

namespace key = two_phase_commit_texts;
using play::HasSentence;

std::string after(const std::string& script) {
  return play::status_after("two-phase-commit", script);
}

}  // namespace

TEST_CASE("Two-phase commit: a manual transfer says so until it is over", "[two-phase-commit]") {
  const std::string voted = "deliver-1 deliver-2 deliver-3 ... ";
  CHECK_THAT(after("deliver-1 ..."), HasSentence(key::awaits_delivery));
  CHECK_THAT(after("refuse=true deliver-1 ..."), HasSentence(key::awaits_delivery));
  CHECK_THAT(after("node-2=false deliver-1 deliver-2 deliver-3 ..."),
             HasSentence(key::awaits_delivery));
  CHECK_THAT(after(voted), HasSentence(key::not_all_know) && HasSentence(key::awaits_delivery));
  CHECK_THAT(after(voted + "deliver-1 deliver-2 deliver-3 ..."),
             !HasSentence(key::awaits_delivery));
}

TEST_CASE("Two-phase commit: every move gets an answer", "[two-phase-commit]") {
  CHECK_THAT(after("deliver-2 ..."), HasSentence(key::shard_replied, {{"kind", key::yes}}));
  CHECK_THAT(after("node-2=false deliver-2 ..."),
             HasSentence(key::shard_missed, {{"kind", key::prepare}}));
  CHECK_THAT(after("node-2=false"), HasSentence(key::shard_is_down));
  CHECK_THAT(after("node-2=false node-2=true"), HasSentence(key::shard_is_back));
  CHECK_THAT(after("deliver-1 ... time-out"), HasSentence(key::timers_expired));
  CHECK_THAT(after("deliver-1 ... time-out coordinator=false"), HasSentence(key::is_down_now));
  CHECK_THAT(after("deliver-1 ... coordinator=false coordinator=true"),
             HasSentence(key::is_back_now));
  CHECK_THAT(after("refuse=true deliver-1 ... coordinator=false time-out"),
             HasSentence(key::no_timer_ran));
}

}  // namespace microsims::two_phase_commit_status
