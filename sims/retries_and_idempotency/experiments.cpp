#include "retries_and_idempotency/experiments.hpp"

#include "stage/diagrams/charts.hpp"

namespace microsims::retries_sim {

std::array<retries::Errors, 4> errors_by_design(int loss_percent, int crash_percent) {
  const auto measure = [&](const retries::Settings& settings) {
    return retries::count_errors(settings, {loss_percent / 100.0, crash_percent / 100.0},
                                 experiment_payments, distributed::Generator{1});
  };
  return {measure({.retry = false}), measure({.dedupe = Dedupe::none}),
          measure({.dedupe = Dedupe::key}), measure({.dedupe = Dedupe::key_in_transaction})};
}

void draw_error_rates(const Canvas& canvas, const Box& box, const Retries& model) {
  // The 4,000 payments are too many to run in every frame.
  static std::pair<int, int> measured_rates;
  static std::array<retries::Errors, 4> errors;
  if (const std::pair rates{model.loss_rate(), model.crash_rate()}; rates != measured_rates) {
    measured_rates = rates;
    errors = errors_by_design(rates.first, rates.second);
  }
  const Theme& theme = canvas.theme();
  constexpr Text designs[] = {texts::design_no_retry, texts::design_retry, texts::design_key,
                              texts::design_transaction};
  BarChart chart{.bars = {}, .max_bar_width = 96, .y_name = texts::errors_axis};
  for (std::size_t i = 0; i < errors.size(); ++i) {
    const int wrong = errors[i].uncharged + errors[i].overcharged;
    chart.bars.push_back({.label = designs[i],
                          .value = static_cast<double>(wrong),
                          .hue = errors[i].uncharged > 0 ? theme.plain : theme.red,
                          .strong = wrong == 0});
  }
  canvas.answer().lines = {texts::errors_finding, texts::errors_detail};
  draw_bar_chart(canvas, box, chart);
}

}  // namespace microsims::retries_sim
