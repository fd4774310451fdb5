// Checks each task of the Split-Brain Scenario's story against the model and the scene.

#include <bit>

#include "../puzzle_search.hpp"
#include "../task_walk.hpp"
#include "played.hpp"
#include "stage/story/task_words.hpp"

using namespace microsims;
using namespace microsims::split_brain;

namespace {

// Each cuts off one of the three nodes.
constexpr const char* two_cuts[] = {"cut-1-2 cut-1-3 ...", "cut-1-2 cut-2-3 ...",
                                    "cut-1-3 cut-2-3 ..."};

const Sim& bank_sim() {
  return *find_sim("split-brain-scenario");
}

const SplitBrainScenario& bank_in(const Model& model) {
  return dynamic_cast<const SplitBrainScenario&>(model);
}

Text outcome_of(std::string_view task, std::string_view script) {
  Session session{bank_sim(), 1};
  play::open_task(session, task);
  return play::moves(session, script);
}

}  // namespace

TEST_CASE("Cutting off any node makes two leaders, and the result names the new one",
          "[split-brain-scenario][tasks]") {
  for (const auto& [script, leader] : {std::pair{"partition ...", "Node 2"},
                                       {"cut-1-2 cut-1-3 ...", "Node 2"},
                                       {"cut-1-3 cut-1-2 ...", "Node 2"},
                                       {"cut-1-3 +4000 cut-1-2 ...", "Node 3"},
                                       {"cut-1-2 cut-2-3 ...", "Node 2"},
                                       {"cut-1-3 cut-2-3 ...", "Node 3"}}) {
    Session session{bank_sim(), 1};
    play::open_task(session, "split");
    play::moves(session, script);
    CHECK(task_words(session.tasks()).sentence == fill(texts::split_result, {{"leader", leader}}));
    CHECK(bank_in(session.model()).cluster().leaders().size() == 2);
  }
}

TEST_CASE("In the first step, a replica times out 10 seconds after it loses Node 1",
          "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("split", "cut-2-3 ...").empty());
  CHECK(outcome_of("split", "cut-1-2 +9900").empty());
  CHECK(outcome_of("split", "cut-1-2 +10000") == texts::split_result_partial);
  CHECK(outcome_of("split", "cut-1-2 +6000 cut-1-3 +4000") == texts::split_result);
  CHECK(outcome_of("split", "cut-1-2 cut-1-3 +6000 heal-1-3 +4000") == texts::split_result_partial);
}

TEST_CASE("The first step reports a heal only after one", "[split-brain-scenario][tasks]") {
  Session session{bank_sim(), 1};
  play::open_task(session, "split");
  play::moves(session, "partition +5000");
  CHECK_THAT(task_words(session.tasks()).note, play::HasSentence(texts::no_longer_hears));
  play::moves(session, "heal ...");
  CHECK_THAT(task_words(session.tasks()).note, play::HasSentence(texts::healed_in_time));
}

TEST_CASE("A link that was healed can be cut again at once", "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("split", "cut-1-2 heal cut-1-2 cut-1-3 ...") == texts::split_result);
}

TEST_CASE("Healing one link stops the timer, and cutting it again restarts it",
          "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("split", "cut-1-2 +9000 heal-1-2 ...").empty());
  CHECK(outcome_of("split", "cut-1-2 +9000 heal-1-2 cut-1-2 +9900").empty());
  CHECK(outcome_of("split", "cut-1-2 +9000 heal-1-2 cut-1-2 +10000") ==
        texts::split_result_partial);
}

TEST_CASE("After an election, the nodes sync once the last link is healed",
          "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("resolve", "heal-1-2 ...") == texts::still_cut);
  CHECK(outcome_of("resolve", "heal-1-3 ... heal-1-2 ...") == texts::resolve_choose);
  CHECK(outcome_of("majority", "cut-1-2 cut-1-3 ... heal-1-2 ... cut-1-2 write-a write-b ...") ==
        texts::majority_result);
}

