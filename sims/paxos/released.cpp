// What only the links and embeds of earlier releases need.

#include "paxos/released.hpp"

namespace microsims::paxos_sim {

Released released() {
  return {.only_first =
              "propose-a,propose-b,duel,adopt,reset,proposer-a,proposer-b,acceptor-1,acceptor-2,"
              "acceptor-3"};
}

}  // namespace microsims::paxos_sim
