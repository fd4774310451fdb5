#include "isolation_levels/model/model.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// The checker finds a cycle exactly when the scenario's rule is broken, and only at a weak level.
std::string broken(const isolation_levels_sim::IsolationLevels& sim) {
  using isolation_levels_sim::Anomaly;
  using Status = distributed::transactions::Status;
  if (sim.verdict().has_value() != sim.schedule().is_over()) return "the verdict is out of date";
  if (!sim.verdict()) return "";
  const auto committed = [&](int client) {
    return sim.schedule().status(client) == Status::committed;
  };
  bool is_kept = sim.outcome() == 1;
  if (sim.scenario() == Anomaly::lost_update)
    is_kept = sim.outcome() == 100 + (committed(0) ? 50 : 0) + (committed(1) ? 20 : 0);
  if (sim.scenario() == Anomaly::read_skew) is_kept = sim.outcome() == 1000;
  if (is_kept == sim.shows_anomaly()) return "the verdict disagrees with the rule";
  using isolation_levels_sim::Anomaly, distributed::transactions::Level;
  const Level needed =
      sim.scenario() <= Anomaly::read_skew ? Level::repeatable_read : Level::serializable;
  const bool is_protected = sim.is_atomic() || sim.schedule().level() >= needed;
  return !is_kept && is_protected ? "the rule is broken despite the fix" : "";
}

const Promises<isolation_levels_sim::IsolationLevels> isolation_levels_promises{broken};

}  // namespace
}  // namespace play
