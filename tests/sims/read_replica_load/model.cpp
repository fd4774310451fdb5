#include "read_replica_load/model/model.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/texts.hpp"

using namespace microsims;
using namespace play;
using namespace distributed::queueing;
namespace texts = read_replica_load_texts;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;
using Catch::Matchers::WithinRel;

namespace {

Metric metric(const ReadReplicaLoad& sim, std::string_view id) {
  return find_metric(sim.metrics(), id);
}

void measure(ReadReplicaLoad& sim, double seconds = 100) {
  press_and_wait(sim, "measure", seconds);
}

bool has_mark(const ReadReplicaLoad& sim, std::string_view id) {
  return play::count_events(sim, id) > 0;
}

}  // namespace

TEST_CASE("There are sliders for the rate, read share and replicas, and a choice of readers",
          "[read-replica-load]") {
  ReadReplicaLoad sim{1};
  const auto range = [&](const char* id) { return sim.controls().find(id)->range(); };
  CHECK(range("rate").max == 20'000);
  CHECK(range("read-share").min == 0);
  CHECK(range("read-share").max == 100);
  CHECK(range("replicas").min == 0);
  CHECK(range("replicas").max == 6);
  CHECK(play::options_of(sim, "reads-go-to") == play::Ids{"leader", "replicas", "all"});
  for (int replicas = 0; replicas <= 6; ++replicas) {
    set(sim, "replicas", std::to_string(replicas));
    CHECK(sim.nodes() == replicas + 1);
  }
}

TEST_CASE("The model is idle until the load starts, and again after a measured minute",
          "[read-replica-load]") {
  ReadReplicaLoad sim{1};
  CHECK_FALSE(sim.moving());
  CHECK_FALSE(metric(sim, "throughput").value);
  CHECK_THAT(play::narrated(sim).describe(), HasSentence(texts::no_load));
  press(sim, "measure");
  CHECK(sim.moving());
  CHECK(sim.controls().press("measure"));
  sim.advance(30);
  CHECK(sim.moving());
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(texts::measured_so_far, {{"time", "29\u00a0s"}}));
  sim.advance(100);
  CHECK(sim.now() == 61s);
  CHECK_FALSE(sim.moving());
  CHECK(has_mark(sim, "measured"));
  CHECK_THAT(state(sim), ContainsSubstring(R"("underLoad":false,"measuredSeconds":60)"));
  // Changing the load discards the measurement.
  set(sim, "rate", "4000");
  CHECK_FALSE(sim.moving());
  CHECK_FALSE(metric(sim, "meanLatencyMs").value);
}

TEST_CASE("Every node applies every write, and reads go only to the chosen nodes",
          "[read-replica-load]") {
  for (const char* to : {"leader", "replicas", "all"}) {
    auto sim = model_with<ReadReplicaLoad>("rate", "3000", 2);
    set(sim, "read-share", "80");
    set(sim, "reads-go-to", to);
    measure(sim);
    for (std::uint32_t node = 0; node < 4; ++node) {
      const auto figures = sim.test().figures(node);
      CHECK_THAT(figures.writing, WithinAbs(600.0 / 4000, 0.01));
      CHECK_THAT(figures.busy(), WithinAbs(utilisation_law(sim.options(), node), 0.02));
      CHECK((figures.reads > 0) == sim.test().database().reads(node));
    }
  }
}

TEST_CASE("With random routing, the measurements match queueing theory", "[read-replica-load]") {
  for (const auto& [rate, share, replicas] :
       {std::tuple{"8000", "90", "3"}, {"10000", "99", "3"}, {"2500", "50", "1"}}) {
    auto sim = model_with<ReadReplicaLoad>("rate", rate, 3);
    set(sim, "read-share", share);
    set(sim, "replicas", replicas);
    measure(sim);
    for (const char* id : {"throughput", "meanLatencyMs", "p99LatencyMs"}) {
      const Metric each = metric(sim, id);
      INFO(rate << " " << id);
      CHECK_THAT(*each.value, WithinRel(each.expected.value(), 0.06));
    }
    const Metric stale = metric(sim, "staleReads");
    CHECK_THAT(*stale.value, WithinAbs(stale.expected.value(), 0.0002));
    CHECK(*stale.value > 0);
  }
}

