#pragma once
// The scene and the experiments in sentences, for screen readers.

#include "consistency_levels/model/model.hpp"

namespace microsims::levels_sim {

/// The verdict on the latest read.
News news_in(const ConsistencyLevels& model);
std::string describe_scene(const ConsistencyLevels& model);
std::string experiment_findings(const ConsistencyLevels& model);

}  // namespace microsims::levels_sim
