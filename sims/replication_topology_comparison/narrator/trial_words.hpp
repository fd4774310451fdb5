#pragma once
// A trial's result in words. The panels, the scorecard and screen readers all use these.

#include <string>

#include "replication_topology_comparison/model/model.hpp"

namespace microsims::topology_sim {

/// The same thing for a wide panel and for a narrow one.
struct TwoWordings {
  std::string in_full{};
  std::string in_short{};
};

/// Both are empty while there is nothing to say yet.
struct ResultWords {
  TwoWordings headline{};
  TwoWordings reason{};
  Tone tone = Tone::plain;
};

/// "20 ms", or "2 s" for a long time.
std::string duration_text(Time time);
/// What goes beside a rating: "20 ms", "10×" or "$100 lost". Empty while the result is pending.
TwoWordings cell_text(TrialKind row, const TrialResult& result);
/// What a panel says about the trial on screen.
ResultWords result_words(const ReplicationTopologyComparison& model, Topology topology);

}  // namespace microsims::topology_sim
