#pragma once
// What a panel says under its nodes. Screen readers get the same words.

#include <string>

#include "replication_topology_comparison/model/model.hpp"

namespace microsims::topology_sim {

/// The same thing for a wide panel and for a narrow one.
struct TwoWordings {
  std::string in_full{};
  std::string in_short{};
};

/// Either is empty while there is nothing to say.
struct PanelWords {
  TwoWordings headline{};
  std::string reason{};
  Tone tone = Tone::plain;
  bool counts_copies = false;  ///< the reason says how many nodes have every deposit
};

/// The result of the trial on screen, or else what has become of the reader's deposits.
PanelWords panel_words(const ReplicationTopologyComparison& model, Topology topology);

/// "20 ms", or "2 s" for a long time.
std::string duration_text(Time time);

}  // namespace microsims::topology_sim
