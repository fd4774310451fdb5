// What only the links and embeds of earlier releases need.

#include "replica_repair/released.hpp"

namespace microsims::repair_sim {

Released released() {
  return {.only_first = "write,delete,read,compare,days-later,reset"};
}

}  // namespace microsims::repair_sim
