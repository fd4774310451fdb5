// Reports what the HTML around the canvases shows. page_state.ts describes each call.

#include <vector>

#include "../running_sim.hpp"
#include "stage/model/controls_json.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/scene/page_json.hpp"

namespace microsims::bindings {
namespace {

void write_controls_with_rects(Json& json, const std::vector<const Control*>& listed) {
  write_controls(json, listed, [&](const Control& control) {
    if (!session().page().offers(control)) json.member("offered", false);
    const Box* box = stage() ? stage()->scene().place_of(control.id) : nullptr;
    if (box) write_rect(json, *box);
  });
}

void write_targets(Json& json) {
  // Indexed by Canvas::Target::Kind.
  constexpr const char* kinds[] = {"tap", "drag", "spot", "envelope", "link"};
  if (!stage()) return;
  for (const Canvas::Target& target : stage()->scene().targets()) {
    json.object([&] {
      json.member("id", target.id);
      json.member("label", target.label);
      json.member("control", target.control);
      json.member("kind", kinds[static_cast<int>(target.kind)]);
      json.member("isRefused", target.is_refused);
      json.member("hasHand", target.has_hand);
      write_rect(json, target.box);
    });
  }
}

Json page() {
  // A message's menu offers the faults instead.
  std::vector<const Control*> shown = session().controls();
  std::erase_if(
      shown, [](const Control* control) { return fault_of(control->id) || control->id == "time"; });
  Json json;
  json.object([&] {
    write_page_state(json, session());
    write_controls_with_rects(json.key("controls"), shown);
    json.key("targets").array([&] { write_targets(json); });
    json.member("showsChips", stage() && stage()->scene().shows_chips);
  });
  return json;
}

Json time_control() {
  Json json;
  write_controls_with_rects(json, {session().find("time")});
  return json;
}

Json controls() {
  Json json;
  write_controls_with_rects(json, session().controls());
  return json;
}

Json status_line() {
  const StatusLine status = Presenter{session()}.status_line();
  Json json;
  json.object([&] {
    json.member("words", status.text());
    if (!status.control.empty()) json.member("control", status.control);
    if (status.value) write_value(json.key("value"), *status.value);
  });
  return json;
}

Json state() {
  Json json;
  json.object([&] { session().model().state(json); });
  return json;
}

}  // namespace

EMSCRIPTEN_BINDINGS(page_state) {
  BIND(page);
  BIND(time_control);
  BIND(controls);
  BIND(status_line);
  BIND(state);
}

}  // namespace microsims::bindings
