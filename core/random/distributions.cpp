#include "random/distributions.hpp"

#include <cmath>
#include <numeric>

#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {

double uniform_between(Generator& rng, double low, double high) {
  const double unit = uniform_unit(rng);
  const double width = high - low;
  const double drawn = std::isinf(width) ? low * (1 - unit) + high * unit : low + width * unit;
  return drawn == high ? low : drawn;  // the sum can round up to the excluded end
}

double exponential(Generator& rng, double rate) {
  if (!(rate >= 0)) throw_out_of_range("exponential: the rate is ", rate, ", must be at least 0");
  const double wait = -portable_log(uniform_positive(rng));
  return rate > 0 ? wait / rate : infinity;
}

double pareto(Generator& rng, double scale, double shape) {
  if (!(scale > 0 && shape > 0))
    throw_out_of_range("pareto: scale and shape are ", scale, " and ", shape, ", must be above 0");
  return scale * portable_exp(-portable_log(uniform_positive(rng)) / shape);
}

double normal(Generator& rng, double mean, double deviation) {
  for (;;) {
    const double x = 2.0 * uniform_unit(rng) - 1.0;
    const double y = 2.0 * uniform_unit(rng) - 1.0;
    const double square = x * x + y * y;
    if (square >= 1.0 || square == 0.0) continue;
    // sqrt is exact to the last bit by IEEE 754, unlike log and exp.
    return mean + deviation * x * std::sqrt(-2.0 * portable_log(square) / square);
  }
}

std::vector<std::uint32_t> sample(Generator& rng, std::uint32_t population, std::uint32_t count) {
  if (count > population) {
    throw_invalid_argument("sample: cannot take more items than the population has");
  }
  std::vector<std::uint32_t> items(population);
  std::iota(items.begin(), items.end(), 0u);
  for (std::uint32_t i = 0; i < count; ++i) {
    std::swap(items[i], items[i + uniform_below(rng, population - i)]);
  }
  items.resize(count);
  return items;
}

}  // namespace distributed
