#include "isolation_levels/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "../task_walk.hpp"
#include "stage/scene/space_time.hpp"

using namespace microsims;
using isolation_levels_sim::IsolationLevels;

namespace {

/// Steps the transactions in this order: "121".
void run_order(const IsolationLevels& sim, std::string_view order) {
  for (const char client : order) play::press(sim, client == '1' ? "step-1" : "step-2");
}

}  // namespace

TEST_CASE("Isolation Levels: a transaction can't step while it waits or after it ends",
          "[isolation-levels]") {
  const IsolationLevels sim{1};
  run_order(sim, "1212");
  CHECK_FALSE(play::enabled(sim, "step-2"));
  run_order(sim, "1");
  CHECK_FALSE(play::enabled(sim, "step-1"));
  CHECK_FALSE(sim.verdict());
  run_order(sim, "2");
  CHECK(sim.shows_anomaly());
  CHECK(sim.outcome() == 120);
  using isolation_levels_sim::VersionState;
  const auto& versions = sim.database().versions();
  CHECK(sim.state_of(versions[0]) == VersionState::old);
  CHECK(sim.state_of(versions[1]) == VersionState::lost);
  CHECK(sim.state_of(versions[2]) == VersionState::breaks_rule);
  CHECK(play::count_events(sim, "lost-update") == 1);
}

TEST_CASE("Isolation Levels: a retry reopens the verdict and reads the new balance",
          "[isolation-levels]") {
  const IsolationLevels sim{1};
  play::set(sim, "level", "repeatable-read");
  CHECK_FALSE(play::enabled(sim, "retry"));
  run_order(sim, "12121");
  CHECK(sim.aborted_client() == 1);
  CHECK(sim.verdict());
  play::press(sim, "retry");
  CHECK_FALSE(sim.verdict());
  run_order(sim, "222");
  CHECK(sim.outcome() == 170);
}

TEST_CASE("Isolation Levels: only read committed replaces its snapshot", "[isolation-levels]") {
  for (const auto& [level, savings] :
       {std::pair{"read-committed", 600}, {"repeatable-read", 500}}) {
    const IsolationLevels sim{1};
    play::set(sim, "scenario", "read-skew");
    play::set(sim, "level", level);
    run_order(sim, "122211");
    CHECK(sim.snapshot(0).back().value == savings);
    CHECK(sim.outcome() == 500 + savings);
  }
}

TEST_CASE("Isolation Levels: a waiting statement gets its reply when the other commits",
          "[isolation-levels]") {
  IsolationLevels sim{1};
  run_order(sim, "1212");
  sim.advance(play::long_enough);
  CHECK(sim.record().messages().size() == 4 + 3);
  run_order(sim, "1");
  sim.advance(play::long_enough);
  CHECK(sim.record().messages().size() == 5 + 5);
  CHECK_FALSE(sim.moving());
}

TEST_CASE("Isolation Levels: atomic updates belong to the deposits", "[isolation-levels]") {
  const IsolationLevels sim{1};
  play::set(sim, "scenario", "phantom");
  play::set(sim, "atomic", "true");
  run_order(sim, "1212");
  CHECK(sim.outcome() == 170);
  play::set(sim, "scenario", "phantom");
  CHECK_FALSE(sim.is_atomic());
  CHECK(sim.database().log().empty());
}

TEST_CASE("Isolation Levels: only write skew and phantoms need serializable",
          "[isolation-levels]") {
  using namespace isolation_levels_sim;
  for (const Anomaly anomaly :
       {Anomaly::lost_update, Anomaly::read_skew, Anomaly::write_skew, Anomaly::phantom}) {
    const Case& each = case_of(anomaly);
    const tx::Level needed =
        anomaly <= Anomaly::read_skew ? tx::Level::repeatable_read : tx::Level::serializable;
    for (const tx::Level level :
         {tx::Level::read_committed, tx::Level::repeatable_read, tx::Level::serializable}) {
      const ScheduleCounts counts = count_schedules(each.scenario(), level);
      CHECK(counts.anomalous < counts.schedules);
      CHECK((counts.anomalous == 0) == (level >= needed));
    }
  }
}

TEST_CASE("Isolation Levels: Messages drops the old schedule when the level changes",
          "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  play::moves(
      session,
      "step-1 ... step-2 ... step-1 ... step-1 ... step-2 ... step-2 +100 level=serializable");
  const Milliseconds changed_at = session.model().now();
  play::moves(session, "...");
  const Record& record = session.model().record();
  CHECK(record.last_hidden_message() == record.messages().back().number);
  play::moves(session, "step-1 ...");
  CHECK(message_window(session, 900).from >= changed_at);
}
