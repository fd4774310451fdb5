// The figure's three goals: how each is won and missed, and that no verdict outlives its scene.

#include "split_brain_scenario/goals.hpp"
#include "../figure_play.hpp"
#include "../sanitized.hpp"
#include "played.hpp"
#include "random/distributions.hpp"

using namespace microsims;
using namespace microsims::split_brain;

namespace {

using Moves = std::vector<const char*>;

// What the card says after these moves, each of which is played to its end.
Text card_after(play::Figure& figure, const Moves& moves) {
  for (const char* move : moves) {
    figure.use(move);
    figure.settle();
  }
  return figure.goals().status.key;
}

// Plays from the first screen, and from the middle of several other runs.
void check_route(int goal, const Moves& moves, Text expected, bool is_win) {
  for (const char* before :
       {"", "?do=partition@0,heal@16&at=18", "?do=goal-rivals@0,cut-1-3@0&at=1",
        "?promotion=fencing&do=partition@0&at=11"}) {
    INFO(before);
    play::Figure figure{"split-brain-scenario", before};
    figure.start_goal(goal);
    CHECK(card_after(figure, moves).view() == expected.view());
    CHECK(figure.has_won() == is_win);
  }
}

void wins(int goal, const Moves& moves, Text verdict) {
  check_route(goal, moves, verdict, true);
}

void falls_short(int goal, const Moves& moves, Text note) {
  check_route(goal, moves, note, false);
}

std::size_t reached_by(const LogCluster& cluster, NodeId node) {
  std::size_t count = 0;
  for (NodeId other = 0; other < cluster.size(); ++other)
    count += other == node || cluster.connected(node, other);
  return count;
}

void check_card_against_cluster(const play::Figure& figure) {
  const auto& sim = play::model_of<SplitBrainScenario>(figure.session());
  const LogCluster& cluster = sim.cluster();
  const Promotion policy = sim.settings().promotion;
  const std::string_view card = figure.goals().status.key.view();
  const std::vector<NodeId> leaders = cluster.leaders();
  if (card == texts::goal_split_dropped.view()) CHECK(figure.shows(texts::choose_again));
  if (card == texts::goal_split_merged.view()) CHECK(figure.shows(texts::is_correct));
  if (card == texts::goal_split_decide.view()) CHECK(figure.shows(texts::conflict_detected));
  if (card == texts::goal_split_heal.view()) CHECK((cluster.split() && leaders.size() > 1));
  if (card == texts::goal_prevent_voted.view())
    CHECK((policy == Promotion::majority && leaders.size() == 1));
  if (card == texts::goal_prevent_fenced.view())
    CHECK((policy == Promotion::fencing && leaders.size() == 1));
  if (card == texts::goal_prevent_bully.view()) CHECK(policy == Promotion::bully);
  if (card != texts::goal_rivals_overlap.view()) return;
  CHECK((reached_by(cluster, 0) >= 3 && reached_by(cluster, 1) >= 3 && leaders.size() <= 1));
  CHECK(figure.shows(texts::shared_node));
}

// The wall-clock seconds from a move until the run is at rest.
double seconds_to_rest(Session& session, const char* move) {
  play::perform(session, move);
  int frames = 0;
  for (; session.model().moving() && frames < 3000; ++frames) session.tick(0.02);
  return 0.02 * frames;
}

}  // namespace

TEST_CASE("The first goal takes two balances and a decision", "[split-brain-scenario]") {
  wins(1, {"partition", "heal", "resolve-lww"}, texts::goal_split_dropped);
  wins(1, {"cut-1-3", "cut-2-3", "write-a", "write-b", "heal", "manual-balance=650,resolve-manual"},
       texts::goal_split_merged);
  falls_short(1, {"partition"}, texts::goal_split_heal);
  falls_short(1, {"cut-1-2"}, texts::goal_split_write);
  falls_short(1, {"partition", "heal", "resolve-manual"}, texts::goal_split_miscounted);
  falls_short(1, {"partition", "heal", "resolve-lww", "choose-again"}, texts::goal_split_decide);
  falls_short(1, {"promotion=majority,partition", "heal"}, texts::goal_split_prevented);
}

