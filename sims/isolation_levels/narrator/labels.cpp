#include "isolation_levels/narrator/labels.hpp"

namespace microsims::isolation_levels_sim {

std::string status_text(const IsolationLevels& run, int client) {
  const tx::Status status = run.schedule().status(client);
  if (status == tx::Status::waiting)
    return fill(texts::waiting_for, {{"other", IsolationLevels::name(1 - client)}});
  if (status == tx::Status::active)
    return run.snapshot(client).empty() ? texts::ready : texts::running;
  return status == tx::Status::committed ? texts::committed : texts::aborted;
}

std::string snapshot_text(const IsolationLevels& run, int client) {
  const std::vector<tx::Row>& rows = run.snapshot(client);
  // Read committed takes a new snapshot for every statement, and a retry takes one too, so in those
  // cases no single snapshot explains the whole column.
  if (rows.empty() || run.level() == tx::Level::read_committed ||
      run.schedule().attempt(client) > 1)
    return {};
  if (run.scenario() == Anomaly::lost_update) return IsolationLevels::dollars(run.tally(rows));
  if (run.scenario() == Anomaly::write_skew)
    return fill(texts::count_on_call, {{"count", run.tally(rows)}});
  if (run.scenario() == Anomaly::phantom)
    return run.tally(rows) ? texts::room_taken : texts::room_free;
  // Only the report reads from its snapshot.
  return client == 0 ? phrase({IsolationLevels::dollars(rows[0].value), " + ",
                               IsolationLevels::dollars(rows[1].value)})
                     : "";
}

std::string outcome_text(const IsolationLevels& run) {
  if (run.scenario() == Anomaly::lost_update) return IsolationLevels::dollars(run.outcome());
  if (run.scenario() != Anomaly::read_skew) return number_text(run.outcome());
  // Half a report isn't a total yet.
  return run.schedule().lines(0)[1].phase == tx::LineState::Phase::done
             ? IsolationLevels::dollars(run.outcome())
             : "–";
}

std::string statement_text(const IsolationLevels& run, const tx::Statement& statement,
                           bool has_read) {
  using Kind = tx::Statement::Kind;
  const bool is_checking = statement.where.matches(run.database().versions().front().row);
  if (statement.ends_transaction()) return texts::commit;
  switch (run.scenario()) {
    case Anomaly::lost_update:
      if (statement.kind == Kind::select) return texts::line_read_balance;
      if (run.is_atomic()) return fill(texts::line_add, {{"amount", statement.value}});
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

Text remark_on_read(const IsolationLevels& run, int execution) {
  const int client = run.schedule().client_of(run.database().log()[execution].transaction);
  if (run.schedule().lines(client)[1].phase == tx::LineState::Phase::skipped)
    return texts::write_skipped;
  // A retry runs alone, so the level has nothing more to do.
  if (run.database().transactions().size() > 2) return {};
  if (run.level() == tx::Level::serializable) return texts::read_tracked;
  if (run.shows_anomaly() || !run.missed_newer_version(execution)) return {};
  return run.level() == tx::Level::read_committed ? texts::no_dirty_read : texts::from_snapshot;
}

std::string abort_reason(const IsolationLevels& run, int client) {
  const auto& error = run.database().transaction(run.schedule().transaction_of(client)).error;
  if (error == tx::Error::dependencies) return texts::reason_dependencies;
  return fill(texts::reason_concurrent_update, {{"other", IsolationLevels::name(1 - client)}});
}

}  // namespace microsims::isolation_levels_sim
