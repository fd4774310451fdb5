#pragma once
// Injects the harness's faults into a cluster, and repairs them.

#include <functional>
#include <map>
#include <vector>

#include "../../simulation/random_runs.hpp"
#include "stragglers.hpp"

namespace distributed::simulation {

/// A duration that is usually up to `pace`, sometimes up to 10 times that, and rarely up to 100.
Time random_wait(Generator& rng, Time pace);

class Injector {
 public:
  enum class Direction : std::uint8_t { outgoing, incoming };

  Injector(TestedCluster& cluster, Transcript& transcript, const ProtocolTest& test,
           Coverage& coverage);

  /// Counts the fault in the coverage, if it takes effect.
  void inject(Fault fault, Generator& rng);
  /// Restarts one of the servers that it crashed.
  void restart_one(Generator& rng);
  /// Resumes one of the paused nodes, or all of them. False if there is none.
  bool resume_one(Generator& rng);
  bool resume_all(Generator& rng);
  /// Handles the cluster's events up to `time`, with the faults that strike inside them.
  void advance_to(Time time);
  /// Runs the protocol's code, and crashes the node in a sync() if that is due. True if it was.
  bool interrupt(const std::function<void()>& code);
  Stragglers& stragglers() { return stragglers_; }

  // Faults with a given target. They are counted too, and do nothing if the target is out of reach.

  /// Crashes a server, or cuts its power.
  void stop(NodeId node, Fault fault, Generator& rng);
  /// Restarts or resumes the node, if it is down or paused.
  void revive(NodeId node, Generator& rng);
  void pause(NodeId node);
  void resume(NodeId node, Backlog order);
  /// Crashes a server or a client, and restarts it.
  void reboot(NodeId node, Fault fault, Generator& rng);
  /// The groups must have all nodes up to some number.
  void split(const std::vector<std::vector<NodeId>>& groups);
  /// Cuts the links between the node and the servers.
  void cut_one_way(NodeId node, Direction direction);
  void cut_link(NodeId from, NodeId to);
  /// Drops, delays or duplicates the message. Returns whether that was done.
  bool disturb(const Envelope& message, Fault fault, Time later = 0);

  /// Cancels a crash that still waits for a sync, and lets the held messages go on.
  void end_pending_faults();
  /// Restarts the servers that crashed last, until a majority is up. False if none is left down.
  bool restart_majority();
  /// Restores every link, and its original loss.
  void heal();
  /// Everything but the pauses.
  void repair_everything();
  /// Turns off even the loss that the protocol's own options set.
  void stop_losses();

 private:
  enum class Effect : std::uint8_t { no_target, ignored, done, not_yet };
  struct LossyLink {
    NodeId from;
    NodeId to;
    double original_loss;
  };

  Effect attempt(Fault fault, Generator& rng);
  NodeId pick_node(std::size_t among, Generator& rng) const;
  Effect crash(Fault fault, Generator& rng);
  Effect crash_server(NodeId node, Fault fault, Generator& rng);
  Effect crash_briefly(NodeId node, Fault fault, Generator& rng);
  std::string settle_writes(NodeId node, Generator& rng);
  Effect crash_before_sync(Generator& rng);
  void crash_in_sync(NodeId node);
  void recover(const std::function<void()>& code, Generator& rng);
  Effect crash_any_client(Generator& rng);
  Effect crash_client(NodeId client, Generator& rng);
  void restart(NodeId node, Generator& rng);
  std::vector<NodeId> paused_nodes() const;
  Effect offset_clocks(Generator& rng);
  Effect drift_clocks(Generator& rng);
  void count(Fault fault, Effect effect);
  Effect partition(Generator& rng);
  Effect partition(const std::vector<std::vector<NodeId>>& groups);
  Effect spoil_link(Fault fault, Generator& rng);
  Effect spoil_link(Fault fault, NodeId from, NodeId to);
  Effect disturb_any_message(Fault fault, Generator& rng);
  Effect disturb_message(const Flight& flight, Fault fault, Time later);
  bool has_changed(const Flight& flight, Fault fault, std::size_t flights_before) const;
  std::vector<Flight> exposed_flights() const;
  std::uint32_t linked_nodes() const;
  void say(const std::string& line) { transcript_.add(cluster_.now(), line); }

  TestedCluster& cluster_;
  Transcript& transcript_;
  const ProtocolTest& test_;
  const HarnessOptions& options_;
  Coverage& coverage_;
  Stragglers stragglers_;
  std::vector<NodeId> crashed_;
  std::vector<LossyLink> lossy_links_;                 // in the order spoiled
  std::map<NodeId, std::uint64_t> sent_before_pause_;  // for each node that it has paused
  std::uint32_t syncs_until_crash_ = 0;                // 0 unless a crash waits for a sync
  Generator sync_crash_rng_{0};
  bool is_in_sync_ = false;  // while a node crashes inside sync()
  bool has_faults_ended_ = false;
  bool has_constructor_read_clock_;
};

}  // namespace distributed::simulation
