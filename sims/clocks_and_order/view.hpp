#pragma once
// The scene: a space-time diagram, what each node stores, and the last two timestamps compared.
//
//   Ana  ─[Rain]─•─────────────•─   ╭ Ana:  Rain ╮
//   Ben  ───────────[Snow]─•─•───   ╭ Ben:  Rain ╮
//   Cleo ────────────────────•─•─   ╭ Cleo: Rain ╮
//          Rain 40 ms > 20 ms Snow

#include "clocks_and_order/model.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class ClocksView : public ViewOf<ClocksAndOrder> {
  void draw(Canvas& canvas, const Box& area, const ClocksAndOrder& model) override;

  void handle_free_play(Canvas& canvas, std::span<const Box> cards, const ClocksAndOrder& model);

  int dragged_from_ = nobody;  // the node whose card a drag started on
};

/// An editor is upset by a lost write, and worried by siblings.
kit::Mood editor_mood(const ClocksAndOrder& model, NodeId node);

/// A write's headline, colored by what has become of it. `lost` is the model's ever_gone().
kit::Pill write_pill(const Theme& theme, const ClocksAndOrder& model, std::size_t write,
                     const ClocksAndOrder::Writes& lost);

/// If the write is a sibling, shades its writer's entry, in which it is higher than the other siblings.
/// `start` is the left end of the vector's text.
void highlight_leading_entry(const Canvas& canvas, const ClocksAndOrder& model, std::size_t write,
                             ImVec2 start, TextSize size);

/// Whether Cleo has only received copies of what Ana and Ben send each other. The diagram then
/// leaves out her line, because her messages would cross Ben's and double the number of arrows.
bool is_cleo_a_bystander(const Canvas& canvas, const ClocksAndOrder& model);
/// The vertical position of a node's line in a diagram drawn in `box`.
float lane_y(const Canvas& canvas, const Box& box, NodeId node, NodeId lanes);
void draw_event_diagram(Canvas& canvas, const Box& box, const ClocksAndOrder& model);

}  // namespace microsims
