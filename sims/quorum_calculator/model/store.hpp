#pragma once
// The protocol that the model runs: the core's quorum client (quorum/client.hpp), on a network that holds a
// write's messages to all but W replicas.
//
//   Store store{5, Generator{42}};
//   store.write(3, 3);   // goes to every replica, and three of them, chosen at random, respond promptly
//   store.finish();      // those three have version 2, and the other writes are held
//   store.read(2);       // may miss version 2
//   store.release_all();
//
// A crash fails a request only if too few replicas are left: a write then waits for a slower replica, and a
// read asks another.
//
// Source: G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007, section
// 4.5. Dropped messages aren't sent again, and a write that fails stays on the replicas that it reached.

#include <optional>
#include <utility>
#include <vector>

#include "quorum/client.hpp"
#include "quorum_calculator/model/outcome.hpp"
#include "random/generator.hpp"

namespace microsims::quorum_sim {

class Store {
 public:
  using Time = distributed::simulation::Time;
  using MessageId = distributed::simulation::MessageId;
  using Kind = distributed::QuorumClient::Kind;

  /// Replicas are counted from 0, and the clients' node comes after this many.
  static constexpr int most_replicas = 9;

  Store(int replicas, distributed::Generator rng);

  /// Resets to this many replicas, all at version 1, with nothing in flight.
  void start_over(int replicas);

  int size() const { return size_; }
  int version(int replica) const { return client_.replicas[replica].version; }
  /// The version in the replica's latest response to a read.
  int answered_version(int replica) const { return answered_versions_[replica]; }
  bool up(int replica) const { return client_.is_up(replica); }
  void set_up(int replica, bool up);
  std::vector<int> live() const;
  /// The version of the last write; 1 before the first.
  int latest() const { return client_.latest(); }
  /// The W of the last acknowledged write, or 0 if there is none.
  int waited_for() const { return waited_for_; }
  /// The replicas that are up and lack the newest acknowledged version.
  std::vector<int> missed() const;

  /// Completes the previous write, and sends one that at most `quick_count` replicas answer soon. With none,
  /// it waits for its messages to be released.
  void write(int needed, int quick_count);
  /// Writes, pauses, and then reads from other replicas. Both sets must fit in live().
  void write_and_read_past(int written, int needed);
  // These require settled(), and enough replicas that are up.
  void read_from(const std::vector<int>& replicas) { send_read(trips_to(replicas, now())); }
  void read(int needed) { read_from(some_of(live(), needed)); }
  /// Reads only from replicas in missed(), which must have at least `needed`.
  void read_past(int needed) { read_from(some_of(missed(), needed)); }
  /// Reads from the replicas with the oldest versions, preferring high numbers in a tie.
  void read_oldest(int needed);
  void forget_read();

  /// The writes to slow replicas that are held, or have been released and are still in flight.
  std::vector<DelayedWrite> delayed_writes() const;
  /// The write that is held in front of this replica, or 0.
  MessageId held_for(int replica) const;
  /// Lets that write travel on after `wait`, and forgets the read that may have missed it.
  void release(int replica, Time wait = 0);
  void release_all();
  /// Delivers everything but the held writes, without moving the clock.
  void finish();

  /// The last write, and the last read since that write or the release of one of its messages.
  const std::optional<Request>& last_write() const { return write_; }
  const std::optional<Request>& last_read() const { return read_; }
  /// Whether a read will follow the write by itself.
  bool read_follows() const { return !planned_.empty(); }
  /// The requests that have ended since the last call.
  std::vector<Request> take_results() { return std::exchange(results_, {}); }

  // What ProtocolModelOf needs. See core's simulation/cluster.hpp.
  Time now() const { return client_.now(); }
  Time next_event() const;
  void advance_to(Time time);
  bool settled() const { return client_.settled() && !read_follows(); }
  std::uint64_t messages_sent() const { return client_.messages_sent(); }
  auto in_flight() const { return client_.in_flight(); }
  void record(bool) {}  // the store always traces, because it follows the messages itself
  std::vector<distributed::QuorumClient::TraceEvent> take_trace();
  void drop(MessageId message);
  void delay(MessageId message, Time by) { client_.delay(message, by); }
  void duplicate(MessageId message, Time behind) { client_.duplicate(message, behind); }

 private:
  using Trips = std::vector<distributed::Trip>;

  /// `count` of the nodes, chosen at random and in random order.
  std::vector<int> some_of(std::vector<int> nodes, int count);
  /// A prompt round trip to each of the nodes.
  Trips trips_to(const std::vector<int>& nodes, Time sent);
  const Trips& write_trips() const;
  void send_read(Trips trips);
  void wait_for_slower_replica();
  void ask_instead_of(int crashed);
  Verdict verdict_of(const Request& read) const;
  void update(std::optional<Request>& shown, const distributed::Request* request);
  void observe();

  distributed::QuorumClient client_{most_replicas};
  distributed::Generator rng_;
  int size_;
  std::vector<int> answered_versions_ = std::vector<int>(most_replicas, 1);
  std::vector<int> slow_;  // the replicas whose messages the last write began by holding
  int waited_for_ = 0;
  std::optional<Request> write_, read_;
  Trips planned_;  // of the read that follows a write
  std::vector<Request> results_;
  std::vector<distributed::QuorumClient::TraceEvent> trace_;
};

}  // namespace microsims::quorum_sim
