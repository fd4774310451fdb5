#include "lag/apply_queue.hpp"

#include <algorithm>
#include <string>

#include "internal/arguments.hpp"

namespace distributed {

std::uint64_t ApplyQueue::commit(double work) {
  require_nonnegative("apply queue: the work", work);
  waiting_.push_back({now_, work});
  return committed();
}

std::vector<ApplyQueue::Applied> ApplyQueue::advance(double seconds) {
  require_nonnegative("apply queue: the step", seconds);
  const double end = now_ + seconds;
  require_nonnegative("apply queue: the time", end);
  std::vector<Applied> visible;
  double worked_until = now_;
  while (!waiting_.empty() && speed_ > 0) {
    Waiting& next = waiting_.front();
    const double done_at = worked_until + next.work / speed_;
    if (done_at > end) {
      next.work = std::max(0.0, next.work - (end - worked_until) * speed_);
      break;
    }
    visible.push_back({++applied_, next.committed_at, done_at});
    worked_until = done_at;
    waiting_.pop_front();
  }
  now_ = end;
  return visible;
}

void ApplyQueue::set_speed(double speed) {
  require_nonnegative("apply queue: the speed", speed);
  speed_ = speed;
}

}  // namespace distributed
