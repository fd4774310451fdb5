#include "text/number.hpp"

#include <cmath>
#include <cstdint>

#include "internal/whole_power.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

constexpr int significant = 12;

// `digits` with the decimal point `decimals` places from the right, without trailing zeros.
std::string with_point(std::uint64_t digits, int decimals) {
  while (decimals > 0 && digits % 10 == 0) digits /= 10, --decimals;
  std::string text = std::to_string(digits);
  if (decimals == 0) return text;
  const auto behind = static_cast<std::size_t>(decimals);
  if (text.size() <= behind) text.insert(0, behind + 1 - text.size(), '0');
  text.insert(text.size() - behind, 1, '.');
  return text;
}

// Powers of ten are exact up to 10^22. From 10^300 on, this takes two steps to avoid overflow.
double times_power_of_ten(double value, int exponent) {
  if (exponent < 0) return value / whole_power(10, -exponent);
  if (exponent < 300) return value * whole_power(10, exponent);
  return value * 1e300 * whole_power(10, exponent - 300);
}

}  // namespace

std::string number_text(double value, int decimals) {
  if (decimals < 0 || decimals > 9)
    throw_out_of_range("number_text: decimals is ", decimals, ", must be 0 to 9");
  if (std::isnan(value)) return "not a number";
  if (std::isinf(value)) return value < 0 ? "-infinity" : "infinity";
  const double size = std::fabs(value);
  const double scale = whole_power(10, decimals);
  if (size * scale >= 1e18) return significant_text(value);
  // A large product is rounded, which would show as decimals that the value doesn't have.
  const double whole = size * scale < 0x1p50 ? 0 : std::floor(size);
  const auto digits = static_cast<std::uint64_t>(whole) * static_cast<std::uint64_t>(scale) +
                      static_cast<std::uint64_t>(std::round((size - whole) * scale));
  const std::string text = with_point(digits, decimals);
  return value < 0 && digits > 0 ? "-" + text : text;
}

std::string significant_text(double value) {
  if (!std::isfinite(value)) throw_invalid_argument("significant_text: the value is ", value);
  if (value == 0) return "0";
  const double size = std::fabs(value);
  int exponent = static_cast<int>(std::floor(std::log10(size)));
  const int shift = significant - 1 - exponent;
  double scaled = times_power_of_ten(size, shift);
  if (std::nearbyint(scaled) >= 1e12) scaled /= 10, ++exponent;
  auto digits = static_cast<std::uint64_t>(std::nearbyint(scaled));
  const bool plain = exponent >= -4 && exponent < significant;
  std::string text;
  if (plain && exponent >= 0) {
    text = with_point(digits, significant - 1 - exponent);
  } else if (plain) {
    while (digits % 10 == 0) digits /= 10;
    text =
        "0." + std::string(static_cast<std::size_t>(-exponent - 1), '0') + std::to_string(digits);
  } else {
    text = with_point(digits, significant - 1) + (exponent < 0 ? "e-" : "e+") +
           (std::abs(exponent) < 10 ? "0" : "") + std::to_string(std::abs(exponent));
  }
  return value < 0 ? "-" + text : text;
}

}  // namespace distributed
