#pragma once
// Shared by bindings.cpp and write_a_node.cpp.

#include <optional>
#include <string>

#include "stage/session/session.hpp"

/// The one sim in this module. See own_sim.cpp.in.
const microsims::Sim& module_sim();

/// Calls a function that the page has put on the module. Returns nothing unless that exists and
/// returns a string. Use it rather than a new EM_JS, so that all sims can share Emscripten's script.
std::optional<std::string> call_page(const char* callback, const char* first = nullptr,
                                     const char* second = nullptr);

/// The session that the page's calls currently go to.
microsims::Session& page_session();

/// Returns the error as JSON. If there is none, notifies the page of a change and returns "".
std::string report_change(const std::optional<microsims::Error>& error);
