#include "quorum_calculator/model/outcome.hpp"

#include <algorithm>

#include "quorum_calculator/model/store.hpp"

namespace microsims::quorum_sim {
namespace {

Progress progress_of(const std::optional<Request>& request) {
  if (!request) return Progress::none;
  if (!request->over) return Progress::waiting;
  return request->succeeded ? Progress::succeeded : Progress::failed;
}

Replica replica_of(int node, const Store& store, const Journal& journal) {
  const auto& write = store.last_write();
  const auto& read = store.last_read();
  Replica replica{
      .version = store.version(node),
      .is_up = store.up(node),
      .is_awaiting_write = store.held_for(node) != 0,
      .has_received_write = write && contains(write->received, node),
      .has_acknowledged = write && contains(write->answered, node),
      .is_asked = contains(journal.picked, node) || (read && contains(read->asked, node)),
      .answered_version = store.answered_version(node),
      .has_answered = read && contains(read->answered, node)};
  // A write has a quorum only once it has succeeded. A read counts on a replica until it gives up on it.
  const bool is_in_write_quorum = replica.has_acknowledged && write->succeeded;
  const bool is_in_read_quorum = read && read->over ? replica.has_answered : replica.is_asked;
  replica.is_in_overlap = is_in_write_quorum && is_in_read_quorum;
  return replica;
}

}  // namespace

Outcome outcome_of(const distributed::Quorum& quorum, const Store& store, const Journal& journal) {
  Outcome outcome;
  outcome.quorum = quorum;
  outcome.journal = journal;
  outcome.last_write = store.last_write();
  outcome.last_read = store.last_read();
  outcome.is_read_planned = store.read_follows();
  outcome.latest_version = store.latest();
  outcome.acknowledged_w = store.waited_for();

  outcome.write = progress_of(store.last_write());
  outcome.read = progress_of(store.last_read());
  outcome.is_busy = outcome.write == Progress::waiting || outcome.read == Progress::waiting ||
                    outcome.is_read_planned;
  for (int node = 0; node < quorum.n; ++node) {
    outcome.replicas.push_back(replica_of(node, store, journal));
    outcome.delayed_writes += outcome.replicas.back().is_awaiting_write;
  }
  outcome.up = static_cast<int>(store.live().size());
  if (journal.is_read_rejected && outcome.up < quorum.r) outcome.read = Progress::rejected;
  outcome.down = quorum.n - outcome.up;
  outcome.lagging = static_cast<int>(store.missed().size());
  outcome.overlap = outcome.replicas_where([](const Replica& each) { return each.is_in_overlap; });

  const int written = store.waited_for() > 0 ? store.waited_for() : quorum.w;
  outcome.must_overlap = distributed::Quorum{quorum.n, written, quorum.r}.consistent();
  outcome.awaits_next_write = outcome.must_overlap != quorum.consistent();
  outcome.can_read_stale =
      !quorum.consistent() && (outcome.up >= quorum.w + quorum.r || outcome.lagging >= quorum.r);
  if (outcome.last_read) outcome.verdict = outcome.last_read->verdict;
  if (outcome.read == Progress::succeeded && !journal.sales.empty())
    outcome.sale = journal.sales.back();
  outcome.write_quorum_met = quorum.w;
  if (const auto& write = store.last_write(); write && outcome.sale)
    outcome.write_quorum_met = std::min(quorum.w, static_cast<int>(write->answered.size()));
  return outcome;
}

}  // namespace microsims::quorum_sim
