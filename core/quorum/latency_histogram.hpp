#pragma once
// A latency histogram with logarithmic bins. It gives percentiles of millions of samples in a fixed
// amount of memory.
//
//   LatencyHistogram latencies;
//   latencies.add(0.31);
//   latencies.quantile(0.999);               // ms
//   latencies.probability_within(10);        // the fraction of latencies up to 10 ms
//
// LatencyHistogram has 128 bins per doubling from 2^-20 ms to 2^36 ms, so each is less than 0.8%
// wide. A bin's index is just the upper bits of the value, because positive IEEE 754 numbers sort
// like their bits. Values above the range count in the last bin, and values below it count as 0.
//
// CoarseLatencyHistogram has 16 bins per doubling from 2^-10 ms (a microsecond) to 2^24 ms (nearly
// five hours), each at most about 6% wide. It takes 2 KB instead of 56 KB, which suits a simulation
// that is copied often or keeps one histogram per second.
//
// Source of the idea: G. Tene, HdrHistogram.

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "../order/counter.hpp"
#include "../random/bit_cast.hpp"

namespace distributed {

template <typename Count, int per_octave_bits, int lowest_exponent, int highest_exponent>
class LogHistogram {
 public:
  LogHistogram() : bins_(last_bin + 1) {}

  /// Counts one latency in ms; anything below 0 counts as 0. Throws std::invalid_argument for NaN.
  /// Both add() functions throw std::out_of_range if the total would overflow a Count.
  void add(double latency) {
    if (std::isnan(latency)) throw_invalid_argument("latency histogram: a latency is not a number");
    count_up(count_, "latency histogram: the count");
    ++bins_[bin_of(latency)];
  }

  /// Adds the other histogram's counts to this one.
  void add(const LogHistogram& other);

  /// Resets all counts.
  void clear();

  std::uint64_t count() const { return count_; }

  /// The share of latencies of at most `latency` ms; 0 if none was counted or latency < 0.
  double probability_within(double latency) const;

  /// The latency in ms that the given share of the samples does not exceed, interpolated linearly
  /// within a bin; 0 if there are no samples. Throws std::out_of_range unless 0 <= share <= 1.
  double quantile(double share) const;

 private:
  static constexpr std::int64_t last_bin =
      static_cast<std::int64_t>(highest_exponent - lowest_exponent) << per_octave_bits;
  static constexpr std::int64_t before_first =
      (static_cast<std::int64_t>(lowest_exponent + 1023) << per_octave_bits) - 1;

  // Bin 0 holds the latencies that count as 0. A negative double is also negative as an integer, so
  // clamping handles every case without a branch.
  static std::size_t bin_of(double latency) {
    const auto bits = bits_as<std::int64_t>(latency);
    const std::int64_t bin = (bits >> (52 - per_octave_bits)) - before_first;
    return static_cast<std::size_t>(std::clamp<std::int64_t>(bin, 0, last_bin));
  }

  // The lower bound of `bin`, in ms. `bin` must not be 0.
  static double lower_edge(std::size_t bin);

  Count count_ = 0;
  std::vector<Count> bins_;
};

using LatencyHistogram = LogHistogram<std::uint64_t, 7, -20, 36>;
using CoarseLatencyHistogram = LogHistogram<std::uint32_t, 4, -10, 24>;

extern template class LogHistogram<std::uint64_t, 7, -20, 36>;
extern template class LogHistogram<std::uint32_t, 4, -10, 24>;

}  // namespace distributed
