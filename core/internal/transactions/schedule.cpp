#include "schedule.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sql.hpp"

namespace distributed::transactions {
namespace {

/// The value or count that a SELECT returned.
std::optional<int> number_returned(const Statement& statement, const Reply& reply) {
  if (reply.error) return std::nullopt;
  if (statement.kind == Statement::Kind::count) return static_cast<int>(reply.rows.size());
  return reply.rows.empty() ? 0 : reply.rows[0].value;
}

}  // namespace

Schedule::Schedule(Scenario scenario, Level level)
    : scenario_(std::move(scenario)), level_(level), database_(scenario_.table) {
  begin(0);
  begin(1);
}

void Schedule::begin(int client) {
  clients_[client] = {database_.begin(level_),
                      std::vector<int>(scenario_.scripts[client].size(), -1)};
  client_of_.push_back(client);
}

bool Schedule::can_step(int client) const {
  return status(client) == Status::active;
}

int Schedule::step(int client) {
  if (!can_step(client)) return -1;
  const std::vector<LineState> states = lines(client);
  for (std::size_t i = 0; i < states.size(); ++i) {
    if (states[i].phase != LineState::Phase::upcoming) continue;
    clients_[client].executions[i] = database_.execute(transaction_of(client), states[i].statement);
    return clients_[client].executions[i];
  }
  return -1;
}

bool Schedule::can_retry(int client) const {
  return status(client) == Status::aborted;
}

void Schedule::retry(int client) {
  if (can_retry(client)) begin(client);
}

bool Schedule::is_over() const {
  return database_.transaction(transaction_of(0)).has_ended() &&
         database_.transaction(transaction_of(1)).has_ended();
}

int Schedule::attempt(int client) const {
  return static_cast<int>(std::count(client_of_.begin(), client_of_.end(), client));
}

std::vector<LineState> Schedule::lines(int client) const {
  using Phase = LineState::Phase;
  const Table& table = scenario_.table;
  std::vector<LineState> states;
  // What the latest SELECT returned. A std::optional here triggers a false warning in GCC 12 at
  // -O1.
  bool has_number = false;
  int number = 0;
  for (const ScriptLine& line : scenario_.scripts.at(client)) {
    LineState state{.statement = line.statement,
                    .execution = clients_[client].executions[states.size()]};
    if (line.adds_to_read && has_number) state.statement.value += number;
    state.clauses =
        sql_clauses(table, state.statement, line.adds_to_read && !has_number ? "?" : "");
    for (const std::string& clause : state.clauses) {
      state.sql.append(state.sql.empty() ? "" : " ").append(clause);
    }

    const bool is_select = !line.statement.writes() && !line.statement.ends_transaction();
    const bool is_ruled_out = line.only_if_read && has_number && number != *line.only_if_read;
    if (is_select && !is_ruled_out) has_number = false;
    if (state.execution < 0) {
      if (is_ruled_out || status(client) == Status::aborted) state.phase = Phase::skipped;
    } else if (const std::optional<Reply>& reply = database_.log()[state.execution].reply; reply) {
      state.phase = Phase::done;
      state.result = reply_text(table, state.statement, *reply);
      if (is_select) {
        const std::optional<int> returned = number_returned(state.statement, *reply);
        has_number = returned.has_value();
        number = returned.value_or(0);
      }
    } else {
      state.phase = Phase::waiting;
    }
    states.push_back(std::move(state));
  }
  return states;
}

}  // namespace distributed::transactions
