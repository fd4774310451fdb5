#pragma once
// What a task or the Simulation view can choose to show.

namespace microsims::split_brain {

enum class Layout {
  nodes,     ///< the cluster alone, for tasks about who leads
  rivals,    ///< Nodes 1 and 2 compete for the other three, whose other links aren't drawn
  bank,      ///< Ann and Ben write to it
  specified  ///< the same, in the specification's words
};

enum class Part {
  client_a,
  client_b,
  cut_chips,  ///< for a task in which another chip would be the only visible first move
  heal_chip,  ///< for a task that can't be finished without healing
  damage,     ///< what each diverged log is missing
  copies      ///< which nodes have Ann's write, in place of the logs
};

}  // namespace microsims::split_brain
