#pragma once
// The short texts that the scene, the story and the status line share.

#include "isolation_levels/model/model.hpp"

namespace microsims::isolation_levels_sim {

std::string status_text(const IsolationLevels& run, int client);
std::string snapshot_text(const IsolationLevels& run, int client);
std::string outcome_text(const IsolationLevels& run);
/// What a statement does, in a few words. A write is conditional until its transaction `has_read`.
std::string statement_text(const IsolationLevels& run, const tx::Statement& statement,
                           bool has_read);
/// How the isolation level or the script handled this read in the log, if that is worth saying.
Text remark_on_read(const IsolationLevels& run, int execution);
/// Why the client's transaction aborted.
std::string abort_reason(const IsolationLevels& run, int client);

}  // namespace microsims::isolation_levels_sim
