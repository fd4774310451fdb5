#pragma once
// Runs this sim's requests on the core's quorum engine (quorum/client.hpp).
//
//   Store store{7, Generator{42}};
//   store.write(3, 3);   // goes to every replica, and three of them respond promptly
//   store.finish();      // those three have version 2, and the other writes are still in flight
//   store.read(2);       // may miss version 2
//   store.let_arrive();  // delivers the delayed writes
//
// W replicas, chosen at random, are fast. The writes to the others are scheduled so far ahead that they
// never arrive by themselves, and let_arrive() skips the clock forward to deliver them.
//
// A crash fails a request only if too few replicas are left: a write then waits for a slower replica, and a
// read asks another.
//
// Source: G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007, section
// 4.5. Dropped messages aren't sent again, and a write that fails stays on the replicas that it reached.

#include <optional>
#include <utility>
#include <vector>

#include "quorum/coordinator.hpp"
#include "quorum_calculator/model/outcome.hpp"

namespace microsims::quorum_sim {

class Store {
 public:
  using Time = distributed::simulation::Time;
  using Kind = distributed::QuorumClient::Kind;
  using Trips = std::vector<distributed::Trip>;
  using Packet = distributed::simulation::Pulse<Kind>;

  /// A request has ended or, if `request` is empty, the delayed writes have arrived.
  struct News {
    std::optional<Request> request;
    Time at;
  };

  /// Starts with `most` replicas, which is also the maximum.
  Store(int most, distributed::Generator rng);

  /// Resets to this many replicas, all at version 1, with nothing in flight.
  void start_over(int replicas);

  // Replicas are counted from 0.
  int size() const { return client_.quorum().n; }
  int version(int replica) const { return client_.replicas[replica].version; }
  /// The version in the replica's latest response to a read.
  int answered_version(int replica) const { return answered_versions_[replica]; }
  bool up(int replica) const { return client_.is_up(replica); }
  void set_up(int replica, bool up);
  std::vector<int> live() const { return client_.up(); }
  /// The version of the last write; 1 before the first.
  int latest() const { return client_.latest(); }
  /// The W of the last acknowledged write, or 0 if there is none.
  int waited_for() const { return waited_for_; }
  /// The replicas that are up and lack the newest acknowledged version.
  std::vector<int> missed() const;

  // These require that only delayed writes are in flight. A read also needs enough replicas that are up.
  /// At most `quick_count` replicas answer soon, and this returns the trips to them. With none, the write is
  /// held: it waits for its delayed messages to be released.
  Trips write(int needed, int quick_count);
  void read_from(const std::vector<int>& replicas);
  void read(int needed);
  /// Reads from the replicas with the oldest versions, preferring high numbers in a tie.
  void read_oldest(int needed);
  /// Reads only from replicas in missed(), which must have at least `needed`.
  void read_past(int needed);
  /// Writes, pauses, and then reads from other replicas. Both sets must fit in live().
  void write_and_read_past(int written, int needed);

  /// Delivers the delayed writes, and forgets the read that may have missed them.
  void let_arrive();
  /// The delayed write that waits in front of this replica, if there is one.
  std::optional<Packet> waiting_for(int replica) const;
  /// Lets that one write travel on from the time `start`, and forgets the read.
  void release(int replica, Time start);
  void forget_read() {
    read_.reset();
    planned_.clear();
  }
  /// The number of delayed writes.
  int late() const;
  bool is_late(const Packet& packet) const;
  /// How far a delayed write has come, from 0 to 1. It waits at 0.5. Other messages give nullopt.
  std::optional<float> delayed_progress(const Packet& packet) const;

  Time now() const { return client_.now(); }
  void run(Time until);
  /// When everything but the delayed writes will have arrived.
  Time end() const;
  /// Skips ahead to end().
  void finish();
  /// The state at end(), if nobody interferes.
  Store decided() const;

  /// The last write, and the last read since that write or the delivery of its delayed messages.
  const std::optional<Request>& last_write() const { return write_; }
  const std::optional<Request>& last_read() const { return read_; }
  /// Whether the last request is not over.
  bool busy() const {
    return (write_ && !write_->over) || (read_ && !read_->over) || read_follows();
  }
  /// Whether a read will follow the write by itself.
  bool read_follows() const { return !planned_.empty(); }
  bool letting_arrive() const { return let_go_.has_value(); }

  // Message ids, traces and faults are the engine's.
  std::vector<Packet> in_flight() const;
  auto take_trace() { return client_.take_trace(); }
  std::vector<News> take_news() { return std::exchange(news_, {}); }
  void drop(distributed::simulation::MessageId message);
  void delay(distributed::simulation::MessageId message, Time by) {
    if (client_.find(message)) client_.delay(message, by);
  }
  void duplicate(distributed::simulation::MessageId message, Time behind) {
    if (client_.find(message)) client_.duplicate(message, behind);
  }

 private:
  void send_read(const Trips& trips);
  void send(Request& request, const Trips& trips);
  void wait_for_slower_replica();
  void ask_instead_of(int crashed);
  void keep_lost(Packet packet);
  bool any_in_flight(Kind kind) const;
  void update(std::optional<Request>& shown, Kind there, Kind back);
  Verdict verdict_of(const Request& read) const;
  void observe();

  distributed::Coordinator client_;
  std::vector<Time> way_back_;  // each replica's response time, set by the last request to it
  std::vector<int> answered_versions_;
  std::vector<Packet> lost_;  // shown until they would have arrived
  int waited_for_ = 0;
  std::optional<Request> write_, read_;
  Trips planned_;               // of the read that comes after a write
  std::optional<Time> let_go_;  // when the delayed writes were released
  std::vector<distributed::simulation::MessageId> released_;  // one by one, since the last write
  std::vector<News> news_;
};

}  // namespace microsims::quorum_sim
