#include "quorum_calculator/narrator/situation.hpp"

namespace microsims::quorum_sim {
namespace {

Situation situation_before_writes(const Run& run) {
  if (run.outcome.down > 0) return Situation::replicas_down;
  if (run.journal.has_discarded_write && run.journal.last_event == Event::resize)
    return Situation::cluster_reset;
  return run.quorum.consistent() ? Situation::opening : Situation::quorum_rule;
}

Situation situation_after_failed_write(const Run& run, const Request& write) {
  const bool has_enough_replicas = run.outcome.up >= write.needed;
  if (has_just_written(run) && write.needed == run.quorum.w && !has_enough_replicas)
    return Situation::write_failed_from_crashes;
  if (run.journal.last_event == Event::quorum_change) return Situation::quorum_rule;
  if (has_enough_replicas && run.store.late() > 0) return Situation::write_timed_out;
  return Situation::write_failed;
}

Situation situation_after_write(const Run& run, const Request& write) {
  const Event event = run.journal.last_event;
  const int down = run.outcome.down;
  // A replica can crash with its acknowledgment already in flight, so too few may be up.
  if (has_just_written(run) && down > 0 && run.outcome.up >= write.needed)
    return Situation::write_survived_crashes;
  if (write.needed != run.quorum.w && event != Event::delivery)
    return Situation::w_changed_since_write;
  const int missed = static_cast<int>(run.store.missed().size());
  if (missed >= run.quorum.r) return Situation::write_can_be_missed;
  if (event == Event::quorum_change) return Situation::quorum_rule;
  const int rest = run.quorum.n - write.needed;
  if (rest > 0 && run.store.late() == rest && missed + down >= rest)
    return Situation::write_delayed_to_the_rest;
  return missed > 0 ? Situation::write_not_everywhere : Situation::write_everywhere;
}

bool is_at_end_of_tour(const Run& run) {
  const bool is_guaranteed = run.outcome.write == Progress::succeeded && run.quorum.consistent() &&
                             run.outcome.must_overlap;
  // With W = N, there is no stale read to show first.
  const bool has_seen_the_rest = run.journal.has_read_stale || run.quorum.w == run.quorum.n;
  return is_guaranteed && has_seen_the_rest && run.journal.last_event == Event::request &&
         run.outcome.down == 0;
}

Situation situation_after_read(const Run& run) {
  if (is_at_end_of_tour(run) && run.outcome.sale) return Situation::guaranteed_read;
  switch (run.outcome.verdict) {
    case Verdict::none:
      break;
    case Verdict::stale:
      return Situation::stale_read;
    case Verdict::unacknowledged:
      return run.store.last_write()->over ? Situation::read_of_failed_write
                                          : Situation::read_of_unfinished_write;
    case Verdict::lucky:
      return Situation::lucky_read;
    case Verdict::everywhere:
      return Situation::read_of_price_everywhere;
    case Verdict::nothing_newer:
      return Situation::read_with_nothing_newer;
    case Verdict::overlap:
      return Situation::read_through_overlap;
  }
  return Situation::read_failed;
}

// The situation that a move other than a request has caused, if it is worth more than the last request's result.
std::optional<Situation> situation_after_move(const Run& run) {
  const int node = run.journal.last_node;
  switch (run.journal.last_event) {
    case Event::crash_or_restart:
      return run.store.up(node) ? Situation::node_restarted : Situation::node_crashed;
    case Event::drop:
      return Situation::delayed_write_dropped;
    case Event::delivery:
      if (node != nobody && !run.store.up(node)) return Situation::delivered_to_crashed_node;
      break;
    case Event::quorum_change:
      if (run.outcome.down > 0) return Situation::replicas_down;
      break;
    default:
      break;
  }
  return std::nullopt;
}

}  // namespace

Situation situation_in(const Run& run) {
  if (const auto situation = situation_after_move(run)) return *situation;
  if (run.journal.rejection && run.journal.last_event == Event::request) {
    return run.journal.rejection->operation == Operation::write ? Situation::write_rejected
                                                                : Situation::read_rejected;
  }
  if (run.store.letting_arrive()) return Situation::delayed_writes_arriving;
  if (run.store.read_follows()) return Situation::write_before_stale_read;
  if (!run.journal.picked.empty()) return Situation::picking_replicas;
  if (const auto& read = run.store.last_read())
    return read->over ? situation_after_read(run) : Situation::read_in_flight;
  const auto& write = run.store.last_write();
  if (!write) return situation_before_writes(run);
  if (!write->over) return Situation::write_in_flight;
  return write->succeeded ? situation_after_write(run, *write)
                          : situation_after_failed_write(run, *write);
}

bool has_just_written(const Run& run) {
  return run.journal.last_event == Event::request && run.store.last_write() &&
         !run.store.last_read() && !run.store.busy() && !run.journal.rejection &&
         run.journal.picked.empty();
}

}  // namespace microsims::quorum_sim
