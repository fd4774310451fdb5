#pragma once
// What the harnesses of the replicated databases share.

#include <algorithm>
#include <string>

#include "../simulation/seeds.hpp"
#include "replication/cluster.hpp"
#include "text/phrase.hpp"

namespace database_faults {

using namespace distributed;
using namespace distributed::replication;
using namespace distributed::simulation;

template <typename Items, typename Holds>
bool all(const Items& items, Holds holds) {
  return std::all_of(items.begin(), items.end(), holds);
}

template <typename Run, typename Holds>
bool all_nodes(const Run& run, Holds holds) {
  for (NodeId node = 0; node < run.size(); ++node) {
    if (!holds(node)) return false;
  }
  return true;
}

inline bool all_acknowledged(const Database& database) {
  return all(database.writes(), [](const WriteRecord& write) { return write.latency() != never; });
}

inline bool is_last_write_acknowledged(const Database& database) {
  return database.writes().back().latency() != never;
}

template <typename Run>
bool is_last_read_done(const Run& run) {
  return run.reads().back().done();
}

inline std::string state_of(const Database& database) {
  std::string text;
  for (NodeId node = 0; node < database.size(); ++node) {
    append(text,
           {"node ", node, " has #", database.version(node), " = ", database.value(node), "; "});
  }
  for (const WriteRecord& write : database.writes()) {
    append(text, {"#", write.number, write.confirmed ? " confirmed" : "", write.lost ? " lost" : "",
                  " on ", write.copies(database.now()), "; "});
  }
  return text;
}

/// settled() must be true exactly when nothing more happens by itself.
template <typename Run>
void add_common_checks(Harness<Run>& harness) {
  harness.always("settled() says whether anything is left to do", [](const Run& run) {
    for (NodeId node = 0; node < run.network().size(); ++node) {
      if (run.network().paused(node)) return true;  // next_event() doesn't know when it resumes
    }
    if (run.next_event() == never) return run.settled();
    if (!run.settled()) return true;
    Run later = run;
    later.advance_to(run.now() + seconds(10));
    return later.messages_sent() == run.messages_sent() && later.settled();
  });
  harness.invalid_call("crash a client",
                       [](Run& run, Draw&) { run.crash(static_cast<NodeId>(run.size())); });
  harness.invalid_call("restart node 99", [](Run& run, Draw&) { run.restart(99); });
}

}  // namespace database_faults
