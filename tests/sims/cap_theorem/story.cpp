// Checks each step of the CAP story, and the scene's other states, against what is drawn.

#include <catch2/catch_test_macros.hpp>

#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "cap_theorem/experiments.hpp"
#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

void check_bank_shows(const Session& session, std::initializer_list<std::string> labels) {
  for (const ImVec2 size : play::scene_sizes) {
    for (const std::string& label : labels) {
      INFO(label << " at a width of " << size.x);
      CHECK(play::scene_shows(session, label, size));
    }
  }
}

}  // namespace

TEST_CASE("Each CAP task describes what the learner did", "[cap][stories]") {
  namespace key = cap_theorem_texts;
  const auto pair = [](std::string_view label, std::string_view value) {
    return phrase({label, "\n", value});
  };
  const auto missing = [](const char* amount) {
    return fill(key::unaccounted, {{"amount", amount}});
  };
  const std::string atm_b = fill(key::client, {{"client", "B"}});
  play::check_outcomes(
      "cap-theorem",
      {{"majority", "read-b ...", key::withdraw_first},
       {"majority", "write-a-and-pause ...", key::time_is_paused, {"$500"}},
       {"majority",
        "write-a-and-pause ... read-b ...",
        key::majority_result,
        {pair(atm_b, "$400"), key::in_both, key::was_old}},
       {"majority", "write-a ... read-b ...", key::majority_agreed},
       {"fast", "read-b ...", key::fast_fresh},
       {"fast", "write-a-and-pause ... read-b ... read-b ... choice=cp read-b ...",
        key::fast_stale},
       {"partition", "read-b ...", key::partition_whole},
       {"partition", "write-a ...", key::partition_early},
       {"partition", "write-a ... cut", key::partition_down},
       {"partition", "write-a ... cut read-b ...", key::partition_unsure},
       {"partition", "write-a ... cut read-b ... write-a ...", key::partition_result},
       {"partition", "cut write-a ...", key::partition_paid},
       {"partition",
        "cut write-a ... read-b ...",
        key::partition_result,
        {pair(atm_b, key::reply_error), key::stamp_no_majority, key::is_consistent,
         key::not_available}},
       {"available", "read-b ...", key::withdraw_first},
       {"available",
        "write-a ... read-b ...",
        key::available_result,
        {pair(atm_b, "$500"), key::old_value, key::not_consistent, key::why_missed,
         key::is_available}},
       {"partition", "write-a ... write-a ... write-a ... write-a ... write-a ...",
        key::account_empty},
       {"fast", "write-a ... write-a ... write-a ... write-a ... write-a ...", key::account_empty},
       {"available",
        "write-a ... write-a ... write-a ... write-a ... write-a ... write-a ...",
        {},
        {key::stamp_declined}},
       {"heal", "write-b ...", key::heal_diverged, {pair("$150", key::debited)}},
       {"heal", "heal ...", key::heal_no_conflict},
       {"heal",
        "write-b ... heal ...",
        key::heal_result,
        {pair("$150", key::cash), missing("$100"), key::stamp_lost}},
       {"heal", "write-b ... write-b ... heal ...", key::heal_extra, {pair("$200", key::cash)}},
       {"race", "read-a ... write-a ...", key::race_honest},
       {"race", "read-a read-b ... write-a ... write-b +2000", {}, {pair("$100", key::debited)}},
       {"race",
        "read-a read-b ... write-b ... write-a ...",
        key::race_result,
        {pair("$150", key::cash), missing("$50")}},
       {"outage", "node-1=false read-a ...", key::outage_answered},
       {"outage", "node-1=false node-2=false", key::outage_spent},
       {"outage", "cut node-4=false", key::outage_spent},
       {"outage", "node-5=false", key::outage_wasted},
       {"heist", "read-a ... write-a ...", key::heist_stuck, {pair("$100", key::cash)}},
       {"heist", "read-a read-b ... write-b ...", key::heist_stuck},
       {"heist", "read-a read-b ... write-a ... read-a ... write-a ...", {}},
       {"heist", "read-a read-b ... write-a ... read-a ... write-a ... read-b ...",
        key::heist_stuck},
       {"heist",
        "read-a read-b ... write-a ... read-a ... write-a ... write-b ... read-b ... write-b ...",
        key::heist_short},
       {"heist",
        "read-a read-b ... write-a read-a ... write-a ... write-b ... read-a ... write-a ...",
        key::heist_raced}});
  CHECK(play::correct_answer("cap-theorem", "partition") == key::partition_answer_3);
  CHECK(play::correct_answer("cap-theorem", "heal").view() == CapTheorem::dollars(500 - 50));
}

TEST_CASE("Without a partition, an AP read is stale and a CP read is slow", "[cap][stories]") {
  namespace key = cap_theorem_texts;
  Session session{*find_sim("cap-theorem"), 1};
  play::open_task(session, "fast");
  play::moves(session,
              "write-a-and-pause ... read-b ... choice=cp write-a-and-pause ... read-b ...");
  CHECK(play::correct_answer("cap-theorem", "fast") == key::fast_answer_1);
  check_bank_shows(session, {fill(key::ap_read, {{"time", ms_text(10)}}),
                             fill(key::cp_read, {{"time", ms_text(162)}}), key::read_repaired});
}

