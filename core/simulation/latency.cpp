#include "simulation/latency.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"

namespace distributed::simulation {

Latency Latency::constant(Time delay) {
  validate_at_least("Latency::constant: the delay", delay, 0);
  return {Kind::constant, delay, 0, 0};
}

Latency Latency::uniform(Time low, Time high) {
  validate_between("Latency::uniform: the lower bound", low, 0, high);
  return {low == high ? Kind::constant : Kind::uniform, low, high, 0};
}

Latency Latency::exponential(Time minimum, Time mean_wait) {
  validate_at_least("Latency::exponential: the minimum", minimum, 0);
  validate_at_least("Latency::exponential: the mean wait", mean_wait, 0);
  return {mean_wait == 0 ? Kind::constant : Kind::exponential, minimum, mean_wait, 0};
}

Latency Latency::pareto(Time minimum, double shape) {
  validate_at_least("Latency::pareto: the minimum", minimum, 0);
  validate_positive("Latency::pareto: the shape", shape);
  return {minimum == 0 ? Kind::constant : Kind::pareto, minimum, 0, shape};
}

Time Latency::draw_random(Generator& rng) const {
  const double first = static_cast<double>(first_), second = static_cast<double>(second_);
  switch (kind_) {
    case Kind::uniform: {
      const double drawn = uniform_between(rng, first, second);
      // Beyond 2^53, rounding can leave the range, and even that of a Time.
      return drawn < second ? std::max(first_, static_cast<Time>(drawn)) : second_ - 1;
    }
    case Kind::exponential:
      return microseconds(first + distributed::exponential(rng, 1.0 / second));
    case Kind::pareto:
      return microseconds(distributed::pareto(rng, first, shape_));
    case Kind::constant:
      break;
  }
  return first_;
}

double Latency::mean() const {
  const double first = static_cast<double>(first_), second = static_cast<double>(second_);
  switch (kind_) {
    case Kind::uniform:
      return (first + second) / 2;
    case Kind::exponential:
      return first + second;
    case Kind::pareto:
      if (shape_ <= 1) return infinity;
      return first + first / (shape_ - 1);  // this form also works for an infinite shape
    case Kind::constant:
      break;
  }
  return first;
}

}  // namespace distributed::simulation
