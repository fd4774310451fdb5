#include "history/linearizability.hpp"

#include <algorithm>

#include "history/serial_order.hpp"

namespace distributed::history {
namespace {

// Whether the registers can be checked separately. They can't if a client reads several at once, or
// if the timestamps alone don't order a client's operations on different registers.
bool are_independent(const History& history) {
  for (const auto& places : group_by(history, &Operation::client)) {
    for (std::size_t i = 1; i < places.size(); ++i) {
      const Operation &one = history[places[i - 1]], &next = history[places[i]];
      const bool tied = one.key != next.key && (one.answer == next.call || one.together_with(next));
      if (tied) return false;
    }
  }
  return true;
}

Verdict find_order(const History& history, std::int64_t staleness, std::vector<std::size_t>& order,
                   std::size_t most) {
  check_history(history);
  History earlier = history;
  for (Operation& operation : earlier) {
    if (operation.kind == Operation::write) continue;
    // The clamp prevents overflow. A negative staleness moves a call up to its answer at most.
    constexpr std::int64_t last = Operation::none, first = -last - 1;
    const std::int64_t call = staleness > 0 ? std::max(operation.call, first + staleness)
                                            : std::min(operation.call, last + staleness);
    operation.call = std::min(call - staleness, operation.answer);
  }
  const bool wander = staleness > 0;
  const Lines registers = group_by(history, &Operation::key);
  if (registers.size() == 1 || !are_independent(history)) {
    return seek_order(earlier, lines_of(history, every_key, wander), true, order, most);
  }
  Verdict all{Verdict::yes, 0};
  for (const auto& places : registers) {
    const History part = part_of(earlier, places);
    const std::size_t begin = order.size();
    // An undecided register has used up the limit, but mustn't hide a plain violation in the next.
    const bool is_used_up = all.answer == Verdict::undecided;
    const std::size_t limit = is_used_up ? std::min(most, 64 * part.size()) : most - all.states;
    const Verdict one = seek_order(part, lines_of(part, every_key, wander), true, order, limit);
    for (std::size_t i = begin; i < order.size(); ++i) order[i] = places[order[i]];
    if (!is_used_up) all.states += one.states;
    if (one.answer != Verdict::yes) all.answer = one.answer;
    // Keep going after an undecided register, because a later one may still give a definite no.
    if (one.answer == Verdict::no) break;
  }
  return all;
}

}  // namespace

std::optional<std::vector<std::size_t>> linearization(const History& history) {
  std::vector<std::size_t> order;
  if (!find_order(history, 0, order, most_states).is_yes()) return std::nullopt;
  return order;
}

bool is_linearizable(const History& history) {
  return decide_linearizable(history, most_states).is_yes();
}

bool has_bounded_staleness(const History& history, std::int64_t staleness) {
  return decide_bounded_staleness(history, staleness, most_states).is_yes();
}

Verdict decide_linearizable(const History& history, std::size_t most) {
  return decide_bounded_staleness(history, 0, most);
}

Verdict decide_bounded_staleness(const History& history, std::int64_t staleness, std::size_t most) {
  std::vector<std::size_t> order;
  return find_order(history, staleness, order, most);
}

}  // namespace distributed::history
