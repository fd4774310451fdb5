#pragma once
// The scene and the comparison of policies, for screen readers.

#include "split_brain_scenario/model/model.hpp"
#include "stage/model/summary.hpp"

namespace microsims::split_brain {

/// Newest first.
SceneSummary summarize(const Outcome& outcome);

/// What the comparison of policies comes down to.
std::string finding_of(const SplitBrainScenario& model);

// The status line and the spoken responses share these sentences.
std::string about_network(const Outcome& outcome);
/// The two balances. Requires a conflict.
std::string about_conflict(const Outcome& outcome);
/// Who pays for a wrong balance. Empty if the balance is right.
std::string about_cost(const Outcome& outcome);
/// Requires a retry.
std::string about_retries(const Outcome& outcome);

}  // namespace microsims::split_brain
