// The bindings for Write a Node, with types in web/module/engine.ts. The page installs two callbacks on
// the module: `interpreter` runs the user's code, and `example` supplies starter code and solutions.
//
// Every sim's page downloads the bound functions and whatever they call directly. To keep that small,
// they only make virtual calls on EditorState, whose implementation ships with Write a Node alone.

#include <emscripten.h>
#include <emscripten/bind.h>
#include <emscripten/val.h>

#include <utility>

#include "bindings.hpp"
#include "write_a_node/model/model.hpp"
#include "write_a_node/model/programs.hpp"

using emscripten::val;
using namespace microsims;

namespace {

// clang-format off
// Properties are quoted so the Closure Compiler won't rename them.
EM_JS(emscripten::EM_VAL, call_page, (bool use_example_callback, const char* first_argument, const char* second_argument), {
  const callback = Module[use_example_callback ? "example" : "interpreter"];
  return Emval.toHandle(callback && callback(UTF8ToString(first_argument), second_argument ? UTF8ToString(second_argument) : undefined));
});
// clang-format on

/// Calls the page's `example` or `interpreter` callback. Returns nullopt if it isn't installed.
std::optional<std::string> call_page_callback(bool use_example_callback, const char* first_argument,
                                              const char* second_argument) {
  const val answer =
      val::take_ownership(call_page(use_example_callback, first_argument, second_argument));
  return answer.isString() ? std::optional{answer.as<std::string>()} : std::nullopt;
}

std::string program() {
  const EditorState* editor = page_session().editor();
  return editor ? editor->program(page_session().model()) : std::string{};
}

std::string set_program(const val& text) {
  EditorState* editor = page_session().editor();
  if (!editor || !text.isString()) {
    return report_change(
        Error{Error::Kind::type, editor ? "program takes a text" : "this sim has no program"});
  }
  return report_change(editor->set_program(page_session(), text.as<std::string>(), false));
}

/// Does one slice of the search for a failing seed. Returns whether there is more to do.
bool continue_search() {
  Session& session = page_session();
  if (!session.run().working()) return false;
  session.editor()->work(session);
  report_change({});
  return session.run().working();
}

std::string trace() {
  const Session& session = page_session();
  if (!session.editor()) return "null";
  return static_cast<const write_a_node_sim::WriteANode&>(session.model()).trace();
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
  return call_page_callback(true, name.c_str(), kind == Source::Kind::start ? "start" : "solution")
      .value_or("");
}

std::unique_ptr<workload::Program> load_program(const Exercise& exercise, const Source& source) {
  struct InterpretedProgram : workload::Program {
    std::string text;

    workload::Effects handle(const workload::Call& call) override {
      const auto effects =
          call_page_callback(false, workload::call_text(call).c_str(),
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
  emscripten::function("program", &program);
  emscripten::function("setProgram", &set_program);
  emscripten::function("findMore", &continue_search);
  emscripten::function("stopSearch", &stop_search);
  emscripten::function("trace", &trace);
}