TEST_CASE("Read throughput is capped at n (mu - w)", "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("rate", "16000", 4);
  CHECK_THAT(figure(sim, "capacity"), WithinAbs(3 * (4000 - 1600), 1e-6));
  CHECK_THAT(metric(sim, "capacity").label,
             HasSentence(texts::capacity, {{"node", 4000}, {"writes", 1600}}));
  CHECK(metric(sim, "capacity").tone == Tone::bad);
  measure(sim);
  CHECK_THAT(figure(sim, "readThroughput"), WithinRel(7200.0, 0.015));
  CHECK_THAT(*metric(sim, "readThroughput").expected, WithinAbs(7200, 1e-6));
  CHECK_THAT(figure(sim, "throughput"), WithinRel(7200.0 + 1600, 0.01));
  CHECK_THAT(*metric(sim, "throughput").expected, WithinAbs(7200 + 1600, 1e-6));
  CHECK(metric(sim, "throughput").tone == Tone::bad);
  CHECK(has_mark(sim, "refused"));
  CHECK(play::narrated(sim).status_line().news == texts::refused_at_end.view());
  // Read capacity falls as writes grow, until nothing is left.
  set(sim, "rate", "12000");
  double last = 1e9;
  for (const char* share : {"95", "90", "80", "70", "50"}) {
    set(sim, "read-share", share);
    CHECK(figure(sim, "capacity") < last);
    last = figure(sim, "capacity");
  }
  CHECK(last == 0);
}

TEST_CASE("Three replicas give a speedup of 2.5 at 90% reads and 2.94 at 99%",
          "[read-replica-load]") {
  ReadReplicaLoad sim{5};
  CHECK_THAT(figure(sim, "speedup"), WithinAbs(2.5, 1e-12));
  CHECK(figure(sim, "ceiling") == 10'000);
  CHECK_THAT(sim.limit(), WithinAbs(10, 1e-9));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::limit, {{"times", 10}}));
  set(sim, "read-share", "100");
  CHECK_THAT(play::narrated(sim).describe_experiments(), HasSentence(texts::no_limit));
  set(sim, "read-share", "99");
  CHECK_THAT(figure(sim, "speedup"), WithinAbs(3 / 1.02, 1e-12));
  set(sim, "replicas", "5");
  CHECK_THAT(figure(sim, "speedup"), WithinAbs(5 / 1.04, 1e-12));
  set(sim, "reads-go-to", "leader");
  CHECK(figure(sim, "speedup") == 1);
  set(sim, "reads-go-to", "replicas");
  set(sim, "read-share", "90");
  set(sim, "replicas", "3");
  // Just below and just above capacity.
  set(sim, "rate", "9500");
  measure(sim);
  CHECK_THAT(figure(sim, "throughput"), WithinRel(9500.0, 0.01));
  CHECK_FALSE(has_mark(sim, "refused"));
  set(sim, "rate", "10500");
  measure(sim);
  CHECK(figure(sim, "throughput") < 10'000);
  CHECK(has_mark(sim, "refused"));
}

TEST_CASE("Expected values appear only where their formulas apply", "[read-replica-load]") {
  ReadReplicaLoad sim{1};
  const auto capacity = [&sim] { return metric(sim, "capacity").label; };
  CHECK(capacity() == fill(texts::capacity, {{"readers", 3}, {"node", 4000}, {"writes", 800}}));
  set(sim, "read-share", "0");
  CHECK(capacity() == texts::capacity_if.view());
  CHECK(figure(sim, "capacity") == 0);
  // The leader rejects some writes too, which frees time for more reads than the formula allows.
  set(sim, "reads-go-to", "leader");
  set(sim, "rate", "6000");
  set(sim, "read-share", "90");
  measure(sim);
  CHECK(capacity() == texts::capacity_if.view());
  CHECK(figure(sim, "readThroughput") > figure(sim, "capacity"));
  CHECK_FALSE(metric(sim, "readThroughput").expected);
  // Replicas have only those writes that the leader takes.
  CHECK(sim.predicted_busy(0) == 1);
  CHECK_FALSE(sim.predicted_busy(1));
  press(sim, "burst");
  CHECK_FALSE(metric(sim, "throughput").expected);
  CHECK_FALSE(sim.predicted_busy(0));
}

