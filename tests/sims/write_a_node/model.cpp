// Write a Node with the core's C++ programs: how a run is played, searched for, and linked.

#include "write_a_node/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "../play.hpp"
#include "stage/narration/announcer.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/link.hpp"
#include "workload/examples.hpp"
#include "write_a_node/workbench.hpp"

using namespace microsims;
using namespace microsims::write_a_node_sim;

namespace {

std::unique_ptr<Session> open_node(std::string_view query) {
  return play::open(*find_sim("write-a-node"), query);
}

void search(Session& session) {
  play::press(session, "find");
  REQUIRE_FALSE(session.advance(0));
}

constexpr std::string_view long_run = "?challenge=raft&nodes=25&operations=100&program=solution";

int count_slices(Session& session) {
  int slices = 0;
  for (; session.work().is_pending(); ++slices) session.work().step();
  return slices;
}

double watch(Session& session) {
  double wall = 0;
  for (; session.running() && wall < 60; wall += 0.02) session.tick(0.02);
  return wall;
}

const Message& first_between_nodes(Session& session) {
  const auto in_flight = [](const Message& message) { return message.is_in_flight(); };
  while (std::ranges::none_of(session.timeline().record().messages(), in_flight) &&
         session.model().moving()) {
    REQUIRE_FALSE(session.advance(0.01));
  }
  REQUIRE(session.model().moving());
  return *std::ranges::find_if(session.timeline().record().messages(), in_flight);
}

}  // namespace

TEST_CASE("Run has its verdict at once, and messages come as time passes", "[write-a-node]") {
  const auto session = open_node("?challenge=broadcast");
  CHECK(play::state(session->model()).find("\"verdict\":null") != std::string::npos);
  play::press(*session, "run");
  CHECK(play::state(session->model()).find("\"verdict\":{\"ok\":true") != std::string::npos);
  const std::size_t early = session->timeline().record().messages().size();
  REQUIRE_FALSE(session->advance(play::long_enough));
  const Run& run = *play::model_of<WriteANode>(*session).run_shown();
  const auto shown = std::ranges::count_if(run.messages, [](const auto& m) { return !m.setup; });
  CHECK(early < 5);
  CHECK(std::ssize(session->timeline().record().messages()) == shown);
  CHECK(Presenter{*session}.status_line().control == "find");
}

TEST_CASE("Each starting program passes its first run", "[write-a-node]") {
  for (const Named& challenge : challenges) {
    INFO(challenge.id);
    // Natively, Raft's starter is the naive register.
    if (std::string_view{challenge.id} == "raft") continue;
    const auto session = open_node(phrase({"?seed=1&challenge=", challenge.id}));
    play::press(*session, "run");
    CHECK(play::model_of<WriteANode>(*session).run_shown()->verdict.passed());
  }
}

TEST_CASE("Each starting program but Echo's is broken by a search", "[write-a-node]") {
  for (const auto& [challenge, kind, fault] :
       {std::tuple{"unique-ids", Verdict::duplicate_id, true},
        {"broadcast", Verdict::lost_message, true},
        {"counter", Verdict::wrong_sum, false},
        {"register", Verdict::not_linearizable, false}}) {
    INFO(challenge);
    const auto session = open_node(phrase({"?challenge=", challenge}));
    search(*session);
    const WriteANode& model = play::model_of<WriteANode>(*session);
    CHECK(model.run_shown()->verdict.kind == kind);
    CHECK(model.run_shown()->faults.size() == (fault ? 1 : 0));
    CHECK(model.time_to_study() == session->timeline().now());
    CHECK_FALSE(model.solved());
    // A link has the run that was found, but not the search's statistics.
    const auto linked = open_node(play::link_to(*session));
    CHECK(play::model_of<WriteANode>(*linked).recorded()->scenario == model.recorded()->scenario);
    CHECK(play::narrated(*linked).describe() == play::narrated(model).describe());
    CHECK(linked->timeline().now() == session->timeline().now());
    CHECK(play::link_to(*session).find("find") == std::string::npos);
  }
}

