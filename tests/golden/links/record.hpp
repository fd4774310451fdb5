#pragma once
// Links as people make them, for the record of a release.

#include <string>
#include <string_view>
#include <vector>

#include "stage/session/session.hpp"

/// Comes before a link that wins a puzzle.
constexpr std::string_view solution_prefix = "solves ";

/// A sentence for each setting of the session's query that has had no effect: a name that the sim doesn't
/// know, or a value that it rejected or that others of the same link have undone.
std::vector<std::string> settings_without_effect(const microsims::Session& session,
                                                 std::string_view query);

/// Twenty-five links to settings, as many to moments, the scenarios and the puzzles' solutions; the same ones
/// each time. Says on stderr which links the sim hands out though it doesn't open them whole.
std::vector<std::string> lines_to_record(const microsims::Sim& sim);
