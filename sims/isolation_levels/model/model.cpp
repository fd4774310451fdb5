#include "isolation_levels/model/model.hpp"

#include <algorithm>

#include "internal/transactions/sql.hpp"

namespace microsims::isolation_levels_sim {
namespace {

constexpr Milliseconds one_way = 400ms;
constexpr int database_lane = 1, contested_room = 101;
constexpr int lane_of(int client) {
  return 2 * client;
}

// In the order of message_kinds().
enum Kind : std::uint8_t { read_kind, write_kind, commit_kind, reply_kind, error_kind };

Kind kind_of(const tx::Statement& statement) {
  return statement.writes() ? write_kind : statement.ends_transaction() ? commit_kind : read_kind;
}

}  // namespace

IsolationLevels::IsolationLevels(std::uint64_t /*seed*/) : schedule_(tx::lost_update(), level_) {
  declare();
}

void IsolationLevels::declare() {
  for (const int client : {0, 1}) {
    controls_
        .button(step_controls[client], fill(texts::step, {{"name", name(client)}}),
                [this, client] { step(client); })
        .shown(Shown::in_scene)
        .when([this, client] { return schedule_.can_step(client); },
              [this, client] {
                return schedule_.status(client) == tx::Status::waiting ? texts::why_waiting
                                                                       : texts::why_ended;
              });
  }
  const auto retry = [this] {
    const int client = aborted_client().value_or(0);
    schedule_.retry(client);
    verdict_.reset();
    snapshots_[client].clear();
  };
  controls_.button("retry", texts::retry, retry)
      .shown(Shown::in_scene)
      .when([this] { return aborted_client().has_value(); }, texts::why_no_retry);
  controls_.button("start-over", texts::start_over, [this] { start_over(); })
      .shown(Shown::never)
      .when([this] { return !database().log().empty(); }, texts::why_not_started);
  controls_.choice("level", texts::level, level_, levels)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { change_level(); });
  controls_.choice("scenario", texts::scenario, scenario_, anomalies)
      .shown(Shown::main)
      .effect(Effect::starts_over)
      .on_change([this] { is_atomic_ = false; });
  controls_.toggle("atomic", texts::atomic, is_atomic_)
      .effect(Effect::starts_over)
      .on_change([this] { scenario_ = Anomaly::lost_update; });
}

// A script's change isn't replayed, and a schedule can't switch levels midway.
void IsolationLevels::change_level() {
  std::string order = database().log().empty() ? cleared_order_ : "";
  for (const tx::Execution& each : database().log())
    append(order, {order.empty() ? "" : " ", runner(each.transaction)});
  start_over();
  cleared_order_ = order;
}

void IsolationLevels::start_over() {
  // Takes the old schedule out of the space-time diagram, along with the replies that it still owes.
  deliver(Milliseconds::max(), now());
  record_.end_all(Delivery::arrived, now());
  schedule_ = {is_atomic_ ? tx::atomic_update() : current_case().scenario(), level_};
  verdict_.reset();
  snapshots_ = {};
  cleared_order_.clear();
}

void IsolationLevels::step(int client) {
  // The last statement's result is already on screen, even if the clock hasn't moved since.
  deliver(Milliseconds::max(), now());
  const int transaction = schedule_.transaction_of(client);
  const std::optional<int> old_snapshot = database().transaction(transaction).snapshot;
  std::vector<tx::Row> committed = database().committed_rows();
  const int index = schedule_.step(client);
  const tx::Execution& issued = database().log()[index];
  if (!issued.statement.ends_transaction() &&
      database().transaction(transaction).snapshot != old_snapshot)
    snapshots_[client] = std::move(committed);

  // A commit also answers the statement that was waiting for its locks.
  log_event(issued);
  std::vector<Message> replies;
  for (const tx::Execution& execution : database().log()) {
    if (execution.answered_in != index || !execution.reply) continue;
    replies.push_back({.from = database_lane,
                       .to = lane_of(schedule_.client_of(execution.transaction)),
                       .kind = execution.reply->error ? error_kind : reply_kind});
    if (&execution != &issued) log_event(execution);
  }
  send({.from = lane_of(client), .to = database_lane, .kind = kind_of(issued.statement)}, now(),
       std::move(replies));

  if (schedule_.is_over()) verdict_ = tx::check_serializability(database());
  if (shows_anomaly()) {
    record_.mark(now(), MarkKind::conflict, id_of(anomalies, scenario_), anomaly_text());
  }
}

void IsolationLevels::log_event(const tx::Execution& execution) {
  const auto mark = [&](MarkKind kind, const char* id) {
    record_.mark(now(), kind, id, event_text(execution));
  };
  if (!execution.reply) return mark(MarkKind::act, "waiting");
  if (execution.reply->error) return mark(MarkKind::lost, "aborted");
  if (execution.statement.writes()) return mark(MarkKind::write, "wrote");
  if (execution.statement.ends_transaction()) return mark(MarkKind::settled, "committed");
  mark(MarkKind::read, "read");
}

void IsolationLevels::send(Message message, Milliseconds at, std::vector<Message> replies) {
  message.sent = at;
  message.due = at + one_way;
  flights_.push_back({record_.send(message), at + one_way, std::move(replies)});
}

Milliseconds IsolationLevels::busy_for() const {
  return flights_.empty() ? 0ms : flights_.back().due - now();
}