TEST_CASE("A search that finds nothing leads to the next challenge", "[write-a-node]") {
  for (std::size_t i = 0; i < std::size(challenges); ++i) {
    INFO(challenges[i].id);
    const auto session =
        open_node(phrase({"?program=solution&seeds=1&challenge=", challenges[i].id}));
    search(*session);
    REQUIRE(play::model_of<WriteANode>(*session).solved());
    CHECK(play::model_of<WriteANode>(*session).solved()->runs > 200);
    if (i + 1 == std::size(challenges)) break;
    CHECK(Presenter{*session}.status_line().value == Value{challenges[i + 1].id});
    play::follow(*session, Presenter{*session}.status_line());
    CHECK_FALSE(play::model_of<WriteANode>(*session).solved());
    CHECK(play::model_of<WriteANode>(*session).source().kind == Source::Kind::start);
  }
}

TEST_CASE("A shrunk failure names its fault, and passes without it", "[write-a-node]") {
  const auto session = open_node("");
  search(*session);
  const auto model = [&]() -> const WriteANode& { return play::model_of<WriteANode>(*session); };
  const std::vector<NeededFault> needed = needed_faults(model().setup());
  REQUIRE(needed.size() == 1);
  CHECK(play::state(model()).find(R"("needed":[{"kind":"restart","count":1,)") !=
        std::string::npos);
  CHECK(model().time_to_study() < model().fails_at());
  play::set(*session, "schedule", needed[0].without);
  play::press(*session, "run");
  CHECK(model().run_shown()->verdict.passed());
  CHECK(model().run_shown()->faults.empty());
}

TEST_CASE("A schedule must be well formed, and any other setting clears it", "[write-a-node]") {
  const auto session = open_node("?schedule=t500.100_g100.1");
  const auto has_schedule = [&] {
    return play::model_of<WriteANode>(*session).setup().has_schedule();
  };
  CHECK(session->set_text("schedule", "t500.100_g100.99"));
  CHECK(has_schedule());
  play::set(*session, "nodes", "4");
  CHECK_FALSE(has_schedule());
}

TEST_CASE("A pass includes the standard search, whatever the settings", "[write-a-node]") {
  const auto runs_of = [](std::string_view settings) {
    const auto session = open_node(phrase({"?challenge=echo&", settings}));
    search(*session);
    const Solved* solved = play::model_of<WriteANode>(*session).solved();
    return solved ? solved->runs : 0;
  };
  const std::uint32_t standard = runs_of("seed=1");
  CHECK(standard == 301);
  CHECK(runs_of("seed=9&nodes=1") == 1 + standard);
  CHECK(runs_of("seed=9&restart=true") == 300 + standard);
  CHECK(runs_of("seed=9&seeds=2") == 300 + standard);
}

TEST_CASE("Raft is searched from five seeds", "[write-a-node]") {
  CHECK(Search({.challenge = Challenge::raft}, 1).planned() == 5 * 1500 + 1);
  CHECK(Search({.challenge = Challenge::raft, .seeds = 1}, 1).planned() == 1500 + 1);
}

