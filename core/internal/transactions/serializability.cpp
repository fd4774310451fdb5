#include "serializability.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "../lists.hpp"

namespace distributed::transactions {
namespace {

/// A row as one committed transaction left it. `value` is empty if the row doesn't exist.
struct RowState {
  int writer = nobody;
  std::optional<int> value = {};
};

std::vector<int> commit_order(const Database& database) {
  std::vector<int> order;
  const int count = static_cast<int>(database.transactions().size());
  for (int number = 1; number <= count; ++number) {
    for (int id = 0; id < count; ++id) {
      if (database.transaction(id).commit_number == number) order.push_back(id);
    }
  }
  return order;
}

/// Each key's states, starting with the initial one. Row locks make this order the commit order.
std::map<int, std::vector<RowState>> row_histories(const Database& database) {
  std::map<int, std::vector<RowState>> histories;
  for (const Version& version : database.versions()) {
    std::vector<RowState>& states = histories.try_emplace(version.row.key, 1).first->second;
    if (version.creator == nobody) states[0].value = version.row.value;
  }
  for (const int id : commit_order(database)) {
    for (const Version& version : database.versions()) {
      if (version.creator != id && version.deleter != id) continue;
      std::vector<RowState>& states = histories[version.row.key];
      if (states.back().writer != id) states.push_back({id});
      if (version.deleter != id) states.back().value = version.row.value;
    }
  }
  return histories;
}

/// Adds the dependencies that arise because a statement saw the row as `seen.writer` left it.
void add_read_dependencies(const Execution& execution, Observation seen,
                           const std::vector<RowState>& states, std::vector<Dependency>& edges) {
  const Statement& statement = execution.statement;
  const int reader = execution.transaction;
  const auto matches = [&](const RowState& state) {
    return state.value && statement.where.matches({seen.key, *state.value});
  };
  // A write matters only if the statement could tell the difference.
  const auto matters = [&](std::size_t i) {
    return statement.kind == Statement::Kind::count ? matches(states[i - 1]) != matches(states[i])
                                                    : matches(states[i - 1]) || matches(states[i]);
  };
  std::size_t position = 0;
  while (states[position].writer != seen.writer) ++position;

  std::size_t before = position;
  while (before > 0 && !matters(before)) --before;
  if (before > 0) {
    // An UPDATE also reads the version that it replaces, which the ww edge already covers.
    const bool is_covered =
        statement.writes() && before + 1 < states.size() && states[before + 1].writer == reader;
    if (!is_covered)
      edges.push_back({Dependency::Kind::wr, states[before].writer, reader, seen.key});
  }
  for (std::size_t after = position + 1; after < states.size(); ++after) {
    const RowState& state = states[after];
    if (state.writer == reader) return;
    if (!matters(after)) continue;
    edges.push_back({Dependency::Kind::rw, reader, state.writer, seen.key});
    return;
  }
}

/// A breadth-first search for the shortest way back to `start`. Empty if there is none.
std::vector<Dependency> shortest_cycle_through(int start, const std::vector<Dependency>& edges) {
  std::vector<std::vector<Dependency>> paths(1);
  std::vector<int> reached{start};
  for (std::size_t i = 0; i < paths.size(); ++i) {
    for (const Dependency& edge : edges) {
      if (edge.from != reached[i]) continue;
      std::vector<Dependency> path = paths[i];
      path.push_back(edge);
      if (edge.to == start) return path;
      if (contains(reached, edge.to)) continue;
      reached.push_back(edge.to);
      paths.push_back(path);
    }
  }
  return {};
}

}  // namespace

std::vector<Dependency> dependencies(const Database& database) {
  const auto histories = row_histories(database);
  std::vector<Dependency> edges;
  for (const auto& [key, states] : histories) {
    for (std::size_t i = 2; i < states.size(); ++i) {
      edges.push_back({Dependency::Kind::ww, states[i - 1].writer, states[i].writer, key});
    }
  }
  for (const Execution& execution : database.log()) {
    if (database.transaction(execution.transaction).status != Status::committed) continue;
    // An INSERT only needs its key to be free, and the ww edges keep it after any DELETE.
    const Statement& statement = execution.statement;
    if (statement.ends_transaction() || statement.kind == Statement::Kind::insert) continue;
    for (const auto& [key, states] : histories) {
      bool is_listed = false;
      for (const Observation& seen : execution.observations) {
        if (seen.key != key) continue;
        is_listed = true;
        if (seen.writer != execution.transaction) {
          add_read_dependencies(execution, seen, states, edges);
        }
      }
      if (!is_listed) add_read_dependencies(execution, {key, nobody}, states, edges);
    }
  }
  return edges;
}

Verdict check_serializability(const Database& database) {
  const std::vector<Dependency> edges = dependencies(database);
  Verdict verdict;
  std::vector<int> remaining = commit_order(database);
  const auto is_ready = [&](int id) {
    return std::none_of(edges.begin(), edges.end(), [&](const Dependency& edge) {
      return edge.to == id && contains(remaining, edge.from);
    });
  };
  for (;;) {
    const auto next = std::find_if(remaining.begin(), remaining.end(), is_ready);
    if (next == remaining.end()) break;
    verdict.order.push_back(*next);
    remaining.erase(next);
  }
  if (remaining.empty()) return verdict;

  verdict.order.clear();
  for (int id = 0; id < static_cast<int>(database.transactions().size()); ++id) {
    const std::vector<Dependency> cycle = shortest_cycle_through(id, edges);
    if (!cycle.empty() && (verdict.cycle.empty() || cycle.size() < verdict.cycle.size())) {
      verdict.cycle = cycle;
    }
  }
  return verdict;
}

}  // namespace distributed::transactions
