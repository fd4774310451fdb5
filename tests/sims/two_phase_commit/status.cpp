// The status line answers each move, and claims only what is true of the run.

#include "../by_hand.hpp"
#include "two_phase_commit/model.hpp"
#include "two_phase_commit/texts.hpp"

namespace microsims::two_phase_commit_status {

namespace key = two_phase_commit_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"two-phase-commit"};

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

TEST_CASE("Two-phase commit: moves in another order say what to do differently",
          "[two-phase-commit]") {
  CHECK_THAT(after("refuse=true begin ... begin ..."), HasSentence(key::advise_yes));
  const std::string early_crash = "begin coordinator=false ... ";
  CHECK_THAT(after("abort-alone=true " + early_crash), HasSentence(key::advise_later_crash));
  CHECK_THAT(after(early_crash + "coordinator=true ..."), HasSentence(key::found_no_decision));
}

TEST_CASE("Two-phase commit: the second thing to try blocks within ten seconds",
          "[two-phase-commit]") {
  const auto session = play::open(*find_sim("two-phase-commit"), "");
  session->navigator().show_simulation();
  play::press(*session, "begin");
  CHECK(play::watch_for(*session, key::all_together) < 10);
  play::press(*session, "begin");
  const double to_pause = play::watch_for(*session, key::advise_crash);
  REQUIRE_FALSE(session->set("coordinator", false));
  CHECK(to_pause + play::watch_for(*session, key::do_not_ask) < 10);
}

TEST_CASE("Two-phase commit: the status line mentions each loss, crash and restart",
          "[two-phase-commit][at-random]") {
  using namespace two_phase_commit_sim;
  play::fiddle<TwoPhaseCommit>(
      *find_sim("two-phase-commit"), 100, 60, [](const TwoPhaseCommit& bank) {
        const std::string said = play::narrated(bank).prompt();
        const auto mentions = [&](const std::string& words) {
          return said.find(words) != std::string::npos;
        };
        const std::string line = play::narrated(bank).status_line().text();
        CAPTURE(line);
        CHECK(std::ranges::count_if(line, [](char byte) { return (byte & 0xC0) != 0x80; }) <= 140);
        if (const int missing = bank.money().missing; missing != 0)
          CHECK(mentions(TwoPhaseCommit::dollars(std::abs(missing))));
        if (!bank.shards_in(CommitNode::Phase::aborted_alone).empty() &&
            bank.shards_in(CommitNode::Phase::blocked).empty() && bank.up(coordinator))
          CHECK((mentions("abort") || mentions("atomic")));
        if (!bank.up(coordinator))
          CHECK((mentions("coordinator is down") || mentions("Restart the coordinator")));
        const auto& marks = bank.record().marks();
        if (marks.empty() || !marks.back().command) return;
        if (marks.back().kind == MarkKind::heal) CHECK(mentions("back up"));
        if (marks.back().kind == MarkKind::cut) CHECK((mentions("down") || mentions("Restart")));
      });
}

TEST_CASE("Two-phase commit: pending money stays on screen beside missing money",
          "[two-phase-commit]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"two-phase-commit", "?story=0", size};
    figure.use("abort-alone=true,deliver-1,deliver-2,deliver-3");
    figure.settle();
    figure.use("deliver-1");
    figure.settle();
    // A shard that is down can't time out, so its deposit stays pending.
    figure.use("node-2=false,time-out");
    figure.settle();
    CHECK(figure.shows(fill(key::total, {{"sum", "$900"}})));
    CHECK(figure.shows(fill(key::money_missing, {{"amount", "$50"}})));
    // One is on each payee's plate, and the third is beside the total.
    const auto is_deposit = [](const std::string& label) { return label.starts_with("+$50"); };
    CHECK(std::ranges::count_if(figure.labels(), is_deposit) == 3);
    CHECK_THAT(figure.said(), HasSentence(key::commit_missed) &&
                                  HasSentence(key::total_short, {{"amount", "$50"}}));
  }
}

}  // namespace microsims::two_phase_commit_status
