#include "stage/session/replaced_runs.hpp"

#include <utility>

namespace microsims {

void ReplacedRuns::push(std::unique_ptr<Replacement> replacement) {
  const bool is_same_drag = latest_ && !latest_->slider.empty() &&
                            latest_->slider == replacement->slider &&
                            latest_->after.applied == replacement->before.moves.size();
  if (is_same_drag) replacement->before = std::move(pop()->before);
  replacement->earlier = std::move(latest_);
  latest_ = std::move(replacement);

  Replacement* oldest = latest_.get();
  for (int count = 1; count < max_count && oldest->earlier; ++count) oldest = oldest->earlier.get();
  oldest->earlier.reset();
}

std::unique_ptr<Replacement> ReplacedRuns::pop() {
  auto popped = std::move(latest_);
  latest_ = std::move(popped->earlier);
  return popped;
}

void ReplacedRuns::before_move(Timeline::Position position) {
  if (position.applied >= inherited_commands()) return;
  latest_->after = position;
  latest_->is_replay = false;
}

}  // namespace microsims
