#pragma once
// What the bindings act on. There is one per module, because SDL has only one event queue.

#include <cstdint>
#include <memory>
#include <optional>

#include "bind.hpp"
#include "stage/narration/announcer.hpp"
#include "stage/window/stage.hpp"

/// The one sim in this module. See own_sim.cpp.in.
const microsims::Sim& module_sim();

namespace microsims::bindings {

struct RunningSim {
  /// The session that the page's calls go to.
  std::unique_ptr<Session> session;
  /// The reader's session, while a scratch session has taken its place.
  std::unique_ptr<Session> set_aside;
  /// Null while the page has no canvas.
  std::unique_ptr<Stage> stage;
  std::optional<Announcer> announcer;
};
extern RunningSim running_sim;

inline Session& session() {
  return *running_sim.session;
}
inline Stage* stage() {
  return running_sim.stage.get();
}

/// Replaces session() with a new one.
void start_session(std::uint32_t seed);

/// Call this after a command from the page, which updates its own HTML (web/page/controller.ts).
void redraw();
/// The same, unless the command has failed.
Outcome redraw_unless(std::optional<Error> error);
/// Call this after any other change. It tells the page, after the next frame if there is a canvas.
void report_change();

/// Writes the member "rect".
void write_rect(Json& json, const Box& box);

}  // namespace microsims::bindings
