#include <catch2/catch_test_macros.hpp>

#include "../../play.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/scene/page_json.hpp"
#include "stage/texts.hpp"

using namespace microsims;

namespace {

void play_by_hand(Session& session, std::string_view moves) {
  while (!moves.empty()) {
    std::string_view value = take_until(moves, ' ');
    const std::string id{take_until(value, '=')};
    const Command command{id, session.model().controls().value_of(id, value)};
    REQUIRE_FALSE(session.perform_gesture({&command, 1}));
    REQUIRE_FALSE(session.advance(play::long_enough));
  }
}

std::unique_ptr<Session> simulation_after(std::string_view sim, std::string_view moves) {
  auto session = play::open(*find_sim(sim), "");
  session->navigator().show_simulation();
  play_by_hand(*session, moves);
  return session;
}

void drag_slider(Session& session, std::string_view id, std::initializer_list<double> values) {
  session.run().begin_gesture();
  for (const double value : values) REQUIRE_FALSE(session.change_setting(id, value));
  session.run().end_gesture();
}

play::Ids logged_ids(const Session& session) {
  play::Ids ids;
  for (const TimedCommand& move : session.timeline().past()) ids.push_back(move.command.id);
  return ids;
}

}  // namespace

TEST_CASE("A disabled setting survives replays, Reset and a link", "[session][cross-sim]") {
  for (const Option& key :
       simulation_after("sharding-strategies", "")->find("shard-key")->choices()) {
    const auto session = simulation_after("sharding-strategies",
                                          "shard-key=" + key.id + " strategy=geographic add-shard");
    session->clear_run();
    const auto shared = play::open(session->sim(), play::link_to(*session));
    shared->navigator().show_simulation();
    for (Session* each : {session.get(), shared.get()}) {
      play_by_hand(*each, "strategy=hash");
      CHECK(text_of(each->find("shard-key")->value()) == key.id);
    }
  }
}

TEST_CASE("A change from now on keeps its place in a replay", "[session][cross-sim]") {
  const auto replayed =
      simulation_after("sharding-strategies", "run-query query=range strategy=directory");
  const auto direct =
      simulation_after("sharding-strategies", "strategy=directory run-query query=range");
  CHECK(logged_ids(*replayed) == play::Ids{"run-query", "query"});
  CHECK(play::narrated(*replayed).describe() == play::narrated(*direct).describe());
  CHECK(replayed->simulation().notice() == stage_texts::setting_replayed.view());
}

TEST_CASE("A replay names a move that it can't make, and changing back makes it again",
          "[session][cross-sim]") {
  const auto session =
      simulation_after("sharding-strategies", "strategy=directory look-up insert strategy=hash");
  CHECK(logged_ids(*session) == play::Ids{"insert"});
  CHECK(session->simulation().notice() ==
        fill(stage_texts::replay_skipped_one, {{"move", session->find("look-up")->label}}));
  play_by_hand(*session, "strategy=directory");
  CHECK(logged_ids(*session) == play::Ids{"look-up", "insert"});
}

TEST_CASE("A replay repeats a message fault", "[session][cross-sim]") {
  const auto session = simulation_after("replication-lag", "");
  play::press(*session, "write");
  const auto delays_a_message = [&] {
    const auto in_flight = session->find("delay")->choices();
    return !in_flight.empty() && !session->set("delay", in_flight.back().id);
  };
  while (session->model().moving() && !delays_a_message()) REQUIRE_FALSE(session->advance(0.1));
  play_by_hand(*session, "mode=synchronous");
  CHECK(logged_ids(*session) == play::Ids{"write", "delay"});
}

TEST_CASE("Undo returns to a moment, and waits there again", "[session][cross-sim]") {
  const auto session = simulation_after("replication-lag", "");
  play::press(*session, "write");
  while (session->running()) session->tick(0.1);
  REQUIRE(session->playback().state() == Playback::State::at_moment);
  play_by_hand(*session, "crash-leader");
  session->simulation().undo();
  CHECK(session->playback().state() == Playback::State::at_moment);
}

TEST_CASE("Undo outlasts a visit to the story and a fork, but not Restore Defaults",
          "[session][cross-sim]") {
  const auto session =
      simulation_after("sharding-strategies", "insert add-shard strategy=directory");
  session->navigator().show_story();
  CHECK_FALSE(session->simulation().can_undo());
  session->navigator().show_simulation();
  session->timeline().go_to(session->timeline().beginning());
  play::perform(*session, "run-query,insert");
  session->simulation().undo();
  CHECK(logged_ids(*session).empty());
  session->simulation().undo();
  CHECK(logged_ids(*session) == play::Ids{"insert", "add-shard"});
  session->clear_run();
  session->reset();
  CHECK_FALSE(session->simulation().can_undo());
}

TEST_CASE("Two drags of a slider are two Undos", "[session][cross-sim]") {
  const auto session = simulation_after("read-replica-load", "");
  const double initial = session->find("read-share")->number();
  drag_slider(*session, "read-share", {80, 60, 50});
  REQUIRE_FALSE(session->advance(2));
  const std::string watched = play::link_to(*session);
  drag_slider(*session, "read-share", {60, 70});
  session->simulation().undo();
  CHECK(session->find("read-share")->number() == 50);
  CHECK(play::link_to(*session) == watched);
  session->simulation().undo();
  CHECK(session->find("read-share")->number() == initial);
  CHECK_FALSE(session->simulation().can_undo());
}

TEST_CASE("Undo brings back what lay beyond a rewind", "[session][cross-sim]") {
  for (const char* gesture : {"clear-run", "simulate-read", "clear-run,simulate-write"}) {
    INFO(gesture);
    const auto session =
        simulation_after("quorum-calculator", "simulate-write simulate-read simulate-write");
    Timeline& timeline = session->timeline();
    const Timeline::Position end = timeline.end(), left_at{timeline.commands()[1].at, 1};
    timeline.go_to(left_at);
    play::perform(*session, gesture);
    session->simulation().undo();
    CHECK(timeline.position() == left_at);
    CHECK(timeline.end() == end);
  }
}

TEST_CASE("A drag through several values still says that it started a new run",
          "[session][cross-sim]") {
  const auto session = simulation_after("two-phase-commit", "begin");
  drag_slider(*session, "nodes", {5, 3});
  CHECK(session->simulation().notice() == stage_texts::setting_started_over.view());
}

TEST_CASE("A replay's notice follows the news, and Undo's comes first", "[session][cross-sim]") {
  const auto session = simulation_after("sharding-strategies", "insert strategy=directory");
  const std::string outcome = play::narrated(*session).status_line().news;
  REQUIRE_FALSE(outcome.empty());
  CHECK(Presenter{*session}.status_line().news ==
        phrase({outcome, " ", stage_texts::setting_replayed.view()}));
  session->simulation().undo();
  CHECK(Presenter{*session}.status_line().text().starts_with(stage_texts::undone.view()));
}

TEST_CASE("Things to try are suggested only in a mode that allows them", "[session][cross-sim]") {
  const auto has_suggestions = [](std::string_view moves) {
    Json json;
    json.object([&] { write_page_state(json, *simulation_after("grow-a-database", moves)); });
    return json.text().find("\"thingsToTry\":[]") == std::string::npos;
  };
  CHECK(has_suggestions(""));
  CHECK_FALSE(has_suggestions("challenge=shop"));
}
