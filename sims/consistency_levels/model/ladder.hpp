#pragma once
// The levels that the sim judges, the strongest first. Each one down to PRAM implies the next.
// A new level goes at the end, because scripts set the sliders "is" and "is-not" by number.

#include <iterator>
#include <string_view>

#include "consistency_levels/texts.hpp"
#include "history/levels.hpp"

namespace microsims {

struct Rung {
  std::string_view id;  // in the state and in links
  Text name;
  std::string_view promised_by;  // the options of the control "level" that guarantee it
  distributed::history::Level holds = nullptr;  // null if the core's judge() checks this id
};

constexpr Rung rungs[] = {
    {"linearizable", consistency_levels_texts::level_linearizable, "strong"},
    {"sequential", consistency_levels_texts::level_sequential, "strong"},
    {"causal", consistency_levels_texts::level_causal, "strong,causal"},
    {"pram", consistency_levels_texts::level_pram, "strong,causal,session"},
    {"read-your-writes", consistency_levels_texts::level_own_writes, "strong,causal,session"},
    {"monotonic-reads", consistency_levels_texts::level_monotonic_reads, "strong,causal,session"},
    {"monotonic-writes", consistency_levels_texts::level_monotonic_writes, "strong,causal,session"},
    {"writes-follow-reads", consistency_levels_texts::level_writes_follow, "strong,causal"},
    {"eventual", consistency_levels_texts::level_eventual, "strong,causal,session,eventual"},
};
constexpr std::size_t rung_count = std::size(rungs);
constexpr unsigned all_rungs = (1u << rung_count) - 1;  // a bit for each

/// The index of a level in `rungs`; rung_count if there is none with that id.
constexpr std::size_t find_rung(std::string_view id) {
  std::size_t index = 0;
  while (index < rung_count && rungs[index].id != id) ++index;
  return index;
}

/// The same at compile time. An unknown id reads past the table, so it doesn't compile.
consteval std::size_t rung(const char* id) {
  return find_rung(rungs[find_rung(id)].id);
}

/// One of the levels that the story teaches.
struct Guarantee {
  std::size_t level;
  Text name, meaning;
};

constexpr Guarantee guarantees[] = {
    {rung("read-your-writes"), consistency_levels_texts::level_own_writes,
     consistency_levels_texts::means_own_writes},
    {rung("monotonic-reads"), consistency_levels_texts::level_monotonic_reads,
     consistency_levels_texts::means_monotonic_reads},
    {rung("causal"), consistency_levels_texts::causal_consistency,
     consistency_levels_texts::means_causal},
    {rung("linearizable"), consistency_levels_texts::linearizability,
     consistency_levels_texts::means_linearizable}};

}  // namespace microsims
