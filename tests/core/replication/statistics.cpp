#include "replication/statistics.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <stdexcept>

#include "random/distributions.hpp"
#include "replication/leaderless.hpp"
#include "replication/lost_writes.hpp"
#include "replication/multi_leader.hpp"
#include "replication/single_leader.hpp"

namespace database_statistics {

using namespace distributed;
using namespace distributed::replication;
using namespace distributed::simulation;

const Latency instant = Latency::constant(0);
const Latency nearby = Latency::constant(milliseconds(1));
const Latency erratic = Latency::exponential(milliseconds(5), milliseconds(40));

void wait(Database& database, Time time) {
  database.advance_to(database.now() + time);
}

// Writes take effect in the order of their numbers here, so a read is stale if its write is older than
// an acknowledged one. Node 0 is down for a while, and a single leader is replaced meanwhile.
Statistics check_stale_reads(Database& database, Generator rng) {
  std::size_t stale = 0;
  for (int step = 0; step < 60; ++step) {
    if (step == 20) database.crash(0);
    if (step == 40) database.restart(0);
    if (bernoulli(rng, 0.4)) {
      database.write(step);
      wait(database, milliseconds(10));
      continue;
    }
    std::uint32_t newest = 0;
    for (const WriteRecord& write : database.writes()) {
      if (write.acknowledged_at != never && !write.lost) newest = write.number;
    }
    const std::uint32_t read = database.read();
    wait(database, milliseconds(10));
    const ReadResult& result = database.result_of(read);
    const bool is_older = result.done() && result.version < newest;
    REQUIRE(result.stale() == is_older);
    stale += is_older;
  }
  const Statistics statistics = database.statistics();
  REQUIRE(statistics.stale == stale);
  REQUIRE(statistics.reads + statistics.writes == 60);
  return statistics;
}

TEST_CASE("One driver finds the stale reads of all three databases", "[replication]") {
  std::size_t stale[3] = {};
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    SingleLeader single{{.client_link = nearby,
                         .link = erratic,
                         .apply = Latency::constant(milliseconds(3)),
                         .failover_after = milliseconds(105)},
                        Generator{seed}};
    MultiLeader multi{{.client_link = nearby, .remote_link = erratic, .redirect_after = 0},
                      Generator{seed}};
    Leaderless leaderless{
        {.write_quorum = 1, .read_quorum = 1, .write_targets = 2, .client_link = nearby},
        Generator{seed}};
    std::size_t index = 0;
    for (Database* database : std::initializer_list<Database*>{&single, &multi, &leaderless}) {
      CAPTURE(seed, index);
      stale[index++] += check_stale_reads(*database, Generator{seed + 1000}).stale;
    }
  }
  for (const std::size_t count : stale) CHECK(count > 0);
}

TEST_CASE("Statistics count what clients were told, and how long they waited", "[replication]") {
  const Latency link = Latency::constant(milliseconds(5));
  SingleLeader single{{.client_link = link}, Generator{1}};
  MultiLeader multi{{.client_link = link}, Generator{1}};
  Leaderless leaderless{{.client_link = link}, Generator{1}};
  for (Database* database : std::initializer_list<Database*>{&single, &multi, &leaderless}) {
    CHECK_FALSE(database->statistics().mean_write_ms);
    CHECK_FALSE(database->statistics().mean_read_ms);
    CHECK_THROWS_AS(database->result_of(0), std::out_of_range);
    CHECK_THROWS_AS(database->result_of(1), std::out_of_range);
    for (const int value : {7, 8}) {
      database->write(value);
      wait(*database, seconds(1));
    }
    const std::uint32_t read = database->read();
    wait(*database, seconds(1));
    CHECK(database->result_of(read).value == 8);
    database->write(9);
    database->read();

    const Statistics statistics = database->statistics();
    CHECK(statistics.writes == 3);
    CHECK(statistics.acknowledged == 2);
    CHECK(statistics.lost == 0);  // 7 was merely overwritten
    CHECK(statistics.reads == 2);
    CHECK(statistics.answered == 1);
    CHECK(statistics.stale == 0);
    CHECK(statistics.mean_write_ms == 10);
    CHECK(statistics.mean_read_ms == 10);

    for (NodeId node = 0; node < database->size(); ++node) database->crash(node);
    const std::uint32_t unanswered = database->read();
    wait(*database, seconds(1));
    CHECK_FALSE(database->result_of(unanswered).done());
  }
}

TEST_CASE("A write that another replaces without knowing of it is lost in every database",
          "[replication]") {
  SingleLeader single{{}, Generator{1}};
  single.write(1);
  wait(single, milliseconds(20));
  single.crash(0);
  single.fail_over();
  single.write(2);

  MultiLeader multi{{}, Generator{1}};
  multi.write(0, 1);
  multi.write(2, 2);

  Leaderless leaderless{{.clients = 2, .policy = ConflictPolicy::last_write_wins}, Generator{1}};
  leaderless.write(1, {.client = 0, .context = VersionVector{}});
  leaderless.write(2, {.client = 1, .context = VersionVector{}});

  for (Database* database : std::initializer_list<Database*>{&single, &multi, &leaderless}) {
    wait(*database, seconds(2));
    const std::uint32_t read = database->read();
    wait(*database, seconds(1));
    CHECK(database->result_of(read).value == 2);
    CHECK(database->writes().front().lost);
    CHECK(database->statistics().acknowledged == 2);
    CHECK(database->statistics().lost == 1);
    CHECK(database->statistics().stale == 0);
  }
}

