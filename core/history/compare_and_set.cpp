#include "compare_and_set.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <span>
#include <utility>

#include "../order/stable_sort.hpp"
#include "../text/error.hpp"
#include "visited.hpp"

namespace distributed::history {
namespace {

bool stores(const CasOperation& operation) {
  return operation.kind == CasOperation::write || operation.kind == CasOperation::cas;
}

bool is_certain(const CasOperation& operation) {
  return !operation.optional && operation.answer != CasOperation::unanswered;
}

// A depth-first search for a linearization. A state consists of the operations placed in the order
// so far and the register's value.
class CasSearch {
 public:
  explicit CasSearch(const CasHistory& history) {
    for (CasOperation operation : history) {
      if (operation.answer < operation.call) {
        throw_invalid_argument("compare-and-set: an operation is answered at ", operation.answer,
                               ", must not be before its call at ", operation.call);
      }
      operation.optional = !is_certain(operation);
      if (stores(operation) || !operation.optional) operations_.push_back(operation);
    }
    stable_sort(operations_,
                [](const CasOperation& a, const CasOperation& b) { return a.call < b.call; });
    number_values();
  }

  Verdict decide(std::size_t limit) {
    const std::size_t width = operations_.size() / bits + 2;
    Visited visited(width);
    Verdict verdict{Verdict::no};
    stack_.assign(width, 0);
    stack_.back() = initial_;
    while (!stack_.empty()) {
      state_.assign(stack_.end() - static_cast<std::ptrdiff_t>(width), stack_.end());
      stack_.resize(stack_.size() - width);
      if (!visited.insert(state_)) continue;
      if (verdict.states == limit) return {Verdict::undecided, limit};
      ++verdict.states;
      find_ready();
      if (deadline_ == CasOperation::unanswered) return {Verdict::yes, verdict.states};
      push_successors();
    }
    return verdict;
  }

 private:
  static constexpr std::size_t bits = std::numeric_limits<std::size_t>::digits;

  struct Value {
    std::vector<std::size_t> stored_by, needed_by;
  };

  // Renumbers the values from 1. Values that no read returns and no cas expects are
  // indistinguishable, so they all become 0.
  void number_values() {
    std::map<std::int64_t, std::int64_t> numbers;
    for (const CasOperation& operation : operations_) {
      if (operation.kind == CasOperation::write) continue;
      numbers.emplace(operation.kind == CasOperation::read ? operation.value : operation.from,
                      static_cast<std::int64_t>(numbers.size()) + 1);
    }
    const auto number = [&](std::int64_t value) {
      const auto found = numbers.find(value);
      return found == numbers.end() ? 0 : found->second;
    };
    initial_ = static_cast<std::size_t>(number(0));
    values_.resize(numbers.size() + 1);
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      CasOperation& operation = operations_[i];
      operation.value = number(operation.value);
      operation.from =
          operation.kind == CasOperation::read ? operation.value : number(operation.from);
      if (stores(operation)) about(operation.value).stored_by.push_back(i);
      if (needs_from(operation) && !operation.optional)
        about(operation.from).needed_by.push_back(i);
    }
  }

  static bool needs_from(const CasOperation& operation) {
    return operation.kind == CasOperation::read || operation.kind == CasOperation::cas;
  }
  Value& about(std::int64_t value) { return values_[static_cast<std::size_t>(value)]; }
  std::int64_t held() const { return static_cast<std::int64_t>(state_.back()); }
  bool placed(std::size_t i) const { return (state_[i / bits] >> (i % bits) & 1) != 0; }

  bool fits(const CasOperation& operation) const {
    if (operation.kind == CasOperation::write) return true;
    return (operation.from == held()) == needs_from(operation);
  }

  // Finds the operations that may come next: the unplaced ones called no later than `deadline_`,
  // which is the earliest answer of any unplaced operation.
  void find_ready() {
    ready_.clear();
    deadline_ = CasOperation::unanswered;
    for (std::size_t word = 0; word + 1 < state_.size(); ++word) {
      for (std::size_t open = ~state_[word]; open != 0; open &= open - 1) {
        const std::size_t i = word * bits + static_cast<std::size_t>(std::countr_zero(open));
        if (i >= operations_.size() || operations_[i].call > deadline_) return;
        ready_.push_back(i);
        deadline_ = std::min(deadline_, operations_[i].answer);
      }
    }
  }

  // Whether a ready operation is waiting for the register to change to `value`.
  bool awaited(std::int64_t value) const {
    return value != held() && std::any_of(ready_.begin(), ready_.end(), [&](std::size_t i) {
             const CasOperation& waiting = operations_[i];
             return needs_from(waiting) ? waiting.from == value : !fits(waiting);
           });
  }

