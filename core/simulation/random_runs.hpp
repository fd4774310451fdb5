#pragma once
// The options and results of simulation/harness.hpp, and the part of it that doesn't depend on the
// protocol's type.

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "draw.hpp"
#include "node_state.hpp"

namespace distributed::simulation {

enum class Fault : std::uint8_t {
  crash,        ///< a server goes down, and restarts later or at once
  power_loss,   ///< a crash that also loses the messages that the server has in flight
  partition,    ///< the nodes are split into two or three groups
  one_way_cut,  ///< a link fails in one direction
  loss,         ///< a message is dropped, or a link starts to lose some of its messages
  /// A message arrives late, so that others overtake it. Its link may have been cut meanwhile, or its
  /// sender may have lost power.
  delay,
  duplicate,  ///< a message arrives on time, and a copy arrives with it or at any later time
  pause,      ///< a server or a client stops for a while, and then handles what piled up
  /// A server crashes with unsynced writes, or inside a sync(). So does a client, if clients crash.
  crash_before_sync,
  client_crash,  ///< a client crashes and restarts, usually with a request in flight
  clock_offset,  ///< the clocks start apart
  clock_drift,   ///< the clocks, and so the timers, run fast or slow
  torn_write,    ///< in a crash, the first of a node's unsynced writes survive, or all of them
};

constexpr std::size_t fault_kinds = static_cast<std::size_t>(Fault::torn_write) + 1;

/// How wrong the clocks may be. Most of those that the harness draws are at a bound.
struct ClockBounds {
  /// The most that two clocks differ at the start of a run. Drift adds to that. At most 10^9 s.
  Time max_offset = 0;
  /// With 0.01, each clock counts 0.99 to 1.01 seconds per second. At most 0.5.
  double max_drift = 0;
};

struct HarnessOptions {
  /// Most waits are about this long or shorter; a few are up to 100 times as long. Choose about
  /// one round trip.
  Time pace = milliseconds(20);
  /// How long the cluster may take to settle after the repairs, and to answer a fresh request.
  Time time_to_settle = seconds(120);
  /// The most steps in one run. By default, that is 300 for every eighth seed. Other runs have at
  /// most 60, or 120 with ambushes or noise, because short runs are quick and find most bugs.
  std::optional<std::uint32_t> steps{};
  /// Faults that the protocol doesn't claim to tolerate. Leaving out crashes leaves out power
  /// losses and crashes before a sync.
  std::vector<Fault> without{};
  /// Whether the links between clients and servers fail too. If not, none of their messages is lost,
  /// delayed or duplicated, unless its receiver is down.
  bool cuts_client_links = true;
  /// Whether the cluster must also settle before the repairs, with links still cut and nodes down.
  bool settles_unrepaired = false;
  /// More messages in flight than this are reported as a message storm.
  std::size_t most_in_flight = 10'000;
  /// More events than this within one `pace`, or waiting at once, are reported as timers or
  /// messages that multiply.
  std::uint32_t most_events_per_pace = 100'000;
  /// Without bounds, all clocks are exact. A protocol that reads local_time() must state them.
  std::optional<ClockBounds> clocks{};
  /// Whether a majority of the servers must be enough to serve fresh requests. If so, half of the runs
  /// check that before the others restart, so a client must be able to turn to another server.
  bool needs_only_majority = false;
  /// Whether a request may wait for as long as other clients keep the cluster busy, as for an unfair
  /// lock. If so, fresh requests only run alone.
  bool allows_starvation = false;
};

/// What a property returns: true, false, Check::broken("node 2 has an older value"), or an optional
/// string that says what is wrong, if anything.
struct Check {
  Check(bool result) : holds(result) {}
  Check(const std::optional<std::string>& problem)
      : holds(!problem), detail(problem.value_or("")) {}
  /// From Recorder::violation().
  template <typename Violation, typename = decltype(Violation::has_answers)>
  Check(const Violation& violation)
      : Check(static_cast<const std::optional<std::string>&>(violation)) {
    has_answers = violation.has_answers;
  }
  Check(const char*) = delete;  // it would count as true
  static Check broken(std::string what_is_wrong) {
    Check check{false};
    check.detail = std::move(what_is_wrong);
    return check;
  }

  bool holds;
  std::string detail;
  std::optional<bool> has_answers;  ///< if the property checked a history
};

struct Failure {
  enum class Kind : std::uint8_t {
    broken,            ///< Harness::run(seed) fails in the same way
    not_reproducible,  ///< a replay of this or an earlier seed differs; there is no transcript
    nothing_checked,   ///< the test is empty or its faults have no effect; `property` says why
    never_reached,     ///< no seed got to the sometimes() situation that `property` names
  };

  std::uint64_t seed = 0;
  std::string property;      ///< the name of what should have held
  std::size_t steps = 0;     ///< how many steps are left after shrinking
  std::string transcript{};  ///< the options, the shrunk run and the final state
  Kind kind = Kind::broken;
  std::string full_transcript{};  ///< the same with one line for each event, and no repeats folded

  /// The seed, the property and `transcript`, for printing.
  std::string text() const;
};

/// What a search has tried, leaving out the runs that shrink a failure.
struct Coverage {
  std::uint64_t seeds = 0;
  std::uint64_t operations = 0;
  std::uint64_t instants = 0;  ///< at which a cluster handled events
  std::uint64_t checks = 0;    ///< of the test's properties, and of agrees()
  /// Whether a Recorder had an answer in any run. None if the harness saw no Recorder.
  std::optional<bool> has_answers;
  /// By Fault. A fault counts only if it changed a node, a link or a message. The harness checks
  /// that in the protocol's network(), or else relies on up() and on each Disturbance. A pause
  /// counts only if something piled up.
  std::array<std::uint64_t, fault_kinds> faults{};
  /// By Fault: those that had a target, but left it unchanged.
  std::array<std::uint64_t, fault_kinds> ignored_faults{};
  std::uint64_t ambushes = 0;  ///< the times that a node's own activity has triggered faults
  std::uint64_t requests_under_load = 0;  ///< that succeeded while other clients kept working
  std::uint64_t drops = 0;                ///< the losses of a single message
  std::uint64_t restarts = 0;
  std::uint64_t ignored_restarts = 0;
  bool has_read_clock = false;  ///< whether local_time() was called in any run

