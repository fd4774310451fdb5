#pragma once
// Runs a program under one of Maelstrom's workloads, with faults, and judges what its clients saw.
//
//   const auto program = right_program(Workload::broadcast);     // workload/examples.hpp
//   const Run run = run_workload(*program, {.workload = Workload::broadcast, .cut = true});
//   if (!run.verdict.passed()) show(run.verdict.at, run.verdict.operations);
//
//   0                          duration               at most `recovery` later
//   |-- operations and faults --|-- the nodes catch up --|-- a final operation at each node --|
//
// Maelstrom judges a broadcast by the last read alone. So if a node's final read lacks a message,
// that node is read once more, after all the other final reads.
//
// The same program and settings give the same run on every machine. All times are Time values
// (microseconds) that are multiples of one millisecond.
//
// Each client waits for an answer before it sends again, and one that times out is replaced by one
// with a new number. A node has at most two open requests, or any number in lin-kv. Clients skip a
// node while it is down.
//
// Messages from and to clients take no time and are never lost, as in Maelstrom: a delay would make
// operations overlap, and so hide wrong answers. A visualization can still animate these messages:
// draw a request for a fixed time before its `sent_at`, and an answer for the same time after its
// `sent_at`.
//
// Nodes may use the key-value services "lin-kv" and "seq-kv", which support read, write and cas
// (compare-and-set, with `create_if_not_exists`). Their messages take as long as those between nodes,
// and are not affected by message loss or partitions.
//
// Source: jepsen-io/maelstrom, doc/workloads.md and doc/services.md.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "../simulation/flight.hpp"
#include "../text/error.hpp"
#include "program.hpp"

namespace distributed::workload {

using simulation::MessageId;
using simulation::NodeId;

enum class Workload : std::uint8_t { echo, unique_ids, broadcast, g_counter, lin_kv };

/// Maelstrom's name: "echo", "unique-ids", "broadcast", "g-counter" or "lin-kv".
std::string_view name_of(Workload workload);

constexpr std::uint32_t most_nodes = 25;
constexpr std::uint32_t most_operations = 1000;

/// A fault injected into one message. The run is unchanged before `at`. It has no effect on a
/// client's message, or on one that is no longer in flight.
struct Disturbance {
  enum Kind : std::uint8_t { drop, delay, duplicate };

  Kind kind = drop;
  MessageId message = 0;
  /// When to inject the fault, after all other events at that time. If the message hasn't been sent
  /// by then, the fault is injected when it is sent.
  Time at = 0;
  /// How much later the delayed message, or the duplicate, arrives. At most a minute.
  Time by = 0;
  bool operator==(const Disturbance&) const = default;
};

/// Resource limits. A run ends early when it exceeds any of them except `log_lines`.
struct Limits {
  std::uint32_t messages = 60'000;
  std::uint32_t timers = 60'000;     ///< timers set
  std::uint32_t calls = 70'000;      ///< messages delivered and timers fired
  std::uint32_t bytes = 12'000'000;  ///< total size of all message bodies
  std::uint32_t log_lines = 1000;    ///< log lines kept; further lines are only counted
  bool operator==(const Limits&) const = default;
};

struct Settings {
  Workload workload = Workload::echo;
  std::uint32_t nodes = 3;  ///< 1 to most_nodes
  /// How many operations to plan, from 1 to most_operations. Final operations are extra.
  std::uint32_t operations = 12;
  /// One-way latency of a message between nodes: 1 ms to 10 s.
  Time delay = simulation::milliseconds(100);
  Time jitter = 0;       ///< maximum random extra delay: 0 to 10 s
  bool lose = false;     ///< drop a quarter of the messages between nodes
  bool cut = false;      ///< partition the network in two for a while
  bool restart = false;  ///< crash and restart one or two nodes
  std::uint64_t seed = 1;
  std::vector<Disturbance> disturbances{};
  /// Length of the phase with operations and faults: 1 s to 10 min.
  Time duration = simulation::seconds(3);
  /// How long the nodes get to catch up before the final operations: 0 to 10 min. The wait ends
  /// early once no message is in flight and no timer is set. A cluster that serves no final operation
  /// in that time fails.
  Time recovery = simulation::seconds(10);
  Limits limits{};
  bool observe = false;  ///< whether to record Run::states; it doesn't change the run
  /// If not empty, the text of a Schedule (schedule.hpp). It takes the place of `operations`, `delay`,
  /// `jitter`, `duration` and the three faults.
  std::string schedule{};

