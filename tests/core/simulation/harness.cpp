#include "simulation/harness.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "history/models.hpp"
#include "history/recorder.hpp"
#include "seeds.hpp"
#include "simulation/cluster.hpp"
#include "simulation/protocol_base.hpp"
#include "simulation/shrink.hpp"

namespace harness_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;

enum class Bug {
  none,
  takes_older_value,
  forgets_retries,
  ignores_restored_link,
  counts_duplicates,
  accepts_negative,
  rejects_too_late,
  throws_when_down,
};

struct Update {
  enum class Kind : std::uint8_t { value, ack };
  Kind kind = Kind::value;
  std::int64_t value = 0;
};

std::string describe(const Update& update) {
  return (update.kind == Update::Kind::value ? "value " : "ack ") + std::to_string(update.value);
}

// Node 0 sends its latest value to node 1 until that is acknowledged, but not over a cut link.
struct Mirror : Cluster<Update> {
  Mirror(Bug planted, Draw& draw)
      : Cluster({2, draw.latency("latency", milliseconds(10))}, Generator{1}), bug(planted) {
    if (bug != Bug::ignores_restored_link) simulation_.watch_links();
  }

  void write(std::int64_t value) {
    if (bug == Bug::rejects_too_late) timeout += 1;
    if (value < 0 && bug != Bug::accepts_negative) throw std::invalid_argument("negative");
    if (!up(0) && bug == Bug::throws_when_down) throw std::runtime_error("node 0 is down");
    if (!up(0)) return;
    values[0] = value;
    send();
  }
  void send() {
    if (acked == values[0] || !network().connected(0, 1)) return;
    simulation_.send(0, 1, {Update::Kind::value, values[0]});
    simulation_.cancel_timers(0);
    simulation_.set_timer(0, timeout, 7);
  }
  void receive(NodeId, NodeId, const Update& update) {
    if (update.kind == Update::Kind::ack) {
      acked = std::max(acked, update.value);
      return;
    }
    const bool is_new = update.value > values[1];
    if (!applied.contains(update.value) || bug == Bug::counts_duplicates)
      applied.insert(update.value);
    if (is_new || bug == Bug::takes_older_value) values[1] = update.value;
    simulation_.send(1, 0, {Update::Kind::ack, update.value});
  }
  void timer(NodeId, std::uint64_t) { send(); }
  void links_restored() { send(); }

  void advance_to(Time time) { simulation_.advance_to(time, *this); }
  void crash(NodeId node) { network().crash(node); }
  void restart(NodeId node) {
    network().restart(node);
    if (bug != Bug::forgets_retries) send();
  }
  bool settled() const { return acked == values[0] && simulation_.quiet(); }
  bool agrees() const { return values[0] == values[1]; }

  Bug bug;
  Time timeout = milliseconds(50);
  std::int64_t values[2] = {};
  std::int64_t acked = 0;
  std::multiset<std::int64_t> applied;
};

Harness<Mirror> harness_for(Bug bug, HarnessOptions options = {}) {
  Harness harness{[bug](Draw& draw) { return Mirror{bug, draw}; }, std::move(options)};
  harness.operation("write", [](Mirror& mirror, Draw& draw) { mirror.write(draw.unique()); });
  harness.invalid_call("write -1", [](Mirror& mirror, Draw&) { mirror.write(-1); });
  harness.always("no value is applied twice",
                 [](const Mirror& mirror) { return mirror.applied.count(mirror.values[1]) <= 1; });
  harness.state([](const Mirror& mirror) { return "copy " + std::to_string(mirror.values[1]); });
  return harness;
}

TEST_CASE("The harness passes a correct protocol", "[harness]") {
  check_seeds(harness_for(Bug::none));
}

