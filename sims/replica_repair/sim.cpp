#include "replica_repair/experiments/experiments.hpp"
#include "replica_repair/narrator.hpp"
#include "replica_repair/staging.hpp"
#include "replica_repair/story.hpp"
#include "replica_repair/texts.hpp"
#include "replica_repair/view/view.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

namespace {

constexpr Question questions[] = {
    {.id = "mechanisms",
     .words = texts::ask_mechanisms,
     .answer = draw_with_model<repair_experiments::draw_mechanisms>,
     .is_listed = false},
    {.id = "trees",
     .words = texts::ask_trees,
     .answer = draw_with_model<repair_experiments::draw_tree_cost>,
     .chart_height = 220},
    {.id = "reads",
     .words = texts::ask_reads,
     .answer = draw_with_model<repair_experiments::draw_read_coverage>,
     .chart_height = 220},
    {.id = "delete",
     .words = texts::ask_delete,
     .answer = draw_with_model<repair_experiments::draw_tombstones>,
     .is_listed = false}};

constexpr Named moments[] = {{"handed-back", texts::moment_handoff},
                             {"repaired", texts::moment_read_repair},
                             {"came-back", texts::moment_back},
                             {"hours-skipped", texts::moment_hours},
                             {"days-skipped", texts::moment_days}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim replica_repair;
const Sim replica_repair = sim_of<ReplicaRepair, ReplicaRepairView>(
    {.id = "replica-repair",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.5,
     .narrator = repair_sim::narrator,
     .only_first = "write,delete,read,compare,days-later,reset",
     .questions = questions,
     .tasks = replica_repair_story,
     .moments = moments,
     .defaults = "photo=9",
     .has_board = true,
     .shows = show(repair_scene::Layout::trees, repair_scene::Part::client,
                   repair_scene::Part::stand_ins),
     .things_to_try = things_to_try});

}  // namespace microsims
