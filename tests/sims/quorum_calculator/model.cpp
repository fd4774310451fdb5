#include "quorum_calculator/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../play.hpp"
#include "quorum/staleness.hpp"
#include "quorum_calculator/texts.hpp"

using namespace microsims;
using namespace microsims::quorum_sim;
using namespace play;
namespace texts = quorum_calculator_texts;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;

namespace {

void set(QuorumCalculator& sim, int n, int w, int r) {
  play::set(sim, "n", std::to_string(n));
  play::set(sim, "w", std::to_string(w));
  play::set(sim, "r", std::to_string(r));
}

Store finished(Store store) {
  store.finish();
  return store;
}

// The outcome if nobody interferes.
struct ReplicaRole {
  int version;
  bool wrote, read;

  bool overlap() const { return wrote && read; }
};

std::vector<ReplicaRole> replicas(const QuorumCalculator& sim) {
  const Store last = finished(sim.store());
  const auto is_in = [](const std::optional<Request>& request, int node) {
    return request && std::count(request->answered.begin(), request->answered.end(), node) > 0;
  };
  std::vector<ReplicaRole> all;
  for (int i = 0; i < sim.quorum().n; ++i) {
    all.push_back({last.version(i), is_in(last.last_write(), i), is_in(last.last_read(), i)});
  }
  return all;
}

int count(const QuorumCalculator& sim, bool ReplicaRole::*in) {
  const auto all = replicas(sim);
  return static_cast<int>(std::count_if(all.begin(), all.end(),
                                        [&](const ReplicaRole& replica) { return replica.*in; }));
}

// Empty unless a read has succeeded.
std::optional<Request> last_read(const QuorumCalculator& sim) {
  const Store last = finished(sim.store());
  return last.last_read() && last.last_read()->succeeded ? last.last_read() : std::nullopt;
}

double value(const QuorumCalculator& sim, const char* id) {
  return std::get<double>(sim.controls().find(id)->value());
}

}  // namespace

TEST_CASE("Sliders set N nodes from 3 to 7, and W and R from 1 to N", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  for (const char* id : {"n", "w", "r"}) {
    REQUIRE(sim.controls().find(id));
    CHECK(sim.controls().find(id)->kind == ControlKind::slider);
  }
  CHECK(sim.controls().find("n")->range().min == 3);
  CHECK(sim.controls().find("n")->range().max == 7);
  for (int n = 3; n <= 7; ++n) {
    REQUIRE_FALSE(sim.controls().set("n", double(n)));
    for (const char* id : {"w", "r"}) {
      CHECK(sim.controls().find(id)->range().min == 1);
      CHECK(sim.controls().find(id)->range().max == n);
      CHECK(sim.controls().set(id, n + 1.0));
    }

    CHECK_THAT(state(sim), ContainsSubstring(phrase({"node-", n})) &&
                               !ContainsSubstring(phrase({"node-", n + 1})));
  }
}

TEST_CASE("When a write is simulated, W of the nodes acknowledge it", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  for (int w = 1; w <= 5; ++w) {
    set(sim, 5, w, 1);
    press_and_wait(sim, "simulate-write", long_enough);
    CHECK(count(sim, &ReplicaRole::wrote) == w);
    for (const ReplicaRole& replica : replicas(sim)) {
      CHECK(replica.version == sim.store().latest() - !replica.wrote);
    }
  }
}

TEST_CASE("When a read is simulated, R of the nodes are consulted", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  for (int r = 1; r <= 5; ++r) {
    set(sim, 5, 3, r);
    press(sim, "simulate-read");
    CHECK(count(sim, &ReplicaRole::read) == r);
  }
}

TEST_CASE("The nodes in both sets are the overlap", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 5, 3, 4);
  press(sim, "simulate-write");
  press(sim, "simulate-read");
  int both = 0, node = 0;
  const auto flag = [](bool is) { return is ? "true" : "false"; };
  for (const ReplicaRole& replica : replicas(sim)) {
    CHECK_THAT(state(sim),
               ContainsSubstring(
                   phrase({"node-", ++node, R"(","wrote":)", flag(replica.wrote), R"(,"read":)",
                           flag(replica.read), R"(,"overlap":)", flag(replica.overlap())})));
    both += replica.overlap();
  }
  CHECK(both >= 3 + 4 - 5);
}

