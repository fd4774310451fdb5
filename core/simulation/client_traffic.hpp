#pragma once
// How many messages a protocol has sent between its clients and its servers. Without a Recorder,
// this is how simulation/harness.hpp notices a request that gets no reply.

#include <cstdint>

namespace distributed::simulation {

struct ClientTraffic {
  std::uint64_t requests = 0;  ///< from a client to a server
  std::uint64_t replies = 0;   ///< from a server to a client
};

}  // namespace distributed::simulation
