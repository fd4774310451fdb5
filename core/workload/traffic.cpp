#include "traffic.hpp"

#include <algorithm>
#include <utility>

#include "plan.hpp"

namespace distributed::workload {

void TrafficProfile::learn(const Run& run) {
  constexpr Time longest_gap = 1500 * millisecond;
  std::vector<Time> last_beat(run.settings.nodes, -longest_gap);
  for (const Message& message : run.messages) {
    if (!run.is_node(message.from) || !run.is_node(message.to) || message.lost()) continue;
    const std::string_view type = message.body.type();
    auto found = types_.find(type);
    if (found == types_.end()) found = types_.emplace(type, Counts{}).first;
    Counts& counts = found->second;
    // A heartbeat and its acknowledgment are equally frequent, but only one is sent unprompted.
    const bool is_unprompted = message.cause == 0;
    counts.weight += is_unprompted ? 2 : 1;
    if (!is_unprompted || type != heartbeat_) continue;
    const Time gap = message.sent_at - std::exchange(last_beat[message.from], message.sent_at);
    if (gap == 0 || gap >= longest_gap) continue;
    ++counts.gaps;
    counts.total_gap += gap;
  }
  const auto busiest = std::max_element(
      types_.begin(), types_.end(),
      [](const auto& a, const auto& b) { return a.second.weight < b.second.weight; });
  if (busiest == types_.end()) return;
  heartbeat_ = busiest->first;
  const Counts& counts = busiest->second;
  const Time period = counts.gaps > 0 ? counts.total_gap / static_cast<Time>(counts.gaps) : 0;
  silence_ = std::max(300 * millisecond, period * 3 / 2);
}

Onsets::Kind Onsets::see(const Message& message) {
  if (message.from >= nodes_ || message.to >= nodes_) return none;
  const std::string_view type = message.body.type();
  auto found = last_sent_.find(type);
  if (found == last_sent_.end()) {
    found = last_sent_.emplace(type, std::vector<Time>(nodes_, -profile_.silence())).first;
  }
  const Time previous = std::exchange(found->second[message.from], message.sent_at);
  const bool is_new = message.sent_at >= previous + profile_.silence();
  if (type == profile_.heartbeat()) return is_new ? takeover : heartbeat;
  return is_new ? other : none;
}

}  // namespace distributed::workload