TEST_CASE("W + R, the tolerances, the guarantee and Simulate Stale Read follow from N, W and R",
          "[quorum-calculator]") {
  QuorumCalculator sim{1};
  for (int n = 3; n <= 7; ++n) {
    for (int w = 1; w <= n; ++w) {
      for (int r = 1; r <= n; ++r) {
        set(sim, n, w, r);
        const bool guaranteed = w + r > n;
        CHECK(enabled(sim, "simulate-stale-read") == !guaranteed);
        CHECK_THAT(state(sim), ContainsSubstring("\"sum\":" + std::to_string(w + r)));
        CHECK_THAT(state(sim), ContainsSubstring("\"writeTolerance\":" + std::to_string(n - w)));
        CHECK_THAT(state(sim), ContainsSubstring("\"readTolerance\":" + std::to_string(n - r)));
        CHECK_THAT(state(sim),
                   ContainsSubstring(guaranteed ? "\"consistent\":true" : "\"consistent\":false"));
        const auto describes = [&](Text sentence, NamedValues values) {
          CHECK_THAT(play::narrated(sim).describe(), HasSentence(sentence, values));
        };
        describes(guaranteed ? texts::told_more : texts::told_not_more, {{"sum", w + r}});
        describes(texts::can_lose, {{"fact", texts::write_tolerance}, {"count", n - w}});
        describes(texts::can_lose, {{"fact", texts::read_tolerance}, {"count", n - r}});
        describes(texts::tells,
                  {{"fact", texts::consistent}, {"value", guaranteed ? "YES" : "NO"}});
      }
    }
  }
}

TEST_CASE("A stale read misses every written node and returns old data", "[quorum-calculator]") {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    QuorumCalculator sim{seed};
    set(sim, 6, 2, 4);
    press(sim, "simulate-stale-read");
    CHECK(sim.moving());
    CHECK(count(sim, &ReplicaRole::wrote) == 2);
    CHECK(count(sim, &ReplicaRole::read) == 4);
    for (const ReplicaRole& replica : replicas(sim)) CHECK_FALSE(replica.overlap());
    REQUIRE(last_read(sim));
    CHECK(last_read(sim)->stale());
    CHECK(last_read(sim)->version < sim.store().latest());
    CHECK_THAT(state(sim), ContainsSubstring(R"("lastRead":{"version":1,"stale":true})"));
  }
}

TEST_CASE("With W + R > N no read is ever stale", "[quorum-calculator]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    QuorumCalculator sim{seed};
    for (int n = 3; n <= 7; ++n) {
      for (int w = 1; w <= n; ++w) {
        set(sim, n, w, n - w + 1 > n ? n : n - w + 1);
        press(sim, "simulate-write");
        press(sim, "simulate-read");
        press(sim, "simulate-write");
        press(sim, "simulate-read");
        CHECK_FALSE(last_read(sim)->stale());
        CHECK(last_read(sim)->version == sim.store().latest());
      }
    }
  }
}

TEST_CASE("Without the guarantee reads are stale as often as the closed form says",
          "[quorum-calculator]") {
  constexpr int runs = 20000;
  QuorumCalculator sim{5};
  set(sim, 5, 2, 1);
  int stale = 0;
  for (int i = 0; i < runs; ++i) {
    press(sim, "simulate-write");
    press(sim, "simulate-read");
    stale += last_read(sim)->stale();
  }
  CHECK_THAT(double(stale) / runs,
             WithinAbs(distributed::stale_read_probability({5, 2, 1}), 0.015));
}

TEST_CASE("Lowering N clamps W and R to N", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 7, 6, 5);
  REQUIRE_FALSE(sim.controls().set("n", 4.0));
  CHECK(value(sim, "w") == 4);
  CHECK(value(sim, "r") == 4);
}

TEST_CASE("Changing N resets the cluster", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  press(sim, "simulate-write");
  press(sim, "simulate-read");
  REQUIRE_FALSE(sim.controls().set("n", 4.0));
  CHECK(count(sim, &ReplicaRole::wrote) == 0);
  CHECK(count(sim, &ReplicaRole::read) == 0);
  for (const ReplicaRole& replica : replicas(sim)) CHECK(replica.version == 1);
  CHECK_FALSE(last_read(sim));
  CHECK_FALSE(sim.moving());
  for (const Message& message : sim.record().messages()) CHECK_FALSE(message.is_in_flight());
}

TEST_CASE("Changing W or R keeps the data", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  press_and_wait(sim, "simulate-write", long_enough);
  for (const double r : {3., 2., 1.}) {
    REQUIRE_FALSE(sim.controls().set("r", r));
    CHECK_FALSE(last_read(sim));
    press_and_wait(sim, "simulate-read", long_enough);
    CHECK(count(sim, &ReplicaRole::read) == static_cast<int>(r));
    CHECK(sim.store().latest() == 2);
    CHECK(sim.outcome().delayed_writes == 2);
  }
  press(sim, "simulate-stale-read");
  CHECK(last_read(sim)->stale());
  CHECK(sim.store().latest() == 2);
}