TEST_CASE("A search fails a program that uses a service, and Run repeats that", "[write-a-node]") {
  struct UsesService : workload::Program {
    workload::Effects handle(const workload::Call& call) override {
      if (call.src == service) return {};
      workload::Effects effects = program->handle(call);
      if (call.kind == workload::Call::start)
        effects.sent.push_back({service, workload::Body::of("read").with("key", 0)});
      return effects;
    }

    std::unique_ptr<workload::Program> program;
    std::string service;
  };
  for (const auto& [challenge, service, kind] :
       {std::tuple{Challenge::unique_ids, "lin-kv", Verdict::service_is_off},
        {Challenge::broadcast, "seq-kv", Verdict::service_is_off},
        {Challenge::g_counter, "lin-kv", Verdict::service_is_off},
        {Challenge::g_counter, "seq-kv", Verdict::ok}}) {
    UsesService program;
    program.program = workload::right_program(workload_of(challenge));
    program.service = service;
    const Setup setup{.challenge = challenge};
    CHECK(workload::run_scenario(program, setup.scenario(1)).verdict.passed());
    Search found(setup, 1);
    while (!found.done()) {
      const workload::Trial trial = found.next();
      workload::ScenarioPlayer player(program, trial.scenario, trial.nemesis.get());
      Run run = player.finish();
      found.learn(player.scenario(), std::move(run));
    }
    CHECK(found.solved().has_value() == (kind == Verdict::ok));
    const auto& [shown, seed] = found.outcome();
    CHECK(workload::run_scenario(program, shown.scenario(seed)).verdict.kind == kind);
  }
}

TEST_CASE("One node and one operation solve nothing", "[write-a-node]") {
  const auto session = open_node("?challenge=counter&nodes=1&operations=1");
  search(*session);
  CHECK(play::model_of<WriteANode>(*session).fails_at());
}

TEST_CASE("A search works in slices, also while paused, and any command ends it",
          "[write-a-node]") {
  const auto session = open_node("?challenge=echo");
  session->playback().pause(Playback::State::paused_by_script);
  play::press(*session, "find");
  for (int i = 0; i < 5; ++i) session->tick(0.016);
  REQUIRE(play::model_of<WriteANode>(*session).search());
  CHECK(play::model_of<WriteANode>(*session).search()->tried() == 5);
  CHECK(play::state(session->model()).find("\"running\":true") != std::string::npos);
  play::set(*session, "nodes", "4");
  CHECK_FALSE(session->work().is_pending());
  std::vector<std::string> warnings;
  CHECK_FALSE(play::open(session->sim(), "?do=find@0", &warnings)->work().is_pending());
  CHECK(warnings.size() == 1);
}

TEST_CASE("A slice of a run has a bounded number of calls, and slicing changes nothing",
          "[write-a-node]") {
  struct Counted : workload::Program {
    explicit Counted(std::uint64_t& counter) : calls(counter) {}
    workload::Effects handle(const workload::Call& call) override {
      ++calls;
      return program->handle(call);
    }

    std::uint64_t& calls;
    std::unique_ptr<workload::Program> program =
        load_program({Challenge::raft}, {Source::Kind::solution});
  };
  const Setup setup{.challenge = Challenge::raft, .nodes = 25, .operations = 100, .cut = true};
  std::uint64_t calls = 0;
  SlicedRun sliced(std::make_unique<Counted>(calls), {setup.scenario(1)});
  int slices = 0;
  for (bool is_over = false; !is_over; ++slices) {
    calls = 0;
    const double before = sliced.progress();
    is_over = sliced.advance();
    CHECK(calls <= SlicedRun::slice_cost + setup.nodes);  // one event may call every node
    CHECK(sliced.progress() >= before);
  }
  CHECK(slices > 3);
  Counted whole(calls);
  const Run expected = workload::run_scenario(whole, setup.scenario(1));
  const Run run = sliced.finish();
  CHECK(run.verdict.kind == expected.verdict.kind);
  CHECK(run.ended_at == expected.ended_at);
  CHECK(std::ranges::equal(run.messages, expected.messages, [](const auto& a, const auto& b) {
    return a.sent_at == b.sent_at && a.to == b.to && a.body == b.body;
  }));
}

