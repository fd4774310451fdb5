#pragma once
// Workers that acquire a lock from a coordination service before they write to a store, and what
// happens if one of them pauses in between.
//
//   LockService service({}, Generator{42});
//   service.take_lock(0);
//   service.advance_to(seconds(2));                    // worker 0 holds the lock, and works
//   service.pause(0);                                  // like a long GC pause
//   service.take_lock(1);
//   service.advance_to(seconds(12));                   // 0's session expired; worker 1 wrote
//   service.resume(0);                                 // worker 0 writes without the lock
//   service.advance_to(seconds(13));
//   service.writes().back().token < service.writes().front().token;   // true
//
//   worker --keep-alive--> server            the leading server ends a session after
//          <--status------                   `session_timeout` without a keep-alive
//   worker --write, token--> store           with `check_tokens`, the store refuses a token below
//                                            the largest that it has seen
//
// The servers replicate the lock table (coordination/lock_table.hpp) with Raft (election/raft.hpp).
// From the service's point of view, the lock has at most one holder at a time. But a worker only
// knows what the service last told it, so it may act on a lock that it has lost. Only the store can
// prevent that, by checking fencing tokens.
//
// Sources: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapter 8
// (fencing tokens); the sources of lock_table.hpp.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "../election/raft.hpp"
#include "../simulation/cluster.hpp"
#include "lock_table.hpp"

namespace distributed::coordination {

using simulation::NodeId;
using simulation::Time;

struct LockMessage {
  enum class Kind : std::uint8_t {
    keep_alive,  ///< worker to server: renews the session, or closes it if `wants` is false
    status,      ///< server to worker: the session's token (0 without the lock) and `ended`
    elsewhere,   ///< server to worker: this server is not the leader; try `leader`
    write,       ///< worker to store
    accepted,
    refused  ///< store to worker: rejected, because the store has seen a larger token
  };
  Kind kind = Kind::keep_alive;
  bool wants = false, ended = false;
  SessionId session = 0;
  Token token = 0;
  std::optional<NodeId> leader{};
};

/// A message as a transcript shows it (simulation/transcript.hpp).
std::string describe(const LockMessage& message);

struct LockServiceOptions {
  NodeId servers = 3;  ///< 1 ... 9
  NodeId workers = 3;  ///< 1 ... 64
  /// How long a session survives without a keep-alive. ZooKeeper allows 2 to 20 ticks by default
  /// (session_timeout.hpp).
  Time session_timeout = simulation::seconds(6);
  Time keep_alive_interval = simulation::seconds(1);
  Time work = simulation::seconds(3);    ///< from acquiring the lock to writing
  Time finish = simulation::seconds(1);  ///< from writing to releasing the lock
  bool check_tokens = false;
  /// The initial length of the servers' log. All tokens are larger than this.
  Token past = 0;
  /// `latency` applies between workers, servers and the store. `among_servers` must be low enough
  /// for the servers to elect a leader with Raft's timeouts of 150 to 300 ms.
  simulation::Latency latency = simulation::Latency::constant(simulation::milliseconds(10));
  simulation::Latency among_servers = simulation::Latency::constant(simulation::milliseconds(10));
};

class LockService : public simulation::Cluster<LockMessage> {
 public:
  struct Worker {
    SessionId session = 0;  ///< the worker's current session; 0 if it has none
    Token token = 0;        ///< fencing token of the lock it believes it holds; 0 if none
    bool wants = false;     ///< it has requested the lock and is not finished with it
    bool paused = false;
    bool works = false;  ///< it believes that it holds the lock, and has yet to write

    bool believes() const { return token != 0; }
  };

  struct Write {
    NodeId worker;
    Token token;
    Time at;
    bool accepted;
    bool overwrites;  ///< it overwrote a write with a larger token
  };

  /// Something that happened at the service or the store. The worker may not know of it yet.
  struct Event {
    enum Kind : std::uint8_t {
      granted,      ///< the service gave the lock to the worker
      ended,        ///< the worker's session expired
      written,      ///< the store has accepted its write
      overwritten,  ///< accepted, overwriting a write with a larger token
      refused       ///< the store rejected its write
    };
    Kind kind;
    NodeId worker;
    Time at;
    Token token = 0;
  };

  /// Starts with a leader elected and no sessions. Throws std::invalid_argument if an option is out
  /// of range, if session_timeout > 2 * keep_alive_interval > 0 does not hold, or if the servers
  /// fail to elect a leader.
  LockService(const LockServiceOptions& options, Generator rng);

