#pragma once
// Rewrites a link from an earlier release into one that means the same today. This happens before a model
// is built, so no model knows about those releases. table.cpp has the changes themselves.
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

/// A handwritten link that uses only today's names stays as it is.
MigratedLink migrate(std::string_view sim_id, std::string_view query);

}  // namespace microsims
