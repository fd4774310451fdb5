#pragma once
// The database and the experiments in sentences.

#include "grow_a_database/model/model.hpp"
#include "stage/model/news.hpp"

namespace microsims::growth_sim {

/// The ongoing incident, and the writes that it lost.
std::string event_words(const GrowADatabase& model);
/// How the database is doing, and why.
News headline(const GrowADatabase& model);
std::string describe(const GrowADatabase& model);
std::string describe_experiments(const GrowADatabase& model);

}  // namespace microsims::growth_sim
