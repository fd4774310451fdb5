#pragma once
// Converts between sessions and URL query strings. stage/link has the syntax.
//
//   n=5&w=3&link-version=1.2.0&seed=1                            a link to settings
//   n=5&w=3&link-version=1.2.0&seed=1&do=simulate-write@0&at=2   a link to a moment
//
// A link from an earlier release goes through stage/migrations first.

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/session/session.hpp"

namespace microsims {

/// A query, without the "?", that opens the sim with the current settings and no history.
std::string settings_query(const Session& session);

/// Writes a query that reproduces the run up to the current position. Fails if the run is too long.
std::optional<Error> moment_query(const Session& session, std::string& query);

/// Creates a session, and opens the settings, the run and the task of a query in it. Adds a warning
/// for each invalid part. See SessionBuilder.
std::unique_ptr<Session> open_link(const Sim& sim, std::string_view query,
                                   std::vector<std::string>& warnings);

}  // namespace microsims
