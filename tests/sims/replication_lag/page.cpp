// What the phone shows.

#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "../task_walk.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/texts.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

namespace {

using OnPhone = ReplicationLag::OnPhone;

std::size_t count_on_phone(const ReplicationLag& lag, OnPhone how) {
  std::size_t count = 0;
  for (const auto& comment : lag.page().comments) count += comment.how == how;
  return count;
}

}  // namespace

TEST_CASE("A comment is saved, gone after a reload, and back after the next", "[replication-lag]") {
  const play::ShowKeys keys{*find_sim("replication-lag")};
  ReplicationLag lag{1};
  CHECK(count_on_phone(lag, OnPhone::there) == 2);
  play::press(lag, "write");
  CHECK(lag.page().status == OnPhone::sending);
  lag.advance(0.5);
  CHECK(lag.page().status == OnPhone::saved);
  play::press(lag, "read");
  CHECK(lag.page().status == OnPhone::loading);
  lag.advance(0.6);
  CHECK(lag.page().status == OnPhone::gone);
  CHECK(play::says(play::narrated(lag).status_line().news, replication_lag_texts::is_gone));

  // The replica catches up; the page does not.
  lag.advance(play::long_enough);
  CHECK(count_on_phone(lag, OnPhone::gone) == 1);
  CHECK(play::says(play::narrated(lag).status_line().news, replication_lag_texts::has_it_now));
  play::press_and_wait(lag, "read", play::long_enough);
  CHECK(lag.page().status == OnPhone::back);
  CHECK(count_on_phone(lag, OnPhone::there) == 3);
}

TEST_CASE("Visitors see the comments that a cut has lost, and none if the leader waits",
          "[replication-lag]") {
  for (const bool waits : {false, true}) {
    ReplicationLag lag{1};
    if (waits) play::set(lag, "mode", "semi-synchronous");
    play::set(lag, "rate", "120");
    play::press_and_wait(lag, "others-write", 5);
    play::set(lag, "cut-leader", "true");
    lag.advance(5);
    REQUIRE(lag.shows_visitors());
    CHECK(lag.set().lost().empty() == waits);
    CHECK(count_on_phone(lag, OnPhone::lost) == lag.set().lost().size());
  }
}

TEST_CASE("Comments of others that a second reload lacks leave gaps", "[replication-lag]") {
  ReplicationLag lag{1};
  play::set(lag, "read-from", "leader");
  play::press_and_wait(lag, "burst", 1);
  play::press_and_wait(lag, "read", 0.6);
  CHECK(count_on_phone(lag, OnPhone::there) == 12);
  play::set(lag, "read-from", "replica-3");
  play::press_and_wait(lag, "read", 0.6);
  CHECK(count_on_phone(lag, OnPhone::gone) == 10);
}

TEST_CASE("A write that was sent to a crashed leader isn't shown going to the new one",
          "[replication-lag]") {
  namespace texts = replication_lag_texts;
  Session session{*find_sim("replication-lag"), 1};
  session.navigator().play_freely();
  play::press(session, "write");
  CHECK(play::scene_shows(session, texts::group_write));
  CHECK(play::scene_shows(session, texts::phone_saving));
  play::press(session, "crash-leader");
  for (const double seconds : {0.05, 10.0}) {
    REQUIRE_FALSE(session.advance(seconds));
    CHECK(play::narrated(session).status_line().news ==
          joined(joined(fill(texts::crashed, {{"node", texts::the_first_leader}}),
                        fill(texts::took_over, {{"node", texts::replica_1}})),
                 texts::write_vanished));
    for (const ImVec2 size : play::scene_sizes) {
      CHECK_FALSE(play::scene_shows(session, texts::group_write, size));
      CHECK(play::scene_shows(session, texts::phone_unsaved, size));
    }
  }
}

TEST_CASE("A lost write counts as acknowledged while its acknowledgment is in flight",
          "[replication-lag]") {
  const play::ShowKeys keys{*find_sim("replication-lag")};
  ReplicationLag lag{1};
  play::press(lag, "write");
  for (int i = 0; i < 100 && !lag.set().last_own()->confirmed; ++i) lag.advance(0.01);
  play::press(lag, "crash-leader");
  REQUIRE(lag.set().last_own()->lost);
  REQUIRE(lag.set().last_own()->acknowledged_at == distributed::simulation::never);
  CHECK(
      play::says(play::narrated(lag).status_line().news, replication_lag_texts::lost_though_saved));
  CHECK(play::says(play::narrated(lag).describe(), replication_lag_texts::done_comes));
}

TEST_CASE("A page has the comments in the node's log, also if one overtook another",
          "[replication-lag]") {
  ReplicationLag lag{1};
  play::press(lag, "write");
  lag.inject_fault(lag.record().messages().back(), Fault::delay);
  play::press_and_wait(lag, "write", 1);
  play::press_and_wait(lag, "read-0", 0.6);
  // The first comment hasn't reached the leader, so nobody has seen it, and it isn't missing.
  CHECK(count_on_phone(lag, OnPhone::there) == 3);
  play::press_and_wait(lag, "read-0", 0.6);
  CHECK(count_on_phone(lag, OnPhone::sending) == 1);

  lag.advance(play::long_enough);
  REQUIRE(lag.set().cluster().is_newer(3, 4));
  play::press_and_wait(lag, "read-0", play::long_enough);
  CHECK(count_on_phone(lag, OnPhone::there) == 4);
  CHECK(lag.page().status == OnPhone::there);
}
