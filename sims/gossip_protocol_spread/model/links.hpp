#pragma once
// When flooding, each node tells two fixed neighbors, once.

#include <cstdint>

namespace microsims::gossip_sim {

struct Link {
  std::uint32_t from;
  std::uint32_t to;
};

/// Node 12 is the only one with a single incoming link, and Node 6 the only one with three.
inline constexpr Link links[] = {
    {0, 1},  {0, 4}, {1, 0}, {1, 5}, {2, 1}, {2, 7}, {4, 5},  {4, 8},  {5, 0},   {5, 2},  {6, 9},
    {6, 10}, {7, 2}, {7, 6}, {8, 4}, {8, 5}, {9, 8}, {9, 10}, {10, 9}, {10, 11}, {11, 6}, {11, 7}};
constexpr int most_cuts = 2;

}  // namespace microsims::gossip_sim
