#include "stage/session/work.hpp"

#include <utility>

namespace microsims {

void Work::start(std::unique_ptr<Job> job) {
  stop();
  jobs_.push_back(std::move(job));
  if (!defers() && !is_open_ended()) finish();
}

bool Work::step() {
  if (!is_pending()) return false;
  // The step may add jobs after this one.
  const auto index = std::ssize(jobs_) - 1;
  is_stepping_ = true;
  const bool has_more = jobs_.back()->step();
  is_stepping_ = false;
  if (!has_more) jobs_.erase(jobs_.begin() + index);
  return is_pending();
}

void Work::finish() {
  while (step()) {
  }
}

void Work::stop() {
  if (is_stepping_) return;
  for (auto stopped = std::exchange(jobs_, {}); !stopped.empty(); stopped.pop_back())
    stopped.back()->stop();
}

}  // namespace microsims
