#pragma once
// Two clients run one transaction each, and the user decides who sends the next statement. The
// database and the checker are in core/internal/transactions.
//
// A statement takes effect at once. Time passes only so that the space-time diagram and the timeline
// can show the statements one after another.

#include <optional>

#include "internal/transactions/schedule.hpp"
#include "internal/transactions/serializability.hpp"
#include "isolation_levels/model/cases.hpp"
#include "stage/model/model.hpp"

namespace microsims::isolation_levels_sim {

inline constexpr const char* step_controls[] = {"step-1", "step-2"};

enum class VersionState {
  uncommitted,
  current,
  breaks_rule,  ///< current, but the result of an anomaly
  old,
  lost,  ///< overwritten by a transaction that never saw it
  rolled_back
};

class IsolationLevels : public ModelOf<IsolationLevels> {
 public:
  explicit IsolationLevels(std::uint64_t seed);

  Anomaly scenario() const { return scenario_; }
  tx::Level level() const { return level_; }
  const Case& current_case() const { return case_of(scenario_); }
  /// Whether each deposit is a single UPDATE. This implies the lost update scenario.
  bool is_atomic() const { return is_atomic_; }
  const tx::Schedule& schedule() const { return schedule_; }
  const tx::Database& database() const { return schedule_.database(); }

  /// The checker's verdict, once both transactions have ended.
  const std::optional<tx::Verdict>& verdict() const { return verdict_; }
  bool shows_anomaly() const { return verdict_ && !verdict_->is_serializable(); }
  /// Whether one transaction committed before the other began, which rules out any anomaly.
  bool is_serial() const;
  /// The client whose current transaction has aborted, if any.
  std::optional<int> aborted_client() const;
  /// The client that ran the first write, or -1.
  int first_writer() const;
  int count_transactions(tx::Status status) const;
  /// The rows in the client's latest snapshot. Empty before its first statement.
  const std::vector<tx::Row>& snapshot(int client) const { return snapshots_[client]; }
  /// The number that the scenario's rule is about, such as the balance.
  int outcome() const;
  /// The sum of the scenario's rows: money, doctors on call, or bookings of the contested room.
  int tally(const std::vector<tx::Row>& rows) const;
  /// "T1 T2 T1", if changing the level has cleared those steps.
  const std::string& cleared_order() const { return cleared_order_; }
  /// Whether this statement of the log is a read that got an older version than had been written.
  bool missed_newer_version(int execution) const;
  VersionState state_of(const tx::Version& version) const;

  // The names and sentences that go into the record (names.cpp).

  /// "T1" or "T2".
  static std::string name(int client);
  /// Renames the people in core's tables after the cast. state() keeps core's names.
  static std::string with_cast_names(std::string text);
  /// The name of the client that ran a transaction.
  std::string runner(int transaction) const { return name(schedule_.client_of(transaction)); }
  Text level_text() const { return levels[static_cast<std::size_t>(level_)].label; }
  Text anomaly_text() const { return anomalies[static_cast<std::size_t>(scenario_)].label; }
  static std::string dollars(int amount);
  /// "$100", "on call" or "room 101".
  std::string value_text(int value) const;
  std::string row_text(const tx::Row& row) const;
  std::string event_text(const tx::Execution& execution) const;

  Milliseconds busy_for() const override;
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message&, Fault) const override;

 protected:
  void declare() override;
  void reset_scene() override { start_over(); }
  void simulate(Milliseconds time) override;

 private:
  /// A message in flight. A request carries the replies that leave when it arrives.
  struct Flight {
    MessageNumber number;
    Milliseconds due;
    std::vector<Message> replies;
  };

  void change_level();
  void start_over();
  void step(int client);
  void log_event(const tx::Execution& execution);
  /// Delivers the messages that are due by `until`, but none later than `latest`.
  void deliver(Milliseconds until, Milliseconds latest);
  void send(Message message, Milliseconds at, std::vector<Message> replies);

  Anomaly scenario_ = Anomaly::lost_update;
  tx::Level level_ = tx::Level::read_committed;
  bool is_atomic_ = false;
  tx::Schedule schedule_;
  std::optional<tx::Verdict> verdict_;
  std::array<std::vector<tx::Row>, 2> snapshots_;
  std::string cleared_order_;
  std::vector<Flight> flights_;  // in order of arrival
};

}  // namespace microsims::isolation_levels_sim
