// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../task_walk.hpp"
#include "leader_election/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

using namespace microsims;
namespace texts = leader_election_texts;

TEST_CASE("Each election task describes what the learner did", "[leader-election][story]") {
  play::check_outcomes("leader-election", {{"crash", "node-1=false ...", texts::crash_follower},
                                           {"crash", "node-1=false node-2=false node-3=false ...",
                                            texts::crash_too_many},
                                           {"crash", "node-2=false ...", texts::crash_result},
                                           {"depose", "cut-1-3=true ...", texts::depose_followers},
                                           {"depose", "cut-2-5=true ...", texts::depose_result}});
}

TEST_CASE("Each task about logs describes what the learner did", "[leader-election][story]") {
  play::check_outcomes(
      "leader-election",
      {{"commit", "append", texts::commit_alone, {texts::nothing_yet}},
       {"commit", "append copy-3", texts::commit_result},
       {"stale", "elect-3", texts::stale_result, {texts::voted_no, texts::lost_election}},
       {"repair", "append", texts::repair_conflict},
       {"repair", "append copy-1", texts::repair_result},
       {"longest", "append append elect-2 append elect-1", texts::longest_won},
       {"longest", "append copy-2 elect-3", texts::longest_shorter},
       {"erase", "term-rule=false copy-2 elect-3", texts::erase_refused},
       // The winning moves, but with the rule on.
       {"erase", "elect-3 append elect-1 copy-2 elect-3 copy-2", texts::erase_uncommitted}});
}

TEST_CASE("The answers about logs are what the cluster does", "[leader-election][story]") {
  Session session{*find_sim("leader-election"), 1};
  const auto logs = [&] { return play::model_of<LeaderElection>(session).by_hand(); };
  play::open_task(session, "stale");
  play::moves(session, "elect-3");
  CHECK(logs()->election->votes == std::array{false, false, true});
  CHECK(play::correct_answer("leader-election", "stale") == texts::stale_answer_1);

  play::open_task(session, "repair");
  play::moves(session, "append copy-1");
  CHECK(logs()->overwritten == raft_turns::Log{{1, 2}, {1, 3}});
  CHECK(play::correct_answer("leader-election", "repair") == texts::repair_answer_2);
}

TEST_CASE("Four simultaneous candidates split the vote, and a later term has a winner",
          "[leader-election][story]") {
  CHECK(play::correct_answer("leader-election", "tie") == texts::tie_answer_3);
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    INFO("seed " << seed);
    Session session{*find_sim("leader-election"), seed};
    play::open_task(session, "tie");
    play::watch(session);
    const auto& model = play::model_of<LeaderElection>(session);
    bool has_tie = false;
    for (const TermVotes& votes : model.history().terms()) {
      NodeId candidates = 0;
      for (NodeId node = 0; node < votes.choices.size(); ++node)
        candidates += votes.choices[node] == node;
      has_tie |= candidates == 4 && !votes.winner;
    }
    CHECK(has_tie);
    CHECK(model.nodes().leader());
    for (const ImVec2 size : play::scene_sizes)
      CHECK(play::scene_shows(session, texts::outcome_split, size));
  }
}

TEST_CASE("With three nodes running, one cut link doesn't prevent an election",
          "[leader-election][story]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    LeaderElection model{seed};
    for (const char* node : {"node-4", "node-5"}) REQUIRE_FALSE(model.controls().set(node, false));
    REQUIRE_FALSE(model.controls().set("cut-link", true));
    model.advance(100);
    CHECK(model.is_electable());
    CHECK((model.nodes().leader() || !model.nodes().elections().empty()));
  }
}
