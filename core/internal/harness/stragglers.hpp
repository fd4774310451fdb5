#pragma once
// Holds messages until they can do the most harm. A random delay rarely lands an old reply just after its
// receiver has asked again, which is when a protocol that doesn't match replies to requests goes wrong.

#include <vector>

#include "../../simulation/random_runs.hpp"

namespace distributed::simulation {

class Stragglers {
 public:
  Stragglers(TestedCluster& cluster, Transcript& transcript)
      : cluster_(cluster), transcript_(transcript) {}

  /// Holds some of the next messages. With Fault::duplicate, a copy of each also arrives on time.
  void catch_next(Fault fault, Generator& rng);
  /// Whether follow() has anything to do.
  bool is_active() const { return to_catch_ > 0 || !held_.empty(); }
  bool holds(MessageId message) const;
  /// Reacts to those of `flights` that have been sent since the last call.
  void follow(const std::vector<Flight>& flights);
  void release_all();

 private:
  void hold(const Flight& flight);
  void release_replies_to(const Flight& request);

  TestedCluster& cluster_;
  Transcript& transcript_;
  std::vector<Flight> held_;
  Fault fault_ = Fault::delay;
  std::uint32_t to_catch_ = 0;
  MessageId last_seen_ = 0;
  Generator rng_{0};
};

}  // namespace distributed::simulation
