#include "queueing/read_replicas_law.hpp"

#include <algorithm>
#include <limits>

#include "internal/arguments.hpp"
#include "order/bisect.hpp"
#include "queueing/erlang.hpp"
#include "queueing/read_ceiling.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::queueing {
namespace {

// Validates less strictly than the simulation: `keys`, `sessions`, `seconds_on` and `service_rate`
// may be 0, and speeds may be infinite.
void check_load(ReadReplicasOptions options) {
  options.keys = options.sessions = 1;
  if (options.traffic.seconds_on == 0) options.traffic.seconds_on = 1;
  if (options.service_rate >= 0) options.service_rate = 1;
  if (options.first_replica_speed >= 0) options.first_replica_speed = 1;
  validate(options);
}

double writes_of(const ReadReplicasOptions& options) {
  check_load(options);
  return options.traffic.mean_rate * (1 - options.read_share);
}

// Rounding makes sums of shares differ slightly from 1.
bool full(double load, double capacity) {
  return load >= capacity * (1 - 1e-9);
}

bool leader_reads(const ReadReplicasOptions& options) {
  return options.replicas == 0 || options.readers != Readers::replicas;
}

// If every read goes to the same node, routing has no choice.
bool at_random(const ReadReplicasOptions& options) {
  return options.routing == Routing::random || readers_of(options) == 1;
}

bool has_slow_reader(const ReadReplicasOptions& options) {
  return options.first_replica_speed != 1 && options.replicas > 0 &&
         options.readers != Readers::leader;
}

// Whether an overloaded replica's log reaches `log_limit`, so that the leader rejects writes. While
// the replica's queue is full of reads, writes wait among them in proportion to their rate.
bool log_fills(const ReadReplicasOptions& options) {
  if (options.log_limit == std::numeric_limits<std::size_t>::max()) return false;
  const double writes = writes_of(options), left = std::max(0.0, options.service_rate - writes);
  return writes * static_cast<double>(options.line_limit) >
         left * static_cast<double>(options.log_limit);
}

bool log_in_line(const ReadReplicasOptions& options) {
  return options.applying == Applying::in_line || options.replicas == 0 ||
         options.readers == Readers::leader || options.read_share == 1;
}

bool is_one_line(const ReadReplicasOptions& options) {
  return options.routing == Routing::one_queue && options.read_share == 1 &&
         options.traffic.seconds_off == 0 && !has_slow_reader(options);
}

ServerPool pool_of(const ReadReplicasOptions& options) {
  return {options.traffic.mean_rate, options.service_rate, readers_of(options)};
}

// The mean of the exponential response time at a node; none if there is no exact formula or no
// steady state.
std::optional<double> mean_time_at(const ReadReplicasOptions& options, std::uint32_t node) {
  const NodeLoad load = load_of(options, node);
  if (full(load.all(), options.service_rate)) return std::nullopt;
  if (options.traffic.seconds_off == 0) return 1 / (options.service_rate - load.all());
  // At the leader writes arrive in bursts; at a replica they arrive as the leader finishes them.
  if (node > 0 && load.writes > 0) return std::nullopt;
  Bursts here = options.traffic;
  here.mean_rate = load.all();
  return mean_time_of_bursts(here, options.service_rate);
}

// The fraction of requests that are reads, and the mean response times of reads and of writes. Both
// response times are exponential.
struct Times {
  double read_share, read_mean, write_mean;
};
std::optional<Times> times_of(const ReadReplicasOptions& options) {
  if (!at_random(options) || !log_in_line(options) || has_slow_reader(options)) return std::nullopt;
  const auto reads =
      mean_time_at(options, options.readers == Readers::leader ? 0 : options.replicas);
  const auto writes = mean_time_at(options, 0);
  if (!reads && options.read_share > 0) return std::nullopt;
  if (!writes && options.read_share < 1) return std::nullopt;
  return Times{options.read_share, reads.value_or(1), writes.value_or(1)};
}

}  // namespace

double read_capacity(const ReadReplicasOptions& options) {
  const double writes = writes_of(options), mu = options.service_rate;
  if (!has_slow_reader(options)) return read_ceiling(readers_of(options), mu, writes);
  return read_ceiling(readers_of(options) - 1, mu, writes) +
         read_ceiling(1, mu * options.first_replica_speed, writes);
}