TEST_CASE("The harness finds each planted bug, names the property and shrinks the run") {
  const auto [bug, property, most_steps] = GENERATE(table<Bug, std::string, std::size_t>({
      {Bug::takes_older_value, "the replicas agree at rest", 4},
      {Bug::forgets_retries, "the cluster settles after the faults stop", 2},
      {Bug::ignores_restored_link, "the cluster settles after the faults stop", 3},
      {Bug::counts_duplicates, "no value is applied twice", 2},
      {Bug::accepts_negative, "an invalid call is rejected", 1},
      {Bug::rejects_too_late, "a rejected call changes nothing", 2},
      {Bug::throws_when_down, "valid calls don't throw", 2},
  }));
  const Harness<Mirror> harness = harness_for(bug, {.without = {Fault::pause}});
  const std::optional<Failure> failure = harness.search(500).failure;
  REQUIRE(failure);
  INFO(failure->text());
  CHECK(failure->property == property);
  CHECK(failure->steps <= most_steps);
  CHECK(harness.run(failure->seed)->text() == failure->text());
}

TEST_CASE("A failure shows the options, operations, faults, messages, timers and state") {
  const HarnessOptions only_losses{.without = {Fault::crash, Fault::power_loss, Fault::partition,
                                               Fault::one_way_cut, Fault::delay, Fault::duplicate,
                                               Fault::pause}};
  Harness<Mirror> lossy = harness_for(Bug::counts_duplicates, only_losses);
  const Failure failure = lossy.search(500).failure.value();
  const std::string text = failure.text();
  CHECK_THAT(failure.full_transcript, ContainsSubstring(" is lost ("));
  for (const char* part :
       {"Options: latency ", "> write: value ", " to node 1: value ", "node 1 receives m",
        " (lost)", "node 0's timer fires (token 7)", "State: copy "}) {
    CHECK_THAT(text, ContainsSubstring(part));
  }
  CHECK(text.find("> write") < text.find("sends m1"));
}

TEST_CASE("The harness leaves out the faults and promises that a protocol doesn't claim") {
  CHECK_FALSE(harness_for(Bug::forgets_retries, {.without = {Fault::crash, Fault::power_loss}})
                  .search(200)
                  .failure);

  Harness<Mirror> restless = harness_for(Bug::forgets_retries);
  restless.settles_if([](const Mirror&) { return false; });
  CHECK_FALSE(restless.search(200).failure);

  Harness<Mirror> diverging = harness_for(Bug::takes_older_value);
  diverging.agrees_if([](const Mirror&) { return false; });
  CHECK_FALSE(diverging.search(200).failure);
}

TEST_CASE("The harness restarts a node that an operation crashed") {
  Harness<Mirror> harness = harness_for(Bug::none);
  harness.operation("crash the copy", [](Mirror& mirror, Draw&) { mirror.crash(1); });
  CHECK_FALSE(harness.search(200).failure);
}

TEST_CASE("The harness can demand that a cluster settle before its repairs") {
  CHECK(harness_for(Bug::none, {.settles_unrepaired = true}).search(200).failure.value().property ==
        "the cluster settles without repairs");
}

struct Spinner : ProtocolBase<Spinner, Update> {
  Spinner() : ProtocolBase(1, 0, Latency::constant(1), Generator{1}) { set_timer(0, 0, 0); }
  void receive(NodeId, NodeId, const Update&) {}
  void timer(NodeId node, std::uint64_t token) { set_timer(node, 0, token); }
};

TEST_CASE("The harness reports timers that keep the clock from moving") {
  const Harness harness{[](Draw&) { return Spinner{}; }, {.steps = 0}};
  CHECK_THAT(harness.search(1).text(), ContainsSubstring("the clock stands still"));
}

TEST_CASE("A property can say what is wrong") {
  Harness<Mirror> harness = harness_for(Bug::none);
  harness.always("nothing is copied", [](const Mirror& mirror) -> Check {
    if (mirror.values[1] != 0) return Check::broken("node 1 has a value");
    return true;
  });
  CHECK_THAT(harness.search(200).failure.value().text(), ContainsSubstring("! node 1 has a value"));
}

// Sends nothing unless it is asked to, and counts what happens to it.
struct Idle : ProtocolBase<Idle, Update> {
  explicit Idle(std::uint64_t& restarts)
      : ProtocolBase(2, 1, Latency::constant(milliseconds(5)), Generator{1}),
        restarted(&restarts) {}
  void ping() { send(2, 0, {}); }
  void receive(NodeId, NodeId, const Update&) {}
  void on_restart(NodeId) { ++*restarted; }
  std::uint64_t* restarted;
};

