#pragma once
// Shortens a transcript without losing what happened in it.

#include <string>
#include <string_view>

namespace distributed::simulation {

/// Puts each handler on one line, with its syncs and the messages that it sends. Then it folds the
/// lines that only repeat others since the last operation or fault, and says how many there were. It
/// never folds a line next to a fault, or one about an operation's messages or a disturbed message.
std::string abridged(std::string_view transcript);

}  // namespace distributed::simulation
