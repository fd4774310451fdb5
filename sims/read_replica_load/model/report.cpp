// The sim's metrics and state().

#include <algorithm>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using distributed::queueing::Readers;
using distributed::queueing::utilisation_law;

namespace texts = read_replica_load_texts;

namespace {

constexpr Unit per_second{texts::per_second, 1, 0}, times{texts::unit_times, 1, 2};

// Scripts match on these names in state(), so they don't follow the labels.
constexpr Text routing_state_names[] = {texts::state_round_robin, texts::random,
                                        texts::state_least,       texts::state_two_choices,
                                        texts::state_sticky,      texts::state_shared_queue};

std::optional<double> in_ms(std::optional<double> seconds) {
  return seconds ? std::optional{1e3 * *seconds} : std::nullopt;
}

}  // namespace

std::vector<Metric> ReadReplicaLoad::metrics() const {
  const auto tally = test_.tally();
  const bool known = !nothing_measured();
  const auto if_known = [known](double value) {
    return known ? std::optional{value} : std::nullopt;
  };
  const auto share = [&](std::uint64_t count, std::uint64_t all) {
    return if_known(all ? static_cast<double>(count) / static_cast<double>(all) : 0);
  };
  const double rate = options_.traffic.mean_rate, reads = rate * options_.read_share;
  const double capacity = read_capacity(options_);
  const auto answers = throughput_law(options_);
  // Too many reads at the replicas don't affect the leader's writes.
  const bool writes_unaffected = !test_.database().reads(0) && answers;
  const double writes = rate - reads;
  const bool all_written = reads <= capacity || writes_unaffected;
  const std::string capacity_label =
      writes >= service_rate || !all_written ? texts::capacity_if
      : has_slow_replica()                   ? texts::capacity_slow
                           : fill(texts::capacity, {{"readers", readers_of(options_)},
                                                    {"node", service_rate},
                                                    {"writes", number_text(writes, 0)}});
  // The latency formulas assume that no queue is ever full.
  const bool analytic_applies = analytic_model_applies(),
             none_rejected = analytic_applies && tally.refused == 0;
  const auto if_holds = [](bool holds, std::optional<double> analytic) {
    return holds ? analytic : std::nullopt;
  };

  std::vector<Metric> metrics{
      {"throughput", texts::throughput, if_known(tally.throughput()), per_second,
       if_holds(analytic_applies, answers)},
      {"readThroughput", texts::read_throughput, if_known(tally.read_throughput()), per_second,
       if_holds(analytic_applies && answers && all_written, std::min(reads, capacity))},
      {"meanLatencyMs", texts::mean_latency, if_known(tally.mean_ms()), milliseconds_unit,
       if_holds(none_rejected, in_ms(mean_time_law(options_)))},
      {"p99LatencyMs", texts::p99_latency, if_known(tally.latencies.quantile(0.99)),
       milliseconds_unit, if_holds(none_rejected, in_ms(time_quantile_law(options_, 0.99)))},
      {"staleReads", texts::stale_reads, if_known(tally.stale_share()), percent_unit,
       if_holds(none_rejected, stale_share_law(options_))},
      {"capacity", capacity_label, capacity, per_second},
      {"ceiling", has_slow_replica() ? texts::ceiling_if_not_slow : texts::ceiling,
       peak_rate(nodes() - 1), per_second},
      {"speedup", texts::speedup, speedup(nodes() - 1), times},
      {"failedShare", texts::failed, share(tally.failed, tally.sent), percent_unit},
      {"refusedShare", texts::refused_share, share(tally.refused, tally.attempts), percent_unit},
      {"wastedShare", texts::wasted, share(tally.wasted, tally.wasted + tally.answered()),
       percent_unit},
      {"attemptsPerRequest", texts::attempts, share(tally.attempts, tally.sent), plain_number}};
  const bool unanswered = tally.refused + tally.failed + tally.wasted > 0;
  if (unanswered && tally.throughput() < 0.97 * rate) {
    find_metric(metrics, "throughput").tone = find_metric(metrics, "readThroughput").tone =
        Tone::bad;
  }
  if (capacity < reads) find_metric(metrics, "capacity").tone = Tone::bad;
  return metrics;
}

std::vector<Metric> ReadReplicaLoad::displayed_metrics() const {
  std::vector<Metric> all = metrics();
  const auto tally = test_.tally();
  if (nothing_measured()) return all;
  // Requests sent before the measurement can fail during it, so `failed` can exceed `sent`.
  if (tally.failed > 0) {
    find_metric(all, "failedShare").value =
        static_cast<double>(tally.failed) / static_cast<double>(tally.failed + tally.answered());
  }
  if (tally.answered() == 0) {
    for (const char* id : {"meanLatencyMs", "p99LatencyMs", "staleReads"})
      find_metric(all, id).value.reset();
  }
  return all;
}

std::vector<Metric> ReadReplicaLoad::table() const {
  return pick(displayed_metrics(),
              {"throughput", "readThroughput", "meanLatencyMs", "p99LatencyMs", "staleReads"});
}

void ReadReplicaLoad::state(Json& json) const {
  json.key("nodes").array([&] {
    for (std::uint32_t node = 0; node < test_.database().nodes(); ++node) {
      const auto figures = test_.figures(node);
      json.object([&] {
        json.member("id", node_id(static_cast<int>(node)));
        json.member("role", node == 0 ? "leader" : "replica");
        json.member("utilisation", figures.busy());
        json.member("utilisationByWrites", figures.writing);
        json.member("utilisationByLaw", utilisation_law(options_, node));
        json.member("queue", test_.waiting(node).all());
        json.member("reads", figures.reads);
        json.member("writes", figures.writes);
      });
    }
  });
  write_metrics(json, metrics());
  json.member("underLoad", test_.under_load());
  json.member("measuredSeconds", distributed::simulation::to_seconds(test_.measured()));
  int routing = 0;
  json.objects("routings", trials_, [&](const Trial& trial) {
    json.member("routing", routing_state_names[routing++].view());
    json.member("meanLatencyMs", trial.mean);
    json.member("p99LatencyMs", trial.p99);
  });
}

std::string ReadReplicaLoad::node_name(int node) {
  return node == 0 ? texts::leader : fill(texts::replica, {{"number", node}});
}

std::optional<double> ReadReplicaLoad::predicted_busy(int node) const {
  const bool all_written = node == 0 || utilisation_law(options_, 0) <= 1;
  // Saturated replicas throttle the writes.
  const bool held_back = options_.readers != Readers::leader && !throughput_law(options_);
  if (!analytic_model_applies() || !all_written || held_back || routes_around_slow_replica())
    return std::nullopt;
  return std::min(1.0, utilisation_law(options_, static_cast<std::uint32_t>(node)));
}

}  // namespace microsims
