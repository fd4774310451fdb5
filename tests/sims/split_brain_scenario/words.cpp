#include "played.hpp"
#include "split_brain_scenario/narrator/summary.hpp"
#include "split_brain_scenario/view/labels.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using play::HasSentence, play::press, play::press_and_wait;

TEST_CASE("The status line follows an episode, and names a useful control",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  const auto follow = [&](const char* control, Text news) {
    CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(news));
    REQUIRE(play::narrated(sim).status_line().control == control);
    press_and_wait(sim, control, 20);
  };
  follow("partition", texts::one_account);
  follow("heal", texts::both_confirmed);
  follow("resolve-lww", texts::ben_wrote_last);
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(texts::one_is_gone, {{"client", texts::ann}}));
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(texts::bank_is_out, {{"amount", money(100)}}));
}

TEST_CASE("The summary begins with the balance that Manual Resolution stored",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play_to_conflict(sim);
  play::set(sim, "manual-balance", "650");
  press(sim, "resolve-manual");
  const std::string remains =
      fill(texts::balance_remains, {{"how", texts::manual_resolution}, {"balance", money(650)}});
  CHECK(summarize(sim.outcome()).items.front() == remains);
  CHECK(sim.outcome().result.lost == 0);
}

TEST_CASE("The comparison is ready without a command, and follows the partition",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  const auto majority = static_cast<std::size_t>(Promotion::majority);
  CHECK(sim.comparison()[0].leaders == 2);
  CHECK(sim.comparison()[majority].a == Fate::refused);
  CHECK_THAT(
      play::narrated(sim).describe_experiments(),
      HasSentence(texts::rules_finding,
                  {{"rules", list_of({texts::promotion_majority, texts::promotion_fencing})}}));
  play::set(sim, "beside-2", "true");
  CHECK(sim.comparison()[majority].a == Fate::confirmed);
}

TEST_CASE("Looking at the comparison doesn't change the run", "[split-brain-scenario]") {
  SplitBrainScenario viewed{1}, unviewed{1};
  (void)viewed.comparison();
  CHECK(play::state(viewed) == play::state(unviewed));
  for (SplitBrainScenario* sim : {&viewed, &unviewed}) play_to_conflict(*sim);
  CHECK(play::state(viewed) == play::state(unviewed));
}

TEST_CASE("The status line describes the sync and then the resolution", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 20);
  press(sim, "heal");
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::leaders_sync));
  sim.advance(5);
  press(sim, "resolve-lww");
  REQUIRE(sim.moving());
  CHECK(sim.cluster().log(0) == sim.cluster().log(1));
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::one_is_gone));
}

TEST_CASE("The status line names every fenced node", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::set(sim, "nodes", "5");
  play::set(sim, "beside-3", "true");
  play::set(sim, "promotion", "fencing");
  press_and_wait(sim, "partition", 30);
  CHECK(play::narrated(sim).status_line().news ==
        fill(texts::fenced_majority, {{"leader", "Node 2"}, {"nodes", "Nodes 1, 3 and 5"}}));

  SplitBrainScenario minority{1};
  play::set(minority, "nodes", "5");
  play::set(minority, "promotion", "fencing");
  press_and_wait(minority, "partition", 30);
  CHECK(play::narrated(minority).status_line().news ==
        fill(texts::was_off,
             {{"nodes", "Nodes 1 and 5"}, {"count", 2}, {"write", transaction_of(0)}}));
}

