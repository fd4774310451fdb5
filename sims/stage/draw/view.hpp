#pragma once
// A view draws a sim's model without modifying it.

#include "stage/draw/canvas.hpp"
#include "stage/model/sim.hpp"

namespace microsims {

class View {
 public:
  virtual ~View() = default;

  /// Draws the scene in `area`: about 950 × 460 px on a laptop, 736 × 270 in a frame and 366 × 280 on a
  /// phone, and never less than 300 × 220.
  virtual void draw(Canvas& canvas, const Box& area, const Model& model) = 0;
};

/// A view for one concrete model type.
template <typename M>
class ViewOf : public View {
 public:
  void draw(Canvas& canvas, const Box& area, const Model& model) final {
    draw(canvas, area, static_cast<const M&>(model));
  }

 protected:
  virtual void draw(Canvas& canvas, const Box& area, const M& model) = 0;
};

/// Downcasts `model` to the concrete model type that the given function takes.
template <typename C, typename M>
const M& model_for(void (*)(C&, const Box&, const M&), const Model& model) {
  return static_cast<const M&>(model);
}

/// Adapts a function that takes the sim's concrete model type for use as a Question::answer:
///   {.id = "losses", .words = texts::ask_losses, .answer = draw_with_model<draw_losses>}
template <auto function>
void draw_with_model(Canvas& canvas, const Box& box, const Model& model) {
  function(canvas, box, model_for(function, model));
}

}  // namespace microsims
