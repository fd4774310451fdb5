#pragma once
// How long a cluster is without a leader after a crash: Ongaro's experiment, simulated again, and
// the results that he published.
//
//   FailoverTimes one_down(1, 10'000, Generator{42});
//   one_down.mean_ms();                      // 468
//   one_down.within(1500);                   // 0.999
//   published_failover(1).mean_ms;           // 475
//
// The setup models five servers spread across a continent: messages take 30 to 40 ms one way, and
// election timeouts are 300 to 600 ms. When the leader crashes, all the other servers have just
// heard from it.
//
// Source: D. Ongaro, "Consensus: Bridging Theory and Practice", Stanford, 2014, section 9.4. The
// published results come from its text and from its curves for a simulated WAN, each of which
// covers 10,000 elections.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "raft.hpp"

namespace distributed::election {

/// The Raft options for the five-server cluster described above.
RaftOptions continental_raft();

class FailoverTimes {
 public:
  /// Simulates `crashes` leader crashes. After each, `down` of the five servers are down, including
  /// the leader. Throws std::invalid_argument unless down is 0 to 2 and crashes >= 1.
  FailoverTimes(std::uint32_t down, std::size_t crashes, Generator rng);

  /// The time from each crash until a new leader was elected, in ms, in the order of the crashes.
  const std::vector<float>& ms() const { return ms_; }
  double mean_ms() const;
  /// The share of crashes after which there was a new leader within `ms` milliseconds.
  double within(double ms) const;

 private:
  std::vector<float> ms_;
};

struct PublishedFailover {
  double mean_ms;
  struct Point {
    float ms, within;
  };
  std::span<const Point> points;  ///< the CDF, ascending; the last point is from Ongaro's text
};
/// Ongaro's results with `down` of the five servers down. Throws std::out_of_range unless
/// `down` is 1 or 2.
PublishedFailover published_failover(std::uint32_t down);

}  // namespace distributed::election
