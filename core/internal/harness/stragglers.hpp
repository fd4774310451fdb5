#pragma once
// Holds messages until they can do the most harm. A random delay rarely lands an old reply just after its
// receiver has asked again, which is when a protocol that doesn't match replies to requests goes wrong.
//
// A held message survives cuts and crashes. It never arrives sooner than it would have.

#include <optional>
#include <vector>

#include "observer.hpp"

namespace distributed::simulation {

class Stragglers {
 public:
  /// Which of the next messages to hold.
  struct Trap {
    /// With Fault::duplicate, the message arrives on time, and a copy is held.
    Fault fault = Fault::delay;
    std::uint32_t messages = 0;
    std::optional<NodeId> node{};  ///< only those from or to this node
    bool is_inbound = false;       ///< only those to it
    bool awaits_ambush = false;    ///< whether only an ambush releases them, and no request does
  };

  Stragglers(TestedCluster& cluster, const HarnessOptions& options);

  /// Replaces the previous trap.
  void set(const Trap& trap, Generator rng);
  /// Whether follow() has anything to do.
  bool is_active() const { return trap_.messages > 0 || !held_.empty(); }
  bool holds(MessageId message) const;
  /// Reacts to the messages that have just been sent.
  void follow(const Observer& observer);
  /// Releases some messages at an ambush, most of all those that are addressed to its victim.
  void release_for(NodeId victim, Generator rng);
  void release_all();

 private:
  struct Held {
    Envelope message;
    bool awaits_ambush;
  };

  void hold(Envelope message);
  void release(const Envelope& message);

  TestedCluster& cluster_;
  const HarnessOptions& options_;
  std::vector<Held> held_;
  Trap trap_;
  Generator rng_{0};
};

}  // namespace distributed::simulation
