// The names and sentences that go into the record.

#include "internal/transactions/sql.hpp"
#include "isolation_levels/model/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::isolation_levels_sim {

std::string IsolationLevels::name(int client) {
  return client == 0 ? "T1" : "T2";
}

std::string IsolationLevels::with_cast_names(std::string text) {
  constexpr std::string_view names[][2] = {{"Alice", "Ann"}, {"Bob", "Ben"}, {"Carol", "Cleo"}};
  for (const auto& [from, to] : names) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at))
      text.replace(at, from.size(), to);
  }
  return text;
}

std::string IsolationLevels::dollars(int amount) {
  return fill(texts::dollars, {{"amount", amount}});
}

std::string IsolationLevels::value_text(int value) const {
  if (scenario_ == Anomaly::write_skew) return value ? texts::on_call : texts::off_call;
  return scenario_ == Anomaly::phantom ? fill(texts::room, {{"number", value}}) : dollars(value);
}

std::string IsolationLevels::row_text(const tx::Row& row) const {
  return labeled(with_cast_names(tx::key_text(database().table(), row.key)), value_text(row.value));
}

std::string IsolationLevels::event_text(const tx::Execution& execution) const {
  const std::string who = runner(execution.transaction);
  if (!execution.reply)
    return fill(texts::event_waits, {{"name", who}, {"other", runner(execution.waited_for)}});
  const tx::Reply& reply = *execution.reply;
  if (reply.error) return fill(texts::event_aborted, {{"name", who}});
  if (execution.statement.ends_transaction()) return fill(texts::event_committed, {{"name", who}});
  if (execution.statement.kind == tx::Statement::Kind::count) {
    return fill(scenario_ == Anomaly::phantom ? texts::event_bookings : texts::event_doctors,
                {{"name", who}, {"count", reply.rows.size()}});
  }
  return fill(execution.statement.writes() ? texts::event_wrote : texts::event_read,
              {{"name", who}, {"row", row_text(reply.rows.front())}});
}

}  // namespace microsims::isolation_levels_sim
