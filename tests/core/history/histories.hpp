#pragma once
// Histories to try checkers with, and the definitions of the levels, checked by trying every order.

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "history/guarantees.hpp"
#include "history/operation.hpp"
#include "random/distributions.hpp"

namespace histories {

using distributed::Generator;
using distributed::uniform_below;
using distributed::history::History;
using distributed::history::Operation;

/// One in `share` histories is tried: an instrumented or quick build is too slow for all.
#if defined(__SANITIZE_ADDRESS__) || defined(MICROSIMS_QUICK)
constexpr int share = 32;
#else
constexpr int share = 1;
#endif

/// Operations of clients on registers. Each write has its own value, and reads see 0 or any of these
/// values. `pending`: some have no answer. `together`: some reads are of all registers at once.
inline History any_history(Generator& rng, std::uint32_t most, std::uint32_t clients,
                           std::uint32_t keys, bool pending = false, bool together = false) {
  History history;
  std::vector<std::int64_t> free(clients);
  const std::uint32_t size = uniform_below(rng, most + 1);
  std::uint32_t written = 0;
  while (history.size() < size) {
    Operation operation;
    operation.client = uniform_below(rng, clients);
    operation.kind = uniform_below(rng, 2) == 0 ? Operation::write : Operation::read;
    operation.key = uniform_below(rng, keys);
    operation.value = operation.kind == Operation::write ? ++written : 0;
    std::int64_t& time = free[operation.client];
    if (time == Operation::none) break;
    operation.call = time + 1 + uniform_below(rng, 4);
    operation.answer = operation.call + 1 + uniform_below(rng, 4);
    if (pending && uniform_below(rng, 4) == 0) operation.answer = Operation::none;
    time = operation.answer;
    history.push_back(operation);
    const bool more = together && operation.kind == Operation::read && history.size() < size;
    for (std::uint32_t key = 0; more && key < keys; ++key) {
      if (key == operation.key) continue;
      history.push_back(operation);
      history.back().key = key;
    }
  }
  for (Operation& operation : history) {
    if (operation.kind == Operation::read) operation.value = uniform_below(rng, written + 1);
  }
  return history;
}

/// The history as a log with a coarse clock would have it: some operations are called and answered
/// at the same instant.
inline History coarse(History history, std::int64_t tick) {
  for (Operation& operation : history) {
    operation.call /= tick;
    if (operation.answered()) operation.answer /= tick;
  }
  return history;
}

template <typename Use>
void every_value(History& history, std::size_t from, std::uint32_t written, Use use) {
  while (from < history.size() && history[from].kind == Operation::write) ++from;
  if (from == history.size()) return use(history);
  for (std::uint32_t value = 0; value <= written; ++value) {
    history[from].value = value;
    every_value(history, from + 1, written, use);
  }
}

/// Calls `use` for every history of up to `most` operations of two clients on one register, with
/// every choice of reads and writes. A read may return any value, even one that is written later.
template <typename Use>
void every_history(std::size_t most, Use use) {
  for (std::size_t size = 0; size <= most; ++size) {
    for (std::size_t first = 0; first <= size; ++first) {
      for (unsigned writes = 0; writes < 1u << size; ++writes) {
        History history;
        std::uint32_t written = 0;
        for (std::size_t i = 0; i < size; ++i) {
          const bool is_write = (writes >> i & 1) != 0;
          const auto call = static_cast<std::int64_t>(10 * i);
          history.push_back({i < first ? 0u : 1u, is_write ? Operation::write : Operation::read, 0,
                             is_write ? ++written : 0, call, call + 5});
        }
        every_value(history, 0, written, use);
      }
    }
  }
}

/// The same in every order of time: each operation begins before or after the other client's last
/// answer.
template <typename Use>
void every_timed_history(std::size_t most, Use use, const History& begun = {},
                         std::uint32_t written = 0) {
  History all = begun;
  every_value(all, 0, written, use);
  if (begun.size() == most) return;
  const auto now = static_cast<std::int64_t>(10 * begun.size() + 10);
  for (std::uint32_t client = 0; client < 2; ++client) {
    for (const bool waits : {false, true}) {
      History next = begun;
      bool other_is_busy = false;
      for (Operation& operation : next) {
        const bool busy = operation.answer > now;
        other_is_busy = other_is_busy || (busy && operation.client != client);
        if (busy && (waits || operation.client == client)) operation.answer = now - 1;
      }
      if (waits && !other_is_busy) continue;
      next.push_back({client, Operation::write, 0, written + 1, now, 1'000'000});
      every_timed_history(most, use, next, written + 1);
      next.back() = {client, Operation::read, 0, 0, now, 1'000'000};
      every_timed_history(most, use, next, written);
    }
  }
}

/// For each operation, a bit for each operation that must come before it.
using Before = std::array<unsigned, 10>;

struct Orders {
  const History& history;
  const Before& before;
  unsigned counts;  // a bit for each operation that takes part

