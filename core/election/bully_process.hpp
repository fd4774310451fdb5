#pragma once
// The state machine of one process in a Bully election: what it does when it starts an election,
// gets an answer, or times out. bully.hpp sends the messages.
//
//   BullyProcess process;
//   process.start(0, 3);                        // Next::ask_above: ask 1 and 2, then wait
//   process.answered(process.round());          // true: a higher process takes over
//   process.waited(0, 3);                       // Next::ask_above: no coordinator was announced
//   process.waited(0, 3);                       // Next::lead: no higher process answered
//
//            start              timeout: no answer
//      idle -------> asks --------------------------> leads, and tells all lower processes
//       ^            |  ^
//       |   answered |  | timeout: no coordinator was announced, so start a new election
//       |            v  |
//       +----------- waits
//          settle
//
// A process numbers its elections, and ignores answers to earlier ones that arrive late or twice.
//
// Source: see bully.hpp.

#include <cstddef>
#include <cstdint>

#include "../simulation/network.hpp"
#include "../simulation/time.hpp"

namespace distributed::election {

using simulation::NodeId;
using simulation::Time;

class BullyProcess {
 public:
  enum class Next : std::uint8_t {
    nothing,
    ask_above,  ///< ask every higher process, and set a timer for patience()
    lead        ///< become the coordinator and tell the lower processes
  };

  /// Starts an election unless one is in progress. The highest process leads immediately.
  /// This and waited() throw std::out_of_range unless self < processes.
  Next start(NodeId self, std::size_t processes);

  /// Records an answer from a higher process. Returns false if the round is over or another process
  /// has already answered. If it returns true, restart the timer with patience().
  bool answered(std::uint32_t round);

  /// Call this when the timeout given by patience() expires.
  Next waited(NodeId self, std::size_t processes);

  /// Call this when the process learns who the coordinator is, or crashes.
  void settle() { phase_ = Phase::idle; }

  bool holds_election() const { return phase_ != Phase::idle; }

  /// The number of the present election, or of the last one; 0 before the first.
  std::uint32_t round() const { return round_; }

  /// The timeout for the current phase: `answer_timeout` while waiting for an answer, and twice
  /// that while waiting for the new coordinator's announcement.
  Time patience(Time answer_timeout) const {
    if (phase_ != Phase::waits) return answer_timeout;
    return answer_timeout > simulation::never / 2 ? simulation::never : 2 * answer_timeout;
  }

 private:
  enum class Phase : std::uint8_t { idle, asks, waits };

  Phase phase_ = Phase::idle;
  std::uint32_t round_ = 0;
};

}  // namespace distributed::election
