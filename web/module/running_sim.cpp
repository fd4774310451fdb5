#include "running_sim.hpp"

#include <utility>

#include "stage/window/loop.hpp"

namespace microsims::bindings {

RunningSim running_sim;

void start_session(std::uint32_t seed) {
  // The frame loop, the stage and the announcer refer to the reader's session.
  if (!running_sim.set_aside) {
    stop_loop();
    running_sim.stage.reset();
    running_sim.announcer.reset();
  }
  running_sim.session = new_session(module_sim(), seed);
}

void redraw() {
  if (stage() && !running_sim.set_aside) stage()->wake_after_page_command();
}

Outcome redraw_unless(std::optional<Error> error) {
  if (!error) redraw();
  return {std::move(error)};
}

void report_change() {
  if (stage()) {
    stage()->wake();
  } else {
    call_page("onChanged");
  }
}

void write_rect(Json& json, const Box& box) {
  json.key("rect").array([&] {
    for (const float length : {box.x, box.y, box.width, box.height})
      json.value(static_cast<double>(length));
  });
}

}  // namespace microsims::bindings
