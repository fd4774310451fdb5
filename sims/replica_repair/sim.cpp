#include "replica_repair/staging.hpp"
#include "replica_repair/texts.hpp"
#include "replica_repair/view.hpp"
#include "replica_repair/view_experiments.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

namespace {

constexpr Question questions[] = {
    {"mechanisms", texts::ask_mechanisms, "hints,read-repair",
     draw_with_model<repair_experiments::draw_mechanisms>, 0, false},
    {"trees", texts::ask_trees, "", draw_with_model<repair_experiments::draw_tree_cost>, 220},
    {"reads", texts::ask_reads, "", draw_with_model<repair_experiments::draw_read_coverage>, 220},
    {"delete", texts::ask_delete, "", draw_with_model<repair_experiments::draw_tombstones>, 0,
     false}};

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
     .first = "write,delete,read,compare,days-later,reset",
     .first_screen_override = "hints,read-repair",
     .settings = {.replay_moves = "hints,read-repair"},
     .unlisted = "write,delete,read,compare,later,days-later",
     .questions = questions,
     .tasks = replica_repair_story,
     .moments = moments,
     .has_board = true,
     .shows = show(repair_scene::Layout::trees, repair_scene::Part::client,
                   repair_scene::Part::stand_ins),
     .things_to_try = things_to_try});

}  // namespace microsims
