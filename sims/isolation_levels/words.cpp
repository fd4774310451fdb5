// Puts the schedule into words: labels, events, the description for screen readers, and the status line.

#include "stage/model/words.hpp"

#include "internal/transactions/sql.hpp"
#include "isolation_levels/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::isolation_levels_sim {
namespace {

std::string dollars(int amount) {
  return fill(texts::dollars, {{"amount", amount}});
}

}  // namespace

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

std::string IsolationLevels::status_text(int client) const {
  const tx::Status status = schedule_.status(client);
  if (status == tx::Status::waiting) return fill(texts::waiting_for, {{"other", name(1 - client)}});
  if (status == tx::Status::active)
    return snapshots_[client].empty() ? texts::ready : texts::running;
  return status == tx::Status::committed ? texts::committed : texts::aborted;
}

std::string IsolationLevels::value_text(int value) const {
  if (scenario_ == Anomaly::write_skew) return value ? texts::on_call : texts::off_call;
  return scenario_ == Anomaly::phantom ? fill(texts::room, {{"number", value}}) : dollars(value);
}

std::string IsolationLevels::row_text(const tx::Row& row) const {
  return labeled(with_cast_names(tx::key_text(database().table(), row.key)), value_text(row.value));
}

std::string IsolationLevels::snapshot_text(int client) const {
  const std::vector<tx::Row>& rows = snapshots_[client];
  // Read committed takes a new snapshot for every statement, and a retry takes one too, so in those
  // cases no single snapshot explains the whole column.
  if (rows.empty() || level_ == tx::Level::read_committed || schedule_.attempt(client) > 1)
    return {};
  if (scenario_ == Anomaly::lost_update) return dollars(tally(rows));
  if (scenario_ == Anomaly::write_skew) return fill(texts::count_on_call, {{"count", tally(rows)}});
  if (scenario_ == Anomaly::phantom) return tally(rows) ? texts::room_taken : texts::room_free;
  // Only the report reads from its snapshot.
  return client == 0 ? phrase({dollars(rows[0].value), " + ", dollars(rows[1].value)}) : "";
}

std::string IsolationLevels::outcome_text() const {
  if (scenario_ == Anomaly::lost_update) return dollars(outcome());
  if (scenario_ != Anomaly::read_skew) return number_text(outcome());
  // Half a report isn't a total yet.
  return schedule_.lines(0)[1].phase == tx::LineState::Phase::done ? dollars(outcome()) : "–";
}

std::string IsolationLevels::statement_text(const tx::Statement& statement, bool has_read) const {
  using Kind = tx::Statement::Kind;
  const bool is_checking = statement.where.matches(database().versions().front().row);
  if (statement.ends_transaction()) return texts::commit;
  switch (scenario_) {
    case Anomaly::lost_update:
      if (statement.kind == Kind::select) return texts::line_read_balance;
      if (is_atomic_) return fill(texts::line_add, {{"amount", statement.value}});
      return fill(has_read ? texts::line_write : texts::line_write_sum,
                  {{"amount", statement.value}});
    case Anomaly::read_skew:
      if (statement.writes()) return is_checking ? texts::line_debit : texts::line_credit;
      return is_checking ? texts::line_read_checking : texts::line_read_savings;
    case Anomaly::write_skew:
      if (statement.kind == Kind::count) return texts::line_count_doctors;
      return has_read ? texts::line_go_off : texts::line_go_off_if;
    case Anomaly::phantom:
      break;
  }
  if (statement.kind == Kind::count) return texts::line_count_bookings;
  return has_read ? texts::line_book : texts::line_book_if;
}

Text IsolationLevels::remark_on_read(int execution) const {
  const int client = schedule_.client_of(database().log()[execution].transaction);
  if (schedule_.lines(client)[1].phase == tx::LineState::Phase::skipped)
    return texts::write_skipped;
  // A retry runs alone, so the level has nothing more to do.
  if (database().transactions().size() > 2) return {};
  if (level_ == tx::Level::serializable) return texts::read_tracked;
  if (shows_anomaly() || !missed_newer_version(execution)) return {};
  return level_ == tx::Level::read_committed ? texts::no_dirty_read : texts::from_snapshot;
}

std::string IsolationLevels::abort_reason(int client) const {
  const auto& error = database().transaction(schedule_.transaction_of(client)).error;
  if (error == tx::Error::dependencies) return texts::reason_dependencies;
  return fill(texts::reason_concurrent_update, {{"other", name(1 - client)}});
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

std::string IsolationLevels::statement_news() const {
  const std::vector<tx::Execution>& log = database().log();
  const int last = static_cast<int>(log.size()) - 1;
  std::string news = as_sentence(event_text(log.back()));
  for (int earlier = 0; earlier < last; ++earlier) {
    if (log[earlier].answered_in == last)
      news = joined(news, as_sentence(event_text(log[earlier])));
  }
  return news;
}

std::string IsolationLevels::ending_text() const {
  if (const auto client = aborted_client()) {
    return joined(as_sentence(fill(texts::event_aborted, {{"name", name(*client)}})),
                  as_sentence(abort_reason(*client)));
  }
  if (!verdict_) return {};
  if (shows_anomaly()) {
    return fill(current_case().explanation,
                {{"outcome", outcome_text()}, {"name", name(first_writer())}});
  }
  if (is_atomic_ && level_ == tx::Level::read_committed) return texts::explain_atomic;
  return fill(texts::explain_serializable, {{"first", runner(verdict_->order.front())},
                                            {"second", runner(verdict_->order.back())}});
}

std::string IsolationLevels::describe() const {
  std::string text =
      joined(current_case().introduction, as_sentence(labeled(texts::level, level_text().view())));
  for (const int client : {0, 1})
    text = joined(text, as_sentence(labeled(name(client), status_text(client))));
  std::vector<std::string> rows;
  for (const tx::Row& row : database().committed_rows()) rows.push_back(row_text(row));
  return joined(joined(text, fill(texts::describe_rows, {{"rows", list_of(rows)}})), ending_text());
}

StatusLine IsolationLevels::status_line() const {
  if (aborted_client()) return {.news = ending_text(), .control = "retry"};
  if (verdict_) return {.news = ending_text(), .control = "start-over"};
  StatusLine status{.news = current_case().introduction,
                    .control = step_controls[schedule_.can_step(0) ? 0 : 1]};
  if (!database().log().empty()) status.news = statement_news();
  for (const int client : {0, 1}) {
    if (schedule_.attempt(client) > 1 && snapshots_[client].empty())
      status.news = fill(texts::news_retrying, {{"name", name(client)}});
  }
  if (!cleared_order_.empty())
    status.news = joined(status.news, fill(texts::cleared_order, {{"order", cleared_order_}}));
  return status;
}

}  // namespace microsims::isolation_levels_sim
