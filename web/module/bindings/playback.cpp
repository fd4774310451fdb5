// Moves through the run, and reports its times and events. playback.ts describes each call.

#include <algorithm>

#include "../running_sim.hpp"
#include "stage/narration/history.hpp"
#include "stage/scene/page_json.hpp"

namespace microsims::bindings {
namespace {

double now() {
  return seconds_of(session().timeline().now());
}

double end() {
  return seconds_of(session().timeline().end().at);
}

Outcome advance(const val& seconds) {
  if (!seconds.isNumber()) return {Error{Error::Kind::type, "advance takes a number of seconds"}};
  return redraw_unless(session().advance(seconds.as<double>()));
}

Outcome seek(const val& seconds) {
  if (!seconds.isNumber()) return {Error{Error::Kind::type, "seek takes a number of seconds"}};
  return redraw_unless(session().seek(seconds.as<double>()));
}

// The run may have changed since the page drew the mark.
void go_to_mark(double seconds, unsigned commands) {
  const Timeline& run = session().timeline();
  const Milliseconds at = milliseconds_of(seconds);
  if (at < run.beginning().at || at > run.end().at) return;
  session().run().jump_to({at, std::clamp<std::size_t>(commands, run.position_at(at - 1ms).applied,
                                                       run.position_at(at).applied)});
  redraw();
}

void pause() {
  session().playback().pause(Playback::State::paused_by_script);
  redraw();
}

void resume() {
  session().playback().resume();
  redraw();
}

void hold_at(double seconds) {
  if (stage()) stage()->hold_at(seconds < 0 ? Milliseconds::max() : milliseconds_of(seconds));
}

void pass_time(double wall_seconds) {
  if (session().tick(wall_seconds)) report_change();
}

void add_caption(double seconds, const std::string& sentence) {
  session().playback().add_caption(milliseconds_of(seconds), sentence);
}

Json timeline() {
  Json json;
  json.object([&] { write_timeline(json, session()); });
  return json;
}

Json history() {
  Json json;
  write_history(json, session().timeline());
  return json;
}

}  // namespace

EMSCRIPTEN_BINDINGS(playback) {
  BIND(now);
  BIND(end);
  BIND(advance);
  BIND(seek);
  BIND(go_to_mark);
  BIND(pause);
  BIND(resume);
  BIND(hold_at);
  BIND(pass_time);
  BIND(add_caption);
  BIND(timeline);
  BIND(history);
}

}  // namespace microsims::bindings
