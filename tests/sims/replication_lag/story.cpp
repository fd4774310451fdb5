// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/narrator/summary.hpp"
#include "replication_lag/texts.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

TEST_CASE("Replication Lag: each task describes what the learner did", "[replication-lag]") {
  namespace texts = replication_lag_texts;
  constexpr std::string_view sim = "replication-lag";
  play::check_outcomes(
      sim,
      {{"vanish", "post ... +600000", texts::vanish_saved, {texts::phone_saved}},
       {"vanish", "post ... read-0 ...", texts::vanish_fresh},
       {"vanish", "post ... deliver-1 deliver-2 deliver-3 ...", texts::vanish_everywhere},
       {"vanish",
        "post ... deliver-1 ... read-3 ...",
        texts::vanish_result,
        {texts::phone_missing}},
       {"vanish", "post read-2 ...", texts::vanish_early, {texts::phone_early}},
       {"vanish", "post ... read-0 ... read-1 ...", texts::vanish_result, {texts::phone_gone}},
       {"backward", "read-1 ...", texts::backward_unseen},
       {"backward",
        "deliver-3 ... read-3 ... read-1 ...",
        texts::backward_result,
        {texts::phone_missing}},
       {"position", "read-2 ... +600000", texts::position_waiting, {texts::phone_loading}},
       {"position", "deliver-2 ... read-2 ...", texts::position_caught_up},
       {"position", "deliver-2 ...", texts::position_caught_up},
       {"position", "read-2 ... deliver-2 ...", texts::position_result},
       {"failover", "deliver-3 ... leader-1=false ...", texts::failover_kept},
       {"failover", "deliver-3 ...", texts::failover_kept},
       {"failover",
        "leader-1=false ...",
        texts::failover_result,
        {texts::phone_lost, texts::new_leader}},
       {"all", "deliver-1 deliver-2 deliver-3 ...", texts::all_saved},
       {"all", "deliver-1 +700 replica-1=false ...", texts::all_result},  // its ACK is lost with it
       {"all", "deliver-1 ... replica-1=false ...", texts::all_too_late, {texts::phone_saving}},
       {"all", "replica-2=false ...", texts::all_result, {texts::phone_blocked}},
       {"one", "leader-1=false ...", texts::one_too_soon, {texts::phone_unsaved}},
       {"one", "deliver-3 ... leader-1=false ...", texts::one_result, {texts::phone_saved}},
       {"acknowledged", "deliver-1 deliver-2 ...", texts::acknowledged_copied},
       {"acknowledged", "deliver-1 ... replica-2=false replica-3=false ...",
        texts::acknowledged_survived},
       {"acknowledged",
        "deliver-2 ... leader-1=false replica-2=false ...",
        texts::acknowledged_result,
        {texts::phone_lost}},
       {"unsaved", "read-1 ... leader-1=false ...", texts::unsaved_unseen},
       {"unsaved", "deliver-1 deliver-2 ...", texts::unsaved_copied},
       {"unsaved", "replica-3=false", texts::unsaved_spent},
       {"unsaved", "deliver-1 ... read-1 ...", texts::unsaved_seen, {texts::phone_saving}},
       {"unsaved",
        "deliver-1 ... read-1 ... replica-1=false ...",
        texts::unsaved_seen,
        {texts::phone_saving, texts::is_off}},
       {"unsaved",
        "deliver-3 ... read-3 ... read-1 ...",
        texts::unsaved_other,
        {texts::phone_missing}},
       {"unsaved", "deliver-1 ... read-1 ... leader-1=false ... replica-1=false ... read-2 ...",
        texts::unsaved_erased},
       {"unsaved",
        "deliver-1 ... read-1 ... leader-1=false ... replica-1=false ... leader-1=true ...",
        texts::unsaved_spent},
       {"unsaved",
        "deliver-1 ... read-1 ... leader-1=false ... replica-1=false ... replica-1=true ... read-1 "
        "...",
        texts::unsaved_result,
        {texts::phone_unsaved}}});
  CHECK(play::correct_answer(sim, "position") == texts::position_answer_2);
  CHECK(play::correct_answer(sim, "failover") == texts::failover_answer_2);
}

TEST_CASE("Replication Lag: the status line explains the picture", "[replication-lag]") {
  namespace texts = replication_lag_texts;
  const auto status_after = [](std::string_view script) {
    Session session{*find_sim("replication-lag"), 1};
    session.navigator().play_freely();
    play::moves(session, script);
    return play::narrated(session).status_line().news;
  };
  const std::string replica_2 = texts::replica_2;
  CHECK(status_after("write read ...") == fill(texts::read_too_soon, {{"node", replica_2}}));
  CHECK(status_after("mode=synchronous crash-leader ... write ...") ==
        texts::no_write_without_old_leader.view());
  CHECK(status_after("mode=synchronous write +2500 replica-1=false +100") ==
        joined(fill(texts::crashed, {{"node", texts::replica_1}}),
               fill(texts::write_waits, {{"count", 3}})));
  CHECK(
      status_after("write +1000 crash-leader +1400") ==
      joined(fill(texts::crashed, {{"node", texts::the_first_leader}}), texts::lost_though_saved));
}

