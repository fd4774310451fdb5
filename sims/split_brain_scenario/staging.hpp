#pragma once
// What a task or the Simulation view can choose to show.

namespace microsims::split_brain {

enum class Layout {
  nodes,     ///< the cluster alone, for tasks about who leads
  bank,      ///< Ann and Ben write to it
  specified  ///< the same, in the specification's words
};

enum class Part {
  client_a,
  client_b,
  heal_chip,  ///< for a task that can't be finished without healing
  damage      ///< what each diverged log is missing
};

}  // namespace microsims::split_brain
