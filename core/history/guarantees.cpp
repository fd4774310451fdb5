#include "history/guarantees.hpp"

#include <algorithm>

#include "history/linearizability.hpp"
#include "history/precedence.hpp"
#include "history/sequential.hpp"
#include "internal/history/undecided.hpp"

namespace distributed::history {
namespace {

constexpr std::size_t nowhere = static_cast<std::size_t>(-1);

struct Judged {
  const History& history;
  // For each read, the index of the write that it saw.
  std::vector<std::size_t> sources;
  // For each read, a bitset of the writes to its register other than the one that it saw.
  std::vector<std::vector<std::uint64_t>> rivals;
  std::size_t none;  // the index that means "no operation"

  // The next or the previous operation of this kind by the same client.
  std::size_t neighbor(std::size_t place, Operation::Kind kind, bool after) const {
    const std::uint32_t client = history[place].client;
    while (after ? ++place < none : place-- > 0) {
      const Operation& other = history[place];
      if (other.client == client && other.kind == kind && (other.answered() || after)) return place;
    }
    return none;
  }
};

// The order of writes that holds for all clients.
Precedence order_of_writes(const Judged& judged, bool in_order, bool after_reads) {
  const std::size_t size = judged.history.size();
  Precedence order(size);
  const auto put = [&](std::size_t a, std::size_t b) {
    if (a != judged.none) order.put(a, b);
  };
  for (std::size_t i = 0; i < size; ++i) {
    const bool is_write = judged.history[i].kind == Operation::write;
    if (is_write && in_order) put(judged.neighbor(i, Operation::write, false), i);
    if (after_reads) {
      put(judged.neighbor(i, Operation::read, false), i);
      if (!is_write) put(judged.sources[i], i);
    }
  }
  for (std::size_t i = 0; i < size; ++i) {
    if (judged.history[i].kind == Operation::read) order.forget(i);
  }
  return order;
}

// The order in which one client sees writes.
struct View {
  Precedence order;
  std::vector<std::size_t> line;  // the client's operations, each read placed where it fits

  // Extends `trial` so that no other write comes between a read and the write that it saw. Returns
  // false if that is impossible.
  bool settle(const Judged& judged, Precedence& trial) const {
    for (bool more = true; more && !trial.contradictory();) {
      more = false;
      for (const std::size_t read : line) {
        const std::size_t source = judged.sources[read];
        if (judged.history[read].kind == Operation::write) continue;
        for (std::size_t hides = 0; !trial.contradictory(); more = true) {
          hides = trial.between(judged.rivals[read], source, read);
          if (hides == judged.none) break;
          if (source == judged.none) return false;
          trial.put(hides, source);
        }
      }
    }
    return !trial.contradictory();
  }

