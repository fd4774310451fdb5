#include "isolation_levels/experiments.hpp"

#include "internal/transactions/psql_script.hpp"

namespace microsims::isolation_levels_sim {

void answer_levels(Canvas& canvas, const Box&, const IsolationLevels&) {
  static const std::vector<ScheduleCounts> counts = [] {
    std::vector<ScheduleCounts> all;
    for (std::size_t i = 0; i < std::size(anomalies); ++i) {
      for (std::size_t level = 0; level < std::size(levels); ++level)
        all.push_back(count_schedules(case_of(static_cast<Anomaly>(i)).scenario(),
                                      static_cast<tx::Level>(level)));
    }
    return all;
  }();
  Answer& answer = canvas.answer();
  answer.lines = {texts::levels_finding, texts::levels_note};
  answer.table = {{{texts::scenario}}};
  for (const Named& level : levels) answer.table.back().push_back({level.label});
  for (std::size_t i = 0; i < counts.size(); ++i) {
    if (i % std::size(levels) == 0)
      answer.table.push_back({{anomalies[i / std::size(levels)].label}});
    const auto [anomalous, schedules] = counts[i];
    answer.table.back().push_back(
        anomalous == 0
            ? Cell{texts::prevented, Tone::good}
            : Cell{fill(texts::share, {{"count", anomalous}, {"total", schedules}}), Tone::bad});
  }
}

void answer_sql(Canvas& canvas, const Box&, const IsolationLevels& model) {
  tx::Schedule schedule = model.schedule();
  const bool needs_example = model.database().log().empty();
  if (needs_example) {
    // T2 runs inside T1, and finishes afterward if it had to wait for a lock.
    for (const int client : {0, 1, 1, 1, 0, 0, 1}) {
      if (schedule.can_step(client)) schedule.step(client);
    }
  }
  canvas.answer().lines = {needs_example ? texts::sql_example : texts::sql_finding,
                           IsolationLevels::with_cast_names(tx::psql_script(schedule))};
}

}  // namespace microsims::isolation_levels_sim