  // Tries every order as long as its reads see the last write.
  bool any(unsigned done, std::array<std::uint32_t, 4> values) const {
    bool all = true;
    for (std::size_t i = 0; i < history.size(); ++i) {
      const unsigned bit = 1u << i;
      if ((counts & ~done & bit) == 0) continue;
      all = all && !history[i].answered();  // an operation without an answer need not have happened
      if ((before[i] & counts & ~done) != 0) continue;
      std::uint32_t& value = values[history[i].key];
      const std::uint32_t old = value;
      unsigned now = bit;
      if (history[i].kind == Operation::write) {
        value = history[i].value;
      } else if (!reads(i, values, now)) {
        continue;
      }
      if (any(done | now, values)) return true;
      value = old;
    }
    return all;
  }

  // Also what is read together with it.
  bool reads(std::size_t i, const std::array<std::uint32_t, 4>& values, unsigned& now) const {
    for (std::size_t j = 0; j < history.size(); ++j) {
      if (j != i && !history[i].together_with(history[j])) continue;
      if (history[j].value != values[history[j].key]) return false;
      now |= 1u << j;
    }
    return true;
  }
};

inline bool some_order(const History& history, const Before& before, unsigned counts = ~0u) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const bool says_nothing = history[i].kind == Operation::read && !history[i].answered();
    if (says_nothing) counts &= ~(1u << i);
  }
  counts &= (1u << history.size()) - 1;
  return Orders{history, before, counts}.any(0, {});
}

template <typename Must>
Before pairs(const History& history, Must must) {
  Before before{};
  for (std::size_t a = 0; a < history.size(); ++a) {
    for (std::size_t b = 0; b < history.size(); ++b) {
      if (a != b && must(a, b)) before[b] |= 1u << a;
    }
  }
  return before;
}

/// Operations of one client are in the order of the history, those of two clients only if time has
/// passed between them.
inline bool in_time(const History& history, std::size_t a, std::size_t b) {
  if (history[a].client != history[b].client) return history[a].answer < history[b].call;
  return a < b && !history[a].together_with(history[b]);
}

inline bool linearizable(const History& history) {
  return some_order(history, pairs(history, [&](std::size_t a, std::size_t b) {
                      return in_time(history, a, b);
                    }));
}

inline bool stale_by_at_most(const History& history, std::int64_t staleness) {
  return some_order(history, pairs(history, [&](std::size_t a, std::size_t b) {
                      if (history[b].kind == Operation::write) return in_time(history, a, b);
                      return history[a].answer < history[b].call - staleness;
                    }));
}

inline Before own_order(const History& history) {
  return pairs(history, [&](std::size_t a, std::size_t b) {
    return history[a].client == history[b].client && a < b && !history[a].together_with(history[b]);
  });
}

inline bool sequential(const History& history) {
  return some_order(history, own_order(history));
}

inline bool prefix(const History& history) {
  return some_order(history, pairs(history, [&](std::size_t a, std::size_t b) {
                      return history[a].client == history[b].client && a < b &&
                             history[a].kind == Operation::write &&
                             history[b].kind == Operation::write;
                    }));
}

inline unsigned writes_of(const History& history) {
  unsigned writes = 0;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history[i].kind == Operation::write) writes |= 1u << i;
  }
  return writes;
}

inline bool for_each_client(const History& history, const Before& before) {
  for (const Operation& one : history) {
    unsigned counts = writes_of(history);
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history[i].client == one.client) counts |= 1u << i;
    }
    if (!some_order(history, before, counts)) return false;
  }
  return true;
}

inline bool pram(const History& history) {
  return for_each_client(history, own_order(history));
}

/// What each operation may know of: `also`, the write of each value that was read, and so on.
inline Before knowledge(const History& history, Before also) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const std::size_t source = source_of(history, history[i]);
    if (history[i].kind == Operation::read && history[i].answered() && source < history.size()) {
      also[i] |= 1u << source;
    }
  }
  for (std::size_t round = 0; round < history.size(); ++round) {
    for (std::size_t a = 0; a < history.size(); ++a) {
      for (std::size_t b = 0; b < history.size(); ++b) {
        if ((also[a] >> b & 1) != 0) also[a] |= also[b];
      }
    }
  }
  return also;
}

