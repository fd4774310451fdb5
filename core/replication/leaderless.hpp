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
// Source: G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "../random/generator.hpp"
#include "cluster.hpp"
#include "conflict.hpp"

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
  /// also tries again when a replica restarts. With `never`, it does neither.
  Time redirect_after = simulation::never;
};

/// The client that sends a write or a read, the replicas that it asks, and how many answers are
/// enough.
struct LeaderlessRequest {
  std::size_t client = 0;            ///< counted from 0
  std::size_t quorum = 0;            ///< answers to wait for; 0 uses W or R from the options
  std::vector<NodeId> targets = {};  ///< if empty, chosen according to the options
  /// The replicas that may replace a write's target, best first. If empty, all, by number.
  std::vector<NodeId> spares = {};
  /// With a policy, the writes that this one supersedes, besides its client's own. By default, all.
  std::optional<VersionVector> context = std::nullopt;
};

/// The record of one read.
struct ReadRecord {
  std::uint32_t number = 0;
  Time sent_at = 0;
  Time answered_at = simulation::never;  ///< when the R-th answer arrived
  std::uint32_t version = 0;             ///< the newest version among the first R answers
  std::int64_t value = 0;
  std::size_t holders = 0;        ///< how many of those answers had `version`
  std::uint32_t expected = 0;     ///< latest write that was acknowledged when the read began
  std::vector<NodeId> consulted;  ///< the replicas whose answers counted
  VersionVector context;          ///< with a policy: every write that those answers include

  bool done() const { return answered_at != simulation::never; }
  bool stale() const { return done() && version < expected; }
};

struct LeaderlessMessage {
  using Kind = DatabaseMessageKind;  // `data` messages are read repair
  Kind kind = Kind::write;
  std::uint32_t operation = 0;  // number of the write or read
  std::uint32_t version = 0;
  std::int64_t value = 0;
  VersionVector clock{};  // with a policy, this stands for the versions that it includes
};

class Leaderless final : public Cluster<LeaderlessMessage> {
 public:
  /// Throws std::invalid_argument unless 1 <= W <= write targets <= N, 1 <= R <= read targets <= N,
  /// 0 <= loss <= 1, anti_entropy_interval > 0 and redirect_after >= 0.
  Leaderless(const LeaderlessOptions& options, Generator rng);

  /// A client sends a write now; returns the write's number, which is also its version.
  std::uint32_t write(std::int64_t value, const LeaderlessRequest& by = {});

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
  std::uint32_t read(const LeaderlessRequest& by = {});

  void advance_to(Time time) override { simulation_.advance_to(time, *this); }

  void crash(NodeId node) override;
  void restart(NodeId node) override;

  /// Cuts the links between groups of replicas (see simulation::Network); clients still reach every
  /// replica.
  void partition(const std::vector<std::vector<NodeId>>& groups);
  void heal();

  /// Runs anti-entropy now. Each replica that differs from a reachable one compares versions with
  /// it.
  void compare_now();

  /// Sets the anti-entropy interval, which must be above 0.
  void set_anti_entropy_interval(Time interval) { options_.anti_entropy_interval = interval; }

  void set_skips_down_nodes(bool skips) { options_.skips_down_nodes = skips; }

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
  const std::vector<Conflict>& conflicts() const { return conflicts_; }

  Role role(NodeId) const override { return Role::peer; }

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

  /// Whether no message is in flight and, unless anti-entropy is disabled, all replicas that can
  /// reach each other have the same version.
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
    std::vector<Version> log;
    VersionVector clock;
    bool compares = false;  // its anti-entropy timer is running
  };

  // What the client remembers of an operation beyond its record.
  struct Progress {
    NodeId client;
    std::size_t quorum;
    std::vector<NodeId> targets;
    std::vector<NodeId> answered{};         // replicas that have responded
    std::vector<std::uint32_t> versions{};  // for a read, the version in each answer
    std::vector<VersionVector> clocks{};    // and its version vector
    std::vector<NodeId> spares{};
    VersionVector clock{};  // a write's own

    bool first_answer_of(NodeId node) const;
  };

  std::size_t asked() const override { return options_.read_quorum; }
  Progress begin(const LeaderlessRequest& by, std::size_t quorum, std::size_t targets);
  std::vector<NodeId> draw_targets(std::size_t count);
  void send_write(std::uint32_t write, NodeId node);
  void replace_down_targets(Progress& progress) const;
  void redirect_writes();
  LeaderlessMessage state_of(NodeId node, Kind kind, std::uint32_t operation = 0) const;
  void take(NodeId node, const LeaderlessMessage& message);
  bool is_in(const VersionVector& context, std::size_t index) const;
  void merge(NodeId node, const VersionVector& incoming);
  void found_conflict(NodeId node, std::uint32_t first, std::uint32_t second);
  void repair_versions(const ReadRecord& record, Progress& progress);
  void acknowledge(NodeId from, std::uint32_t write);
  void answer(NodeId from, const LeaderlessMessage& message);
  void repair(ReadRecord& record, Progress& progress);
  /// A reachable replica whose version differs from the node's; the node itself if there is none.
  NodeId other_view(NodeId node) const;
  void compare_soon(NodeId node);
  void compare_all_soon();

  LeaderlessOptions options_;
  std::vector<Node> nodes_;
  std::vector<ReadRecord> reads_;
  std::vector<Progress> write_progress_;
  std::vector<Progress> read_progress_;
  std::vector<Conflict> conflicts_;
  VersionVector latest_;
  std::size_t redirects_due_ = 0;
  std::uint32_t latest_acknowledged_ = 0;
};

}  // namespace distributed::replication
