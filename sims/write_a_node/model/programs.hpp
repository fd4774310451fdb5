#pragma once
// Where the programs come from. programs.cpp has C++ programs from the core, for the desktop and the
// tests; the WebAssembly module links web/module/bindings/write_a_node.cpp in its place, which asks the
// page's interpreter.

#include <memory>
#include <string>

#include "write_a_node/model/challenges.hpp"

namespace microsims::write_a_node_sim {

struct Source {
  enum class Kind { start, solution, own };

  Kind kind = Kind::start;
  std::string text{};  // only for Kind::own

  bool operator==(const Source&) const = default;
};

/// The text of the starter program or of the solution; empty where these are C++.
std::string example_text(const Exercise& exercise, Source::Kind kind);

std::unique_ptr<workload::Program> load_program(const Exercise& exercise, const Source& source);

/// For a program that needs an interpreter where there is none: each call of it fails, and says so.
std::unique_ptr<workload::Program> missing_interpreter();

}  // namespace microsims::write_a_node_sim
