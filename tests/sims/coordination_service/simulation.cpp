// The Simulation view, played by hand.

#include <catch2/catch_test_macros.hpp>
#include <map>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../messages_tab.hpp"
#include "../sanitized.hpp"
#include "coordination_service/model/model.hpp"

using namespace microsims;

TEST_CASE("Distributed Locks: the three things to try work in order", "[coordination-service]") {
  namespace key = coordination_service_texts;
  play::Figure figure{"coordination-service"};
  for (const char* chip : {"lock-a", "pause-a", "lock-b", "write-b", "resume-a"}) {
    figure.tap(chip);
    figure.settle();
  }
  CHECK_THAT(figure.said(), play::HasSentence(key::old_over_new));
  CHECK(play::messages_show(figure.session(), key::card_paused));

  figure.change("check-token=true");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(key::told_to_the_end));
  const auto& locks = play::model_of<CoordinationService>(figure.session());
  const auto token = locks.grants().front().token;
  CHECK(play::messages_show(figure.session(), fill(key::verdict_rejected, {{"token", token}})));
  figure.tap("write-a");
  figure.settle();
  CHECK(locks.invoice() == locks.dollars(170));
}

TEST_CASE("Distributed Locks: a duplicated write doesn't erase its own item",
          "[coordination-service]") {
  CoordinationService locks{1};
  play::press_and_wait(locks, "lock-a", play::long_enough);
  play::press(locks, "write-a");
  const Message write = locks.record().messages().back();
  locks.inject_fault(write, Fault::duplicate);
  locks.advance(play::long_enough);
  REQUIRE(locks.service().writes().size() == 1);
  CHECK(locks.lost_updates() == 0);
  CHECK(locks.write_outcome().head.empty());
}

TEST_CASE("Distributed Locks: the invoice on screen follows from the grants and writes",
          "[coordination-service][at-random]") {
  namespace key = coordination_service_texts;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 10); ++seed) {
    play::Figure figure{"coordination-service"};
    for (const char* verb : {"lock", "write", "pause", "resume"}) {
      for (const NodeId worker : {0u, 1u, 2u})
        figure.controls.push_back(CoordinationService::move_id(verb, worker));
    }
    figure.check = [&] {
      int total = 100;
      int owed = 100;
      std::map<int, int> read;  // by token
      for (const Mark& mark : figure.session().model().record().marks()) {
        if (mark.id == "granted") read[play::whole_numbers_in(mark.words).back()] = total;
        if (mark.id != "written" && mark.id != "overwritten") continue;
        const int price = CoordinationService::prices[mark.lane - 1];
        total = read.at(play::whole_numbers_in(mark.words).back()) + price;
        owed += price;
      }
      REQUIRE(std::ranges::count(figure.labels(), CoordinationService::dollars(total)) > 0);
      const auto says = [&](Text text) { return play::HasSentence(text).match(figure.said()); };
      if (figure.shows(key::verdict_lost) || says(key::old_over_new) || says(key::still_missing))
        REQUIRE(total < owed);
      if (says(key::all_written)) REQUIRE(owed >= 175);
    };
    figure.play_at_random(seed, 60);
  }
}
