#include "simulation/harness.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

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
  const Harness<Mirror> harness = harness_for(bug);
  const std::optional<Failure> failure = harness.search(500).failure;
  REQUIRE(failure);
  INFO(failure->text());
  CHECK(failure->property == property);
  CHECK(failure->steps <= most_steps);
  CHECK(harness.run(failure->seed)->text() == failure->text());
}

TEST_CASE("A failure shows the options, operations, faults, messages, timers and state") {
  const HarnessOptions only_losses{.without = {Fault::crash, Fault::power_loss, Fault::partition,
                                               Fault::one_way_cut, Fault::delay, Fault::duplicate}};
  Harness<Mirror> lossy = harness_for(Bug::counts_duplicates, only_losses);
  const std::string text = lossy.search(500).failure.value().text();
  for (const char* part : {"Options: latency ", "> write: value ",
                           "node 0 sends m1 to node 1: value ", "node 1 receives m1 from node 0",
                           " is lost (", "node 0's timer fires (token 7)", "State: copy "}) {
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
  const Coverage quiet = harness.search(100).coverage;
  CHECK(quiet.seeds == 100);
  CHECK(quiet.count(Fault::crash) + quiet.count(Fault::power_loss) == restarts);
  CHECK(quiet.count(Fault::partition) > 0);
  CHECK(quiet.count(Fault::delay) + quiet.count(Fault::duplicate) == 0);

  harness.operation("ping", [&](Idle& idle, Draw&) {
    ++pings;
    idle.ping();
  });
  const SearchResult result = harness.search(100);
  CHECK(result.coverage.operations == pings);
  CHECK(result.coverage.count(Fault::duplicate) > 0);
  CHECK_THAT(result.text(),
             ContainsSubstring("Passed. Seeds: 100, operations: " + std::to_string(pings)));
  CHECK_THAT(result.text(), ContainsSubstring("one-way cuts: 0, "));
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
