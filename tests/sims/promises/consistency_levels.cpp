#include "consistency_levels/model/model.hpp"
#include "consistency_levels/narrator/summary.hpp"
#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// The checkers confirm each level's guarantees, and each model implies the weaker ones. The verdict
// doesn't depend on the selected client, and it reports the same latency as the metrics.
std::string broken(const ConsistencyLevels& sim) {
  const CheckedHistory& live = sim.live();
  for (const auto& [stronger, weaker] : {std::pair{"linearizable", "sequential"},
                                         {"sequential", "causal"},
                                         {"causal", "pram"},
                                         {"pram", "read-your-writes"},
                                         {"pram", "monotonic-reads"},
                                         {"pram", "monotonic-writes"},
                                         {"causal", "writes-follow-reads"},
                                         {"linearizable", "eventual"}}) {
    if (live.is(find_rung(stronger)) && !live.is(find_rung(weaker)))
      return "a level does not imply the next";
  }
  bool one_register = true;
  for (const auto& call : sim.store().calls()) one_register &= call.key == 0;
  for (std::size_t level = 0; level < rung_count; ++level) {
    const bool promised = one_register && sim.promises(level);
    if (promised && !live.is(level)) return "a level does not keep its promise";
  }
  const std::string violation = play::narrated(sim).status_line().news;
  for (const auto& call : sim.store().calls()) {
    if (sim.level().id == std::string_view{"strong"} && sim.missed_by(call)) {
      return "a strong read is stale";
    }
  }
  if (says(violation, consistency_levels_texts::missed) && sim.promises(rung("read-your-writes"))) {
    return "an own post is missed in a session";
  }
  if (says(violation, consistency_levels_texts::missed_other) && live.is(rung("linearizable"))) {
    return "no post was missed";
  }
  const News news = levels_sim::news_in(sim);
  const auto other = sim.copy();
  (void)other->controls().set("client", sim.client() == 0 ? "b" : "a");
  if (levels_sim::news_in(static_cast<const ConsistencyLevels&>(*other)).head != news.head) {
    return "whoever is chosen changes what happened";
  }
  const auto& calls = sim.store().calls();
  const bool read_last = !calls.empty() && calls.back().answered() &&
                         calls.back().kind == distributed::history::Operation::read;
  if (read_last && says(news.words, consistency_levels_texts::read_it) &&
      news.words.find(value_text(find_metric(sim.metrics(), "latency"))) == news.words.npos) {
    return "one read took two times";
  }
  return {};
}

const Promises<ConsistencyLevels> consistency_levels_promises{broken};

}  // namespace
}  // namespace play