  void advance_to(Time time);
  Time next_event() const { return (std::min)(simulation_.next_event(), servers_.next_event()); }
  /// Whether nothing but server-to-server traffic will happen without outside input. With a majority
  /// up, that is once all sessions have ended and the servers know it. Without one, it is as soon as
  /// no running worker believes that it holds the lock.
  bool settled() const;
  /// Whether the servers that are up know of the same holder, or all know of none.
  bool agrees() const;
  /// The events since the last call.
  std::vector<Event> take_events() { return std::exchange(events_, {}); }

  /// Makes the worker request the lock for one write. No effect if it already has a request open.
  void take_lock(NodeId worker);
  /// Stalls the worker until resume(). Messages to it are queued.
  void pause(NodeId worker);
  /// The worker continues what it was doing, and reads its messages afterwards.
  void resume(NodeId worker);
  /// Sets the time from acquiring the lock to writing, for future lock holders. Negative counts as 0.
  void set_work(Time work) { options_.work = work; }
  /// A worker that has yet to write does so now, or as soon as it is resumed.
  void finish_work(NodeId worker);
  void check_tokens(bool on) { options_.check_tokens = on; }

  /// The number of servers that are up. The lock can change hands only while a majority is up.
  NodeId servers_up() const;
  bool has_majority() const { return 2 * servers_up() > options_.servers; }
  /// Only servers crash. Both throw std::out_of_range for any other node.
  void crash(NodeId server);
  void restart(NodeId server);
  std::size_t size() const { return options_.servers; }

  const LockServiceOptions& options() const { return options_; }
  const Worker& worker(NodeId worker) const { return workers_.at(worker); }
  /// The worker of the session that holds the lock.
  std::optional<NodeId> holder() const;
  /// The holder that one server knows of. It does not ask the others, so its answer may be out of
  /// date.
  std::optional<NodeId> holder_known_by(NodeId server) const;
  /// The workers with a live session, as a client would find them through service discovery.
  std::vector<NodeId> present() const;
  /// How many workers believe that they hold the lock.
  std::size_t believers() const;
  /// The lock holder, if it is not paused and has not written yet.
  std::optional<NodeId> about_to_write() const;
  /// The time since the service last heard from a worker, as a fraction of the session timeout.
  double silence(NodeId worker) const;
  /// When the service will end the worker's session if no more keep-alives arrive, or
  /// simulation::never if the worker has no open session.
  Time session_ends(NodeId worker) const;

  const LockTable& table() const { return table_; }
  const election::Raft& servers() const { return servers_; }
  /// The largest token that reached the store; 0 before the first.
  Token largest_token() const { return largest_; }
  /// The writes that reached the store, in order. A duplicated message doesn't write again.
  const std::vector<Write>& writes() const { return writes_; }

  // The nodes that exchange messages: first the servers, then the workers, then the store.
  NodeId node_of(NodeId worker) const;
  NodeId store() const { return options_.servers + options_.workers; }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const LockMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  /// What a worker does when its task timer fires.
  enum class Task : std::uint8_t { none, write, give_back };

  struct Inner {
    NodeId server = 0;  // the server that the worker talks to
    bool answered = true, ticks = false;
    Task task = Task::none;
    std::uint64_t tasks = 0;  // counts scheduled tasks; only the latest runs
    bool task_is_due = false;
    Token retried = 0;  // the largest token whose refusal has made the worker retry
    std::vector<std::pair<NodeId, LockMessage>> unread{};
  };
  struct Session {
    SessionId id;
    NodeId worker;
    Time heard;
    bool closed = false, over = false;  // closed: by the worker; over: the end is committed
  };

  void log(LockOperation::Kind kind, SessionId session);
  void follow_log();
  Session* find(SessionId session);
  void expire();
  void serve(NodeId server, NodeId worker, const LockMessage& message);
  void notify(const Session& session);
  void store(NodeId worker, Token token);
  void read(NodeId worker, NodeId from, const LockMessage& message);
  void keep_alive(NodeId worker);
  void begin_session(NodeId worker);
  void forget_lock(NodeId worker);
  void plan(NodeId worker, Task task, Time delay);
  void do_task(NodeId worker);

  LockServiceOptions options_;
  election::Raft servers_;
  std::vector<LockOperation> operations_;  // indexed by write number in Raft's log
  std::size_t applied_ = 0;
  std::optional<NodeId> leader_;
  LockTable table_;
  std::vector<Session> sessions_;  // all sessions so far, starting with id 1
  std::vector<Worker> workers_;
  std::vector<Inner> inner_;
  std::vector<Write> writes_;
  std::vector<Event> events_;
  std::map<Token, bool> is_accepted_;  // a holder writes once, so its token identifies the write
  Token largest_ = 0;                  // the largest token that the store has seen
};

}  // namespace distributed::coordination
