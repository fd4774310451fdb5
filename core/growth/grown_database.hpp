#pragma once
// A request-by-request simulation of the database that shop.hpp models analytically.
//
//   GrownDatabase database({.index = true}, {2000, 0.2, 4e6}, Generator{1});
//   database.advance_to(seconds(10));
//   database.gauges().p99_ms;                  // close to the analytic value
//   database.busy(0);                          // the utilization of machine 0
//
//   request ──► shard ──► [ | | | machine ]    each machine has one queue and runs one request on
//                                              all its cores; a request that would wait more
//                                              than a second is refused
//
// Machines are numbered shard by shard, leader first. If a leader goes down, a replica takes over
// immediately, and a shard with no replica left is unavailable. With majority quorums, a shard is
// available only while more than half of its machines are up. The slowdown from too many active
// connections is not simulated but taken from the analytic model.

#include <cstdint>
#include <deque>
#include <vector>

#include "../quorum/latency_histogram.hpp"
#include "../random/distributions.hpp"
#include "../simulation/time.hpp"
#include "shop.hpp"

namespace distributed::growth {

/// A request sampled for display.
struct SampledRequest {
  simulation::Time at = 0;
  /// The machine that answers. For a cache hit or an unavailable shard, the shard's first machine.
  std::uint32_t machine = 0;
  Work work = Work::lookup;  ///< lookup, search or write
  bool refused = false, cached = false;
  simulation::Time answered_at = 0;  ///< when it was answered or rejected
};

class GrownDatabase {
 public:
  using Time = simulation::Time;

  /// Throws std::out_of_range for anything that the analytic model rejects, and for more than a
  /// million requests per second. So does change().
  GrownDatabase(const Setup& setup, const Demand& demand, Generator rng, const Costs& costs = {});

  /// Changes the setup or the demand from now on, and resets all measurements.
  void change(const Setup& setup, const Demand& demand) { change(setup, demand, costs_); }
  void change(const Setup& setup, const Demand& demand, const Costs& costs);
  /// Resets all measurements.
  void measure_anew();

  Time now() const { return now_; }
  void advance_to(Time time);

  const Setup& setup() const { return setup_; }
  const Demand& demand() const { return demand_; }
  std::uint32_t machines() const { return static_cast<std::uint32_t>(machines_.size()); }
  bool is_leader(std::uint32_t machine) const;
  bool up(std::uint32_t machine) const { return machines_.at(machine).up; }
  void crash(std::uint32_t machine) { set_up(machine, false); }
  void restart(std::uint32_t machine) { set_up(machine, true); }
  /// While the cache is down, the database serves all reads. The cache comes back warm, with the
  /// popular rows already in it.
  void set_cache_up(bool up);
  bool cache_up() const { return setup_.cache && cache_is_up_; }
  /// Runs a report that scans all of a machine's rows and blocks it meanwhile. Reads go to the
  /// other machines in its shard, if there are any.
  void scan(std::uint32_t machine);
  /// Whether a machine is in the second region.
  bool is_far(std::uint32_t machine) const { return machines_.at(machine).is_far; }

  /// A sample of up to about 40 requests from the last four seconds, oldest first.
  const std::deque<SampledRequest>& recent() const { return recent_; }

  // The measurements below cover the time since the last change() or measure_anew().

  Gauges gauges() const;
  /// A machine's utilization, 0 to 1.
  double busy(std::uint32_t machine) const;
  /// How many requests a machine has rejected, and how many it has received in all.
  std::uint64_t refused(std::uint32_t machine) const { return machines_.at(machine).refused; }
  std::uint64_t asked(std::uint32_t machine) const { return machines_.at(machine).asked; }

 private:
  void set_up(std::uint32_t machine, bool up);

  struct Machine {
    bool up = true, is_far = false;
    Time free_at = 0, worked = 0, reports_until = 0;
    std::uint64_t asked = 0, refused = 0;
  };

  struct Shard {
    std::uint32_t leader = 0;  // the shard's first machine that is up, if any
    Copies up;
    double slowdown = 1;
  };

  // When a request completes, and which machine answers it.
  struct Answer {
    Time at = simulation::never;  // stays `never` if the request is rejected
    std::uint32_t machine = 0;
  };

  std::uint32_t first_of(std::uint32_t shard) const { return shard * (1 + setup_.replicas); }
  std::uint32_t shard_of(std::uint32_t machine) const { return machine / (1 + setup_.replicas); }
  void count(std::uint32_t shard);
  bool answers(std::uint32_t shard) const { return shards_[shard].up.all() >= needed_; }
  Time trip(std::uint32_t from, std::uint32_t to) const;
  Time time_of(double work) const;
  std::uint32_t without_report(std::uint32_t machine) const;
  double work(const WorkTimes& times) { return exponential(rng_, 1 / sum(times)); }
  Time serve(std::uint32_t machine, double work, bool can_refuse);
  Answer read(std::uint32_t shard, const WorkTimes& times);
  Answer write(std::uint32_t shard);
  Answer search();
  void request();
  void sample(const SampledRequest& request);
  void forget_samples(Time now);
  void look_again(std::uint32_t machine);

  Setup setup_;
  Demand demand_;
  Costs costs_;
  Generator rng_;
  RequestCosts of_;
  double power_ = 1;  // a machine's capacity, in cores
  CacheHits hits_;
  std::uint32_t needed_ = 1;  // the quorum size for a read or a write
  std::vector<Machine> machines_;
  std::vector<Shard> shards_;
  std::vector<Time> confirmed_;  // when each replica acknowledges a write
  bool cache_is_up_ = true;
  std::deque<SampledRequest> recent_;
  double due_ = 0;  // progress toward the next sample, 0 to 1
  Time now_ = 0, next_ = 0, since_ = 0;
  std::uint64_t requests_ = 0, answered_ = 0, looks_ = 0, old_looks_ = 0;
  CoarseLatencyHistogram latencies_;
};

}  // namespace distributed::growth
