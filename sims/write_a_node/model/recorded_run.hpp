#pragma once
// A finished run, with its events in time order, for a model to play into its record.

#include <cstdint>
#include <string>
#include <vector>

#include "stage/model/record.hpp"
#include "workload/explanation.hpp"
#include "write_a_node/model/challenges.hpp"

namespace microsims::write_a_node_sim {

/// The kinds of messages in Model::message_kinds(). The program's own types start at `first_type`.
enum class Traffic : std::uint8_t { request, answer, between_nodes, unrelated, first_type };

struct RecordedRun {
  struct Event {
    enum Kind : std::uint8_t { fault_begins, fault_ends, sent, ended, logged, answered, judged };

    Time at;
    Kind kind;
    std::size_t index;  // in the run's faults, messages, log or operations
  };

  RecordedRun(Run finished, workload::Scenario played);

  /// Whether the run failed, and this message had no part in that.
  bool is_dimmed(workload::MessageId message) const {
    return !run.verdict.passed() && !explanation.includes(message);
  }
  /// The node's latest state at that instant, or null.
  const workload::NodeState* state_at(NodeId node, Time at) const;

  /// The index in `events` of the first one after that instant.
  std::size_t first_after(Time at) const;

  /// Adds an event to the record, in which the run began at `origin`, after `earlier` messages.
  void note(const Event& event, Record& record, Milliseconds origin, MessageNumber earlier,
            const std::vector<std::string>& types) const;
  /// Appends the types of its messages between nodes, unless they are there or the list is full.
  void add_types_to(std::vector<std::string>& types) const;

  Run run;
  workload::Scenario scenario;
  workload::Explanation explanation;
  std::vector<Event> events;
  /// Whether the Messages tab shows client messages as dots. They take no time, so as arrows they
  /// would overlap and push the messages between nodes out of view.
  bool folds_clients = false;
  bool uses_service = false;
  std::string service_name;  // "lin-kv", "seq-kv" or both, which share a lane
};

}  // namespace microsims::write_a_node_sim
