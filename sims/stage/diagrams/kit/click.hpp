#pragma once
// Makes part of a scene operate one of the model's controls.
//
//   kit::make_clickable(canvas, model, box, {.control = "node-3", .tip = "Crash Node 3"});
//   kit::make_clickable(canvas, model, box, {.control = "topology", .value = Value{"leaderless"}});

#include <optional>
#include <string>

#include "stage/draw/canvas.hpp"
#include "stage/model/model.hpp"

namespace microsims::kit {

struct Click {
  std::string control{};  // the button to press or the toggle to flip; empty for just a tooltip
  std::optional<Value> value{};  // sets the control to this value instead
  std::string tip{};
};

/// The command that a click on the control gives.
inline Command command_of(const Click& click, const Control& control) {
  if (control.kind != ControlKind::toggle || click.value) return {click.control, click.value};
  return {click.control, Value{!control.flag()}};
}

/// Handles the pointer, the tooltip and the bounds for keyboard focus. Returns whether the pointer
/// is over the box and a click would work.
bool make_clickable(Canvas& canvas, const Model& model, const Box& box, const Click& click);

}  // namespace microsims::kit