TEST_CASE("A write goes to all nodes and waits for W, and then the model goes idle",
          "[quorum-calculator]") {
  QuorumCalculator sim{1};
  CHECK_FALSE(enabled(sim, "let-them-arrive"));
  press(sim, "simulate-write");
  CHECK(sim.record().messages().size() == 5);
  sim.advance(long_enough);
  CHECK_FALSE(sim.moving());
  CHECK(sim.outcome().delayed_writes == 2);
  for (int i = 0; i < 5; ++i) press(sim, "simulate-read");
  sim.advance(long_enough);
  CHECK(sim.outcome().delayed_writes == 2);
  press(sim, "let-them-arrive");
  CHECK(sim.moving());
  CHECK(sim.outcome().delayed_writes == 0);
  sim.advance(long_enough);
  const Outcome outcome = sim.outcome();
  for (const Replica& replica : outcome.replicas) CHECK(replica.version == outcome.latest_version);
  CHECK(count(sim, &ReplicaRole::wrote) == 3);
  CHECK_FALSE(enabled(sim, "let-them-arrive"));
}

TEST_CASE("The next write delivers the delayed writes first", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 5, 1, 1);
  press(sim, "simulate-write");
  press(sim, "simulate-write");
  for (const ReplicaRole& replica : replicas(sim))
    CHECK(replica.version == (replica.wrote ? 3 : 2));
}

TEST_CASE("The messages of an action take a second or two, then nothing moves",
          "[quorum-calculator]") {
  QuorumCalculator sim{1};
  CHECK_FALSE(sim.moving());
  press(sim, "simulate-write");
  CHECK(sim.moving());
  sim.advance(0.9);
  CHECK(sim.moving());
  sim.advance(2);
  CHECK_FALSE(sim.moving());
}

TEST_CASE("Before a stale read begins, the write that it misses is over", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 5, 2, 2);
  press_and_wait(sim, "simulate-stale-read", long_enough);
  Microseconds written = 0us, read = 0us;
  for (const Message& message : sim.record().messages()) {
    if (message.kind == 1) written = std::max(written, message.ended);
    if (message.kind == 2 && read == 0us) read = message.sent;
  }
  CHECK(read > written);
}

TEST_CASE("The description follows a write and a stale read", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 3, 1, 1);
  for (const Text read :
       {texts::told_read_fresh, texts::told_read_stale, texts::told_read_failed}) {
    CHECK_THAT(play::narrated(sim).describe(), !HasSentence(read));
  }
  press(sim, "simulate-stale-read");
  const std::string old = fill(texts::price, {{"dollars", 4}}),
                    price = fill(texts::price, {{"dollars", 5}});
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(texts::told_write_goes, {{"price", price}, {"n", 3}}));
  sim.advance(long_enough);
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(texts::told_write, {{"price", price}, {"count", 1}}));
  CHECK_THAT(play::narrated(sim).describe(), HasSentence(texts::told_read_stale, {{"price", old}}));
  const std::string before = play::narrated(sim).prompt();
  set(sim, 3, 2, 2);
  CHECK(play::narrated(sim).prompt() != before);
}

TEST_CASE("A node that is down takes no part in writes and reads", "[quorum-calculator]") {
  QuorumCalculator sim{3};
  set(sim, 5, 3, 3);
  REQUIRE_FALSE(sim.controls().set("node-2-down", true));
  for (int round = 0; round < 30; ++round) {
    press(sim, "simulate-write");
    press(sim, "simulate-read");
    CHECK_FALSE(replicas(sim)[1].wrote);
    CHECK_FALSE(replicas(sim)[1].read);
    CHECK_FALSE(last_read(sim)->stale());
  }
}

TEST_CASE("As many nodes may be down as the tolerances say, and one more is too many",
          "[quorum-calculator]") {
  QuorumCalculator sim{3};
  set(sim, 5, 4, 2);
  REQUIRE_FALSE(sim.controls().set("node-1-down", true));
  play::press_and_wait(sim, "simulate-write", 10);
  CHECK_FALSE(sim.outcome().has_write_failed());
  REQUIRE_FALSE(sim.controls().set("node-2-down", true));
  play::press_and_wait(sim, "simulate-write", 10);
  CHECK(sim.outcome().has_write_failed());
  press(sim, "simulate-read");
  CHECK_FALSE(sim.outcome().journal.is_read_rejected);
  REQUIRE_FALSE(sim.controls().set("node-3-down", true));
  REQUIRE_FALSE(sim.controls().set("node-4-down", true));
  press(sim, "simulate-read");
  CHECK(sim.outcome().journal.is_read_rejected);
  CHECK_FALSE(sim.moving());
}