TEST_CASE("A client who writes before the takeover is asked to write again",
          "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("fence", "cut-1-2 cut-1-3 write-a ...") == texts::write_again);
  CHECK(outcome_of("fence", "cut-1-2 cut-1-3 write-a ... write-a ...") == texts::fence_result);
  CHECK(outcome_of("majority", "cut-1-2 cut-1-3 write-a write-b ...") == texts::write_again);
  CHECK(outcome_of("majority", "cut-1-2 cut-1-3 write-a write-b ... write-a write-b ...") ==
        texts::majority_result);
}

TEST_CASE("The first step sends no writes", "[split-brain-scenario][tasks]") {
  Session session{bank_sim(), 1};
  play::open_task(session, "split");
  CHECK(play::moves(session, "cut-1-2 cut-1-3 ...") == texts::split_result);
  CHECK(bank_in(session.model()).outcome().writes.empty());
}

TEST_CASE("The next two steps keep the learner's partition, and so do their links",
          "[split-brain-scenario][tasks]") {
  for (const char* cuts : two_cuts) {
    INFO(cuts);
    Session session{bank_sim(), 1};
    play::open_task(session, "split");
    play::moves(session, cuts);
    const std::vector<NodeId> side = bank_in(session.model()).outcome().nodes[0].reaches;
    for (const char* step : {"diverge", "resolve"}) {
      session.navigator().advance_story();
      REQUIRE(session.navigator().current_task() == step);
      CHECK(bank_in(session.model()).outcome().nodes[0].reaches == side);
      CHECK(play::open(bank_sim(), play::link_to(session))->navigator().current_task() == step);
      play::do_it_for_me(session);
    }
  }
}

TEST_CASE("A link from before the learner sent these writes still opens its step",
          "[split-brain-scenario][tasks]") {
  for (const auto& [link, result] :
       {std::pair{"?task=split&link-version=2&do=partition@0&at=20", texts::split_result},
        {"?task=majority&promotion=majority&link-version=2&do=partition@0&at=20",
         texts::majority_result},
        {"?task=fence&promotion=fencing&link-version=2&do=partition@0&at=20",
         texts::fence_result}}) {
    INFO(link);
    const auto session = play::open(bank_sim(), link);
    CHECK(session->tasks().status().key == result);
    CHECK(bank_in(session->model()).outcome().writes.size() == 2);
  }
}

TEST_CASE("No step or puzzle makes the learner wait more than three seconds",
          "[split-brain-scenario][tasks]") {
  // Each move follows as soon as it is allowed, and the last one ends the task.
  const std::vector<std::vector<const char*>> plays{
      {"split", "cut-1-2", "cut-1-3"},
      {"diverge", "write-a", "write-b"},
      {"resolve", "heal", "resolve-lww", "choose-again", "manual-balance=650", "resolve-manual"},
      {"majority", "cut-1-2", "cut-1-3", "write-a", "write-b"},
      {"majority", "cut-1-3", "cut-2-3", "write-b", "write-a"},
      {"fence", "cut-1-2", "cut-1-3", "write-a"},
      {"depose", "cut-1-2", "cut-1-3", "cut-1-4", "start-timeout"},
      {"triple", "cut-1-2", "cut-1-4", "cut-2-4", "start-timeout"},
      {"depose", "cut-1-2", "cut-1-3", "start-timeout"},
      {"triple", "cut-1-2", "cut-1-3", "cut-1-4", "start-timeout"},
      {"lose", "cut-1-2", "start-timeout"},
      {"rivals", "heal-2-4", "ask-2"}};
  for (const auto& moves : plays) {
    Session session{bank_sim(), 1};
    play::open_task(session, moves[0]);
    for (std::size_t next = 1; next <= moves.size(); ++next) {
      INFO(moves[0] << ", before move " << next);
      const auto is_ready = [&] {
        if (next == moves.size()) return session.tasks().status().is_final();
        const std::string move = moves[next];
        // A write is allowed at any time, but the steps are about those after the timeout.
        const auto outcome = bank_in(session.model()).outcome();
        if (move.starts_with("write-") && outcome.is_electing()) return false;
        return session.find(move.substr(0, move.find('=')))->is_enabled();
      };
      for (int frame = 0; frame < 150 && !is_ready(); ++frame) session.tick(0.02);
      REQUIRE(is_ready());
      if (next < moves.size()) play::moves(session, moves[next]);
    }
  }
}

