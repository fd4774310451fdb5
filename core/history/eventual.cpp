#include "history/eventual.hpp"

#include <algorithm>

namespace distributed::history {
namespace {

using Places = std::vector<std::size_t>;

// Up to two writes to a register: the one answered last, and the one answered last among the other
// clients' writes. A read that comes after both comes after every write to the register.
Places last_writes(const History& history, const Places& places) {
  Places last;
  for (std::size_t rank = 0; rank < 2; ++rank) {
    for (const std::size_t place : places) {
      const Operation& write = history[place];
      if (write.kind != Operation::write) continue;
      if (rank == 1 && write.client == history[last[0]].client) continue;
      if (last.size() == rank) last.push_back(place);
      if (write.answer >= history[last[rank]].answer) last[rank] = place;
    }
  }
  return last;
}

// The answered reads of a register that began at or after `quiet`, and after all writes to the
// register were answered.
Places reads_at_rest(const History& history, Places places, std::int64_t quiet) {
  const Places last = last_writes(history, places);
  std::erase_if(places, [&](std::size_t read) {
    const auto is_done = [&](std::size_t write) { return comes_before(history, write, read); };
    return history[read].kind == Operation::write || !history[read].answered() ||
           history[read].call < quiet || !std::all_of(last.begin(), last.end(), is_done);
  });
  return places;
}

// The first read at rest together with the operations that contradict it. Empty if there are none,
// in which case all reads at rest agree.
Places against_first(const History& history, const Places& places, const Places& at_rest,
                     std::size_t source) {
  const std::size_t read = at_rest[0];
  for (const std::size_t other : places) {
    if (history[other].value == history[read].value) continue;
    if (history[other].kind == Operation::read) {
      if (std::binary_search(at_rest.begin(), at_rest.end(), other)) return {read, other};
    } else if (source == history.size()) {
      return {other, read};
    } else if (comes_before(history, source, other)) {
      return {source, other, read};
    }
  }
  return {};
}

}  // namespace

bool is_eventually_consistent(const History& history, std::int64_t quiet) {
  return what_is_unsettled(history, quiet).empty();
}

std::vector<std::size_t> what_is_unsettled(const History& history, std::int64_t quiet) {
  check_history(history);
  const Places sources = sources_of(history);
  Places found;
  std::size_t first = history.size();  // the first read that violates eventual consistency
  for (std::size_t read = 0; read < first; ++read) {
    if (history[read].answered() && history[read].value != 0 && sources[read] == history.size()) {
      first = read;
      found.push_back(read);
    }
  }
  for (const Places& places : group_by(history, &Operation::key)) {
    const Places at_rest = reads_at_rest(history, places, quiet);
    if (at_rest.empty() || at_rest[0] >= first) continue;
    const Places against = against_first(history, places, at_rest, sources[at_rest[0]]);
    if (against.empty()) continue;
    first = at_rest[0];
    found = against;
  }
  return found;
}

}  // namespace distributed::history
