// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../narrated.hpp"
#include "../set_up.hpp"
#include "../task_walk.hpp"
#include "coordination_service/model/model.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;
namespace texts = coordination_service_texts;

TEST_CASE("Distributed Locks: each task describes what the learner did", "[coordination-service]") {
  constexpr std::string_view sim = "coordination-service";
  play::check_outcomes(
      sim,
      {{"turns", "lock-b ... lock-a ... +600000", texts::turns_waiting, {texts::waiting_for_lock}},
       {"turns", "lock-b ... lock-a ... write-b ... write-a ...", texts::turns_result, {"$170"}},
       {"pause", "pause-a ...", texts::pause_result, {texts::believes_aloud}},
       {"pause", "write-a ...", texts::pause_finished},
       {"overwrite", "resume-a ...", texts::overwrite_too_soon},
       {"overwrite",
        "write-b ... resume-a ...",
        texts::overwrite_result,
        {"$120", texts::verdict_lost}},
       {"fence", "resume-a ...", texts::fence_unchecked, {texts::verdict_lost}},
       {"fence",
        "check-token=true resume-a ...",
        texts::fence_rejected,
        {fill(texts::verdict_rejected, {{"token", 33}})}},
       {"fence", "check-token=true resume-a ... write-a ...", texts::fence_result, {"$170"}},
       {"servers", "server-1=false lock-a ...", texts::servers_granted},
       {"servers",
        "server-1=false server-3=false lock-a ...",
        texts::servers_result,
        {texts::majority_lost}},
       {"twice", "lock-c ... write-c ...", texts::twice_in_order},
       {"twice", "lock-c ... write-c ... lock-a ... pause-a ...", texts::twice_in_order},
       {"twice",
        "lock-c ... pause-c ... lock-a ... write-a ... resume-c ...",
        texts::twice_only_one,
        {"$105"}},
       {"twice", "lock-a ... pause-a ... lock-b ... write-b ... lock-c ... resume-a ...",
        texts::twice_swap},
       {"twice", "lock-a ... pause-a ... lock-b ... resume-a ...", texts::twice_too_soon},
       {"unfenced", "lock-a ... write-a ...", texts::unfenced_in_order},
       {"unfenced", "lock-a ... pause-a ... resume-a ...", texts::unfenced_in_order},
       {"unfenced", "lock-a ... pause-a ... lock-b ... write-b +100 resume-a ...",
        texts::unfenced_rejected},
       {"unfenced", "lock-a ... pause-a ... lock-b ... write-b ...", texts::unfenced_overtaken},
       {"unfenced", "lock-b ... pause-b ...", texts::unfenced_paused_b},
       {"unfenced",
        "lock-a ... lock-b ... pause-a ... resume-a ... write-b ...",
        texts::unfenced_result,
        {"$150", fill(texts::verdict_wrote_late, {{"letter", "A"}})}}});
  CHECK(play::correct_answer(sim, "pause") == texts::pause_answer_3);
  CHECK(play::correct_answer(sim, "fence") == texts::fence_answer_3);
}

TEST_CASE("Distributed Locks: fencing that can no longer be beaten ends the attempt",
          "[coordination-service]") {
  for (const char* script :
       {"lock-b ... pause-b", "lock-a ... pause-a ... lock-b ... write-b ..."}) {
    Session session{*find_sim("coordination-service"), 1};
    play::open_task(session, "unfenced");
    play::moves(session, script);
    CHECK(session.tasks().status().kind == tasks::Status::Kind::lost);
  }
}

TEST_CASE("Distributed Locks: the status line says when a pause came before the grant",
          "[coordination-service]") {
  Session session{*find_sim("coordination-service"), 1};
  play::moves(session, "take-lock +400 pause-worker ...");
  CHECK(play::narrated(session).status_line().news ==
        fill(texts::sleeps_waiting, {{"worker", CoordinationService::name(0)}}));
}

TEST_CASE("Distributed Locks: a worker played by hand finishes once the usual controls take over",
          "[coordination-service]") {
  Session session{*find_sim("coordination-service"), 1};
  play::moves(session, "lock-a ... worker=b take-lock ...");
  CHECK(play::model_of<CoordinationService>(session).invoice() == "$170");
}

TEST_CASE("Distributed Locks: the Simulation view is played by hand, and names a lost update",
          "[coordination-service]") {
  Session session{*find_sim("coordination-service"), 1};
  session.navigator().play_freely();
  CHECK(play::scene_shows(session, texts::label_acquire));
  play::moves(session, "check-token=true server-3=false lock-a ...");
  CHECK(play::scene_shows(session, texts::move_write));
  play::moves(session, "pause-a ... lock-b ... resume-a ...");
  const auto& model = play::model_of<CoordinationService>(session);
  CHECK(model.write_outcome().head == texts::verdict_late.view());
  CHECK(model.write_outcome().tone == Tone::plain);
  play::moves(session, "write-b ...");
  CHECK(model.write_outcome().tone == Tone::bad);
  CHECK(play::scene_shows(session, fill(texts::verdict_wrote_late, {{"letter", "A"}})));
  CHECK(play::narrated(model).describe().find(texts::verdict_lost.view()) != std::string::npos);
  CHECK(play::narrated(model).status_line().news ==
        joined(fill(texts::fence_guarantee, {{"worker", model.name(0)}, {"other", model.name(1)}}),
               fill(texts::write_first, {{"letter", "B"}})));
}

TEST_CASE("Distributed Locks: the lease experiment leaves the scene alone",
          "[coordination-service]") {
  CoordinationService sim{1};
  play::press_and_wait(sim, "take-lock", 20);
  const std::string scene = play::narrated(sim).describe(),
                    finding = play::narrated(sim).describe_experiments();
  play::set(sim, "tested-lease", "2");
  CHECK(play::narrated(sim).describe() == scene);
  CHECK(play::narrated(sim).describe_experiments() != finding);
}

TEST_CASE("Distributed Locks: the hint explains a missing leader while the clock is idle",
          "[coordination-service]") {
  CoordinationService sim{1};
  const NodeId leader = sim.service().servers().leader().value_or(0);
  play::set(sim, phrase({"server-", leader + 1}), "false");
  sim.advance(5);
  CHECK(play::narrated(sim).status_line().news ==
        joined(fill(texts::server_down, {{"server", leader + 1}}), texts::leader_down));
  play::press_and_wait(sim, "take-lock", 5);
  CHECK(sim.service().servers().leader());
}

TEST_CASE("Distributed Locks: a late write counts only between a new grant and its write",
          "[coordination-service]") {
  // B is granted the lock about 4 s after asking, and writes about 2 s after that.
  for (const double resume_after : {1.0, 5.5, 9.0}) {
    CoordinationService sim{1};
    play::set(sim, "check-token", "true");
    play::press_and_wait(sim, "take-lock", 1);
    play::press(sim, "pause-worker");
    play::set(sim, "worker", "b");
    play::press_and_wait(sim, "take-lock", resume_after);
    play::set(sim, "worker-a", "true");
    sim.advance(20);
    CHECK((sim.late_token() != 0) == (resume_after == 5.5));
  }
}
