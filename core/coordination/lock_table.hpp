#pragma once
// The state that a coordination service replicates for one lock: the open sessions, the queue of
// waiters, and the holder's fencing token.
//
//   LockTable table;
//   table.apply(31, {LockOperation::open, 1});
//   table.apply(32, {LockOperation::open, 2});
//   table.apply(33, {LockOperation::join, 1});     // session 1 holds the lock, with the token 33
//   table.apply(34, {LockOperation::join, 2});     // waits in the queue
//   table.apply(35, {LockOperation::end, 1});      // session 2 holds it, with the token 35
//
// The token is the log position of the entry that granted the lock, so it is larger than that of
// every earlier holder. ZooKeeper's zxid is such a position. etcd's revision also works as a token,
// but it counts key changes, not log entries. A place in the queue is an ephemeral sequential znode
// in ZooKeeper, and a key with a lease in etcd.
//
// Sources: P. Hunt et al., "ZooKeeper: Wait-free Coordination for Internet-scale Systems", USENIX
// ATC 2010, section 2.4; M. Burrows, "The Chubby Lock Service for Loosely-Coupled Distributed
// Systems", OSDI 2006, section 2.4 (its sequencers are such tokens).

#include <cstdint>
#include <optional>
#include <vector>

namespace distributed::coordination {

using SessionId = std::uint32_t;
using Token = std::uint32_t;

struct LockOperation {
  enum Kind : std::uint8_t {
    open,   ///< a session begins
    join,   ///< the session asks for the lock
    leave,  ///< the session releases the lock or leaves the queue
    end     ///< the session ends, which also removes it from the queue
  };
  Kind kind = open;
  SessionId session = 0;
};

class LockTable {
 public:
  struct Holder {
    SessionId session;
    Token token;

    friend bool operator==(const Holder&, const Holder&) = default;
  };

  /// Applies the entry at that position of the log, counted from 1. A request changes nothing if
  /// its session does not exist or already has what it asks for. Throws std::out_of_range for
  /// position 0, whose token would mean "no lock".
  void apply(Token position, const LockOperation& operation);

  bool has(SessionId session) const;
  const std::vector<SessionId>& sessions() const { return sessions_; }
  /// The queue for the lock, with the holder first.
  const std::vector<SessionId>& line() const { return line_; }
  const std::optional<Holder>& holder() const { return holder_; }

 private:
  std::vector<SessionId> sessions_, line_;
  std::optional<Holder> holder_;
};

}  // namespace distributed::coordination
