#pragma once
// Pauses a server's rivals until one of its timers has sent them a message. In a protocol with
// elections, that usually makes it the next leader.

#include <vector>

#include "injector.hpp"
#include "observer.hpp"

namespace distributed::simulation {

class HeadStart {
 public:
  HeadStart(TestedCluster& cluster, Injector& injector, Time pace)
      : cluster_(cluster), injector_(injector), pace_(pace) {}

  /// The rivals pause `after` from now, so that the favorite can first learn what it has missed.
  void give(NodeId favorite, std::vector<NodeId> rivals, Time after);
  /// When the rivals pause or resume; `never` if there is no head start.
  Time due() const { return due_; }
  /// Call this after each instant and step.
  void follow(const Observer& observer);
  /// Resumes the rivals, if they are paused.
  void end();

 private:
  TestedCluster& cluster_;
  Injector& injector_;
  Time pace_;
  NodeId favorite_ = 0;
  std::vector<NodeId> rivals_;
  bool are_paused_ = false;
  Time due_ = never;
};

}  // namespace distributed::simulation
