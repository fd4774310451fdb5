#include "split_brain_scenario/model/model.hpp"

#include <algorithm>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../promises.hpp"
#include "played.hpp"
#include "random/distributions.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using namespace play;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;

namespace {

std::vector<NodeId> leaders(const SplitBrainScenario& sim) {
  return sim.cluster().leaders();
}

}  // namespace

TEST_CASE("There is a three-node cluster: Node 1 is the leader, Nodes 2 and 3 are replicas",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  REQUIRE(sim.cluster().size() == 3);
  CHECK(sim.cluster().role(0) == Role::leader);
  CHECK(sim.cluster().role(1) == Role::replica);
  CHECK(sim.cluster().role(2) == Role::replica);
  CHECK(sim.outcome().phase == Phase::healthy);
  CHECK_FALSE(sim.moving());
  CHECK_THAT(state(sim), ContainsSubstring(R"("phase":"healthy","timer":0,"leaders":["node-1"])"));
  CHECK_THAT(state(sim), ContainsSubstring(R"("id":"node-3","role":"replica","balance":600)"));
}

TEST_CASE("All nodes are connected until Partition Network cuts Node 1 off from Nodes 2 and 3",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  for (NodeId node : {1u, 2u}) CHECK(sim.cluster().connected(0, node));
  press(sim, "partition");
  CHECK(sim.outcome().phase == Phase::partitioned);
  for (NodeId node : {1u, 2u}) {
    CHECK_FALSE(sim.cluster().connected(0, node));
    CHECK_FALSE(sim.cluster().connected(node, 0));
  }
  CHECK(sim.cluster().connected(1, 2));
  CHECK_FALSE(enabled(sim, "partition"));
}

TEST_CASE("The timer counts the seconds without a heartbeat up", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK_FALSE(find_metric(sim.metrics(), "electedAfter").value);  // there was no cut yet
  sim.advance(5);
  press(sim, "partition");
  for (int tenths = 0; tenths < 100; ++tenths) {
    CHECK_THAT(sim.outcome().timer, WithinAbs(tenths / 10.0, 1e-5));
    sim.advance(0.1);
  }
}

TEST_CASE("After 10 seconds Node 2 is elected, and both Node 1 and Node 2 lead",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 9.99);
  CHECK(leaders(sim) == std::vector<NodeId>{0});
  sim.advance(0.01);
  CHECK(leaders(sim) == std::vector<NodeId>{0, 1});
  CHECK(sim.outcome().phase == Phase::elected);
  CHECK(sim.outcome().result.elected_after == 10);
  CHECK_THAT(state(sim),
             ContainsSubstring(R"("phase":"elected","timer":10,"leaders":["node-1","node-2"])"));
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(texts::elected_in_words, {{"node", "Node 2"}}));
  sim.advance(100);
  CHECK(leaders(sim) == std::vector<NodeId>{0, 1});
  CHECK(sim.outcome().timer == 10);
}

TEST_CASE("Write A of $500 arrives at Node 1 and Write B of $750 at Node 2, and each logs its own",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 11.4);
  CHECK(sim.cluster().writes().empty());
  sim.advance(0.8);
  const auto flying = sim.cluster().in_flight();
  int streams = 0;
  for (const auto& packet : flying) streams += packet.kind == LogClusterMessage::Kind::write;
  CHECK(streams == 2);
  REQUIRE(sim.cluster().writes().size() == 2);
  CHECK((sim.cluster().writes()[0].at == 0 && sim.cluster().writes()[0].value == 500));
  CHECK((sim.cluster().writes()[1].at == 1 && sim.cluster().writes()[1].value == 750));
  sim.advance(7.8);
  REQUIRE(sim.cluster().log(0).size() == 1);
  REQUIRE(sim.cluster().log(1).size() == 1);
  CHECK(sim.cluster().value(0) == 500);
  CHECK(sim.cluster().value(1) == 750);
  CHECK_THAT(state(sim), ContainsSubstring(R"("log":[")" + log_line(texts::write_a, 500) + "\"]"));
  CHECK_THAT(state(sim), ContainsSubstring(R"("log":[")" + log_line(texts::write_b, 750) + "\"]"));
  CHECK(sim.outcome().writes[0].fate == Fate::confirmed);
  CHECK(sim.outcome().writes[1].fate == Fate::confirmed);
}

