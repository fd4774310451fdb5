#pragma once
// Commit wait: because clocks disagree, a writer waits before it acknowledges a write. If it waits
// out the clock uncertainty, later writes get later timestamps.
//
//   misordered_by_law(7, 0);      // 0.5: clocks err by up to 7 ms, and writers do not wait
//   misordered_by_law(7, 14);     // 0: a wait of twice the uncertainty is always enough
//
// A write gets its timestamp from a clock that errs by up to `uncertainty` either way, uniformly.
// As soon as the write is acknowledged, another client writes and gets its timestamp from a second,
// independent clock. If the later write gets the earlier timestamp, the last write does not win.
//
// Source: J. C. Corbett et al., "Spanner: Google's Globally-Distributed Database", OSDI 2012,
// section 4.1.2, commit wait; Spanner's clock uncertainty at the time was typically 1 to 7 ms.

#include "../random/generator.hpp"

namespace distributed::replication {

/// The probability that two consecutive writes get timestamps in the wrong order. For uncertainty u
/// and wait w, in the same unit, it is (2u - w)² / 8u², or 0 if w >= 2u. Throws std::out_of_range
/// unless both are at least 0 and the uncertainty is finite.
double misordered_by_law(double uncertainty, double wait);

/// Estimates misordered_by_law() by simulating `trials` pairs of writes. Throws as that function
/// does, and std::invalid_argument if `trials` is less than 1.
double misordered(double uncertainty, double wait, int trials, Generator& rng);

}  // namespace distributed::replication