TEST_CASE("A stale read needs enough live nodes for both sets", "[quorum-calculator]") {
  QuorumCalculator sim{3};
  set(sim, 5, 2, 2);
  const Control* stale_read = sim.controls().find("simulate-stale-read");
  REQUIRE_FALSE(sim.controls().set("node-5-down", true));
  CHECK(stale_read->is_enabled());
  REQUIRE_FALSE(sim.controls().set("node-4-down", true));
  CHECK_FALSE(stale_read->is_enabled());
}

TEST_CASE("The WARS figures of Experiments are the published ones", "[quorum-calculator]") {
  QuorumCalculator sim{3};
  set(sim, 3, 1, 1);
  REQUIRE_FALSE(sim.controls().set("latency", std::string{"lnkd-disk"}));
  // Bailis et al., PVLDB 5(8), 2012: fresh at t = 0 43.9 %, after 10 ms 92.5 %.
  CHECK_THAT(sim.wars().fresh_probability(0), WithinAbs(0.439, 0.01));
  CHECK_THAT(sim.wars().fresh_probability(10), WithinAbs(0.925, 0.01));
}

TEST_CASE("Looking at Experiments does not change the run", "[quorum-calculator]") {
  QuorumCalculator looked{4}, other{4};
  (void)looked.wars();
  for (QuorumCalculator* sim : {&looked, &other}) press(*sim, "simulate-write");
  CHECK(state(looked) == state(other));
}

TEST_CASE("The experiments are described in words", "[quorum-calculator]") {
  QuorumCalculator sim{3};
  set(sim, 3, 1, 1);
  play::set(sim, "node-availability", "90");
  // C(2, 1) / C(3, 1); 1 - 0.1^3
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             ContainsSubstring(phrase({texts::miss, ": 66.67%"})));
  for (const Text succeed : {texts::writes_succeed, texts::reads_succeed}) {
    CHECK_THAT(play::narrated(sim).describe_experiments(),
               ContainsSubstring(phrase({succeed, ": 99.9%"})));
  }
  set(sim, 3, 2, 2);
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             ContainsSubstring(phrase({texts::miss, ": 0%"})));
  CHECK_THAT(play::narrated(sim).describe_experiments(), HasSentence(texts::fresh_by_counting));
}

TEST_CASE("The guarantee applies only to writes that used the new W", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 5, 1, 3);
  press_and_wait(sim, "simulate-write", long_enough);
  CHECK_FALSE(sim.outcome().must_overlap);
  REQUIRE_FALSE(sim.controls().set("w", 3.0));
  CHECK(sim.quorum().consistent());
  CHECK_FALSE(sim.outcome().must_overlap);
  CHECK_THAT(play::narrated(sim).describe(), HasSentence(texts::verdict_from_next_write));
  press_and_wait(sim, "simulate-write", long_enough);
  CHECK(sim.outcome().must_overlap);
  CHECK_THAT(play::narrated(sim).describe(), !HasSentence(texts::verdict_from_next_write));
}

TEST_CASE("Tolerances turn red when they are exceeded", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  set(sim, 5, 3, 2);
  for (const char* node : {"node-1-down", "node-2-down"}) play::set(sim, node, "true");
  CHECK(find_metric(sim.metrics(), "writeTolerance").tone == Tone::plain);
  play::set(sim, "node-3-down", "true");
  CHECK(find_metric(sim.metrics(), "writeTolerance").tone == Tone::bad);
  CHECK(find_metric(sim.metrics(), "readTolerance").tone == Tone::plain);
}

TEST_CASE("Latencies have at most two decimal places", "[quorum-calculator]") {
  QuorumCalculator sim{1};
  const std::string words = play::narrated(sim).describe_experiments();
  int with_decimals = 0;
  for (std::size_t at = 0; (at = words.find("\u00a0ms", at)) != words.npos; ++at) {
    const std::size_t point = words.rfind('.', at);
    if (words.find(' ', point) < at) continue;
    CHECK(at - point <= 3);
    ++with_decimals;
  }
  CHECK(with_decimals > 0);
}
