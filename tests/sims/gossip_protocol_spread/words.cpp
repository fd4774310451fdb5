// The status line and screen reader text.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../listener.hpp"
#include "played.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

TEST_CASE("The counter's words are in the description", "[gossip-protocol-spread]") {
  Gossip sim{1};
  const auto check_counter = [&](std::uint32_t round, std::uint32_t informed) {
    CHECK_THAT(
        play::narrated(sim).describe(),
        HasSentence(texts::counter, {{"round", round}, {"informed", informed}, {"live", 11}}));
  };
  start_by_hand(sim);
  check_counter(0, 0);
  sim.advance(2);
  check_counter(0, 1);
  for (std::uint32_t round = 1; round <= 5; ++round) {
    const std::uint32_t before = sim.outcome().spread.informed();
    press(sim, "next-round");
    check_counter(round, before);
    sim.advance(2);
    check_counter(round, sim.outcome().spread.informed());
  }
  // This round only turns the last nodes green.
  press_and_wait(sim, "next-round", 2);
  check_counter(5, 11);
}

TEST_CASE("The status line gives nothing away before it can be seen", "[gossip-protocol-spread]") {
  Gossip sim{1};
  CHECK(play::narrated(sim).status_line().news == fill(texts::nobody_knows, {{"down", 4}}));
  CHECK(play::narrated(sim).status_line().control == "start");
  start_by_hand(sim);
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::no_answer, {{"down", 4}}));
  sim.advance(2);
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::found_out));
  CHECK(play::narrated(sim).status_line().control == "next-round");
  press_and_wait(sim, "next-round", 2);
  CHECK(play::narrated(sim).status_line().news ==
        fill(texts::round_summary, {{"round", 1}, {"senders", 1}, {"count", 2}}));
  while (!sim.outcome().spread.complete()) press(sim, "next-round");
  CHECK(play::narrated(sim).status_line().news == fill(texts::tell, {{"count", 2}}));
  sim.advance(2);
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(texts::newest_tell, {{"live", 11}}));
}

TEST_CASE("The status line compares runs that differ only in their fanout",
          "[gossip-protocol-spread]") {
  Gossip sim{1};
  press_and_wait(sim, "start", 60);
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(texts::converged, {{"live", 11}, {"rounds", 5}}));
  set(sim, "fanout", "4");
  press_and_wait(sim, "start", 60);
  CHECK(sim.outcome().converged_in().value_or(5) < 5);
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(texts::fanouts_compared, {{"own", 4}, {"before", 2}, {"earlier", 5}}));
  set(sim, "loss", "50");
  set(sim, "fanout", "2");
  press_and_wait(sim, "start", 60);
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::converged, {{"live", 11}}));
}

TEST_CASE("Time to read the status line never delays a round", "[gossip-protocol-spread]") {
  Session session{played_gossip, 1};
  press(session, "start");
  for (int frame = 0; frame < 184; ++frame) session.tick(0.05);
  const auto& sim = play::model_of<Gossip>(session);
  CHECK(sim.outcome().spread.round() == 6);  // after 9.2 s
  CHECK(sim.outcome().converged_in() == 5u);
}

TEST_CASE("The experiments' results are available as text", "[gossip-protocol-spread]") {
  Gossip sim{1};
  press_and_wait(sim, "run-many", 5);
  const std::string mean = value_text(sim.costs(gossip_sim::Exchange::push).front());
  CHECK(mean.starts_with("3."));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::told_runs, {{"count", 500}}));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::told_cost, {{"exchange", texts::push}, {"rounds", mean}}));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::told_cost, {{"exchange", texts::push_pull}}));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::told_silence, {{"phi", 8}, {"down", 4}}));
}

TEST_CASE("The expected number of informed nodes has one decimal", "[gossip-protocol-spread]") {
  Gossip sim{1};
  start_by_hand(sim);
  for (int round = 0; round < 3; ++round) press(sim, "next-round");
  CHECK_THAT(metrics_as_sentences(sim.metrics()),
             HasSentence(stage_texts::fact_with_law, {{"law", "10.1\u00a0nodes"}}));
}

