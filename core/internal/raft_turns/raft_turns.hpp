#pragma once
// Raft's log rules on three nodes, one move at a time: a whole election, a write, or one entry
// copied to one follower. There are no timers, and a new leader adds no entry of its own.
//
// D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC
// 2014, sections 5.3 and 5.4.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace distributed::raft_turns {

inline constexpr std::size_t node_count = 3, max_entries = 4;

struct Entry {
  std::uint32_t term = 0, write = 0;
  bool operator==(const Entry&) const = default;
};
using Log = std::vector<Entry>;

struct Election {
  std::size_t candidate = 0;
  std::array<bool, node_count> votes{};
  bool is_won = false;
};

class Cluster {
 public:
  /// Starts a new term, which deposes any leader. Every node hears the request and votes.
  Election elect(std::size_t candidate);
  /// Adds an entry to the leader's log, if can_append().
  void append();
  /// Sends a follower its next_entry(), if there is one. Returns the entries that this overwrites.
  Log copy_to(std::size_t follower);
  /// Turns the rule of section 5.4.2 on or off: a leader commits an entry by counting replicas only
  /// if the entry is from its own term. Earlier entries are then committed along with it.
  void set_term_rule(bool is_on);

  bool can_append() const { return leader_ && logs_[*leader_].size() < max_entries; }
  /// The first of the leader's entries that a node lacks.
  std::optional<Entry> next_entry(std::size_t node) const;

  bool has_term_rule() const { return has_term_rule_; }
  std::uint32_t term() const { return term_; }
  std::optional<std::size_t> leader() const { return leader_; }
  const Log& log(std::size_t node) const { return logs_.at(node); }
  /// Every entry that any leader has committed, in commit order.
  const Log& committed() const { return committed_; }
  bool is_committed(const Entry& entry) const;
  /// The committed entries that were overwritten on some node. The term rule keeps this empty.
  const Log& erased() const { return erased_; }

 private:
  /// The length of the common prefix of the node's log and the leader's.
  std::size_t matching(std::size_t node) const;
  void commit();

  std::array<Log, node_count> logs_{};
  std::optional<std::size_t> leader_ = 0;
  std::uint32_t term_ = 1, writes_ = 0;
  bool has_term_rule_ = true;
  Log committed_, erased_;
};

}  // namespace distributed::raft_turns
