// The bindings that only Write a Node's module has, with types in web/module/engine.ts. The page installs two
// callbacks on the module: `interpreter` runs the user's code, and `example` supplies starter code and solutions.

#include <emscripten/bind.h>
#include <emscripten/val.h>

#include <utility>

#include "bindings.hpp"
#include "write_a_node/model/model.hpp"
#include "write_a_node/model/programs.hpp"

using emscripten::val;
using namespace microsims;

namespace {

std::string set_program(const val& text) {
  if (!text.isString()) return report_change(Error{Error::Kind::type, "program takes a text"});
  Session& session = page_session();
  return report_change(session.editor()->set_program(session, text.as<std::string>(), false));
}

std::string trace() {
  return static_cast<const write_a_node_sim::WriteANode&>(page_session().model()).trace();
}

void stop_search() {
  if (!page_session().run().working()) return;
  page_session().editor()->reset();
  report_change({});
}

}  // namespace

// These two override the weak definitions in sims/write_a_node/model/programs.cpp.
namespace microsims::write_a_node_sim {

std::string example_text(const Exercise& exercise, Source::Kind kind) {
  std::string name = id_of(challenges, exercise.challenge);
  if (exercise.hunt != Hunt::none) name.append("/").append(id_of(hunts, exercise.hunt));
  return call_page("example", name.c_str(), kind == Source::Kind::start ? "start" : "solution")
      .value_or("");
}

std::unique_ptr<workload::Program> load_program(const Exercise& exercise, const Source& source) {
  struct InterpretedProgram : workload::Program {
    std::string text;

    workload::Effects handle(const workload::Call& call) override {
      const auto effects = call_page("interpreter", workload::call_text(call).c_str(),
                                     call.kind == workload::Call::begin ? text.c_str() : nullptr);
      return effects ? workload::parse_effects(*effects) : missing_interpreter()->handle(call);
    }
  };
  auto interpreted = std::make_unique<InterpretedProgram>();
  interpreted->text =
      source.kind == Source::Kind::own ? source.text : example_text(exercise, source.kind);
  return interpreted;
}

}  // namespace microsims::write_a_node_sim

EMSCRIPTEN_BINDINGS(microsims_programs) {
  emscripten::function("setProgram", &set_program);
  emscripten::function("stopSearch", &stop_search);
  emscripten::function("trace", &trace);
}
