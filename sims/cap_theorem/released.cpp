// What only the links and embeds of earlier releases need.

#include "cap_theorem/released.hpp"

namespace microsims::cap_sim {

Released released() {
  return {.only_first = "write-a,read-b,cut,heal"};
}

}  // namespace microsims::cap_sim
