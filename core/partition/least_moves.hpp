#pragma once
// Lower bounds on the rows that rebalancing must move, to compare with what a method does move.
//
//   least_moves_to_even(std::vector<std::size_t>{20, 20, 20}, 60, 4);   // 15: a shard was added
//   least_moves_to_even(std::vector<std::size_t>{20, 20}, 60, 2);       // 20: a third shard left
//   least_moves(sizes_before, sizes_after);         // the minimum for any target sizes
//   rows_moved(owners_before, owners_after);        // how many rows actually moved
//   partition_distance(owners_before, owners_after);
//
// If a shard has b rows before and a rows after, min(a, b) of them can stay. So of M rows, at least
// M - sum(min(a, b)) must move. If a shard joins N balanced ones, that is about M/(N+1).
//
// The partition distance says how far apart two divisions of the same rows are: the least number of
// moves over all ways to renumber the shards. If rows_moved is higher, the extra moves come only
// from how the shards are numbered.
//
// Source for the partition distance: D. Gusfield, "Partition-distance: A problem and class of
// perfect graphs arising in clustering", Information Processing Letters 82(3), 2002. It is an
// assignment problem, solved here by H. W. Kuhn's Hungarian method in O(shards^3).

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace distributed {

/// How many rows each shard gets if `rows` rows are spread evenly. If there is a remainder, the
/// first shards get one extra row each. Throws std::invalid_argument if shards = 0.
std::vector<std::size_t> even_shares(std::size_t rows, std::size_t shards);

/// The least number of rows that must move so that shard i has after[i] rows instead of before[i].
/// A shard that is in only one of the lists has no rows in the other. Throws std::invalid_argument
/// if the sums differ.
std::size_t least_moves(std::span<const std::size_t> before, std::span<const std::size_t> after);

/// The least number of rows that must move so that `shards` shards share all `rows` rows evenly.
/// `staying` holds the current row count of each shard that stays. Any other of the `shards` shards
/// are new and empty, and any other rows are on shards that leave. Throws std::invalid_argument if
/// shards = 0, if `staying` has more than `shards` entries, or if they add up to more than `rows`.
std::size_t least_moves_to_even(std::span<const std::size_t> staying, std::size_t rows,
                                std::size_t shards);

/// How many rows changed owner. Throws std::invalid_argument if the lists differ in length.
std::size_t rows_moved(std::span<const std::uint32_t> before, std::span<const std::uint32_t> after);

/// The least number of rows that must move to turn one division of the rows into the other, if
/// shards may be renumbered. Throws as rows_moved() does.
std::size_t partition_distance(std::span<const std::uint32_t> before,
                               std::span<const std::uint32_t> after);

}  // namespace distributed