double request_capacity(const ReadReplicasOptions& options, std::uint32_t replicas) {
  return request_ceiling(
      {options.service_rate, options.read_share, options.readers == Readers::all},
      options.readers == Readers::leader ? 0 : replicas);
}

std::uint32_t readers_of(const ReadReplicasOptions& options) {
  if (options.readers == Readers::leader) return 1;
  const std::uint32_t leader = options.readers == Readers::all ? 1 : 0;
  return std::max({1u, options.replicas, options.replicas + leader});  // the sum may wrap around
}

NodeLoad load_of(const ReadReplicasOptions& options, std::uint32_t node) {
  NodeLoad load{0, writes_of(options)};
  const bool reads = node == 0 ? leader_reads(options) : options.readers != Readers::leader;
  if (reads) load.reads = options.traffic.mean_rate * options.read_share / readers_of(options);
  return load;
}

double utilisation_law(const ReadReplicasOptions& options, std::uint32_t node) {
  const double speed = node == 1 ? options.first_replica_speed : 1;
  const double load = load_of(options, node).all();
  return load > 0 ? load / (options.service_rate * speed) : 0;
}

std::optional<double> mean_time_law(const ReadReplicasOptions& options) {
  check_load(options);
  if (is_one_line(options)) {
    const ServerPool pool = pool_of(options);
    return full(utilisation(pool), 1) ? std::nullopt : std::optional{mean_time(pool)};
  }
  const auto times = times_of(options);
  if (!times) return std::nullopt;
  return times->read_share * times->read_mean + (1 - times->read_share) * times->write_mean;
}

std::optional<double> time_quantile_law(const ReadReplicasOptions& options, double share) {
  require_share("read replicas: the share", share);
  check_load(options);
  if (share == 1) return std::nullopt;
  if (is_one_line(options)) {
    const ServerPool pool = pool_of(options);
    return full(utilisation(pool), 1) ? std::nullopt : std::optional{time_quantile(pool, share)};
  }
  const auto times = times_of(options);
  if (!times) return std::nullopt;
  return bisect_beyond(std::max(times->read_mean, times->write_mean), [&](double seconds) {
    if (share < 0.5) {  // 1 - share would lose the digits of a small share
      return -times->read_share * portable_expm1(-seconds / times->read_mean) -
                 (1 - times->read_share) * portable_expm1(-seconds / times->write_mean) <
             share;
    }
    const double beyond = times->read_share * portable_exp(-seconds / times->read_mean) +
                          (1 - times->read_share) * portable_exp(-seconds / times->write_mean);
    return beyond > 1 - share;
  });
}

std::optional<double> throughput_law(const ReadReplicasOptions& options) {
  const double writes = writes_of(options), reads = options.traffic.mean_rate - writes;
  const bool leader_keeps_up = load_of(options, 0).all() <= options.service_rate;
  const double most = read_capacity(options);
  // Routing that spreads reads evenly can overload a slow replica even if the total capacity is
  // enough.
  const bool blind_to_slow = has_slow_reader(options) && utilisation_law(options, 1) > 1;
  if (leader_keeps_up && reads <= most && !blind_to_slow) return writes + reads;
  if (options.traffic.seconds_off > 0 || !log_in_line(options) || has_slow_reader(options)) {
    return std::nullopt;
  }
  // The leader's queue takes reads and writes as they come, so it serves the same share of both.
  if (readers_of(options) == 1 && leader_reads(options)) return options.service_rate;
  if (!leader_keeps_up || log_fills(options)) return std::nullopt;
  return writes + most;
}

std::optional<double> stale_share_law(const ReadReplicasOptions& options) {
  const double writes = writes_of(options);
  if (options.replicas == 0 || options.readers == Readers::leader) return 0.0;
  const bool spread = options.readers == Readers::replicas || options.routing == Routing::random ||
                      options.routing == Routing::round_robin;
  // In a shared queue, a read waits while the replicas apply writes that came after it.
  if (options.routing == Routing::one_queue) return std::nullopt;
  if (options.applying != Applying::in_line || options.traffic.seconds_off > 0 || !spread ||
      load_of(options, 0).all() >= options.service_rate) {
    return std::nullopt;
  }
  if (options.keys == 0) throw_invalid_argument("read replicas: there must be a key");
  const double at_replicas = static_cast<double>(options.replicas) / readers_of(options);
  const double missed =
      -portable_expm1(-writes * simulation::to_seconds(options.replication_delay) / options.keys);
  return at_replicas * missed;
}

}  // namespace distributed::queueing
