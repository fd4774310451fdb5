#include "../wind_down.hpp"

namespace grow_a_database_ending {

const play::WindDownOf<microsims::Model> ending{"grow-a-database", {.slowness = 5}};

}  // namespace grow_a_database_ending
