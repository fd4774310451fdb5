#pragma once
// An analytic model of a growing shop's database: what its machines spend their time on, what
// customers experience, and what it costs. grown_database.hpp simulates the same system.
//
//   const Demand demand{2000, 0.2, 4e6};           // requests a second, share of writes, rows
//   load_of({}, demand).busy();                    // 1.60: four cores can't keep up
//   load_of({.index = true}, demand).busy();       // 0.325
//   gauges({.index = true}, demand).cost_per_hour; // 0.163 dollars
//
//   lookup      finds a row by its key, reading one page per level of the B-tree
//   join        half of the reads need a second row, unless its column was copied into the first
//   search      one read in 200 filters on a column other than the key. Without an index on that
//               column, it scans all rows. A search goes to every shard.
//   write       costs two lookups and a log write, plus updates to the index and copied column
//   connections idle connections cost almost nothing, but many active ones on few cores slow down
//               every request
//
// A connection is active while it has a request, so few are active on a machine that keeps up.
// Sooner or later, though, a burst makes all of them active. If that slows the machine so much that
// it cannot drain its queue, they stay active, and we call the machine crowded. The model and the
// simulation assume that this burst has happened. With a small connection pool, requests wait
// outside the machine, where they cost nothing.
//
// Requests are spread evenly over the shards, and a shard's reads over its machines. Every machine
// of a shard applies all of that shard's writes.
//
//   cache       one extra machine holds the most popular rows and serves reads by key. A write
//               deletes its row from the cache, so the next read of it goes to the database.
//   majority    a write waits until more than half of a shard's machines have it, and a read asks
//               the nearest majority. This prevents stale reads and unreplicated writes, but reads
//               cost more. The second region never holds a majority, so the shop goes down if the
//               first region does.
//
// Row popularity follows Zipf's law with exponent 1, for both reads and writes. The cache holds the
// top k of n rows, which get H(k)/H(n) of the reads, where H(n) = 1 + 1/2 + ... + 1/n. Such a read
// is a hit if the previous request for that row was also a read. The hot row is written too rarely
// to matter. The model ignores stale rows that a read copies from a replica into the cache, and a
// cold cache after a failure.
//
// The costs are assumptions; measure them for a real system. With the defaults, a query takes about
// 0.6 ms. For comparison, Stack Overflow's queries averaged 1.2 ms on a day in 2016: 607,073,066 ms
// for 504,816,843 queries (N. Craver, "Stack Overflow: The Architecture, 2016 Edition").
//
// Sources: for the price, Amazon's list for m7g instances, Linux, on demand, N. Virginia, June
// 2026: $0.0816 an hour for two cores, which is the size of the cache machine; for idle
// connections, A. Freund, "Improving Postgres Connection Scalability: Snapshots", 2020 (PostgreSQL
// 14 removed most of that cost); for active ones, a rough measurement of PostgreSQL 15
// (docs/sources.md); for popular rows, L. Breslau et al., "Web Caching and Zipf-like Distributions:
// Evidence and Implications", INFOCOM 1999; for the hit rate, R. Doyle et al., "Model-Based
// Resource Provisioning in a Web Service Utility", USITS 2003; for the speed of the cache, the
// benchmark in early documentation of Redis: 81,000 reads a second.

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "../quorum/rules.hpp"
#include "scalability.hpp"

namespace distributed::growth {

struct Demand {
  double requests = 500;  ///< per second
  double write_share = 0.2;
  double rows = 1e6;
  double hot_share = 0;  ///< fraction of reads that go to one hot row, and so to one shard
};

struct Setup {
  std::uint32_t cores = 4;  ///< per machine
  bool index = false, copied_column = false;
  std::uint32_t connections = 400;  ///< per machine
  std::uint32_t replicas = 0;       ///< per shard, not counting the leader
  std::uint32_t shards = 1;
  /// If true, half of each shard's replicas are in a second region (rounded down, but at least one
  /// if there are any).
  bool second_region = false;
  bool cache = false;     ///< adds one cache machine, in the first region
  bool majority = false;  ///< reads and writes need a majority of the shard's machines

