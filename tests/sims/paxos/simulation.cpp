// The Simulation view, played by hand.

#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../messages_tab.hpp"
#include "../sanitized.hpp"
#include "paxos/model/model.hpp"

using namespace microsims;

TEST_CASE("Paxos: the three things to try work in order", "[paxos]") {
  play::Figure figure{"paxos"};
  figure.use("acceptor-2=false,acceptor-3=false,propose-a");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_stalled));
  figure.use("acceptor-2=true,propose-a");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_chosen));

  figure.use("propose-b");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_adopted));
  figure.change("adopt=false");
  CHECK(figure.shows(paxos_texts::sold_twice));

  figure.change("adopt=true");
  CHECK_FALSE(figure.shows(paxos_texts::sold_twice));
  figure.use("duel");
  figure.wait(2);
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_duel));
  figure.wait(10);
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_livelock));
  figure.change("backoff=true");
  figure.settle();
  CHECK(play::figure(figure.session().model(), "valuesChosen") == 1);
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_backed_off));
}

TEST_CASE("Paxos: the status line follows an erased disk and a new ballot", "[paxos]") {
  play::Figure figure{"paxos"};
  for (const char* moves : {"deliver-a1,deliver-a2", "deliver-b2", "deliver-a2", "prepare-a"}) {
    figure.use(moves);
    figure.settle();
  }
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_waiting));
  figure.use("propose-a");
  figure.settle();
  figure.use("erase-1,erase-2");
  CHECK_THAT(figure.said(), play::HasSentence(paxos_texts::news_erased));
}

TEST_CASE("Paxos: Messages shows every ballot and value, even on a phone", "[paxos]") {
  const auto session = play::open(*find_sim("paxos"), "?do=propose-a@0,propose-b@5&at=10");
  for (const ImVec2 size : {ImVec2{688, 300}, ImVec2{358, 300}}) {
    for (const RankedMessage& each : message_window(*session, size.x).messages) {
      const std::string label = session->model().arrow_label(*each.message);
      INFO(label << " at " << size.x);
      CHECK(play::messages_show(*session, label, size));
    }
  }
}

TEST_CASE("Paxos: a ticket stands for two Accepted replies in one ballot", "[paxos][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 4); ++seed) {
    play::Figure figure{"paxos"};
    std::erase(figure.controls, "duel");
    figure.check = [&] {
      const auto& model = play::model_of<paxos_sim::Paxos>(figure.session());
      std::map<distributed::paxos::Ballot, std::set<int>> voters;
      std::set<distributed::paxos::Value> chosen;
      for (const Message& message : model.record().messages()) {
        const auto* reply = model.contents_of(message);
        if (!reply) return;  // a long duel has pushed it out
        if (reply->kind != distributed::paxos::Message::Kind::accepted) continue;
        voters[reply->ballot].insert(message.from);
        if (voters[reply->ballot].size() >= 2) chosen.insert(reply->proposal.value);
      }
      const auto tickets = std::ranges::count_if(figure.labels(), [](const std::string& label) {
        return play::HasSentence(paxos_texts::chosen_by_short).match(label);
      });
      REQUIRE(tickets == std::ssize(chosen));
      REQUIRE(figure.shows(paxos_texts::sold_twice) == (chosen.size() == 2));
      if (play::HasSentence(paxos_texts::news_chosen).match(figure.said()))
        REQUIRE(chosen.size() == 1);
    };
    figure.play_at_random(seed, 25);
  }
}