TEST_CASE("Outside the story, a screen reader hears the outcome once", "[gossip-protocol-spread]") {
  const auto session = play::open(played_gossip, "?seed=1");
  play::Listener listener{*session};
  play::press(*session, "start");
  listener.wait(40);
  std::string heard;
  for (const std::string& words : listener.heard) append(heard, {words, "\n"});
  INFO(heard);
  REQUIRE_THAT(Presenter{*session}.status_line().news,
               HasSentence(texts::converged, {{"live", 11}}));
  const std::string result = sentences_in(Presenter{*session}.status_line().news).front();
  REQUIRE(heard.find(result) != heard.npos);
  CHECK(heard.find(result) == heard.rfind(result));
  CHECK_THAT(heard, !HasSentence(texts::newest_tell));
}

TEST_CASE("A count of messages says when it leaves out replies", "[gossip-protocol-spread]") {
  for (const std::string exchange : {"push", "pull", "push-pull"}) {
    Gossip sim{1};
    set(sim, "exchange", exchange);
    press_and_wait(sim, "start", 60);
    CHECK(HasSentence(texts::replies_uncounted).match(play::narrated(sim).describe()) ==
          (exchange != "push"));
  }
}

TEST_CASE("A curve flattens after its last steep round, if it does at all",
          "[gossip-protocol-spread]") {
  CHECK(gossip_sim::flattens_after({1, 3, 6, 10, 11}) == 3U);
  CHECK(gossip_sim::flattens_after({1, 3, 9, 27, 78, 211, 483, 803, 961, 994, 999}) == 7U);
  CHECK_FALSE(gossip_sim::flattens_after({1, 5, 11}));
  CHECK_FALSE(gossip_sim::flattens_after({1, 3, 4, 5, 6, 7, 8, 9, 10, 11}));
}

TEST_CASE("A listener gets the curve's values and where it flattened", "[gossip-protocol-spread]") {
  const auto session = play::open(*find_sim("gossip-protocol-spread"), "");
  const auto response = [&] { return play::narrated(*session).response().value_or(""); };
  press(*session, "start");
  CHECK(response() ==
        fill(texts::group, {{"nodes", 12}, {"down", 4}}) + " " + fill(texts::tell, {{"count", 2}}));
  REQUIRE_FALSE(session->advance(60));
  const HasSentence curve{texts::curve_values_and_bend,
                          {{"values", "1, 3, 6, 10 and 11"}, {"round", 3}}};
  CHECK_THAT(response(), curve);
  CHECK_THAT(play::narrated(*session).describe(), curve);

  set(*session, "fanout", "4");
  CHECK_THAT(response(), HasSentence(texts::try_fanout, {{"now", 4}}));
  press(*session, "start");
  REQUIRE_FALSE(session->advance(60));
  // The round, fanout 2, fanout 4 and the theory.
  CHECK(play::narrated(*session).summary().table.rows ==
        std::vector<std::vector<std::string>>{{"0", "1", "1", "1"},
                                              {"1", "3", "5", "5"},
                                              {"2", "6", "11", "11"},
                                              {"3", "10", "11", "11"},
                                              {"4", "11", "11", "11"}});
}

TEST_CASE("Pull's traffic peaks in round 1, when all but the source ask",
          "[gossip-protocol-spread]") {
  Gossip sim{1};
  set(sim, "exchange", "pull");
  for (const int fanout : {1, 4}) {
    set(sim, "fanout", phrase({fanout}));
    press_and_wait(sim, "start", 60);
    CHECK_THAT(play::narrated(sim).describe(),
               HasSentence(texts::converged, {{"peak", 10 * fanout}}));
  }
}

TEST_CASE("A setting that doesn't fit the fixed links returns to gossip",
          "[gossip-protocol-spread]") {
  for (const char* change : {"fanout=3", "exchange=pull", "nodes=16", "loss=10", "down-node=2"}) {
    play::Figure figure{"gossip-protocol-spread", "?rumor=true", play::undrawn_figure};
    figure.use(phrase({"start,", change}));
    CHECK_FALSE(play::model_of<Gossip>(figure.session()).settings().is_flood);
    CHECK_FALSE(play::model_of<Gossip>(figure.session()).outcome().has_started);
  }
}

TEST_CASE("A broadcast counts only the messages that have arrived", "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.use("broadcast");
  CHECK_THAT(figure.said(), HasSentence(texts::broadcast_sent));
  CHECK(figure.shows(fill(texts::broadcast_counter, {{"informed", 1}, {"live", 11}})));
  figure.settle();
  CHECK_THAT(figure.said(), HasSentence(texts::broadcast_result, {{"reached", 11}}));
  CHECK(figure.shows(fill(texts::broadcast_counter, {{"informed", 11}, {"live", 11}})));
}