TEST_CASE("Nothing is predicted while a backlog drains", "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("rate", "12000");
  measure(sim, 10);
  set(sim, "rate", "9500");
  sim.advance(0.5);
  CHECK(play::narrated(sim).status_line().news == texts::old_line_drains.view());
  CHECK_FALSE(sim.predicted_busy(1));
  CHECK_FALSE(metric(sim, "meanLatencyMs").expected);
  sim.advance(9.5);
  const Metric mean = metric(sim, "meanLatencyMs");
  CHECK(*mean.value < 3 * mean.expected.value());
  CHECK(sim.predicted_busy(1));
}

TEST_CASE("Routing by queue length lowers latency", "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("rate", "9000", 6);
  CHECK(sim.trials().empty());
  press(sim, "compare-routings");
  CHECK_FALSE(sim.moving());
  REQUIRE(sim.trials().size() == 6);
  const auto mean = [&](Routing routing) {
    return sim.trials()[static_cast<std::size_t>(routing)].mean;
  };
  CHECK(mean(Routing::least_connections) < mean(Routing::two_choices));
  CHECK(mean(Routing::two_choices) < mean(Routing::round_robin));
  CHECK(mean(Routing::round_robin) < mean(Routing::random));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::trial_told, {{"routing", texts::two_choices}}));
  set(sim, "rate", "8000");
  CHECK(sim.trials().empty());
  // A full load test agrees.
  set(sim, "rate", "9000");
  const double random = (measure(sim), figure(sim, "meanLatencyMs"));
  set(sim, "routing", "two-choices");
  CHECK_FALSE(metric(sim, "meanLatencyMs").expected);
  CHECK((measure(sim), figure(sim, "meanLatencyMs")) < 0.7 * random);
}

TEST_CASE("A shared queue matches the Erlang model, and bursts match the Kuczura model",
          "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("read-share", "100", 7);
  set(sim, "routing", "one-queue");
  set(sim, "rate", "9500");
  measure(sim);
  CHECK_THAT(figure(sim, "meanLatencyMs"), WithinRel(*metric(sim, "meanLatencyMs").expected, 0.05));
  set(sim, "routing", "random");
  set(sim, "rate", "6000");
  const double at_random = (measure(sim), figure(sim, "meanLatencyMs"));
  set(sim, "bursts", "true");
  measure(sim);
  CHECK_THAT(figure(sim, "throughput"), WithinRel(6000.0, 0.06));
  CHECK(figure(sim, "meanLatencyMs") > 3 * at_random);
  CHECK_THAT(figure(sim, "meanLatencyMs"), WithinRel(*metric(sim, "meanLatencyMs").expected, 0.15));
}

TEST_CASE("A slow replica hurts routing that ignores queue length", "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("rate", "5000", 8);
  set(sim, "slow-replica", "true");
  CHECK_FALSE(metric(sim, "meanLatencyMs").expected);
  CHECK(metric(sim, "capacity").label == texts::capacity_slow.view());
  measure(sim);
  CHECK(sim.test().waiting(1).requests > ReadReplicaLoad::queue_limit / 2);
  CHECK(has_mark(sim, "refused"));
  set(sim, "routing", "least-connections");
  measure(sim);
  CHECK(figure(sim, "meanLatencyMs") < 1);
  CHECK(has_mark(sim, "recovered"));
}

