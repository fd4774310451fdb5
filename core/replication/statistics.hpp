#pragma once
// What clients got from a replicated database, in terms that mean the same in SingleLeader,
// MultiLeader and Leaderless.
//
//   const Statistics statistics = database.statistics();
//   statistics.lost;                     // acknowledged writes that the database has discarded
//   statistics.stale;                    // reads that missed an acknowledged write
//
// A write is lost if a node accepted it, and the database then discarded it in favor of writes that
// were made without knowing of it: a failover promoted a replica that lacked it, or under
// last-write-wins, a later write was concurrent with it. That doesn't depend on whether the two ever
// met as siblings. A write that is merely overwritten, or that only a crashed node has, isn't.
//
// A read is stale if it returns an older state than a write that was acknowledged, to any client,
// before the read was sent. A write that a failover has lost by then makes no read stale.

#include <cstddef>
#include <cstdint>
#include <optional>

#include "../simulation/time.hpp"

namespace distributed::replication {

/// What every database records of a read. NodeRead and ReadRecord add the details.
struct ReadResult {
  std::uint32_t number = 0;  ///< 1, 2, ... in the order of reading
  simulation::Time sent_at = 0;
  simulation::Time answered_at = simulation::never;  ///< when the client had its answer
  std::uint32_t version = 0;                         ///< the write that it read; 0 for none
  std::int64_t value = 0;
  bool misses_write = false;  ///< the answer is stale; it may not have arrived yet

  bool done() const { return answered_at != simulation::never; }
  bool stale() const { return done() && misses_write; }

  /// How long the client waited; `never` if it is still waiting.
  simulation::Time latency() const { return done() ? answered_at - sent_at : simulation::never; }
};

struct Statistics {
  std::size_t writes = 0;
  std::size_t acknowledged = 0;  ///< the writes whose clients have their acknowledgments
  std::size_t lost = 0;          ///< those of them that are lost
  std::size_t reads = 0;
  std::size_t answered = 0;
  std::size_t stale = 0;
  std::optional<double> mean_write_ms;  ///< of the acknowledged writes; empty if there are none
  std::optional<double> mean_read_ms;   ///< of the answered reads; empty if there are none
};

}  // namespace distributed::replication
