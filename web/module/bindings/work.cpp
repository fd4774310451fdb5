// Does long work in steps (sims/stage/session/work.hpp). work.ts describes each call.

#include "../running_sim.hpp"

namespace microsims::bindings {
namespace {

void let_work_wait(bool may_wait) {
  session().work().set_may_wait(may_wait);
}

bool has_work() {
  return session().work().is_pending();
}

double work_progress() {
  return session().work().progress();
}

bool continue_work() {
  if (!has_work()) return false;
  session().work().step();
  session().run().count_change();
  if (stage()) stage()->wake();
  return has_work();
}

void stop_work() {
  session().work().stop();
  session().run().count_change();
  redraw();
}

}  // namespace

EMSCRIPTEN_BINDINGS(work) {
  BIND(let_work_wait);
  BIND(has_work);
  BIND(work_progress);
  BIND(continue_work);
  BIND(stop_work);
}

}  // namespace microsims::bindings
