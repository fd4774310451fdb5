#pragma once
// How a checker that must answer yes or no says that it can't.

#include "../../history/verdict.hpp"
#include "../../text/error.hpp"

namespace distributed::history {

/// Throws Undecided, which the harness doesn't mistake for an exception from the protocol.
template <typename... Pieces>
[[noreturn]] void throw_undecided(const Pieces&... pieces) {
#ifdef __EMSCRIPTEN__
  throw_runtime_error(pieces...);  // which has no type there, and no text in a release build
#else
  throw_error<Undecided>(phrase({pieces...}));
#endif
}

}  // namespace distributed::history
