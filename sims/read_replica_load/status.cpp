// The diagnosis, the status line, and when playback speeds up.

#include "read_replica_load/model.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using distributed::queueing::Readers;

namespace texts = read_replica_load_texts;

Text ReadReplicaLoad::diagnosis() const {
  if (troubled_by(Trouble::storm)) return texts::stamp_storm;
  if (nothing_measured() || test_.drains()) return {};
  if (test_.trouble() != Trouble::none) {
    if (is_saturated(0)) return texts::stamp_leader;
    if (is_lagging()) return texts::stamp_throttled;
    int full = 0;
    for (std::uint32_t node = 1; node <= options_.replicas; ++node) full += is_saturated(node);
    if (full > 0) return full > 1 ? texts::stamp_replicas : texts::stamp_one_replica;
  }
  return test_.tally().stale_share() > 0.5 ? texts::stamp_stale : Text{};
}

// Shortens the wait to see whether a change ends an overload.
double ReadReplicaLoad::time_scale() const {
  if (test_.drains()) return 3;
  return test_.trouble() == Trouble::storm && test_.elapsed() < first_measurement ? 2 : 1;
}

std::string ReadReplicaLoad::status() const {
  const bool is_running = test_.under_load();
  const double rate = options_.traffic.mean_rate, writes = rate * (1 - options_.read_share);
  if (test_.drains()) return texts::old_line_drains;
  if (troubled_by(Trouble::storm)) {
    if (!is_running) return texts::storm_at_end;
    return is_lagging() ? joined(texts::storm, texts::throttled) : texts::storm;
  }
  const bool is_refusing = troubled_by(Trouble::refusing);
  if (is_refusing && writes >= service_rate) {
    const std::string words = fill(texts::writes_fill, {{"writes", number_text(writes, 0)}});
    return is_lagging() ? joined(words, texts::throttled) : words;
  }
  if (is_refusing && is_running && is_lagging()) return texts::throttled;
  return joined(load_result(), layout_remark());
}

Text ReadReplicaLoad::layout_remark() const {
  if (options_.replicas == 0) return texts::alone;
  if (options_.readers == Readers::leader) return texts::only_leader_reads;
  if (options_.replicas == 1 && options_.readers == Readers::replicas) return texts::scaling_first;
  return {};
}

std::string ReadReplicaLoad::load_result() const {
  const bool is_running = test_.under_load();
  const double rate = options_.traffic.mean_rate;
  if (troubled_by(Trouble::refusing)) return is_running ? texts::refused : texts::refused_at_end;
  if (nothing_measured() && !is_running)
    return retries_
               ? texts::begin_with_retries
               : fill(texts::begin, {{"rate", rate}, {"capacity", number_text(capacity(), 0)}});
  // It's too early to judge the result.
  if (is_running && test_.measured() < distributed::simulation::seconds(2))
    return had_burst_ ? texts::spike_sent : texts::every_write;
  if (rate > capacity()) return fill(texts::too_many, {{"rate", rate}});
  if (recent_.second && recent_.second->errors > 0) return texts::some_failed;
  for (std::uint32_t node = 0; node <= options_.replicas; ++node) {
    if (is_saturated(node)) return texts::queue_is_long;
  }
  if (had_burst_) return retries_ ? texts::spike_recovered : texts::recovered_without_retries;
  if (!is_running) return texts::kept_up;
  return joined(texts::keeps_up,
                fill(texts::expected_capacity, {{"capacity", number_text(capacity(), 0)}}));
}

StatusLine ReadReplicaLoad::status_line() const {
  // With a single id, playback never slows the load down for a passing status.
  return {.news = status(), .control = test_.under_load() ? "rate" : "measure", .id = "load"};
}

}  // namespace microsims
