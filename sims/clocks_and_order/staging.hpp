#pragma once
// What the scene can show. See stage/model/staging.hpp.

namespace microsims::clocks_sim {

enum class Layout { tracks };
enum class Part {
  cleo  ///< the third editor, even before she has an event
};

}  // namespace microsims::clocks_sim