TEST_CASE("When the partition heals, the sync messages of Nodes 1 and 2 reveal the conflict",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK_FALSE(enabled(sim, "heal"));
  press_and_wait(sim, "partition", 20);
  REQUIRE(enabled(sim, "heal"));
  press(sim, "heal");
  CHECK_FALSE(enabled(sim, "heal"));
  CHECK_FALSE(sim.cluster().split());
  const auto flying = sim.cluster().in_flight();
  REQUIRE(flying.size() == 2);
  CHECK((flying[0].kind == LogClusterMessage::Kind::sync && flying[0].from == 0 &&
         flying[0].to == 1));
  CHECK((flying[1].kind == LogClusterMessage::Kind::sync && flying[1].from == 1 &&
         flying[1].to == 0));

  const Time first = std::min(flying[0].arrives_at, flying[1].arrives_at);
  sim.advance(simulation::to_seconds(first - sim.cluster().now()) - 0.01);
  CHECK_FALSE(sim.outcome().in_conflict());
  sim.advance(0.02);
  CHECK(sim.outcome().in_conflict());
  CHECK_THAT(state(sim), ContainsSubstring(R"("phase":"conflict")"));
  CHECK_THAT(state(sim), ContainsSubstring(R"("conflict":{"a":500,"b":750},"resolution":null)"));
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(texts::heard_conflict, {{"leader", "Node 1"},
                                                 {"first", money(500)},
                                                 {"node", "Node 2"},
                                                 {"second", money(750)}}) &&
                 HasSentence(texts::which_wins_in_words));
}

TEST_CASE("Which write wins is asked only in a conflict, and answered once",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  for (const char* id : {"resolve-lww", "resolve-manual"}) {
    CHECK_FALSE(enabled(sim, id));
    CHECK(sim.controls().press(id));
  }
  CHECK(enabled(sim, "manual-balance"));
  CHECK(sim.controls().find("manual-balance")->prompt().empty());
  press(sim, "partition");
  CHECK_FALSE(enabled(sim, "manual-balance"));
  press_and_wait(sim, "heal", 5);
  play_to_conflict(sim);
  for (const char* id : {"resolve-lww", "resolve-manual", "manual-balance"}) {
    CHECK(enabled(sim, id));
    CHECK(sim.controls().find(id)->prompt().view() == texts::which_wins.view());
  }
  CHECK_FALSE(enabled(sim, "partition"));
  press(sim, "resolve-lww");
  for (const char* id : {"resolve-lww", "resolve-manual", "manual-balance"}) {
    CHECK_FALSE(enabled(sim, id));
  }
}

TEST_CASE("Last-Write-Wins keeps the later write, and the logs of both nodes show it",
          "[split-brain-scenario]") {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    SplitBrainScenario sim{seed};
    play_to_conflict(sim);
    press(sim, "resolve-lww");
    CHECK(sim.outcome().phase == Phase::resolved);
    for (NodeId node : {0u, 1u}) {
      CHECK(sim.cluster().value(node) == 750);
      REQUIRE(sim.cluster().log(node).size() == 3);
      CHECK(full_entry(sim.outcome().nodes[node].log[0]) == log_line(texts::write_a, 500));
      CHECK(full_entry(sim.outcome().nodes[node].log[1]) == log_line(texts::write_b, 750));
      CHECK(full_entry(sim.outcome().nodes[node].log.back()) == log_line(texts::decision, 750));
    }
    CHECK((sim.outcome().writes[0].lost && !sim.outcome().writes[1].lost));
    CHECK_THAT(state(sim), ContainsSubstring(R"("conflict":null,"resolution":"last-write-wins")"));
    sim.advance(5);
    CHECK_FALSE(sim.moving());
    CHECK(sim.cluster().value(2) == 750);
    CHECK(leaders(sim).size() == 1);
  }
}

TEST_CASE("Manual Resolution lets the user pick the balance, and the logs of both nodes show it",
          "[split-brain-scenario]") {
  for (const auto& [balance, lost] : {std::pair{500, 1}, {625, 2}, {650, 0}, {750, 1}}) {
    SplitBrainScenario sim{1};
    play_to_conflict(sim);
    set(sim, "manual-balance", std::to_string(balance));
    press(sim, "resolve-manual");
    for (NodeId node : {0u, 1u}) {
      CHECK(sim.cluster().value(node) == balance);
      CHECK(full_entry(sim.outcome().nodes[node].log.back()) == log_line(texts::decision, balance));
    }
    CHECK_THAT(state(sim), ContainsSubstring(R"("resolution":"manual")"));
    CHECK(sim.outcome().result.lost == lost);
    CHECK_THAT(play::narrated(sim).describe(),
               HasSentence(texts::balance_remains,
                           {{"how", texts::manual_resolution}, {"balance", money(balance)}}));
  }
  SplitBrainScenario sim{1};
  CHECK(sim.controls().find("manual-balance")->range().min == 500);
  CHECK(sim.controls().find("manual-balance")->range().max == 750);
}

