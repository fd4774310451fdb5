// Plays the Simulation view by hand, and checks what it shows and says.

#include "../by_hand.hpp"
#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"

using namespace microsims;

TEST_CASE("Read Replicas' three things to try work in order", "[read-replica-load]") {
  namespace key = read_replica_load_texts;
  play::Figure figure{"read-replica-load"};
  figure.tap("measure");
  figure.use("rate=12000");
  figure.wait(4);
  CHECK(figure.said() == key::refused.view());
  figure.use("replicas=5");
  figure.wait(6);
  // With 10% writes, n replicas handle 4000 / (0.1 + 0.9 / n) requests/s: 10,000, 12,308 and 14,286.
  CHECK(figure.said() ==
        joined(key::keeps_up, fill(key::gain, {{"number", 5},
                                               {"gain", number_text(1978, 0)},
                                               {"previous", 4},
                                               {"before", number_text(2308, 0)}})));
  figure.change("read-share=50");
  figure.use("replicas=6");
  figure.wait(4);
  CHECK(figure.said().starts_with(fill(key::writes_fill, {{"writes", 6000}})));
}

TEST_CASE("After a spike, the status line says that retries are off", "[read-replica-load]") {
  namespace key = read_replica_load_texts;
  play::Figure figure{"read-replica-load"};
  figure.tap("measure");
  figure.tap("burst");
  figure.wait(4);
  CHECK(figure.said() == key::recovered_without_retries.view());
  figure.change("retries=true");
  figure.tap("burst");
  figure.wait(3);
  CHECK(figure.shows(key::stamp_storm));
  figure.change("retries=false");
  figure.wait(0.25);
  CHECK_FALSE(figure.shows(key::stamp_storm));
}

TEST_CASE("The experiments need no run of the learner's", "[read-replica-load]") {
  CHECK(ReadReplicaLoad::spike_study(ReadReplicaLoad::Clients::wait).back().answers > 7500);
  CHECK(ReadReplicaLoad::spike_study(ReadReplicaLoad::Clients::retry).back().answers < 1500);
  ReadReplicaLoad model{1};
  const double usual = model.routing_study().front().mean;
  play::set(model, "slow-replica", "true");
  CHECK(model.routing_study().front().mean > 10 * usual);
}

TEST_CASE("With a slow replica, the demand and the capacity predict the errors",
          "[read-replica-load]") {
  for (const char* routing : {"round-robin", "least-connections", "two-choices", "one-queue"}) {
    for (const char* rate : {"3500", "7000", "9000"}) {
      INFO(routing << " at " << rate);
      ReadReplicaLoad model{1};
      play::set(model, "slow-replica", "true");
      play::set(model, "routing", routing);
      play::set(model, "rate", rate);
      play::press_and_wait(model, "measure", 3);
      const bool has_errors = model.test().tally().failed > 0;
      CHECK((model.busiest_node().utilization() > 1) == has_errors);
      CHECK((model.options().traffic.mean_rate > model.capacity()) == has_errors);
    }
  }
}

TEST_CASE("Retried writes are counted as writes, at the leader", "[read-replica-load]") {
  namespace key = read_replica_load_texts;
  play::Figure figure{"read-replica-load", "?retries=true&read-share=9"};
  figure.tap("measure");
  figure.wait(3);
  const auto& model = play::model_of<ReadReplicaLoad>(figure.session());
  const auto retries = model.retry_rates();
  // Each of 720 reads and 7280 writes is retried at most three times, give or take some noise.
  CHECK(retries.reads < 3.3 * 720);
  CHECK(retries.writes > 2.7 * 7280);
  CHECK(model.busiest_node().retries == retries.writes);
  CHECK(figure.shows(
      fill(key::reads_and_retries, {{"rate", number_text(7280 + retries.writes, 0)}})));
}

TEST_CASE("The status line gives the load's result in every layout", "[read-replica-load]") {
  namespace key = read_replica_load_texts;
  using play::HasSentence;
  for (const auto& [layout, remark] : {std::pair{"?replicas=0", key::alone},
                                       {"?replicas=1", key::scaling_first},
                                       {"?reads-go-to=leader", key::only_leader_reads}}) {
    play::Figure figure{"read-replica-load", layout};
    CHECK_THAT(figure.said(),
               HasSentence(key::expected_capacity, {{"capacity", 4000}}) && HasSentence(remark));
    figure.tap("measure");
    figure.wait(2);
    CHECK_THAT(figure.said(), HasSentence(key::refused) && HasSentence(remark));
  }
  play::Figure figure{"read-replica-load", "?rate=500&retries=true"};
  figure.use("measure");
  figure.wait(62);
  CHECK_THAT(figure.said(), HasSentence(key::kept_up));
  figure.use("burst");
  figure.wait(5);
  CHECK_THAT(figure.said(), HasSentence(key::spike_recovered));
}

TEST_CASE("A replica's gain is given before the load starts, too", "[read-replica-load]") {
  namespace key = read_replica_load_texts;
  play::Figure figure{"read-replica-load"};
  figure.use("replicas=4");
  CHECK_THAT(figure.said(), play::HasSentence(key::gain, {{"gain", number_text(2308, 0)}}));
}

TEST_CASE("Read Replicas: every stamp gets its sentence", "[read-replica-load][at-random]") {
  namespace key = read_replica_load_texts;
  int stamps = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 6); ++seed) {
    play::Figure figure{"read-replica-load", seed % 2 == 0 ? "?applying=as-one-client" : ""};
    figure.controls = {"measure", "rate", "replicas", "read-share", "retries", "burst"};
    const auto explains = [&](Text stamp, std::initializer_list<Text> sentences) {
      if (!figure.shows(stamp)) return;
      ++stamps;
      CHECK(std::any_of(sentences.begin(), sentences.end(),
                        [&](Text words) { return play::HasSentence(words).match(figure.said()); }));
    };
    figure.check = [&] {
      explains(key::stamp_storm, {key::storm, key::storm_at_end});
      explains(key::stamp_throttled, {key::throttled});
      explains(key::stamp_stale, {key::reads_are_stale});
      for (const Text stamp : {key::stamp_leader, key::stamp_replicas, key::stamp_one_replica})
        explains(stamp, {key::refused, key::refused_at_end, key::writes_fill});
    };
    figure.use("measure,rate=12000");
    figure.wait(2);
    figure.play_at_random(seed, 12);
  }
  CHECK(stamps > 0);
}

TEST_CASE("The demand bar says how many of the writes reach a replica", "[read-replica-load]") {
  namespace key = read_replica_load_texts;
  play::Figure figure{"read-replica-load", "?rate=9500&replicas=5&read-share=49"};
  figure.tap("measure");
  figure.wait(6);
  // 51% of 9500 requests/s are writes, and the leader can't pass on more than 4000.
  CHECK(figure.shows(fill(key::writes_rate, {{"rate", 4845}})));
  CHECK(figure.shows(fill(key::layer_some_writes, {{"rate", 4000}, {"all", 4845}})));
  CHECK(figure.said() == joined(fill(key::writes_fill, {{"writes", 4845}}), key::throttled));
}
