#pragma once
// Simulates a quorum client message by message. Each write or read makes one round trip to every
// replica that it asks.
//
//   QuorumClient client{5};
//   client.write(3, {{.node = 0, .sent = 0, .arrived = 700, .answered = 1500}, ...});
//   client.advance_to(900);                       // node 0 has version 2; its ack is in flight
//   client.decided().last_write()->succeeded;     // whether the write will succeed
//
//      client ──write──► replica ──acknowledgement──► client     stored when the write arrives,
//      client ──read───► replica ──answer───────────► client     answered with what is stored then
//
// A request succeeds when enough replicas have answered it. The client does not try again if
// messages are lost, and a write that has failed stays on the replicas that it reached. A message
// that arrives twice is stored once, and its replica counts once. An older version that arrives
// late never overwrites a newer one. A read returns the newest of the answers that made it succeed.
//
// It runs on the simulation engine (simulation/simulation.hpp), so each message has an id, by which
// it can be traced, dropped, delayed, duplicated or held.
//
// Source: the coordinator of G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value
// Store", SOSP 2007, section 4.5, without retries. Stale reads are defined as in replica_group.hpp.

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "../simulation/simulation.hpp"

namespace distributed {

/// A round trip between the client and one replica.
struct Trip {
  enum class Leg : std::uint8_t { waiting, there, back, done, lost };

  int node = 0;
  simulation::Time sent = 0, arrived = 0, answered = 0;
  Leg leg = Leg::waiting;
  bool unhurried = false;             // delayed or a duplicate, so hurry() skips it
  bool twin = false;                  // it was duplicated, or is the duplicate
  int version = 0;                    // the replica's version once the request arrived
  simulation::MessageId message = 0;  // id of the current leg's message; 0 until sent
  bool held = false;                  // that message waits for release(), whatever the times say

  bool travels() const { return leg < Leg::done; }
  bool is_in_flight() const { return leg == Leg::there || leg == Leg::back; }
  /// When the request leaves or, once it has left, when the message in flight arrives. Valid only
  /// while travels() is true.
  simulation::Time next() const;
};

struct Request {
  bool is_write;
  int needed;         // the quorum size
  int version = 0;    // the version written, or the newest that a successful read saw
  int confirmed = 0;  // the newest version whose write had succeeded when this was sent
  bool succeeded = false;
  std::vector<Trip> trips{};
  // The replicas that answered before the request was over, in order of arrival.
  std::vector<int> counted{};
  bool over = false;  // the request succeeded or failed; later answers change nothing

  bool travels() const;
  /// Whether this is a successful read that missed a write which had succeeded before the read was
  /// sent.
  bool stale() const { return !is_write && succeeded && version < confirmed; }
  // Lists of replicas, in ascending order and without duplicates. asked() has every replica that
  // the request is addressed to, reached() those whose response is in flight or has arrived, and
  // answered() those whose response has arrived.
  std::vector<int> asked() const;
  std::vector<int> reached() const;
  std::vector<int> answered() const;
};

class QuorumClient {
 public:
  /// The messages of a round trip.
  enum class Kind : std::uint8_t { write, acknowledgement, read, answer };
  using TraceEvent = simulation::TraceEvent<Kind>;

  /// A request has succeeded or failed.
  struct Decision {
    Request request;
    simulation::Time at;
  };

  struct Replica {
    int version = 1;
  };

  explicit QuorumClient(int replicas);

  /// Callers may modify the replicas, but must not resize the vector.
  std::vector<Replica> replicas;

  /// Messages that reach a crashed replica are lost. All three throw std::out_of_range for an unknown
  /// replica.
  void crash(int replica) { simulation_.network().crash(node_of(replica)); }
  void restart(int replica) { simulation_.network().restart(node_of(replica)); }
  bool is_up(int replica) const { return simulation_.network().up(node_of(replica)); }

  /// Whether every round trip has ended or is held.
  bool settled() const;

  /// Resets all replicas to version 1 and discards the messages in flight.
  void start_over();

  /// Adds a request that needs `needed` replicas to answer, with the message times given in
  /// `trips`. Discards earlier requests that have no messages left to deliver, except that read()
  /// keeps the last write. Throws std::out_of_range if `needed` is negative, or for a trip to an
  /// unknown replica or beyond end_of_time, and std::invalid_argument for a trip that has begun.
  void write(int needed, std::vector<Trip> trips);
  void read(int needed, std::vector<Trip> trips);

