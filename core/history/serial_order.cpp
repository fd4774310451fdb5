#include "history/serial_order.hpp"

#include <array>
#include <set>

#include "hash/mix.hpp"
#include "history/visited.hpp"
#include "order/stable_sort.hpp"

namespace distributed::history {
namespace {

// No step scans all lines or registers. Each operation counts its unmet dependencies and becomes
// ready at 0. Every change is pushed onto a trail, so that backtracking can undo it.
class Search {
 public:
  Search(const History& history, const Lines& lines, bool timed, std::vector<std::size_t>& order)
      : order_(order), timed_(timed) {
    Visited keys(1), values(2);
    items_.reserve(history.size());
    trail_.reserve(8 * history.size());
    for (const auto& line : lines) {
      const std::size_t line_end = items_.size() + line.size();
      for (const std::size_t place : line) {
        const Operation& operation = history[place];
        const std::size_t key = keys.number({operation.key});
        if (key == held_.size()) held_.push_back(values.number({key, 0}));
        items_.push_back({&operation, place, line_end, key, values.number({key, operation.value})});
        // An item waits for its call time and, unless it is first in its line, for its predecessor.
        items_.back().waits = place == line[0] ? 1 : 2;
        unplaced_ += operation.answered();
      }
    }
    values_ = std::vector<Value>(items_.size() + held_.size());
    for (const Item& item : items_) ++values_[item.value].left[item.operation->kind];
    by_call_ = sorted_by(&Operation::call);
    for (std::size_t i = 0; i < items_.size(); ++i) items_[item_at(i)].turn = i;
    if (!timed) return;
    by_answer_ = sorted_by(&Operation::answer);
    tie_writes_to_clients();
  }

  Verdict run(std::size_t most) {
    for (const Item& item : items_) {
      const bool written = values_[item.value].left[Operation::write] > 0;
      if (!written && item.operation->value != 0) return {Verdict::no, 0};
    }
    const std::size_t begin = order_.size();
    Visited visited(hash_.size());
    std::vector<Choice> choices;
    Verdict verdict{Verdict::no, 0};
    pass_time();
    do {
      take_reads();
      if (unplaced_ == 0) return {Verdict::yes, verdict.states};
      if (!visited.insert(hash_)) continue;
      if (verdict.states == most) {
        verdict.answer = Verdict::undecided;
        break;
      }
      ++verdict.states;
      choices.push_back({trail_.size(), order_.size(), hash_});
    } while (take_next_write(choices));
    order_.resize(begin);
    return verdict;
  }

 private:
  static constexpr std::size_t none = SIZE_MAX;
  using Hash = std::array<std::size_t, 16 / sizeof(std::size_t)>;

  // An operation in the search. Items are numbered consecutively, one line after another. `key` and
  // `value` are renumbered from 0.
  struct Item {
    const Operation* operation;
    std::size_t place, line_end, key, value;
    std::size_t turn = 0;           // writes are tried in this order
    std::size_t next_write = none;  // the next write by the same client
    std::size_t waits = 0, taken = 0;
    std::size_t next_reader = none;  // the next read that is waiting for the same value
  };
  struct Value {
    std::size_t left[2] = {};   // how many writes and reads of this value are unplaced
    std::size_t reader = none;  // first in the list of ready reads waiting for this value
  };
  struct Change {
    std::size_t* cell;  // if null, `old` is a turn that was added to or removed from writes_
    std::size_t old;
  };
  // A state to backtrack to, and the turn of the next write to try there.
  struct Choice {
    std::size_t changes, ordered;
    Hash hash;
    std::size_t turn = 0;
  };

  std::vector<std::size_t> sorted_by(std::int64_t Operation::*time) const {
    return sorted_places(items_.size(), [&](std::size_t a, std::size_t b) {
      return items_[a].operation->*time < items_[b].operation->*time;
    });
  }

