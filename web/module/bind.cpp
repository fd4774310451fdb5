#include "bind.hpp"

#include <emscripten.h>

#include <vector>

// clang-format off
EM_JS(emscripten::EM_VAL, run_callback, (const char* name, const char* first, const char* second), {
  const callback = Module[UTF8ToString(name)];
  const textOf = (pointer) => pointer ? UTF8ToString(pointer) : undefined;
  return Emval.toHandle(callback && callback(textOf(first), textOf(second)));
});
// clang-format on

namespace microsims::bindings {
namespace {

// Each is a name, the type of the result, and those of the parameters. A function holds them, because
// other files add theirs during static initialization.
std::vector<std::vector<const char*>>& known_signatures() {
  static std::vector<std::vector<const char*>> known;
  return known;
}

std::string signatures() {
  Json json;
  json.value(known_signatures());
  return json.text();
}

}  // namespace

void add_signature(const char* name, std::initializer_list<const char*> types) {
  std::vector<const char*>& signature = known_signatures().emplace_back(1, name);
  for (const char* type : types) signature.push_back(type);
}

std::string for_page(const Outcome& outcome) {
  Json json;
  json.object([&] {
    if (outcome.value) json.member("value", *outcome.value);
    if (!outcome.error) return;
    json.member("error", outcome.error->words());
    json.member("isOfType", outcome.error->kind == Error::Kind::type);
  });
  return json.text();
}

std::optional<std::string> call_page(const char* callback, const char* first, const char* second) {
  const val answer = val::take_ownership(run_callback(callback, first, second));
  return answer.isString() ? std::optional{answer.as<std::string>()} : std::nullopt;
}

EMSCRIPTEN_BINDINGS(signatures) {
  emscripten::function("signatures", &signatures);
}

}  // namespace microsims::bindings
