#pragma once
// Delay distributions for the four messages of a quorum write and read: W, A, R and S.
//
//   LatencyModel model = lnkd_disk();
//   model.read = exponential_delay(0.5);        // or a delay of your own
//
//   writer --- W: write ---> replica            reader --- R: read -----> replica
//          <-- A: ack ------                           <-- S: respond ---
//
// All delays are one-way and in milliseconds. Each is a mixture of a Pareto distribution with a
// sharp minimum (the body) and an exponential distribution (the tail), as in the published fits to
// production stores.
//
// Source: P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums",
// PVLDB 5(8), 2012, table 3 and section 5.3.

namespace distributed {

/// A one-way delay in ms: offset + Pareto(minimum, shape) with probability pareto_share, otherwise
/// offset + exponential(rate).
struct DelayMixture {
  double pareto_share = 0;  // 0 ... 1
  double minimum = 1;       // x_m, ms
  double shape = 1;         // alpha
  double rate = 1;          // lambda, 1/ms
  double offset = 0;        // ms

  friend constexpr bool operator==(const DelayMixture&, const DelayMixture&) = default;
};

/// Always `delay` ms.
DelayMixture constant_delay(double delay);

/// Exponential with the given mean in ms.
DelayMixture exponential_delay(double mean);

/// Pareto with the given minimum in ms and shape.
DelayMixture pareto_delay(double minimum, double shape);

/// The delays of W, A, R and S. With a remote_delay each replica is in a data center of its own,
/// and the writer and the reader are each in a random one of these. Every one-way message to
/// another data center takes remote_delay ms longer.
struct LatencyModel {
  DelayMixture write, acknowledge, read, respond;
  double remote_delay = 0;
};

/// LinkedIn's Voldemort on solid state drives.
LatencyModel lnkd_ssd();

/// LinkedIn's Voldemort on spinning disks. W is slower, while A, R and S are the same as in
/// lnkd_ssd().
LatencyModel lnkd_disk();

/// Yammer's Riak, where most writes are fast but the tail is very long. The Pareto shape of W is
/// 3.5, as in the simulator that produced the paper's results, although the paper's table says
/// 3.35.
LatencyModel ymmr();

/// lnkd_disk with 75 ms between data centers.
LatencyModel wan();

/// Names the four published models above. latency_model() returns the named one.
enum class LatencyProfile { lnkd_ssd, lnkd_disk, ymmr, wan };
LatencyModel latency_model(LatencyProfile profile);

/// Returns the delay if 0 <= pareto_share <= 1, minimum >= 0, shape >= 0.1, rate > 0 and offset >=
/// 0, all finite except the shape, and no draw exceeds 1e307; throws std::out_of_range
/// otherwise.
const DelayMixture& validate(const DelayMixture& delay);

/// Returns the model if its delays are valid and remote_delay is 0 to 1e307; throws
/// std::out_of_range otherwise.
const LatencyModel& validate(const LatencyModel& model);

}  // namespace distributed
