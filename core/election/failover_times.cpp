#include "election/failover_times.hpp"

#include "internal/arguments.hpp"
#include "text/error.hpp"

namespace distributed::election {

using simulation::milliseconds;

RaftOptions continental_raft() {
  RaftOptions options;
  options.timeout_low = milliseconds(300);
  options.timeout_high = milliseconds(600);
  options.heartbeat_interval = milliseconds(150);
  options.latency = simulation::Latency::uniform(milliseconds(30), milliseconds(40));
  return options;
}

FailoverTimes::FailoverTimes(std::uint32_t down, std::size_t crashes, Generator rng) {
  // More would leave the five servers without a majority, and the loop would never end.
  validate_between("failover: the number of servers that are down", down, 0, 2);
  validate_positive("failover: the number of crashes", crashes);
  const RaftOptions options = continental_raft();
  for (std::size_t i = 0; i < crashes; ++i) {
    Raft raft(options, rng.split());
    for (NodeId node = 0; node < down; ++node) raft.crash(node);
    while (raft.victories().empty()) raft.advance_to(raft.now() + options.timeout_low);
    ms_.push_back(static_cast<float>(simulation::to_milliseconds(raft.victories().front().at)));
  }
}

double FailoverTimes::mean_ms() const {
  double sum = 0;
  for (const float ms : ms_) sum += ms;
  return sum / static_cast<double>(ms_.size());
}

double FailoverTimes::within(double ms) const {
  std::size_t count = 0;
  for (const float each : ms_) count += each <= ms;
  return static_cast<double>(count) / static_cast<double>(ms_.size());
}

PublishedFailover published_failover(std::uint32_t down) {
  static constexpr PublishedFailover::Point one_down[] = {
      {360, 0},      {399.4f, 0.3f}, {423.3f, 0.5f}, {460.5f, 0.7f}, {563, 0.9f},
      {685, 0.909f}, {800, 0.944f},  {900, 0.976f},  {1500, 0.999f}};
  static constexpr PublishedFailover::Point two_down[] = {
      {360, 0}, {455, 0.45f}, {750, 0.708f}, {790, 0.742f}, {3000, 0.999f}};
  if (down < 1 || down > 2) throw_out_of_range("failover: no result has ", down, " servers down");
  if (down == 1) return {475, one_down};
  return {650, two_down};
}

}  // namespace distributed::election
