#pragma once
// The scene: requests go from the store through a queue to the database. Below them, a bar shows
// where the CPU time goes, and each remedy has the color of the work that it reduces.

#include "grow_a_database/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::growth_scene {

/// The queue hangs on the servers, and the rest of the scene is stacked in rows below them.
struct Plan {
  Box shop, servers;
  cast::Point queue_size;
  float queue_gap;  // to the servers, in ems
  float cache_radius, largest_server_radius;
  float grow_chip_reach = 0;
  float customer_height = 0;  // 0 leaves her out
  float row_height, stepper_width, stepper_gap = 0, bar_height;
  int remedies_per_row;
  bool names_benefits = false;
  bool has_wide_metrics = false;
};

class GrowADatabaseView : public ViewOf<GrowADatabase> {
  void draw(Canvas& canvas, const Box& area, const GrowADatabase& model) override;
};

void draw_fleet(cast::Board& board, const Plan& plan, const GrowADatabase& model, const Box& queue);
/// Draws the bar and the remedies around it, from the top of `area` down.
void draw_cpu_demand(cast::Board& board, const Plan& plan, const GrowADatabase& model, Box area);

}  // namespace microsims::growth_scene
