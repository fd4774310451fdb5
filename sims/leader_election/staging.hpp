#pragma once
// What a task or the Simulation view can choose to show. A cluster that is run by hand has only one
// picture, so the layouts apply to the cluster that runs by itself.

namespace microsims::election_scene {

enum class Layout {
  elections,  ///< who voted for whom, and why
  with_logs   ///< also each node's latest writes, and for how long writes have stopped
};

enum class Part {
  staggered_crash,  ///< the leader's Crash chip spreads out the timeouts, so the vote won't split
  term_rule,        ///< says that the current-term rule is on, even when it can't be changed
  new_terms_only    ///< no tally for the first leader, whose voters change with the cluster
};

}  // namespace microsims::election_scene
