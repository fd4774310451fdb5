#pragma once
// Puts verdicts, operations and faults into words.

#include <string>

#include "write_a_node/model/challenges.hpp"

namespace microsims::write_a_node_sim {

struct Judgment {
  const char* id;      // "duplicate-id"
  std::string words;   // what went wrong
  std::string advice;  // what to look for in the program
};

/// `verdict` is the run's verdict or one of its remarks.
Judgment judgment_of(const Run& run, const Verdict& verdict);
inline Judgment judgment_of(const Run& run) {
  return judgment_of(run, run.verdict);
}

/// A few words that name the kind of verdict: "Duplicate ID".
Text title_of(const Verdict& verdict);
/// One short line for the stamp on a failure. It may be empty.
std::string cause_of(const Run& run);

/// What the scene highlights: the verdict, or the first remark of a run that passed.
const Verdict& highlighted_verdict(const Run& run);
/// The operation whose result gave that finding away, or null.
const Operation* culprit_of(const Run& run);

/// If a node hadn't caught up by its final read, explains the timing of that read. Otherwise empty.
std::string why_read_then(const Run& run);

/// An operation in a few words: "n2-17", "write 3", "read [1,2]". Until it has ended, only the request.
std::string row_of(const Operation& operation, bool ended = true);

/// What one of the common error codes means, in a word or two. Empty for any other code.
Text meaning_of_error(std::int64_t code);

/// What happens when a fault begins or ends.
std::string fault_words(const workload::Fault& fault, bool begins);

/// The name that programs use for a node: "n1".
std::string node_label(NodeId node);

/// "910 ms"
std::string time_of(Time at);

/// Truncates a value from a program to this many characters, and adds "…" if it was longer.
std::string clipped(std::string_view value, std::size_t most);

}  // namespace microsims::write_a_node_sim
