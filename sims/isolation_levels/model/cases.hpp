#pragma once
// The sim's scenarios and levels: which of core's scenarios each one runs, and the words for it.

#include <array>

#include "internal/transactions/scenarios.hpp"
#include "isolation_levels/texts.hpp"
#include "stage/model/control.hpp"

namespace microsims::isolation_levels_sim {

namespace texts = isolation_levels_texts;
namespace tx = distributed::transactions;

/// Each scenario is named after the anomaly that it can show.
enum class Anomaly { lost_update, read_skew, write_skew, phantom };
inline constexpr Named anomalies[] = {{"lost-update", texts::lost_update},
                                      {"read-skew", texts::read_skew},
                                      {"write-skew", texts::write_skew},
                                      {"phantom", texts::phantom}};
inline constexpr Named levels[] = {{"read-committed", texts::read_committed},
                                   {"repeatable-read", texts::repeatable_read},
                                   {"serializable", texts::serializable}};

struct Case {
  tx::Scenario (*scenario)();
  std::array<Text, 2> roles;
  Text introduction;
  Text rule;
  Text outcome;      // names the number that the rule is about
  Text damage;       // the broken rule, short enough for a stamp
  Text explanation;  // the same, as full sentences
};

const Case& case_of(Anomaly anomaly);

/// How many of a scenario's possible schedules aren't serializable, with no retries.
struct ScheduleCounts {
  int anomalous = 0, schedules = 0;
};
ScheduleCounts count_schedules(const tx::Scenario& scenario, tx::Level level);

}  // namespace microsims::isolation_levels_sim
