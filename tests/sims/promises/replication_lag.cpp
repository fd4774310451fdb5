#include <cmath>

#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/narrator/summary.hpp"
#include "replication_lag/texts.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace play {
namespace {

// A node never applies more than it has received, and no read is newer than the latest write. The
// status lines and the description are true, and each pause leads to the outcome that it promises.
std::string broken(const ReplicationLag& sim) {
  namespace key = replication_lag_texts;
  const auto& set = sim.set();
  const auto& cluster = set.cluster();
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    if (cluster.applied(node) > cluster.log(node).size()) return "a node applied what it lacks";
    if (cluster.lag_time(node) < 0) return "a node is ahead of its leader";
  }
  for (const auto& read : cluster.reads()) {
    if (read.version > cluster.writes().size()) return "a read saw what nobody wrote";
  }
  const News news = replication_lag_sim::latest_news(sim);
  const auto* own = set.last_own();
  if (news.tone == Tone::good && own) {
    const bool of_read = !cluster.reads().empty() && own->sent_at <= cluster.reads().back().sent_at;
    if (of_read && own->sent_at < cluster.reads().back().sent_at &&
        cluster.reads().back().version < own->number) {
      return "an old answer is called good";
    }
    if (!of_read && (own->lost || own->acknowledged_at > cluster.now())) {
      return "a write is called good that is not";
    }
  }
  using OnPhone = ReplicationLag::OnPhone;
  const std::string violation = play::narrated(sim).status_line().news;
  const OnPhone phone = sim.page().status;
  const auto replica_shows_it = [&] {
    return cluster.visible_at(cluster.reads().back().node, own->number) <= set.now();
  };
  if (says(violation, key::is_gone) && (phone != OnPhone::gone || replica_shows_it())) {
    return "the comment is not gone";
  }
  if (says(violation, key::has_it_now) && (phone != OnPhone::gone || !replica_shows_it())) {
    return "the replica is not ahead of the phone";
  }
  if (says(violation, key::is_back) && phone != OnPhone::back) return "the comment is not back";
  if (says(violation, key::lost_though_saved) && !(own->lost && own->confirmed)) {
    return "no saved comment is lost";
  }
  if (says(violation, key::outlived) && (own->lost || set.failovers() == 0)) {
    return "the comment has outlived no leader";
  }
  if (says(violation, key::none_lost) && !set.lost().empty()) return "a saved comment is lost";
  const std::string losses = replication_lag_sim::losses(sim);
  const bool both = says(losses, key::lost_and_diverged);
  if ((both || says(losses, key::confirmed_but_lost)) && set.lost().empty())
    return "nothing was lost";
  if ((both || says(losses, key::diverged)) && set.diverged().empty()) return "nothing diverged";
  const Metric waited = find_metric(sim.metrics(), "writeLatency");
  if (waited.value && waited.expected && std::abs(*waited.value - *waited.expected) > 1e-6) {
    return phrase({"a write waited ", *waited.value, " ms, predicted ", *waited.expected});
  }
  const double shown = sim.record().displayed_time(in_milliseconds(sim.now()));
  if (std::abs(shown - sim.ms(set.now())) > 3) {
    return phrase({"the clock shows ", shown, " ms, not ", sim.ms(set.now())});
  }
  if (sim.moment().empty()) return {};
  const bool reads = sim.moment().starts_with("written-not-copied");
  const auto copy = sim.copy();
  (void)copy->controls().press(reads ? "read" : "crash-leader");
  copy->advance(0.6);
  const auto& next = static_cast<const ReplicationLag&>(*copy).set();
  if (sim.moment() == "some-have-it") {
    const bool lost = next.cluster().writes()[set.last_own()->number - 1].lost;
    return lost ? "a crash loses what another node has" : "";
  }
  const bool kept =
      reads ? !next.outcome(next.cluster().reads().back()).stale : next.lost().empty();
  return kept ? phrase({"nothing comes of ", sim.moment()}) : "";
}

const Promises<ReplicationLag> replication_lag_promises{broken};

}  // namespace
}  // namespace play
