#pragma once
// Pairs of transactions that are each correct alone, but can break a rule when they overlap.

#include <array>
#include <optional>
#include <vector>

#include "statement.hpp"

namespace distributed::transactions {

/// A line of an application's script. It can depend on the number that the transaction's latest
/// SELECT returned, which is a value or a count.
struct ScriptLine {
  Statement statement;
  /// If true, the application adds the SELECT's result to the statement's value before sending it.
  bool adds_to_read = false;
  /// If set, the application skips the line unless the SELECT's result equals this.
  std::optional<int> only_if_read = {};
};

/// Ends with COMMIT. BEGIN is implied, because it has no effect until the first statement.
using Script = std::vector<ScriptLine>;

struct Scenario {
  Table table;
  std::array<Script, 2> scripts;
};

/// accounts(name, balance) has Alice with 100. The clients deposit 50 and 20: each selects the
/// balance, sets it to the sum and commits. Rule: the balance includes every committed deposit.
Scenario lost_update();

/// The same deposits, each as one UPDATE with SET balance = balance + amount, and a COMMIT.
Scenario atomic_update();

/// accounts(name, balance) has checking and savings with 500 each. Client 0 is a report that
/// selects checking, then savings. Client 1 takes 100 from checking, then adds it to savings. Rule:
/// the report's total is 1,000.
Scenario read_skew();

/// doctors(name, on_call) has Alice and Bob, both on call. Each counts the doctors on call, goes
/// off call if there are two, and commits. Rule: at least one doctor is on call.
Scenario write_skew();

/// bookings(guest, room) has Carol in room 102. Alice and Bob each count the bookings of room 101,
/// insert their own if there are none, and commit. Rule: a room has at most one booking.
Scenario phantom();

}  // namespace distributed::transactions
