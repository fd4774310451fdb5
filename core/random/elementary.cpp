#include "random/elementary.hpp"

#include <cstdint>

#include "random/bit_cast.hpp"

namespace distributed {
namespace {

constexpr double ln2_high = 6.93147180369123816490e-01;  // the upper 32 bits of ln 2
constexpr double ln2_low = 1.90821492927058770002e-10;   // the rest
constexpr double inverse_ln2 = 1.44269504088896338700e+00;

double power_of_two(int exponent) {
  return bits_as<double>(static_cast<std::uint64_t>(exponent + 1023) << 52);
}

// c0 + c1 x + c2 x^2 + ...
template <typename... Coefficients>
double polynomial(double x, double c0, Coefficients... higher) {
  if constexpr (sizeof...(higher) == 0) {
    return c0;
  } else {
    return c0 + x * polynomial(x, higher...);
  }
}

// f - 2 atanh(s), where s = f / (2 + f) and |s| < 0.1716. log(1 + f) is f minus this, so the
// leading term is exact.
double log_correction(double f) {
  const double s = f / (2.0 + f);
  const double z = s * s;
  const double w = z * z;  // even and odd powers are summed separately, so the CPU can overlap them
  const double series = polynomial(w, 1.0 / 3, 1.0 / 7, 1.0 / 11, 1.0 / 15, 1.0 / 19) +
                        z * polynomial(w, 1.0 / 5, 1.0 / 9, 1.0 / 13, 1.0 / 17, 1.0 / 21);
  return s * (f - 2.0 * z * series);
}

// (e^r - 1 - r) / r^2 by Taylor, for |r| <= ln 2 / 2.
double exp_series(double r) {
  const double w = r * r;
  return polynomial(w, 1.0 / 2, 1.0 / 24, 1.0 / 720, 1.0 / 40320, 1.0 / 3628800, 1.0 / 479001600,
                    1.0 / 87178291200) +
         r * polynomial(w, 1.0 / 6, 1.0 / 120, 1.0 / 5040, 1.0 / 362880, 1.0 / 39916800,
                        1.0 / 6227020800);
}

// The logarithm of a number that is not positive, finite and normal.
double log_at_the_edge(double x) {
  if (x > 0 && x < infinity) return portable_log(x * 0x1p54) - 54 * (ln2_high + ln2_low);
  return x == 0 ? -infinity : x > 0 ? x : std::numeric_limits<double>::quiet_NaN();
}

}  // namespace

double portable_log(double x) {
  if (!(x >= std::numeric_limits<double>::min() && x < infinity)) return log_at_the_edge(x);
  // x = 2^k * m with sqrt(1/2) <= m < sqrt(2): adding this constant carries into the exponent
  // exactly when the mantissa is above sqrt(2).
  constexpr std::uint64_t one = 0x3ff0000000000000;
  constexpr std::uint64_t root_half = 0x3fe6a09e667f3bcd;
  const std::uint64_t shifted = bits_as<std::uint64_t>(x) + (one - root_half);
  const int k = static_cast<int>(shifted >> 52) - 1023;
  const double f = bits_as<double>((shifted & 0x000fffffffffffff) + root_half) - 1.0;
  return k * ln2_high + (f - (log_correction(f) - k * ln2_low));
}

double portable_log1p(double x) {
  return x > -0.25 && x < 0.4 ? x - log_correction(x) : portable_log(1 + x);
}

double portable_exp(double x) {
  if (!(x >= -746.0)) return x < 0 ? 0.0 : x;  // NaN stays NaN
  if (x > 710.0) return infinity;
  const double scaled = x * inverse_ln2;
  const int k = static_cast<int>(scaled < 0 ? scaled - 0.5 : scaled + 0.5);
  const double high = x - k * ln2_high;
  const double low = k * ln2_low;
  const double r = high - low;  // |r| <= ln 2 / 2
  // Add back the rounding error of high - low as a first-order correction.
  const double lost = (high - r) - low;
  const double result = 1.0 + (r + (r * r * exp_series(r) + lost));
  // In two steps, because 2^k itself is out of range for the smallest and largest results.
  return result * power_of_two(k / 2) * power_of_two(k - k / 2);
}

double portable_expm1(double x) {
  return x > -0.3 && x < 0.3 ? x + x * x * exp_series(x) : portable_exp(x) - 1;
}

double portable_pow(double base, double power) {
  return power == 0 || base == 1 ? 1 : portable_exp(power * portable_log(base));
}

}  // namespace distributed
