#include "history/operation.hpp"

#include "history/visited.hpp"
#include "text/error.hpp"

namespace distributed::history {

void check_history(const History& history) {
  Visited clients(1), parts(2);
  // Each client's last operation. For a multi-register read, its first part.
  std::vector<std::size_t> last;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history[i].answer < history[i].call) {
      throw_invalid_argument("history: an answer must not come before its call");
    }
    const std::size_t client = clients.number({history[i].client});
    if (client == last.size()) {
      last.push_back(i);
    } else if (history[last[client]].answer <= history[i].call) {
      last[client] = i;
    } else if (const std::size_t part[] = {last[client], history[i].key};
               !history[last[client]].together_with(history[i]) || !parts.insert(part)) {
      throw_invalid_argument(
          "history: a client must not begin an operation before it has the answer to its last one");
    }
  }
}

bool comes_before(const History& history, std::size_t one, std::size_t other) {
  const Operation &a = history.at(one), &b = history.at(other);
  return a.client == b.client ? one < other && !a.together_with(b) : a.answer < b.call;
}

void check_distinct_writes(const History& history) {
  check_history(history);
  const std::vector<std::size_t> sources = sources_of(history);
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history[i].kind != Operation::write) continue;
    if (history[i].value == 0 || sources[i] != i) {
      throw_invalid_argument("history: each write must have its own value, and none may be 0");
    }
  }
}

std::size_t source_of(const History& history, const Operation& read) {
  std::size_t place = 0;
  while (place < history.size() &&
         (history[place].kind != Operation::write || history[place].key != read.key ||
          history[place].value != read.value)) {
    ++place;
  }
  return place;
}

std::vector<std::size_t> sources_of(const History& history) {
  Visited values(2);
  std::vector<std::size_t> sources(history.size()), first_write(history.size(), history.size());
  for (std::size_t i = history.size(); i-- > 0;) {
    sources[i] = values.number({history[i].key, history[i].value});
    if (history[i].kind == Operation::write) first_write[sources[i]] = i;
  }
  for (std::size_t& source : sources) source = first_write[source];
  return sources;
}

std::vector<std::vector<std::size_t>> group_by(const History& history,
                                               std::uint32_t Operation::*field) {
  Visited seen(1);
  std::vector<std::vector<std::size_t>> groups;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const std::size_t group = seen.number({history[i].*field});
    (group == groups.size() ? groups.emplace_back() : groups[group]).push_back(i);
  }
  return groups;
}

History part_of(const History& history, const std::vector<std::size_t>& places) {
  History part;
  for (const std::size_t place : places) part.push_back(history.at(place));
  return part;
}

}  // namespace distributed::history
