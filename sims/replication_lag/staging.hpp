#pragma once
// What the scene can show. See stage/model/staging.hpp.

namespace microsims::replication_lag_sim {

enum class Layout { site };
enum class Part {
  positions,   ///< the number of each log entry
  stale_only,  ///< no verdict on monotonic reads, which the story hasn't named yet
  timings      ///< the latency of each link
};

}  // namespace microsims::replication_lag_sim
