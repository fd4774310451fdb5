// Once the cluster has recovered, a client whose write failed sends it again, to the current leader.

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

// A write that got no reply may have been applied anyway, and a retry would then count it twice. So
// the clients retry only if the balance shows that it wasn't.
std::optional<int> SplitBrainScenario::next_to_retry() const {
  if (journal_.is_live) return {};
  if (!settings_.retries_writes() || !is_over() || stored_balance() != correct_balance()) return {};
  for (const ClientWrite& write : writes()) {
    if (is_failure(write.fate) && episode_.retries[write.client] == 0) return write.client;
  }
  return {};
}

// The clients take turns, since each computes its new balance from the leader's.
void SplitBrainScenario::retry_if_idle() {
  const auto client = next_to_retry();
  if (!client || !is_idle()) return;
  episode_.retries[static_cast<std::size_t>(*client)] =
      protocol_.write(protocol_.leaders().front(), stored_balance() + change_by(*client));
}

std::optional<int> SplitBrainScenario::retrier_of(std::size_t write) const {
  const auto& retries = episode_.retries;
  const auto found = std::find(retries.begin(), retries.end(), write);
  if (write == 0 || found == retries.end()) return {};
  return static_cast<int>(found - retries.begin());
}

int SplitBrainScenario::client_of(std::size_t write, NodeId node) const {
  if (write > 0 && write <= episode_.senders.size()) return episode_.senders[write - 1];
  return retrier_of(write).value_or(node == 0 ? 0 : 1);
}

}  // namespace microsims::split_brain
