// The sim in words.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../listener.hpp"
#include "played.hpp"

using namespace microsims;
using Catch::Matchers::ContainsSubstring;
using play::press;
using play::set;
using Gossip = GossipProtocolSpread;

TEST_CASE("The counter's words are in the description", "[gossip-protocol-spread]") {
  Gossip sim{1};
  start_by_hand(sim);
  CHECK_THAT(sim.describe(), ContainsSubstring("Round 0 — Nodes informed: 1 / 11."));
  while (sim.running()) {
    press(sim, "next-round");
    CHECK_THAT(sim.describe(),
               ContainsSubstring("Round " + std::to_string(sim.spread().round()) +
                                 " — Nodes informed: " + std::to_string(sim.spread().informed()) +
                                 " / 11."));
  }
}

TEST_CASE("The hint says what to do, and gives nothing away before it can be seen",
          "[gossip-protocol-spread]") {
  Gossip sim{1};
  CHECK(sim.prompt() ==
        "Node 4 has failed. The first node that calls it will notice, and spread the news. Press "
        "Start Gossip.");
  start_by_hand(sim);
  CHECK_THAT(sim.prompt(), ContainsSubstring("calls Node 4 and waits for an answer."));
  sim.advance(2);
  CHECK_THAT(sim.prompt(), ContainsSubstring(" got no answer. Whoever knows tells"));
  press(sim, "next-round");
  while (!sim.spread().complete()) {
    CHECK(sim.prompt() == "Whoever knows tells 2 others, picked at random. Press Next Round.");
    press(sim, "next-round");
  }
  CHECK_THAT(sim.prompt(), !ContainsSubstring("know."));
  sim.advance(2);
  CHECK_THAT(sim.prompt(), ContainsSubstring("All 11 know."));
}

TEST_CASE("After a run the hints lead to another fanout, then to many nodes",
          "[gossip-protocol-spread]") {
  Gossip sim{1};
  std::vector<std::string> news;
  for (Hint hint = sim.hint(); !hint.control.empty(); hint = sim.hint()) {
    CHECK(hint.text().size() <= 110);
    play::follow(sim, hint);
    sim.advance(60);
    if (hint.control == "start") news.push_back(sim.hint().news);
  }
  REQUIRE(news.size() == 3);
  CHECK_THAT(news[0], ContainsSubstring("after round 6."));
  CHECK_THAT(news[0], ContainsSubstring("All 11 knew by round 5."));
  CHECK(news[1].starts_with("This time "));
  CHECK_THAT(news[1], ContainsSubstring("by round 5 with fanout 2."));
  CHECK(news[2].starts_with("All 1199 nodes knew by "));
  // Two runs that differ in more are not compared.
  set(sim, "nodes", "12");
  press(sim, "start");
  sim.advance(60);
  set(sim, "loss", "50");
  set(sim, "fanout", "2");
  press(sim, "start");
  sim.advance(60);
  CHECK(sim.hint().news.starts_with("All 11 knew by "));
}

TEST_CASE("Neither the bet nor time to read holds up a round", "[gossip-protocol-spread]") {
  Session session{*find_sim("gossip-protocol-spread"), 1};
  REQUIRE(session.asked_bet());
  session.guess(3);
  press(session, "start");
  session.let_bets_wait();
  for (int frame = 0; frame < 184; ++frame) session.tick(0.05);
  const auto& sim = play::model_of<Gossip>(session);
  CHECK(sim.spread().round() == 6);  // after 9.2 s
  CHECK(sim.bet()->answer == 5);
}

TEST_CASE("The words tell what Experiments shows", "[gossip-protocol-spread]") {
  Gossip sim{1};
  press(sim, "run-many");
  sim.advance(5);
  CHECK_THAT(sim.explored(), ContainsSubstring("in 500 runs? Mean: 3."));
  CHECK_THAT(sim.explored(), ContainsSubstring("With Push-pull: "));
  CHECK_THAT(sim.explored(), ContainsSubstring("threshold of 8 for phi, Node 4 is suspected"));
  CHECK_THAT(sim.explored(), ContainsSubstring("of 1000 nodes without the news"));
}

TEST_CASE("How many nodes are expected to know has one decimal", "[gossip-protocol-spread]") {
  Gossip sim{1};
  start_by_hand(sim);
  for (int round = 0; round < 3; ++round) press(sim, "next-round");
  CHECK_THAT(facts_in_words(sim.facts()), ContainsSubstring("predicted 10.1\u00a0nodes"));
}

TEST_CASE("A screen reader hears once how many rounds it took", "[gossip-protocol-spread]") {
  const auto session = play::open(*find_sim("gossip-protocol-spread"), "?seed=1");
  play::Listener listener{*session};
  play::press(*session, "start");
  listener.wait(40);
  std::string heard;
  for (const std::string& words : listener.heard) append(heard, {words, "\n"});
  INFO(heard);
  REQUIRE(heard.find("All 11") != heard.npos);
  CHECK(heard.find("All 11") == heard.rfind("All 11"));
}
