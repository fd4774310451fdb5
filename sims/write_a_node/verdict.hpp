#pragma once
// The judge's verdict and the clients' operations in words.

#include <string>

#include "write_a_node/challenges.hpp"

namespace microsims::write_a_node_sim {

struct Judgement {
  const char* id;      // "duplicate-id"
  std::string words;   // what happened: the answers that contradict each other
  std::string advice;  // what to look at in the program
};

/// Of the run's verdict, or of one of its remarks.
Judgement judgement_of(const Run& run, const Verdict& verdict);
inline Judgement judgement_of(const Run& run) {
  return judgement_of(run, run.verdict);
}

/// What the screens mark: the verdict, or the first remark of a run that passed.
const Verdict& finding_of(const Run& run);

/// Why the last reads came when they did, if the verdict is that a node had not caught up; else empty.
std::string why_read_then(const Run& run);

/// An operation as its client's screen lists it: "n2-17", "write 3", "read [1,2]".
std::string row_of(const Operation& operation, bool ended = true);

/// "910 ms"
std::string time_of(Time at);

/// At most that many characters of a value from a program, with "…" for the rest.
std::string clipped(std::string_view value, std::size_t most);

}  // namespace microsims::write_a_node_sim
