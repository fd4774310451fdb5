#include "growth/shop.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "internal/arguments.hpp"
#include "order/bisect.hpp"
#include "quorum/availability.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::growth {
namespace {

constexpr std::size_t at(Work work) {
  return static_cast<std::size_t>(work);
}

void check(const Setup& setup, const Demand& demand, const Costs& costs) {
  require_nonnegative("shop: the rate of requests", demand.requests);
  require_share("shop: the share of writes", demand.write_share);
  require_share("shop: the share of reads for one row", demand.hot_share);
  pages_of_lookup(demand.rows, costs.fan_out);  // these two check their arguments
  capacity(costs.cores, 1);
  constexpr std::uint32_t most = 1000;
  if (setup.cores < 1 || setup.shards < 1 || setup.shards > most || setup.replicas >= most) {
    throw_out_of_range("shop: ", setup.shards, " shards with ", setup.replicas,
                       " replicas each, of machines with ", setup.cores, " cores; must be 1 to ",
                       most, " shards, fewer than ", most, " replicas, and 1 core or more");
  }
  for (const double cost :
       {costs.page, costs.scanned_row, costs.log, costs.connection, costs.core_hour, costs.near_ms,
        costs.far_ms, costs.second_look_ms, costs.backup_hours, costs.cache_ms,
        costs.cache_requests, costs.cache_hour, costs.active_per_core, costs.crowding}) {
    require_nonnegative("shop: a cost", cost);
  }
  for (const double share : {costs.search_share, costs.join_share, costs.cache_rows}) {
    require_share("shop: an assumed share", share);
  }
}

void check(const Setup& setup, const Copies& up) {
  if (std::uint64_t{up.here} + up.away <= setup.replicas + std::uint64_t{1}) return;
  throw_out_of_range("shop: more machines are up than a shard has");
}

}  // namespace

double sum(const WorkTimes& times) {
  return std::accumulate(times.begin(), times.end(), 0.);
}

int pages_of_lookup(double rows, double fan_out) {
  if (!(rows >= 1 && rows < infinity && fan_out >= 2)) {
    throw_out_of_range("lookup: ", rows, " rows in pages of ", fan_out,
                       "; must be at least 1, finite, and at least 2");
  }
  int pages = 1;
  for (double reached = fan_out; reached < rows; reached *= fan_out) ++pages;
  return pages;
}

RequestCosts costs_of(const Setup& setup, const Demand& demand, const Costs& costs) {
  check(setup, demand, costs);
  const double rows = std::max(demand.rows / setup.shards, 1.);
  const double lookup = pages_of_lookup(rows, costs.fan_out) * costs.page;
  RequestCosts of;
  of.read[at(Work::lookup)] = lookup;
  if (!setup.copied_column) of.read[at(Work::join)] = costs.join_share * lookup;
  of.search = of.read;
  of.search[at(Work::search)] = setup.index ? lookup : rows * costs.scanned_row;
  of.write[at(Work::write)] =
      (2 + 0.5 * setup.index + 0.5 * setup.copied_column) * lookup + costs.log;
  for (WorkTimes* times : {&of.read, &of.search, &of.write}) {
    (*times)[at(Work::connections)] = setup.connections * costs.connection;
  }
  return of;
}

namespace {

// 1 + 1/2 + ... + 1/n. From n = 16 on, the Euler-Maclaurin series is accurate to at least 6 digits.
double harmonic(double n) {
  double sum = 0;
  if (n >= 16) return portable_log(n) + 0.57721566490153286 + 1 / (2 * n) - 1 / (12 * n * n);
  for (double i = 1; i <= n; ++i) sum += 1 / i;
  return sum;
}

}  // namespace