TEST_CASE("A partition that heals before the timeout changes nothing", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 9);
  press_and_wait(sim, "heal", 60);
  CHECK(sim.outcome().phase == Phase::healthy);
  CHECK(leaders(sim) == std::vector<NodeId>{0});
  CHECK(sim.outcome().timer == 0);
  CHECK(enabled(sim, "partition"));
}

TEST_CASE("A heal before the two writes leaves nothing to conflict, and says so",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 10.5);
  CHECK_THAT(play::narrated(sim).status_line().news, play::HasSentence(texts::two_lead));
  press_and_wait(sim, "heal", 60);
  CHECK(sim.outcome().writes.empty());
  CHECK(leaders(sim).size() == 1);
  CHECK_THAT(play::narrated(sim).status_line().news, play::HasSentence(texts::logs_agreed));
}

TEST_CASE("Whenever the partition heals, the run ends in a conflict or with the right balance",
          "[split-brain-scenario]") {
  for (const char* policy : {"timeout", "majority", "bully", "fencing"}) {
    for (int tenths = 98; tenths <= 180; ++tenths) {
      CAPTURE(policy, tenths);
      SplitBrainScenario sim{1};
      set(sim, "promotion", policy);
      press_and_wait(sim, "partition", tenths / 10.0);
      while (!enabled(sim, "heal") && sim.moving()) sim.advance(0.01);
      press_and_wait(sim, "heal", 120);
      CHECK_FALSE(sim.moving());
      CHECK(play::broken_promise(*find_sim("split-brain-scenario"), sim) == "");
      CHECK((sim.outcome().in_conflict() || (sim.outcome().is_over && sim.outcome().surplus == 0)));
    }
  }
}

TEST_CASE("A rejected write keeps its name when it is sent again", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 1);
  press_and_wait(sim, "write-b", 60);
  REQUIRE(sim.outcome().writes.front().fate == Fate::refused);
  CHECK(sim.outcome().nodes[1].log.at(0).name == texts::write_b.view());
  press_and_wait(sim, "write-b", 60);
  CHECK(sim.outcome().nodes[1].log.at(1).name == phrase({texts::write_b, 2}));
}

TEST_CASE("An early heal says at once that there was no second leader", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 4);
  press_and_wait(sim, "heal", 0.5);
  REQUIRE(sim.moving());
  CHECK_THAT(play::narrated(sim).status_line().news, play::HasSentence(texts::healed_in_time));
}

TEST_CASE("The timing depends only on the seed", "[split-brain-scenario]") {
  SplitBrainScenario first{3}, second{3}, other{4};
  for (SplitBrainScenario* sim : {&first, &second, &other}) play_to_conflict(*sim);
  const auto written = [](const SplitBrainScenario& sim) {
    return sim.cluster().log(0).front().written_at;
  };
  CHECK(written(first) == written(second));
  CHECK(written(first) != written(other));
}

TEST_CASE("With a majority rule, Bully or fencing the same split ends as their rules promise",
          "[split-brain-scenario]") {
  struct Expected {
    const char* rule;
    std::size_t leaders;
    NodeId elected;
    Fate a, b;
    bool conflict;
    HasSentence answers;
  };
  const HasSentence refused{texts::without_majority, {{"node", "Node 1"}, {"client", texts::ann}}};
  const HasSentence off{texts::was_off,
                        {{"nodes", "Node 1"}, {"count", 1}, {"write", transaction_of(0)}}};
  for (const Expected& expected :
       {Expected{"majority", 1, 1, Fate::refused, Fate::confirmed, false, refused},
        {"bully", 2, 2, Fate::confirmed, Fate::confirmed, true, HasSentence{texts::both_confirmed}},
        {"fencing", 1, 1, Fate::unanswered, Fate::confirmed, false, off}}) {
    SplitBrainScenario sim{1};
    set(sim, "promotion", expected.rule);
    press_and_wait(sim, "partition", 30);
    CHECK_FALSE(sim.moving());
    CHECK(leaders(sim).size() == expected.leaders);
    CHECK(sim.cluster().elected() == expected.elected);
    CHECK(sim.outcome().writes[0].fate == expected.a);
    CHECK(sim.outcome().writes[1].fate == expected.b);
    CHECK_THAT(play::narrated(sim).prompt(), expected.answers);
    press_and_wait(sim, "heal", 10);
    CHECK_FALSE(sim.moving());
    CHECK(sim.outcome().in_conflict() == expected.conflict);
    if (!expected.conflict) {
      CHECK(sim.outcome().phase == Phase::resolved);
      CHECK_THAT(play::narrated(sim).describe(),
                 HasSentence(texts::retried, {{"client", texts::ann}}));
      for (NodeId node = 0; node < 3; ++node) CHECK(sim.cluster().value(node) == 650);
    }
  }
}

