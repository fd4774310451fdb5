#pragma once
// A client that asks only as many replicas as its quorum needs, chosen at random among those that
// are up.
//
//   Coordinator client{7, {5, 2, 2}, {.least = 0.5, .most = 0.9}, Generator{42}};
//   client.write(0);                                 // at time 0, to 2 of the 5 replicas
//   client.read_past(seconds(1), milliseconds(400)); // a write, then a read that misses it
//   client.crash(0);                                 // of 7 replicas, the first 5 take part
//   client.outcome();                                // how the last request will end
//
// Starting a request first delivers the messages of earlier requests, except those that were
// delayed on purpose (see QuorumClient::hurry). If too few replicas are up, the request is refused
// and nothing is sent.

#include <vector>

#include "../random/generator.hpp"
#include "client.hpp"
#include "rules.hpp"

namespace distributed {

/// The range of a message's one-way delay, in seconds. Delays are uniform from `least` to `most`.
/// Coordinator throws std::out_of_range unless 0 <= least <= most, and both are finite.
struct TravelTime {
  double least, most;
};

class Coordinator : public QuorumClient {
 public:
  /// How the last request ended, or will end if no more faults occur.
  enum class Outcome { none, done, write_refused, read_refused, write_failed, read_failed };

  /// A replica's version, and whether the replica is in the quorums of the last write and the last
  /// read.
  struct Member {
    int version = 1;
    bool wrote = false;  // it acknowledges the last write
    bool read = false;   // it answers the last read

    bool overlap() const { return wrote && read; }
  };

  /// Creates `most` replicas. This and change() throw std::out_of_range if quorum.n > most, or if
  /// n, w or r is negative. If w or r exceeds n, its requests are refused.
  Coordinator(int most, const Quorum& quorum, TravelTime travel, Generator rng);

  const Quorum& quorum() const { return quorum_; }
  /// Switches to another quorum and resets the replicas, since earlier writes used the old one.
  void change(const Quorum& quorum);

  /// The indexes of the replicas that are up, among the first quorum().n.
  std::vector<int> up() const;
  int live() const { return static_cast<int>(up().size()); }

  // `now` must not be before the instant up to which advance_to() has simulated.
  void write(simulation::Time now);
  void read(simulation::Time now);
  /// Sends a write and then, `pause` after its last acknowledgment, a read to replicas that did not
  /// get it. Throws std::out_of_range unless w + r <= live() and `pause` is 0 to end_of_time.
  void read_past(simulation::Time now, simulation::Time pause);

  // The functions below predict how the last requests will end if no more faults occur.
  Outcome outcome() const;
  bool refused() const { return refused_ != Outcome::none; }
  std::vector<Member> members() const;
  /// The replicas that both acknowledge the last write and answer the last read.
  std::vector<int> overlap() const;

  // Helpers for callers that build their own requests. some_of() picks `count` of `nodes` at
  // random, or all if there are fewer, in random order. It throws std::out_of_range if `count` is
  // negative. trips() creates a round trip with random delays to each of `nodes`.
  std::vector<int> some_of(std::vector<int> nodes, int count);
  std::vector<Trip> trips(const std::vector<int>& nodes, simulation::Time sent);

 private:
  void arrive(simulation::Time now);
  bool enough(int needed, Outcome otherwise);

  Quorum quorum_;
  TravelTime travel_;
  Generator rng_;
  Outcome refused_ = Outcome::none;  // why the last request was refused; `none` if it wasn't
};

}  // namespace distributed
