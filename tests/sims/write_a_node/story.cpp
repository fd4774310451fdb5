// What each step of the story claims, with the core's C++ versions of the programs.

#include <catch2/catch_test_macros.hpp>

#include "../task_walk.hpp"
#include "write_a_node/model/model.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/narrator/labels.hpp"
#include "write_a_node/workbench.hpp"

using namespace microsims;
using namespace microsims::write_a_node_sim;

namespace {

const Run& run_after(Session& session, std::string_view step) {
  play::open_task(session, step);
  play::moves(session, "run ...");
  CHECK(session.tasks().screen() == TaskPlayer::Screen::result);
  return *play::model_of<WriteANode>(session).run_shown();
}

void finish_search(Session& session) {
  play::press(session, "find");
  REQUIRE_FALSE(session.advance(0));
}

}  // namespace

TEST_CASE("Each step of Write a Node shows the failure that it describes", "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 5};
  CHECK(run_after(session, "restart").verdict.value == "\"n2-1\"");
  CHECK(play::scene_shows(session, texts::title_duplicate_id));

  const Verdict lost = run_after(session, "partition").verdict;
  CHECK((lost.kind == Verdict::lost_message && lost.node == 2 && lost.value == "7"));

  const Run& retried = run_after(session, "retry");
  CHECK(retried.verdict.passed());
  CHECK(std::ranges::count_if(retried.messages, [&](const auto& message) {
          return retried.is_node(message.from) && message.to == 2 && !message.lost();
        }) > 1);
  CHECK(play::scene_shows(session, texts::callout_stored_once));
  const auto finding = finding_of(play::model_of<WriteANode>(session));
  REQUIRE(finding);
  CHECK(play::scene_shows(session, finding->title));
  CHECK(play::narrated(session).describe().find(finding->title) != std::string::npos);

  const Operation* read = culprit_of(run_after(session, "stale-read"));
  REQUIRE(read);
  CHECK((read->node == 2 && read->result == "1"));

  const Verdict sum = run_after(session, "merge").verdict;
  CHECK((sum.kind == Verdict::wrong_sum && sum.value == "3" && sum.least == 5));
}

TEST_CASE("The story's challenge lasts through runs and searches, and the solution doesn't win it",
          "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  play::open_task(session, "challenge");
  play::press(session, "run");
  finish_search(session);
  CHECK(session.tasks().status().key == texts::challenge_failed);

  REQUIRE_FALSE(session.set_program("solution"));
  CHECK(play::moves(session, "run ...") == texts::challenge_passed);
  finish_search(session);
  CHECK(session.tasks().status().key == texts::challenge_built_in);
  CHECK_FALSE(session.tasks().record().has("challenge", StoryRecord::Flag::scored));
}

TEST_CASE("A challenge that was done for the learner earns no point", "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  play::open_task(session, "challenge");
  play::do_it_for_me(session);
  finish_search(session);
  CHECK(session.tasks().status().key == texts::challenge_built_in);
  CHECK(session.tasks().screen() != TaskPlayer::Screen::result);
  CHECK_FALSE(session.tasks().record().has("challenge", StoryRecord::Flag::solved));
  CHECK_FALSE(session.tasks().record().has("challenge", StoryRecord::Flag::scored));
}

TEST_CASE("Another challenge leaves the story, and a success there doesn't count in it",
          "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  play::open_task(session, "challenge");
  play::moves(session, "run ...");
  session.navigator().show_simulation();
  play::set(session, "challenge", "echo");
  REQUIRE_FALSE(session.set_program("solution"));
  finish_search(session);
  REQUIRE(play::model_of<WriteANode>(session).solved());
  session.navigator().show_story();
  CHECK(session.navigator().current_task() == "challenge");
  CHECK(session.tasks().screen() == TaskPlayer::Screen::task);
  play::set(session, "challenge", "echo");
  CHECK(session.simulation().is_on_screen());
}

