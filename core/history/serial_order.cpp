#include "history/serial_order.hpp"

#include <optional>
#include <span>
#include <utility>

#include "history/visited.hpp"
#include "internal/history/registers.hpp"
#include "order/stable_sort.hpp"

namespace distributed::history {
namespace {

// What the search places at once: a write, a read, or the parts of a read of several registers.
struct Unit {
  std::span<const std::size_t> places;
  bool starts_line;
};

// The units of all lines, one line after another.
std::vector<Unit> units_of(const History& history, const Lines& lines) {
  std::vector<Unit> units;
  for (const auto& line : lines) {
    for (std::size_t begin = 0; begin < line.size();) {
      std::size_t end = begin + 1;
      const Operation& first = history.at(line[begin]);
      while (end < line.size() && history.at(line[end]).together_with(first)) ++end;
      units.push_back({{line.data() + begin, end - begin}, begin == 0});
      begin = end;
    }
  }
  return units;
}

// A write comes after all of its client's earlier operations, even reads that may be reordered.
void tie_writes_to_clients(const History& history, const std::vector<Unit>& units,
                           const std::vector<std::size_t>& entry_of, SearchProblem& problem) {
  const auto operation_of = [&](std::size_t unit) -> const Operation& {
    return history[units[unit].places[0]];
  };
  const auto backwards = [&](std::size_t a, std::size_t b) {
    const std::uint32_t one = operation_of(a).client;
    const std::uint32_t other = operation_of(b).client;
    return one != other ? one < other : units[a].places[0] > units[b].places[0];
  };
  std::optional<std::size_t> write;
  for (const std::size_t unit : sorted_places(units.size(), backwards)) {
    if (write && operation_of(*write).client == operation_of(unit).client) {
      problem.dependencies.push_back({entry_of[unit], entry_of[*write]});
    }
    if (operation_of(unit).kind == Operation::write) write = unit;
  }
}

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
  const std::vector<Unit> units = units_of(history, lines);
  // Even when real time does not constrain the order, call order is the best heuristic.
  const std::vector<std::size_t> by_call =
      sorted_places(units.size(), [&](std::size_t a, std::size_t b) {
        return history[units[a].places[0]].call < history[units[b].places[0]].call;
      });
  SearchProblem problem;
  std::vector<Access> accesses;
  std::vector<std::size_t> entry_of(units.size());
  for (const std::size_t unit : by_call) {
    entry_of[unit] = problem.entries.size();
    const Operation& first = history[units[unit].places[0]];
    SearchProblem::Entry entry{timed ? first.call : 0, first.answer, !first.answered()};
    if (!timed && first.answered()) entry.answer = 0;
    problem.entries.push_back(entry);
    const auto kind = first.kind == Operation::write ? CasOperation::write : CasOperation::read;
    for (const std::size_t place : units[unit].places) {
      accesses.push_back({entry_of[unit], kind, history[place].key, 0, history[place].value});
    }
  }
  for (std::size_t unit = 0; unit < units.size(); ++unit) {
    if (units[unit].starts_line) continue;
    problem.dependencies.push_back({entry_of[unit - 1], entry_of[unit]});
  }
  if (timed) tie_writes_to_clients(history, units, entry_of, problem);

  std::vector<std::size_t> placed;
  const Verdict verdict = search_registers(std::move(problem), accesses, most, &placed);
  for (const std::size_t entry : placed) {
    for (const std::size_t place : units[by_call[entry]].places) order.push_back(place);
  }
  return verdict;
}

}  // namespace distributed::history
