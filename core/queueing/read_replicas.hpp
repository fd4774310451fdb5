#pragma once
// A leader and its read replicas under load. Every node is a server with a request queue.
//
//   ReadReplicasOptions options;
//   options.traffic = {20000};                       // requests a second, 90 % of them reads
//   options.service_rate = 8000;                     // requests a second that each node serves
//   ReadReplicas database(options, Generator{42});
//   database.advance_to(seconds(10));
//   database.tally().throughput(), database.tally().latencies.quantile(0.99);
//   database.set_replicas(4);
//
//   reads ---- routing ----> replica 1  [ apply | read | read ]
//                      \---> replica 2  [ read | apply ]
//   writes ----------------> leader     [ write | write ] -- log, after a delay, to every replica
//
// Every replica applies all writes, and applying competes with reads (server.hpp says how). A write
// is committed and answered when the leader has served it: replication is asynchronous. A read is
// stale if the node, when it answers, has not applied a write of the same key that was committed
// before the client sent the read.
//
// If replicated writes share a queue with reads (Applying::in_line), a read sees every write that
// reached the node before it. The read is stale only if its key was written within the replication
// delay d. With w writes per second, that has probability 1 - e^(-w d / keys), however long the
// queues are. With Applying::as_one_client, more reads mean staler reads. If n replicas with
// service rate mu get more than n (mu - w) reads per second, they then fall behind without bound.
//
// The service times of requests and of replicated writes are exponential with mean 1/service_rate.
// Arrivals are Poisson or bursty. Times are rounded to whole microseconds, which makes a mean
// service time of 10 microseconds 0.04% too short, and one of 2 microseconds 1% too short. Results
// do not depend on the step size passed to advance_to(). Arrivals, requests, applying and routing
// have separate random streams, so that two routing policies can be compared under the same load.
//
// For the analytic results, see read_replicas_law.hpp, two_choices.hpp and read_ceiling.hpp.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "../random/generator.hpp"
#include "arrivals.hpp"
#include "requests.hpp"
#include "routing.hpp"
#include "server.hpp"
#include "tally.hpp"

namespace distributed::queueing {

/// The nodes that serve reads. Without replicas the leader always does.
enum class Readers : std::uint8_t { leader, replicas, all };

struct ReadReplicasOptions {
  Bursts traffic{1000};     ///< reads plus writes per second
  double read_share = 0.9;  ///< the fraction of requests that are reads, 0 to 1
  std::uint32_t replicas = 3;
  Readers readers = Readers::replicas;
  Routing routing = Routing::round_robin;
  double service_rate = 1000;  ///< requests a second that a node serves at speed 1, above 0
  Applying applying = Applying::in_line;
  /// The time from a write's commit until it joins the replicas' queues, in microseconds.
  Time replication_delay = 1000;
  std::uint32_t keys = 1000;      ///< the number of keys; each request picks one uniformly
  std::uint32_t sessions = 1000;  ///< the number of clients; each request picks one uniformly
  /// The most requests that a node may hold, including the one in service. It rejects further ones
  /// immediately, and clients retry as after a timeout. Replicated writes are never rejected.
  /// Without a limit, an overloaded node's queue keeps growing, and so does the cost of copying the
  /// simulation.
  std::size_t line_limit = (std::numeric_limits<std::size_t>::max)();
  /// The most writes that may wait at a replica to be applied. While any replica has that many, the
  /// leader rejects writes. (Flow control in Galera and MySQL Group Replication delays them
  /// instead.)
  std::size_t log_limit = (std::numeric_limits<std::size_t>::max)();
  Retries retries{};
  /// How fast replica 1 works, if there is one; all others work at speed 1.
  double first_replica_speed = 1;
};

/// Returns the options. Throws std::out_of_range if `traffic` is invalid (see rate_in_burst()),
/// `read_share` is not 0 to 1, or `first_replica_speed` is negative or not finite. Throws
/// std::invalid_argument for an invalid `service_rate`, a negative `replication_delay`, or zero
/// `keys` or `sessions`.
const ReadReplicasOptions& validate(const ReadReplicasOptions& options);

class ReadReplicas {
 public:
  /// Throws what validate(options), validate(options.retries) and the Arrivals constructor throw.
  ReadReplicas(const ReadReplicasOptions& options, Generator rng);

  Time now() const { return now_; }