  // Even when real time does not constrain the order, call order is the best heuristic.
  std::size_t item_at(std::size_t turn) const { return timed_ ? turn : by_call_[turn]; }

  // A write comes after all of its client's earlier operations, even reads that may be reordered.
  void tie_writes_to_clients() {
    const auto backwards = [&](std::size_t a, std::size_t b) {
      const std::uint32_t one = items_[a].operation->client, other = items_[b].operation->client;
      return one != other ? one < other : items_[a].place > items_[b].place;
    };
    std::size_t write = none;
    for (const std::size_t i : sorted_places(items_.size(), backwards)) {
      if (write != none && items_[write].operation->client == items_[i].operation->client) {
        items_[i].next_write = write;
        ++items_[write].waits;
      }
      if (items_[i].operation->kind == Operation::write) write = i;
    }
  }

  void set(std::size_t& cell, std::size_t value) {
    trail_.push_back({&cell, cell});
    cell = value;
  }
  void count_down(std::size_t& cell) { set(cell, cell - 1); }
  void toggle_write(std::size_t turn) {
    if (writes_.erase(turn) == 0) writes_.insert(turn);
  }
  void toggle_in_hash(std::uint64_t fact) {
    for (std::size_t& word : hash_) {
      fact = mix_64(fact + 0x9e3779b97f4a7c15);
      word ^= static_cast<std::size_t>(fact);
    }
  }

  void release(std::size_t i) {
    count_down(items_[i].waits);
    if (items_[i].waits > 0) return;
    if (items_[i].operation->kind == Operation::read) {
      reads_.insert(i);
    } else {
      toggle_write(items_[i].turn);
      trail_.push_back({nullptr, items_[i].turn});
    }
  }

  // Releases the operations that began no later than the earliest answer that is still to come.
  void pass_time() {
    while (ended_ < by_answer_.size() && items_[by_answer_[ended_]].taken) set(ended_, ended_ + 1);
    const std::int64_t now =
        ended_ < by_answer_.size() ? items_[by_answer_[ended_]].operation->answer : Operation::none;
    for (; begun_ < items_.size() && items_[by_call_[begun_]].operation->call <= now;
         set(begun_, begun_ + 1)) {
      release(by_call_[begun_]);
    }
  }

  void take(std::size_t i) {
    Item& item = items_[i];
    order_.push_back(item.place);
    set(item.taken, 1);
    toggle_in_hash(values_.size() + i);
    count_down(values_[item.value].left[item.operation->kind]);
    if (item.operation->answered()) count_down(unplaced_);
    if (i + 1 < item.line_end) release(i + 1);
    if (item.next_write != none) release(item.next_write);
    pass_time();
  }

  // Takes a read, with all its parts if it reads several registers, or lets it wait for a value.
  void try_read(std::size_t read) {
    Item& first = items_[read];
    std::size_t end = read;
    do {
      const Item& part = items_[end];
      if (held_[part.key] == part.value) continue;
      set(first.next_reader, values_[part.value].reader);
      return set(values_[part.value].reader, read);
    } while (++end < first.line_end && items_[end].operation->together_with(*first.operation));
    for (std::size_t i = read; i < end; ++i) {
      reads_.erase(i);
      take(i);
    }
  }

  // Visits the lines round robin.
  void take_reads() {
    for (std::size_t from = 0; !reads_.empty();) {
      const auto next = reads_.lower_bound(from);
      const std::size_t read = next == reads_.end() ? *reads_.begin() : *next;
      reads_.erase(read);
      from = items_[read].line_end;
      try_read(read);
    }
  }

  // Takes a write, unless it would overwrite a value that is still to be read.
  bool try_write(std::size_t write) {
    const Item& item = items_[write];
    std::size_t& held = held_[item.key];
    const auto& left = values_[held].left;
    if (left[Operation::read] > 0 && left[Operation::write] == 0) return false;
    toggle_write(item.turn);
    trail_.push_back({nullptr, item.turn});
    toggle_in_hash(held);
    toggle_in_hash(item.value);
    set(held, item.value);
    for (std::size_t& reader = values_[held].reader; reader != none;
         set(reader, items_[reader].next_reader)) {
      reads_.insert(reader);
    }
    take(write);
    return true;
  }

