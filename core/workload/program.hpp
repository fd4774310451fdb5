#pragma once
// The interface to the code that the nodes run. The engine passes a Call to the Program, which
// returns the call's Effects. One Program handles all the nodes of a run.
//
//   struct Echo : Program {
//     Effects handle(const Call& call) override {
//       if (call.kind != Call::message) return {};
//       Body answer = Body::of(std::string(call.body->type()) + "_ok");
//       if (call.body->type() == "echo") answer = answer.with("echo", call.body->member("echo"));
//       answer = answer.with("in_reply_to", call.body->member("msg_id"));
//       return {.sent = {{std::string(call.src), answer}}};
//     }
//   };
//
// A run calls `begin` once. Then it starts each node and, before any other message, sends it `init`
// (followed by `topology` in the broadcast workload). It does the same after each restart. Nodes
// are named "n1", "n2", ..., clients "c0", "c1", ..., and the services "lin-kv" and "seq-kv".
//
// A program must depend on nothing but its calls since `begin`. It counts its own steps and memory,
// for each call and for the whole run.
//
// To plug in an interpreter, wrap a function from text to text in a TextProgram. A call is one
// line, each effect is one line, and tabs (shown here as two spaces) separate the fields:
//
//   begin  n1  n2  n3  [observe]           send  DEST  JSON  [NAME  JSON]...
//   start  NODE  MS  SEED                  set  TIMER  MS
//   message  NODE  MS  SEED  SRC  JSON     clear  TIMER
//   timer  NODE  MS  SEED  TIMER           log  TEXT
//                                          state  JSON
//                                          steps  COUNT
//                                          unsupported  TEXT
//                                          fail  error|steps|memory|internal  LINE  TEXT
//
// MS, SEED, TIMER and LINE are whole numbers, not negative. TEXT is the rest of its line. Empty lines
// are ignored. The TEXT of `fail steps` is `run` if the program exceeded the limit for the whole
// run. After the body, `send` lists members with their canonical JSON (body.hpp): only `type` if
// DEST is a node, otherwise all. In JavaScript:
//
//   'send\tc1\t{"type":"add_ok","in_reply_to":4}\ttype\t"add_ok"\tin_reply_to\t4\n'

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "../simulation/time.hpp"
#include "body.hpp"

namespace distributed::workload {

using simulation::Time;

/// One call into the program. `src` and `body` are valid only until the call returns.
struct Call {
  enum Kind : std::uint8_t {
    begin,    ///< a new run: forget all nodes and their disks
    start,    ///< run the node's code from its top: memory and timers are gone, the disk is kept
    message,  ///< deliver `body` from `src`
    timer,    ///< the timer `timer_id` is due; it fires once
  };

  Kind kind = begin;
  std::uint32_t nodes = 0;  ///< number of nodes in the run
  std::uint32_t node = 0;   ///< the node being called; 0 is "n1"
  Time now = 0;             ///< always whole milliseconds
  std::uint32_t seed = 0;   ///< seed for any random numbers drawn in this call
  std::string_view src{};
  const Body* body = nullptr;
  std::uint64_t timer_id = 0;
  bool observe = false;  ///< for `begin`: whether to report Effects::state in this run
};

/// Why a program cannot go on. It ends the run.
struct Failure {
  /// `internal` is a fault of the interpreter, not of the program.
  enum Kind : std::uint8_t { error, steps, memory, internal };

  Kind kind = error;
  std::uint32_t line = 0;  ///< source line, starting at 1; 0 if unknown
  std::string text{};      ///< the interpreter's error message
  bool operator==(const Failure&) const = default;
};

struct Effects {
  struct Send {
    std::string dest;
    Body body;
    bool operator==(const Send&) const = default;
  };
  /// A timer to set. The node chooses the id; reusing the id of a pending timer replaces that
  /// timer.
  struct Timer {
    std::uint64_t id = 0;
    Time after = 0;  ///< delay, rounded up to whole milliseconds; at least 1 ms
    bool operator==(const Timer&) const = default;
  };

  std::vector<Send> sent{};
  std::vector<Timer> set{};
  std::vector<std::uint64_t> cleared{};  ///< ids of timers to cancel; applied after `set`
  std::vector<std::string> log{};
  std::optional<Failure> failure{};
  /// The node's state as JSON, if the run has Call::observe and the state has changed.
  std::string state{};
  std::uint64_t steps = 0;  ///< interpreter steps, if the call was unusually expensive
  /// Describes a feature that the program needs but the interpreter lacks. Empty if there is none.
  std::string unsupported{};
  bool operator==(const Effects&) const = default;
};

class Program {
 public:
  virtual ~Program() = default;
  virtual Effects handle(const Call& call) = 0;
};

/// The name of a node in messages: "n1" for node 0.
std::string node_name(std::uint32_t node);

/// The call as a line of text, without a trailing newline. Throws std::invalid_argument for a
/// message without a body.
std::string call_text(const Call& call);
std::string effects_text(const Effects& effects);
/// Parses the text format above. A malformed line becomes a Failure::error with that line as its
/// text.
Effects parse_effects(std::string_view text);

class TextProgram : public Program {
 public:
  using Function = std::function<std::string(const std::string& call)>;

  explicit TextProgram(Function function) : function_(std::move(function)) {}
  Effects handle(const Call& call) override { return parse_effects(function_(call_text(call))); }

 private:
  Function function_;
};

}  // namespace distributed::workload
