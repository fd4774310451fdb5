// Moving an object, by dragging it or by tapping it and then its destination.

#include <algorithm>

#include "stage/texts.hpp"
#include "stage/touch/outcome.hpp"

namespace microsims::touch {
namespace {

// The offered spot under the pointer. Where spots overlap, an open one wins, and then the nearest.
std::optional<std::size_t> spot_under_pointer(const Canvas& canvas, const Model& model,
                                              const Movable& object) {
  std::optional<std::size_t> nearest;
  std::pair<bool, float> least;
  const ImVec2 at = canvas.pointer();
  for (std::size_t i = 0; i < object.spots.size(); ++i) {
    const Spot& spot = object.spots[i];
    if (!finger_sized(spot.box).contains(at)) continue;
    const Access allowed = access(canvas, model, spot.action.command);
    const float x = spot.box.center().x - at.x, y = spot.box.center().y - at.y;
    const std::pair rank{allowed == Access::refused, x * x + y * y};
    if (allowed == Access::hidden || (nearest && rank >= least)) continue;
    nearest = i;
    least = rank;
  }
  return nearest;
}

void let_go(Canvas& canvas, const Model& model, const Movable& object, ImVec2 offset) {
  const Thing thing{object.id, object.box};
  std::optional<Command> command;
  if (object.command_at) {
    command = object.command_at(canvas.pointer());
  } else if (const auto spot = spot_under_pointer(canvas, model, object)) {
    command = object.spots[*spot].action.command;
  }
  const Access allowed = command ? access(canvas, model, *command) : Access::hidden;
  // Putting it back where it was is a change of mind, not a mistake.
  if (allowed != Access::open && finger_sized(object.box).contains(canvas.pointer()))
    return spring_back(canvas, thing, offset);
  if (allowed != Access::hidden) return attempt(canvas, model, thing, *command, offset);
  refuse(canvas, thing,
         object.why_not_there.empty() ? stage_texts::touch_wrong_spot.view() : object.why_not_there,
         offset);
}

// Makes each spot of a picked object a target. Returns the open one that the pointer is over.
std::optional<std::size_t> offer_spots(Canvas& canvas, const Model& model, const Movable& object) {
  std::optional<std::size_t> hovered;
  for (std::size_t i = 0; i < object.spots.size(); ++i) {
    const Action& action = object.spots[i].action;
    const Access allowed = access(canvas, model, action.command);
    if (allowed == Access::hidden) continue;
    const std::string label =
        fill(stage_texts::move_here, {{"thing", object.label}, {"place", action.label}});
    const Thing spot = add_element(canvas, {target_id_of(action.command), object.spots[i].box},
                                   {action.command, label}, Canvas::Target::Kind::spot, allowed);
    const bool is_open = allowed == Access::open;
    const Interaction touch = canvas.input().reach(
        {spot.key, spot.box, is_open ? Area::Layer::lifted : Area::Layer::backdrop});
    if (touch.hovered && is_open) hovered = i;
    if (touch.clicked) attempt(canvas, model, {object.id, spot.box}, action.command);
  }
  return hovered;
}

// The spot that stands for the object: the one that the hand leads to, or else the first that is
// open, or else the first that is offered.
const Spot* main_spot(const Canvas& canvas, const Model& model, const Movable& object) {
  const Spot* best = nullptr;
  Access most = Access::hidden;
  for (const Spot& spot : object.spots) {
    const Access allowed = access(canvas, model, spot.action.command);
    if (allowed == Access::open && canvas.hand == spot.action.command) return &spot;
    if (allowed <= most) continue;
    best = &spot;
    most = allowed;
  }
  return best;
}

}  // namespace

Move movable(Canvas& canvas, const Model& model, const Movable& object) {
  const Spot* spot = main_spot(canvas, model, object);
  if (!spot) return {};
  Command command = spot->action.command;
  // A continuous drag can give any value of its control.
  if (object.command_at && canvas.hand && canvas.hand->id == command.id) command = *canvas.hand;
  const Access allowed = access(canvas, model, command);
  const Thing thing{object.id, object.box};
  add_element(canvas, thing, {command, object.label}, Canvas::Target::Kind::drag, allowed);

  std::string& picked = canvas.input().gestures.picked;
  const Interaction touch =
      canvas.input().reach({.key = thing.key,
                            .box = thing.box,
                            .layer = picked == object.id ? Area::Layer::lifted : Area::Layer::thing,
                            .is_draggable = true});
  const ImVec2 offset{canvas.pointer().x - object.box.center().x,
                      canvas.pointer().y - object.box.center().y};
  if (touch.dragged) picked.clear();
  if (touch.dropped) let_go(canvas, model, object, offset);
  if (touch.canceled) spring_back(canvas, thing, offset);
  if (touch.clicked && allowed == Access::refused) attempt(canvas, model, thing, command);
  if (touch.clicked && allowed == Access::open) picked = picked == object.id ? "" : object.id;

  const bool is_picked = picked == object.id;
  auto over = is_picked       ? offer_spots(canvas, model, object)
              : touch.dragged ? spot_under_pointer(canvas, model, object)
                              : std::nullopt;
  if (over && access(canvas, model, object.spots[*over].action.command) != Access::open)
    over.reset();
  Move move{feedback_of(canvas, thing, touch), touch.dragged, touch.dragged || is_picked, over};
  if (touch.dragged) {
    move.is_pressed = true;
    move.offset = offset;
  }
  return move;
}

}  // namespace microsims::touch
