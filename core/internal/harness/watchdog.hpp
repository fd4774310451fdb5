#pragma once
// Prints the current seed to stderr if the program ends during a search: by a failed assert, a
// signal, a sanitizer or exit().
//
// A child process waits for the program to end. Signal handlers would miss SIGKILL and a
// sanitizer's exit, displace those of the test framework, and need static variables. Where there
// is no fork(), or if it fails, the search runs unwatched.

#include <cstdint>

namespace distributed::simulation {

class Watchdog {
 public:
  explicit Watchdog(std::uint64_t first_seed);
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  void set_seed(std::uint64_t seed) {
    if (seed_) *seed_ = seed;
  }

 private:
  volatile std::uint64_t* seed_ = nullptr;  // in memory that is shared with the child
  [[maybe_unused]] int pipe_[2] = {-1, -1};
  [[maybe_unused]] int child_ = -1;
};

}  // namespace distributed::simulation