// Reads and writes follow Zipf's law. A read is a cache hit if its row is one of the most popular
// and the previous request for that row was not a write.
CacheHits cache_hits(const Setup& setup, const Demand& demand, const Costs& costs) {
  check(setup, demand, costs);
  if (!setup.cache) return {};
  const double reads = (1 - demand.write_share) * (1 - costs.search_share);
  const double others = reads * (1 - demand.hot_share);
  if (reads <= 0) return {};
  const double popular =
      harmonic(std::floor(demand.rows * costs.cache_rows)) / harmonic(std::floor(demand.rows));
  CacheHits hits{1, others > 0 ? popular * others / (others + demand.write_share) : 0};
  const double asked = demand.requests * (reads * demand.hot_share + others * hits.others);
  if (asked > costs.cache_requests) {
    hits.hot *= costs.cache_requests / asked;
    hits.others *= costs.cache_requests / asked;
  }
  return hits;
}

namespace {

Copies copies_of(const Setup& setup) {
  return {1 + setup.replicas - setup.far_replicas(), setup.far_replicas()};
}

double all_of(std::uint32_t count, double probability) {
  double all = 1;
  for (; count > 0; count /= 2, probability *= probability) {
    if (count % 2 == 1) all *= probability;
  }
  return all;
}

// Models two kinds of shard: the first, which has the hot row and the machine that fails, and the
// others, which are identical. Each kind of request is weighted by its share of all requests.
class AnalyticModel {
 public:
  AnalyticModel(const Setup& setup, const Demand& demand, const Costs& costs, Copies first,
                Copies other)
      : setup_(setup),
        demand_(demand),
        costs_(costs),
        needed_(static_cast<std::uint32_t>(setup.quorum().w)),
        of_(costs_of(setup, demand, costs)),
        power_(1e6 * capacity(costs.cores, setup.cores)) {
    const CacheHits hits = cache_hits(setup, demand, costs);
    const double reads = 1 - demand.write_share, by_key = reads * (1 - costs.search_share);
    const double hot = by_key * demand.hot_share, cool = by_key - hot;
    searches_ = reads * costs.search_share;
    cached_ = hot * hits.hot + cool * hits.others;
    first_.reads = hot * (1 - hits.hot);
    for (Shard* shard : {&first_, &other_}) {
      shard->reads += cool * (1 - hits.others) / setup.shards;
      shard->writes = demand.write_share / setup.shards;
    }
    begin(first_, first);
    begin(other_, other);
  }

  MachineLoad load() const {
    MachineLoad load;
    for (std::size_t i = 0; i < works; ++i) {
      load.shares[i] = demand_.requests / power_ *
                       (first_.asked * (first_.reads * of_.read[i] + searches_ * of_.search[i]) +
                        first_.writes * of_.write[i]);
    }
    load.shares[at(Work::connections)] += (first_.slowdown - 1) * load.busy();
    return load;
  }

  double slowdown(std::uint32_t shard) const { return (shard == 0 ? first_ : other_).slowdown; }

  bool keeps_up() const { return first_.busy < 1 && (setup_.shards == 1 || other_.busy < 1); }

  double answered() const {
    const double others = setup_.shards - 1;
    const double answers =
        cached_ + first_.reads * first_.reads_answered + first_.writes * first_.answers +
        others * (other_.reads * other_.reads_answered + other_.writes * other_.answers) +
        searches_answered();
    // This is 1, but with the same rounding errors, so a shop that answers everything gets exactly 1.
    const double requests = cached_ + first_.reads + first_.writes +
                            others * (other_.reads + other_.writes) + searches_;
    return answers / requests;
  }

  // The fraction of stale reads when customers reread their own writes. Those rows are never in the
  // cache.
  double old_looks() const {
    const auto old_after = [&](double ms) {
      const double x = ms > 0 ? ms / costs_.second_look_ms : 0;
      return x < 1e-3 ? -portable_expm1(-x) : 1 - portable_exp(-x);  // which cancels for a tiny x
    };
    const double near = old_after(costs_.near_ms), far = old_after(costs_.far_ms);
    double looks = 0, old = 0;
    const auto add = [&](const Shard& shard, double shards) {
      if (shard.up.all() == 0) return;
      looks += shards * shard.reads;
      old += shards * shard.reads * (shard.up.away * far + (shard.up.here - 1) * near) /
             shard.up.all();
    };
    add(first_, 1);
    add(other_, setup_.shards - 1);
    return looks > 0 ? old / looks : 0;
  }

