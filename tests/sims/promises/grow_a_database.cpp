#include "grow_a_database/model/model.hpp"
#include "grow_a_database/narrator/summary.hpp"
#include "grow_a_database/texts.hpp"
#include "keys.hpp"
#include "promises.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace play {
namespace {

// The headline names a missed target, and is positive only if every target is met.
std::string broken(const GrowADatabase& sim) {
  namespace key = grow_a_database_texts;
  const auto& gauges = sim.present().gauges;
  const auto& goals = sim.goals();
  const News news = growth_sim::headline(sim);
  for (const auto& [head, missed] :
       {std::pair{key::too_slow, gauges.p99_ms > goals.p99_ms},
        {key::not_answered, gauges.answered_share < goals.answered_share},
        {key::too_old, gauges.stale_share > goals.stale_share},
        {key::too_risky, gauges.at_risk_seconds > goals.at_risk_seconds},
        {key::too_dear, sim.budget() > 0 && gauges.cost_per_hour > sim.budget()}}) {
    if (missed ? news.tone == Tone::good : says(news.head, head))
      return phrase({"misjudged: ", head});
  }
  const std::string said = play::narrated(sim).status_line().news;
  const auto queue = sim.queue();
  for (const Text served : {key::all_served, key::all_kept, key::the_end}) {
    if (says(said, served) && (gauges.p99_ms > goals.p99_ms || queue.refused > 0))
      return "requests are slow or failing";
  }
  if (says(said, key::not_answered) && queue.refused == 0) return "no request is failing";
  return {};
}

const Promises<GrowADatabase> grow_a_database_promises{broken};

}  // namespace
}  // namespace play