TEST_CASE("The second goal takes a majority quorum or fencing", "[split-brain-scenario]") {
  wins(2, {"promotion=majority,partition"}, texts::goal_prevent_voted);
  wins(2, {"promotion=majority,cut-1-2,cut-1-3"}, texts::goal_prevent_voted);
  wins(2, {"promotion=fencing,partition", "heal"}, texts::goal_prevent_fenced);
  wins(2, {"promotion=fencing,partition,write-a"}, texts::goal_prevent_lossy);
  wins(2, {"promotion=fencing,partition,write-a", "write-a", "heal"}, texts::goal_prevent_lossy);
  falls_short(2, {"promotion=timeout,partition"}, texts::goal_prevent_timeout);
  falls_short(2, {"promotion=bully,partition"}, texts::goal_prevent_bully);
  falls_short(2, {"promotion=fencing,cut-1-3,cut-2-3"}, texts::goal_prevent_backfired);
  falls_short(2, {"promotion=majority,partition,heal"}, {});
  falls_short(2, {"promotion=majority,cut-1-2"}, texts::goal_prevent_untested);
  falls_short(2, {"promotion=majority,partition", "promotion=bully"}, texts::try_bully);
}

TEST_CASE("The last goal ends once the two majorities share a single node",
          "[split-brain-scenario]") {
  wins(3, {"heal-2-5", "heal-2-4", "cut-1-5", "cut-1-4", "heal-1-4"}, texts::goal_rivals_overlap);
  wins(3, {"cut-1-3", "heal-2-3", "cut-1-4", "heal-2-4", "heal-1-3"}, texts::goal_rivals_overlap);
  falls_short(3, {"heal-2-5"}, texts::goal_rivals_short);
  falls_short(3, {"heal-2-5", "heal-2-4"}, texts::goal_rivals_shared);
  falls_short(3, {"heal-2-5", "heal-2-4", "cut-1-5", "cut-1-4"}, texts::goal_rivals_short);
}

TEST_CASE("From any wiring, the last goal can still be won", "[split-brain-scenario][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 8 : 200); ++seed) {
    INFO("seed " << seed);
    SplitBrainScenario sim{seed};
    play::press(sim, "goal-rivals");
    const auto wire = [&sim](NodeId a, NodeId b, bool is_whole, double seconds) {
      (void)sim.controls().press(is_whole ? heal_id(a, b) : cut_id(a, b));
      sim.advance(seconds);
    };
    distributed::Generator rng{seed};
    const auto below = [&rng](std::uint32_t n) { return distributed::uniform_below(rng, n); };
    for (int move = 0; move < 12; ++move) {
      const NodeId rival = below(2);
      const NodeId node = 2 + below(3);
      wire(rival, node, !sim.cluster().connected(rival, node), below(20));
    }
    // Give Node 2 every node, and then hand two back, and let it keep one of those.
    for (const NodeId node : {2U, 3U, 4U}) wire(0, node, false, 60);
    for (const NodeId node : {2U, 3U, 4U}) wire(1, node, true, 60);
    for (const NodeId node : {2U, 3U}) wire(0, node, true, 60);
    wire(1, 2, false, 60);
    CHECK(goals()[2].judge({}, sim).kind == tasks::Status::Kind::won);
  }
}

TEST_CASE("Leaving the last goal brings back Ann, Ben and three nodes", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.start_goal(3);
  CHECK_FALSE(figure.shows(texts::ann));
  figure.use("leave-goal");
  CHECK(figure.shows(texts::ann));
  CHECK_THAT(figure.said(), play::HasSentence(texts::one_account));
  CHECK(play::model_of<SplitBrainScenario>(figure.session()).cluster().size() == 3);
}

TEST_CASE("A goal's card is true of the cluster, whatever the reader does",
          "[split-brain-scenario][at-random]") {
  const Moves routes[] = {{"partition", "heal", "resolve-lww"},
                          {"promotion=majority,partition"},
                          {"heal-2-5,heal-2-4,cut-1-5,cut-1-4", "heal-1-4"}};
  for (std::uint32_t seed = 0; seed < (MICROSIMS_SANITIZED ? 3 : 18); ++seed) {
    play::Figure figure{"split-brain-scenario"};
    figure.check = [&] { check_card_against_cluster(figure); };
    figure.start_goal(static_cast<int>(seed % 3) + 1);
    card_after(figure, routes[seed % 3]);
    REQUIRE(figure.has_won());
    figure.controls.insert(figure.controls.end(), {"clear-run", "nodes"});
    figure.play_at_random(seed, 20);
  }
}