  // The share of answers that take longer than `ms`.
  double slower_than(double ms) const {
    const double others = setup_.shards - 1, by_key = ms - (setup_.cache ? costs_.cache_ms : 0);
    const auto of_shard = [&](const Shard& shard) {
      return shard.reads * shard.reads_answered * (1 - read_within(by_key, shard, of_.read)) +
             shard.writes * shard.answers * (1 - write_within(ms, shard));
    };
    double slower = (by_key < 0 ? cached_ : 0) + of_shard(first_);
    double searched = read_within(ms, first_, of_.search);
    if (others > 0) {
      slower += others * of_shard(other_);
      searched *= all_of(setup_.shards - 1, read_within(ms, other_, of_.search));
    }
    return (slower + searches_answered() * (1 - searched)) / answered();
  }

 private:
  struct Shard {
    double reads = 0, writes = 0;
    Copies up{};
    // The fraction of the shard's reads that each machine in the leader's region is asked to serve.
    double asked = 0;
    // The utilization of such a machine, and the fraction of its requests that it answers.
    double busy = 0, answers = 0;
    double reads_answered = 0;  // fraction of reads answered by every machine they ask
    double wait_ms = 0;         // mean wait of the requests that have to wait
    double slowdown = 1;        // above 1 only under overload, so it never affects a latency
  };

  double searches_answered() const {
    return searches_ * first_.reads_answered * all_of(setup_.shards - 1, other_.reads_answered);
  }

  // A request waits if the machine is busy. The Pollaczek-Khinchine formula gives the mean wait for
  // a mix of exponential service times.
  void begin(Shard& shard, Copies up) {
    shard.up = up;
    if (up.all() < needed_) return;
    const double near = up.here;
    shard.asked = !setup_.majority ? 1. / up.all() : std::min(1., needed_ / near);
    double squares = 0;
    const auto add = [&](double share, const WorkTimes& times) {
      const double takes = sum(times) / power_;
      shard.busy += demand_.requests * share * takes;
      squares += demand_.requests * share * takes * takes;
    };
    add(shard.asked * shard.reads, of_.read);
    add(shard.asked * searches_, of_.search);
    add(shard.writes, of_.write);
    const double per_core = static_cast<double>(setup_.connections) / setup_.cores;
    const double crowded = 1 + costs_.crowding * std::max(per_core - costs_.active_per_core, 0.);
    if (shard.busy * crowded > 1) shard.slowdown = crowded;
    shard.busy *= shard.slowdown;
    shard.answers = shard.busy > 1 ? 1 / shard.busy : 1;
    shard.reads_answered = all_of(needed_, shard.answers);
    if (shard.busy > 0 && shard.busy < 1) {
      shard.wait_ms = 1000 * squares / (1 - shard.busy) / shard.busy;
    }
  }

  // The fraction of requests that one machine completes within `ms`, treating nonzero waits as
  // exponential.
  double done_within(double ms, const Shard& shard, const WorkTimes& times) const {
    if (ms <= 0) return 0;
    const double work = std::max(1000 * sum(times) / power_, 1e-9);
    // The formula for the sum of two exponentials divides by the difference of their means, so
    // nudge equal means apart.
    const bool equal = std::abs(shard.wait_ms - work) < 1e-6 * work;
    const double wait = equal ? work * (1 + 1e-6) : shard.wait_ms;
    const double works = portable_exp(-ms / work);
    const double waits = wait > 0 ? wait * portable_exp(-ms / wait) : 0;
    const double slower =
        (1 - shard.busy) * works + shard.busy * (waits - work * works) / (wait - work);
    return std::clamp(1 - slower, 0., 1.);  // rounding may take it out of this range
  }

