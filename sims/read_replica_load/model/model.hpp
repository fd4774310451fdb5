#pragma once
// A leader and its read replicas under load. Every node applies every write, so n nodes that each
// handle mu requests per second can serve n (mu - w) reads alongside w writes.
//
// The model is idle until the load starts, and then runs until it has measured a full minute.

#include <optional>
#include <vector>

#include "queueing/load_test.hpp"
#include "stage/model/model.hpp"

namespace microsims {

class ReadReplicaLoad : public ModelOf<ReadReplicaLoad> {
 public:
  using Trouble = distributed::queueing::LoadTest::Trouble;

  static constexpr int max_replicas = 6, routings = 6;
  /// The requests per second that one node can handle.
  static constexpr double service_rate = 4000;
  static constexpr std::size_t queue_limit = 500;
  /// The limits that load shedding can put on the traffic, in requests per second.
  static constexpr int admitted_rates[] = {2000, 4000, 6000, 8000};

  explicit ReadReplicaLoad(std::uint64_t seed);

  const distributed::queueing::ReadReplicasOptions& options() const { return options_; }
  const distributed::queueing::LoadTest& test() const { return test_; }
  int nodes() const { return static_cast<int>(test_.database().nodes()); }
  /// A node's expected utilization, from 0 to 1. There is no formula for it if clients retry or
  /// writes are rejected.
  std::optional<double> predicted_busy(int node) const;
  bool has_slow_replica() const { return slow_ && options_.replicas > 0; }
  /// Whether no load has run since the settings last changed.
  bool nothing_measured() const { return test_.elapsed() == 0; }
  /// Whether the measurements should match queueing theory, apart from noise.
  bool analytic_model_applies() const;
  bool has_retries() const { return retries_; }
  /// Whether the current measurement includes a spike.
  bool had_spike() const { return had_burst_; }
  /// The queue to display. A finished load's queue is hidden once the settings change.
  distributed::queueing::LoadTest::Waiting queue(std::uint32_t node) const;
  bool shares_queue(std::uint32_t node) const;
  /// The most requests that queue() can show: of a shared queue, only this node's part.
  std::size_t queue_capacity(std::uint32_t node) const;
  /// The share of that queue that is reads.
  double queued_read_share(std::uint32_t node) const;

  struct RetryRates {
    double reads = 0;
    double writes = 0;
  };
  /// The latest readings, for the scene. They are empty until the load has run for long enough.
  struct Recent {
    struct Second {
      double throughput, errors, mean_ms;
      RetryRates retries;
    };
    std::optional<Second> second;                                 // the last whole one
    std::vector<distributed::queueing::LoadTest::Figures> nodes;  // over the last two seconds
  };
  const Recent& recent() const { return recent_; }
  /// The retries per second during a storm, rounded to tens, and otherwise 0.
  RetryRates retry_rates() const;

  /// The writes per second that the leader has time for. Only these reach the replicas.
  double accepted_writes() const;
  /// The reads per second that the routing policy sends to a node.
  double reads_at(std::uint32_t node) const;
  /// What a node is asked to do and what it can do, in requests per second.
  struct Demand {
    Text heading;  // names the node
    double writes, reads, retries, limit;
    double total() const { return writes + reads + retries; }
    /// Without retries. Above 1, the node can't keep up.
    double utilization() const { return (writes + reads) / limit; }
  };
  Demand busiest_node() const;

  /// How many queued requests the node can serve before their clients time out.
  std::size_t served_in_time(std::uint32_t node) const;
  /// Whether the node's queue is at least half full.
  bool is_saturated(std::uint32_t node) const {
    return 2 * queue(node).requests >= queue_capacity(node);
  }
  /// Whether the load has this trouble under the current settings.
  bool troubled_by(Trouble trouble) const;

  /// What is going wrong, in a few words. Empty if nothing is.
  Text diagnosis() const;
  /// Whether the diagnosis is that most reads are stale.
  bool serves_stale_reads() const;
  /// Whether the leader rejects writes because a replica is too far behind (flow control).
  bool throttles_writes() const;
  /// Whether that is why writes fail, rather than the leader's own queue.
  bool is_lagging() const { return throttles_writes() && !is_saturated(0); }
  /// The requests per second that load shedding turns away, if clients send the most that it admits.
  double shed_rate() const { return admitted_rates[3] - options_.traffic.mean_rate; }

  /// The most requests per second that the cluster can handle at the current mix, if no replica is
  /// slow. speedup() is relative to a single node, and limit() is its upper bound.
  double peak_rate(int replicas) const;
  double speedup(int replicas) const { return peak_rate(replicas) / service_rate; }
  double limit() const;
  /// What this replica adds to peak_rate(), in whole requests per second.
  double gain_of(int replica) const;
  /// Like peak_rate(), but allows for a slow replica and for how the reads are routed around it.
  double capacity() const;
  /// Whether the load varies so much, over time or between nodes, that errors can start below that.
  bool has_uneven_load() const;
  /// "Leader", "Replica 1"
  static std::string node_name(int node);

  /// The latency in ms of each routing policy under the same load, in the order of Routing.
  struct Trial {
    double mean, p99;
    double errors;  // the share of requests that failed
  };
  const std::vector<Trial>& trials() const { return trials_; }
  /// The same for the current settings without retries. Cached, because its chart asks every frame.
  const std::vector<Trial>& routing_study() const;
  static Text routing_label(int routing);

  /// Each second of a short run with the default settings and a spike.
  using Seconds = std::vector<distributed::queueing::LoadTest::Second>;
  enum class Clients : std::uint8_t { wait, retry };
  static Seconds spike_study(Clients clients);

  std::vector<Metric> metrics() const override;
  /// The metrics as the user sees them. Unlike in state(), failures are a share of the requests that
  /// have finished, and there is no latency without a reply to measure.
  std::vector<Metric> displayed_metrics() const;
  /// The metrics that can be compared with queueing theory.
  std::vector<Metric> table() const;

  Milliseconds busy_for() const override {
    return std::chrono::floor<Milliseconds>(Microseconds{test_.left()});
  }
  bool is_slow_to_simulate() const override { return true; }
  void state(Json& json) const override;
  double time_scale() const override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

 private:
  using Options = distributed::queueing::ReadReplicasOptions;
  /// When the first result is logged, after a load starts or changes.
  static constexpr auto first_measurement = distributed::simulation::seconds(5);

  void declare_experiments();
  /// Makes a setting apply to the running load.
  Control& load_setting(Control& control);
  void apply();
  void restart_measurement();
  void start();
  void sample_busy_times();
  void take_readings();
  void record_events(Trouble before, Milliseconds at);
  void record_measurement(const char* id, Text what, Milliseconds at);
  void compare_routings();
  void declare_moves();
  void apply_under_load();
  bool routes_around_slow_replica() const;

  std::uint64_t seed_;
  Options options_;
  double read_percent_ = 100 * options_.read_share;
  bool slow_ = false, bursts_ = false, retries_ = false;
  bool had_burst_ = false;
  distributed::queueing::LoadTest test_;
  Recent recent_;
  /// How long each node had spent on reads and on writes by some time, in microseconds.
  struct BusyTimes {
    double at = 0;
    double reading[max_replicas + 1]{};
    double writing[max_replicas + 1]{};
  };
  std::vector<BusyTimes> busy_times_;  // oldest first
  std::vector<Trial> trials_;
};

}  // namespace microsims
