// The figure's first goal, its pace, and the links into the goals of 0.13.0. story.cpp tests the two tasks.

#include "split_brain_scenario/goals.hpp"
#include "../figure_play.hpp"
#include "../sanitized.hpp"
#include "played.hpp"
#include "stage/migrations/migrate.hpp"
#include "stage/timeline/commands.hpp"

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

// Plays from the first screen, and after a Reset in the middle of another run.
void check_route(const Moves& moves, Text expected, bool is_win) {
  for (const bool has_run : {false, true}) {
    play::Figure figure{"split-brain-scenario"};
    if (has_run) card_after(figure, {"partition", "heal", "clear-run"});
    figure.start_goal(1);
    CHECK(card_after(figure, moves).view() == expected.view());
    CHECK(figure.has_won() == is_win);
  }
}

void wins(const Moves& moves, Text verdict) {
  check_route(moves, verdict, true);
}

void falls_short(const Moves& moves, Text note) {
  check_route(moves, note, false);
}

void check_card_against_cluster(const play::Figure& figure) {
  const auto& sim = play::model_of<SplitBrainScenario>(figure.session());
  const LogCluster& cluster = sim.cluster();
  const std::string_view card = figure.goals().status.key.view();
  const std::vector<NodeId> leaders = cluster.leaders();
  if (card == texts::goal_split_dropped.view()) CHECK(figure.shows(texts::choose_again));
  if (card == texts::goal_split_merged.view()) CHECK(figure.shows(texts::is_correct));
  if (card == texts::goal_split_decide.view()) CHECK(figure.shows(texts::conflict_detected));
  if (card == texts::goal_split_heal.view()) CHECK((cluster.split() && leaders.size() > 1));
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
  wins({"partition", "heal", "resolve-lww"}, texts::goal_split_dropped);
  wins({"cut-1-3", "cut-2-3", "write-a", "write-b", "heal", "manual-balance=650,resolve-manual"},
       texts::goal_split_merged);
  falls_short({"partition"}, texts::goal_split_heal);
  falls_short({"cut-1-2"}, texts::goal_split_write);
  falls_short({"partition", "heal", "resolve-manual"}, texts::goal_split_miscounted);
  falls_short({"partition", "heal", "resolve-lww", "choose-again"}, texts::goal_split_decide);
  falls_short({"promotion=majority,partition", "heal"}, texts::goal_split_prevented);
}

TEST_CASE("A goal's card is true of the cluster, whatever the reader does",
          "[split-brain-scenario][at-random]") {
  for (std::uint32_t seed = 0; seed < (MICROSIMS_SANITIZED ? 3 : 6); ++seed) {
    play::Figure figure{"split-brain-scenario"};
    figure.check = [&] { check_card_against_cluster(figure); };
    figure.start_goal(1);
    card_after(figure, {"partition", "heal", "resolve-lww"});
    REQUIRE(figure.has_won());
    figure.controls.insert(figure.controls.end(), {"clear-run", "nodes"});
    figure.play_at_random(seed, 20);
  }
}

TEST_CASE("The ten seconds pass in real time once, even if they were cut short",
          "[split-brain-scenario]") {
  for (const double waited : {8, 30}) {
    for (const char* again :
         {"clear-run", "heal,clear-run", "promotion=bully,promotion=timeout", "nodes=5"}) {
      INFO(waited << " s, " << again);
      const auto session = play::open(*find_sim("split-brain-scenario"), "");
      play::perform(*session, "partition");
      CHECK(session->model().time_scale() == 1);
      REQUIRE_FALSE(session->advance(waited));
      play::perform(*session, again);
      play::perform(*session, "partition");
      for (int frame = 0; frame < 150; ++frame) session->tick(0.02);
      CHECK(play::model_of<SplitBrainScenario>(*session).outcome().journal.has_timed_out);
    }
  }
}

