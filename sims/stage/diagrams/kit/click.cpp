#include "stage/diagrams/kit/click.hpp"

namespace microsims::kit {

bool make_clickable(Canvas& canvas, const Model& model, const Box& box, const Click& click) {
  const bool is_offered = !click.control.empty() && canvas.offers(click.control);
  const Control* control = is_offered ? model.controls().find(click.control) : nullptr;
  Interaction touch;
  if (control) canvas.set_control_bounds(click.control, box);
  if (control && control->is_enabled()) {
    touch = canvas.touch(click.control, box);
    if (touch.clicked) {
      const Command command = command_of(click, *control);
      command.value ? canvas.set(command.id, *command.value) : canvas.press(command.id);
    }
  }
  // After a click, the tooltip would cover the result.
  if (!click.tip.empty() && canvas.is_hovered(box) && !canvas.still_over_clicked()) {
    canvas.tooltip(click.tip);
  }
  return touch.hovered;
}

}  // namespace microsims::kit
