#pragma once
// Lets an algorithm check its own invariants, so that a random run or a fuzzer stops at the step
// that breaks one. The native presets turn the checks on, and every other build compiles them away.

#include <cstdio>
#include <cstdlib>

namespace distributed {

/// Only the core's .cpp files may use `checks_invariants` and invariant(), because no other target
/// defines the macro.
#ifdef MICROSIMS_CHECK_INVARIANTS
constexpr bool checks_invariants = true;
#else
constexpr bool checks_invariants = false;
#endif

/// If checks are on and `holds` is false, prints `rule` and aborts. It doesn't throw, because
/// callers treat exceptions as bad input.
[[gnu::always_inline]] static inline void invariant(bool holds, const char* rule) {
  if (!checks_invariants || holds) return;
  std::fprintf(stderr, "Broken invariant: %s\n", rule);
  std::abort();
}

}  // namespace distributed
