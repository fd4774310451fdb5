// The status line answers each move, and claims only what is true of the run.

#include <catch2/catch_test_macros.hpp>

#include "../status_after.hpp"
#include "coordination_service/texts.hpp"

namespace microsims::coordination_service_status {
namespace {

namespace key = coordination_service_texts;
using play::HasSentence;

std::string after(const std::string& script) {
  return play::status_after("coordination-service", script);
}

}  // namespace

TEST_CASE("Distributed Locks: a late write that fencing can't stop is explained",
          "[coordination-service]") {
  const std::string expired = "check-token=true lock-a ... pause-a ... ";
  CHECK_THAT(after(expired + "resume-a ..."),
             HasSentence(key::wrote_late) && HasSentence(key::fence_needs_newer));
  CHECK_THAT(after(expired + "lock-b ... resume-a ..."),
             HasSentence(key::wrote_late) && HasSentence(key::fence_needs_newer));
  CHECK_THAT(after(expired + "lock-b ... resume-a ... write-b ..."),
             HasSentence(key::late_write_lost) && !HasSentence(key::old_over_new));
  CHECK_THAT(after("lock-a ... pause-a ... resume-a ..."),
             HasSentence(key::wrote_late) && !HasSentence(key::fence_needs_newer));
}

TEST_CASE("Distributed Locks: a write reaches storage while the lock service has no majority",
          "[coordination-service]") {
  CHECK_THAT(after("lock-a ... pause-a ... server-1=false server-2=false resume-a ..."),
             HasSentence(key::wrote_late) && !HasSentence(key::total_on_its_way));
}

TEST_CASE("Distributed Locks: every move gets an answer", "[coordination-service]") {
  CHECK_THAT(after("lock-a ... server-2=false ..."),
             HasSentence(key::lock_survives) && HasSentence(key::leader_down));
  CHECK_THAT(after("lock-a ... server-3=false ..."),
             HasSentence(key::lock_survives) && !HasSentence(key::leader_down));
  CHECK_THAT(after("server-2=false server-2=true ..."),
             HasSentence(key::server_back) && !HasSentence(key::server_down));
  CHECK_THAT(after("server-1=false server-2=false server-3=false"),
             HasSentence(key::up_of, {{"up", 0}}) && HasSentence(key::too_few_servers));
  CHECK_THAT(after("lock-a ... lock-b ..."), HasSentence(key::waits));
  CHECK_THAT(after("server-3=false lock-a ... write-a ..."),
             HasSentence(key::wrote, {{"total", "$120"}}));
  CHECK_THAT(after("lock-a ... pause-a ... lock-b ... write-b ..."),
             HasSentence(key::wrote, {{"total", "$150"}}) && HasSentence(key::lock_expired));
}

}  // namespace microsims::coordination_service_status