  struct Operation {
    std::uint64_t drawn = 0;
    std::uint64_t fresh_requests = 0;  ///< that succeeded after the repairs
  };
  std::vector<Operation> by_operation;  ///< in the order in which the test added them

  struct Situation {
    std::string name;
    std::uint64_t seeds = 0;  ///< that reached it
  };
  std::vector<Situation> situations;  ///< one for each sometimes()

  std::uint64_t count(Fault fault) const { return faults[static_cast<std::size_t>(fault)]; }
  std::uint64_t fresh_requests() const;
};

struct SearchResult {
  std::optional<Failure> failure;
  Coverage coverage;
  /// The seeds in which a checker reached its limit. They neither passed nor failed.
  std::vector<std::uint64_t> undecided{};
  /// If there is no failure: the faults, operations and checks that the search left out, in words.
  std::vector<std::string> untested{};

  bool passed() const { return !failure && undecided.empty(); }
  /// The failure, or else what was tested and what wasn't.
  std::string text() const;
};

/// What the harness can see of a message in flight without knowing the protocol.
struct Envelope {
  MessageId id = 0;
  NodeId from = 0;
  NodeId to = 0;
  Time arrives_at = 0;
  std::uint32_t kind = 0;
  bool is_lost = false;
  bool is_copy = false;
};

/// A cluster as the harness drives it. What the protocol lacks returns null or has no effect.
class TestedCluster {
 public:
  virtual ~TestedCluster() = default;
  virtual Time now() const = 0;
  virtual Time next_event() const = 0;
  virtual void advance_to(Time time) = 0;
  virtual bool settled() const = 0;
  virtual std::size_t servers() const = 0;
  virtual Network* network() = 0;
  virtual Transcript* transcript() = 0;
  virtual bool can_crash() const = 0;
  virtual std::optional<bool> up(NodeId node) const = 0;
  virtual void crash(NodeId node) = 0;
  virtual void restart(NodeId node) = 0;
  /// The messages that are going to arrive.
  virtual std::vector<Flight> in_flight() const = 0;
  virtual std::optional<std::uint64_t> messages_sent() const = 0;
  virtual std::uint64_t events_handled() const = 0;
  virtual std::size_t events_pending() const = 0;
  /// These return false if the protocol says that the message was left as it is.
  virtual bool drop(MessageId message) = 0;
  virtual bool delay(MessageId message, Time by) = 0;
  virtual bool duplicate(MessageId message, Time behind) = 0;
  /// These reach the protocol's Cluster. Its network has the clients too.
  virtual const Network* nodes() const = 0;
  virtual void list_envelopes(std::vector<Envelope>& envelopes) const = 0;  ///< in any order
  virtual void outlast_cuts(MessageId message) = 0;
  virtual void deliver_after(MessageId message, Time wait) = 0;  ///< if it is still in flight
  virtual void pause(NodeId node) = 0;
  virtual std::size_t resume(NodeId node, Backlog order) = 0;
  virtual void set_clock(NodeId node, const NodeClock& clock) = 0;
  /// These reach its ProtocolBase.
  virtual node_state::Probe& probe() = 0;
  virtual node_state::Unsynced unsynced(NodeId node) const = 0;
  /// Makes the unsynced writes durable: all of them, or else those before the tear.
  virtual void keep_unsynced(NodeId node, std::uint64_t writes) = 0;
  virtual void crash_client(NodeId client) = 0;
  /// These forward to the protocol's Recorder.
  virtual std::optional<bool> has_answers() const = 0;
  virtual std::size_t recorded_calls() const = 0;
  virtual bool is_answered(std::size_t call) const = 0;
  virtual std::vector<std::string> history_after(std::size_t events) const = 0;
};

/// What a Harness has been told. Its functions explain the members.
struct ProtocolTest {
  using Action = std::function<void(TestedCluster&, Draw&)>;
  using Property = std::function<Check(TestedCluster&)>;
  struct NamedAction {
    std::string name;
    Action act;
    Property succeeded{};  // may be empty
  };
  struct Exemption {
    std::string operation;
    std::string reason;
    Property applies;  // may be empty
  };
  struct NamedProperty {
    std::string name;
    Property holds;
  };

  /// What the protocol's type allows.
  struct Traits {
    bool is_cluster = false;
    bool has_local_time = false;
    bool has_disk = false;
    bool has_mortal_clients = false;
  };

  HarnessOptions options;
  Traits traits;
  std::function<std::unique_ptr<TestedCluster>(Draw&)> make;
  std::vector<NamedAction> operations;
  std::vector<NamedAction> invalid_calls;
  std::vector<NamedProperty> always;
  std::vector<NamedProperty> at_rest;
  std::vector<NamedProperty> sometimes;
  std::vector<Exemption> exemptions;
  // Each of these may be empty.
  Action repair;
  Property agrees;
  Property promises_rest;
  Property promises_agreement;
  std::function<std::string(TestedCluster&)> state;
};

/// Plans and plays each seed's run, and shrinks the first that fails.
SearchResult run_seeds(const ProtocolTest& test, std::uint64_t seeds, std::uint64_t first_seed);

}  // namespace distributed::simulation
