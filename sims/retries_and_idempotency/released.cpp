// What only the links and embeds of earlier releases need.

#include "retries_and_idempotency/released.hpp"

namespace microsims::retries_sim {

Released released() {
  return {.only_first = "pay,retry,lose,dedupe,reset,server"};
}

}  // namespace microsims::retries_sim
