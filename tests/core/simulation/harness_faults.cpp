// Bugs of durability and timing, each of which only a disk, a client's crash, a pause or a clock exposes.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "simulation/harness.hpp"

namespace harness_faults_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;

template <typename Protocol>
void check_finds(const Harness<Protocol>& harness, const std::string& cause,
                 std::size_t most_steps) {
  const SearchResult result = harness.search(10'000);
  INFO(result.text());
  REQUIRE(result.failure);
  CHECK(result.failure->kind == Failure::Kind::broken);
  CHECK_THAT(result.text(), ContainsSubstring(cause));
  CHECK(result.failure->steps <= most_steps);
  CHECK(harness.run(result.failure->seed).value().text() == result.text());
}

enum class Slip {
  none,
  never_syncs,
  syncs_later,
  replies_before_sync,
  syncs_in_two_steps,
  deduplicates_in_memory,
  client_reuses_ids,
  client_stays_busy,
};

struct Deposit {
  enum class Kind : std::uint8_t { request, reply };
  Kind kind = Kind::request;
  int id = 0;
  std::int64_t value = 0;
};

struct LedgerMemory {
  int last_id = 0;
  Deposit pending;
};

struct LedgerDisk {
  int last_id = 0;
  bool is_busy = false;
  std::multiset<std::int64_t> values;
};

// Node 0 stores each value of its client, node 1, once. The client resends until it has a reply.
struct Ledger : ProtocolBase<Ledger, Deposit, LedgerMemory, LedgerDisk> {
  explicit Ledger(Slip planted)
      : ProtocolBase(1, 1, Latency::constant(milliseconds(3)), Generator{1}), slip(planted) {}

  bool is_busy() const { return memory(1).pending.id != 0 || disk(1).is_busy; }

  void deposit(std::int64_t value) {
    if (is_busy()) return;
    int& last_id = slip == Slip::client_reuses_ids ? memory(1).last_id : write_disk(1).last_id;
    memory(1).pending = {Deposit::Kind::request, ++last_id, value};
    write_disk(1).is_busy = slip == Slip::client_stays_busy;
    sync(1);
    timer(1, 0);
  }
  void timer(NodeId node, std::uint64_t) {
    if (node == 0) return sync(0);
    send(1, 0, memory(1).pending);
    set_timer(1, milliseconds(20), 0);
  }
  void receive(NodeId, NodeId node, const Deposit& message) {
    if (node == 0) return store(message);
    if (message.id != memory(1).pending.id) return;
    acknowledged.insert(std::exchange(memory(1).pending, {}).value);
    write_disk(1).is_busy = false;
    sync(1);
    cancel_timer(1, 0);
  }
  void store(const Deposit& request) {
    const Deposit reply{Deposit::Kind::reply, request.id};
    const bool in_memory = slip == Slip::deduplicates_in_memory;
    if (request.id <= (in_memory ? memory(0).last_id : disk(0).last_id)) return send(0, 1, reply);
    LedgerDisk& stored = write_disk(0);
    stored.values.insert(request.value);
    if (slip == Slip::syncs_in_two_steps) sync(0);
    memory(0).last_id = request.id;
    stored.last_id = request.id;
    if (slip == Slip::replies_before_sync) send(0, 1, reply);
    if (slip == Slip::syncs_later) {
      set_timer(0, milliseconds(5), 0);
    } else if (slip != Slip::never_syncs) {
      sync(0);
    }
    send(0, 1, reply);
  }

  Slip slip;
  std::set<std::int64_t> acknowledged;
};

Harness<Ledger> ledger_harness(Slip slip, HarnessOptions options = {}) {
  Harness harness{[slip](Draw&) { return Ledger{slip}; }, std::move(options)};
  harness.operation(
      "deposit", [](Ledger& ledger, Draw& draw) { ledger.deposit(draw.unique()); },
      [](const Ledger& ledger) { return !ledger.is_busy(); });
  harness.at_rest("each acknowledged value is stored once", [](const Ledger& ledger) {
    return std::all_of(ledger.acknowledged.begin(), ledger.acknowledged.end(),
                       [&](std::int64_t value) { return ledger.disk(0).values.count(value) == 1; });
  });
  return harness;
}

TEST_CASE("By default, the harness finds what a server or a client forgets to persist") {
  const auto [slip, cause, most_steps] = GENERATE(table<Slip, std::string, std::size_t>({
      {Slip::never_syncs, "and loses its unsynced writes", 4},
      {Slip::syncs_later, "and loses its unsynced writes", 4},
      {Slip::replies_before_sync, "* node 0 is about to sync its disk", 4},
      {Slip::syncs_in_two_steps, "* node 0 is about to sync its disk", 4},
      {Slip::deduplicates_in_memory, "* node 0 restarts", 5},
      {Slip::client_reuses_ids, "* client 1 crashes and restarts", 3},
      {Slip::client_stays_busy, "\"deposit\" hasn't succeeded", 2},
  }));
  check_finds(ledger_harness(slip), cause, most_steps);
}

TEST_CASE("A pass counts the pauses and crashes that took effect, and says why others didn't") {
  const SearchResult result = ledger_harness(Slip::none).search(200);
  INFO(result.text());
  CHECK(result.passed());
  CHECK(result.coverage.count(Fault::pause) > 0);
  CHECK(result.coverage.count(Fault::client_crash) > 0);
  CHECK_THAT(result.text(),
             ContainsSubstring("clock drifts, for lack of a max_drift in the option clocks"));

  Harness idle{[](Draw&) { return Ledger{Slip::none}; }};
  idle.operation("nothing", [](Ledger&, Draw&) {});
  idle.always("anything", [](Ledger&) { return true; });
  const SearchResult quiet = idle.search(50);
  CHECK(quiet.coverage.count(Fault::pause) == 0);
  CHECK_THAT(quiet.text(),
             ContainsSubstring("crashes before a sync, which found no unsynced write to lose"));
}

TEST_CASE("The options leave out crashes before a sync, and clients' crashes") {
  CHECK(
      ledger_harness(Slip::replies_before_sync, {.without = {Fault::crash}}).search(200).passed());
  CHECK(ledger_harness(Slip::client_reuses_ids, {.without = {Fault::client_crash}})
            .search(200)
            .passed());
}

// Its own members have the names of the base's, and its state survives a crash.
struct Plain : ProtocolBase<Plain, Deposit> {
  Plain() : ProtocolBase(1, 1, Latency::constant(milliseconds(3)), Generator{1}) {}
  void ping() { send(1, 0, {}); }
  void receive(NodeId, NodeId, const Deposit&) {}
  void on_restart(NodeId server) { ++restarts.at(server); }
  void pause(const char*) {}
  bool resume = false;
  int disk = 0;
  std::vector<int> restarts{0};
};

struct Mortal : ProtocolBase<Mortal, Deposit> {
  Mortal() : ProtocolBase(1, 1, Latency::constant(milliseconds(3)), Generator{1}) {}
  void ping() { send(1, 0, {}); }
  void receive(NodeId, NodeId, const Deposit&) {}
  void on_client_restart(NodeId) { ++client_restarts; }
  std::uint32_t client_restarts = 0;
};

TEST_CASE("Clients crash only in a protocol that is prepared for it") {
  Harness plain{[](Draw&) { return Plain{}; }};
  plain.operation("ping", [](Plain& nodes, Draw&) { nodes.ping(); });
  plain.always("no client crashes", [](Plain& nodes) { return nodes.network().crashes(1) == 0; });
  const SearchResult result = plain.search(200);
  CHECK(result.coverage.count(Fault::pause) > 0);
  CHECK_THAT(result.text(), ContainsSubstring("client crashes, for lack of a ProtocolBase with"));

  Harness mortal{[](Draw&) { return Mortal{}; }};
  mortal.operation("ping", [](Mortal& nodes, Draw&) { nodes.ping(); });
  mortal.always("it hears of each crash",
                [](Mortal& nodes) { return nodes.network().crashes(1) == nodes.client_restarts; });
  const SearchResult crashing = mortal.search(50);
  CHECK(crashing.passed());
  CHECK(crashing.coverage.count(Fault::client_crash) > 0);
  CHECK_THROWS_AS(Mortal{}.crash_client(0), std::out_of_range);
}

enum class Timing {
  none,
  no_margin,
  half_the_margin,
  trusts_the_grantors_clock,
  counts_from_the_grant,
  waits_for_its_timer,
  forgets_the_lease,
  reads_clock_too_early,
};

struct Grant {
  enum class Kind : std::uint8_t { ask, grant };
  Kind kind = Kind::ask;
  Time since = 0;
};

struct Tenure {
  Time until = 0;
};

// Node 0 leases something to nodes 1 and 2, for use with clocks that drift by up to 5%.
struct Leases : ProtocolBase<Leases, Grant, Tenure> {
  static constexpr Time term = milliseconds(100);

  explicit Leases(Timing planted)
      : ProtocolBase(1, 2, Latency::constant(milliseconds(1)), Generator{1}), bug(planted) {
    if (bug == Timing::reads_clock_too_early) memory(0).until = local_time(0);
  }

  void ask(NodeId client) { send(client, 0, {Grant::Kind::ask, local_time(client)}); }
  bool holds(NodeId client) const {
    if (bug == Timing::waits_for_its_timer) return memory(client).until != 0;
    return local_time(client) < memory(client).until;
  }

  void receive(NodeId from, NodeId node, const Grant& message) {
    if (node == 0) return grant(from, message);
    Time usable = term * 90 / 100;
    if (bug == Timing::no_margin) usable = term;
    if (bug == Timing::half_the_margin) usable = term * 95 / 100;
    const Time since = bug == Timing::counts_from_the_grant ? local_time(node) : message.since;
    if (since + usable <= local_time(node)) return;
    memory(node).until = since + usable;
    cancel_timer(node, 0);
    set_timer(node, memory(node).until - local_time(node), 0);
  }
  void grant(NodeId client, const Grant& request) {
    if (local_time(0) < memory(0).until) return;
    memory(0).until = local_time(0) + term;
    const bool uses_own_time = bug == Timing::trusts_the_grantors_clock;
    send(0, client, {Grant::Kind::grant, uses_own_time ? local_time(0) : request.since});
    set_timer(0, term, 0);  // so that a wait can end just as the lease does
  }
  void timer(NodeId node, std::uint64_t) {
    if (node != 0) memory(node).until = 0;
  }
  void on_restart(NodeId) {
    if (bug != Timing::forgets_the_lease) memory(0).until = local_time(0) + term;
  }

  Timing bug;
};

constexpr ClockBounds loose_clocks{.max_offset = seconds(1), .max_drift = 0.05};

Harness<Leases> leases_harness(Timing bug, HarnessOptions options = {.clocks = loose_clocks}) {
  Harness harness{[bug](Draw&) { return Leases{bug}; }, std::move(options)};
  harness.operation("ask",
                    [](Leases& leases, Draw& draw) { leases.ask(draw.number("at", 1U, 2U)); });
  harness.always("there is one holder",
                 [](const Leases& leases) { return !leases.holds(1) || !leases.holds(2); });
  return harness;
}

TEST_CASE("The harness finds each way in which a lease misjudges time") {
  const auto [bug, cause] = GENERATE(table<Timing, std::string>({
      {Timing::no_margin, "% slow"},
      {Timing::half_the_margin, "% fast"},
      {Timing::trusts_the_grantors_clock, " ahead"},
      {Timing::counts_from_the_grant, " resumes"},
      {Timing::waits_for_its_timer, " pauses"},
      {Timing::forgets_the_lease, "* node 0 restarts"},
  }));
  // A delayed message could stand in for a pause.
  HarnessOptions options{.without = {Fault::delay, Fault::duplicate}, .clocks = loose_clocks};
  // So could a long drift for an offset.
  if (bug == Timing::trusts_the_grantors_clock) options.without.push_back(Fault::clock_drift);
  check_finds(leases_harness(bug, options), cause, 12);
}

TEST_CASE("Clocks stay within their bounds, so a lease with enough margin passes") {
  Harness<Leases> harness = leases_harness(Timing::none);
  harness.always("the clocks are within bounds", [](const Leases& leases) {
    const Time most_drift = leases.now() / 20 + 1;
    const Time ahead = leases.local_time(1) - leases.now();
    return ahead >= -most_drift && ahead <= seconds(1) + most_drift;
  });
  const SearchResult result = harness.search(300);
  INFO(result.text());
  CHECK(result.passed());
  CHECK(result.coverage.count(Fault::clock_offset) > 100);
  CHECK(result.coverage.count(Fault::clock_drift) > 100);
}

TEST_CASE("A protocol that reads clocks doesn't pass with clocks that happen to be exact") {
  CHECK_THAT(leases_harness(Timing::no_margin, {}).search(20).failure.value().text(),
             ContainsSubstring("Set the option clocks"));
  CHECK(leases_harness(Timing::no_margin, {.clocks = ClockBounds{}}).search(100).passed());
  CHECK_THAT(leases_harness(Timing::reads_clock_too_early).search(20).failure.value().text(),
             ContainsSubstring("constructor must not advance time or read local_time()"));
  CHECK_THAT(ledger_harness(Slip::none, {.clocks = loose_clocks}).search(20).text(),
             ContainsSubstring("because no node reads local_time()"));
  for (const ClockBounds bounds : {ClockBounds{-1}, {never}, {0, -0.1}, {0, 1}}) {
    CHECK_THROWS_AS(leases_harness(Timing::none, {.clocks = bounds}).run(1), std::invalid_argument);
  }
}

// Node 0 sends node 1 numbered heartbeats, and node 1 echoes each.
struct Chatter : ProtocolBase<Chatter, Deposit> {
  Chatter() : ProtocolBase(2, 0, Latency::constant(milliseconds(1)), Generator{1}) { timer(0, 0); }
  void timer(NodeId, std::uint64_t) {
    send(0, 1, {Deposit::Kind::request, ++beats});
    if (beats < 1200) set_timer(0, milliseconds(1), 0);
  }
  void receive(NodeId from, NodeId to, const Deposit& message) {
    is_in_order = is_in_order && message.id == ++last[to];
    if (to == 1) send(to, from, {Deposit::Kind::reply, message.id});
  }
  bool agrees() const { return is_in_order && last[0] == beats; }
  int beats = 0;
  int last[2] = {};
  bool is_in_order = true;
};

TEST_CASE("A pause neither loses nor reorders messages, and its backlog is no message storm") {
  const Harness harness{[](Draw&) { return Chatter{}; },
                        {.without = {Fault::crash, Fault::partition, Fault::one_way_cut,
                                     Fault::loss, Fault::delay, Fault::duplicate},
                         .most_in_flight = 200}};
  const SearchResult result = harness.search(20);
  INFO(result.text());
  CHECK(result.passed());
  CHECK(result.coverage.count(Fault::pause) > 0);
}

}  // namespace harness_faults_test
