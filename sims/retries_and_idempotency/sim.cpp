// Declares Retries and Idempotency: its view, its controls, its experiment and its timeline moments.

#include "retries_and_idempotency/view.hpp"
#include "retries_and_idempotency/view_experiment.hpp"
#include "stage/draw/view.hpp"

namespace microsims {
namespace retries_sim {
namespace {

constexpr Question questions[] = {
    {"errors", texts::ask_errors, "loss-rate,crash-rate", draw_with_model<draw_error_rates>, 220}};

constexpr Named moments[] = {{"double-charge", texts::moment_double_charge},
                             {"gave-up", texts::moment_gave_up},
                             {"replayed", texts::moment_replayed},
                             {"interrupted", texts::moment_crash},
                             {"refunded", texts::moment_refunded}};

class RetriesView : public ViewOf<Retries> {
  void draw(Canvas& canvas, const Box& area, const Retries& model) override {
    draw_checkout(canvas, area, model);
  }
};

std::array<Text, 3> things_to_try() {
  return {retries_and_idempotency_texts::try_1, retries_and_idempotency_texts::try_2,
          retries_and_idempotency_texts::try_3};
}

}  // namespace
}  // namespace retries_sim

extern const Sim retries_and_idempotency;
const Sim retries_and_idempotency = sim_of<retries_sim::Retries, retries_sim::RetriesView>({
    .id = "retries-and-idempotency",
    .title = retries_and_idempotency_texts::title,
    .texts = retries_and_idempotency_texts::all_texts,
    .step = 0.2,
    .first = "pay,retry,lose,dedupe,reset,server",
    .first_screen_override = "dedupe,reset",
    .settings = {.replay_moves = "dedupe,retry,unique-key", .start_over = "item"},
    .unlisted = "pay,lose,diagram",
    .questions = retries_sim::questions,
    .tasks = retries_sim::retries_story,
    .moments = retries_sim::moments,
    .has_board = true,
    .things_to_try = retries_sim::things_to_try,
    .things_to_try_need = "retry=true&item=none,in-stock",
});

}  // namespace microsims
