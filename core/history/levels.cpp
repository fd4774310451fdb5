#include "history/levels.hpp"

#include <algorithm>

#include "history/eventual.hpp"
#include "history/guarantees.hpp"
#include "history/linearizability.hpp"
#include "history/sequential.hpp"
#include "internal/arguments.hpp"

namespace distributed::history {
namespace {

bool so_far_eventual(const History& history) {
  return is_eventually_consistent(history);
}

constexpr std::size_t eventual = 8;

// Sequential operations, three characters each: the client, the kind (uppercase for the second
// register) and the value. After a "|", all replicas have every write.
constexpr const char* examples[] = {
    "Aw1Br0",           // a write that another client does not see yet
    "Aw1Bw2Ar2Br1",     // two writes seen in opposite orders
    "Aw1Br1Bw2Cr2Cr1",  // a write seen before the write that it depends on
    "Aw1Ar0",           // a client misses its own write
    "Aw1Br1Br0",        // a value that was read is gone
    "Aw1AW2BR2Br0",     // a client's second write seen without its first
    "Aw1|Br0",          // a stale read although all replicas have the new value
};

History parse(const char* text, std::int64_t& quiet) {
  History history;
  quiet = Operation::none;
  for (std::int64_t time = 0; *text != 0; text += 3, time += 10) {
    if (*text == '|') {
      quiet = time;
      ++text;
    }
    const bool second = text[1] < 'a';
    const bool writes = text[1] == 'w' || text[1] == 'W';
    history.push_back({static_cast<std::uint32_t>(text[0] - 'A'),
                       writes ? Operation::write : Operation::read, second ? 1u : 0u,
                       static_cast<std::uint32_t>(text[2] - '0'), time, time + 8});
  }
  return history;
}

}  // namespace

const std::array<NamedLevel, 9> levels{{
    {"linearizable", "Linearizable", is_linearizable},
    {"sequential", "Sequential", is_sequentially_consistent},
    {"causal", "Causal", is_causally_consistent},
    {"pram", "PRAM", is_pram_consistent},
    {"read-your-writes", "Read your writes", has_read_your_writes},
    {"monotonic-reads", "Monotonic reads", has_monotonic_reads},
    {"monotonic-writes", "Monotonic writes", has_monotonic_writes},
    {"writes-follow-reads", "Writes follow reads", has_writes_follow_reads},
    {"eventual", "Eventual", so_far_eventual},
}};

unsigned judge(const History& history, std::int64_t quiet) {
  check_distinct_writes(history);
  // Linearizability is quick to check and implies sequential consistency, which is slow to check.
  const bool linearizable = is_linearizable(history);
  const bool sequential = linearizable || is_sequentially_consistent(history);
  const unsigned broken = sequential ? 0 : broken_guarantees(history);
  const bool pram = (broken & ~writes_follow_reads) == 0;
  const auto bit = [](bool holds, unsigned place) { return holds ? 1u << place : 0u; };
  return bit(linearizable, 0) | bit(sequential, 1) | bit(broken == 0, 2) | bit(pram, 3) |
         (~broken & 15) << 4 | bit(is_eventually_consistent(history, quiet), 8);
}

std::vector<std::size_t> what_breaks(const History& history, std::size_t level,
                                     std::int64_t quiet) {
  require_index("history: level", level, levels.size());
  return level == eventual ? what_is_unsettled(history, quiet)
                           : contradiction(history, levels[level].holds);
}

std::vector<LevelExample> level_examples() {
  std::vector<LevelExample> all(std::size(examples));
  for (std::size_t i = 0; i < all.size(); ++i) all[i].history = parse(examples[i], all[i].quiet);
  return all;
}

std::optional<History> example(std::size_t is, std::size_t is_not, std::int64_t* quiet) {
  require_index("history: level", std::max(is, is_not), levels.size());
  for (const auto& [history, rest] : level_examples()) {
    if (rest != Operation::none && !quiet) continue;
    const unsigned holds = judge(history, rest);
    if ((holds >> is & 1) == 0 || (holds >> is_not & 1) != 0) continue;
    if (quiet) *quiet = rest;
    return history;
  }
  return std::nullopt;
}

}  // namespace distributed::history