  double read_within(double ms, const Shard& shard, const WorkTimes& times) const {
    if (shard.answers == 0) return 0;
    const double one = done_within(ms, shard, times);
    if (needed_ == 1) return one;
    const std::uint32_t near = std::min(needed_, shard.up.here);
    return one * all_of(near - 1, done_within(ms - costs_.near_ms, shard, times)) *
           all_of(needed_ - near, done_within(ms - costs_.far_ms, shard, times));
  }

  // The fraction of writes that complete within `ms`. A write needs the leader, plus enough of the
  // fastest replicas to make a quorum.
  double write_within(double ms, const Shard& shard) const {
    if (shard.answers == 0) return 0;
    const double one = done_within(ms, shard, of_.write);
    if (needed_ == 1) return one;
    const double near = done_within(ms - costs_.near_ms, shard, of_.write);
    const auto at_least = [](std::uint32_t count, std::uint32_t of, double probability) {
      return at_least_up_probability(static_cast<int>(of), static_cast<int>(count), probability);
    };
    if (shard.up.here >= needed_) return one * at_least(needed_ - 1, shard.up.here - 1, near);
    return one * all_of(shard.up.here - 1, near) *
           at_least(needed_ - shard.up.here, shard.up.away,
                    done_within(ms - costs_.far_ms, shard, of_.write));
  }

  const Setup& setup_;
  const Demand& demand_;
  const Costs& costs_;
  std::uint32_t needed_;
  RequestCosts of_;
  double power_;  // a machine's capacity, in core-microseconds per second
  double searches_ = 0, cached_ = 0;
  Shard first_, other_;
};

// All gauges except the p99 latency, which is the most expensive to compute.
Gauges gauges_but_p99(const Setup& setup, const Demand& demand, const Costs& costs,
                      const AnalyticModel& analytic, Copies up) {
  Gauges result;
  result.answered_share = analytic.answered();
  if (!setup.quorum().consistent()) result.stale_share = analytic.old_looks();
  result.at_risk_seconds = at_risk_seconds(setup, up, costs);
  result.at_risk = demand.requests * demand.write_share / setup.shards * result.at_risk_seconds;
  result.cost_per_hour = cost_per_hour(setup, costs);
  return result;
}

constexpr double slowest = 0.01;

Gauges gauges_of(const Setup& setup, const Demand& demand, const Costs& costs, Copies first,
                 Copies other) {
  const AnalyticModel analytic(setup, demand, costs, first, other);
  Gauges result = gauges_but_p99(setup, demand, costs, analytic, first);
  result.p99_ms = infinity;
  if (!analytic.keeps_up() || result.answered_share <= 0) return result;
  result.p99_ms = bisect_beyond(1, [&](double ms) { return analytic.slower_than(ms) > slowest; });
  return result;
}

// Equivalent to reached() on gauges(), but avoids computing the exact p99 latency.
bool keeps(const Setup& setup, const Demand& demand, const Goals& goals, const Costs& costs) {
  const Copies copies = copies_of(setup);
  const AnalyticModel analytic(setup, demand, costs, copies, copies);
  if (!analytic.keeps_up()) return false;
  Gauges gauges = gauges_but_p99(setup, demand, costs, analytic, copies);
  if (!reached(goals, gauges, demand)) return false;
  return analytic.slower_than(goals.p99_ms) <= slowest;
}

}  // namespace

MachineLoad load_of(const Setup& setup, const Demand& demand, const Costs& costs) {
  const Copies copies = copies_of(setup);
  return AnalyticModel(setup, demand, costs, copies, copies).load();
}

double slowdown(const Setup& setup, const Demand& demand, std::uint32_t shard, const Copies& up,
                const Costs& costs) {
  check(setup, up);
  if (shard >= setup.shards) throw_out_of_range("shop: there is no shard ", shard);
  return AnalyticModel(setup, demand, costs, up, up).slowdown(shard);
}

