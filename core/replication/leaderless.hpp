#pragma once
// Leaderless replication: clients write to several replicas and read from several.
//
//   LeaderlessOptions options;               // N = 5, W = 3, R = 3
//   Leaderless cluster(options, Generator{42});
//   cluster.write(500);
//   cluster.advance_to(seconds(1));
//   cluster.read();
//   cluster.advance_to(seconds(2));
//   cluster.reads().back().value;            // 500, because W + R > N
//
//              .--> replica  ack        The write is done after W acks; a read takes the first R
//   client ---+---> replica  ack        answers and the latest version among them. W + R > N: the
//              `--> replica  (late)     two sets share a replica, so no read is stale.
//
// Replicas that missed a write get it through read repair (a read that saw an older version writes
// the newer one back) and anti-entropy (while replicas differ, random pairs compare their
// versions).
//
// By default, a write's number is its version, so no two writes conflict. With a `policy`, each write
// has a version vector with an entry for each client, and supersedes only what its client has read:
//
//   cluster.write(100, {.client = 0, .context = VersionVector{}});
//   cluster.write(200, {.client = 1, .context = VersionVector{}});
//   cluster.siblings(2);                     // later, under ConflictPolicy::application: both
//   cluster.write(300, {.context = cluster.reads().back().context});
//
// Source: G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007. Dynamo's
// vectors have an entry for each coordinating node. Here, each client coordinates its own requests.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "../random/generator.hpp"
#include "cluster.hpp"
#include "conflict.hpp"
#include "retries.hpp"

namespace distributed::replication {

struct LeaderlessOptions {
  std::size_t nodes = 5;  ///< N
  std::size_t clients = 1;
  std::size_t write_quorum = 3;  ///< W
  std::size_t read_quorum = 3;   ///< R
  /// How many randomly chosen replicas the client sends each write or read to. 0 means all of them,
  /// as in Dynamo.
  std::size_t write_targets = 0;
  std::size_t read_targets = 0;
  bool read_repair = true;
  /// The interval between a replica's anti-entropy exchanges while replicas differ.
  /// simulation::never disables anti-entropy.
  Time anti_entropy_interval = simulation::seconds(1);
  simulation::Latency client_link = simulation::Latency::constant(simulation::milliseconds(20));
  simulation::Latency link = simulation::Latency::constant(simulation::milliseconds(40));
  double loss = 0;  ///< probability that a message is lost, including to or from a client
  /// What happens to concurrent writes; see conflict.hpp. The later of two is the one sent later.
  std::optional<ConflictPolicy> policy = std::nullopt;
  /// Whether a client replaces a write's targets that are down with live replicas.
  bool skips_down_nodes = false;
  /// How long after a target's crash a client sends an unacknowledged write to another replica. It
  /// also tries again when a replica restarts. With `never`, a client sends each write once.
  Time redirect_after = simulation::never;
  /// How long a client that redirects waits for a live target's acknowledgment before it resends.
  Time retry_interval = simulation::milliseconds(500);
};

/// The client that sends a write or a read, the replicas that it asks, and how many answers are
/// enough. A request throws std::out_of_range if it names an unknown client or replica, and
/// std::invalid_argument if it has a target twice, a quorum above N or a context with unsent writes.
struct LeaderlessRequest {
  std::size_t client = 0;            ///< counted from 0
  std::size_t quorum = 0;            ///< answers to wait for; 0 uses W or R from the options
  std::vector<NodeId> targets = {};  ///< if empty, chosen according to the options
  /// The replicas that may replace a write's target, best first. If empty, all, by number.
  std::vector<NodeId> spares = {};
  /// With a policy, the writes that this one supersedes, besides its client's own. By default, all.
  std::optional<VersionVector> context = std::nullopt;
};

/// The record of one read. It is answered when the R-th answer arrives, and its `version` is the
/// newest among those.
struct ReadRecord : ReadResult {
  std::size_t holders = 0;        ///< how many of those answers had `version`
  std::uint32_t expected = 0;     ///< latest write that was acknowledged when the read began
  std::vector<NodeId> consulted;  ///< the replicas whose answers counted
  VersionVector context;          ///< with a policy: every write that those answers include
  /// Where concurrent writes all count (crdt, application): all that were acknowledged when it began.
  VersionVector expected_context;
};

struct LeaderlessMessage {
  using Kind = DatabaseMessageKind;  // `data` messages are read repair
  Kind kind = Kind::write;
  std::uint32_t operation = 0;  // number of the write or read
  std::uint32_t version = 0;
  std::int64_t value = 0;
  VersionVector clock{};  // with a policy, this stands for the versions that it includes
};

std::string describe(const LeaderlessMessage& message);

class Leaderless : public Cluster<LeaderlessMessage> {
 public:
  /// Throws std::invalid_argument unless 1 <= W <= write targets <= N, 1 <= R <= read targets <= N,
  /// 0 <= loss <= 1, clients >= 1, redirect_after >= 0, and both intervals are above 0.
  Leaderless(const LeaderlessOptions& options, Generator rng);