TEST_CASE(
    "Whatever the split of five nodes, majority and fencing lose no write made after failover",
    "[split-brain-scenario]") {
  for (unsigned sides = 0; sides < 15; ++sides) {
    SplitBrainScenario sim{sides};
    set(sim, "nodes", "5");
    for (unsigned i = 0; i < 4; ++i) {
      const std::string id = "beside-" + std::to_string(i + 2);
      set(sim, id, (sides >> i & 1) != 0 ? "true" : "false");
    }
    for (const Promotion rule :
         {Promotion::timeout_only, Promotion::majority, Promotion::bully, Promotion::fencing}) {
      const PolicyResult outcome = sim.comparison()[static_cast<std::size_t>(rule)];
      const bool safe = rule == Promotion::majority || rule == Promotion::fencing;
      CHECK(outcome.leaders == (safe ? 1 : 2));
      CHECK(outcome.lost == (safe ? 0 : 1));
      // Only one side has a leader, so exactly one write is acknowledged.
      if (safe) CHECK((outcome.a == Fate::confirmed) != (outcome.b == Fate::confirmed));
    }
  }
}

TEST_CASE("The comparison matches running each policy by hand", "[split-brain-scenario]") {
  for (const char* rule : {"timeout", "majority", "bully", "fencing"}) {
    SplitBrainScenario compared{1}, played{2};
    set(played, "promotion", rule);
    press_and_wait(played, "partition", 60);
    press_and_wait(played, "heal", 60);
    if (played.outcome().in_conflict()) press(played, "resolve-lww");
    const Promotion promotion = played.settings().promotion;
    const PolicyResult a = compared.comparison()[static_cast<std::size_t>(promotion)];
    const PolicyResult b = played.outcome().result;
    CHECK(a.leaders == b.leaders);
    CHECK_THAT(a.elected_after, WithinAbs(b.elected_after, 0.5));
    CHECK((a.a == b.a && a.b == b.b && a.lost == b.lost));
  }
}

TEST_CASE("Nodes can change sides, which starts a new run", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK_FALSE(enabled(sim, "beside-4"));
  set(sim, "nodes", "5");
  CHECK(enabled(sim, "beside-4"));
  for (const char* id : {"beside-2", "beside-3", "beside-4", "beside-5"}) set(sim, id, "true");
  CHECK_FALSE(enabled(sim, "partition"));
  CHECK_THAT(play::narrated(sim).prompt(), HasSentence(texts::all_beside_node_1));
  set(sim, "beside-3", "false");
  press(sim, "partition");
  CHECK_FALSE(sim.cluster().connected(0, 2));
  CHECK(sim.cluster().connected(0, 1));
  set(sim, "beside-2", "false");
  CHECK_FALSE(sim.cluster().split());
}

TEST_CASE("Every participant has a lane, and every message a type", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK(play::lane_names(sim) ==
        std::vector<std::string>{texts::ann, texts::ben, "Node 1", "Node 2", "Node 3"});
  set(sim, "nodes", "5");
  CHECK(sim.lanes().size() == 7);
  press_and_wait(sim, "partition", 30);
  int writes = 0, appends = 0;
  for (const Message& message : sim.record().messages()) {
    CHECK(message.from != message.to);
    CHECK(message.kind < sim.message_kinds().size());
    CHECK_FALSE(message.is_in_flight());
    if (message.kind == 0) {
      // Each client writes to its own side.
      CHECK(message.to == (message.from == 0 ? lane_of_node(0) : lane_of_node(1)));
      ++writes;
    }
    appends += message.kind == 3;
  }
  CHECK(writes == 2);
  CHECK(appends > 2);
}