TEST_CASE("Replication Lag: the leader is labeled with its mode", "[replication-lag]") {
  Session session{*find_sim("replication-lag"), 1};
  play::open_task(session, "one");
  CHECK(play::scene_shows(session, replication_lag_texts::waits_for_some, {1000, 560}));
}

TEST_CASE("Replication Lag: the leader counts the ACKs that have arrived", "[replication-lag]") {
  namespace texts = replication_lag_texts;
  Session session{*find_sim("replication-lag"), 1};
  play::open_task(session, "all");
  const auto check_after = [&](std::string_view script, int count, Text outcome) {
    play::moves(session, script);
    const auto& site = play::model_of<ReplicationLag>(session);
    CHECK(replication_lag_sim::phone_caption(site).words == outcome.view());
    for (const std::string& words :
         {fill(texts::ack_count, {{"count", count}, {"needed", 3}}), std::string{outcome}}) {
      INFO(script << ": " << words);
      CHECK(play::scene_shows(session, words));
      CHECK(play::narrated(site).describe().find(words) != std::string::npos);
    }
  };
  check_after("deliver-2 +700", 0, texts::phone_saving);
  check_after("...", 1, texts::phone_saving);
  check_after("deliver-1 ... replica-3=false ...", 2, texts::phone_blocked);
}

TEST_CASE("Replication Lag: a promoted replica is called the leader", "[replication-lag]") {
  const auto session = play::open(*find_sim("replication-lag"), "?story=0&do=crash-leader@0&at=5");
  CHECK(play::scene_shows(*session, replication_lag_texts::leader, {1000, 560}));
}

TEST_CASE("Replication Lag: ending the hold delivers the log", "[replication-lag]") {
  Session session{*find_sim("replication-lag"), 1};
  play::moves(session, "post ... hold=false ...");
  const auto& site = play::model_of<ReplicationLag>(session);
  CHECK(site.live_copies(*site.set().last_own()) == 4);
}

TEST_CASE("The GitHub scenario ends by showing every lost write, and its fix shows none",
          "[replication-lag]") {
  namespace key = replication_lag_texts;
  const Sim& sim = *find_sim("replication-lag");
  const char* run = "rate=120&do=others-write@0,cut-leader=true@5,cut-leader=false@7.15&at=12";
  const auto incident = play::open(sim, phrase({"?", run}));
  const ReplicationLag& model = play::model_of<ReplicationLag>(*incident);
  REQUIRE(model.set().lost().size() > 1);
  for (const ImVec2 size : play::scene_sizes) {
    for (const std::uint32_t write : model.set().lost()) {
      CHECK(play::scene_shows(*incident, ReplicationLag::initial_of(write), size));
    }
  }
  CHECK(play::scene_shows(*incident,
                          fill(key::phone_lost_count, {{"count", model.set().lost().size()}})));
  CHECK(play::scene_shows(*play::open(sim, phrase({"?mode=semi-synchronous&seed=1&", run})),
                          key::phone_safe));
}

TEST_CASE("A write that is visible before it is acknowledged is labeled as such",
          "[replication-lag]") {
  const auto session = play::open(
      *find_sim("replication-lag"),
      "?mode=synchronous&read-from=leader&seed=1&do=replica-1=false@0,write@0.5,read@2&at=4");
  CHECK(play::scene_shows(*session, replication_lag_texts::phone_saving));
  CHECK(replication_lag_sim::latest_news(play::model_of<ReplicationLag>(*session)).head ==
        replication_lag_texts::sees_unacknowledged.view());
}

TEST_CASE("Trying again after a failed attempt keeps the prediction", "[replication-lag]") {
  Session session{*find_sim("replication-lag"), 1};
  play::open_task(session, "failover");
  const auto answer = session.tasks().answer();
  REQUIRE(play::moves(session, "deliver-1 ... leader-1=false ...") ==
          replication_lag_texts::failover_kept);
  session.navigator().act_in_task(&TaskPlayer::restart);
  CHECK(session.tasks().screen() == TaskPlayer::Screen::task);
  CHECK(session.tasks().answer() == answer);
  CHECK_FALSE(session.tasks().has_moves());
}

TEST_CASE("A reload while the comment is saving isn't interrupted by a pause",
          "[replication-lag]") {
  ReplicationLag site{1};
  play::press(site, "write");
  site.advance(0.1);
  play::press(site, "read");
  for (int frame = 0; frame < 200; ++frame) {
    site.advance(0.05);
    CHECK(site.moment().empty());
  }
}
