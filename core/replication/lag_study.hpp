#pragma once
// The average behavior of a replica set with given settings: simulated results next to their
// expected values (the members whose names end in `_law` or `_laws`).
//
//   const LagStudy study = LagStudy::of(settings, 0.02);
//   study.trials[0].missed;      // with no remedy, the share of reads at 20 ms that miss the write
//   study.losses[0];             // the share of failovers that lose nothing

#include <array>
#include <utility>
#include <vector>

#include "replica_set.hpp"
#include "session_trial.hpp"

namespace distributed::replication {

struct LagStudy {
  static constexpr std::size_t failovers = 400;

  /// `read_after` is the time in seconds from the commit of a write to its client's first read.
  /// Passes on exceptions from SingleLeader's constructor, losses_of_failovers(),
  /// simulated_mean_lag() and try_session().
  static LagStudy of(const ReplicaSetSettings& settings, double read_after);

  /// Whether the replicas keep up with the writes. If not, `trials`, `mean_lag`, `mean_lag_law`,
  /// `missed_law` and `wait_law` are not computed.
  bool steady = false;
  std::array<SessionTrial, 5> trials;  ///< indexed by Remedy
  /// Mean seconds from a write's arrival at a replica until it is applied.
  double mean_lag = 0, mean_lag_law = 0;
  /// The expected share of first reads that miss the write with Remedy::none, and their expected
  /// wait in seconds with Remedy::wait_for_position.
  double missed_law = 0, wait_law = 0;
  std::vector<std::pair<double, double>> lags;  ///< pairs of utilization and mean lag in seconds
  double mean_loss = 0, mean_loss_law = 0;      ///< acknowledged writes lost per failover
  std::vector<double> losses, loss_laws;        ///< share of failovers that lose 0, 1, ... writes
};

}  // namespace distributed::replication
