#pragma once
// The checker for each workload, which examines the responses received. judge.hpp has the rules.
//
//   const Findings findings = check_answers(run);
//   if (!findings.failure.passed()) show(findings.failure);

#include <optional>
#include <vector>

#include "run.hpp"

namespace distributed::workload {

struct Findings {
  Verdict failure{};  ///< a wrong answer, which fails the run
  Verdict remark{};   ///< a problem that doesn't
};

Findings check_answers(const Run& run);

/// A node whose final read lacked a message that the last read returned. nullopt if there is no
/// such node, if a message already counts as lost, or if the workload is not broadcast.
std::optional<NodeId> lagging_node(const Run& run);

/// For each stable message (one that the last read returned), the time from when it was
/// acknowledged or first read to the call of the last read that lacked it. Never negative.
std::vector<Time> stable_latencies(const Run& run);

/// Returns `verdict` with `at` set to the operation's end, `node` to its node, and `message` to its
/// answer (or to its request if it got no answer).
Verdict shown_by(const Operation& operation, Verdict verdict);

}  // namespace distributed::workload
