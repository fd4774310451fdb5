// Declares Two-Phase Commit: its view, its controls and its timeline moments.

#include "stage/draw/view.hpp"
#include "two_phase_commit/view.hpp"

namespace microsims {
namespace two_phase_commit_sim {
namespace {

constexpr Named moments[] = {
    {"committed", texts::moment_committed}, {"aborted", texts::moment_aborted},
    {"blocked", texts::moment_blocked},     {"learned", texts::moment_learned},
    {"alone", texts::moment_alone},         {"half", texts::moment_half}};

class TwoPhaseCommitView : public ViewOf<TwoPhaseCommit> {
  void draw(Canvas& canvas, const Box& area, const TwoPhaseCommit& model) override {
    draw_commit_scene(canvas, area, model);
  }
};

std::array<Text, 3> things_to_try() {
  return {two_phase_commit_texts::try_1, two_phase_commit_texts::try_2,
          two_phase_commit_texts::try_3};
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
        .first = "begin,reset,coordinator,node-1,node-2,node-3,node-4,node-5",
        .first_screen_override = "begin,refuse,abort-alone,reset",
        .settings = {.replay_moves = "refuse,abort-alone,ask-peers"},
        .unlisted = "time-out",
        .tasks = two_phase_commit_story,
        .moments = two_phase_commit_sim::moments,
        .has_board = true,
        .things_to_try = two_phase_commit_sim::things_to_try,
    });

}  // namespace microsims