  /// A client sends a write now; returns the write's number, which is also its version. With
  /// ConflictPolicy::crdt, it also throws as CounterRange does.
  std::uint32_t write(std::int64_t value, const LeaderlessRequest& by);
  std::uint32_t write(std::int64_t value) override { return write(value, {}); }

  /// The client sends the write again to the replicas that have not acknowledged it.
  void repeat(std::uint32_t write);

  /// The client sends the write to one more replica. Throws std::out_of_range for an unknown write or
  /// replica.
  void extend(std::uint32_t write, NodeId node);

  /// The replicas whose acknowledgments of the write have reached its client, in order of arrival.
  const std::vector<NodeId>& acknowledged_by(std::uint32_t write) const {
    return write_progress_.at(write - 1).answered;
  }

  /// A client sends a read now; returns the read's number. The read completes when R replicas have
  /// answered, and never times out.
  std::uint32_t read(const LeaderlessRequest& by);
  std::uint32_t read() override { return read({}); }

  void advance_to(Time time) override { simulation_.advance_to(time, *this); }

  void crash(NodeId node) override;
  void restart(NodeId node) override;

  /// Runs anti-entropy now. Each replica that differs from a reachable one compares versions with
  /// it.
  void compare_now();

  /// Throws std::invalid_argument unless the interval is above 0.
  void set_anti_entropy_interval(Time interval);

  // Without a policy, all version vectors are empty, and there are no siblings or conflicts.

  /// The version vector of all writes that the replica has.
  const VersionVector& clock(NodeId node) const { return nodes_.at(node).clock; }

  /// The version vector of all writes that have been sent.
  const VersionVector& latest() const { return latest_; }

  /// The writes that a version vector includes and that no other of them supersedes, oldest first.
  std::vector<Sibling> versions_in(const VersionVector& context) const;

  /// The newest one's value, or with ConflictPolicy::crdt, the sum of all amounts; 0 for none.
  std::int64_t value_in(const VersionVector& context) const;

  /// The values that the replica holds side by side. Only ConflictPolicy::application keeps several.
  std::vector<Sibling> siblings(NodeId node) const;

  /// All conflicts in the order in which they were found, each pair once.
  const std::vector<Conflict>& conflicts() const { return conflicts_.all(); }

  Role role(NodeId node) const override {
    check_node(node);
    return Role::peer;
  }

  /// Every version that the replica has stored, oldest first; empty at the start.
  const std::vector<Version>& log(NodeId node) const { return nodes_.at(node).log; }

  std::uint32_t version(NodeId node) const override;
  std::int64_t value(NodeId node) const override;

  const std::vector<ReadRecord>& reads() const { return reads_; }

  /// The replicas to which the client sent the write with that number. Throws std::out_of_range for
  /// an unknown number.
  const std::vector<NodeId>& targets(std::uint32_t write) const;

  /// The replicas to which the client sent the last write; empty before the first write.
  std::vector<NodeId> targets() const;

  bool acked(NodeId node) const override;

  bool settled() const override;

