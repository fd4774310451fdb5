// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../has_sentence.hpp"
#include "../puzzle_search.hpp"
#include "../sanitized.hpp"
#include "../task_walk.hpp"
#include "stage/text/sentences.hpp"
#include "two_phase_commit/narrator/labels.hpp"

using namespace microsims;

namespace {

namespace commit_texts = two_phase_commit_texts;
using two_phase_commit_sim::TwoPhaseCommit;
using CommitPhase = two_phase_commit_sim::CommitNode::Phase;

}  // namespace

TEST_CASE("Two-phase commit: each task describes what the learner did", "[two-phase-commit]") {
  namespace key = commit_texts;
  constexpr std::string_view sim = "two-phase-commit";
  play::check_outcomes(
      sim,
      {{"commit", "deliver-2 ...", key::commit_voted, {key::status_yes, key::log_empty}},
       {"commit", "deliver-2 deliver-3 deliver-1 ...", key::commit_decided},
       {"veto",
        "deliver-1 ... deliver-2 deliver-3 ... deliver-1 ...",
        key::veto_result,
        {fill(key::total, {{"sum", "$1000"}}), key::reason_veto}},
       {"veto", "deliver-1 ... deliver-2 deliver-3 ...", key::veto_decided},
       {"commit",
        "deliver-1 deliver-2 deliver-3 ... deliver-2 ...",
        key::commit_decided,
        {fill(key::money_pending, {{"amount", "−$50"}})}},
       {"recover",
        "coordinator=true deliver-1 coordinator=false ... coordinator=true deliver-2 deliver-3 ...",
        key::recover_again},
       {"silence", "deliver-1 deliver-2 deliver-3 ...", key::silence_told},
       {"silence",
        "deliver-1 ... node-1=false coordinator=false time-out",
        key::silence_result,
        {key::status_asked, "$700"}},
       {"crash", "time-out", key::crash_still_up},
       {"crash", "deliver-2", key::crash_first},
       {"silence", "deliver-1 ... node-1=false time-out", key::crash_still_up},
       {"silence", "deliver-1 ... node-1=false time-out coordinator=false", key::silence_result},
       {"silence", "deliver-1 ... node-1=false time-out deliver-2 coordinator=false ...",
        key::silence_witness},
       {"crash",
        "coordinator=false time-out",
        key::crash_result,
        {key::cannot_pay, key::reason_unseen}},
       {"recover", "coordinator=true", key::recover_decided, {key::abort}},
       {"vanish", "deliver-2 deliver-3 ...", key::vanish_none},
       {"vanish", "time-out", key::vanish_result},
       {"silence", "time-out deliver-1 ...", key::silence_early},
       {"silence", "time-out deliver-1 ... node-1=false coordinator=false time-out",
        key::silence_result},
       {"vanish",
        "deliver-3 ... time-out",
        key::vanish_result,
        {fill(key::total, {{"sum", "$950"}}), fill(key::money_missing, {{"amount", "$50"}}),
         fill(key::where_is, {{"amount", "$50"}})}},
       {"forge", "deliver-2 ... time-out", key::yes_was_missing},
       {"silence", "time-out", key::silence_early},
       {"silence", "node-1=false", key::silence_wrong_shard},
       {"silence", "deliver-3 ... node-2=false", key::silence_wrong_shard},
       {"silence", "deliver-1 deliver-2 ... node-2=false", key::silence_witness},
       {"silence",
        "deliver-2 ... time-out",
        key::silence_learned,
        {fill(key::total, {{"sum", "$1000"}}), fill(key::status_learned, {{"peer", 2}})}}});
  CHECK(play::correct_answer(sim, "veto") == key::veto_answer_1);
  CHECK(play::correct_answer(sim, "crash") == key::crash_answer_3);
  CHECK(play::correct_answer(sim, "recover") == key::recover_answer_2);
}

TEST_CASE("Two-phase commit: any shard can be the silenced witness",
          "[two-phase-commit][puzzles]") {
  if (MICROSIMS_SANITIZED) return;
  // One of three shards commits, crashes and is asked. The coordinator crashes after any of those.
  CHECK(play::search_puzzle(*find_sim("two-phase-commit"), "silence").solutions == 3 * 3);
}

TEST_CASE("Two-phase commit: a shard that hasn't voted lets the others abort",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  play::moves(session, "ask-peers=true deliver-1 deliver-2 ... coordinator=false time-out");
  CHECK(play::model_of<TwoPhaseCommit>(session).all_shards_in(CommitPhase::aborted));
}

