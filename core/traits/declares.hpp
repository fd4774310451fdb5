#pragma once
// Whether a class has a member with some name, whatever its signature. A template that calls an
// optional member uses this to reject one that it can't call, instead of ignoring it.
//
// DISTRIBUTED_DECLARES(key) defines the concept declares_key<Type>. It ignores enumerators. In a
// final class, it finds only a public member that is neither overloaded nor a template.

#include <type_traits>

namespace distributed {

/// A name is ambiguous here if both classes have it, even if it is private or overloaded.
template <typename First, typename Second>
struct BothBases : First, Second {};

}  // namespace distributed

// clang-format off
#define DISTRIBUTED_DECLARES(name)                                                          \
  struct NameOf_##name { int name; };                                                       \
  template <typename Type>                                                                  \
  concept declares_##name =                                                                 \
      !requires { requires std::is_enum_v<decltype(Type::name)>; } &&                       \
      (requires { &Type::name; } ||                                                         \
       (!std::is_final_v<Type> &&                                                           \
        !requires { &BothBases<std::remove_const_t<Type>, NameOf_##name>::name; }))
// clang-format on