TEST_CASE("Message numbers and times continue in a second partition", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play_to_conflict(sim);
  press_and_wait(sim, "resolve-lww", 60);
  const auto first = sim.record().messages();
  const Milliseconds begun = sim.now();
  press_and_wait(sim, "partition", 60);
  const auto& all = sim.record().messages();
  REQUIRE(all.size() > first.size());
  CHECK(all[first.size()].number == first.back().number + 1);
  CHECK(all[first.size()].sent >= begun + 10s);
}

TEST_CASE("Starting over ends all messages in flight", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", 12.2);
  set(sim, "promotion", "majority");
  CHECK_FALSE(sim.moving());
  for (const Message& message : sim.record().messages()) CHECK_FALSE(message.is_in_flight());
}

TEST_CASE("The events are in order, and the metrics give the outcome", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play_to_conflict(sim);
  press_and_wait(sim, "resolve-lww", 60);
  CHECK(play::events(sim) == play::Ids{"timeout", "elected", "write-confirmed", "write-confirmed",
                                       "conflict", "stood-down", "write-lost", "settled"});
  CHECK(sim.record().marks()[1].at == 10s);
  CHECK(sim.record().marks()[1].words == fill(texts::was_elected, {{"node", "Node 2"}}));
  CHECK(sim.record().marks()[1].lane == lane_of_node(1));

  Json json;
  json.object([&] { write_metrics(json, sim.metrics()); });
  CHECK(json.text() ==
        phrase({R"({"timer":10,"leaders":2,"electedAfter":10,"a":")", texts::fate_confirmed,
                R"(","b":")", texts::fate_confirmed, R"(","lost":1,"balance1":")", money(750),
                R"(","balance2":")", money(750), R"(","balance3":")", money(750), R"("})"}));
  CHECK_THAT(state(sim), ContainsSubstring(R"({"rule":"timeout","leaders":2,"electedAfter":10,)"
                                           R"("a":"confirmed","b":"confirmed","lost":1})"));
}

TEST_CASE("A dropped vote leaves the cluster without a leader until the next election",
          "[split-brain-scenario]") {
  const auto session =
      play::open(played_split_brain, "?promotion=majority&seed=1&do=partition@0,drop=m3@11&at=19");
  const auto& model = play::model_of<SplitBrainScenario>(*session);
  CHECK(leaders(model).empty());
  CHECK(model.outcome().writes[0].fate == Fate::refused);
  CHECK(model.outcome().writes[1].fate == Fate::refused);
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(texts::both_failed));
  press(*session, "heal");
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(texts::soon_a_vote));
  REQUIRE_FALSE(session->advance(60));
  CHECK(leaders(model).size() == 1);
  CHECK_FALSE(model.moving());
  CHECK_THAT(play::narrated(model).describe(), HasSentence(texts::both_retried));
}

TEST_CASE("A dropped write gets no answer, and the prompt says so", "[split-brain-scenario]") {
  const auto session = play::open(played_split_brain, "?seed=1&do=partition@0,drop=m3@12&at=30");
  CHECK_THAT(play::narrated(*session).prompt(),
             HasSentence(texts::not_answered, {{"write", transaction_of(0)}}));
  press(*session, "heal");
  REQUIRE_FALSE(session->advance(30));
  CHECK_THAT(play::narrated(*session).describe(),
             HasSentence(texts::retried, {{"client", texts::ann}}));
  CHECK(session->model().record().find(3)->fate == Delivery::dropped);
}

TEST_CASE("While a write is late, the partition cannot heal", "[split-brain-scenario]") {
  const auto session =
      play::open(played_split_brain, "?seed=1&do=partition@0,delay=m3@12,delay=m3@13&at=13");
  const auto& model = play::model_of<SplitBrainScenario>(*session);
  REQUIRE_FALSE(session->advance(2));
  CHECK(model.outcome().writes[0].fate == Fate::under_way);
  CHECK(model.controls().find("heal")->reason() == texts::wait_for_answers.view());
  REQUIRE_FALSE(session->advance(30));
  CHECK(model.outcome().writes[0].fate == Fate::confirmed);
  CHECK(enabled(model, "heal"));
}