TEST_CASE("Two-phase commit: a shard can't tell that the coordinator has crashed",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  const auto& model = play::model_of<TwoPhaseCommit>(session);
  REQUIRE_FALSE(session.press("begin"));
  for (int i = 0; i < 200 && !model.all_shards_in(CommitPhase::prepared); ++i)
    REQUIRE_FALSE(session.advance(0.02));
  CHECK(play::scene_shows(session, commit_texts::status_yes));
  CHECK_FALSE(play::scene_shows(session, commit_texts::status_doubt));
  REQUIRE_FALSE(session.set("coordinator", false));
  CHECK(play::scene_shows(session, commit_texts::status_yes));
  CHECK_FALSE(play::scene_shows(session, commit_texts::status_doubt));
  play::moves(session, "...");
  CHECK(play::scene_shows(session, commit_texts::status_doubt));
}

TEST_CASE("Two-phase commit: a shard that voted no counts as told only once Abort reaches it",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  play::open_task(session, "veto");
  play::moves(session, "deliver-1 ... deliver-2 deliver-3 ...");
  CHECK(play::scene_shows(session, fill(commit_texts::applied, {{"done", 2}, {"count", 3}}),
                          {1000, 560}));
}

TEST_CASE("Two-phase commit: the status line says when a crashed shard holds up the next transfer",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  play::moves(session, "node-2=false begin ...");
  CHECK(play::narrated(session).status_line().news.ends_with(commit_texts::awaits_restart.view()));
  play::moves(session, "node-2=true ...");
  CHECK(play::narrated(session).status_line().news ==
        joined(fill(commit_texts::shard_is_back, {{"shard", session.model().lanes()[2].name}}),
               commit_texts::yes_was_missing));
}

TEST_CASE("Two-phase commit: the scene and a screen reader get the same diagnosis",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  const auto bank = [&]() -> const TwoPhaseCommit& {
    return play::model_of<TwoPhaseCommit>(session);
  };
  play::moves(session, "abort-alone=true deliver-1 deliver-2 deliver-3 ... time-out");
  CHECK(two_phase_commit_sim::log_remark(bank()).words == commit_texts::reason_unseen.view());
  play::moves(session, "deliver-2 ...");  // too late to commit, but now it knows
  CHECK(two_phase_commit_sim::log_remark(bank()).words == commit_texts::reason_partly_seen.view());

  play::open_task(session, "vanish");
  play::moves(session, "deliver-2 ... time-out");
  CHECK(bank().victim() == 3);
  CHECK(two_phase_commit_sim::shard_status(bank(), 3).words == commit_texts::status_alone.view());
  for (const std::string& words :
       {two_phase_commit_sim::discrepancy(bank()), two_phase_commit_sim::tally(bank(), 2)}) {
    CHECK(play::scene_shows(session, words));
    CHECK(play::narrated(bank()).describe().find(words) != std::string::npos);
  }
}

TEST_CASE("Two-phase commit: a restart recovers a logged commit", "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  play::open_task(session, "crash");
  play::moves(session, "coordinator=false time-out coordinator=true");
  CHECK(session.tasks().offers_in_scene("deliver-1"));
  play::moves(session, "deliver-1 deliver-2 deliver-3 ...");
  const std::string last_shard =
      session.model()
          .lanes()[static_cast<std::size_t>(session.model().record().messages().back().from)]
          .name;
  CHECK(play::narrated(session).status_line().news ==
        joined(fill(commit_texts::shard_replied,
                    {{"shard", last_shard}, {"kind", commit_texts::done}}),
               commit_texts::waiting_paid));
}

TEST_CASE("Two-phase commit: aborting alone loses a transfer only after the commit point",
          "[two-phase-commit]") {
  Session late{*find_sim("two-phase-commit"), 1}, early{*find_sim("two-phase-commit"), 1};
  play::moves(late, "abort-alone=true deliver-1 deliver-2 deliver-3 ... time-out");
  CHECK_THAT(play::narrated(late).status_line().news, play::HasSentence(commit_texts::commit_lost));
  CHECK(play::scene_shows(late, commit_texts::stamp_lost));
  play::moves(early, "abort-alone=true deliver-1 ... time-out");
  CHECK(play::narrated(early).status_line().news ==
        joined(joined(commit_texts::timers_expired, commit_texts::yes_was_missing),
               commit_texts::awaits_delivery));
}
