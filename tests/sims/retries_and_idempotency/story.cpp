// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../task_walk.hpp"
#include "retries_and_idempotency/narrator/labels.hpp"

namespace microsims::retries_sim {

TEST_CASE("Retries: each task describes what the learner did", "[retries-and-idempotency]") {
  constexpr std::string_view sim = "retries-and-idempotency";
  play::check_outcomes(
      sim,
      {{"retry", "deliver ... deliver ...", texts::retry_paid},
       {"retry", "discard ...", texts::retry_nothing_yet, {texts::request_lost}},
       {"retry", "deliver ... discard ...", texts::retry_again, {texts::reply_lost}},
       {"retry", "deliver ... discard ... deliver ...", texts::retry_result, {"$40"}},
       {"retry", "discard ... deliver ...", {}},
       {"retry", "discard ... deliver ... discard ...", texts::retry_again},
       {"give-up", "discard ...", texts::give_up_unpaid, {texts::is_unknown, "$0"}},
       {"give-up", "deliver ... discard ...", texts::give_up_result, {texts::is_unknown, "$20"}},
       {"key", "deliver ...", texts::key_found, {texts::key_found_note, texts::ok}},
       {"key", "deliver ... discard ... deliver ... deliver ...", texts::key_result, {"$20"}},
       {"key", "deliver ... discard ...", {}},
       {"crash", "deliver ...", texts::crash_too_late},
       {"crash", "server=false ... deliver ...", texts::crash_result, {"$40", texts::no_key}},
       {"crash", "server=false ... server=false", texts::down_again},
       {"atomic", "server=false ...", texts::atomic_rolled_back, {"$0", texts::key_lock}},
       {"atomic", "server=false ... deliver ... deliver ...", texts::atomic_result, {"$20"}},
       {"profit", "deliver ... discard ...", texts::profit_early},
       {"profit", "deliver ... deliver ... discard ...", texts::profit_early},
       {"profit", "deliver ... deliver ... deliver ... discard ...", {}},
       {"overlap", "hold ...", texts::overlap_early, {texts::no_key_lock}},
       {"overlap", "deliver ... deliver ... hold ...", {}},
       {"overlap", "deliver ... discard ...", texts::overlap_dropped},
       {"overlap", "hold ... deliver ...", texts::overlap_early},
       {"overlap", "deliver ... deliver ... deliver ...", texts::overlap_committed},
       {"overlap",
        "deliver ... deliver ... hold ... deliver ... deliver ...",
        texts::overlap_result,
        {"−$20"}}});
  CHECK(play::correct_answer(sim, "give-up") == texts::give_up_answer_3);
  CHECK(play::correct_answer(sim, "key") == texts::key_answer_1);
  CHECK(play::correct_answer(sim, "saga") == texts::saga_answer_2);
}

TEST_CASE("Retries: only a unique key stops a retry that overlaps its original",
          "[retries-and-idempotency]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    for (const bool is_unique : {true, false}) {
      Session session{*find_sim("retries-and-idempotency"), seed};
      play::set(session, "unique-key", is_unique ? "true" : "false");
      play::moves(session, "dedupe=key-in-transaction hold ... deliver ... deliver ...");
      CHECK(play::model_of<Retries>(session).count(Operation::charge) == (is_unique ? 1 : 2));
    }
  }
}

TEST_CASE("Retries: the ledger shows that the lock stopped a retry", "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::moves(session, "dedupe=key hold ...");
  CHECK_FALSE(play::scene_shows(session, texts::key_lock));
  play::moves(session, "deliver ...");
  CHECK(play::scene_shows(session, texts::key_lock));
}

TEST_CASE("Retries: a double charge despite a key is blamed on the right cause",
          "[retries-and-idempotency]") {
  const auto outcome_of = [](std::string_view script) {
    Session session{*find_sim("retries-and-idempotency"), 1};
    play::moves(session, script);
    return play::model_of<Retries>(session).outcome();
  };
  CHECK(outcome_of("dedupe=key pause-write=true deliver ... server=false ... deliver ... "
                   "deliver ...") == Outcome::key_lost);
  CHECK(outcome_of("dedupe=key-in-transaction unique-key=false hold ... deliver ... deliver ... "
                   "deliver ...") == Outcome::overlapped);
}

TEST_CASE("Retries: a double charge is stamped and described before the order ends",
          "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::moves(session,
              "dedupe=key-in-transaction item=sold-out unique-key=false hold ... deliver ...");
  const Retries& model = play::model_of<Retries>(session);
  CHECK(play::scene_shows(session, "$40"));
  CHECK(card_stamp(model).first == texts::verdict_charges);
  CHECK(play::narrated(model).describe().find(texts::found_overlapped.view()) != std::string::npos);
  CHECK_FALSE(model.is_repeat(model.checkout().writes()[0]));
  CHECK(model.is_repeat(model.checkout().writes()[1]));
}

TEST_CASE("Retries: no timeout expires while the learner thinks", "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::moves(session, "deliver +600000 deliver ...");
  CHECK(play::model_of<Retries>(session).outcome() == Outcome::paid);
  CHECK(play::figure(session.model(), "attempts") == 1);
}

TEST_CASE("Retries: a saga that charges twice says how many messages have scrolled off",
          "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::moves(session, "item=sold-out deliver ... discard ... discard ...");
  for (int message = 0; message < 6; ++message) play::moves(session, "deliver ...");
  const Retries& model = play::model_of<Retries>(session);
  CHECK(model.total() == Retries::price);
  CHECK(model.is_total_wrong());
  CHECK(play::scene_shows(session, fill(texts::hidden, {{"count", 2}}), {1000, 560}));
  CHECK(play::scene_shows(session, fill(texts::earlier_total, {{"total", "$20"}})));
}

TEST_CASE("Retries: on both boards, a request can be delivered, dropped or delayed",
          "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::open_task(session, "overlap");
  for (int message = 0; message < 3; ++message) {
    for (const ImVec2 size : {ImVec2{1000, 560}, ImVec2{390, 410}}) {
      CHECK(play::scene_shows(session, texts::deliver_short, size));
      if (message % 2 == 0) CHECK(play::scene_shows(session, texts::hold_short, size));
    }
    play::moves(session, "deliver ...");
  }
}

TEST_CASE("Retries: on the narrow board, a retry shows its key", "[retries-and-idempotency]") {
  Session session{*find_sim("retries-and-idempotency"), 1};
  play::moves(session, "dedupe=key pay +1300 server=false +2600");
  const Retries& model = play::model_of<Retries>(session);
  CHECK(play::narrated(model).status_line().news == texts::unanswered.view());
  REQUIRE_FALSE(session.advance(play::long_enough));
  CHECK(play::scene_shows(
      session,
      fill(texts::with_key, {{"request", texts::retry},
                             {"key", play::model_of<Retries>(session).key(Operation::charge)}}),
      {390, 410}));
}

}  // namespace microsims::retries_sim