  // Whether overwriting the register would leave an operation without the value that it needs.
  bool strands_another(std::size_t overwriting) {
    const auto open = [&](std::size_t i) { return i != overwriting && !placed(i); };
    const Value& value = about(held());
    return operations_[overwriting].value != held() &&
           std::any_of(value.needed_by.begin(), value.needed_by.end(), open) &&
           std::none_of(value.stored_by.begin(), value.stored_by.end(), open);
  }

  void push(std::size_t i, std::int64_t value) {
    stack_.insert(stack_.end(), state_.begin(), state_.end());
    stack_[stack_.size() - state_.size() + i / bits] |= std::size_t{1} << (i % bits);
    stack_.back() = static_cast<std::size_t>(value);
  }

  void push_successors() {
    // An operation that stores nothing and matches the current value can always go next.
    for (const std::size_t i : ready_) {
      if (!stores(operations_[i]) && fits(operations_[i])) return push(i, held());
    }
    // The operation with the earliest answer is the best guess. Push it last, so it is tried first.
    stable_sort(ready_, [&](std::size_t a, std::size_t b) {
      return operations_[a].answer > operations_[b].answer;
    });
    bool unanswered_other = false;
    for (const std::size_t i : ready_) {
      const CasOperation& operation = operations_[i];
      if (!stores(operation)) continue;
      // An optional operation can wait until another needs it, or until its answer is the deadline.
      if (operation.optional && operation.answer == deadline_) {
        push(i, held());
      } else if (operation.optional && !awaited(operation.value)) {
        continue;
      }
      // Unanswered writes of values numbered 0 are interchangeable, so try only one of them.
      if (operation.answer == CasOperation::unanswered && operation.kind == CasOperation::write &&
          operation.value == 0 && std::exchange(unanswered_other, true)) {
        continue;
      }
      if (fits(operation) && !strands_another(i)) push(i, operation.value);
    }
  }

  CasHistory operations_;  // sorted by call time, with values renumbered
  std::vector<Value> values_;
  std::size_t initial_ = 0;
  std::vector<std::size_t> stack_;  // the states still to visit, concatenated
  std::vector<std::size_t> state_;  // a "placed" bit per operation, then the register's value
  std::vector<std::size_t> ready_;
  std::int64_t deadline_ = 0;
};

// A weaker history in which only the results of the operations in `kept` are known.
CasHistory relying_on(const CasHistory& history, std::span<const std::size_t> kept) {
  CasHistory weaker = history;
  for (CasOperation& operation : weaker) {
    if (!is_certain(operation)) continue;
    operation.optional = true;
    if (stores(operation)) operation.kind = CasOperation::write;
  }
  for (const std::size_t i : kept) weaker[i] = history[i];
  return weaker;
}

}  // namespace

Verdict decide_linearizable(const CasHistory& history, std::size_t limit) {
  return CasSearch(history).decide(limit);
}

std::vector<std::size_t> contradicting(const CasHistory& history, std::size_t limit) {
  if (decide_linearizable(history, limit).answer != Verdict::no) return {};
  const auto contradict = [&](std::span<const std::size_t> some) {
    // Limit each search, so that a hard one does not use up the whole budget.
    const Verdict verdict = decide_linearizable(relying_on(history, some), limit / 4);
    limit -= verdict.states;
    return verdict.answer == Verdict::no;
  };

  std::vector<std::size_t> kept;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (is_certain(history[i])) kept.push_back(i);
  }
  stable_sort(kept,
              [&](std::size_t a, std::size_t b) { return history[a].answer < history[b].answer; });
  for (std::size_t too_few = 0; too_few + 1 < kept.size();) {
    const std::size_t middle = (too_few + kept.size()) / 2;
    if (contradict({kept.data(), middle})) {
      kept.resize(middle);
    } else {
      too_few = middle;
    }
  }
  // Try removing blocks of operations, oldest first, and halve the block size after each pass.
  for (std::size_t block = std::bit_floor(kept.size()); block > 0; block /= 2) {
    for (std::size_t begin = 0; begin + 1 < kept.size();) {
      const std::size_t end = std::min(begin + block, kept.size() - 1);
      std::vector<std::size_t> fewer = kept;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(begin),
                  fewer.begin() + static_cast<std::ptrdiff_t>(end));
      if (contradict(fewer)) {
        kept = std::move(fewer);
      } else {
        begin = end;
      }
    }
  }
  stable_sort(kept);
  return kept;
}

}  // namespace distributed::history
