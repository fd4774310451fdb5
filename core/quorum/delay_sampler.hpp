#pragma once
// Samples a DelayMixture with two table lookups, with bit-identical results on every platform.
//
//   const DelaySampler delay{lnkd_ssd().write};
//   double milliseconds = delay.draw(rng);        // consumes exactly one number from rng
//
// This is inverse transform sampling without calls to log or pow. The random number is one of 2^53
// equally likely steps, which are divided between the mixture's two branches. If the chosen branch
// has `count` steps and this is the d-th, then u = d/count is uniform. With d = 2^e * m and 1 <= m
// < 2, and Pareto shape a, the delay is
//
//   exponential   -ln(u)/rate            = -ln(2^e/count)/rate  +  -ln(m)/rate
//   Pareto         minimum * u^(-1/a)    = minimum * (2^e/count)^(-1/a)  *  m^(-1/a)
//
// The first part is looked up in a table indexed by e. The second is approximated by one cubic for
// each 64th of [1, 2). That leaves only additions, multiplications and exact conversions, and no
// conditional jump to mispredict. The relative error is below 1e-8 for shapes of 0.5 and more.
//
// Source of the idea: interpolated inversion, L. Devroye, "Non-Uniform Random Variate Generation",
// Springer, 1986, sections II.2 and III.3.

#include <array>
#include <cstdint>

#include "../random/generator.hpp"
#include "latency_models.hpp"

namespace distributed {

class DelaySampler {
 public:
  /// Throws std::out_of_range for an invalid delay.
  explicit DelaySampler(const DelayMixture& delay);

  /// One delay in ms.
  double draw(Generator& rng) const { return at(rng() >> 11); }

  /// The delay in ms at one of 2^53 equally likely steps. Throws std::out_of_range for any other.
  /// It isn't inline, because a caller's compiler may fuse its multiplications and additions.
  double at(std::uint64_t step) const;

 private:
  static constexpr int pieces = 64;

  struct Power {
    double add = 0, multiply = 0;
  };
  using Cubic = std::array<double, 4>;

  struct Branch {
    std::uint64_t first_step = 0;
    double least = 0;  // lower bound, to guard against rounding error
    std::array<Power, 54> powers{};
    std::array<Cubic, pieces> cubics{};
  };

  static Branch pareto_branch(const DelayMixture& delay, std::uint64_t steps);
  static Branch exponential_branch(const DelayMixture& delay, std::uint64_t first_step);

  std::uint64_t pareto_steps_;
  std::array<Branch, 2> branches_;
};

}  // namespace distributed
