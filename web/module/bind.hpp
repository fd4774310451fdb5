#pragma once
// Makes a C++ function a method of the page's Engine. Each file in bindings/ has the functions for one job,
// and a twin with their TypeScript types:
//
//   playback.cpp    Outcome seek(const val& seconds) { ... }    and    BIND(seek);
//   playback.ts     seek(seconds: unknown): void;
//
// The name is the same in both, apart from its case: go_to_mark is goToMark. The type of the result says
// what connect.mjs does with it. It parses a Json, and throws the error of an Outcome.

#include <emscripten/bind.h>
#include <emscripten/val.h>

#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "stage/text/error.hpp"
#include "stage/text/json.hpp"

#define BIND(function) ::microsims::bindings::bind<function>(#function, function)

namespace microsims::bindings {

using emscripten::val;

/// The result of a call that can fail.
struct Outcome {
  std::optional<Error> error{};
  std::optional<std::string> value{};
};

/// The form in which a result crosses to JavaScript.
std::string for_page(const Outcome& outcome);
inline std::string for_page(const Json& json) {
  return json.text();
}
template <typename Plain>
Plain for_page(Plain value) {
  return value;
}

template <typename Type>
constexpr const char* type_name() {
  using Bare = std::remove_cvref_t<Type>;
  if (std::is_void_v<Bare>) return "void";
  if (std::is_same_v<Bare, bool>) return "boolean";
  if (std::is_arithmetic_v<Bare>) return "number";
  if (std::is_same_v<Bare, std::string>) return "string";
  if (std::is_same_v<Bare, Json>) return "json";
  if (std::is_same_v<Bare, Outcome>) return "outcome";
  return "unknown";
}

/// Adds a binding to the list that connect.mjs reads. `types` is that of the result, then the parameters'.
void add_signature(const char* name, std::initializer_list<const char*> types);

template <auto function, typename Result, typename... Parameters>
void bind(const char* name, Result (*)(Parameters...)) {
  add_signature(name, {type_name<Result>(), type_name<Parameters>()...});
  if constexpr (std::is_void_v<Result>) {
    emscripten::function(name, function);
  } else {
    emscripten::function(
        name, +[](Parameters... arguments) { return for_page(function(arguments...)); });
  }
}

/// Calls a function that the page has put on the module. Returns nothing unless that exists and
/// returns a string. Use it rather than a new EM_JS, so that all sims can share Emscripten's script.
std::optional<std::string> call_page(const char* callback, const char* first = nullptr,
                                     const char* second = nullptr);

}  // namespace microsims::bindings
