// Two-Phase Commit: can a transfer across shards be all or nothing when nodes crash?

#include "two_phase_commit/narrator/narrator.hpp"
#include "two_phase_commit/story.hpp"
#include "two_phase_commit/view.hpp"

namespace microsims {
namespace two_phase_commit_sim {
namespace {

constexpr Named moments[] = {
    {"committed", texts::moment_committed}, {"aborted", texts::moment_aborted},
    {"blocked", texts::moment_blocked},     {"learned", texts::moment_learned},
    {"alone", texts::moment_alone},         {"half", texts::moment_half}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace
}  // namespace two_phase_commit_sim

extern const Sim two_phase_commit;
const Sim two_phase_commit =
    sim_of<two_phase_commit_sim::TwoPhaseCommit, two_phase_commit_sim::TwoPhaseCommitView>({
        .id = "two-phase-commit",
        .title = two_phase_commit_texts::title,
        .texts = two_phase_commit_texts::all_texts,
        .step = 0.2,
        .narrator = two_phase_commit_sim::narrator,
        .only_first = "begin,reset,coordinator,node-1,node-2,node-3,node-4,node-5",
        .tasks = two_phase_commit_sim::story,
        .moments = two_phase_commit_sim::moments,
        .has_board = true,
        .things_to_try = two_phase_commit_sim::things_to_try,
    });

}  // namespace microsims
