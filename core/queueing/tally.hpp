#pragma once
// What clients saw during a time interval: responses, latencies and failures.
//
//   tally.throughput();                        // answers a second
//   tally.mean_ms();
//   tally.latencies.quantile(0.99);            // ms
//   tally.stale_share();
//   minute.add(second);                        // merges in the tally of a later interval

#include <cstdint>

#include "../quorum/latency_histogram.hpp"
#include "../simulation/time.hpp"

namespace distributed::queueing {

using simulation::Time;

struct Tally {
  Time from = 0, until = 0;

  std::uint64_t sent = 0;      ///< requests sent, not counting retries
  std::uint64_t reads = 0;     ///< reads answered in time
  std::uint64_t writes = 0;    ///< writes answered in time
  std::uint64_t stale = 0;     ///< answered reads that missed a committed write of their key
  std::uint64_t failed = 0;    ///< requests given up after the last attempt
  std::uint64_t attempts = 0;  ///< first attempts and retries
  std::uint64_t timeouts = 0;  ///< attempts that were not answered in time
  std::uint64_t refused = 0;   ///< attempts rejected by a full queue
  std::uint64_t wasted = 0;    ///< answers that came after their client had stopped waiting

  std::uint64_t microseconds = 0;    ///< total latency of answered requests, including retries
  CoarseLatencyHistogram latencies;  ///< the same latencies, in ms

  std::uint64_t read_retries = 0;  ///< of the `attempts - sent` retries, those of reads

  void add(const Tally& later) {
    if (from == until) from = later.from;
    until = later.until;
    sent += later.sent;
    reads += later.reads;
    writes += later.writes;
    stale += later.stale;
    failed += later.failed;
    attempts += later.attempts;
    read_retries += later.read_retries;
    timeouts += later.timeouts;
    refused += later.refused;
    wasted += later.wasted;
    microseconds += later.microseconds;
    latencies.add(later.latencies);
  }

  std::uint64_t answered() const { return reads + writes; }
  double throughput() const { return per_second(answered()); }
  double read_throughput() const { return per_second(reads); }
  /// The mean latency of the answered requests, in ms; 0 if there were none.
  double mean_ms() const {
    return answered() == 0 ? 0 : static_cast<double>(microseconds) / 1e3 / double(answered());
  }
  /// The share of reads that were stale; 0 if there were none.
  double stale_share() const { return reads == 0 ? 0 : double(stale) / double(reads); }

 private:
  double per_second(std::uint64_t count) const {
    return until > from ? static_cast<double>(count) / simulation::to_seconds(until - from) : 0;
  }
};

}  // namespace distributed::queueing
