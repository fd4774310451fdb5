#include "coordination_service/experiments.hpp"

#include "coordination_service/model/findings.hpp"
#include "stage/diagrams/charts.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

using distributed::coordination::Watch;

void draw_lease_experiment(const Canvas& canvas, const Box& box, const CoordinationService& model) {
  const Range range = model.controls().find("tested-lease")->range();
  const double lease = model.tested_lease(), shortest = range.min, longest = range.max;
  canvas.answer().lines = {lease_finding(lease), texts::timeout_words};
  // The two costs have different units, so each gets its own chart.
  const auto draw_cost = [&](float x, Text name, const Hue& hue, double y_max, auto cost) {
    const ImVec2 current{static_cast<float>(lease), static_cast<float>(cost(lease))};
    draw_line_chart(
        canvas, {x, box.y, box.width / 2 - 6, box.height},
        {{{"", curve(shortest, longest, 60, cost), hue}, {"", {current}, hue, false, true}},
         static_cast<float>(longest),
         static_cast<float>(y_max),
         texts::timeout_x,
         name});
  };
  draw_cost(box.x, texts::timeout_false, canvas.theme().red, 120 * share_of_leases_lost(shortest),
            [](double seconds) { return 100 * share_of_leases_lost(seconds); });
  draw_cost(box.center().x + 6, texts::timeout_idle, canvas.theme().teal, longest,
            wait_after_crash);
}

void draw_herd_experiment(const Canvas& canvas, const Box& box, const CoordinationService&) {
  constexpr std::uint32_t most = 20;
  std::vector<double> all, next;
  for (std::uint32_t workers = 1; workers <= most; ++workers) {
    all.push_back(notifications_for(workers, Watch::lock));
    next.push_back(notifications_for(workers, Watch::previous));
  }
  const std::vector<Series> series{{texts::herd_all, points_of(all, 1, 1), canvas.theme().red},
                                   {texts::herd_next, points_of(next, 1, 1), canvas.theme().green}};
  canvas.answer().lines = {herd_finding(), texts::herd_words};
  draw_line_chart(canvas, box,
                  {series, most, static_cast<float>(all.back()), texts::herd_x, texts::herd_y, 1});
}

}  // namespace microsims
