#pragma once
// The kind of design that is cheapest for each of a grid of workloads. The grid is built around one
// workload, so that the cell for that workload is exact rather than a near neighbor.

#include <algorithm>
#include <cmath>
#include <cstdint>

#include "growth/shop.hpp"

namespace microsims {

struct DesignMap {
  static constexpr int columns = 10, max_rows = 6;
  enum Kind : std::uint8_t { none, one, replicas, shards };

  int rows = 0, own_row = 0, own_column = 0;
  double requests[columns] = {}, write_shares[max_rows] = {};
  Kind kinds[max_rows][columns] = {};
};

/// Each column doubles the traffic and the data, and each row adds 20 percentage points of writes.
inline DesignMap map_designs(const distributed::growth::Demand& own,
                             const distributed::growth::Goals& goals,
                             const distributed::growth::Costs& costs) {
  constexpr double step = 0.2, tolerance = 1e-6, fewest_requests = 500;
  DesignMap map;
  map.own_column = static_cast<int>(std::log2(own.requests / fewest_requests));
  map.own_row = static_cast<int>(own.write_share / step + tolerance);
  map.rows = map.own_row + 1 + static_cast<int>((1 - own.write_share) / step + tolerance);
  for (int row = 0; row < map.rows; ++row) {
    distributed::growth::Demand demand = own;
    demand.write_share = std::clamp(own.write_share + step * (row - map.own_row), 0., 1.);
    map.write_shares[row] = demand.write_share;
    for (int column = 0; column < DesignMap::columns; ++column) {
      const double scale = std::exp2(column - map.own_column);
      demand.requests = map.requests[column] = scale * own.requests;
      demand.rows = scale * own.rows;
      const auto setup = distributed::growth::cheapest(demand, goals, costs);
      map.kinds[row][column] = !setup                ? DesignMap::none
                               : setup->shards > 1   ? DesignMap::shards
                               : setup->replicas > 0 ? DesignMap::replicas
                                                     : DesignMap::one;
    }
  }
  return map;
}

}  // namespace microsims