TEST_CASE("An edit restarts the run in the same step, with that step's faults", "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  run_after(session, "restart");
  REQUIRE_FALSE(session.set_program("solution"));
  CHECK(session.navigator().current_task() == "restart");
  CHECK(session.timeline().end().at == 0ms);
  CHECK(play::moves(session, "run ...") == texts::restart_fixed);
  CHECK(session.tasks().screen() == TaskPlayer::Screen::result);
  CHECK(play::count_events(session.model(), "crashed") == 1);
  CHECK(session.tasks().record().has("restart", StoryRecord::Flag::done));
}

TEST_CASE("A partition cuts only the links that cross it, and only while it lasts",
          "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  const auto model = [&]() -> const WriteANode& { return play::model_of<WriteANode>(session); };
  play::open_task(session, "partition");
  play::moves(session, "run +500");
  CHECK((model().is_link_cut(0, 2) && !model().is_link_cut(0, 1)));
  CHECK(headline_of(model()).tone == Tone::bad);
  play::moves(session, "+750");
  CHECK_FALSE(model().is_link_cut(0, 2));
  CHECK(headline_of(model()).words == texts::mark_healed.view());
}

TEST_CASE("Restart brings back the program of a step", "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  play::open_task(session, "partition");
  REQUIRE_FALSE(session.set_program("solution"));
  CHECK(play::moves(session, "run ...") == texts::own_passed);
  session.navigator().act_in_task(&TaskPlayer::restart);
  CHECK(play::model_of<WriteANode>(session).source().kind == Source::Kind::start);
}

TEST_CASE("A link from the time when the steps shared one run opens at its step",
          "[write-a-node]") {
  const auto session =
      play::open(*find_sim("write-a-node"),
                 "?rules=3&task=partition&link-version=2&seed=1&do=example=restart@0,play-example@"
                 "0,example=partition@3,play-example@3&at=30");
  CHECK(session->tasks().status().key == texts::partition_result);
}

TEST_CASE("Client messages are folded only if there are messages between nodes to show",
          "[write-a-node]") {
  Workbench session{*find_sim("write-a-node"), 1};
  const auto has_request_arrows = [&] {
    const WriteANode& model = play::model_of<WriteANode>(session);
    return std::ranges::any_of(model.record().messages(), [&](const Message& message) {
      return message.number > model.number_of(0) &&
             message.kind == static_cast<int>(Traffic::request);
    });
  };
  run_after(session, "restart");
  CHECK(has_request_arrows());
  run_after(session, "partition");
  CHECK_FALSE(has_request_arrows());
}

TEST_CASE("The learner's own run completes a step if it ends like the example", "[write-a-node]") {
  for (const char* step : {"partition", "retry", "stale-read", "merge"}) {
    INFO(step);
    Workbench session{*find_sim("write-a-node"), 1};
    play::open_task(session, step);
    const std::size_t index = session.tasks().index();
    const ExampleRun& example = run_of(example_in(index));
    const auto own = play::open(
        session.sim(),
        phrase({"?challenge=", id_of(challenges, example.challenge), "&schedule=", example.schedule,
                example.program == Source::Kind::solution ? "&program=solution" : ""}));
    play::moves(*own, "run ...");
    REQUIRE(play::model_of<WriteANode>(*own).example() == Example::none);
    CHECK(play::model_of<WriteANode>(*own).time_to_study() ==
          play::model_of<WriteANode>(*own).fails_at());
    CHECK(node_story()[index].goal({}, own->model()).kind == tasks::Status::Kind::won);
  }
}

TEST_CASE("Write a Node: the things to try work in order, and keep the learner's settings",
          "[write-a-node]") {
  const auto session = play::open(*find_sim("write-a-node"), "?nodes=7");
  const auto model = [&]() -> const WriteANode& { return play::model_of<WriteANode>(*session); };
  play::moves(*session, "run ...");
  CHECK(model().run_shown()->verdict.passed());
  finish_search(*session);
  CHECK(headline_of(model()).words.starts_with(texts::rewound.view()));
  CHECK(model().setup().operations == 12);
  CHECK_FALSE(model().setup().restart);
  CHECK(play::narrated(model()).status_line().words.ends_with(
      fill(texts::search_set_nodes, {{"nodes", model().setup().nodes}})));
  play::set(*session, "lose", "true");
  CHECK(model().setup().nodes == 7);
  play::set(*session, "challenge", "raft");
  CHECK(play::enabled(model(), "hunt"));
}