TEST_CASE("The model says who was wronged, and whether the stored balance is correct",
          "[split-brain-scenario]") {
  const auto resolved = [](const char* answer, const char* balance) {
    auto sim = std::make_unique<SplitBrainScenario>(1);
    play_to_conflict(*sim);
    CHECK((!sim->outcome().clients[0].is_wronged && !sim->outcome().clients[1].is_wronged &&
           !sim->outcome().has_changed_history));
    play::set(*sim, "manual-balance", balance);
    press_and_wait(*sim, answer, 5);
    CHECK(sim->outcome().has_changed_history);
    return sim;
  };
  const auto newest = resolved("resolve-lww", "625"), merged = resolved("resolve-manual", "650");
  CHECK((newest->outcome().surplus == 100 && !newest->outcome().clients[0].is_wronged &&
         !newest->outcome().clients[1].is_wronged));
  const auto oldest = resolved("resolve-manual", "500");
  CHECK((oldest->outcome().surplus == -150 && !oldest->outcome().clients[0].is_wronged &&
         oldest->outcome().clients[1].is_wronged));
  CHECK(audit_of(newest->outcome()).words == fill(texts::should_be, {{"balance", money(650)}}));
  CHECK((!merged->outcome().clients[0].is_wronged && !merged->outcome().clients[1].is_wronged &&
         audit_of(merged->outcome()).tone == Tone::good));
  CHECK(audit_of(resolved("resolve-manual", "625")->outcome()).words == texts::is_wrong.view());
}

TEST_CASE("Both writes finish within 13 seconds of playback, and a second try is quicker",
          "[split-brain-scenario]") {
  const auto seconds_for_writes = [](Session& session) {
    const auto sim = [&]() -> auto& {
      return play::model_of<SplitBrainScenario>(session);
    };
    press(session, "partition");
    int frames = 0;
    for (; sim().outcome().awaits_writes && frames < 3000; ++frames) session.tick(0.02);
    CHECK(sim().controls().find("heal")->is_enabled());
    return 0.02 * frames;
  };
  for (const Named& policy : texts::promotions) {
    for (const std::uint32_t seed : {1u, 2u, 3u}) {
      INFO(policy.id << " with seed " << seed);
      Session session{*find_sim("split-brain-scenario"), seed};
      session.navigator().play_freely();
      REQUIRE_FALSE(session.set_text("promotion", policy.id));
      CHECK(seconds_for_writes(session) <= 13);
    }
  }
  Session session{*find_sim("split-brain-scenario"), 1};
  session.navigator().play_freely();
  CHECK(seconds_for_writes(session) > 10);
  for (const char* id : {"heal", "resolve-manual"}) {
    press(session, id);
    REQUIRE_FALSE(session.advance(30));
  }
  CHECK(seconds_for_writes(session) < 5);
  session.clear_run();
  CHECK(seconds_for_writes(session) < 5);
}

TEST_CASE("A listener hears both balances, the chosen amount and which write was lost",
          "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  const auto response_to = [&](const char* commands) {
    play::perform(*session, commands);
    REQUIRE_FALSE(session->advance(30));
    return play::narrated(*session).response().value_or("");
  };
  CHECK_THAT(response_to("partition"), HasSentence(texts::both_confirmed));
  CHECK_THAT(response_to("heal"),
             HasSentence(texts::heard_conflict, {{"first", "$500"}, {"second", "$750"}}));
  CHECK_THAT(play::narrated(*session).summary().items.front(),
             HasSentence(texts::which_wins_in_words));
  CHECK_THAT(response_to("resolve-lww"),
             HasSentence(texts::one_is_gone, {{"client", texts::ann}}) &&
                 HasSentence(texts::bank_is_out, {{"amount", "$100"}}));
  CHECK(response_to("choose-again,manual-balance=500").find("$500") != std::string::npos);
  CHECK_THAT(response_to("resolve-manual"),
             HasSentence(texts::one_is_gone, {{"client", texts::ben}}) &&
                 HasSentence(texts::account_is_short, {{"amount", "$150"}}));
}

TEST_CASE("If Ann's write is delayed, hers has the later timestamp", "[split-brain-scenario]") {
  const auto session =
      play::open(played_split_brain, "?seed=1&do=partition@0,delay=m3@12,heal@20&at=25");
  CHECK_THAT(play::narrated(*session).prompt(),
             HasSentence(texts::ben_wrote_last, {{"client", texts::ann}}));
  press(*session, "resolve-lww");
  CHECK(play::model_of<SplitBrainScenario>(*session).outcome().stored_balance == 500);
}
