#pragma once
// Work that can take longer than a page may freeze, such as opening a link, replaying a run or jumping
// within one. Each is a Job that is done in small steps.
//
// A job is normally finished before the call that starts it returns, which scripts and tests rely on.
// For a reader's command, a page lets it wait instead, and takes the steps between its other tasks:
//
//   work.set_may_wait(true);
//   session.seek(40);          // only starts the jump
//   work.set_may_wait(false);
//   while (work.step()) {}     // or work.stop()
//
// A job depends on the run as it was, so whatever else changes the run stops the job.

#include <memory>
#include <utility>
#include <vector>

namespace microsims {

class Job {
 public:
  virtual ~Job() = default;

  /// Does a piece of the job, such as one move or a second of a run. Returns whether more is left.
  virtual bool step() = 0;
  /// From 0 to 1.
  virtual double progress() const = 0;
  /// Called in place of the remaining steps.
  virtual void stop() {}
  /// Whether it may take minutes, so that not even a script waits for it.
  virtual bool is_open_ended() const { return false; }
};

class Work {
 public:
  /// Starts a job in place of any other. A job that another's step starts is done before the next such step.
  void start(std::unique_ptr<Job> job);

  /// Returns the earlier setting.
  bool set_may_wait(bool may_wait) { return std::exchange(may_wait_, may_wait); }
  /// Whether start() would leave its job unfinished.
  bool defers() const { return may_wait_ || is_stepping_; }

  bool is_pending() const { return !jobs_.empty(); }
  bool is_open_ended() const { return is_pending() && jobs_.front()->is_open_ended(); }
  double progress() const { return is_pending() ? jobs_.front()->progress() : 1; }

  /// Takes one step, if any is left. Returns is_pending().
  bool step();
  void finish();
  /// Does nothing during a step, because a job's own commands don't stop it.
  void stop();

 private:
  std::vector<std::unique_ptr<Job>> jobs_;  // each waits for those after it
  bool may_wait_ = false;
  bool is_stepping_ = false;
};

}  // namespace microsims