  /// Simulates up to and including `time`. No effect if that instant has passed.
  void advance_to(Time time);

  /// The time of the next event; `never` if there is none.
  Time next_event() const;

  // These change options from now on and throw as the constructor does. Requests in flight are not
  // affected.
  void set_traffic(const Bursts& traffic) { arrivals_.change(traffic, now_); }
  void set_read_share(double share);
  void set_routing(Routing routing) { router_.set_routing(routing); }
  void set_readers(Readers readers);
  void set_applying(Applying applying);
  void set_retries(const Retries& retries) { requests_.set_retries(retries); }
  /// Applies the six options that have setters above, plus `replicas` and `first_replica_speed`.
  /// Other options must be valid, but are ignored.
  void change(const ReadReplicasOptions& options);

  /// Adds or removes replicas. A new replica starts with every write that has reached the other
  /// replicas already applied. Requests at a removed replica are lost, and their clients retry if
  /// they have attempts left.
  void set_replicas(std::uint32_t replicas);

  /// Sets a node's speed, starting with its next job. The normal speed is 1. Throws
  /// std::out_of_range if there is no such node, or unless `speed` is at least 0 and finite.
  void set_speed(std::uint32_t node, double speed) {
    nodes_.at(node).server.set_speed(speed, now_);
  }

  /// `requests` requests arrive at once, now.
  void burst(std::uint32_t requests);

  /// Node 0 is the leader, the others are replicas.
  std::uint32_t nodes() const { return static_cast<std::uint32_t>(nodes_.size()); }
  const Server& server(std::uint32_t node) const { return nodes_.at(node).server; }
  bool reads(std::uint32_t node) const;

  /// The number of reads waiting in the shared queue of Routing::one_queue.
  std::size_t waiting() const { return waiting_.size(); }

  /// The number of committed writes, and how many of them a node has applied. Nodes apply writes in
  /// commit order.
  std::uint64_t committed() const { return nodes_.front().applied; }
  std::uint64_t applied(std::uint32_t node) const { return nodes_.at(node).applied; }

  /// The request that a queued job belongs to. The job must not be a Job::apply.
  const Request& request(const Job& job) const { return requests_[job.request]; }
  std::size_t requests_under_way() const { return requests_.open(); }

  bool in_burst() const { return arrivals_.in_burst(now_); }
  const Bursts& traffic() const { return arrivals_.pattern(); }
  double read_share() const { return read_share_; }
  Routing routing() const { return router_.routing(); }
  Readers readers() const { return readers_; }
  Applying applying() const { return applying_; }
  const Retries& retries() const { return requests_.retries(); }

  /// What clients have seen since the last call of take_tally(), or since the start.
  Tally tally() const;
  Tally take_tally();

 private:
  struct Node {
    Server server;
    std::uint64_t applied = 0;
  };
  struct Shipment {
    Time at;
    double work;
  };

  void arrive();
  void send(std::uint32_t place);
  void enter(Server& server, const Job& job);
  void refuse(std::uint32_t place);
  void attempt_failed(std::uint32_t place);
  void finish(std::uint32_t node);
  void answer(const Job& job, std::uint32_t node);
  void feed_from_waiting(std::uint32_t node);
  void feed_all_from_waiting();
  void set_first_replica_speed();
  bool log_is_full() const;
  std::uint32_t first_reader() const;
  std::uint32_t end_of_readers() const;

  Arrivals arrivals_;
  Generator traits_;  // for a request's kind, session, key and work
  // Draws the time to apply a write. All replicas use the same draw, which is independent of the
  // leader's service time so that each node remains an M/M/1 queue.
  Generator apply_work_;
  Router router_;
  Requests requests_;
  double read_share_, service_rate_;
  Time delay_;
  std::uint32_t sessions_;
  std::size_t line_limit_, log_limit_;
  double first_replica_speed_;
  Readers readers_;
  Applying applying_;
  std::vector<Node> nodes_;
  Line<Job> waiting_;
  Line<Shipment> shipments_;           // writes in flight to the replicas
  std::uint64_t shipped_ = 0;          // writes that have reached the replicas
  std::vector<std::uint64_t> newest_;  // per key, the number of its last committed write
  std::vector<std::size_t> lengths_;   // scratch space for the readers' queue lengths
  Time now_ = 0;
  Tally tally_;
};

}  // namespace distributed::queueing