TEST_CASE("The ten seconds pass in real time once, even if they were cut short",
          "[split-brain-scenario]") {
  for (const char* start : {"partition", "goal-split,partition"}) {
    for (const double waited : {8, 30}) {
      for (const char* again :
           {"clear-run", "heal,clear-run", "goal-split", "goal-prevent,clear-run",
            "promotion=bully,promotion=timeout", "nodes=5", "goal-rivals,clear-run,goal-split",
            "goal-split,leave-goal"}) {
        INFO(start << ", " << waited << " s, " << again);
        const auto session = play::open(*find_sim("split-brain-scenario"), "");
        play::perform(*session, start);
        CHECK(session->model().time_scale() == 1);
        REQUIRE_FALSE(session->advance(waited));
        play::perform(*session, again);
        play::perform(*session, "partition");
        for (int frame = 0; frame < 150; ++frame) session->tick(0.02);
        CHECK(play::model_of<SplitBrainScenario>(*session).outcome().journal.has_timed_out);
      }
    }
  }
}

TEST_CASE("Healing link by link waits for the two writes, as Heal Partition does",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.use("partition");
  figure.wait(11.6);
  figure.tap("heal-1-2");
  figure.tap("heal-1-3");
  figure.settle();
  CHECK(figure.shows(texts::conflict_detected));
}

TEST_CASE("The first goal stops suggesting early writes once both are sent",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.use("goal-split,partition,write-a");
  CHECK(figure.goals().status.key.view() == texts::goal_split_wait.view());
  figure.use("write-b");
  CHECK(figure.goals().status.sentence.empty());
}

TEST_CASE("An old link that saved the default balance still saves $625", "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"),
                                  "?link-version=2&do=partition@0,heal@16,resolve-manual@20&at=25");
  CHECK(play::model_of<SplitBrainScenario>(*session).outcome().stored_balance == 625);
}

TEST_CASE("After the specified ten seconds, no goal goes three seconds without an event",
          "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  CHECK(seconds_to_rest(*session, "goal-split,partition") > 10);
  for (const char* move :
       {"heal", "resolve-lww", "goal-prevent,partition", "promotion=bully,partition",
        "promotion=fencing,partition", "heal", "promotion=majority,partition", "heal",
        "goal-rivals,heal-2-5", "heal-2-4", "cut-1-5", "cut-1-4", "heal-1-4"}) {
    INFO(move);
    play::perform(*session, move);
    std::size_t marks = session->model().record().total_marks();
    for (int idle_frames = 0; session->model().moving(); ++idle_frames) {
      session->tick(0.02);
      const std::size_t now = session->model().record().total_marks();
      if (std::exchange(marks, now) != now) idle_frames = 0;
      REQUIRE(idle_frames < 150);
    }
  }
}

TEST_CASE("On a later attempt, the hint about writing early comes first, and there is time for it",
          "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  seconds_to_rest(*session, "partition");
  play::perform(*session, "goal-split");
  CHECK(goals()[0].judge({}, session->model()).key.view() == texts::goal_split_wait.view());
  play::perform(*session, "partition");
  for (int frame = 0; frame < 125; ++frame) session->tick(0.02);
  seconds_to_rest(*session, "write-b");
  CHECK(play::model_of<SplitBrainScenario>(*session).outcome().writes.at(0).fate == Fate::refused);
}

TEST_CASE("The second goal has no ten-second wait", "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  CHECK(seconds_to_rest(*session, "goal-prevent,partition") < 5);
}

TEST_CASE("In the third goal, the status line says whose vote the second majority lacks",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "", play::undrawn_figure};
  figure.use("goal-rivals,heal-2-4,heal-2-5,cut-1-5");
  CHECK(figure.has_won());
  CHECK_THAT(figure.said(),
             play::HasSentence(texts::vote_refused,
                               {{"node", "Node 4"}, {"leader", "Node 1"}, {"first", "Node 2"}}));
}
