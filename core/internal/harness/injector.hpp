#pragma once
// Injects the harness's faults into a cluster, and repairs them.

#include <vector>

#include "../../simulation/random_runs.hpp"

namespace distributed::simulation {

/// A duration that is usually up to `pace`, sometimes up to 10 times that, and rarely up to 100.
Time random_wait(Generator& rng, Time pace);

class Injector {
 public:
  Injector(TestedCluster& cluster, Transcript& transcript, const HarnessOptions& options,
           Coverage& coverage);

  /// Counts the fault in the coverage, if it takes effect.
  void inject(Fault fault, Generator& rng);
  /// Restarts one of the servers that it crashed.
  void restart_one(Generator& rng);
  /// Restores every link, and its original loss.
  void heal();
  void repair_everything();
  /// Turns off even the loss that the protocol's own options set.
  void stop_losses();

 private:
  enum class Effect : std::uint8_t { no_target, ignored, done };
  struct LossyLink {
    NodeId from;
    NodeId to;
    double original_loss;
  };

  Effect attempt(Fault fault, Generator& rng);
  Effect crash(Fault fault, Generator& rng);
  void restart(NodeId node);
  Effect partition(Generator& rng);
  Effect spoil_link(Fault fault, Generator& rng);
  Effect disturb_message(Fault fault, Generator& rng);
  bool has_changed(const Flight& flight, Fault fault, std::size_t flights_before) const;
  std::vector<Flight> exposed_flights() const;
  std::uint32_t linked_nodes() const;
  void say(const std::string& line) { transcript_.add(cluster_.now(), line); }

  TestedCluster& cluster_;
  Transcript& transcript_;
  const HarnessOptions& options_;
  Coverage& coverage_;
  std::vector<NodeId> crashed_;
  std::vector<LossyLink> lossy_links_;  // in the order spoiled
};

}  // namespace distributed::simulation
