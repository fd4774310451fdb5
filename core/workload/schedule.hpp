#pragma once
// An explicit list of everything that is done to a cluster: each request and each fault, with its
// time.
//
//   Schedule schedule = parse_schedule("t1000.100_g200.1_R300.400.0.1_g500.1").value();
//   schedule.faults.clear();
//   schedule_text(schedule);  // "t1000.100_g200.1_g500.1"
//
// The text consists of items separated by "_". An item is a letter and some numbers separated by
// ".", and zeros at the end of that list are omitted. Times are in milliseconds, and nodes count
// from 1. Shared URLs store this text, so its meaning must not change.
//
//   t  DURATION.DELAY.JITTER               always the first item
//   e g b a r w c  AT.NODE.VALUE.KEY.AGE   a request, in the order of Operation::Kind
//   L P R K D S X  FROM.UNTIL.AMOUNT.NODES a fault, in the order of Fault::Kind; O is a one-way K
//   j  AT.BY                               a Skip
//
// A skew and a crash (S and X) last to the end of the run, whatever their UNTIL.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "run.hpp"

namespace distributed::workload {

struct Request {
  Time at = 0;
  NodeId node = 0;
  Operation::Kind kind = Operation::echo;
  std::uint32_t value = 0;  ///< the value to echo, broadcast, add or store
  std::uint32_t key = 0;
  /// Which value a cas expects: 0 is the latest that any client has seen for the key, 1 is the one
  /// before that, and so on.
  std::uint32_t age = 0;
  bool operator==(const Request&) const = default;
};

/// Records that `by` of idle time was cut out at `at`. Random numbers depend on the time, so from
/// `at` on they are drawn as if the clock were `by` ahead. That keeps the rest of the run
/// unchanged.
struct Skip {
  Time at = 0;
  Time by = 0;
  bool operator==(const Skip&) const = default;
};

struct Schedule {
  Time duration = simulation::seconds(3);      ///< all requests and faults lie within it
  Time delay = simulation::milliseconds(100);  ///< the minimum latency between nodes
  Time jitter = 0;                             ///< the maximum extra latency
  std::vector<Request> requests{};
  std::vector<Fault> faults{};
  std::vector<Skip> skips{};

  /// Puts requests and faults in order of time.
  void sort();
  std::size_t count(Fault::Kind kind) const;
  Schedule without(Fault::Kind kind) const;
  bool operator==(const Schedule&) const = default;
};

/// A set of kinds of faults.
class FaultKinds {
 public:
  /// The kinds that any scenario can have. Fault::crash is left out, because it only takes effect
  /// if Scenario::must_replicate.
  static constexpr Fault::Kind all[] = {Fault::lose, Fault::cut,  Fault::restart,
                                        Fault::link, Fault::late, Fault::skew};
  static constexpr Fault::Kind all_and_crash[] = {
      Fault::lose, Fault::cut, Fault::restart, Fault::link, Fault::late, Fault::skew, Fault::crash};

  constexpr void add(Fault::Kind kind) { bits_ |= 1U << kind; }
  constexpr bool has(Fault::Kind kind) const { return (bits_ >> kind & 1) != 0; }
  bool operator==(const FaultKinds&) const = default;

 private:
  unsigned bits_ = 0;
};

std::string schedule_text(const Schedule& schedule);
/// Returns nullopt if the text is malformed or a number is out of range.
std::optional<Schedule> parse_schedule(std::string_view text);

/// The schedule of an ordinary run: the operations and faults that the settings ask for. Exactly
/// half of the operations of a broadcast run are reads, so that short runs measure what long ones
/// would.
Schedule plain_schedule(const Settings& settings);

}  // namespace distributed::workload
