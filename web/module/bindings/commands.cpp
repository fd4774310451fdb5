// Gives commands to the sim. commands.ts describes each call.

#include "../running_sim.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::bindings {
namespace {

std::optional<Value> value_of(const val& value) {
  if (value.isNumber()) return value.as<double>();
  if (value.isString()) return value.as<std::string>();
  if (value.isTrue() || value.isFalse()) return value.isTrue();
  return std::nullopt;
}

Outcome not_a_value(const std::string& id) {
  return {Error{Error::Kind::type, in_quotes(id) + " takes a number, a text, or true or false"}};
}

Outcome press(const std::string& id) {
  return redraw_unless(session().press(id));
}

Outcome set(const std::string& id, const val& value) {
  const auto converted = value_of(value);
  return converted ? redraw_unless(session().set(id, *converted)) : not_a_value(id);
}

Outcome change_setting(const std::string& id, const val& value) {
  const auto converted = value_of(value);
  return converted ? redraw_unless(session().change_setting(id, *converted)) : not_a_value(id);
}

bool skip_until_enabled(const std::string& id) {
  const bool is_enabled = session().skip_until_enabled(id);
  redraw();
  return is_enabled;
}

void set_dragging(bool is_dragging) {
  if (is_dragging) {
    session().run().begin_gesture();
  } else {
    session().run().end_gesture();
  }
}

void undo() {
  session().simulation().undo();
  redraw();
}

void clear_run() {
  session().clear_run();
  redraw();
}

void reset() {
  session().reset();
  redraw();
}

Outcome offer_only(const std::string& ids) {
  return redraw_unless(session().offer_only(ids));
}

void ask_for(const std::string& id) {
  session().page().ask_for(id);
}

}  // namespace

EMSCRIPTEN_BINDINGS(commands) {
  BIND(press);
  BIND(set);
  BIND(change_setting);
  BIND(skip_until_enabled);
  BIND(set_dragging);
  BIND(undo);
  BIND(clear_run);
  BIND(reset);
  BIND(offer_only);
  BIND(ask_for);
}

}  // namespace microsims::bindings
