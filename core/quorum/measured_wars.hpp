#pragma once
// Cached WARS results for the published latency profiles. A run takes milliseconds, and users who
// explore settings tend to return to the same ones.
//
//   MeasuredWars measured;
//   measured.of({3, 1, 1}, LatencyProfile::lnkd_disk).t_visibility(0.999);     // 51 ms

#include <vector>

#include "wars.hpp"

namespace distributed {

class MeasuredWars {
 public:
  /// The result of 50,000 trials, as many as in the paper, with the same seed each time. The
  /// reference is valid until the next call. Throws std::out_of_range for an invalid quorum.
  const Wars& of(const Quorum& quorum, LatencyProfile profile);

 private:
  struct Known {
    LatencyProfile profile;
    Wars wars;
  };
  std::vector<Known> known_;  // the four most recently computed results, oldest first
};

}  // namespace distributed
