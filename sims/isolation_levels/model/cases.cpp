#include "isolation_levels/model/cases.hpp"

#include "internal/transactions/schedule.hpp"
#include "internal/transactions/serializability.hpp"

namespace microsims::isolation_levels_sim {
namespace {

constexpr Case cases[] = {{.scenario = tx::lost_update,
                           .roles = {texts::role_deposit_50, texts::role_deposit_20},
                           .introduction = texts::intro_deposits,
                           .rule = texts::rule_deposits,
                           .outcome = texts::outcome_deposits,
                           .damage = texts::lost_update,
                           .explanation = texts::explain_deposits},
                          {.scenario = tx::read_skew,
                           .roles = {texts::role_report, texts::role_transfer},
                           .introduction = texts::intro_report,
                           .rule = texts::rule_report,
                           .outcome = texts::outcome_report,
                           .damage = texts::damage_report,
                           .explanation = texts::explain_report},
                          {.scenario = tx::write_skew,
                           .roles = {texts::role_ann, texts::role_ben},
                           .introduction = texts::intro_doctors,
                           .rule = texts::rule_doctors,
                           .outcome = texts::outcome_doctors,
                           .damage = texts::damage_doctors,
                           .explanation = texts::explain_doctors},
                          {.scenario = tx::phantom,
                           .roles = {texts::role_ann, texts::role_ben},
                           .introduction = texts::intro_room,
                           .rule = texts::rule_room,
                           .outcome = texts::outcome_room,
                           .damage = texts::damage_room,
                           .explanation = texts::explain_room}};

void count_endings(const tx::Schedule& schedule, ScheduleCounts& counts) {
  if (schedule.is_over()) {
    ++counts.schedules;
    if (!tx::check_serializability(schedule.database()).is_serializable()) ++counts.anomalous;
  }
  for (const int client : {0, 1}) {
    if (!schedule.can_step(client)) continue;
    tx::Schedule next = schedule;
    next.step(client);
    count_endings(next, counts);
  }
}

}  // namespace

const Case& case_of(Anomaly anomaly) {
  return cases[static_cast<std::size_t>(anomaly)];
}

ScheduleCounts count_schedules(const tx::Scenario& scenario, tx::Level level) {
  ScheduleCounts counts;
  count_endings(tx::Schedule{scenario, level}, counts);
  return counts;
}

}  // namespace microsims::isolation_levels_sim
