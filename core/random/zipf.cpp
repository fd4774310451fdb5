#include "random/zipf.hpp"

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// (e^x - 1) / x and log(1 + x) / x, both 1 at 0.
double exp_quotient(double x) {
  return x != 0 ? portable_expm1(x) / x : 1;
}
double log_quotient(double x) {
  return x != 0 ? portable_log1p(x) / x : 1;
}

// 1 + 1/2^s + ... + 1/k^s. Beyond a million the sum would take long; there the Euler-Maclaurin
// formula is exact to the last digit.
double inverse_powers(std::uint32_t first, double exponent) {
  constexpr std::uint32_t many = 1'000'000;
  double sum = 0;
  if (first > many) {
    const double from = many, to = first, span = portable_log(to / from);
    const double low = portable_pow(from, -exponent), high = portable_pow(to, -exponent);
    const double area = from * low * span * exp_quotient((1 - exponent) * span);
    sum = area + (high - low) / 2 + exponent * (low / from - high / to) / 12;
    first = many;
  }
  // The small terms first, so that they are not lost in rounding.
  for (std::uint32_t rank = first; rank > 0; --rank) sum += portable_pow(rank, -exponent);
  return sum;
}

}  // namespace

Zipf::Zipf(std::uint32_t keys, double exponent) : keys_(keys), exponent_(exponent) {
  require_positive("Zipf: the number of keys", keys);
  require_between("Zipf: the exponent", exponent, 0, 20);
  sum_ = inverse_powers(keys, exponent);
  first_area_ = area(1.5) - 1;
  last_area_ = area(keys + 0.5);
  surely_ = 2 - area_inverse(area(2.5) - height(2));
}

double Zipf::probability(std::uint32_t rank) const {
  if (rank < 1 || rank > keys_) throw_out_of_range("Zipf: there is no rank ", rank);
  return height(rank) / sum_;
}

double Zipf::share(std::uint32_t first) const {
  if (first > keys_) throw_out_of_range("Zipf: there are not ", first, " keys");
  return inverse_powers(first, exponent_) / sum_;
}

std::uint32_t Zipf::draw(Generator& rng) const {
  for (;;) {
    const double drawn = last_area_ + uniform_unit(rng) * (first_area_ - last_area_);
    const double x = area_inverse(drawn);
    const double rounded = x + 0.5;
    const std::uint32_t rank = rounded < 1       ? 1
                               : rounded > keys_ ? keys_
                                                 : static_cast<std::uint32_t>(rounded);
    if (rank - x <= surely_ || drawn >= area(rank + 0.5) - height(rank)) return rank;
  }
}

// height() is the sampler's hat (envelope) function x^-s, area() is its integral from 1 to x, and
// area_inverse() is the inverse of area().
double Zipf::height(double x) const {
  return portable_exp(-exponent_ * portable_log(x));
}

double Zipf::area(double x) const {
  const double log_x = portable_log(x);
  return log_x * exp_quotient((1 - exponent_) * log_x);
}

double Zipf::area_inverse(double area) const {
  double t = area * (1 - exponent_);
  if (t < -1 + 1e-15) t = -1 + 1e-15;  // rounding can cause this in the far tail
  return portable_exp(log_quotient(t) * area);
}

}  // namespace distributed
