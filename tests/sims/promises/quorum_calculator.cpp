#include "keys.hpp"
#include "promises.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"

using namespace microsims;
using quorum_sim::QuorumCalculator;

namespace play {
namespace {

// A read that must overlap the last write is never stale, and the status line matches the replicas.
std::string broken(const QuorumCalculator& sim) {
  const auto& store = sim.store();
  const int n = sim.quorum().n;
  const auto& read = store.last_read();
  if (read && read->stale() && read->waited_for + read->needed > n) {
    return "a read is stale though it must meet the write";
  }
  if (read && read->stale() && sim.outcome().must_overlap)
    return "a stale read stands beside a guarantee";
  int with_latest = 0;
  for (int replica = 0; replica < n; ++replica) {
    if (store.version(replica) > store.latest()) return "a replica has what nobody wrote";
    const quorum_sim::Replica& drawn = sim.outcome().replicas[replica];
    if (drawn.version != store.version(replica) || drawn.is_up != store.up(replica))
      return "the outcome is out of date";
    with_latest += store.version(replica) == store.latest();
  }
  const auto& write = store.last_write();
  if (write && write->succeeded && with_latest < write->needed)
    return "an acknowledged copy is gone";
  if (write && static_cast<int>(write->answered.size()) > write->needed)
    return "too many are orange";
  if (sim.outcome().delayed_writes > 0 && with_latest == n)
    return "a write is in flight to a replica that has it";
  const StatusLine status = play::narrated(sim).status_line();
  namespace key = quorum_calculator_texts;
  if (says(status.news, key::stale) && !(read && read->stale())) return "the read is not stale";
  if (says(status.news, key::written_all) && !store.missed().empty())
    return "a node lacks the price";
  if (says(status.news, key::written_some) && sim.outcome().delayed_writes == 0)
    return "no write is delayed";
  if (says(status.news, key::opening) && store.latest() > 1) return "the price has changed";
  return {};
}

const Promises<QuorumCalculator> quorum_calculator_promises{broken};

}  // namespace
}  // namespace play
