// What only the links and embeds of earlier releases need.

#include "replication_lag/released.hpp"

namespace microsims::replication_lag_sim {

Released released() {
  return {.only_first = "write,read,crash-leader",
          .only_explore = "acks,ack-timeout,far-replica,cut-leader,remedy"};
}

}  // namespace microsims::replication_lag_sim
