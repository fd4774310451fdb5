// The status line of the Simulation view.

#include "read_replica_load/model.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using distributed::queueing::Readers;

namespace texts = read_replica_load_texts;

std::string ReadReplicaLoad::status() const {
  const bool flows = test_.under_load();
  const double rate = options_.traffic.mean_rate, writes = rate * (1 - options_.read_share);
  if (test_.drains()) return texts::old_line_drains;
  if (troubled_by(Trouble::storm)) return flows ? texts::storm : texts::storm_at_end;
  const bool is_refusing = troubled_by(Trouble::refusing);
  if (is_refusing && writes >= service_rate) {
    const std::string words = fill(texts::writes_fill, {{"writes", number_text(writes, 0)}});
    return is_lagging() ? joined(words, texts::throttled) : words;
  }
  if (is_refusing && flows && is_lagging()) return texts::throttled;
  if (options_.replicas == 0) return texts::alone;
  if (options_.readers == Readers::leader) return texts::only_leader_reads;
  if (is_refusing) return flows ? texts::refused : texts::refused_at_end;
  if (nothing_measured() && !flows) return fill(texts::begin, {{"rate", rate}});
  if (is_warming_up()) return texts::every_write;
  return rate > peak_rate(nodes() - 1) ? fill(texts::too_many, {{"rate", rate}}) : texts::keeps_up;
}

StatusLine ReadReplicaLoad::status_line() const {
  return {.news = status(), .control = test_.under_load() ? "rate" : "measure"};
}

}  // namespace microsims
