// What only the links and embeds of earlier releases need.

#include "grow_a_database/released.hpp"

namespace microsims::growth_sim {

Released released() {
  return {.only_first = "grow,remedy,apply,take-back,reset"};
}

}  // namespace microsims::growth_sim
