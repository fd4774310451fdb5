#include "../wind_down.hpp"

namespace write_a_node_ending {

const play::WindDownOf<microsims::Model> ending{"write-a-node", {.slowness = 25}};

}  // namespace write_a_node_ending
