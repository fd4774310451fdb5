#include "stage/session/replaced_runs.hpp"

#include <utility>

namespace microsims {

void ReplacedRuns::push(std::unique_ptr<Replacement> replacement) {
  if (replacement->continues_gesture && latest_ &&
      latest_->after.applied == replacement->before.moves.size()) {
    const auto first = pop();
    replacement->before = std::move(first->before);
    replacement->left_at = first->left_at;
    replacement->continues_gesture = first->continues_gesture;
  }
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

}  // namespace microsims
