#include "split_brain_scenario/model.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "played.hpp"

using namespace microsims;
using Catch::Matchers::ContainsSubstring;
using play::press;

TEST_CASE("The hints lead from two leaders to the rule that prevents them",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::follow_hints(sim, {{"partition", "it cuts off Node 1", 20},
                           {"heal", "Both clients were told “confirmed”", 5},
                           {"resolve-lww", "the account can have only one", 5},
                           {"promotion", "Client A was told “confirmed”, and its write is gone", 0},
                           {"partition", "how many will lead this time?", 20},
                           {"heal", "Node 1 has no majority and refused Write A", 10}});
  CHECK(sim.hint().control.empty());
  CHECK_THAT(sim.prompt(), ContainsSubstring("Only the side with most nodes"));
}

TEST_CASE("The conflict is an ending, for a page that offers no decision",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play_to_conflict(sim);
  CHECK(sim.hint().ending);
  CHECK(sim.hint().news.ends_with('.'));
}

TEST_CASE("The second conflict asks for the balance that has both writes in it",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play_to_conflict(sim);
  press(sim, "resolve-lww");
  sim.advance(5);
  play_to_conflict(sim);
  CHECK(sim.hint().control == "manual-balance");
  REQUIRE(sim.hint().value);
  REQUIRE_FALSE(sim.controls().set("manual-balance", *sim.hint().value));
  CHECK(sim.hint().control == "resolve-manual");
  press(sim, "resolve-manual");
  CHECK(sim.verdict() == "Manual Resolution: $650. Both writes are in it.");
  CHECK(sim.outcome().lost == 0);
}

TEST_CASE("The picture shows the rules from their comparison to the next cut",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK_FALSE(sim.shows_rules());
  press(sim, "compare-rules");
  CHECK(sim.shows_rules());
  play::set(sim, "promotion", "fencing");
  CHECK(sim.shows_rules());
  press(sim, "partition");
  CHECK_FALSE(sim.shows_rules());
  press(sim, "compare-rules");  // the story goes on
  CHECK_FALSE(sim.shows_rules());
}

TEST_CASE("What each rule led to in words", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK_THAT(sim.explored(),
             ContainsSubstring("each side may get a leader; here: not played yet."));
  press(sim, "compare-rules");
  CHECK_THAT(sim.explored(),
             ContainsSubstring("each side may get a leader; here: 2\u00a0leaders, new after "));
  CHECK_THAT(sim.explored(), ContainsSubstring("1\u00a0write lost."));
  CHECK_THAT(sim.explored(),
             ContainsSubstring("can lead and confirm writes; here: 1\u00a0leader, "));
}

TEST_CASE("After a decision nobody is said to catch up with what both leaders have",
          "[split-brain-scenario][hints]") {
  SplitBrainScenario sim{1};
  press(sim, "partition");
  sim.advance(20);
  press(sim, "heal");
  CHECK_THAT(sim.hint().news, ContainsSubstring("The two leaders compare their logs"));
  sim.advance(5);
  press(sim, "resolve-lww");
  REQUIRE(sim.moving());
  CHECK(sim.cluster().log(0) == sim.cluster().log(1));
  CHECK_THAT(sim.hint().news, ContainsSubstring("The decision goes to all nodes."));
}

TEST_CASE("A log tells its times by the clock of the run, however long somebody waits",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  const auto play = [&] {
    press(sim, "partition");
    sim.wait(20s);  // it has come to rest
    const double logged = sim.logged_at(sim.cluster().log(0).back().written_at);
    press(sim, "heal");
    sim.wait(20s);
    press(sim, "resolve-lww");
    CHECK(sim.logged_at(sim.cluster().log(0).front().written_at) == logged);
    CHECK(sim.logged_at(sim.cluster().log(0).back().written_at) == seconds_of(sim.now()));
    sim.wait(20s);
  };
  play();
  CHECK(sim.logged_at(0) == 0);
  play();
  CHECK(sim.logged_at(0) == 60);
}

TEST_CASE("A line of a log is told in as many words as there is room for",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  const LogClusterEntry a{1, 500, 0, 0, 1}, b{2, 750, 1, 0, 2}, decided{0, 640, 1, 0, 3};
  CHECK(sim.words_of(a) == "Write A: user balance = $500");
  CHECK(sim.words_of(b, Length::brief) == "Write B: $750");
  CHECK(sim.words_of(b, Length::least) == "B: $750");
  CHECK(sim.words_of(decided) == "Last-Write-Wins: user balance = $640");
  CHECK(sim.words_of(decided, Length::brief) == "Last write: $640");
  CHECK(sim.words_of(decided, Length::least) == "$640");
  play_to_conflict(sim);
  press(sim, "resolve-manual");
  CHECK(sim.words_of(decided) == "Manual Resolution: user balance = $640");
  CHECK(sim.words_of(decided, Length::brief) == "Manual: $640");
}

TEST_CASE("Fencing names all nodes that it has switched off, and is being played",
          "[split-brain-scenario][hints]") {
  SplitBrainScenario sim{1};
  play::set(sim, "nodes", "5");
  play::set(sim, "beside-3", "true");
  play::set(sim, "promotion", "fencing");
  CHECK_THAT(sim.explored(), ContainsSubstring("before a new one leads; here: not played yet."));
  press(sim, "partition");
  sim.advance(30);
  CHECK(sim.hint().news == "Nodes 1, 3 and 5 are off, and Write A got no answer.");
  CHECK_THAT(sim.explored(), ContainsSubstring("before a new one leads; here: being played now."));
  press(sim, "heal");
  sim.advance(30);
  CHECK_THAT(sim.explored(), !ContainsSubstring("being played now"));
}
