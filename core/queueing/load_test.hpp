#pragma once
// A load test of a leader and its replicas. It warms up for one second and then measures for a
// minute.
//
//   LoadTest test(options, Generator{42});
//   test.start();
//   test.advance(milliseconds(250));
//   test.change(options);                  // a new load restarts the measurement
//   test.advance(test.left());
//   test.tally(), test.figures(1), test.seconds();
//
//   start                    1 s                                               61 s
//   |--- warm-up ------------|--- measured -- -- -- -- -- -- -- -- -- -- -- --|  the load ends
//
// If a manageable load follows an overload, the warm-up is extended (to 10 s at most) until the
// backlog has drained, so that the backlog does not distort the results.
//
// Results do not depend on the step size passed to advance(). The object is cheap to copy if the
// queues are bounded.

#include <cstdint>
#include <vector>

#include "read_replicas.hpp"

namespace distributed::queueing {

class LoadTest {
 public:
  static constexpr Time settling = simulation::seconds(1), measuring = simulation::seconds(60);

  /// Throws the same exceptions as the ReadReplicas constructor.
  LoadTest(const ReadReplicasOptions& options, Generator rng);

  const ReadReplicas& database() const { return database_; }

  /// Starts the load, which ends when a minute has been measured.
  void start();
  bool under_load() const { return under_load_; }
  /// The time until the load ends.
  Time left() const { return under_load_ ? settled_at_ + measuring - elapsed_ : 0; }

  /// Advances by `by`, but no further than the next whole second of elapsed(), where trouble() may
  /// change and the load may end. Returns the time that actually passed, which is 0 unless
  /// under_load().
  Time advance(Time by);

  /// change() switches to new options, and burst() makes `requests` requests arrive at once. Both
  /// restart the warm-up and the measurement.
  void change(const ReadReplicasOptions& options);
  void burst(std::uint32_t requests);

  /// The time since the last start(), change() or burst(), and how much of that time came after the
  /// warm-up.
  Time elapsed() const { return elapsed_; }
  Time measured() const { return elapsed_ > settled_at_ ? elapsed_ - settled_at_ : 0; }
  /// Whether the backlog from the previous load is still draining.
  bool drains() const { return drains_; }

  /// Client results for the part of the minute measured so far. During warm-up, the results for the
  /// current second only.
  Tally tally() const;

  /// One node's results over the same period as tally(): the fractions of its time spent on reads
  /// and on writes, and how many of each it completed. Applying a log entry counts as a write.
  struct Figures {
    double reading = 0, writing = 0;
    std::uint64_t reads = 0, writes = 0;
    double busy() const { return reading + writing; }
  };
  Figures figures(std::uint32_t node) const;

  /// A node's jobs at the last sample, which is taken four times a second. `log` counts the waiting
  /// log entries, and `requests` counts the waiting client requests plus any job in service.
  struct Waiting {
    std::uint32_t requests = 0, log = 0;
    std::uint32_t all() const { return requests + log; }
  };
  const Waiting& waiting(std::uint32_t node) const { return waiting_.at(node); }

  /// The number of attempts and of answered requests in each of the last 120 seconds, oldest first.
  struct Second {
    float attempts, answers;
  };
  const std::vector<Second>& seconds() const { return seconds_; }

  /// What went wrong in the last second. `refusing`: a queue was full. `storm`: most responses came
  /// after the client had timed out.
  enum class Trouble : std::uint8_t { none, refusing, storm };
  Trouble trouble() const { return trouble_; }

 private:
  struct Count {
    Time at, reading, writing;
    std::uint64_t reads, writes;
  };

  Count count(std::uint32_t node) const;
  void count_all();
  void look();
  void begin_anew();
  void end_second();
  bool old_lines_stand() const;

  ReadReplicasOptions options_;
  ReadReplicas database_;
  bool under_load_ = false, drains_ = false;
  Time elapsed_ = 0, settled_at_ = settling;  // settled_at_: when measurement starts
  Trouble trouble_ = Trouble::none;
  Tally minute_;  // the complete seconds measured so far
  std::vector<Count> counts_;
  std::vector<Waiting> waiting_;
  std::vector<Second> seconds_;
};

/// Simulates a separate database for `settling` microseconds of warm-up, and returns the client
/// results for the following `measured` microseconds. Negative times count as 0.
Tally try_out(const ReadReplicasOptions& options, Generator rng, Time settling, Time measured);

}  // namespace distributed::queueing