TEST_CASE("The writes diverge in either order, but only with two leaders",
          "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("diverge", "write-b ...") == texts::diverge_one);
  CHECK(outcome_of("diverge", "write-b ... write-a ...") == texts::diverge_result);
  CHECK(outcome_of("diverge", "write-a write-b ...") == texts::diverge_result);
  CHECK(outcome_of("diverge", "write-a ... heal ...") == texts::diverge_no_rival);
}

TEST_CASE("Each way to resolve the conflict gets its own sentence",
          "[split-brain-scenario][tasks]") {
  CHECK(outcome_of("resolve", "heal ...") == texts::resolve_choose);
  CHECK(outcome_of("resolve", "heal ... resolve-lww") == texts::resolve_dropped);
  CHECK(outcome_of("resolve", "heal ... manual-balance=750 resolve-manual") ==
        texts::resolve_wrong);
  CHECK(outcome_of("resolve", "heal ... manual-balance=650 resolve-manual") ==
        texts::resolve_result);
}

TEST_CASE("Both predictions hold however the network is cut in two",
          "[split-brain-scenario][tasks]") {
  for (const char* cuts : two_cuts) {
    INFO(cuts);
    Session session{bank_sim(), 1};
    play::open_task(session, "majority");
    play::moves(session, cuts);
    CHECK(bank_in(session.model()).outcome().writes.empty());
    CHECK(play::moves(session, "write-a write-b ...") == texts::majority_result);
    const bool keeps_node_1 = bank_in(session.model()).outcome().nodes[0].reaches.size() == 2;
    CHECK(task_words(session.tasks()).sentence ==
          fill(texts::majority_result, {{"served", texts::people[keeps_node_1 ? 0 : 1]},
                                        {"refused", texts::people[keeps_node_1 ? 1 : 0]}}));
    CHECK(outcome_of("fence", phrase({cuts, " write-a +500"})).empty());
    CHECK(outcome_of("fence", phrase({cuts, " write-a ..."})) == texts::fence_result);
  }
  CHECK(outcome_of("majority", "promotion=timeout partition ...") == texts::needs_policy);
}

TEST_CASE("A leader is deposed exactly when it loses its majority",
          "[split-brain-scenario][puzzles]") {
  const play::Proof proof =
      play::search_puzzle(bank_sim(), "depose", [](const play::Ending& ending) {
        const SplitBrainScenario& bank = bank_in(ending.model);
        if (ending.is_won()) {
          CHECK(bank.outcome().nodes[0].reaches.size() == 2);
          CHECK(bank.cluster().leaders() == std::vector{*bank.cluster().elected()});
        } else if (bank.outcome().cuts.size() <= 3) {
          CHECK(bank.outcome().nodes[0].reaches.size() >= 3);
          CHECK(bank.cluster().leaders() == std::vector<NodeId>{0});
        }
      });
  // Three of Node 1's four links, in any order.
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions == 4 * 6);
}

TEST_CASE("Three leaders need a triangle of cuts", "[split-brain-scenario][puzzles]") {
  const play::Proof proof =
      play::search_puzzle(bank_sim(), "triple", [](const play::Ending& ending) {
        const SplitBrainScenario& bank = bank_in(ending.model);
        const std::vector<NodeId> leaders = bank.cluster().leaders();
        if (ending.status.key == texts::triple_too_few) CHECK(leaders.size() == 2);
        if (!ending.is_won()) return;
        REQUIRE(leaders.size() == 3);
        CHECK(bank.outcome().cuts.size() == 3);  // too few to divide five nodes
        for (std::size_t i = 0; i < 3; ++i)
          CHECK_FALSE(bank.cluster().connected(leaders[i], leaders[(i + 1) % 3]));
      });
  // Node 1 and any two of the other four, in any order.
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions == 6 * 6);
}