TEST_CASE("A passing search counts the operations and the faults that had a target") {
  std::uint64_t restarts = 0;
  std::uint64_t pings = 0;
  Harness harness{[&](Draw&) { return Idle{restarts}; }, {.without = {Fault::one_way_cut}}};
  harness.always("the client is up", [](const Idle& idle) { return idle.up(2); });
  const Coverage quiet = harness.search(100).coverage;
  CHECK(quiet.seeds == 100);
  CHECK(quiet.count(Fault::crash) + quiet.count(Fault::power_loss) == restarts);
  CHECK(quiet.count(Fault::partition) > 0);
  CHECK(quiet.count(Fault::delay) + quiet.count(Fault::duplicate) == 0);

  harness.operation("ping", [&](Idle& idle, Draw&) {
    ++pings;
    idle.ping();
  });
  harness.may_fail("ping", "nobody replies");
  const SearchResult result = harness.search(100);
  CHECK(result.coverage.operations == pings);
  CHECK(result.coverage.count(Fault::duplicate) > 0);
  CHECK_THAT(result.text(),
             ContainsSubstring("Passed. Seeds: 100, operations: " + std::to_string(pings)));
  CHECK_THAT(result.text(), ContainsSubstring("one-way cuts: 0, "));
}

// A client, node 2, reads from node 0, which always returns `value`.
struct Reader : ProtocolBase<Reader, Update> {
  Reader(std::int64_t returned = 0)
      : ProtocolBase(2, 1, Latency::constant(milliseconds(5)), Generator{1}), value(returned) {}
  std::size_t record() { return history.call({history::RegisterModel::read}, 2); }
  void read() { send(2, 0, {Update::Kind::value, static_cast<std::int64_t>(record())}); }
  void receive(NodeId, NodeId to, const Update& update) {
    if (to == 0) return send(0, 2, {Update::Kind::ack, update.value});
    history.answer(static_cast<std::size_t>(update.value), value);
  }
  std::int64_t value;
  history::Recorder<history::RegisterModel> history;
};

Harness<Reader> reader_harness(std::int64_t value = 0, HarnessOptions options = {}) {
  Harness harness{[value](Draw&) { return Reader{value}; }, std::move(options)};
  harness.operation("read", [](Reader& reader, Draw&) { reader.read(); });
  return harness;
}

template <typename Protocol>
void check_linearizable(Harness<Protocol>& harness) {
  harness.at_rest("linearizable", [](Protocol& reader) { return reader.history.violation(); });
}

struct Forgiving : Reader {
  bool agrees() { return false; }
  bool settled() { return true; }
  std::size_t size() { return 1; }
};

TEST_CASE("The harness uses a protocol's members even if they aren't const") {
  Harness harness{[](Draw&) { return Forgiving{}; }};
  harness.always("only node 0 crashes", [](Forgiving& nodes) { return nodes.up(1); });
  CHECK(harness.search(1).failure.value().property == "the replicas agree at rest");
  harness.agrees_if([](Forgiving&) { return false; });
  harness.operation("read", [](Forgiving& nodes, Draw&) { nodes.read(); });
  CHECK_FALSE(harness.search(100).failure);
}

struct Misdeclared : Reader {
  struct Note {
    std::string describe() const;
  };
  void crash(NodeId, Time);
  const Network& network() const;
  Reader cluster() const;
  std::string transcript();
  void drop();
  void links_restored(NodeId);
  int size = 0;

 private:
  bool agrees() const;
};

TEST_CASE("A protocol's member with the wrong signature is detected") {
  using namespace protocol_members;
  using Wrong = Misdeclared;
  STATIC_CHECK(declares_agrees<Wrong> && !has_agrees<Wrong>);
  STATIC_CHECK(declares_size<Wrong> && !has_size<Wrong> && !has_constant_size<Wrong>);
  STATIC_CHECK(declares_crash<Wrong> && !can_crash<Wrong>);
  STATIC_CHECK(declares_network<Wrong> && !has_network<Wrong>);
  STATIC_CHECK(declares_cluster<Wrong> && !has_cluster<Wrong>);
  STATIC_CHECK(declares_transcript<Wrong> && !has_transcript<Wrong>);
  STATIC_CHECK(declares_drop<Wrong> && !has_messages<Wrong>);
  STATIC_CHECK(declares_drop<const Reader> && !has_messages<const Reader>);
  STATIC_CHECK(misdeclares_links_restored<Wrong>);
  STATIC_CHECK(misdeclares_describe<Reader, Wrong::Note>);
  STATIC_CHECK(!misdeclares_describe<Reader, Update>);
}

