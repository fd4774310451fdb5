#include "head_start.hpp"

#include <algorithm>
#include <utility>

namespace distributed::simulation {

void HeadStart::give(NodeId favorite, std::vector<NodeId> rivals, Time after) {
  end();
  favorite_ = favorite;
  rivals_ = std::move(rivals);
  due_ = cluster_.now() + after;
}

void HeadStart::follow(const Observer& observer) {
  if (are_paused_) {
    const bool has_timed_out =
        std::any_of(observer.acts().begin(), observer.acts().end(),
                    [this](const Act& act) { return act.node == favorite_ && !act.has_heard; });
    Time last_arrival = 0;
    for (const Envelope& message : observer.sent()) {
      if (message.from == favorite_) last_arrival = std::max(last_arrival, message.arrives_at);
    }
    if (has_timed_out && last_arrival > 0) due_ = std::min(due_, last_arrival);
  }
  if (cluster_.now() < due_) return;
  if (are_paused_) return end();
  for (const NodeId rival : rivals_) injector_.pause(rival);
  are_paused_ = true;
  due_ = cluster_.now() + 25 * pace_;
}

void HeadStart::end() {
  due_ = never;
  if (!std::exchange(are_paused_, false)) return;
  for (const NodeId rival : rivals_) {
    if (cluster_.nodes()->paused(rival)) injector_.resume(rival, Backlog::messages_first);
  }
}

}  // namespace distributed::simulation
