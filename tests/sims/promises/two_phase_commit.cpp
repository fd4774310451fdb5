#include <algorithm>

#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "two_phase_commit/model.hpp"

using namespace microsims;

namespace play {
namespace {

// Shards commit only if the coordinator decided to, and disagree only if one aborted on its own.
std::string broken(const two_phase_commit_sim::TwoPhaseCommit& sim) {
  namespace key = two_phase_commit_texts;
  using Phase = two_phase_commit_sim::CommitNode::Phase;
  const auto any = [&](Phase phase) { return !sim.shards_in(phase).empty(); };
  if (any(Phase::committed) && (sim.node(0).phase != Phase::committed || any(Phase::aborted))) {
    return "a shard committed without agreement";
  }
  const std::string news = narrated(sim).status_line().news;
  const bool half = any(Phase::committed) && any(Phase::aborted_alone);
  if (sim.mark_count("half") == 0 && sim.money().missing != 0) return "the money does not add up";
  const bool unchanged = says(news, key::one_is_enough) || says(news, key::yes_was_missing) ||
                         says(news, key::found_no_decision);
  if (unchanged && any(Phase::committed)) return "an account has changed";
  if (says(news, half ? key::no_harm : key::half_done))
    return "the hint misreports a partial commit";
  const auto blocked = sim.shards_in(Phase::blocked);
  const bool waits =
      std::any_of(blocked.begin(), blocked.end(), [&](NodeId id) { return sim.up(id); });
  if (says(news, key::blocked_and_down) && waits) return "a blocked shard is up";
  if (says(news, key::do_not_ask) && !any(Phase::committed) && !any(Phase::aborted)) {
    return "no shard knows the decision";
  }
  return (says(news, key::must_wait) || says(news, key::do_not_ask)) && !waits ? "no shard waits"
                                                                               : "";
}

const Promises<two_phase_commit_sim::TwoPhaseCommit> two_phase_commit_promises{broken};

}  // namespace
}  // namespace play
