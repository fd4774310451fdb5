#pragma once
// Formats numbers without printf, whose floating-point support would add more to a page's Wasm
// module than all the quorum formulas together.

#include <string>

namespace distributed {

/// A number as a person writes it: at most `decimals` decimals, no trailing zeros, ties rounded
/// away from zero; "infinity" and "not a number" in words. Throws std::out_of_range unless
/// `decimals` is 0 to 9.
std::string number_text(double value, int decimals = 2);

/// The shortest text with up to 12 significant digits, in a form that JSON accepts: "0.125",
/// "1.5e-07". Throws std::invalid_argument unless the value is finite.
std::string significant_text(double value);

}  // namespace distributed
