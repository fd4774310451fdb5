#pragma once

#include <span>
#include <string_view>

#include "stage/migrations/stored_link.hpp"

namespace microsims {

struct Migration {
  std::string_view sim_id;  // or "*"
  /// The last value of `link-version` that needs it: a release, or "2" for those that recorded none.
  std::string_view until;
  void (*rewrite)(StoredLink&);
};

/// In the order in which they apply.
std::span<const Migration> migrations();

}  // namespace microsims
