// The Simulation view, played by hand.

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../messages_tab.hpp"
#include "../sanitized.hpp"
#include "two_phase_commit/model.hpp"

using namespace microsims;

TEST_CASE("Two-phase commit: the three things to try work in order", "[two-phase-commit]") {
  namespace key = two_phase_commit_texts;
  play::Figure figure{"two-phase-commit"};
  figure.use("begin");
  figure.settle();
  figure.change("refuse=true");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(key::one_is_enough));

  figure.change("refuse=false");
  figure.use("begin");
  while (figure.session().model().moving() && figure.session().model().moment().empty())
    figure.wait(0.1);
  figure.use("coordinator=false");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(key::do_not_ask));

  figure.change("abort-alone=true");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(key::half_done));
  figure.change("ask-peers=true");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(key::asking_paid));
}

TEST_CASE("Two-phase commit: each pause that the status line announces is a new one",
          "[two-phase-commit]") {
  two_phase_commit_sim::TwoPhaseCommit bank{1};
  std::set<std::string_view> pauses;
  play::press_and_wait(bank, "begin", play::long_enough);
  while (play::narrated(bank).status_line().words ==
         two_phase_commit_texts::advise_transfer.view()) {
    play::press_and_wait(bank, "begin", 2.5);
    REQUIRE_FALSE(bank.moment().empty());
    CHECK(play::narrated(bank).status_line().words == two_phase_commit_texts::advise_crash.view());
    REQUIRE(pauses.insert(bank.moment()).second);
    bank.advance(play::long_enough);
  }
  CHECK(pauses.size() > 1);
}

TEST_CASE("Two-phase commit: the second transfer pauses again after Reset", "[two-phase-commit]") {
  const auto session = play::open(*find_sim("two-phase-commit"), "");
  session->navigator().show_simulation();
  for (int run = 0; run < 2; ++run) {
    for (const int transfer : {1, 2}) {
      play::press(*session, "begin");
      for (int frame = 0; frame < 600; ++frame) session->tick(0.1);
      CHECK(session->playback().paused() == (transfer == 2));
    }
    play::perform(*session, "clear-run");
  }
}

TEST_CASE("Two-phase commit: Messages names each move at one instant", "[two-phase-commit]") {
  play::Figure figure{"two-phase-commit"};
  figure.use("begin");
  figure.settle();
  figure.use("node-1=false,coordinator=false,node-1=true");
  const std::vector<std::string> names = play::lane_names(figure.session().model());
  CHECK(play::messages_show(figure.session(),
                            fill(stage_texts::click_to_stop, {{"node", names[0]}})));
  CHECK(play::messages_show(figure.session(),
                            fill(stage_texts::click_to_stop, {{"node", names[1]}})));
  CHECK(play::messages_show(figure.session(),
                            fill(stage_texts::click_to_start, {{"node", names[1]}})));
}

TEST_CASE("Two-phase commit: the balances and votes on screen match the shards' replies",
          "[two-phase-commit][at-random]") {
  namespace key = two_phase_commit_texts;
  using Bank = two_phase_commit_sim::TwoPhaseCommit;
  using Sent = two_phase_commit_sim::CommitMessage::Kind;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 12); ++seed) {
    play::Figure figure{"two-phase-commit"};
    const auto says = [&](Text text) { return play::HasSentence(text).match(figure.said()); };
    figure.check = [&] {
      int balances[] = {0, 800, 100, 100};
      std::set<int> voted;
      std::set<int> told;
      std::set<int> committed;
      for (const Message& message : figure.session().model().record().messages()) {
        const auto kind = static_cast<Sent>(message.kind);
        if (kind == Sent::prepare) {
          for (std::set<int>* shards : {&voted, &told, &committed}) shards->erase(message.to);
        }
        if (kind == Sent::yes) voted.insert(message.from);
        if (kind == Sent::commit) told.insert(message.to);
        if (kind == Sent::ack && told.contains(message.from) &&
            committed.insert(message.from).second)
          balances[message.from] += message.from == 1 ? -100 : 50;
      }
      for (const int shard : {1, 2, 3}) REQUIRE(figure.shows(Bank::dollars(balances[shard])));
      const int sum = balances[1] + balances[2] + balances[3];
      REQUIRE(figure.shows(fill(key::total, {{"sum", Bank::dollars(sum)}})));
      if (figure.shows(fill(key::tally, {{"votes", 3}, {"count", 3}}))) REQUIRE(voted.size() == 3);
      if (says(key::all_together) || says(key::waiting_paid)) REQUIRE(committed.size() == 3);
      if (says(key::one_is_enough) || says(key::yes_was_missing)) REQUIRE(committed.empty());
      if (says(key::half_done)) REQUIRE(committed.contains(1));
    };
    figure.play_at_random(seed, 30);
  }
}