  /// Advances the simulation to `until`.
  void advance_to(simulation::Time until);
  /// Advances to the arrival of one message in flight, for callers that choose the order themselves.
  /// Those that it overtakes are delayed until just after it. If a replica responds to it, the
  /// response takes `back` to arrive. Throws std::out_of_range unless the message is in flight, and
  /// its arrival and `back` are 0 to end_of_time.
  void deliver(simulation::MessageId message, simulation::Time back);
  /// Fails the last write (if `write` is true) or the last read, unless that request is already
  /// over. Its messages stay in flight.
  void give_up(bool write);
  /// When the last unfinished round trip that isn't held will end; 0 if there is none.
  simulation::Time end() const;
  /// A copy with all but the held messages delivered, which shows the outcome if no more faults occur.
  QuorumClient decided() const;

  /// Reschedules all pending messages to arrive by `now`, so that advance_to(now) delivers them. Skips
  /// trips that are held, that delay() held up or that duplicate() created.
  void hurry(simulation::Time now);
  /// Completes the round trip that would end next, without moving the clock. Returns false if the
  /// client has settled.
  bool finish_next_trip();

  /// Turns the recording of trace events and decisions on or off. It is off by default.
  void record(bool on) { records_ = on; }
  /// Each returns and clears what was recorded since its last call, in time order. In the trace,
  /// the client's node id is replicas.size().
  std::vector<TraceEvent> take_trace() { return std::exchange(trace_, {}); }
  std::vector<Decision> take_decisions() { return std::exchange(decisions_, {}); }

  /// The version of the last write; 1 before the first.
  int latest() const { return latest_; }
  /// The newest version whose write has succeeded; 1 before the first.
  int confirmed() const { return confirmed_; }
  simulation::Time now() const { return simulation_.now(); }
  simulation::Time next_event() const { return simulation_.next_event(); }
  std::uint64_t messages_sent() const { return simulation_.sent(); }
  /// The most recent write or read; null if there is none. last_read() ignores reads added before
  /// the last write.
  const Request* last_write() const;
  const Request* last_read() const;
  const std::vector<Request>& requests() const { return requests_; }

  /// The messages in flight, in the order sent. Lost ones are excluded, and a held one arrives `never`.
  std::vector<simulation::Pulse<Kind>> in_flight() const;
  /// The trip that this message belongs to; null if the message is not in flight.
  const Trip* find(simulation::MessageId message) const;
  // These throw std::out_of_range unless find() finds the message.
  void drop(simulation::MessageId message);
  void delay(simulation::MessageId message, simulation::Time by);
  /// Duplicates the message. The copy arrives `behind` microseconds after the original.
  void duplicate(simulation::MessageId message, simulation::Time behind);
  /// Keeps the message in flight until release(), which makes it arrive `after` from now.
  void hold(simulation::MessageId message);
  void release(simulation::MessageId message, simulation::Time after);

 private:
  struct Message {
    using Kind = QuorumClient::Kind;
    Kind kind = Kind::write;
  };
  friend class simulation::Simulation<Message>;
  void receive(simulation::NodeId from, simulation::NodeId to, const Message& message);
  void timer(simulation::NodeId node, std::uint64_t token);

  struct Place {
    std::size_t request, trip;
  };
  std::optional<Place> place_of(simulation::MessageId message) const;
  std::pair<Request&, Trip&> carrying(simulation::MessageId message);
  simulation::NodeId node_of(int replica) const;
  simulation::NodeId own_node() const { return static_cast<simulation::NodeId>(replicas.size()); }
  simulation::Time end_of(const Trip& trip) const;
  void check_request(int needed, const std::vector<Trip>& trips) const;
  void add(Request request);
  void send(const Request& request, Trip& trip, Trip::Leg leg);
  void reschedule(Trip& trip);
  void hurry(Trip& trip, simulation::Time now);
  simulation::MessageId follow_trace();
  void decide(Request& request, const Trip& ended);
  void close(Request& request);

  simulation::Simulation<Message> simulation_;
  std::vector<Request> requests_;
  int latest_ = 1, confirmed_ = 1;
  std::vector<TraceEvent> trace_;
  std::vector<Decision> decisions_;
  bool records_ = false;
};

}  // namespace distributed
