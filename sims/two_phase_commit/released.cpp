// What only the links and embeds of earlier releases need.

#include "two_phase_commit/released.hpp"

namespace microsims::two_phase_commit_sim {

Released released() {
  return {.only_first = "begin,reset,coordinator,node-1,node-2,node-3,node-4,node-5"};
}

}  // namespace microsims::two_phase_commit_sim
