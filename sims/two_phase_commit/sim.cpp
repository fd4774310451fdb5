#include "stage/draw/nodes_view.hpp"
#include "two_phase_commit/model.hpp"

namespace microsims {

extern const Sim two_phase_commit;
const Sim two_phase_commit = sim_of<two_phase_commit_sim::TwoPhaseCommit, NodesView>({
    .id = "two-phase-commit",
    .title = two_phase_commit_texts::title,
    .texts = two_phase_commit_texts::all_texts,
    .step = 0.2,
    .first = "begin,reset,coordinator,node-1,node-2,node-3,node-4,node-5",
});

}  // namespace microsims
