#include "../wind_down.hpp"

namespace read_replica_load_ending {

const play::WindDownOf<microsims::Model> ending{"read-replica-load", {.slowness = 25}};

}  // namespace read_replica_load_ending
