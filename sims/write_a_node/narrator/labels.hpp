#pragma once
// The words that the scene and the narrator share.

#include "write_a_node/model/model.hpp"

namespace microsims::write_a_node_sim {

/// What the stamp on a node says.
struct Finding {
  NodeId node;
  std::string title, cause;
  Tone tone;
};

struct Headline {
  std::string words{};
  Tone tone = Tone::plain;
};

/// What the exercise asks of a program.
Text task_of(const WriteANode& model);
/// Once the run is judged: its failure, or the duplicates that the retry example survived.
std::optional<Finding> finding_of(const WriteANode& model);
/// The verdict, or else the faults in progress, or else the last one that ended. It needs a run.
Headline headline_of(const WriteANode& model);

}  // namespace microsims::write_a_node_sim
