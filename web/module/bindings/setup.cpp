// Prepares the module, and starts sessions. setup.ts describes each call.

#include <forward_list>

#include "../running_sim.hpp"
#include "stage/font/fonts.hpp"
#include "stage/text/text.hpp"
#include "stage/text/wording.hpp"

namespace microsims::bindings {
namespace {

// The first is in use. The others are kept, because a running session may refer to their strings.
std::forward_list<StringTable> string_tables;

std::string version() {
  return MICROSIMS_VERSION;
}

void set_font(const val& bytes) {
  set_font_file(bytes.as<std::string>());
}

std::string use_texts(const std::string& table) {
  StringTable& new_table = string_tables.emplace_front(module_sim().texts());
  std::string first_problem;
  for (std::string_view rest = table; !rest.empty();) {
    const std::string_view key = take_until(rest, '\0');
    const auto error = new_table.set(key, take_until(rest, '\0'));
    if (error && first_problem.empty()) first_problem = error->words();
  }
  set_string_table(&new_table);
  return first_problem;
}

void start(double seed) {
  start_session(static_cast<std::uint32_t>(seed));
}

void begin_scratch_session(double seed) {
  running_sim.set_aside = std::move(running_sim.session);
  start(seed);
}

void end_scratch_session() {
  running_sim.session = std::move(running_sim.set_aside);
}

}  // namespace

EMSCRIPTEN_BINDINGS(setup) {
  BIND(version);
  BIND(set_font);
  BIND(use_texts);
  BIND(start);
  BIND(begin_scratch_session);
  BIND(end_scratch_session);
}

}  // namespace microsims::bindings