  /// The number of database machines, not counting the cache.
  std::uint32_t machines() const { return shards * (1 + replicas); }
  /// The replicas of each shard that are in the second region.
  std::uint32_t far_replicas() const {
    return second_region ? (std::min)(replicas, (std::max)(1u, replicas / 2)) : 0;
  }
  /// The machines of each shard, and how many of them a write and a read need.
  Quorum quorum() const {
    const int copies = static_cast<int>(1 + replicas), needed = majority ? copies / 2 + 1 : 1;
    return {copies, needed, needed};
  }
  friend bool operator==(const Setup&, const Setup&) = default;
};

/// The model's assumptions. Costs with no stated unit are in microseconds of one core.
struct Costs {
  double page = 100, scanned_row = 0.1, log = 500;
  double connection = 0.003;  ///< added to each request per open connection
  double fan_out = 300;       ///< children per index page (a count, not a time)
  /// The fractions of reads that are searches, and that need a join.
  double search_share = 0.005, join_share = 0.5;
  Scalability cores{0.02, 0.00005};
  double core_hour = 0.0408;        ///< dollars per core per hour
  double near_ms = 1, far_ms = 40;  ///< replication delay within and between regions
  double second_look_ms = 20;       ///< mean time until a customer rereads their own write
  double backup_hours = 1;          ///< hours between backups
  double cache_rows = 0.01;         ///< the share of all rows that the cache has room for
  double cache_ms = 0.5;            ///< latency of a cache hit or miss
  double cache_requests = 80'000;   ///< the most hits per second; other reads go to the database
  double cache_hour = 0.0816;       ///< the cache's price, in dollars per hour
  double active_per_core = 5;       ///< active connections per core before slowdown starts
  /// Each connection per core beyond `active_per_core` adds this fraction to a request's work.
  double crowding = 0.004;
  friend bool operator==(const Costs&, const Costs&) = default;
};

/// The number of pages that a lookup reads, which is the height of a B-tree over the rows. Throws
/// std::out_of_range unless rows >= 1 and fan_out >= 2.
int pages_of_lookup(double rows, double fan_out);

enum class Work : std::uint8_t { lookup, join, search, write, connections };
constexpr std::size_t works = 5;
using WorkTimes = std::array<double, works>;
double sum(const WorkTimes& times);

/// Microseconds of one core that a request takes, by kind of work, if its machine is not crowded.
struct RequestCosts {
  WorkTimes read{}, search{}, write{};
};
/// This and the functions below throw std::out_of_range for invalid input, such as fractions
/// outside 0 to 1, negative costs, or more than 1000 shards or machines per shard.
RequestCosts costs_of(const Setup& setup, const Demand& demand, const Costs& costs = {});

/// The utilization of a machine in the busiest shard, by kind of work. If the sum is above 1, the
/// machine cannot keep up.
struct MachineLoad {
  WorkTimes shares{};
  double busy() const { return sum(shares); }
};
MachineLoad load_of(const Setup& setup, const Demand& demand, const Costs& costs = {});

/// The cache hit rates of reads by key, for the hot row and for all other rows. Both are 0 without
/// a cache.
struct CacheHits {
  double hot = 0, others = 0;
};
CacheHits cache_hits(const Setup& setup, const Demand& demand, const Costs& costs = {});

/// The machines of a shard that are up.
struct Copies {
  std::uint32_t here = 0;  ///< in the leader's region, including the leader
  std::uint32_t away = 0;  ///< in the other region
  std::uint32_t all() const { return here + away; }
};
/// The factor by which too many active connections slow down a shard's requests; 1 if its machines
/// are not crowded. Shard 0 holds the hot row.
double slowdown(const Setup& setup, const Demand& demand, std::uint32_t shard, const Copies& up,
                const Costs& costs = {});
/// How many seconds an acknowledged write exists only on the leader. With no replica up, this is
/// the backup interval.
double at_risk_seconds(const Setup& setup, const Copies& up, const Costs& costs = {});
double cost_per_hour(const Setup& setup, const Costs& costs = {});

struct Gauges {
  double p99_ms = 0;           ///< latency of answered requests; infinite under overload
  double answered_share = 1;   ///< availability: the fraction of requests answered
  double stale_share = 0;      ///< fraction of stale reads after a customer's own write
  double at_risk_seconds = 0;  ///< how many seconds of recent writes exist on only one machine
  double at_risk = 0;          ///< acknowledged writes lost if the busiest machine dies now
  double cost_per_hour = 0;
};
/// Computes the metrics analytically. The mean wait comes from the Pollaczek-Khinchine formula, and
/// waits are treated as exponential, which is exact for one kind of request on one machine. Over a
/// grid of setups with an index and at most 90% utilization, the p99 latency of a 30-second
/// simulation is within 15% of this result. Under overload, the simulated fraction of requests
/// answered is within 0.1 of this result.
Gauges gauges(const Setup& setup, const Demand& demand, const Costs& costs = {});

struct Goals {
  double p99_ms = 500, answered_share = 0.999, stale_share = 0.1, at_risk_seconds = 3600;
  friend bool operator==(const Goals&, const Goals&) = default;
};
bool reached(const Goals& goals, const Gauges& gauges, const Demand& demand);

/// The cheapest setup that meets the goals, or none. Searches 4 to 64 cores and 1 to 64 shards
/// (both in powers of two) and up to 8 replicas, with and without a cache and majority quorums.
/// Every candidate has the index, the copied column, 20 connections and a single region.
std::optional<Setup> cheapest(const Demand& demand, const Goals& goals, const Costs& costs = {});

/// The highest request rate per second at which a setup meets the goals, with the rest of `demand`
/// unchanged. It is 0 if the setup never meets them, and at most 10^12.
double most_requests(const Setup& setup, const Demand& demand, const Goals& goals,
                     const Costs& costs = {});

/// What fails. `machine` is the leader of the busiest shard, `region` is everything in the first
/// region, including the cache, and `cache` is the cache alone.
enum class Failure : std::uint8_t { machine, region, cache };
/// The metrics after the failure, before anything is repaired.
Gauges gauges_after(const Setup& setup, const Demand& demand, Failure failure,
                    const Costs& costs = {});
/// Whether the setup still meets the goals for data loss, availability and latency after the
/// failure. Stale reads are ignored.
bool survives(const Setup& setup, const Demand& demand, const Goals& goals, Failure failure,
              const Costs& costs = {});

}  // namespace distributed::growth
