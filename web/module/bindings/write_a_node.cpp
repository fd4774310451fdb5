// The calls that only Write a Node's module has. write_a_node.ts describes each call.

#include <utility>

#include "../running_sim.hpp"
#include "write_a_node/model/programs.hpp"
#include "write_a_node/workbench.hpp"

namespace microsims::bindings {
namespace {

write_a_node_sim::Workbench& workbench() {
  return static_cast<write_a_node_sim::Workbench&>(session());
}

std::string program() {
  return workbench().program();
}

Outcome set_program(const std::string& text) {
  auto error = workbench().set_program(text);
  if (!error) report_change();
  return {std::move(error)};
}

Json trace() {
  return static_cast<const write_a_node_sim::WriteANode&>(session().model()).trace();
}

}  // namespace

EMSCRIPTEN_BINDINGS(write_a_node) {
  BIND(program);
  BIND(set_program);
  BIND(trace);
}

}  // namespace microsims::bindings

// These two override the weak definitions in sims/write_a_node/model/programs.cpp.
namespace microsims::write_a_node_sim {

std::string example_text(const Exercise& exercise, Source::Kind kind) {
  std::string name = id_of(challenges, exercise.challenge);
  if (exercise.hunt != Hunt::none) name.append("/").append(id_of(hunts, exercise.hunt));
  return bindings::call_page("example", name.c_str(),
                             kind == Source::Kind::start ? "start" : "solution")
      .value_or("");
}

std::unique_ptr<workload::Program> load_program(const Exercise& exercise, const Source& source) {
  struct InterpretedProgram : workload::Program {
    std::string text;

    workload::Effects handle(const workload::Call& call) override {
      const auto effects =
          bindings::call_page("interpreter", workload::call_text(call).c_str(),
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
