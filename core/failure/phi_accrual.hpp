#pragma once
// Phi accrual failure detection. Instead of "dead or alive", the detector reports a suspicion level
// that grows while heartbeats are missing.
//
//   PhiExponential node;                     // Cassandra's detector
//   node.heartbeat(now);                     // times in ms, in order
//   if (node.phi(now) > 8) ...               // wrong with probability 10^-8, if the model holds
//
//   phi |            /  phi = -log10(P(a heartbeat comes even later than this))
//     8 |- - - - - -/-
//       |       __/
//     0 |__/\__/________ time since the last heartbeat
//
// Cassandra assumes that the intervals are exponential, Akka that they are normal.
// Source: N. Hayashibara et al., "The phi Accrual Failure Detector", SRDS 2004; Apache Cassandra,
// org.apache.cassandra.gms.FailureDetector; Akka, akka.remote.PhiAccrualFailureDetector.

#include <cstddef>
#include <optional>
#include <vector>

namespace distributed::failure {

/// Phi for exponentially distributed intervals: elapsed/(mean ln 10), or 0 if `elapsed` is
/// negative. Throws std::invalid_argument if `elapsed` is NaN, or unless `mean` is finite and above
/// 0.
double phi_exponential(double elapsed, double mean);

/// Phi with normal intervals, by the logistic approximation of the normal distribution that Akka
/// uses: with y = (elapsed - mean)/deviation, P(later) = 1/(1 + e^(y (1.5976 + 0.070566 y^2))).
/// It stays accurate for long silences, where Akka's own formula loses precision. Never negative.
/// Throws std::invalid_argument unless deviation > 0 and elapsed and mean are numbers.
double phi_normal(double elapsed, double mean, double deviation);

/// A sliding window of the most recent intervals between heartbeats.
class IntervalWindow {
 public:
  /// Throws std::invalid_argument for a capacity of 0.
  explicit IntervalWindow(std::size_t capacity);

  /// Evicts the oldest interval if full. Throws std::invalid_argument unless `interval` is finite.
  void add(double interval);

  std::size_t size() const { return intervals_.size(); }
  double mean() const;      ///< 0 if empty
  double variance() const;  ///< the population (not sample) variance; 0 if empty

 private:
  std::size_t capacity_, oldest_ = 0;
  std::vector<double> intervals_;
};

struct PhiExponentialOptions {
  /// How many recent intervals the detector remembers.
  std::size_t window = 1000;
  /// The interval, in ms, that is recorded for the first heartbeat, which has no predecessor.
  double first_interval = 2000.0;
  /// Intervals longer than this, in ms, are not remembered.
  double longest_interval = 2000.0;
};

/// Cassandra's detector. By default, Cassandra marks a node as down when phi exceeds 8.
class PhiExponential {
 public:
  /// Throws std::invalid_argument for an empty window or times that are not above 0.
  explicit PhiExponential(const PhiExponentialOptions& options = {});

  /// Records a heartbeat at `now`, in ms. Throws std::invalid_argument if `now` is before the
  /// previous heartbeat or is not finite.
  void heartbeat(double now);

  /// Phi at `now` (in ms), 0 or more; 0 before the first heartbeat. Throws
  /// std::invalid_argument for NaN.
  double phi(double now) const;

 private:
  PhiExponentialOptions options_;
  IntervalWindow intervals_;
  std::optional<double> last_;  // the time of the latest heartbeat
};

struct PhiNormalOptions {
  double threshold = 8.0;          ///< the node counts as unavailable at or above this phi
  std::size_t window = 1000;       ///< how many recent intervals the detector remembers
  double least_deviation = 100.0;  ///< a lower bound on the intervals' standard deviation, in ms
  double acceptable_pause = 0.0;   ///< added to the mean interval to tolerate pauses, in ms
  double first_estimate = 1000.0;  ///< the mean interval assumed at the first heartbeat, in ms
};

/// Akka's detector. Intervals that ended while the node counted as unavailable are not remembered,
/// since one long pause would make the detector insensitive for a long time.
class PhiNormal {
 public:
  /// Throws std::invalid_argument for an empty window, a threshold, deviation or estimate that is
  /// not above 0, an estimate of 10^150 or more, or a negative pause.
  explicit PhiNormal(const PhiNormalOptions& options = {});

  /// Records a heartbeat at `now`, in ms. Throws std::invalid_argument if `now` is before the
  /// previous heartbeat or is not finite.
  void heartbeat(double now);

  /// Phi at `now` (in ms), 0 or more; 0 before the first heartbeat. Throws
  /// std::invalid_argument for NaN.
  double phi(double now) const;

  bool available(double now) const { return phi(now) < options_.threshold; }

 private:
  PhiNormalOptions options_;
  IntervalWindow intervals_;
  std::optional<double> last_;  // the time of the latest heartbeat
};

}  // namespace distributed::failure