TEST_CASE("Run and a fault wait for a long run, and a link repeats both", "[write-a-node]") {
  const auto session = open_node(long_run);
  const auto model = [&]() -> const WriteANode& { return play::model_of<WriteANode>(*session); };
  session->work().set_may_wait(true);
  play::press(*session, "run");
  CHECK_FALSE(model().run_shown());
  CHECK(play::state(model()).find("\"running\":true") != std::string::npos);
  CHECK(Presenter{*session}.status_line().news == texts::computing.view());
  CHECK(count_slices(*session) > 3);
  REQUIRE(model().run_shown());
  CHECK(session->timeline().now() == 0ms);

  play::set(*session, "drop", phrase({"m", first_between_nodes(*session).number}));
  CHECK(model().run_shown()->settings.disturbances.empty());
  CHECK(count_slices(*session) > 3);
  CHECK(model().run_shown()->settings.disturbances.size() == 1);
  CHECK(session->timeline().commands().size() == 2);

  std::string query;
  REQUIRE_FALSE(moment_query(*session, query));
  CHECK(play::state(open_node(query)->model()) == play::state(model()));
}

TEST_CASE("A script has the verdict of its own long run at once", "[write-a-node]") {
  const auto session = open_node(long_run);
  play::press(*session, "run");
  CHECK(play::model_of<WriteANode>(*session).run_shown());
}

TEST_CASE("A move ends the wait for a long run, and pausing or waiting doesn't", "[write-a-node]") {
  const auto session = open_node(long_run);
  session->work().set_may_wait(true);
  play::press(*session, "run");
  session->work().set_may_wait(false);
  play::set(*session, "pause", "true");
  REQUIRE_FALSE(session->advance(1));
  REQUIRE(session->work().is_pending());
  play::set(*session, "nodes", "4");
  CHECK_FALSE(session->work().is_pending());
  CHECK_FALSE(play::model_of<WriteANode>(*session).run_shown());
}

TEST_CASE("A search's long run takes several slices, and starts over if another run intervenes",
          "[write-a-node]") {
  const auto slices_of_first_run = [](bool is_interrupted) {
    const auto session = open_node(long_run);
    play::press(*session, "find");
    int slices = 0;
    for (; play::model_of<WriteANode>(*session).search()->tried() == 0; ++slices) {
      if (is_interrupted && slices == 2) (void)open_node("?do=run@0");
      session->work().step();
    }
    return slices;
  };
  CHECK(slices_of_first_run(false) > 3);
  CHECK(slices_of_first_run(true) == slices_of_first_run(false) + 2);
}

TEST_CASE("Reset and the next challenge undo what a search has set", "[write-a-node]") {
  const auto session = open_node("?seed=7&lose=true");
  const std::string loaded = play::link_to(*session);
  search(*session);
  CHECK(play::model_of<WriteANode>(*session).setup().has_schedule());
  play::press(*session, "reset");
  CHECK(play::link_to(*session) == loaded);
  search(*session);
  play::set(*session, "challenge", "broadcast");
  const Setup& setup = play::model_of<WriteANode>(*session).setup();
  CHECK((setup.lose && !setup.restart && setup.operations == 12));
}

TEST_CASE("The wall clock plays a run to its end, then shows the cause of its failure",
          "[write-a-node]") {
  const auto session = open_node("");
  search(*session);
  play::press(*session, "run");
  CHECK(session->timeline().now() == 0ms);
  const double wall = watch(*session);
  CHECK((wall > 0.2 && wall < 9));
  CHECK(session->timeline().now() == play::model_of<WriteANode>(*session).time_to_study());
  CHECK(session->timeline().end().at ==
        Microseconds{play::model_of<WriteANode>(*session).run_shown()->ended_at});
  session->playback().resume();
  watch(*session);
  CHECK(session->timeline().at_end());
}

TEST_CASE("A screen reader hears the verdict once", "[write-a-node]") {
  for (const char* query : {"", "?restart=true", "?challenge=broadcast&cut=true"}) {
    for (const char* button : {"run", "find"}) {
      const auto session = open_node(query);
      Announcer announcer{*session};
      play::press(*session, button);
      std::string heard;
      for (std::uint32_t before = 0, frame = 0; frame < 1000; ++frame) {
        session->tick(0.02);
        if (announcer.trigger_count() == before) continue;
        before = announcer.trigger_count();
        heard += announcer.speak() + "|";
      }
      INFO(heard);
      const std::string verdict = Presenter{*session}.status_line().news.substr(0, 15);
      CHECK(heard.find(verdict) != std::string::npos);
      CHECK(heard.find(verdict) == heard.rfind(verdict));
      CHECK(heard.find(texts::mark_passed.view()) == heard.rfind(texts::mark_passed.view()));
    }
  }
}

