#pragma once
// Carries out a chain of ambushes, one at a time. simulation/harness.hpp says what they are for.
//
//   watch for a cue --> drop, hold and release messages --> wait a little --> strike --> the next
//
// workload/ambush.hpp has the same idea, but shares no code. It plans a whole schedule from an earlier
// run's replies, because a link must store every fault's time. These react inside a run, to its traffic.

#include <deque>
#include <optional>
#include <vector>

#include "ambush.hpp"
#include "head_start.hpp"
#include "injector.hpp"

namespace distributed::simulation {

class Ambushes {
 public:
  Ambushes(TestedCluster& cluster, const ProtocolTest& test, Injector& injector);

  /// Adds one to the end of the chain.
  void add(const Step& step);
  /// Whether react() needs to know the nodes' acts.
  bool is_watching() const { return !chain_.empty() || head_start_.due() != never; }
  /// When react() has something to do even without an act; `never` if it has nothing.
  Time due() const;
  /// Call this after each instant and step. Returns whether it has injected or repaired a fault.
  bool react(const Observer& observer);
  std::uint64_t strikes() const { return strikes_; }
  /// Drops the rest of the chain. The victims stay as they are.
  void end();

 private:
  // An ambush that has seen its cue.
  struct Sprung {
    NodeId victim;
    Time strikes_at;
  };

  bool is_cue(const Act& act, const Observer& observer);
  void spring(const Act& act, const Observer& observer);
  void strike(NodeId victim);
  void deal_blow(const Ambush& ambush, NodeId victim, Generator& rng);
  void isolate(const Ambush& ambush, NodeId victim, Generator& rng);
  void sever(NodeId victim, Generator& rng);
  void favor_earlier_victim(Time after, Generator& rng);
  void repair_victims(Generator& rng);

  TestedCluster& cluster_;
  const ProtocolTest& test_;
  Injector& injector_;
  std::deque<Ambush> chain_;
  std::optional<Sprung> sprung_;
  HeadStart head_start_;
  std::vector<NodeId> victims_;  // the servers that lasting blows have hit, in order
  std::vector<NodeId> stopped_;  // the victims that are down or paused
  std::vector<NodeId> cut_off_;  // the victim whose links are cut, and its companions
  bool is_link_severed_ = false;
  Time repairs_at_ = never;
  Time watches_from_ = 0;
  Generator repair_rng_{0};
  std::uint64_t strikes_ = 0;
};

}  // namespace distributed::simulation
