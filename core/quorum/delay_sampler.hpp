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

#include <algorithm>
#include <array>
#include <cstdint>

#include "../random/bit_cast.hpp"
#include "../random/generator.hpp"
#include "latency_models.hpp"

namespace distributed {

class DelaySampler {
 public:
  /// Throws std::out_of_range for an invalid delay.
  explicit DelaySampler(const DelayMixture& delay);

  /// One delay in ms.
  double draw(Generator& rng) const { return delay_at(rng() >> 11); }

  /// The delay in ms at one of 2^53 equally likely steps. Throws std::out_of_range for any other.
  double at(std::uint64_t step) const;

 private:
  double delay_at(std::uint64_t step) const {
    const Branch& branch = branches_[step >= pareto_steps_];
    const double d = static_cast<double>(static_cast<std::int64_t>(step - branch.first_step + 1));
    const auto bits = bits_as<std::uint64_t>(d);
    const Power& power = branch.powers[(bits >> 52) - 1023];
    const Cubic& cubic = branch.cubics[(bits >> 46) & 63];
    const std::uint64_t m_bits = (bits & 0x000fffffffffffff) | one_bits;
    const std::uint64_t left_bits = m_bits & 0xffffc00000000000;
    const double x = bits_as<double>(m_bits) - bits_as<double>(left_bits);
    const double within = cubic[0] + x * (cubic[1] + x * (cubic[2] + x * cubic[3]));
    return (std::max)(power.add + power.multiply * within, branch.least);
  }

  static constexpr std::uint64_t one_bits = 0x3ff0000000000000;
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
