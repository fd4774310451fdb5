#pragma once
// Zipf's law: the k-th most frequent of n keys is drawn with probability proportional to 1/k^s.
//
//   const Zipf names(100000, 1.0);
//   names.probability(1);                    // 0.0827: the top name is 1 in 12 draws
//   names.share(100);                        // 0.429: the top 100 names together
//   names.draw(rng);                         // 1 ... 100000
//
// s = 0 is uniform, and s is about 1 for words and names. A larger s concentrates more of the draws
// on the first few keys.
//
// Drawing uses rejection sampling and takes 1.1 tries on average. It needs no table, so a Zipf is
// cheap to copy.
//
// Source: W. Hoermann and G. Derflinger, "Rejection-Inversion to Generate Variates from Monotone
// Discrete Distributions", ACM TOMACS 6(3), 1996, in the form of Apache Commons'
// RejectionInversionZipfSampler, which also holds for s = 1.

#include <cstdint>

#include "generator.hpp"

namespace distributed {

class Zipf {
 public:
  /// Takes time proportional to min(keys, 1,000,000). Throws std::out_of_range unless keys >= 1 and
  /// 0 <= exponent <= 20.
  Zipf(std::uint32_t keys, double exponent);

  std::uint32_t keys() const { return keys_; }
  double exponent() const { return exponent_; }

  /// Probability of the rank-th most frequent key. Throws std::out_of_range unless rank is 1 to
  /// keys.
  double probability(std::uint32_t rank) const;

  /// The probability of the `first` most frequent keys together. Takes time proportional to
  /// min(first, 1,000,000). Throws std::out_of_range if `first` is more than keys().
  double share(std::uint32_t first) const;

  /// Draws a key and returns its rank, from 1 (the most frequent) to keys().
  std::uint32_t draw(Generator& rng) const;

 private:
  double height(double x) const;
  double area(double x) const;
  double area_inverse(double area) const;

  std::uint32_t keys_;
  double exponent_;
  double sum_;  // the sum of 1/k^s over all ranks k
  double first_area_, last_area_, surely_;
};

}  // namespace distributed
