#include <emscripten/eventloop.h>
#include <emscripten/html5.h>

#include "stage/window/loop.hpp"

namespace microsims {
namespace {

Stage* active_stage = nullptr;
bool asleep = true;
long doze_timer = 0;

// While time passes in a still picture, the loop sleeps this long between frames. That is too short
// to see when a motion starts, and shorter than the time that one frame can account for.
constexpr double doze_ms = 50;

void wake_loop(void* = nullptr);

EM_BOOL on_animation_frame(double, void*) {
  if (active_stage) active_stage->frame();
  const bool wants_frame = active_stage && active_stage->wants_frame();
  asleep = !wants_frame || active_stage->is_still();
  if (asleep && wants_frame) {
    emscripten_clear_timeout(doze_timer);
    doze_timer = emscripten_set_timeout(wake_loop, doze_ms, nullptr);
  }
  return !asleep;
}

// Restarts the loop if it is asleep and a frame is needed. It doesn't use emscripten_set_main_loop,
// which would link in audio, image and full-screen support.
void wake_loop(void*) {
  if (!active_stage || !asleep || !active_stage->wants_frame()) return;
  asleep = false;
  emscripten_request_animation_frame_loop(on_animation_frame, nullptr);
}

}  // namespace

void run_loop(Stage& stage) {
  active_stage = &stage;
  stage.on_wake = [] { wake_loop(); };
  wake_loop();
}

void stop_loop() {
  active_stage = nullptr;
}

}  // namespace microsims
