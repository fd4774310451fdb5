// The table of rejected_calls.cpp, for the simulated systems and their formulas.

#include <limits>

#include "coordination/lock_service.hpp"
#include "coordination/session_timeout.hpp"
#include "election/electorate.hpp"
#include "election/failover_times.hpp"
#include "failure/phi_accrual.hpp"
#include "failure/phi_course.hpp"
#include "failure/swim.hpp"
#include "gossip/dissemination.hpp"
#include "growth/grown_database.hpp"
#include "lag/apply_queue.hpp"
#include "queueing/load_test.hpp"
#include "queueing/read_replicas_law.hpp"
#include "random/elementary.hpp"
#include "rejected_calls.hpp"
#include "repair/replicated_rows.hpp"
#include "replication/baseball.hpp"
#include "replication/lag_course.hpp"
#include "replication/log_cluster.hpp"
#include "replication/log_divergence.hpp"
#include "replication/lost_writes.hpp"
#include "replication/multi_leader.hpp"
#include "replication/replica_set.hpp"
#include "replication/session_trial.hpp"
#include "replication/tunable_store.hpp"
#include "replication/two_sites.hpp"

namespace rejected_protocol_calls {

using namespace distributed;
using rejected_calls::check_rejects;
using simulation::never, simulation::seconds;

constexpr double not_a_number = std::numeric_limits<double>::quiet_NaN();
constexpr simulation::NodeId unknown = 99;

// A trace of a rejected call would change what is sent later, or when.
const auto traffic = [](auto& cluster) {
  cluster.advance_to(cluster.now() + seconds(2));
  return std::pair{cluster.messages_sent(), cluster.next_event()};
};

TEST_CASE("The engine's parts check their slots and instants", "[edges]") {
  using namespace simulation;
  check_rejects("EventHeap", EventHeap{},
                [](auto& heap) {
                  return std::pair{heap.push(1), heap.push(2)};
                },
                {[](auto& heap) { heap.pop(); }, [](auto& heap) { heap.remove(0); },
                 [](auto& heap) { heap.move(0, 1); }});
  REJECTS(EventQueue<int>{}.pop());
  REJECTS(NodeClock{.offset = 1}.read(never));
  REJECTS(NodeClock{.drift = not_a_number}.due(0, 1));
}

TEST_CASE("A load test rejects new options as a whole", "[edges]") {
  using namespace queueing;
  const auto answers = [](LoadTest& test) {
    test.start();
    test.advance(seconds(0.1));
    return std::tuple{test.tally().reads, test.tally().microseconds, test.database().nodes()};
  };
  check_rejects("LoadTest", LoadTest{{}, Generator{1}}, answers,
                {[](auto& test) { test.change({.traffic = {5}, .read_share = 2}); },
                 [](auto& test) { test.change({.replicas = 1, .retries = {.attempts = 0}}); },
                 [](auto& test) { test.change({.replicas = 1, .first_replica_speed = -1}); },
                 [](auto& test) { test.change({.traffic = {2e9}, .replicas = 1}); },
                 [](auto& test) { test.figures(4); }, [](auto& test) { test.waiting(4); }});
  REJECTS(stale_share_law({.read_share = not_a_number, .replicas = 0}));

  ApplyQueue late;
  late.advance(1e308);
  check_rejects("ApplyQueue", late, [](auto& queue) { return queue.now(); },
                {[](auto& queue) { queue.advance(1e308); }});
}

TEST_CASE("A shop rejects a setup, or machines that it lacks, without a trace", "[edges]") {
  using namespace growth;
  const auto latency = [](GrownDatabase& database) {
    database.advance_to(seconds(1));
    return std::pair{database.busy(0), database.gauges().p99_ms};
  };
  check_rejects(
      "GrownDatabase", GrownDatabase{{}, {}, Generator{1}}, latency,
      {[](auto& each) {
         each.change({.index = true}, {}, {.cores = {2, 0}});
       },
       [](auto& each) { each.change({.shards = 0}, {}); }, [](auto& each) { each.crash(1); },
       [](auto& each) { each.scan(1); }, [](auto& each) { each.is_leader(1); }});
  REJECTS(slowdown({}, {}, 1, {1, 0}));
  REJECTS(slowdown({}, {}, 0, {UINT32_MAX, 2}));
  REJECTS(at_risk_seconds({}, {2, 0}));
  REJECTS(cost_per_hour({.replicas = UINT32_MAX}));
  REJECTS(cost_per_hour({}, {.core_hour = not_a_number}));
}

TEST_CASE("Elections and locks check their nodes", "[edges]") {
  using namespace election;
  check_rejects("Raft", Raft{{}, Generator{1}}, traffic,
                {[](auto& raft) { raft.crash(unknown); }, [](auto& raft) { raft.restart(unknown); },
                 [](auto& raft) { raft.write(unknown); }, [](auto& raft) { raft.fate(1); },
                 [](auto& raft) { raft.set_past(unknown, {}, 1); },
                 [](auto& raft) { raft.set_timeout(unknown, 1); }});
  check_rejects(
      "Bully", Bully{{.heartbeat_interval = 50'000}, Generator{1}}, traffic,
      {[](auto& bully) { bully.crash(unknown); }, [](auto& bully) { bully.restart(unknown); },
       [](auto& bully) { bully.start_election(unknown); },
       [](auto& bully) { bully.set_timeout(unknown, 1); }});
  check_rejects("BullyProcess", BullyProcess{}, [](auto& process) { return process.round(); },
                {[](auto& process) { process.start(3, 3); },
                 [](auto& process) { process.waited(UINT32_MAX, 0); }});
  check_rejects(
      "Electorate", Electorate{{.algorithm = ElectionAlgorithm::bully}, Generator{1}},
      [](auto& nodes) {
        return std::pair{nodes.settled(), nodes.is_whole()};
      },
      {[](auto& nodes) { nodes.crash(unknown); }, [](auto& nodes) { nodes.cut(0, unknown, true); },
       [](auto& nodes) { nodes.write_to(unknown); },
       [](auto& nodes) { nodes.is_behind(unknown); }});
  REJECTS(RaftPromises{1}.look(0, {false, 0, 0, nullptr}));
  REJECTS(published_failover(0));
  REJECTS(published_failover(3));
  REJECTS(name_of(static_cast<ElectionMessage::Kind>(unknown)));

  using namespace coordination;
  check_rejects(
      "LockService", LockService{{}, Generator{1}}, traffic,
      {[](auto& service) { service.take_lock(3); }, [](auto& service) { service.pause(3); },
       [](auto& service) { service.crash(3); }, [](auto& service) { service.node_of(3); },
       [](auto& service) { service.holder_known_by(3); },
       [](auto& service) { service.silence(3); }});
  check_rejects("LockTable", LockTable{}, [](auto& table) { return table.sessions(); },
                {[](auto& table) {
                  table.apply(0, {LockOperation::open, 1});
                }});
  REJECTS(SessionTimeout{1, 4}.without_owner());
  REJECTS(SessionTimeout{infinity, infinity}.ended_for_nothing(1));
}

TEST_CASE("Gossip, detectors and repair check their members and times", "[edges]") {
  using namespace failure;
  Generator rng{1};
  Swim group{{.members = 2}, rng};
  group.crash(0);
  group.crash(1);
  check_rejects(
      "Swim", group, [](auto& each) { return each.running(0); },
      {[](auto& each) { each.observers(2, MemberState::dead); },
       [](auto& each) { each.restart(2); }, [](auto& each) { each.set_link(0, 2, false); }});
  REJECTS(PhiNormal{}.phi(not_a_number));
  REJECTS(PhiExponential{}.phi(not_a_number));
  REJECTS(PhiExponential{{.first_interval = infinity}});
  REJECTS(PhiNormal{{.first_estimate = 1e300}});
  REJECTS(watch(PhiNormal{}, {1, not_a_number}, 0.1, 2));
  REJECTS(PhiCourse{1, 0, {}}.silence(8));

  check_rejects("Dissemination", gossip::Dissemination{{.down = {3}}},
                [](auto& spread) { return spread.informed(); },
                {[](auto& spread) { spread.inform(3); }, [](auto& spread) { spread.inform(12); },
                 [](auto& spread) { spread.lose_contact(0); },
                 [](auto& spread) { spread.set_loss(not_a_number); }});
  check_rejects("ReplicatedRows", ReplicatedRows{{}, rng}, traffic,
                {[](auto& rows) { rows.write(16); }, [](auto& rows) { rows.read(16); },
                 [](auto& rows) { rows.leaf_of(16); }, [](auto& rows) { rows.compare(0, 3); },
                 [](auto& rows) { rows.crash(6); }});
}

template <typename Database>
void check_database(const char* name, const Database& database) {
  const auto after_write = [](Database& each) {
    each.write(1);
    return traffic(each);
  };
  check_rejects(name, database, after_write,
                {[](Database& each) { each.role(5); }, [](Database& each) { each.acked(5); },
                 [](Database& each) { each.client(1); }, [](Database& each) { each.crash(5); },
                 [](Database& each) { each.value(5); }, [](Database& each) { each.result_of(0); },
                 [](Database& each) {
                   each.partition({{0}, {5}});
                 }});
}

TEST_CASE("Replicated databases check their nodes, clients and writes", "[edges]") {
  using namespace replication;
  const Generator rng{1};
  check_database("SingleLeader", SingleLeader{{}, rng});
  check_database("MultiLeader", MultiLeader{{}, rng});
  check_database("Leaderless", Leaderless{{}, rng});
  REJECTS(MultiLeader({}, rng).leader_of(5));
  REJECTS(SingleLeader({.clients = SIZE_MAX}, rng));

  const auto latency = [](auto& each) { return each.network().latency(0, 1).mean(); };
  check_rejects("a cluster too small for a replica set", SingleLeader{{.nodes = 2}, rng}, latency,
                {[](auto& each) { ReplicaSetSettings{}.set_ways(each); },
                 [](auto& each) { lag_course(each, 2, 0, 0, 1); },
                 [](auto& each) { lag_course(each, 1, 1, 0, 1); },
                 [](auto& each) {
                   Generator own{1};
                   losses_of_failovers(each, 1, never, 1, own);
                 }});
  check_rejects("LogCluster", LogCluster{{}, rng}, traffic,
                {[](auto& each) { each.cut(0, 3); }, [](auto& each) { each.write(3, 1); },
                 [](auto& each) { each.pending({}); }});
  const simulation::Network network(4, simulation::Latency::constant(1));
  check_rejects(
      "TunableStore", TunableStore{network, 3, 0, rng}, traffic,
      {[](auto& store) { store.call({.client = 2}); },
       [](auto& store) { store.call({.client = 3, .staleness = -1}); },
       [](auto& store) { store.cut_off(3, true); }, [](auto& store) { store.is_newer(0, 1); }});
  check_rejects("TwoSites", TwoSites{1},
                [](auto& sites) {
                  return std::pair{sites.next_event(), sites.link()};
                },
                {[](auto& sites) { sites.write(2); }, [](auto& sites) { sites.set_link(0); },
                 [](auto& sites) { sites.steady(never); },
                 [](auto& sites) { sites.withdraw(0, {.amount = 1, .from = 99}); }});

  Retries retries;
  retries.add(1);
  simulation::Simulation<LeaderlessMessage> engine{network, rng};
  check_rejects("Retries", retries, [](auto& each) { return each.take_due(1, 5); },
                {[&](auto& each) { each.set_timer(engine, unknown, 1, 5); }});

  Generator own{1};
  REJECTS(try_session({.apply = {0, 1}, .read_after = 1e300}, Remedy::none, 5, own));
  REJECTS(common_length(std::vector<const std::vector<int>*>{}));
  REJECTS(merged<int>({nullptr}, std::less{}));
  REJECTS(figures_of({.had_at = {0, 0}}, {true}, 1, 0));
  REJECTS(missed_share({0}, 0, 0, 2));
  REJECTS(score_index(3, 0));
}

}  // namespace rejected_protocol_calls