TEST_CASE("A press on a disabled control finishes a flight, but never a timeout",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::press(sim, "write-a");
  CHECK(animation_before(sim, "write-a"));

  // Ben waits for Ann's write, which Node 1 can't commit or give up before it steps down.
  SplitBrainScenario stuck{1};
  play::set(stuck, "promotion", "majority");
  play::set(stuck, "nodes", "5");
  for (const char* cut : {"cut-1-3", "cut-1-4", "cut-1-5"}) play::press(stuck, cut);
  play::press_and_wait(stuck, "write-a", 4);
  for (const Control& control : stuck.controls().all()) {
    INFO(control.id);
    CHECK(animation_before(stuck, control.id).value_or(0ms) == 0ms);
  }
  CHECK(stuck.is_playing_run());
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

TEST_CASE("Healing before the logs differ asks for another try", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.start_goal(1);
  CHECK(card_after(figure, {"cut-1-2", "heal"}).view() == texts::goal_split_again.view());
  card_after(figure, {"partition", "heal", "resolve-lww"});
  CHECK(figure.has_won());
}

TEST_CASE("The goal that starts with a cut offers one on every link", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.start_goal(3);
  const std::vector<std::string> labels = figure.labels();
  CHECK(std::count(labels.begin(), labels.end(), texts::cut_here.view()) == 3);
  figure.use("cut-1-2");
  CHECK_FALSE(figure.shows(texts::cut_here));
}

TEST_CASE("The first goal stops suggesting early writes once both are sent",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.start_goal(1);
  figure.use("partition,write-a");
  CHECK(figure.goals().status.key.view() == texts::goal_split_wait.view());
  figure.use("write-b");
  CHECK(figure.goals().status.sentence.empty());
}

TEST_CASE("An old link that saved the default balance still saves $625", "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"),
                                  "?link-version=2&do=partition@0,heal@16,resolve-manual@20&at=25");
  CHECK(play::model_of<SplitBrainScenario>(*session).outcome().stored_balance == 625);
}

TEST_CASE("After the specified ten seconds, no run goes three seconds without an event",
          "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  CHECK(seconds_to_rest(*session, "partition") > 10);
  for (const char* move :
       {"heal", "resolve-lww", "clear-run,partition", "promotion=bully,partition",
        "promotion=fencing,partition", "heal", "promotion=majority,partition", "heal"}) {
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

TEST_CASE("On a later attempt, there is still time to write early", "[split-brain-scenario]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  seconds_to_rest(*session, "partition");
  play::perform(*session, "clear-run,partition");
  CHECK(goals().experiment.judge(session->model()).key.view() == texts::goal_split_wait.view());
  for (int frame = 0; frame < 125; ++frame) session->tick(0.02);
  seconds_to_rest(*session, "write-b");
  CHECK(play::model_of<SplitBrainScenario>(*session).outcome().writes.at(0).fate == Fate::refused);
}

TEST_CASE("A link that started one of 0.13.0's goals makes ordinary moves",
          "[split-brain-scenario]") {
  const auto moves_of = [](const char* link) {
    const std::string query =
        migrate("split-brain-scenario", phrase({"link-version=0.13.0&", link})).query;
    return query.substr(query.find("do=") + 3);
  };
  CHECK(moves_of("do=partition@0,goal-split@5,leave-goal@6") == "partition@0,clear-run@5");
  CHECK(moves_of("do=goal-split@0") == "cut-2-3@0,clear-run@0");
  CHECK(moves_of("promotion=fencing&do=goal-split@0") == "promotion=timeout@0");
  CHECK(moves_of("do=write-a@0,goal-prevent@1") == "write-a@0,goal-prevent@1,clear-run@1");
  const std::string rivals = moves_of("do=goal-rivals@0,heal-2-4@1,leave-goal@2");
  CHECK(rivals.starts_with("goal-rivals@0,promotion=majority@0,nodes=5@0,cut-1-2@0"));
  CHECK(rivals.ends_with("heal-2-4@1,promotion=timeout@2,nodes=3@2"));
}
