#pragma once

namespace distributed {

/// By squaring; std::pow would be a kilobyte and differ between libraries. Powers of ten are exact
/// up to 10^22.
double whole_power(double base, auto exponent) {
  double power = 1;
  for (; exponent > 0; exponent /= 2, base *= base) {
    if (exponent % 2 == 1) power *= base;
  }
  return power;
}

}  // namespace distributed