TEST_CASE("A duplicate is a message of its own and changes nothing", "[split-brain-scenario]") {
  const auto once = play::open(played_split_brain, "?seed=1&do=partition@0&at=30");
  const auto twice = play::open(played_split_brain, "?seed=1&do=partition@0,duplicate=m3@12&at=30");
  CHECK(state(once->model()) == state(twice->model()));
  const auto& messages = twice->model().record().messages();
  int copies = 0;
  for (const Message& message : messages) copies += message.copy_of == 3;
  CHECK(copies == 1);
}

TEST_CASE("An answer to a client cannot be dropped, and says why", "[split-brain-scenario]") {
  const auto session = play::open(played_split_brain, "?seed=1&do=partition@0&at=12.6");
  CHECK(why_fault_not_allowed(session->model(), 5, Fault::drop) == texts::asks_again.view());
  CHECK_FALSE(why_fault_not_allowed(session->model(), 5, Fault::delay));
}

TEST_CASE("An episode ends and its hints stay true under any message faults",
          "[split-brain-scenario]") {
  distributed::Generator rng{7};
  const auto below = [&](std::size_t bound) {
    return distributed::uniform_below(rng, static_cast<std::uint32_t>(bound));
  };
  int disturbed = 0, conflicts = 0;
  for (int run = 0; run < 2000; ++run) {
    SplitBrainScenario sim{static_cast<std::uint64_t>(run)};
    set(sim, "promotion", texts::promotions[run % 4].id);
    if (run % 8 > 3) set(sim, "nodes", "5");
    if (run % 3 == 0) set(sim, "beside-3", "true");
    INFO("run " << run);
    // Drop, delay or duplicate up to this many messages.
    int faults = 12;
    const auto play = [&](auto until) {
      for (int second = 0; second < 200 && !until(); ++second) {
        sim.advance(0.7);
        REQUIRE(play::broken_promise(*find_sim("split-brain-scenario"), sim) == "");
        std::vector<Message> flying;
        for (const Message& message : sim.record().messages()) {
          if (message.is_in_flight()) flying.push_back(message);
        }
        if (flying.empty() || faults == 0) continue;
        const Message message = flying[below(flying.size())];
        const auto fault = static_cast<Fault>(below(3));
        if (sim.why_fault_not_allowed(message, fault)) continue;
        sim.inject_fault(message, fault);
        --faults, ++disturbed;
      }
      REQUIRE(until());
    };
    press(sim, "partition");
    play([&] { return !sim.outcome().awaits_writes && enabled(sim, "heal"); });
    press(sim, "heal");
    REQUIRE(play::broken_promise(*find_sim("split-brain-scenario"), sim) == "");
    play([&] { return !sim.moving(); });
    if (sim.outcome().in_conflict()) {
      ++conflicts;
      const int balance = 500 + 50 * static_cast<int>(below(6));
      set(sim, "manual-balance", std::to_string(balance));
      press(sim, run % 2 == 0 ? "resolve-lww" : "resolve-manual");
      REQUIRE(play::broken_promise(*find_sim("split-brain-scenario"), sim) == "");
      play([&] { return !sim.moving(); });
    }
    CHECK(sim.outcome().is_over);
    CHECK(leaders(sim).size() == 1);
    for (NodeId node = 0; node < sim.settings().nodes(); ++node) {
      CHECK(sim.cluster().log(node) == sim.cluster().log(0));
    }
    // Raft's guarantee holds under any message faults.
    const Promotion rule = sim.settings().promotion;
    if (rule == Promotion::majority) CHECK(sim.outcome().result.lost == 0);
    CHECK(enabled(sim, "partition"));
  }
  CHECK(disturbed > 10000);
  CHECK(conflicts > 500);
}

TEST_CASE("busy_for() is the time until the next event", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK(sim.busy_for() == 0ms);
  press(sim, "partition");
  CHECK(sim.busy_for() == 10s);
  int steps = 0;
  for (Milliseconds busy = sim.busy_for(); busy > 0ms; busy = sim.busy_for()) {
    REQUIRE(sim.run(busy) == busy);
    ++steps;
  }
  CHECK(steps < 40);
  CHECK(sim.now() > 14s);
}

TEST_CASE("A partition that comes while the last one is healing can be healed at once",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press_and_wait(sim, "partition", long_enough);
  press(sim, "heal");
  press(sim, "partition");
  CHECK(sim.controls().find("heal")->is_enabled());
}
