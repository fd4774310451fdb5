#pragma once
// The score of a baseball game, read from replicas that lag: which scores each guarantee lets a
// reader see.
//
//   const ScoresRead seen = read_scores(BaseballReader::consistent_prefix, 1000, Generator{42});
//   seen[score_index(1, 3)];                 // how many of 1000 readers saw 1-3
//
//   inning     1  2  3  4  5  6  7           It's the middle of the seventh. The scorekeeper writes
//   visitors   0  0  1  0  1  0  0   2       each run to one node of a TunableStore. Readers ask
//   home       1  0  1  1  0  2      5       another node for both teams' totals at once.
//
// Source: D. Terry, "Replicated Data Consistency Explained Through Baseball", CACM 56(12), 2013.

#include <array>
#include <cstddef>
#include <cstdint>

#include "../random/generator.hpp"
#include "../text/error.hpp"

namespace distributed::replication {

enum class BaseballReader : std::uint8_t {
  strong,
  eventual,
  consistent_prefix,
  bounded_staleness,  ///< at most one inning out of date
  monotonic_reads,    ///< a reader who has already seen the score 1-3
  read_my_writes      ///< the scorekeeper, who wrote every run
};

/// How often each score was read, indexed by score_index(). The visitors have 0 to 2 runs, and the
/// home team has 0 to 5.
using ScoresRead = std::array<int, 18>;
constexpr std::size_t score_index(std::size_t visitors, std::size_t home) {
  if (visitors > 2 || home > 5)
    throw_out_of_range("baseball: the score was never ", visitors, "-", home);
  return 6 * visitors + home;
}

ScoresRead read_scores(BaseballReader reader, int games, Generator rng);

}  // namespace distributed::replication