inline bool causal(const History& history) {
  return for_each_client(history, knowledge(history, own_order(history)));
}

/// Session guarantees by their definition: each read is put as late as it fits among its client's
/// earlier operations, and the operations that it would have to pass show which guarantee is broken.
class Guarantees {
 public:
  explicit Guarantees(const History& history) : history_(history) {
    const Before writes = pairs(history, [&](std::size_t a, std::size_t b) {
      return history[a].client == history[b].client && a < b &&
             history[a].kind == Operation::write && history[b].kind == Operation::write;
    });
    const Before after_reads = pairs(history, [&](std::size_t a, std::size_t b) {
      return history[a].client == history[b].client && a < b &&
             history[a].kind == Operation::read && history[a].answered();
    });
    Before all = writes;
    for (std::size_t i = 0; i < history.size(); ++i) all[i] |= after_reads[i];
    orders_ = {Before{}, writes, knowledge(history, after_reads), knowledge(history, all)};
    for (Before& order : orders_) {
      for (std::size_t i = 0; i < history.size(); ++i)
        order[i] &= is_write(i) ? writes_of(history) : 0;
    }
    for (std::uint32_t client = 0; client < 4; ++client) judge(client);
  }
  unsigned broken = 0;

 private:
  static constexpr std::size_t nowhere = 99;

  void judge(std::uint32_t client) {
    using namespace distributed::history;
    std::array<std::vector<std::size_t>, 4> lines;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].client != client || !(history_[i].answered() || is_write(i))) continue;
      std::size_t passed[4] = {};
      for (std::size_t k = 0; k < 4; ++k) {
        if (is_write(i)) {
          lines[k].push_back(i);
        } else {
          passed[k] = put(lines[k], orders_[k], i);
        }
      }
      if (passed[1] == nowhere) broken |= 15;
      for (std::size_t k = 0; passed[1] != nowhere && k < passed[1]; ++k) {
        const std::size_t other = lines[1][lines[1].size() - 1 - k];
        if (history_[other].key != history_[i].key) continue;
        broken |= is_write(other) ? read_your_writes : monotonic_reads;
      }
      if (passed[0] == 0 && passed[1] != 0) broken |= monotonic_writes;
      if (passed[0] == 0 && passed[2] != 0) broken |= writes_follow_reads;
      if (passed[1] == 0 && passed[3] != 0) broken |= writes_follow_reads;
    }
  }

  bool is_write(std::size_t i) const { return history_[i].kind == Operation::write; }

  std::size_t put(std::vector<std::size_t>& line, const Before& order, std::size_t read) const {
    for (std::size_t passed = 0; passed <= line.size(); ++passed) {
      std::vector<std::size_t> longer = line;
      longer.insert(longer.end() - static_cast<std::ptrdiff_t>(passed), read);
      if (!fits(longer, order)) continue;
      line = longer;
      return passed;
    }
    return nowhere;
  }

  bool fits(std::vector<std::size_t> line, Before order) const {
    const std::uint32_t client = history_[line[0]].client;
    unsigned counts = writes_of(history_);
    for (const std::size_t i : line) counts |= 1u << i;
    for (std::size_t i = 0; i < history_.size(); ++i) {  // what it writes later
      const bool there = std::find(line.begin(), line.end(), i) != line.end();
      if (history_[i].client == client && is_write(i) && !there) line.push_back(i);
    }
    for (std::size_t a = 0; a < line.size(); ++a) {
      for (std::size_t b = a + 1; b < line.size(); ++b) order[line[b]] |= 1u << line[a];
    }
    return some_order(history_, order, counts);
  }

  const History& history_;
  std::array<Before, 4> orders_;
};

/// "A w1  B r0": for messages.
inline std::string text(const History& history) {
  std::string text;
  for (const Operation& operation : history) {
    text += static_cast<char>('A' + operation.client);
    text += operation.kind == Operation::write ? " w" : " r";
    text += std::to_string(operation.value) + (operation.key != 0 ? "' " : " ");
    text += '[' + std::to_string(operation.call) + ' ' +
            (operation.answered() ? std::to_string(operation.answer) : "") + "]  ";
  }
  return text;
}

}  // namespace histories