TEST_CASE("Cuts that can't solve a puzzle get a warning once all are spent, and lose when run",
          "[split-brain-scenario][puzzles]") {
  CHECK(outcome_of("depose", "cut-2-3").empty());
  CHECK(outcome_of("depose", "cut-2-3 cut-1-2 cut-1-3") == texts::depose_wasted);
  CHECK(outcome_of("depose", "cut-2-3 cut-1-2 start-timeout +10000").empty());
  CHECK(outcome_of("depose", "cut-2-3 cut-1-2 start-timeout ...") == texts::depose_survived);
  CHECK(outcome_of("triple", "cut-1-2 cut-3-4").empty());
  CHECK(outcome_of("triple", "cut-1-2 cut-3-4 cut-1-3") == texts::triple_wasted);
  CHECK(outcome_of("triple", "cut-1-2 cut-3-4 start-timeout +9000").empty());
  CHECK(outcome_of("triple", "cut-1-2 cut-1-3 start-timeout ...") == texts::triple_too_few);
  for (const char* puzzle : {"depose", "triple"})
    CHECK(outcome_of(puzzle, "cut-2-3 cut-2-4 cut-3-4") == texts::no_timeout);

  // The searches above rely on the goals, so also play every set of three cuts to its end without a goal.
  std::vector<std::string> links;
  for (NodeId b = 1; b < max_nodes; ++b) {
    for (NodeId a = 0; a < b; ++a) links.push_back(cut_id(a, b));
  }
  int deposed = 0, tripled = 0;
  for (unsigned cuts = 1; cuts < 1U << links.size(); ++cuts) {
    if (std::popcount(cuts) > 3) continue;
    for (const char* policy : {"majority", "timeout"}) {
      SplitBrainScenario bank{1};
      play::set(bank, "promotion", policy);
      play::set(bank, "nodes", "5");
      play::set(bank, "by-hand", "true");
      for (std::size_t link = 0; link < links.size(); ++link) {
        if (cuts >> link & 1) play::press(bank, links[link]);
      }
      if (bank.outcome().election == Election::held)
        play::press_and_wait(bank, "start-timeout", 60);
      deposed += bank.settings().promotion == Promotion::majority && bank.cluster().elected();
      tripled += bank.outcome().result.leaders > 2;
    }
  }
  CHECK(deposed == 4);
  CHECK(tripled == 6);
}

TEST_CASE("No node takes over until the power-off is done", "[split-brain-scenario][puzzles]") {
  Session session{bank_sim(), 1};
  play::open_task(session, "lose");
  play::moves(session, "cut-1-2 start-timeout +11900");
  const LogCluster& cluster = bank_in(session.model()).cluster();
  CHECK((cluster.fencing() && cluster.leaders() == std::vector<NodeId>{0}));
  play::moves(session, "+100");
  CHECK((!cluster.up(0) && cluster.leaders() == std::vector<NodeId>{1}));
}

TEST_CASE("A stroke can't cut a second link where only one is allowed",
          "[split-brain-scenario][puzzles]") {
  Session session{bank_sim(), 1};
  play::open_task(session, "lose");
  CHECK_FALSE(session.tasks().is_unaffordable("cut-1-3"));
  play::moves(session, "cut-1-2");
  CHECK(session.tasks().is_unaffordable("cut-1-3"));
}

