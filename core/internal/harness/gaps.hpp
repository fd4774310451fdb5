#pragma once
// What a search without a failure has left untested.

#include <optional>
#include <string>
#include <vector>

#include "../../simulation/random_runs.hpp"

namespace distributed::simulation {

/// "crashes", "power losses" and so on.
const char* plural_name(Fault fault);

/// Why the search proves nothing, if it doesn't.
std::optional<std::string> why_empty(const ProtocolTest& test, const SearchResult& result);

/// For SearchResult::untested.
std::vector<std::string> list_untested(const ProtocolTest& test, const Coverage& coverage);

}  // namespace distributed::simulation