TEST_CASE("With retries, a spike starts a storm that sustains itself", "[read-replica-load]") {
  ReadReplicaLoad sim{9};
  press_and_wait(sim, "burst", 100);
  CHECK_THAT(figure(sim, "throughput"), WithinRel(8000.0, 0.01));
  CHECK(figure(sim, "failedShare") == 0);

  set(sim, "retries", "true");
  measure(sim);
  CHECK(figure(sim, "attemptsPerRequest") == 1);
  press_and_wait(sim, "burst", 100);
  CHECK(has_mark(sim, "storm"));
  CHECK(figure(sim, "throughput") < 4000);
  CHECK(figure(sim, "wastedShare") > 0.5);
  CHECK(figure(sim, "attemptsPerRequest") > 2);
  CHECK_THAT(play::narrated(sim).describe(), HasSentence(texts::was_in_a_storm));
  measure(sim);
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::storm_at_end));
  CHECK_FALSE(metric(sim, "throughput").expected);
  // The storm ends only at a much lower load.
  set(sim, "rate", "2000");
  measure(sim);
  CHECK(has_mark(sim, "recovered"));
  CHECK_THAT(figure(sim, "throughput"), WithinRel(2000.0, 0.02));
  set(sim, "rate", "8000");
  measure(sim);
  CHECK_THAT(figure(sim, "throughput"), WithinRel(8000.0, 0.01));
}

TEST_CASE("When replication competes with reads, more load means more stale reads",
          "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("applying", "as-one-client", 10);
  CHECK_FALSE(metric(sim, "staleReads").expected);
  double last = 0;
  for (const char* rate : {"4000", "8000", "9500", "12000"}) {
    set(sim, "rate", rate);
    measure(sim);
    CHECK(figure(sim, "staleReads") > 1.5 * last);
    last = figure(sim, "staleReads");
  }
  CHECK(last > 0.5);
  // When writes share the reads' queue, load doesn't make reads staler.
  set(sim, "applying", "in-line");
  measure(sim);
  CHECK(figure(sim, "staleReads") < 0.002);
}

TEST_CASE("The first replica adds nothing unless the leader also serves reads",
          "[read-replica-load]") {
  ReadReplicaLoad sim{12};
  CHECK_THAT(sim.speedup(1), WithinAbs(1, 1e-12));
  CHECK_THAT(sim.speedup(2), WithinAbs(2 / 1.1, 1e-12));
  set(sim, "reads-go-to", "all");
  CHECK_THAT(sim.speedup(1), WithinAbs(2 / 1.1, 1e-12));
}

TEST_CASE("With no replicas, the hint says that the leader serves everything",
          "[read-replica-load][hints]") {
  auto sim = model_with<ReadReplicaLoad>("replicas", "0");
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::alone));
  measure(sim, 10);
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::alone));
  // A measurement taken during an overload isn't marked as a success.
  REQUIRE(has_mark(sim, "looked"));
  for (const Mark& mark : sim.record().marks()) CHECK(mark.kind != MarkKind::settled);
}

TEST_CASE("The queues of a finished load are hidden once the settings change",
          "[read-replica-load]") {
  auto sim = model_with<ReadReplicaLoad>("replicas", "0");
  measure(sim);
  CHECK(sim.queue(0).all() > 400);
  set(sim, "replicas", "6");
  CHECK(sim.queue(0).all() == 0);
}

TEST_CASE("Read Replicas: the gauges fall to the demand soon after a storm ends",
          "[read-replica-load]") {
  ReadReplicaLoad cluster{1};
  play::set(cluster, "retries", "true");
  press_and_wait(cluster, "burst", 3);
  play::press(cluster, "add-replica");
  play::press(cluster, "admit-4000");
  while (cluster.moving() && cluster.test().trouble() != ReadReplicaLoad::Trouble::none)
    cluster.advance(1);
  cluster.advance(3);
  CHECK_THAT(cluster.recent().nodes.at(1).busy(), WithinAbs(0.325, 0.03));
}
