#pragma once
// Rewrites a link from an earlier release into one that means the same today. This happens before a model
// is built, so nothing else knows about those releases. table.cpp has the changes themselves.
//
//   migrate("gossip-protocol-spread", "fanout=3&topic=many-runs&link-version=2").query
//       == "fanout=3&link-version=2"

#include <string>
#include <string_view>
#include <vector>

namespace microsims {

struct MigratedLink {
  std::string query;  // without the "?"
  /// Tells the reader if the result may differ from the one that was stored.
  std::vector<std::string> warnings;
  /// The ids of the link's moves whose controls are gone. They are still in the query.
  std::vector<std::string> retired_moves;
};

/// A link that names no release goes through every migration of its sim.
MigratedLink migrate(std::string_view sim_id, std::string_view query);

}  // namespace microsims