TEST_CASE("A search that never reaches a situation isn't a pass") {
  Harness<Reader> harness = reader_harness();
  check_linearizable(harness);
  harness.sometimes("a server is down", [](Reader& reader) { return !reader.up(0); });
  const SearchResult reached = harness.search(50);
  const std::uint64_t seeds = reached.coverage.situations.at(0).seeds;
  CHECK(reached.passed());
  CHECK((seeds > 1 && seeds < 50));
  CHECK_THAT(reached.text(),
             ContainsSubstring(phrase({"\"a server is down\" in ", seeds, " seeds"})));

  harness.sometimes("the client is down", [](Reader& reader) { return !reader.up(2); });
  const SearchResult missed = harness.search(50);
  CHECK(missed.failure.value().kind == Failure::Kind::never_reached);
  CHECK_THAT(missed.text(),
             ContainsSubstring("no seed reached the situation \"the client is down\""));
  CHECK_FALSE(harness.search(1).passed());
  CHECK_FALSE(harness.run(1));
}

TEST_CASE("Shrinking halves a wait for as long as the run still fails") {
  Harness<Reader> harness = reader_harness();
  harness.may_fail("read", "it isn't needed here");
  harness.operation("look", [](Reader& reader, Draw&) {
    if (reader.now() >= milliseconds(1)) throw std::runtime_error("too late");
  });
  check_linearizable(harness);
  for (const std::uint64_t first_seed : {1, 101, 201}) {
    CHECK_THAT(harness.search(100, first_seed).failure.value().transcript,
               Catch::Matchers::Matches(R"([\s\S]* 1(\.\d+)? ms  > look[\s\S]*)"));
  }
}

struct Storm : ProtocolBase<Storm, Update> {
  explicit Storm(const Latency& latency) : ProtocolBase(2, 0, latency, Generator{1}) {
    send(0, 1, {});
  }
  void receive(NodeId from, NodeId to, const Update&) {
    send(to, from, {});
    send(to, from, {});
  }
};

TEST_CASE("The harness reports messages that multiply") {
  for (const Latency& latency : {Latency::constant(5000), Latency::uniform(1000, 9000)}) {
    const Harness harness{[&](Draw&) { return Storm{latency}; },
                          {.steps = 0, .most_in_flight = 500}};
    const Failure failure = harness.run(1).value();
    CHECK(failure.property == "there is no message storm");
    CHECK_THAT(failure.text(), ContainsSubstring("more lines like those above"));
  }
}

struct Ticker : ProtocolBase<Ticker, Update> {
  Ticker() : ProtocolBase(1, 0, Latency::constant(1), Generator{1}) { set_timer(0, 1, 0); }
  void receive(NodeId, NodeId, const Update&) {}
  bool agrees() const { return true; }
};

TEST_CASE("A search that checks nothing fails, and says why") {
  const auto check_empty = [](const SearchResult& result, const char* reason) {
    CHECK(result.failure.value().kind == Failure::Kind::nothing_checked);
    CHECK_THAT(result.text(), ContainsSubstring(reason));
  };
  Harness<Reader> reading = reader_harness();
  check_empty(reading.search(20), "has no properties");
  check_linearizable(reading);
  CHECK_FALSE(reading.search(20).failure);
  check_empty(reading.search(0), "no seeds");
  reading.settles_if([](Reader&) { return false; });
  check_empty(reading.search(20), "ruled out every check");

  Harness<Reader> stepless = reader_harness(0, {.steps = 0});
  check_linearizable(stepless);
  check_empty(stepless.search(20), "no run had an operation");
  CHECK_FALSE(stepless.run(1));

  Harness silent{[](Draw&) { return Reader{}; }};
  silent.at_rest("linearizable", [](Reader& reader) { return !reader.history.violation(); });
  check_empty(silent.search(20), "has no operations");
  silent.operation("record", [](Reader& reader, Draw&) { reader.record(); });
  CHECK(silent.search(20).failure.value().property ==
        "fresh requests succeed after the faults stop");
  silent.may_fail("record", "nothing is sent");
  check_empty(silent.search(20), "no call was answered");

  // Its timer drives it, so it needs no operations.
  Harness ticking{[](Draw&) { return Ticker{}; }};
  CHECK_FALSE(ticking.search(20).failure);
  ticking.at_rest("a recorder elsewhere", [](Ticker&) { return Reader{}.history.violation(); });
  check_empty(ticking.search(20), "no call was answered");
}

