#pragma once
// The random choices that a nemesis makes.

#include <algorithm>
#include <cstdint>
#include <initializer_list>

#include "../random/distributions.hpp"
#include "../text/error.hpp"
#include "plan.hpp"

namespace distributed::workload {

class Dice {
 protected:
  Dice(std::uint32_t nodes, Generator rng) : nodes_(nodes), rng_(rng) {
    if (nodes < 2) throw_invalid_argument("nemesis: it takes two nodes or more");
  }

  bool chance(std::uint32_t percent) { return uniform_below(rng_, 100) < percent; }
  std::uint32_t one_of(std::initializer_list<std::uint32_t> choices) {
    return choices.begin()[uniform_below(rng_, static_cast<std::uint32_t>(choices.size()))];
  }
  Time one_of_ms(std::initializer_list<std::uint32_t> choices) {
    return one_of(choices) * millisecond;
  }
  Time around(Time typical) {
    return (std::max)(millisecond, time_between(rng_, typical / 2, 3 * typical / 2));
  }
  NodeId any_node() { return uniform_below(rng_, nodes_); }
  NodeId other_than(NodeId node) { return (node + 1 + uniform_below(rng_, nodes_ - 1)) % nodes_; }

  std::uint32_t nodes_;
  Generator rng_;
};

}  // namespace distributed::workload
