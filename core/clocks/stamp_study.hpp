#pragma once
// Compares the kinds of timestamp against the true order of events, over random runs of three nodes
// with skewed clocks.
//
//   const StampStudies studies = study_stamps(milliseconds(100));
//   studies[0].reversed;         // wall clock: the share of causes stamped after their effects
//   studies[0].told;             // 0: a wall clock never detects concurrent writes
//   studies[0].lost;             // the share of write pairs in which the earlier write wins
//
// Each study has 200 runs of 12 writes. The writes are made on random nodes, 20 ms apart on
// average, and each is sent to the other nodes with probability 1/2.

#include <array>

#include "stamped_events.hpp"

namespace distributed {

struct StampStudy {
  double reversed = 0;  ///< fraction of cause-and-effect pairs that are ordered backward
  double told = 0;      ///< fraction of concurrent write pairs detected as concurrent
  double lost = 0;      ///< fraction of non-overlapping write pairs in which the earlier one wins
};

/// One study for each kind of timestamp, indexed by Stamp.
using StampStudies = std::array<StampStudy, 5>;

/// Runs the studies with each node's clock ahead by a random 0 to `most`. Throws std::out_of_range
/// unless `most` is 0 to 1 s.
StampStudies study_stamps(simulation::Time most);

}  // namespace distributed