  /// How long a client waits for an answer: 10 * (delay + jitter), but at least five seconds.
  Time timeout() const;
  bool operator==(const Settings&) const = default;
};

/// `from` and `to` are endpoints: node i is i, its client is nodes + i, and the service is 2 *
/// nodes. The Flight fields hold their final values, including `lost_at` and `slow_since`.
struct Message : simulation::Flight {
  Body body{};
  std::uint32_t client = 0;  ///< number of the client that sends or receives it, if any
  /// Whether this is `init`, `topology` or an answer to either. Client 0 sends these requests.
  bool setup = false;
  /// For a duplicate, when it was made; its `sent_at` is the original's. Otherwise 0.
  Time copied_at = 0;
  /// The message whose handler sent this one, or 0 if there is none.
  MessageId cause = 0;
  /// For a message to or from the service, whether it was addressed as "seq-kv", not "lin-kv".
  bool sequential = false;
};

struct Fault {
  /// Settings has switches for the first three. The others need a schedule.
  enum Kind : std::uint8_t {
    lose,
    cut,
    restart,
    link,  ///< the link between two `nodes` is cut
    /// Messages take up to `amount` longer. This affects every message sent by `nodes` or, if
    /// `nodes` is empty, some of the messages from any node.
    late,
    skew,   ///< one node's clock is `amount` ahead, from the start of the run to its end
    crash,  ///< one node goes down and stays down
  };

  Kind kind = lose;
  Time from = 0;   ///< when the fault starts
  Time until = 0;  ///< when it ends, or the node restarts
  /// The nodes affected, such as the smaller side of a partition or the node that restarts.
  std::vector<NodeId> nodes{};
  Time amount = 0;
  /// For `link`, whether only the messages from nodes[0] to nodes[1] are lost.
  bool one_way = false;
  bool operator==(const Fault&) const = default;
};

struct Operation {
  enum Kind : std::uint8_t { echo, generate, broadcast, add, read, write, cas };
  enum Outcome : std::uint8_t {
    ok,
    failed,   ///< a definite error: it had no effect
    unknown,  ///< no answer, or an indefinite error: it may take effect at any time, or never
  };

  Kind kind = echo;
  Outcome outcome = unknown;
  bool final = false;        ///< whether it was called after the faults and the recovery
  std::uint32_t client = 0;  ///< the client's number, starting at 1
  NodeId node = 0;
  Time called_at = 0;
  Time ended_at = 0;      ///< time of the answer, the timeout or the end of the run
  MessageId request = 0;  ///< the request message, which has the full body
  MessageId answer = 0;   ///< the answer message; 0 if none came in time
  /// The request's `echo`, `message`, `delta`, `value` or (for a cas) `to` member, as JSON.
  std::string argument{};
  std::string from{};  ///< the value that a cas expects
  /// The answer's `echo`, `id`, `messages` or `value` member, as JSON. Set only if `outcome` is ok.
  std::string result{};
  std::optional<std::int64_t> code{};  ///< the error code, if the answer is an error
  std::uint32_t key = 0;               ///< each key of lin-kv is a register of its own
  /// Whether this is an echo that is allowed to fail because it overlapped a fault.
  bool excused = false;
};

/// The `type` member of the request for this kind of operation: "echo", "generate", ...
std::string_view name_of(Operation::Kind kind);

struct LogLine {
  Time at = 0;
  NodeId node = 0;
  std::string text{};  ///< at most 500 bytes
};

/// A node's state, valid from `at` until the next NodeState of the same node.
struct NodeState {
  Time at = 0;
  NodeId node = 0;
  std::string json{};   ///< as the program reported it in Effects::state
  MessageId cause = 0;  ///< the message whose handler changed it; 0 for a timer or a start
};

struct Verdict {
  /// The comment on each kind says what `operations` holds, in order, and which other members of
  /// the Verdict are set. "The operation" is the one whose answer was wrong or missing.
  enum Kind : std::uint8_t {
    ok,
    // The run ended early.
    program_error,      ///< sets `line`; `value` is the interpreter's error message
    too_many_steps,     ///< `line`
    too_much_memory,    ///< `line`
    too_many_messages,  ///< `value` is the type of the last message
    too_many_timers,
    too_many_bytes,
    unknown_receiver,  ///< `value` is the unknown destination
    no_setup,          ///< `value` is "init" or "topology", which got no answer or the wrong one
    // A malformed answer.
    not_a_reply,   ///< `message` went to a client without `in_reply_to`
    wrong_type,    ///< the operation; `value` is the answer's type, `expected` the right one
    bad_member,    ///< the operation; `expected` names what is missing or of the wrong kind
    extra_member,  ///< the operation; `value` names a member that its answer must not have
    // A missing or wrong answer.
    no_answer,         ///< the operation
    only_errors,       ///< the last attempt; `value` is its error code
    refused_echo,      ///< the operation; `value` is its error code
    wrong_echo,        ///< the operation; `value` came back, `expected` was sent
    duplicate_id,      ///< the two operations that got the same id, `value`
    lost_message,      ///< the broadcast of `value`, and a read without it
    invented_message,  ///< a read that returned `value`, which nobody had broadcast
    /// A final read that returned `value`, then every add that took effect or may have. Sets
    /// `least` and `most`.
    wrong_sum,
    not_linearizable,  ///< a minimal set of contradictory operations, in call order
    // Maelstrom would call the result "unknown".
    never_read,  ///< no broadcast was lost, but the last read returned none of them
    undecided,   ///< the linearizability check reached its limit
    /// The last of the final operations, which no node served within Settings::recovery after the
    /// faults ended.
    no_recovery,
    too_much_work,  ///< the run as a whole used up its steps, although no single call did
    /// A node sent to a service that the run lacks. `value` is the service's name.
    service_is_off,
    /// The interpreter itself failed, which says nothing about the program. Sets `value`.
    internal_error,
  };

