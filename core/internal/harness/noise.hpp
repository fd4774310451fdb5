#pragma once
// Drops, delays and duplicates a share of all messages for a while, and may reboot the nodes that they
// are sent to. A quorum protocol's bugs need several messages of one request to go wrong together,
// which single faults seldom do.

#include <vector>

#include "injector.hpp"
#include "plan.hpp"

namespace distributed::simulation {

class Noise {
 public:
  Noise(const ProtocolTest& test, Injector& injector) : test_(test), injector_(injector) {}

  /// Replaces any earlier noise.
  void start(const Step& step);
  void stop() { messages_left_ = 0; }
  bool is_on() const { return messages_left_ > 0; }
  void follow(const std::vector<Envelope>& sent);

 private:
  const ProtocolTest& test_;
  Injector& injector_;
  std::vector<Fault> faults_;
  double share_ = 0;
  double share_of_reboots_ = 0;
  Time longest_delay_ = 0;
  std::uint32_t messages_left_ = 0;
  Generator rng_{0};
};

}  // namespace distributed::simulation
