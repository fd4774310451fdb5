// What only the links and embeds of earlier releases need.

#include "consistency_levels/released.hpp"

namespace microsims::levels_sim {

Released released() {
  return {.only_first = "write,node,read", .only_explore = "lag,second-register,cut"};
}

}  // namespace microsims::levels_sim