  Kind kind = ok;
  Time at = 0;                            ///< when it was detected; for `ok`, the run's end
  NodeId node = 0;                        ///< the node at which it was detected
  MessageId message = 0;                  ///< the message that revealed it, or 0
  std::vector<std::size_t> operations{};  ///< indexes into Run::operations
  /// Indexes into Run::faults: the restarts between the earliest call in `operations` and `at`. For
  /// duplicate_id, only restarts of the nodes that returned the id.
  std::vector<std::size_t> restarts{};
  std::string value{};
  std::string expected{};
  std::int64_t least = 0;  ///< for wrong_sum, the sum of the acknowledged adds
  std::int64_t most = 0;   ///< `least` plus the adds whose outcome is unknown
  std::uint32_t line = 0;

  bool passed() const { return kind == ok; }
};

struct Figures {
  /// Messages between nodes, including those to and from the service.
  std::uint32_t between_nodes = 0;
  /// `between_nodes` divided by the number of operations, including the final ones.
  double per_operation = 0;
  std::uint32_t ok = 0, failed = 0, unknown = 0;  ///< operations
  /// Median and maximum latency of the answered operations. For broadcast, these are Maelstrom's
  /// stable latencies instead: the time from when a message was acknowledged or first read to the
  /// last read that lacked it.
  Time median = 0, slowest = 0;
  std::uint32_t calls = 0;      ///< calls into the program
  std::uint32_t log_lines = 0;  ///< lines logged, including those beyond Limits::log_lines
  /// Messages per operation as Maelstrom would count them. Maelstrom's runs are so long that final
  /// operations hardly matter, and it waits half the load's duration before calling them. So this
  /// leaves out final operations, and any chain of messages (see Message::cause) that starts after
  /// 1.5 * Settings::duration.
  double per_request = 0;
  std::uint64_t steps = 0;  ///< the sum of Effects::steps
};

struct Run {
  Settings settings{};
  std::vector<Message> messages{};      ///< message number n is at index n - 1
  std::vector<Fault> faults{};          ///< the faults that began, in order of start time
  std::vector<Operation> operations{};  ///< in the order of their calls
  std::vector<LogLine> log{};
  /// When the run ended. After an early end, messages may be in flight and faults still active.
  Time ended_at = 0;
  Figures figures{};
  Verdict verdict{};
  /// Problems that don't fail the run (see judge.hpp), earliest first.
  std::vector<Verdict> remarks{};
  std::vector<NodeState> states{};  ///< in order of time; empty without Settings::observe
  /// The first Effects::unsupported that the program reported. If it is set, a failure may be the
  /// interpreter's fault rather than the program's.
  std::string unsupported{};

  /// Throws std::out_of_range if no message has that number.
  const Message& message(MessageId number) const {
    if (number < 1 || number > messages.size())
      throw_out_of_range("Run: there is no message ", number);
    return messages[static_cast<std::size_t>(number - 1)];
  }
  bool is_node(NodeId place) const { return place < settings.nodes; }
  bool is_service(NodeId place) const { return place == 2 * settings.nodes; }
  bool is_client(NodeId place) const { return !is_node(place) && !is_service(place); }
};

/// Throws std::invalid_argument if a setting is outside its range.
Run run_workload(Program& program, const Settings& settings);

class SwarmSearch;

/// A SwarmSearch (swarm_search.hpp) for the faults that `settings` switches on, one run per step().
/// It tries up to `seeds` runs, and then any ambushes. The first is the one that `settings` describes,
/// without its disturbances, and the others have their own seeds, requests and numbers of nodes. It
/// shrinks the first run that fails.
///
///   FailureSearch search(settings);
///   while (!search.done()) search.step(program);
///   if (search.found()) open(search.found()->settings);
class FailureSearch {
 public:
  explicit FailureSearch(Settings settings, std::uint32_t seeds = 200);

  /// Tries one more run, unless the search is done.
  void step(Program& program);
  bool done() const;
  /// The shortest failing run so far. run_workload repeats it from its settings.
  const std::optional<Run>& found() const { return found_; }
  /// The settings of the first run that passed with a remark.
  const std::optional<Settings>& remarked() const { return remarked_; }
  std::uint32_t runs() const { return runs_; }
  /// Progress from 0 to 1. It never decreases.
  double progress() const { return progress_; }

 private:
  // A pointer, because its header depends on this one. Copies share it until step() replaces it.
  std::shared_ptr<const SwarmSearch> swarm_;
  bool observes_ = false;
  std::uint32_t runs_ = 0;
  double progress_ = 0;
  std::optional<Run> found_;
  std::optional<Settings> remarked_;
};

}  // namespace distributed::workload
