#pragma once
// Tracks the clients' requests in flight: when each attempt times out, and when the client retries.
//
//   const std::uint32_t request = requests.open(...);
//   requests.attempt(request, now);                 // its timeout runs from now
//   requests.is_current(request, attempt);          // is the client still waiting for it?
//   requests.close(request);
//
//   sent ---- timeout -----| pause | sent again ---- timeout -----| given up
//                          ^ a later answer is wasted work: the client has stopped waiting
//
// Servers keep working on requests whose clients have timed out. This can sustain an overload after
// its cause is gone (N. Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021).

#include <cstdint>
#include <vector>

#include "../simulation/time.hpp"
#include "line.hpp"

namespace distributed::queueing {

using simulation::Time;

struct Retries {
  Time timeout = simulation::never;  ///< how long the client waits per attempt; above 0
  std::uint32_t attempts = 1;        ///< the maximum number of attempts, including the first
  Time pause = 0;                    ///< the wait between a failed attempt and the next one
};

/// Returns the argument. Throws std::invalid_argument unless timeout > 0, attempts >= 1 and pause
/// >= 0.
const Retries& validate(const Retries& retries);

struct Request {
  bool is_read = true;
  std::uint32_t session = 0, key = 0;
  double work = 0;  ///< service time at speed 1, in microseconds; the same for every attempt
  Time first_sent_at = 0;
  std::uint64_t needs = 0;     ///< the oldest version that is not stale for this read
  std::uint32_t attempt = 0;   ///< id of the current attempt; keeps rising if the slot is reused
  std::uint32_t attempts = 0;  ///< attempts made for this request
};

/// attempt(), give_up_attempt() and close() throw std::out_of_range unless the slot is open, and so
/// do pop_timeout() and pop_retry() if nothing is due.
class Requests {
 public:
  explicit Requests(const Retries& retries) : retries_(validate(retries)) {}

  /// Opens a request and returns its slot. Call attempt() to send it.
  std::uint32_t open(const Request& request);

  Request& operator[](std::uint32_t place) { return requests_.at(place); }
  const Request& operator[](std::uint32_t place) const { return requests_.at(place); }

  /// Starts an attempt, whose timeout runs from `now`.
  void attempt(std::uint32_t place, Time now);

  /// Whether the client of the request in slot `place` is still waiting for this attempt.
  bool is_current(std::uint32_t place, std::uint32_t attempt) const {
    return requests_.at(place).attempt == attempt;
  }

  /// Marks the current attempt as failed. Returns true if the client will retry after the pause.
  /// Otherwise closes the request and returns false.
  bool give_up_attempt(std::uint32_t place, Time now);

  /// Closes the request and frees its slot.
  void close(std::uint32_t place);

  /// When the next attempt times out, and when the next retry is due; `never` if there is none. The
  /// timeout of an attempt that has already ended stays queued, and is popped with Due::counts set
  /// to false.
  Time next_timeout() const { return timeouts_.empty() ? simulation::never : timeouts_.front().at; }
  Time next_retry() const {
    return retries_due_.empty() ? simulation::never : retries_due_.front().at;
  }

  /// A popped timeout or retry: the request's slot, and whether it still applies.
  struct Due {
    std::uint32_t place = 0;
    bool counts = false;
  };
  Due pop_timeout() { return pop(timeouts_); }
  Due pop_retry() { return pop(retries_due_); }

  /// Applies to attempts from now on. Throws as validate() does.
  void set_retries(const Retries& retries) { retries_ = validate(retries); }
  const Retries& retries() const { return retries_; }

  /// The number of requests that are in flight or waiting to retry.
  std::size_t open() const { return requests_.size() - free_.size(); }

 private:
  struct Alarm {
    Time at;
    std::uint32_t place, attempt;
  };

  Due pop(Line<Alarm>& alarms);
  Request& open_request(std::uint32_t place);

  Retries retries_;
  std::vector<Request> requests_;
  std::vector<bool> is_open_;  // by slot
  std::vector<std::uint32_t> free_;
  Line<Alarm> timeouts_, retries_due_;
};

}  // namespace distributed::queueing
