#pragma once
// Random distributions that give the same results on every machine and with every standard library.
//
//   Generator rng{seed};
//   uniform_below(rng, 6);            // 0 ... 5
//   uniform_unit(rng);                // [0, 1)
//   exponential(rng, 2.0);            // mean 1/2
//   sample(rng, 5, 3);                // three distinct numbers from 0 ... 4

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "generator.hpp"

namespace distributed {

/// Uniform in [0, bound), without bias; 0 if bound is 0.
/// Source: D. Lemire, "Fast Random Integer Generation in an Interval", ACM TOMACS 29(1), 2019.
inline std::uint32_t uniform_below(Generator& rng, std::uint32_t bound) {
  std::uint64_t product = (rng() >> 32) * bound;
  if (static_cast<std::uint32_t>(product) < bound) {
    const std::uint32_t threshold = (0u - bound) % bound;
    while (static_cast<std::uint32_t>(product) < threshold) product = (rng() >> 32) * bound;
  }
  return static_cast<std::uint32_t>(product >> 32);
}

/// Uniform in [0, 1): a multiple of 2^-53.
inline double uniform_unit(Generator& rng) {
  return static_cast<double>(rng() >> 11) * 0x1.0p-53;
}

/// Uniform in (0, 1]: safe to take the logarithm of.
inline double uniform_positive(Generator& rng) {
  return static_cast<double>((rng() >> 11) + 1) * 0x1.0p-53;
}

/// Uniform in [low, high), or `low` if both are equal.
double uniform_between(Generator& rng, double low, double high);

/// True with the given probability; never if it is 0 or less, always if it is 1 or more.
inline bool bernoulli(Generator& rng, double probability) {
  return uniform_unit(rng) < probability;
}

/// Exponential with the given rate (mean 1/rate), by inversion. A rate of 0 gives infinity. Throws
/// std::out_of_range unless rate >= 0.
double exponential(Generator& rng, double rate);

/// Pareto with scale x_m (its minimum) and shape alpha, by inversion. Throws std::out_of_range
/// unless both are above 0.
double pareto(Generator& rng, double scale, double shape);

/// Normal with the given mean and standard deviation. G. Marsaglia's polar method. It uses only one
/// value of each pair, so that a draw depends on the generator's state alone.
double normal(Generator& rng, double mean, double deviation);

/// Shuffles in place, each order equally likely (Fisher and Yates, in Durstenfeld's form).
template <typename T>
void shuffle(Generator& rng, std::vector<T>& items) {
  for (std::size_t i = items.size(); i > 1; --i) {
    const std::size_t j = uniform_below(rng, static_cast<std::uint32_t>(i));
    std::swap(items[i - 1], items[j]);
  }
}

/// `count` different numbers from 0 ... population - 1 in random order, each selection equally
/// likely. Throws std::invalid_argument if count > population.
std::vector<std::uint32_t> sample(Generator& rng, std::uint32_t population, std::uint32_t count);

}  // namespace distributed
