#pragma once
// The scene: the path that requests take, where the CPU time goes, the metrics, and the remedies.

#include "grow_a_database/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class GrowADatabaseView : public ViewOf<GrowADatabase> {
 protected:
  void draw(Canvas& canvas, const Box& area, const GrowADatabase& model) override;
};

// Each part of the scene has its own file.
void draw_request_path(const Canvas& canvas, const Box& box, const GrowADatabase& model);
void draw_cpu_demand(const Canvas& canvas, const Box& box, const GrowADatabase& model);
/// The remedies that the task or the embed offers. One that hides them all uses the Remedy menu instead.
std::vector<Remedy> remedy_cards(const Canvas& canvas);
void draw_remedy_cards(Canvas& canvas, const Box& box, int columns, const GrowADatabase& model);

}  // namespace microsims