// The nearest replica is the most up to date, so its delay is what counts.
double at_risk_seconds(const Setup& setup, const Copies& up, const Costs& costs) {
  check(setup, {}, costs);
  check(setup, up);
  if (up.all() < 2) return costs.backup_hours * 3600;
  if (setup.quorum().w > 1) return 0;
  return (up.here > 1 ? costs.near_ms : costs.far_ms) / 1000;
}

double cost_per_hour(const Setup& setup, const Costs& costs) {
  check(setup, {}, costs);
  const double cores = static_cast<double>(setup.machines()) * setup.cores;
  return cores * costs.core_hour + setup.cache * costs.cache_hour;
}

Gauges gauges(const Setup& setup, const Demand& demand, const Costs& costs) {
  const Copies copies = copies_of(setup);
  return gauges_of(setup, demand, costs, copies, copies);
}

bool reached(const Goals& goals, const Gauges& gauges, const Demand& demand) {
  return gauges.p99_ms <= goals.p99_ms && gauges.answered_share >= goals.answered_share &&
         gauges.stale_share <= goals.stale_share &&
         (gauges.at_risk_seconds <= goals.at_risk_seconds || demand.write_share == 0);
}

std::optional<Setup> cheapest(const Demand& demand, const Goals& goals, const Costs& costs) {
  std::optional<Setup> best;
  double least = infinity;
  for (const bool majority : {false, true}) {
    for (const bool cache : {false, true}) {
      for (std::uint32_t cores = 4; cores <= 64; cores *= 2) {
        for (std::uint32_t shards = 1; shards <= 64; shards *= 2) {
          for (std::uint32_t replicas = 0; replicas <= 8; ++replicas) {
            const Setup setup{cores, true, true, 20, replicas, shards, false, cache, majority};
            const double price = cost_per_hour(setup, costs);
            if (price >= least || !keeps(setup, demand, goals, costs)) continue;
            best = setup;
            least = price;
          }
        }
      }
    }
  }
  return best;
}

double most_requests(const Setup& setup, const Demand& demand, const Goals& goals,
                     const Costs& costs) {
  const auto kept = [&](double requests) {
    Demand with = demand;
    with.requests = requests;
    return requests <= 1e12 && keeps(setup, with, goals, costs);
  };
  return std::nextafter(bisect_beyond(1, kept), 0.);  // the highest rate that meets the goals
}

namespace {

// The machines of a shard that are still up after a failure. `here` refers to the current leader's
// region, which is the second region if nothing is left in the first.
Copies left_of(Copies copies, Failure failure) {
  if (failure == Failure::region) copies.here = 0;
  if (failure == Failure::machine) --copies.here;
  return copies.here > 0 ? copies : Copies{copies.away, 0};
}

double lost_seconds(const Setup& setup, Failure failure, const Costs& costs) {
  const Copies copies = copies_of(setup);
  if (failure == Failure::cache) return 0;
  if (failure == Failure::machine) return at_risk_seconds(setup, copies, costs);
  if (copies.away == 0) return costs.backup_hours * 3600;
  // Writes are at risk if the first region alone can form a write quorum.
  return static_cast<std::uint32_t>(setup.quorum().w) > copies.here ? 0 : costs.far_ms / 1000;
}

}  // namespace

Gauges gauges_after(const Setup& setup, const Demand& demand, Failure failure, const Costs& costs) {
  const Copies copies = copies_of(setup), left = left_of(copies, failure);
  Setup then = setup;
  then.cache = setup.cache && failure == Failure::machine;
  Gauges result = gauges_of(then, demand, costs, left, failure == Failure::region ? left : copies);
  result.cost_per_hour = cost_per_hour(setup, costs);
  return result;
}

bool survives(const Setup& setup, const Demand& demand, const Goals& goals, Failure failure,
              const Costs& costs) {
  const Gauges after = gauges_after(setup, demand, failure, costs);
  if (!(after.p99_ms <= goals.p99_ms && after.answered_share >= goals.answered_share)) return false;
  return lost_seconds(setup, failure, costs) <= goals.at_risk_seconds || demand.write_share == 0;
}

}  // namespace distributed::growth
