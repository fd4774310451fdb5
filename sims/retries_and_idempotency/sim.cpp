// Retries and Idempotency: how can a client retry a payment without paying twice?

#include "retries_and_idempotency/experiments.hpp"
#include "retries_and_idempotency/narrator/narrator.hpp"
#include "retries_and_idempotency/story.hpp"
#include "retries_and_idempotency/view.hpp"

namespace microsims {
namespace retries_sim {
namespace {

constexpr Question questions[] = {{.id = "errors",
                                   .words = texts::ask_errors,
                                   .answer = draw_with_model<draw_error_rates>,
                                   .chart_height = 220}};

constexpr Named moments[] = {{"double-charge", texts::moment_double_charge},
                             {"gave-up", texts::moment_gave_up},
                             {"replayed", texts::moment_replayed},
                             {"interrupted", texts::moment_crash},
                             {"refunded", texts::moment_refunded}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace
}  // namespace retries_sim

extern const Sim retries_and_idempotency;
const Sim retries_and_idempotency = sim_of<retries_sim::Retries, retries_sim::RetriesView>({
    .id = "retries-and-idempotency",
    .title = retries_and_idempotency_texts::title,
    .texts = retries_and_idempotency_texts::all_texts,
    .step = 0.2,
    .narrator = retries_sim::narrator,
    .only_first = "pay,retry,lose,dedupe,reset,server",
    .has_messages_tab = false,
    .questions = retries_sim::questions,
    .tasks = retries_sim::story,
    .moments = retries_sim::moments,
    .has_board = true,
    .things_to_try = retries_sim::things_to_try,
    .things_to_try_need = "retry=true&item=none,in-stock",
});

}  // namespace microsims
