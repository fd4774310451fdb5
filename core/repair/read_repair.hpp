#pragma once
// How many rows stay stale with read repair alone, which fixes only the rows that are read.
//
//   still_old_by_law(1000, 0, 2300);       // 0.1: all rows are read equally often
//   still_old_by_law(1000, 1, 2300);       // 0.463: a few rows are popular; most are rarely read
//   reads_until_none_is_old(1000, 0);      // 7598
//
// All rows start out stale. If each read picks row i with probability p_i, the expected fraction of
// rows that have never been read is Σ (1 − p_i)^reads / rows.

#include <cstdint>

#include "../random/generator.hpp"

namespace distributed {

/// The expected fraction of rows still stale after `reads` reads, which follow Zipf's law with
/// `exponent` (0 is uniform). Throws std::out_of_range if Zipf rejects the arguments, or if reads <
/// 0.
double still_old_by_law(std::uint32_t rows, double exponent, double reads);

/// The number of reads after which the expected number of stale rows is below 1/2.
double reads_until_none_is_old(std::uint32_t rows, double exponent);

/// The fraction of rows still stale in one simulated run.
double still_old(std::uint32_t rows, double exponent, std::uint32_t reads, Generator& rng);

}  // namespace distributed
