// What only the links and embeds of earlier releases need.

#include "leader_election/released.hpp"

namespace microsims::election_sim {

Released released() {
  return {.only_first = "crash-leader,restart,reset"};
}

}  // namespace microsims::election_sim