TEST_CASE("Fencing keeps one leader and still loses an acknowledged write",
          "[split-brain-scenario][puzzles]") {
  const play::Proof proof = play::search_puzzle(bank_sim(), "lose", [](const play::Ending& ending) {
    if (!ending.is_won()) return;
    const SplitBrainScenario& bank = bank_in(ending.model);
    CHECK(bank.outcome().result.leaders == 1);
    CHECK((bank.outcome().writes[0].fate == Fate::confirmed && bank.outcome().writes[0].lost));
    for (const NodeId node : bank.outcome().all_nodes()) {
      CHECK(bank.cluster().value(node) == 600);
      CHECK(bank.outcome().nodes[node].has_rolled_back == (node != bank.cluster().elected()));
    }
  });
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions == 2);
  CHECK(outcome_of("lose", "write-a ...") == texts::lose_replicated);
  CHECK(outcome_of("lose", "cut-1-2 start-timeout ...") == texts::lose_too_late);
  CHECK(outcome_of("lose", "cut-1-2 write-a ... heal") == texts::lose_healed);
  CHECK(outcome_of("lose", "cut-2-3") == texts::lose_wasted);
}

TEST_CASE("Two majorities share a node, which refuses the old leader",
          "[split-brain-scenario][puzzles]") {
  const play::Proof proof =
      play::search_puzzle(bank_sim(), "rivals", [](const play::Ending& ending) {
        const Outcome& outcome = bank_in(ending.model).outcome();
        if (ending.status.key == texts::rivals_refused)
          CHECK(outcome.nodes[outcome.refusal.value().voter].leader == 0U);
        if (ending.status.key == texts::rivals_too_few) CHECK(outcome.nodes[1].reaches.size() < 3);
        if (!ending.is_won()) return;
        const NodeId voter = outcome.refusal.value().voter;
        CHECK(outcome.shared_nodes() == std::vector{voter});
        CHECK(outcome.leaders == std::vector<NodeId>{1});
        CHECK(ending.attempt.count("stood-down") == 1);
      });
  // Move Node 3 or Node 4 across, in either order, and then give Node 1 that one or Node 5.
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions == 2 * 2 * 2);
}

TEST_CASE("The rivals' picture gives the reason for each ending",
          "[split-brain-scenario][puzzles]") {
  const auto follows = [](const char* leader) {
    return fill(texts::follows_another, {{"leader", leader}});
  };
  const std::string two_votes = fill(texts::why_votes, {{"count", 2}, {"needed", 3}});
  const std::string minority = texts::why_cannot_commit;
  play::check_outcomes(
      "split-brain-scenario",
      {{"rivals", "ask-2 ...", texts::rivals_too_few, {two_votes}},
       {"rivals", "heal-2-4 ask-2 ...", texts::rivals_refused, {two_votes, follows("Node 1")}},
       {"rivals", "heal-2-4 cut-1-3 ask-2 ...", texts::rivals_refused, {follows("Node 1")}},
       {"rivals", "heal-2-4 cut-1-4 heal-2-3", texts::rivals_spent},
       {"rivals", "heal-2-4 cut-1-4 ask-2 ...", texts::rivals_elected, {minority}},
       {"rivals", "heal-2-4 cut-1-4 ask-2 ... heal-2-3 ...", texts::rivals_short, {minority}},
       {"rivals",
        "heal-2-4 cut-1-4 ask-2 ... heal-1-5 ...",
        texts::rivals_result,
        {follows("Node 2"), texts::why_stepped_down}}});
}

TEST_CASE("Beat the fence shows each copy of the write until the last is gone",
          "[split-brain-scenario][puzzles]") {
  const std::string copy = about_client(texts::has_copy, 0, {});
  const std::string takeover = "cut-1-2 write-a ... start-timeout ...";
  play::check_outcomes("split-brain-scenario",
                       {{"lose", "", {}, {texts::why_acknowledges_first, texts::has_no_copy}},
                        {"lose", takeover, texts::lose_now_heal, {copy}}});
  Session session{bank_sim(), 1};
  play::open_task(session, "lose");
  CHECK(play::moves(session, takeover + " heal ...") == texts::lose_result);
  CHECK(bank_in(session.model()).outcome().clients[0].holders.empty());
}
