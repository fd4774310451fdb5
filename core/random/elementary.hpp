#pragma once
// log and exp that give the same bits on every machine.
//
// The libm of one platform sometimes rounds differently from another's (and may use fused
// multiply-adds). That is enough to change the course of a simulation. These functions use only
// IEEE 754 additions, multiplications and divisions in a fixed order; the error is below 2 units in
// the last place (tested against libm).
//
// portable_log1p and portable_expm1 stay accurate near 0, where the plain functions lose precision:
// portable_log1p(1e-20) is 1e-20, but portable_log(1 + 1e-20) is 0.
//
// Method: range reduction by powers of two, then log through atanh's series and exp through
// Taylor's.

#include <limits>

namespace distributed {

inline constexpr double infinity = std::numeric_limits<double>::infinity();

/// Natural logarithm; minus infinity for 0, NaN below 0 and for NaN.
double portable_log(double x);

/// log(1 + x), accurate even for x near 0; x >= -1.
double portable_log1p(double x);

/// e to the x.
double portable_exp(double x);

/// e^x - 1, accurate even for x near 0.
double portable_expm1(double x);

/// base^power; NaN for a negative base, unless the power is 0. Computed as exp(power * log(base)),
/// so the relative error grows with |power * log(base)|.
double portable_pow(double base, double power);

}  // namespace distributed
