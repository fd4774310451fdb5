#pragma once
// One server: jobs wait and are served one at a time.
//
//   Server server;
//   server.add({.request = 7, .work = 250}, now);     // 250 microseconds at speed 1
//   server.done_at();                                 // when the job in service is done
//   const Job job = server.finish();                  // call at done_at(); starts the next job
//
// Client requests wait in one queue. A replica must also apply the leader's log, in order, and log
// entries wait in a second queue. The Applying option decides which queue is served next:
//
//   in line          the job that arrived first goes next, so a read waits for all earlier writes.
//   as one client    the log takes turns with the waiting clients, as if the log and each client
//                    had one thread. The more clients wait, the more slowly the log is applied.
//
// The caller supplies the time as `now`, which must never decrease.

#include <array>
#include <cstddef>
#include <cstdint>

#include "../simulation/time.hpp"
#include "line.hpp"

namespace distributed::queueing {

using simulation::Time;

enum class Applying : std::uint8_t { in_line, as_one_client };

struct Job {
  enum Kind : std::uint8_t { read, write, apply };
  Kind kind = read;
  std::uint32_t request = 0;  ///< for a read or write, the request's slot in Requests
  std::uint32_t attempt = 0;  ///< the attempt's id (Request::attempt)
  std::uint32_t key = 0;      ///< for a read or write, the key that it accesses
  double work = 0;            ///< service time at speed 1, in microseconds
  Time entered = 0;           ///< when it joined the queue
};

class Server {
 public:
  explicit Server(Applying applying = Applying::in_line) : applying_(applying) {}

  /// Enqueues the job and sets its `entered` to `now`. Throws std::out_of_range unless its work is
  /// at least 0.
  void add(Job job, Time now);

  /// When the job in service will finish; `never` if no job is in service.
  Time done_at() const { return done_at_; }
  bool serving() const { return done_at_ != simulation::never; }

  /// The job in service, if serving().
  const Job& current() const { return current_; }

  /// Removes and returns the job in service, and starts the next job. Call it at done_at().
  /// Throws std::invalid_argument unless serving().
  Job finish();

  /// Sets the speed for jobs that start from now on. At speed 0, no job starts. Throws
  /// std::out_of_range unless `speed` is at least 0 and finite.
  void set_speed(double speed, Time now);
  double speed() const { return speed_; }

  void set_applying(Applying applying) { applying_ = applying; }

  /// The waiting client requests and the waiting log entries. Neither includes the job in service.
  const Line<Job>& requests() const { return requests_; }
  const Line<Job>& log() const { return log_; }

  /// The number of client requests that are waiting or in service.
  std::size_t connections() const {
    return requests_.size() + (serving() && current_.kind != Job::apply ? 1 : 0);
  }

  /// The number of jobs that are waiting or in service, including log entries.
  std::size_t length() const { return requests_.size() + log_.size() + (serving() ? 1 : 0); }

  /// Microseconds spent serving up to `now`, in total or on one kind of job.
  Time busy_time(Time now) const {
    return busy_time(Job::read, now) + busy_time(Job::write, now) + busy_time(Job::apply, now);
  }
  Time busy_time(Job::Kind kind, Time now) const {
    return busy_[kind] + (serving() && current_.kind == kind ? now - began_ : 0);
  }

  /// How many jobs of a kind are done.
  std::uint64_t done(Job::Kind kind) const { return done_[kind]; }

 private:
  void begin(Time now);
  bool log_is_next() const;

  Line<Job> requests_, log_;
  Job current_;
  Applying applying_;
  double speed_ = 1;
  std::size_t requests_since_log_ = 0;
  Time began_ = 0, done_at_ = simulation::never;
  std::array<Time, 3> busy_{};  // by kind
  std::array<std::uint64_t, 3> done_{};
};

}  // namespace distributed::queueing
