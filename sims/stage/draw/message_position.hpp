#pragma once
// Where a recorded message is on its way, for drawing it.

#include <optional>

#include "stage/model/record.hpp"

namespace microsims {

/// How long a lost or rejected message stays visible.
constexpr Microseconds fade_duration = 600'000us;

struct MessagePosition {
  float share;              // progress along its path, from 0 to 1
  float opacity = 1;        // fades out after a loss or rejection
  bool has_failed = false;  // it was lost or rejected
};
/// Where a message is at a given run time, or nullopt before it is sent and once it has disappeared.
std::optional<MessagePosition> place_of(const Message& message, Microseconds now);

}  // namespace microsims
