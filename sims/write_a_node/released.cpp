// What only the links and embeds of earlier releases need.

#include "write_a_node/released.hpp"

namespace microsims::write_a_node_sim {

Released released() {
  return {.only_first = "challenge,run,find,reset"};
}

}  // namespace microsims::write_a_node_sim