TEST_CASE("A read and a write can overdraw an account that stays linearizable", "[cap]") {
  CapTheorem cap{1};
  play::set(cap, "withdrawal", "read-then-write");
  play::set(cap, "opening", "100");
  CHECK_FALSE(cap.controls().find("write-a")->is_enabled());
  for (const char* key : {"read-a", "read-b", "write-a", "write-b", "read-a"})
    play::press_and_wait(cap, key, play::long_enough);
  CHECK(cap.cash_paid() == 150);
  CHECK(cap.newest_balance() == 50);
  CHECK(cap.consistent());
  CHECK_FALSE(cap.controls().find("write-a")->is_enabled());  // $50 doesn't cover $100
}

TEST_CASE("A balance is marked until the other site has it", "[cap]") {
  namespace key = cap_theorem_texts;
  Session session{*find_sim("cap-theorem"), 1};
  session.navigator().play_freely();
  const auto shows = [&](const char* balance, Text mark) {
    return play::scene_shows(session, phrase({balance, "\n", mark}));
  };
  play::moves(session, "choice=ap cut write-a ...");
  CHECK((shows("$400", key::is_new) && shows("$500", key::is_old)));
  play::moves(session, "write-b ...");
  CHECK((shows("$400", key::in_conflict) && shows("$450", key::in_conflict)));
  play::moves(session, "heal ...");
  for (const Text mark : {key::is_new, key::is_old, key::in_conflict})
    CHECK_FALSE(shows("$450", mark));
}

TEST_CASE("An overdraft is pointed out", "[cap]") {
  Session session{*find_sim("cap-theorem"), 1};
  session.navigator().play_freely();
  play::moves(
      session,
      "opening=100 choice=ap at-heal=keep-both cut write-a write-b ... heal ... read-a ...");
  check_bank_shows(session, {cap_theorem_texts::stamp_overdrawn, CapTheorem::dollars(-50)});
}

TEST_CASE("A crashed replica doesn't count toward a majority", "[cap]") {
  CapTheorem cap{1};
  REQUIRE_FALSE(cap.controls().set("node-4", false));
  CHECK(cap.controls().set("node-5", false));  // the last one at its site
  REQUIRE_FALSE(cap.controls().set("node-1", false));
  play::press_and_wait(cap, "write-a", play::long_enough);
  CHECK(cap.cash_paid() == 100);

  play::press(cap, "cut");
  play::press_and_wait(cap, "write-a", play::long_enough);
  CHECK(cap.sites().reached(0) == 2);
  CHECK(cap.sites().requests().back().outcome == SiteRequest::error);

  REQUIRE_FALSE(cap.controls().set("node-1", true));
  play::press_and_wait(cap, "read-a", play::long_enough);
  CHECK(cap.screen_of(0).head == CapTheorem::dollars(400));
  CHECK_FALSE(cap.moving());
}

TEST_CASE("A violation stays on the meter until the mode changes", "[cap]") {
  namespace texts = cap_theorem_texts;
  Session session{*find_sim("cap-theorem"), 1};
  session.navigator().play_freely();
  play::moves(session, "choice=ap cut write-a ... write-b ... heal ...");
  play::set(session, "node-1", "false");
  check_bank_shows(session, {texts::not_consistent, texts::why_conflict});
  play::press(session, "read-a");
  REQUIRE_FALSE(session.advance(play::long_enough));
  check_bank_shows(session, {texts::not_consistent});
  play::set(session, "choice", "cp");
  check_bank_shows(session, {phrase({texts::consistency, "\n", texts::not_measured})});
  CHECK(play::narrated(session).status_line().news == texts::mode_changed.view());
}

TEST_CASE("The partition experiment reports CP reads even in AP mode", "[cap]") {
  namespace texts = cap_theorem_texts;
  Session session{*find_sim("cap-theorem"), 1};
  play::set(session, "choice", "ap");
  Watched watched{session};
  Tweens tweens;
  Pointer pointer;
  MessageHighlight highlight;
  const Box region{0, 0, 900, 320};
  const Canvas canvas{region,
                      light_theme(),
                      watched.context.fonts(),
                      watched.context.draw_list(),
                      tweens,
                      pointer,
                      highlight,
                      false};
  cap_experiments::explain_partitions(canvas, region, play::model_of<CapTheorem>(session));
  const auto& table = canvas.answer().table;
  REQUIRE(table.size() == 4);
  CHECK(table[1][2].words == texts::fate_error.view());
  CHECK(table[2][2].words == texts::fate_error.view());
  CHECK(table[3][2].words == texts::fate_fresh.view());
}

TEST_CASE("The majorities of a write at A and a read at B share one replica", "[cap]") {
  CapTheorem cap{1};
  for (const char* key : {"write-a", "read-b"}) play::press_and_wait(cap, key, play::long_enough);
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    CHECK(cap.replica(node).was_written == (node < 3));
    CHECK(cap.replica(node).was_read == (node == 0 || node >= 3));
  }
  const std::string overlap =
      fill(cap_theorem_texts::told_overlap, {{"nodes", CapTheorem::replica_name(0)}});
  CHECK(play::narrated(cap).describe().find(overlap) != std::string::npos);
}

TEST_CASE("A refused request stays on the meter after the partition heals", "[cap]") {
  namespace texts = cap_theorem_texts;
  CapTheorem cap{1};
  for (const char* key : {"cut", "read-b"}) play::press_and_wait(cap, key, play::long_enough);
  CHECK(cap.problem_at(1) == texts::stamp_no_majority);
  for (const char* key : {"heal", "read-b"}) play::press_and_wait(cap, key, play::long_enough);
  CHECK(cap.guarantees()[1].words == texts::why_unserved.view());
  CHECK(play::narrated(cap).describe().find(texts::not_available.view()) != std::string::npos);
}
