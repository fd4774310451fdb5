// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include <map>

#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "leader_election/model/model.hpp"
#include "leader_election/story/prospects.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;
namespace texts = leader_election_texts;

TEST_CASE("Each election task describes what the learner did", "[leader-election][story]") {
  play::check_outcomes("leader-election", {{"crash", "node-1=false ...", texts::crash_follower},
                                           {"crash", "node-1=false node-2=false node-3=false ...",
                                            texts::crash_too_many},
                                           {"crash", "node-2=false ...", texts::crash_result},
                                           {"depose", "cut-1-3=true ...", texts::depose_followers},
                                           {"depose", "cut-2-5=true +100", texts::depose_missed},
                                           {"depose", "cut-2-5=true ...", texts::depose_result}});
}

TEST_CASE("The picture says why each node did what it did", "[leader-election][story]") {
  play::check_outcomes("leader-election",
                       {{"crash",
                         "staggered-crash +500",
                         texts::crash_waiting,
                         {texts::old_leader, texts::timer_running}},
                        {"crash",
                         "staggered-crash +3300",
                         texts::crash_voting,
                         {texts::timed_out_first, fill(texts::outcome_needs, {{"count", 2}})}},
                        {"crash",
                         "staggered-crash ...",
                         texts::crash_result,
                         {texts::timed_out_first, fill(texts::voted_for, {{"node", 3}})}}});
}

TEST_CASE("A leader steps down in its own term only if it has lost its majority",
          "[leader-election][story]") {
  for (const bool is_isolated : {true, false}) {
    LeaderElection model{1};
    REQUIRE(model.nodes().leader() == 1);
    const std::uint32_t term = model.nodes().raft().term(1);
    for (const char* link : {"cut-2-5", "cut-1-2", "cut-2-3", "cut-2-4"}) {
      REQUIRE_FALSE(model.controls().set(link, true));
      if (!is_isolated) break;
    }
    for (int tick = 0; tick < 600 && !model.last_step_down(); ++tick) model.advance(0.05);
    REQUIRE(model.last_step_down());
    CHECK(model.last_step_down()->saw_higher_term == !is_isolated);
    CHECK((model.last_step_down()->term == term) == is_isolated);
  }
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
       {"stale", "elect-2", texts::stale_won},
       {"longest", "append append append append copy-2 copy-2 copy-2", texts::longest_full},
       {"longest", "elect-2", texts::longest_hopeless},
       {"longest", "append append elect-2 elect-3", texts::longest_spent},
       {"erase", "term-rule=false copy-2 elect-3", texts::erase_refused},
       {"erase", "copy-2 elect-2", texts::erase_hopeless},
       {"erase", "elect-3 append copy-1", texts::erase_uncommitted},
       // The winning moves, but with the rule on.
       {"erase", "elect-3 append elect-1 copy-2 elect-3", texts::erase_protected, {texts::rule_on}},
       {"erase", "term-rule=false elect-3 append elect-1 elect-3", texts::erase_spent},
       {"erase",
        "term-rule=false elect-3 append elect-1 copy-2 elect-3 copy-2",
        texts::erase_result,
        {fill(texts::stamp_overwritten, {{"write", 1}}),
         fill(texts::won_without, {{"term", 4}, {"write", 1}})}}});
}

TEST_CASE("A full log in the story doesn't ask for a reset", "[leader-election][story]") {
  Session session{*find_sim("leader-election"), 1};
  play::open_task(session, "commit");
  play::moves(session, "append append append append");
  const auto error = session.press("append");
  REQUIRE(error);
  CHECK(error->reason.find(texts::no_room.view()) != std::string::npos);
}

TEST_CASE("A leader that was cut off isn't called healthy, and all its lost writes are counted",
          "[leader-election]") {
  for (const double wait : {5.0, 5.5, 6.0, 100.0}) {
    INFO("healed after " << wait);
    LeaderElection model{1};
    for (const char* link : {"cut-1-2", "cut-2-3", "cut-2-4", "cut-2-5"})
      REQUIRE_FALSE(model.controls().set(link, true));
    for (int write = 0; write < 2; ++write) play::press(model, "write");
    model.advance(wait);
    play::press_and_wait(model, "heal", 100);
    CHECK(model.episode().unseated == 0);
    if (wait == 100)
      CHECK(play::narrated(model).status_line().news ==
            joined(texts::all_healed, fill(texts::writes_are_gone, {{"count", 2}})));
  }
}

TEST_CASE("Writes to a cut-off leader don't hide the other nodes' entries", "[leader-election]") {
  const auto session = play::open(*find_sim("leader-election"),
                                  "?story=0&seed=1&do=two-sides@0,write@0,write@0,write@0&at=0.1");
  for (const ImVec2 size : play::scene_sizes)
    CHECK(play::scene_shows(*session, fill(texts::entry, {{"write", 1}}), size));
}