TEST_CASE("A dropped message changes the verdict, and not the past", "[write-a-node]") {
  const auto session = open_node("?challenge=broadcast&do=run@0");
  const Message message = first_between_nodes(*session);
  CHECK(session->model().description_of(message).find(": {\"type\":") != std::string::npos);
  const double before = seconds_of(session->timeline().now()) - 0.001;
  play::set(*session, "drop", phrase({"m", message.number}));
  CHECK(play::model_of<WriteANode>(*session).run_shown()->verdict.kind == Verdict::lost_message);
  REQUIRE_FALSE(session->advance(play::long_enough));
  CHECK(session->timeline().record().find(message.number)->fate == Delivery::dropped);
  REQUIRE_FALSE(session->seek(before));
  CHECK(play::model_of<WriteANode>(*session).run_shown()->verdict.passed());
}

TEST_CASE("A delayed message and a copy arrive later", "[write-a-node]") {
  const auto session = open_node("?challenge=broadcast&do=run@0");
  const Message message = first_between_nodes(*session);
  for (const char* fault : {"duplicate", "delay"})
    play::set(*session, fault, phrase({"m", message.number}));
  REQUIRE_FALSE(session->advance(play::long_enough));
  const auto& messages = session->timeline().record().messages();
  CHECK(session->timeline().record().find(message.number)->ended == message.due + 500ms);
  REQUIRE(std::ranges::count(messages, message.number, &Message::copy_of) == 1);
  CHECK(std::ranges::find(messages, message.number, &Message::copy_of)->ended ==
        message.due + 150ms);
}

TEST_CASE("Another program starts over with the same seed and settings, and is in the link once",
          "[write-a-node]") {
  const auto session = open_node("");
  search(*session);
  const std::uint32_t seed = session->run().initial().seed;
  auto& workbench = dynamic_cast<Workbench&>(*session);
  REQUIRE_FALSE(workbench.set_program(""));
  CHECK(play::model_of<WriteANode>(*session).fails_at());
  REQUIRE_FALSE(workbench.set_program("solution"));
  CHECK((session->timeline().end().at == 0ms && session->run().initial().seed == seed &&
         play::model_of<WriteANode>(*session).setup().has_schedule()));
  play::press(*session, "run");
  CHECK(play::model_of<WriteANode>(*session).run_shown()->verdict.passed());

  REQUIRE_FALSE(workbench.set_program("a & b\n"));
  play::press(*session, "reset");
  for (const std::string& query : {play::link_to(*session), settings_query(*session)}) {
    CHECK(query.find("program=") == query.rfind("program="));
    const auto linked = open_node(query);
    CHECK(dynamic_cast<Workbench&>(*linked).program() == "a & b\n");
  }
  CHECK(workbench.set_program(std::string(longest_program + 1, ' ')));
  CHECK(workbench.program() == "a & b\n");
}

TEST_CASE("A program from a link waits for Run, and its moment comes then", "[write-a-node]") {
  const auto session = open_node("?program=x&do=nodes=5@0,run@0&at=0.5");
  const play::ShowKeys keys{session->sim()};
  REQUIRE_FALSE(session->advance(1));
  CHECK_FALSE(play::model_of<WriteANode>(*session).run_shown());
  CHECK(play::says(Presenter{*session}.status_line().news, texts::came_with_link));
  CHECK(session->press("find"));
  play::press(*session, "run");
  CHECK(play::model_of<WriteANode>(*session).run_shown()->settings.nodes == 5);
  CHECK(session->timeline().now() == 500ms);
  CHECK(play::enabled(session->model(), "find"));
}
