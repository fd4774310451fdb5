// The status line answers each move, and claims only what is true of the run.

#include "../by_hand.hpp"
#include "coordination_service/model/model.hpp"
#include "coordination_service/texts.hpp"

namespace microsims::coordination_service_status {

namespace key = coordination_service_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"coordination-service"};

TEST_CASE("Distributed Locks: a late write that fencing can't stop is explained",
          "[coordination-service]") {
  const std::string expired = "check-token=true lock-a ... pause-a ... ";
  CHECK_THAT(after(expired + "resume-a ..."),
             HasSentence(key::wrote_late) && HasSentence(key::fence_needs_newer));
  CHECK_THAT(after(expired + "lock-b ... resume-a ..."),
             HasSentence(key::wrote_late) && HasSentence(key::fence_needs_newer));
  CHECK_THAT(after(expired + "lock-b ... resume-a ... write-b ..."),
             HasSentence(key::fence_guarantee) && !HasSentence(key::old_over_new));
  CHECK_THAT(after("lock-a ... pause-a ... lock-b ... resume-a ... write-b ..."),
             HasSentence(key::late_write_lost) && !HasSentence(key::fence_guarantee));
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

TEST_CASE("Distributed Locks: moves that do no harm get advice", "[coordination-service]") {
  CHECK_THAT(after("lock-a ... write-a ..."), HasSentence(key::pause_next));
  CHECK_THAT(after("lock-a ... pause-a ... resume-a ..."), HasSentence(key::another_first));
}

TEST_CASE("Distributed Locks: the status line mentions each loss, rejection, expiry and restart",
          "[coordination-service][at-random]") {
  std::vector<std::string> moves{"server-1"};
  for (const char* verb : {"lock", "write", "pause", "resume"}) {
    for (const NodeId worker : {0u, 1u, 2u})
      moves.push_back(CoordinationService::move_id(verb, worker));
  }
  int surprises = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 4 : 60); ++seed) {
    const auto session =
        play::open(*find_sim("coordination-service"), seed % 2 == 0 ? "?check-token=true" : "");
    const auto& locks = play::model_of<CoordinationService>(*session);
    distributed::Generator rng{seed};
    for (int turn = 0; turn < 60; ++turn) {
      std::string move =
          moves[distributed::uniform_below(rng, static_cast<std::uint32_t>(moves.size()))];
      if (!session->find(move)->is_enabled()) continue;
      if (move == "server-1") move += locks.service().servers().up(0) ? "=false" : "=true";
      const int lost = locks.lost_updates();
      const std::size_t rejected = play::count_events(locks, "refused");
      const std::size_t expired = play::count_events(locks, "session-ended");
      const auto check_mention = [&](std::initializer_list<Text> sentences) {
        const std::string said = play::narrated(*session).status_line().news;
        INFO(said << " at " << play::link_to(*session));
        CHECK(std::any_of(sentences.begin(), sentences.end(),
                          [&](Text words) { return HasSentence(words).match(said); }));
        ++surprises;
      };
      play::moves(*session, move);
      if (move == "server-1=true") check_mention({key::server_back});
      if (move == "server-1=false") check_mention({key::server_down, key::lock_survives});
      play::moves(*session, "...");
      if (locks.lost_updates() > lost)
        check_mention({key::old_over_new, key::late_write_lost, key::fence_guarantee});
      if (play::count_events(locks, "refused") > rejected) check_mention({key::told_to_the_end});
      if (play::count_events(locks, "session-ended") > expired)
        check_mention({key::lock_expired, key::both_believe});
    }
  }
  CHECK(surprises > 0);
}

}  // namespace microsims::coordination_service_status