TEST_CASE("An old leader's follower still gets heartbeats, and all their new writes are doomed",
          "[leader-election]") {
  const auto session = play::open(*find_sim("leader-election"),
                                  "?story=0&seed=1&do=two-sides@0,write@0,write@0&at=9");
  const auto& model = play::model_of<LeaderElection>(*session);
  REQUIRE(model.nodes().leaders().size() == 2);
  CHECK_FALSE(play::scene_shows(*session, texts::no_heartbeats));
  CHECK(model.has_doomed_write(2));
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

TEST_CASE("An uncommitted entry can go either way", "[leader-election][story]") {
  Session session{*find_sim("leader-election"), 1};
  play::open_task(session, "repair");
  raft_turns::Cluster cluster = play::model_of<LeaderElection>(session).by_hand()->cluster;
  REQUIRE(cluster.elect(0).votes[1]);
  cluster.append();
  while (cluster.next_entry(1)) cluster.copy_to(1);
  CHECK(cluster.is_committed({1, 2}));
  CHECK(cluster.is_committed({1, 3}));
}

namespace {

// Plays every sequence of moves, to check a puzzle's own verdict in each position.
struct EveryPosition {
  using Cluster = raft_turns::Cluster;
  bool is_erase = false;
  std::map<std::string, bool> known{};
  int wrong = 0;

  // A term has one leader, so an entry's place and term identify it.
  static std::string key_of(const Cluster& cluster) {
    std::string key =
        phrase({cluster.term(), cluster.leader().value_or(3), cluster.has_term_rule() ? "+" : "-"});
    for (std::size_t node = 0; node < raft_turns::node_count; ++node) {
      for (const auto& entry : cluster.log(node))
        key += phrase({entry.term, cluster.is_committed(entry) ? "c" : ""});
      key += '|';
    }
    return key;
  }

  bool is_winnable(const Cluster& cluster) {
    using namespace election_story;
    if (!cluster.erased().empty()) return true;
    const std::string key = key_of(cluster);
    if (const auto found = known.find(key); found != known.end()) return found->second;
    bool wins = false;
    const auto try_move = [&](auto move) {
      Cluster next = cluster;
      move(next);
      wins |= is_winnable(next);
    };
    if (cluster.can_append()) try_move([](Cluster& next) { next.append(); });
    if (is_erase && cluster.has_term_rule())
      try_move([](Cluster& next) { next.set_term_rule(false); });
    const std::uint32_t elections = is_erase ? erase_elections : longest_elections;
    for (std::size_t node = 0; node < raft_turns::node_count; ++node) {
      if (cluster.next_entry(node)) try_move([&](Cluster& next) { next.copy_to(node); });
      if (cluster.leader() == node || cluster.term() > elections) continue;
      const bool is_longest =
          cluster.log(node).size() >
          std::max(cluster.log((node + 1) % 3).size(), cluster.log((node + 2) % 3).size());
      try_move([&](Cluster& next) { wins |= !next.elect(node).is_won && is_longest && !is_erase; });
    }
    if (wins != (is_erase ? can_erase_committed(cluster) : can_beat_longest_log(cluster)) &&
        ++wrong < 5)
      FAIL_CHECK(key << (wins ? " can" : " can't") << " be won");
    return known[key] = wins;
  }
};

}  // namespace

TEST_CASE("A puzzle is lost exactly when no moves can win it", "[leader-election][story]") {
  for (const bool is_erase : {false, true}) CHECK(EveryPosition{is_erase}.is_winnable({}));
}

TEST_CASE("Four simultaneous candidates split the vote, and a later term has a winner",
          "[leader-election][story]") {
  CHECK(play::correct_answer("leader-election", "tie") == texts::tie_answer_3);
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    INFO("seed " << seed);
    Session session{*find_sim("leader-election"), seed};
    play::open_task(session, "tie");
    // The tie happens in a new cluster, so a tally of the first leader's voters would change.
    const auto shows_first_tally = [&] {
      const auto term = play::model_of<LeaderElection>(session).history().initial_term();
      return play::scene_shows(session, fill(texts::term_heading, {{"term", term}}));
    };
    CHECK_FALSE(shows_first_tally());
    play::watch(session);
    CHECK_FALSE(shows_first_tally());
    const auto& model = play::model_of<LeaderElection>(session);
    bool has_tie = false;
    for (const TermVotes& votes : model.history().terms())
      has_tie |= votes.candidates().size() == 4 && !votes.winner;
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
    REQUIRE_FALSE(model.controls().set("cut-1-2", true));
    model.advance(100);
    CHECK(model.is_electable());
    CHECK((model.nodes().leader() || !model.nodes().elections().empty()));
  }
}

TEST_CASE("The screen reader counts the writes that are drawn, not the no-ops",
          "[leader-election]") {
  const LeaderElection model{1};
  REQUIRE(model.nodes().raft().log(1).size() == 3);
  CHECK(model.writes_of(1).size() == 2);
  const std::string leader =
      fill(texts::does_lead_with_log,
           {{"nodes", node_name(1)}, {"count", 1}, {"term", 1}, {"entries", 2}, {"committed", 2}});
  CHECK(play::narrated(model).describe().find(leader) != std::string::npos);
}