void IsolationLevels::simulate(Milliseconds time) {
  deliver(now() + time, now() + time);
}

void IsolationLevels::deliver(Milliseconds until, Milliseconds latest) {
  while (!flights_.empty() && flights_.front().due <= until) {
    const Flight flight = std::move(flights_.front());
    flights_.erase(flights_.begin());
    const Milliseconds at = std::min(flight.due, latest);
    record_.end(flight.number, Delivery::arrived, at);
    for (const Message& reply : flight.replies) send(reply, at, {});
  }
}

bool IsolationLevels::is_serial() const {
  for (const tx::Execution& execution : database().log()) {
    if (execution.transaction != database().log().front().transaction) return false;
    if (execution.statement.ends_transaction()) return true;
  }
  return false;
}

std::optional<int> IsolationLevels::aborted_client() const {
  for (const int client : {0, 1}) {
    if (schedule_.can_retry(client)) return client;
  }
  return std::nullopt;
}

int IsolationLevels::first_writer() const {
  for (const tx::Execution& execution : database().log()) {
    if (execution.statement.writes()) return schedule_.client_of(execution.transaction);
  }
  return -1;
}

int IsolationLevels::count_transactions(tx::Status status) const {
  int count = 0;
  for (const tx::Transaction& each : database().transactions()) count += each.status == status;
  return count;
}

int IsolationLevels::tally(const std::vector<tx::Row>& rows) const {
  int sum = 0;
  for (const tx::Row& row : rows)
    sum += scenario_ == Anomaly::phantom ? row.value == contested_room : row.value;
  return sum;
}

int IsolationLevels::outcome() const {
  if (scenario_ != Anomaly::read_skew) return tally(database().committed_rows());
  int reported = 0;
  for (const tx::Execution& execution : database().log()) {
    if (execution.transaction == schedule_.transaction_of(0) && execution.reply)
      reported += tally(execution.reply->rows);
  }
  return reported;
}

bool IsolationLevels::missed_newer_version(int execution) const {
  const std::vector<tx::Execution>& log = database().log();
  const std::vector<tx::Version>& versions = database().versions();
  if (log[execution].statement.writes()) return false;
  for (const int seen : log[execution].matched) {
    for (std::size_t newer = seen + 1; newer < versions.size(); ++newer) {
      if (versions[newer].row.key == versions[seen].row.key &&
          log[versions[newer].created_in].answered_in < execution)
        return true;
    }
  }
  return false;
}

VersionState IsolationLevels::state_of(const tx::Version& version) const {
  const bool is_current = database().is_current(version);
  if (version.creator != tx::nobody) {
    const tx::Transaction& creator = database().transaction(version.creator);
    if (!creator.has_ended()) return VersionState::uncommitted;
    if (creator.status == tx::Status::aborted) return VersionState::rolled_back;
    // Read skew damages only the report, not the rows.
    if (shows_anomaly() && scenario_ != Anomaly::read_skew)
      return is_current ? VersionState::breaks_rule : VersionState::lost;
  }
  return is_current ? VersionState::current : VersionState::old;
}

void IsolationLevels::state(Json& json) const {
  constexpr const char* statuses[] = {"active", "waiting", "committed", "aborted"};
  constexpr const char* phases[] = {"upcoming", "waiting", "done", "skipped"};
  json.member("scenario", id_of(anomalies, scenario_));
  json.member("level", id_of(levels, level_));
  json.member("atomic", is_atomic_);
  json.objects("transactions", std::array{0, 1}, [&](int client) {
    json.member("id", name(client));
    json.member("status", statuses[static_cast<std::size_t>(schedule_.status(client))]);
    json.member("attempt", schedule_.attempt(client));
    json.objects("statements", schedule_.lines(client), [&](const tx::LineState& line) {
      json.member("sql", line.sql);
      json.member("phase", phases[static_cast<std::size_t>(line.phase)]);
      json.member("result", line.result.empty() ? std::nullopt : std::optional{line.result});
    });
  });
  json.objects("rows", database().committed_rows(), [&](const tx::Row& row) {
    json.member("key", tx::key_text(database().table(), row.key));
    database().table().is_boolean ? json.member("value", row.value != 0)
                                  : json.member("value", row.value);
  });
  json.member("serializable", verdict_ ? std::optional{verdict_->is_serializable()} : std::nullopt);
  write_metrics(json, metrics());
}

std::vector<Metric> IsolationLevels::metrics() const {
  Metric result = count_metric("outcome", current_case().outcome, outcome());
  if (shows_anomaly()) result.tone = Tone::bad;
  return {result,
          count_metric("commits", texts::fact_commits, count_transactions(tx::Status::committed)),
          count_metric("aborts", texts::fact_aborts, count_transactions(tx::Status::aborted))};
}

std::vector<Lane> IsolationLevels::lanes() const {
  return {{name(0)}, {texts::database}, {name(1)}};
}

std::vector<MessageKind> IsolationLevels::message_kinds() const {
  return {{"read", texts::message_read, MarkKind::read},
          {"write", texts::message_write, MarkKind::write},
          {"commit", texts::commit, MarkKind::settled},
          {"reply", texts::message_reply, MarkKind::act},
          {"error", texts::message_error, MarkKind::lost}};
}

std::optional<std::string> IsolationLevels::why_fault_not_allowed(const Message&, Fault) const {
  return std::string{texts::why_no_faults.view()};
}

}  // namespace microsims::isolation_levels_sim
