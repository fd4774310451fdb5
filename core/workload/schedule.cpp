#include "schedule.hpp"

#include <algorithm>
#include <utility>

#include "../order/stable_sort.hpp"
#include "../random/distributions.hpp"
#include "../text/fill.hpp"
#include "plan.hpp"

namespace distributed::workload {
namespace {

using Numbers = std::vector<std::int64_t>;

constexpr std::string_view request_letters = "egbarwc", fault_letters = "LPRKDSX";
constexpr char one_way_letter = 'O';
constexpr std::int64_t largest_number = 600'000;  // ten minutes, in ms
constexpr std::size_t longest_text = 40'000;

void write_item(std::string& text, char letter, Numbers numbers) {
  while (numbers.size() > 1 && numbers.back() == 0) numbers.pop_back();
  if (!text.empty()) text += '_';
  for (const std::int64_t number : numbers) {
    text += std::exchange(letter, '.');
    text += std::to_string(number);
  }
}

std::optional<Numbers> read_numbers(std::string_view text) {
  Numbers numbers;
  do {
    const std::int64_t number = whole_number(take_until(text, '.')).value_or(-1);
    if (number < 0 || number > largest_number) return std::nullopt;
    numbers.push_back(number);
  } while (!text.empty());
  return numbers;
}

bool is_node_number(std::int64_t number) {
  return number >= 1 && number <= most_nodes;
}

bool read_request(Operation::Kind kind, Numbers numbers, Schedule& schedule) {
  if (numbers.size() > 5) return false;
  numbers.resize(5);
  const auto small = [&](std::size_t i) { return static_cast<std::uint32_t>(numbers[i]); };
  const Request request{numbers[0] * millisecond, small(1) - 1, kind, small(2), small(3), small(4)};
  schedule.requests.push_back(request);
  // The counter's checker lists all possible sums, so large deltas would overwhelm it.
  return is_node_number(numbers[1]) && request.at <= schedule.duration &&
         (kind != Operation::add || request.value < 10) &&
         schedule.requests.size() <= most_operations;
}

bool read_fault(Fault fault, Numbers numbers, Schedule& schedule) {
  if (numbers.size() < 3) numbers.resize(3);
  fault.from = numbers[0] * millisecond;
  fault.until = numbers[1] * millisecond;
  fault.amount = numbers[2] * millisecond;
  for (std::size_t i = 3; i < numbers.size(); ++i) {
    if (!is_node_number(numbers[i])) return false;
    fault.nodes.push_back(static_cast<NodeId>(numbers[i] - 1));
  }
  const std::size_t nodes = fault.nodes.size();
  const bool fits = fault.kind == Fault::lose   ? nodes == 0
                    : fault.kind == Fault::cut  ? nodes >= 1
                    : fault.kind == Fault::link ? nodes == 2
                    : fault.kind == Fault::late ? nodes <= 1
                                                : nodes == 1;
  schedule.faults.push_back(fault);
  return fits && fault.from < fault.until && fault.until <= schedule.duration;
}

bool read_item(char letter, Numbers numbers, Schedule& schedule) {
  if (const std::size_t kind = request_letters.find(letter); kind != std::string_view::npos) {
    return read_request(static_cast<Operation::Kind>(kind), std::move(numbers), schedule);
  }
  if (const std::size_t kind = fault_letters.find(letter); kind != std::string_view::npos) {
    return read_fault({.kind = static_cast<Fault::Kind>(kind)}, std::move(numbers), schedule);
  }
  if (letter == one_way_letter) {
    return read_fault({.kind = Fault::link, .one_way = true}, std::move(numbers), schedule);
  }
  if (letter != 'j' || numbers.size() != 2) return false;
  schedule.skips.push_back({numbers[0] * millisecond, numbers[1] * millisecond});
  return true;
}

}  // namespace

void Schedule::sort() {
  stable_sort(requests, [](const Request& a, const Request& b) { return a.at < b.at; });
  stable_sort(faults, [](const Fault& a, const Fault& b) { return a.from < b.from; });
}

std::size_t Schedule::count(Fault::Kind kind) const {
  return static_cast<std::size_t>(std::count_if(
      faults.begin(), faults.end(), [kind](const Fault& fault) { return fault.kind == kind; }));
}

Schedule Schedule::without(Fault::Kind kind) const {
  Schedule rest = *this;
  std::erase_if(rest.faults, [kind](const Fault& fault) { return fault.kind == kind; });
  return rest;
}

std::string schedule_text(const Schedule& schedule) {
  const auto ms = [](Time time) { return time / millisecond; };
  std::string text;
  write_item(text, 't', {ms(schedule.duration), ms(schedule.delay), ms(schedule.jitter)});
  for (const Request& request : schedule.requests) {
    write_item(text, request_letters.at(request.kind),
               {ms(request.at), request.node + 1, request.value, request.key, request.age});
  }
  for (const Fault& fault : schedule.faults) {
    Numbers numbers{ms(fault.from), ms(fault.until), ms(fault.amount)};
    for (const NodeId node : fault.nodes) numbers.push_back(node + 1);
    const bool is_one_way = fault.kind == Fault::link && fault.one_way;
    write_item(text, is_one_way ? one_way_letter : fault_letters.at(fault.kind),
               std::move(numbers));
  }
  for (const Skip& skip : schedule.skips) write_item(text, 'j', {ms(skip.at), ms(skip.by)});
  return text;
}

std::optional<Schedule> parse_schedule(std::string_view text) {
  if (!text.starts_with('t') || text.size() > longest_text) return std::nullopt;
  auto head = read_numbers(take_until(text, '_').substr(1));
  if (!head || head->size() > 3) return std::nullopt;
  head->resize(3);
  Schedule schedule{(*head)[0] * millisecond, (*head)[1] * millisecond, (*head)[2] * millisecond};
  if (schedule.duration == 0 || schedule.delay == 0) return std::nullopt;
  while (!text.empty()) {
    const std::string_view item = take_until(text, '_');
    auto numbers = item.empty() ? std::nullopt : read_numbers(item.substr(1));
    if (!numbers || !read_item(item[0], *numbers, schedule)) return std::nullopt;
  }
  return schedule;
}

Schedule plain_schedule(const Settings& settings) {
  Generator rng{settings.seed};
  const std::vector<PlannedOperation> plan = plan_operations(settings, rng.split());
  Schedule schedule{.duration = rounded_up(settings.duration),
                    .delay = rounded_up(settings.delay),
                    .jitter = rounded_up(settings.jitter),
                    .faults = plan_faults(settings, rng.split())};
  Generator of_values = rng.split();
  std::uint32_t values = 0;
  for (const PlannedOperation& planned : plan) {
    Request request{planned.at, planned.node, planned.kind};
    if (settings.workload == Workload::broadcast && schedule.requests.size() % 2 == 1) {
      const bool follows_read = schedule.requests.back().kind == Operation::read;
      request.kind = follows_read ? Operation::broadcast : Operation::read;
    }
    if (request.kind == Operation::add) {
      request.value = 1 + uniform_below(of_values, 5);
    } else if (request.kind != Operation::read && request.kind != Operation::generate) {
      request.value = ++values;
    }
    if (request.kind == Operation::cas && uniform_below(of_values, 4) == 0) request.age = 1;
    schedule.requests.push_back(request);
  }
  schedule.sort();
  return schedule;
}

}  // namespace distributed::workload