  // Backtracks to the last choice that has an untried write, and takes that write.
  bool take_next_write(std::vector<Choice>& choices) {
    for (; !choices.empty(); choices.pop_back()) {
      Choice& choice = choices.back();
      for (; trail_.size() > choice.changes; trail_.pop_back()) {
        const auto [cell, old] = trail_.back();
        if (cell) *cell = old;
        if (!cell) toggle_write(old);
      }
      order_.resize(choice.ordered);
      hash_ = choice.hash;
      for (auto turn = writes_.lower_bound(choice.turn); turn != writes_.end(); ++turn) {
        choice.turn = *turn + 1;
        if (try_write(item_at(*turn))) return true;
      }
    }
    return false;
  }

  std::vector<std::size_t>& order_;
  bool timed_;
  std::vector<Item> items_;
  std::vector<Value> values_;
  std::vector<std::size_t> held_;  // the value of each register
  std::vector<std::size_t> by_call_, by_answer_;
  std::size_t begun_ = 0, ended_ = 0;  // pass_time()'s positions in by_call_ and by_answer_
  // Operations still to place. Unanswered ones don't count, because they may be left out.
  std::size_t unplaced_ = 0;
  std::set<std::size_t> reads_, writes_;  // the ready reads (by item) and writes (by turn)
  Hash hash_{};                           // hash of the items taken and the values held
  std::vector<Change> trail_;
};

// An unanswered read says nothing. An unanswered write whose value nobody read can be assumed to have
// never happened, and trying it anyway would double the states to search.
std::vector<bool> operations_that_matter(const History& history) {
  const auto is_answered = [](const Operation& operation) { return operation.answered(); };
  if (std::all_of(history.begin(), history.end(), is_answered)) {
    return std::vector<bool>(history.size(), true);
  }
  Visited values_read(2);
  std::size_t distinct = 0;
  for (const Operation& operation : history) {
    if (operation.kind != Operation::read || !operation.answered()) continue;
    distinct = std::max(distinct, values_read.number({operation.key, operation.value}) + 1);
  }
  std::vector<bool> matters;
  for (const Operation& operation : history) {
    const auto was_read = [&] {
      return values_read.number({operation.key, operation.value}) < distinct;
    };
    matters.push_back(operation.answered() || (operation.kind == Operation::write && was_read()));
  }
  return matters;
}

}  // namespace

Lines lines_of(const History& history, std::uint32_t key, bool wander) {
  Lines lines;
  // Numbers the owners of lines. Each client is one owner, and its wandering reads are another.
  Visited owners(2);
  std::vector<std::size_t> last;  // each owner's latest line
  const std::vector<bool> matters = operations_that_matter(history);
  for (std::size_t place = 0; place < history.size(); ++place) {
    const Operation& operation = history[place];
    const bool reads = operation.kind == Operation::read, alone = wander && reads;
    if ((key != every_key && operation.key != key) || !matters[place]) continue;
    const std::size_t owner = owners.number({operation.client, alone});
    if (owner == last.size()) {
      last.push_back(lines.size());
    } else if (alone && !history[lines[last[owner]][0]].together_with(operation)) {
      last[owner] = lines.size();
    }
    (last[owner] == lines.size() ? lines.emplace_back() : lines[last[owner]]).push_back(place);
  }
  return lines;
}

Verdict seek_order(const History& history, const Lines& lines, bool timed,
                   std::vector<std::size_t>& order, std::size_t most) {
  return Search{history, lines, timed, order}.run(most);
}

bool serial_order(const History& history, const Lines& lines, bool timed,
                  std::vector<std::size_t>& order) {
  return seek_order(history, lines, timed, order).is_yes();
}

}  // namespace distributed::history
