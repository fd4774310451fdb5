#pragma once
// Checks Raft's five safety properties from outside. The caller reports a node's state after each
// step that the node takes, and the checker records the first violation.
//
//   RaftPromises promises(5);
//   promises.look(2, {.leads = true, .term = 3, .committed = 1, .log = &log});
//   promises.broken();                       // the first violation, if there is one
//
//   election safety        at most one leader in a term
//   leader append-only     a leader never changes or drops an entry of its log
//   log matching           if two logs have the same term at an index, they match up to that index
//   leader completeness    a committed entry is in the log of every leader of a later term
//   state machine safety   no two nodes ever apply different entries at the same index
//
// Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX
// ATC 2014, figure 3.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "message.hpp"

namespace distributed::election {

enum class RaftPromise : std::uint8_t {
  election_safety,
  leader_append_only,
  log_matching,
  leader_completeness,
  state_machine_safety
};

class RaftPromises {
 public:
  explicit RaftPromises(std::size_t nodes) : nodes_(nodes), shared_(nodes * nodes) {}

  /// A node's state after one of its steps.
  struct NodeState {
    bool leads;
    std::uint32_t term, committed;  ///< `committed`: how many committed entries it has applied
    const Log* log;
    /// How many entries are known to be as in the node's last state. These aren't checked again.
    std::size_t unchanged = 0;
  };
  /// Checks a node's state. Call it in step order; nodes that did nothing can be skipped.
  void look(NodeId node, const NodeState& state);

  /// The first violation. `at` is the term for election safety and leader append-only, and a log
  /// index (from 1) for the other properties.
  struct Breach {
    RaftPromise promise;
    NodeId node;
    std::uint32_t at;
  };
  const std::optional<Breach>& broken() const { return broken_; }

  /// Every entry that at least one node has applied, in log order. No crash may change these.
  const Log& applied() const { return applied_; }

 private:
  struct Seen {
    bool led = false;
    std::uint32_t term = 0, committed = 0;
    Log log;
    std::size_t applied = 0;  // at least this many entries of `log` equal those of applied_
  };
  struct Reign {
    std::uint32_t term;
    NodeId leader;
    Log log;  // the leader's log when it was elected
  };

  void breach(RaftPromise promise, NodeId node, std::uint32_t at);
  void look_at_leader(NodeId node, const NodeState& state);
  void look_at_log(NodeId node, std::size_t unchanged);
  void look_at_applied(NodeId node, const NodeState& state);

  std::vector<Seen> nodes_;
  std::vector<std::size_t> shared_;  // the common prefix of the logs of a < b, at a * nodes + b
  std::vector<Reign> reigns_;
  Log applied_;
  std::vector<std::uint32_t> committed_in_;  // for each applied entry, the term of its commit
  std::optional<Breach> broken_;
};

}  // namespace distributed::election