TEST_CASE("A failure that doesn't reproduce is reported as such") {
  // The property fails at these checks only: once, on the first replay too, or most of the time.
  const int last = GENERATE(1, 2, 1000);
  int checks = 0;
  Harness<Reader> harness = reader_harness(0, {.steps = 0});
  harness.at_rest("flaky", [&](Reader&) { return ++checks > last || checks == 5 || checks == 6; });
  const Failure failure = harness.run(1).value();
  CHECK(failure.kind == Failure::Kind::not_reproducible);
  CHECK_THAT(failure.text(), ContainsSubstring("\"flaky\", but the failure doesn't reproduce"));
}

TEST_CASE("A rejected call isn't blamed for runs that differ anyway") {
  int runs = 0;
  Harness<Mirror> harness = harness_for(Bug::none);
  harness.repair([&](Mirror& mirror, Draw&) { mirror.write(1000 + ++runs); });
  CHECK(harness.search(200).failure.value().kind == Failure::Kind::not_reproducible);
}

TEST_CASE("A transcript marks the calls and answers that an explanation refers to") {
  Harness<Reader> harness = reader_harness(7);
  check_linearizable(harness);
  const std::string text = harness.search(20).text();
  for (const char* part : {" 0 ms  = [1] call: read() by client 2\n",
                           " 10 ms  = [2] answer to [1]: read() = 7 by client 2\n",
                           "read() = 7 by client 2, called at [1] and answered at [2]\n"}) {
    CHECK_THAT(text, ContainsSubstring(part));
  }
}

TEST_CASE("Short and long runs are mixed from the first seeds on, unless the options limit them") {
  const auto count_long_runs = [](HarnessOptions options) {
    std::int64_t longest = 0;
    Harness<Reader> harness = reader_harness(0, std::move(options));
    harness.operation("count",
                      [&](Reader&, Draw& draw) { longest = std::max(longest, draw.unique()); });
    int long_runs = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
      harness.run(seed);
      long_runs += std::exchange(longest, 0) > 120;
    }
    return long_runs;
  };
  CHECK(count_long_runs({}) >= 2);
  CHECK(count_long_runs({}) <= 10);
  CHECK(count_long_runs({.steps = 60}) == 0);
}

TEST_CASE("A draw covers any range of whole numbers") {
  Draw draw{1};
  CHECK(draw.number("any", std::uint64_t{0}, UINT64_MAX) == Generator{1}());
  CHECK(draw.number("last", UINT64_MAX, UINT64_MAX) == UINT64_MAX);
  CHECK(draw.number("negative", -3, -3) == -3);
  CHECK_THROWS_AS(draw.number("none", 1, 0), std::invalid_argument);
}

TEST_CASE("The harness rejects a pace that isn't positive") {
  CHECK_THROWS_AS(harness_for(Bug::none, {.pace = 0}).run(1), std::invalid_argument);
}

TEST_CASE("Shrinking keeps exactly the items that the failure needs") {
  std::vector<int> items(100);
  for (int item = 0; item < 100; ++item) items[item] = item;
  shrink(items, [](const std::vector<int>& fewer) {
    const std::set<int> left(fewer.begin(), fewer.end());
    return left.contains(3) && left.contains(64) && left.contains(99);
  });
  CHECK(items == std::vector{3, 64, 99});
}

}  // namespace harness_test
