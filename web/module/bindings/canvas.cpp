// Draws the sim on the page's canvases. canvas.ts describes each call.

#include <emscripten.h>

#include "../running_sim.hpp"
#include "stage/window/loop.hpp"

// clang-format off
EM_JS(void, notify_hover, (), { Module["surface"]()["pointed"](); });
// clang-format on

namespace microsims::bindings {
namespace {

void open_canvas() {
  running_sim.stage = std::make_unique<Stage>(session(), page_canvases());
  stage()->leaves_work = true;
  stage()->on_changed = [] { call_page("onChanged"); };
  stage()->on_hover_changed = notify_hover;
  run_loop(*stage());
}

double frames() {
  return stage() ? static_cast<double>(stage()->frames()) : 0;
}

void resized() {
  if (stage()) stage()->wake();
}

void set_visible(bool is_visible) {
  if (!stage()) return;
  stage()->set_visible(is_visible);
  // Draw the first frame right away, so that it appears in the browser's next paint.
  if (is_visible && stage()->frames() == 0) stage()->frame();
}

void mark_seen() {
  if (stage()) stage()->mark_seen();
}

void set_dark(bool is_dark) {
  if (stage()) stage()->set_dark(is_dark);
}

void set_more_contrast(bool is_more) {
  if (stage()) stage()->set_more_contrast(is_more);
}

void set_reduced_motion(bool is_reduced) {
  if (stage()) stage()->set_reduced_motion(is_reduced);
}

}  // namespace

EMSCRIPTEN_BINDINGS(canvas) {
  BIND(open_canvas);
  BIND(frames);
  BIND(resized);
  BIND(set_visible);
  BIND(mark_seen);
  BIND(set_dark);
  BIND(set_more_contrast);
  BIND(set_reduced_motion);
}

}  // namespace microsims::bindings
