#pragma once
// Injects the harness's faults into a cluster, and repairs them.

#include <vector>

#include "../../simulation/random_runs.hpp"

namespace distributed::simulation {

/// A duration that is usually up to `pace`, sometimes up to 10 times that, and rarely up to 100.
Time random_wait(Generator& rng, Time pace);

class Injector {
 public:
  Injector(TestedCluster& cluster, Transcript& transcript, const HarnessOptions& options);

  /// False if the fault had no target.
  bool inject(Fault fault, Generator& rng);
  /// Restarts one of the servers that it crashed.
  void restart_one(Generator& rng);
  /// Restores every link, and its original loss.
  void heal();
  void repair_everything();

 private:
  struct LossyLink {
    NodeId from;
    NodeId to;
    double original_loss;
  };

  bool crash(Fault fault, Generator& rng);
  void restart(NodeId node);
  bool partition(Generator& rng);
  bool spoil_link(Fault fault, Generator& rng);
  bool disturb_message(Fault fault, Generator& rng);
  std::uint32_t linked_nodes() const;
  void say(const std::string& line) { transcript_.add(cluster_.now(), line); }

  TestedCluster& cluster_;
  Transcript& transcript_;
  const HarnessOptions& options_;
  std::vector<NodeId> crashed_;
  std::vector<LossyLink> lossy_links_;  // in the order spoiled
};

}  // namespace distributed::simulation