  /// The expected cost of the last write while all nodes are up. Times are exact if latencies are
  /// constant. If the write went to only some nodes, `everywhere_ms` is empty. `stale_share` is an
  /// upper bound, C(N - W, R) / C(N, R).
  Figures law() const;

  // Called by the engine.
  void receive(NodeId from, NodeId to, const LeaderlessMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  struct Node {
    std::vector<Version> log;  // its last entry is the node's value; numbers never decrease
    VersionVector clock;       // only grows, and includes the clock of each write that it includes
    bool compares =
        false;  // its anti-entropy timer is set, as it is while a reachable peer differs
    // For each ordered pair of clients: how many of the second's writes record_losses() is done with.
    std::vector<std::size_t> judged;
  };

  // What a client knows of its write or read.
  struct Progress {
    NodeId client;
    std::size_t quorum;
    std::vector<NodeId> targets;     // no replica twice
    std::vector<NodeId> answered{};  // no replica twice; may include a target that was replaced

    bool awaits(NodeId node) const;
  };
  struct WriteProgress : Progress {
    std::vector<NodeId> spares{};
    // These two never change.
    std::int64_t value = 0;
    VersionVector clock{};  // includes its client's earlier writes, and none with a higher number
  };
  struct ReadProgress : Progress {
    // For each of `answered`, what it had or has been sent by read repair.
    std::vector<LeaderlessMessage> states{};
  };

  // A client's write, as counted in version vectors.
  struct OwnWrite {
    std::uint32_t write;
    std::int64_t sum;  // with ConflictPolicy::crdt, of the client's amounts up to this one
  };

  void reconnect(NodeId from, NodeId to) override;
  std::size_t read_count() const override { return reads_.size(); }
  const ReadResult& read_at(std::size_t index) const override { return reads_[index]; }
  bool have_same_writes(NodeId a, NodeId b) const override;
  std::size_t asked() const override { return options_.read_quorum; }

  void check(const LeaderlessRequest& by) const;
  Progress begin(const LeaderlessRequest& by, std::size_t quorum, std::size_t targets);
  VersionVector next_clock(const LeaderlessRequest& by) const;
  void send_write(std::uint32_t write, NodeId node);
  void acknowledge(NodeId from, std::uint32_t write);
  bool should_resend(const WriteProgress& progress, NodeId node) const;
  bool has_down_target(const WriteProgress& progress) const;
  std::optional<NodeId> live_spare(const WriteProgress& progress) const;
  std::vector<NodeId> replace_down_targets(WriteProgress& progress) const;
  void redirect_soon(std::uint32_t write);
  void redirect(std::uint32_t write);

  void answer(NodeId from, const LeaderlessMessage& message);
  void record_answer(NodeId from, const LeaderlessMessage& message, std::size_t quorum);
  void repair(std::uint32_t read);

  LeaderlessMessage state_of(NodeId node, Kind kind, std::uint32_t operation = 0) const;
  void take(NodeId node, const LeaderlessMessage& message);
  void merge(NodeId node, const VersionVector& incoming);
  void record_losses(NodeId node, const VersionVector& before);
  void record_losses_to(NodeId node, ReplicaId writer, std::uint32_t later);
  std::vector<OwnWrite> last_writes_in(const VersionVector& context) const;

  /// A reachable replica whose version differs from the node's; the node itself if there is none.
  NodeId other_view(NodeId node) const;
  void compare_with_random_peer(NodeId node);
  void compare_soon(NodeId node);
  void compare_all_soon();

  LeaderlessOptions options_;
  std::vector<Node> nodes_;
  std::vector<WriteProgress> write_progress_;      // by number - 1
  std::vector<ReadProgress> read_progress_;        // by number - 1
  std::vector<std::vector<OwnWrite>> own_writes_;  // with a policy: by client, then by count - 1
  VersionVector latest_;
  Retries retries_;  // with redirects, the writes that lack a quorum; each to resend has a timer
  CounterRange counter_range_;

  // Records for observers.
  std::vector<ReadRecord> reads_;
  ConflictLog conflicts_;
  std::uint32_t latest_acknowledged_ = 0;
  VersionVector all_acknowledged_;
};

}  // namespace distributed::replication
