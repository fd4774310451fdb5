// Declares Isolation Levels: its view, its experiments and its timeline moments.

#include "internal/transactions/psql_script.hpp"
#include "isolation_levels/staging.hpp"
#include "isolation_levels/view.hpp"
#include "stage/draw/view.hpp"

namespace microsims {
namespace isolation_levels_sim {
namespace {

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

constexpr Question questions[] = {{"levels", texts::ask_levels, "", draw_with_model<answer_levels>},
                                  {"sql", texts::ask_sql, "", draw_with_model<answer_sql>}};

constexpr Named moments[] = {{"lost-update", texts::moment_lost_update},
                             {"read-skew", texts::moment_read_skew},
                             {"write-skew", texts::moment_write_skew},
                             {"phantom", texts::moment_phantom},
                             {"aborted", texts::moment_aborted}};

class IsolationLevelsView : public ViewOf<IsolationLevels> {
  void draw(Canvas& canvas, const Box& area, const IsolationLevels& model) override {
    cast::Board board{canvas, area, model};
    draw_schedule(board, model);
  }
};

std::array<Text, 3> things_to_try() {
  return {isolation_levels_texts::try_1, isolation_levels_texts::try_2,
          isolation_levels_texts::try_3};
}

}  // namespace
}  // namespace isolation_levels_sim

extern const Sim isolation_levels;
const Sim isolation_levels =
    sim_of<isolation_levels_sim::IsolationLevels, isolation_levels_sim::IsolationLevelsView>({
        .id = "isolation-levels",
        .title = isolation_levels_texts::title,
        .texts = isolation_levels_texts::all_texts,
        .step = 0.4,
        .first = "step-1,step-2,retry,start-over,level,scenario,reset",
        .first_screen_override = "level,scenario,reset",
        .settings = {.replay_moves = "level", .start_over = "scenario,atomic"},
        .unlisted = "step-1,step-2,retry,start-over,diagram",
        .questions = isolation_levels_sim::questions,
        .tasks = isolation_levels_sim::isolation_story,
        .moments = isolation_levels_sim::moments,
        .has_board = true,
        .shows = show(isolation_levels_sim::Layout::schedule, isolation_levels_sim::Part::snapshots,
                      isolation_levels_sim::Part::serial_order),
        .things_to_try = isolation_levels_sim::things_to_try,
        .things_to_try_need = "atomic=false",
    });

}  // namespace microsims
