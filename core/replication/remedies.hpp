#pragma once
// What a client can do to keep session guarantees on replicas that lag, and what that costs.
//
//   Session ann(Remedy::wait_for_position, 2);
//   ann.wrote(cluster.write(500), cluster.now());
//   const Session::Plan plan = ann.next_read(cluster.leader(), candidates, rng, cluster.now());
//   cluster.read(plan.node, plan.needs);
//   ann.saw(cluster.reads().back().version);
//
//   remedy               read your    monotonic         cost
//                        writes       reads
//   none                 no           no                none
//   leader               yes          yes               the leader serves every read
//   leader after write   for a while  no                the leader serves reads soon after a write
//   wait for position    yes          yes               the wait until the replica has caught up
//   one replica          no           yes               none, until that replica fails
//
// "Yes" holds unless a failover loses the write. "For a while": a read misses a write that takes
// longer than the window to reach the replica.
//
//   leader_read_share(0.1, 60);                     // 0.9975: a write every 10 s, a window of 60 s
//   mean_position_wait({80, 100}, 0.02);            // 0.0335 s, for a read 20 ms after the commit
//
// Sources: D. B. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS
// 1994; M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapter 5, "Problems
// with replication lag"; MySQL's WAIT_FOR_EXECUTED_GTID_SET for the wait. The formulas assume that
// writes are a Poisson process and that replicas are M/M/1 apply queues (lag/apply_queue_law.hpp).

#include <cstdint>
#include <span>

#include "../lag/apply_queue_law.hpp"
#include "../random/generator.hpp"
#include "../simulation/network.hpp"
#include "../simulation/time.hpp"

namespace distributed::replication {

using simulation::NodeId;
using simulation::Time;

enum class Remedy : std::uint8_t {
  none,
  leader,
  leader_after_write,
  wait_for_position,
  one_replica
};

/// One client, which remembers the newest writes that it made and read. It takes a higher number
/// for a later write, so pass positions in the log if one write can overtake another.
class Session {
 public:
  /// The node to read from, and the write that it must have first; 0 for none.
  struct Plan {
    NodeId node = 0;
    std::uint32_t needs = 0;
  };

  /// With Remedy::one_replica, `number` is hashed to choose the replica. With
  /// Remedy::leader_after_write, `window` is how long reads go to the leader after a write.
  explicit Session(Remedy remedy, std::uint32_t number = 0, Time window = simulation::seconds(60))
      : remedy_(remedy), number_(number), window_(window) {}

  /// Records that the client's write was acknowledged.
  void wrote(std::uint32_t write, Time now);

  /// Records that a read returned the write with this number.
  void saw(std::uint32_t write);

  /// Plans a read from one of `candidates`. Throws std::invalid_argument if there are none.
  Plan next_read(NodeId leader, std::span<const NodeId> candidates, Generator& rng, Time now) const;

  void set_remedy(Remedy remedy) { remedy_ = remedy; }
  Remedy remedy() const { return remedy_; }

  /// The newest write that the client has made or read; 0 for none.
  std::uint32_t newest() const { return written_ > read_ ? written_ : read_; }

  /// Whether a read that returned `write` is older than the client's own newest write
  /// (misses_own_write), or older than one of its earlier reads (goes_back).
  bool misses_own_write(std::uint32_t write) const { return write < written_; }
  bool goes_back(std::uint32_t write) const { return write < read_; }

 private:
  Remedy remedy_;
  std::uint32_t number_, written_ = 0, read_ = 0;
  Time window_;
  Time window_ends_ = -simulation::never;
};

/// The share of its reads that a client sends to the leader, if it reads there for `window_seconds`
/// after each of its writes: 1 - e^(-rate window). Throws std::out_of_range unless both are at
/// least 0 and finite.
double leader_read_share(double writes_per_second, double window_seconds);

/// For a read `seconds` (t) after the commit of the write that it needs, the mean wait in seconds:
/// p/(mu - lambda), where p is lag_exceeds_probability(), the probability that it must wait. It is
/// infinite if lambda >= mu. Throws as the functions in lag/apply_queue_law.hpp do.
double mean_position_wait(const ApplyLoad& load, double seconds);

}  // namespace distributed::replication
