// Isolation Levels: which orders of two transactions break a rule, and which level prevents that?

#include "isolation_levels/experiments.hpp"
#include "isolation_levels/narrator/narrator.hpp"
#include "isolation_levels/staging.hpp"
#include "isolation_levels/story.hpp"
#include "isolation_levels/view/view.hpp"

namespace microsims {
namespace isolation_levels_sim {
namespace {

constexpr Question questions[] = {
    {.id = "levels", .words = texts::ask_levels, .answer = draw_with_model<answer_levels>},
    {.id = "sql", .words = texts::ask_sql, .answer = draw_with_model<answer_sql>}};

constexpr Named moments[] = {{"lost-update", texts::moment_lost_update},
                             {"read-skew", texts::moment_read_skew},
                             {"write-skew", texts::moment_write_skew},
                             {"phantom", texts::moment_phantom},
                             {"aborted", texts::moment_aborted}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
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
        .narrator = isolation_levels_sim::narrator,
        .only_first = "step-1,step-2,retry,start-over,level,scenario,reset",
        .has_messages_tab = false,
        .questions = isolation_levels_sim::questions,
        .tasks = isolation_levels_sim::story,
        .moments = isolation_levels_sim::moments,
        .has_board = true,
        .shows = show(isolation_levels_sim::Layout::schedule, isolation_levels_sim::Part::snapshots,
                      isolation_levels_sim::Part::serial_order),
        .things_to_try = isolation_levels_sim::things_to_try,
        .things_to_try_need = "atomic=false",
    });

}  // namespace microsims