  // Inserts the read into `line` as late as it fits. Returns how many operations come after it, or
  // `nowhere` if it doesn't fit.
  std::size_t put(const Judged& judged, std::size_t read) {
    const std::size_t source = judged.sources[read];
    const bool nobody_wrote_it = source == judged.none && judged.history[read].value != 0;
    if (nobody_wrote_it || order.contradictory()) return nowhere;
    std::size_t next = judged.neighbor(read, Operation::write, true);
    for (std::size_t passed = 0; passed <= line.size(); ++passed) {
      const std::size_t at = line.size() - passed;
      Precedence trial = order;
      if (source != judged.none) trial.put(source, read);
      if (next != judged.none) trial.put(read, next);
      if (at > 0) trial.put(line[at - 1], read);
      line.insert(line.begin() + static_cast<std::ptrdiff_t>(at), read);
      if (settle(judged, trial)) {
        order = std::move(trial);
        return passed;
      }
      line.erase(line.begin() + static_cast<std::ptrdiff_t>(at));
      if (at > 0) next = line[at - 1];
    }
    return nowhere;
  }
};

// For each of the client's reads, appends to `passed` how many operations the read must move back
// past when the writes are ordered by `writes`. Returns the guarantees that are broken because a
// read moves past the client's own operations.
unsigned judge(const Judged& judged, std::uint32_t client, const Precedence& writes,
               std::vector<std::size_t>& passed) {
  const History& history = judged.history;
  unsigned broken = 0;
  View view{writes, {}};
  for (std::size_t i = 0; i < history.size(); ++i) {
    const std::size_t before = judged.neighbor(i, Operation::write, false);
    const bool own_write = history[i].client == client && history[i].kind == Operation::write;
    if (own_write && before != judged.none) view.order.put(before, i);
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history[i].client != client) continue;
    if (history[i].kind == Operation::write) {
      view.line.push_back(i);
    } else if (history[i].answered()) {
      passed.push_back(view.put(judged, i));
      for (std::size_t k = 1; k <= passed.back() && k <= view.line.size(); ++k) {
        const Operation& newer = history[view.line[view.line.size() - k]];
        if (newer.key != history[i].key) continue;
        broken |= newer.kind == Operation::write ? read_your_writes : monotonic_reads;
      }
    }
  }
  return broken;
}

// Takes cubic time and quadratic memory.
unsigned broken_by_pairs(const History& history) {
  Judged judged{history, sources_of(history), {}, history.size()};
  for (std::size_t i = 0; i < history.size(); ++i) {
    std::vector<std::uint64_t> writes(history.size() / 64 + 1);
    for (std::size_t j = 0; j < history.size(); ++j) {
      const bool hides = j != judged.sources[i] && history[j].kind == Operation::write &&
                         history[j].key == history[i].key;
      if (hides) writes[j / 64] |= std::uint64_t{1} << j % 64;
    }
    judged.rivals.push_back(std::move(writes));
  }
  const auto clients = group_by(history, &Operation::client);
  // Each `world` orders the writes differently. 0: no constraint. 1: each client's writes stay in
  // order. 2: a write follows what its client had read. 3: both constraints.
  std::vector<std::size_t> passed[4];
  unsigned broken = 0;
  for (const unsigned world : {0u, 1u, 2u, 3u}) {
    const Precedence writes = order_of_writes(judged, (world & 1) != 0, (world & 2) != 0);
    for (const auto& places : clients) {
      const unsigned own = judge(judged, history[places[0]].client, writes, passed[world]);
      if (world == 1) broken |= own;
    }
  }
  for (std::size_t read = 0; read < passed[0].size(); ++read) {
    const auto fits = [&](unsigned world) { return passed[world][read] == 0; };
    if (passed[1][read] == nowhere) broken = 15;
    if (fits(0) && !fits(1)) broken |= monotonic_writes;
    if ((fits(0) && !fits(2)) || (fits(1) && !fits(3))) broken |= writes_follow_reads;
  }
  return broken;
}

// A single order of all operations implies every guarantee. Tries only a few states per operation.
Verdict seek_one_order(const History& history, std::size_t most) {
  const std::size_t few = 16 * history.size();
  const Verdict timed = decide_linearizable(history, std::min(few, most));
  if (timed.answer == Verdict::yes) return timed;
  const Verdict any = decide_sequentially_consistent(history, std::min(few, most - timed.states));
  return {any.answer, timed.states + any.states};
}

}  // namespace

unsigned broken_guarantees(const History& history) {
  check_distinct_writes(history);
  constexpr std::size_t quick = 32, longest = 50'000;
  const std::size_t size = history.size();
  if (size > quick && seek_one_order(history, SIZE_MAX).answer == Verdict::yes) return 0;
  if (size > longest) {
    throw_undecided("history: undecided; no single order was found for ", size,
                    " operations, and at most ", longest, " can be compared in pairs");
  }
  return broken_by_pairs(history);
}

Verdict decide_guarantees(const History& history, unsigned wanted, std::size_t most) {
  check_distinct_writes(history);
  const Verdict order = seek_one_order(history, most);
  if (order.answer == Verdict::yes) return order;
  const std::size_t size = history.size();
  if (size > (most - order.states) / size) return {Verdict::undecided, order.states};
  return {broken_by_pairs(history) & wanted ? Verdict::no : Verdict::yes,
          order.states + size * size};
}

bool is_pram_consistent(const History& history) {
  return (broken_guarantees(history) & (read_your_writes | monotonic_reads | monotonic_writes)) ==
         0;
}
bool is_causally_consistent(const History& history) {
  return broken_guarantees(history) == 0;
}

bool has_read_your_writes(const History& history) {
  return (broken_guarantees(history) & read_your_writes) == 0;
}
bool has_monotonic_reads(const History& history) {
  return (broken_guarantees(history) & monotonic_reads) == 0;
}
bool has_monotonic_writes(const History& history) {
  return (broken_guarantees(history) & monotonic_writes) == 0;
}
bool has_writes_follow_reads(const History& history) {
  return (broken_guarantees(history) & writes_follow_reads) == 0;
}

}  // namespace distributed::history
