#pragma once
// The row of a table that checks that a call throws and leaves its object as it was.

#include <catch2/catch_test_macros.hpp>
#include <functional>
#include <stdexcept>
#include <type_traits>
#include <vector>

namespace rejected_calls {

// `future` uses a copy of the object, so it also shows a change that no accessor does.
template <typename Object, typename Future>
void check_rejects(const char* name, const Object& object, Future future,
                   const std::vector<std::function<void(std::type_identity_t<Object>&)>>& calls) {
  Object untouched = object;
  const auto expected = future(untouched);
  for (std::size_t call = 0; call < calls.size(); ++call) {
    CAPTURE(name, call);
    Object tested = object;
    CHECK_THROWS_AS(calls[call](tested), std::logic_error);
    CHECK((future(tested) == expected));
  }
}

// For a call without an object.
#define REJECTS(...) CHECK_THROWS_AS((__VA_ARGS__), std::logic_error)

}  // namespace rejected_calls
