// What only the links and embeds of earlier releases need.

#include "isolation_levels/released.hpp"

namespace microsims::isolation_levels_sim {

Released released() {
  return {.only_first = "step-1,step-2,retry,start-over,level,scenario,reset"};
}

}  // namespace microsims::isolation_levels_sim