TEST_CASE("A read that lacks a concurrent write is stale unless its own value beats that write",
          "[replication]") {
  using enum ConflictPolicy;
  for (const ConflictPolicy policy : {last_write_wins, crdt, application}) {
    MultiLeader multi{{.policy = policy}, Generator{1}};
    multi.partition({{0, 1}});
    multi.write(0, 1);
    multi.write(2, 2);

    Leaderless leaderless{{.clients = 2, .write_quorum = 1, .read_quorum = 1, .policy = policy},
                          Generator{1}};
    leaderless.partition({{0, 1}});
    leaderless.write(1, {.client = 0, .targets = {0}, .context = VersionVector{}});
    leaderless.write(2, {.client = 1, .targets = {2}, .context = VersionVector{}});

    wait(multi, seconds(1));
    wait(leaderless, seconds(1));
    for (const NodeId node : {0U, 2U}) {
      multi.read(node);
      leaderless.read({.targets = {node}});
    }
    for (Database* database : std::initializer_list<Database*>{&multi, &leaderless}) {
      wait(*database, seconds(1));
      CHECK(database->result_of(1).stale());
      CHECK(database->result_of(2).stale() == (policy != last_write_wins));
    }
  }
}

TEST_CASE("A read that is sent just before an acknowledgment, at the same instant, isn't stale",
          "[replication]") {
  const auto check = [](auto database) {
    database.write(1);
    database.read(1);
    wait(database, 0);
    REQUIRE(database.writes().back().acknowledged_at == 0);
    database.read(1);
    wait(database, 0);
    CHECK_FALSE(database.result_of(1).stale());
    CHECK(database.result_of(2).stale());
  };
  check(SingleLeader{{.client_link = instant}, Generator{1}});
  check(MultiLeader{{.client_link = instant}, Generator{1}});
}

// The leader takes 50 writes a second, crashes, and is replaced long after its last message was due.
std::size_t lost_in_crash(ReplicationMode mode, Generator& rng) {
  SingleLeader database{{.nodes = 3, .mode = mode, .failover_after = seconds(1)}, rng.split()};
  for (double at = exponential(rng, 50); at < 0.3; at += exponential(rng, 50)) {
    database.advance_to(seconds(at));
    database.write(1);
  }
  database.advance_to(seconds(0.3));
  const auto only_on_leader = [](const WriteRecord& write) {
    return write.confirmed && !write.had(1) && !write.had(2);
  };
  const auto at_risk =
      std::count_if(database.writes().begin(), database.writes().end(), only_on_leader);
  database.crash(0);
  wait(database, seconds(2));
  REQUIRE(database.leader() != 0);
  REQUIRE(database.statistics().lost == static_cast<std::size_t>(at_risk));
  return database.statistics().lost;
}

TEST_CASE("A leader's crash loses the writes that no replica had, however late the failover is",
          "[replication]") {
  Generator rng{11};
  constexpr int crashes = 400;
  std::size_t lost = 0;
  for (int crash = 0; crash < crashes; ++crash) {
    lost += lost_in_crash(ReplicationMode::asynchronous, rng);
    REQUIRE(lost_in_crash(ReplicationMode::semi_synchronous, rng) == 0);
  }
  // The standard error is 3.5%.
  CHECK_THAT(static_cast<double>(lost) / crashes,
             Catch::Matchers::WithinRel(expected_lost_writes(50, 0.04), 0.11));
}

TEST_CASE("A leader that restarts sends again what its crash lost", "[replication]") {
  SingleLeader single{{}, Generator{1}};
  MultiLeader multi{{}, Generator{1}};
  for (Database* database : std::initializer_list<Database*>{&single, &multi}) {
    database->write(1);
    wait(*database, milliseconds(6));
    database->crash(0);
    for (const auto& message : database->in_flight()) {
      CHECK(message.loss == (message.to == database->client() ? Loss::none : Loss::sender_down));
    }
    wait(*database, seconds(1));
    CHECK(database->statistics().acknowledged == 1);
    CHECK(database->figures()->copies == 0);
    database->restart(0);
    wait(*database, seconds(1));
    CHECK(database->figures()->copies == 5);
    CHECK(database->statistics().lost == 0);
  }
}

TEST_CASE("Ten writes that lose to one are ten lost writes, however they are delivered") {
  for (const bool arrive_together : {false, true}) {
    CAPTURE(arrive_together);
    MultiLeader leaders({}, Generator{1});
    Leaderless replicas({.clients = 2, .policy = ConflictPolicy::last_write_wins}, Generator{1});
    if (arrive_together) leaders.partition({{0, 1}});
    for (int value = 1; value <= 10; ++value) {
      leaders.write(0, value);
      wait(leaders, milliseconds(1));
      replicas.write(value, {.client = 0});
      wait(replicas, milliseconds(1));
    }
    leaders.write(2, 99);
    const MessageId sent_by_first_client = replicas.messages_sent();
    replicas.write(99, {.client = 1, .context = VersionVector{}});
    // The winner comes first, and then the first client's writes one by one.
    for (MessageId id = 1; !arrive_together && id <= sent_by_first_client; ++id) {
      replicas.delay(id, milliseconds(50));
    }
    wait(leaders, seconds(1));
    leaders.heal();
    for (Database* database : std::initializer_list<Database*>{&leaders, &replicas}) {
      wait(*database, seconds(10));
      CHECK(database->value(0) == 99);
      CHECK(database->statistics().lost == 10);
    }
  }
}

}  // namespace database_statistics
