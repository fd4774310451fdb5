#pragma once
// The record of one write: when the client sent it, when it was acknowledged, and when each node
// received it.
//
//   const WriteRecord& write = cluster.writes().back();
//   write.latency();                     // how long the client waited
//   write.everywhere_at();               // when the last node had it
//   write.stale_reads(100, now);         // reads that missed it, at 100 reads a second
//
//   sent -------- acknowledged ------------------ everywhere
//                 |<-- a read may still miss it -->|

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "../simulation/simulation.hpp"

namespace distributed::replication {

using simulation::NodeId;
using simulation::Time;

/// The role of a node: it takes the writes, follows a leader, or is one of several equals.
enum class Role : std::uint8_t { leader, replica, peer };

/// A value that a node stored: one entry of its log.
struct Version {
  std::uint32_t number = 0;  ///< the write's number
  std::int64_t value = 0;
  Time had_at = 0;  ///< when the node stored it
};

/// The probability that a read of r = `read_quorum` different random nodes misses a write that is
/// on `copies` of the nodes: C(nodes - copies, r) / C(nodes, r). Throws std::invalid_argument
/// unless 1 <= r <= nodes and copies <= nodes.
double missed_probability(std::size_t nodes, std::size_t copies, std::size_t read_quorum);

/// The share of the reads between two instants that miss a write. Reads are evenly spread over
/// time, and each asks `read_quorum` different nodes at random. `had_at` says when each node got
/// the write (`never`: not at all). Returns 0 unless `until` is after `from`. Throws as
/// missed_probability() does.
double missed_share(std::vector<Time> had_at, Time from, Time until, std::size_t read_quorum = 1);

/// What an observer knows of a write. No protocol decides anything from it.
struct WriteRecord {
  std::uint32_t number = 0;  ///< 1, 2, ... in the order of writing
  std::int64_t value = 0;
  Time sent_at = 0;
  Time acknowledged_at = simulation::never;  ///< when the client received the acknowledgment
  bool confirmed = false;                    ///< the answer was sent; it may not have arrived yet
  /// As defined in statistics.hpp. A write that its client will resend, or that has come back, isn't.
  bool lost = false;
  /// For each node, when it got this write or one that supersedes it; `never` if it lacks it. A lost
  /// write keeps the times of the nodes that had it.
  std::vector<Time> had_at;

  /// How long the client waited; `never` if it is still waiting.
  Time latency() const;

  /// When the last node received the write; `never` if some node has not received it.
  Time everywhere_at() const;

  /// How many nodes had received the write by time `at`.
  std::size_t copies(Time at) const;

  /// Probability that a read that asks `read_quorum` different nodes at an instant misses the
  /// write: C(n - copies, r) / C(n, r). Throws std::invalid_argument unless 1 <= read_quorum <= n.
  double stale_probability(Time at, std::size_t read_quorum = 1) const;

  /// The expected number of reads that miss the write between its acknowledgement and `until`, if
  /// `reads_per_second` arrive evenly and each asks `read_quorum` different nodes at random. Throws
  /// as stale_probability, and std::invalid_argument if the rate is negative.
  double stale_reads(double reads_per_second, Time until, std::size_t read_quorum = 1) const;

  /// Whether the node has received the write.
  bool had(NodeId node) const { return had_at.at(node) != simulation::never; }

  /// Records that the node received the write at `now`, unless an earlier arrival is recorded.
  void arrived(NodeId node, Time now) {
    if (!had(node)) had_at[node] = now;
  }
};

/// The measured or expected cost of a write.
struct Figures {
  std::optional<double> latency_ms;  ///< empty while the client is still waiting
  /// The time from sending the write until all live nodes have it; empty until they do.
  std::optional<double> everywhere_ms;
  /// The fraction of reads that miss the write, averaged from its acknowledgment until every live
  /// node has it. While some live node lacks it, this is the current fraction. Empty before the
  /// acknowledgment, if the write is lost, or if no node is up.
  std::optional<double> stale_share;
  int copies = 0, alive = 0;  ///< live nodes that have the write, and all live nodes
};

/// The figures of a write at the instant `now`. Only nodes that are `up` count. Each read asks
/// `read_quorum` nodes, or all if fewer are up. Throws std::out_of_range unless `up` has an entry
/// for each node.
Figures figures_of(const WriteRecord& write, const std::vector<bool>& up, std::size_t read_quorum,
                   Time now);

/// The expected figures of a write, given the times from sending until each node has it and until
/// the client has the acknowledgment. Each read asks one node.
Figures figures_by_law(const std::vector<Time>& had_after, Time acknowledged_after);

}  // namespace distributed::replication
