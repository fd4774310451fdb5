// The story: the learner holds the log on the wire, and picks which node to read from or crash.

#include "replication_lag/story.hpp"

#include "replication_lag/model/model.hpp"
#include "replication_lag/staging.hpp"
#include "replication_lag/texts.hpp"

namespace microsims {
namespace {

namespace texts = replication_lag_texts;
using distributed::replication::NodeRead, distributed::replication::WriteRecord;
using distributed::simulation::never;
using tasks::Attempt, tasks::lost, tasks::miss, tasks::note, tasks::Status, tasks::won;

bool is_saved(const ReplicationLag& site) {
  const WriteRecord* own = site.set().last_own();
  return own && own->acknowledged_at != never;
}

bool is_lost(const ReplicationLag& site) {
  return site.set().last_own() && site.set().last_own()->lost;
}

// The first answered read with this outcome, or null.
const NodeRead* read_that(const ReplicationLag& site, bool ReplicaSet::Outcome::*outcome) {
  for (const NodeRead* read : site.set().answered_reads()) {
    if (site.set().outcome(*read).*outcome) return read;
  }
  return nullptr;
}

bool is_everywhere(const ReplicationLag& site) {
  return is_saved(site) && site.live_copies(*site.set().last_own()) == ReplicationLag::nodes;
}

Status vanish_goal(const Attempt&, const ReplicationLag& site) {
  if (const NodeRead* read = read_that(site, &ReplicaSet::Outcome::stale))
    return won(texts::vanish_result, {{"node", site.name(read->node)}});
  if (is_everywhere(site) && !site.moving()) return lost(texts::vanish_everywhere);
  if (read_that(site, &ReplicaSet::Outcome::sees_last)) return miss(texts::vanish_fresh);
  if (read_that(site, &ReplicaSet::Outcome::early)) return miss(texts::vanish_early);
  return is_saved(site) ? note(texts::vanish_saved) : Status{};
}

Status backward_goal(const Attempt& attempt, const ReplicationLag& site) {
  if (const NodeRead* read = read_that(site, &ReplicaSet::Outcome::backwards))
    return won(texts::backward_result, {{"node", site.name(read->node)}});
  if (is_everywhere(site) && !site.moving()) return lost(texts::vanish_everywhere);
  if (read_that(site, &ReplicaSet::Outcome::sees_last)) return note(texts::backward_seen);
  return attempt.count("stale-read") > 0 ? miss(texts::backward_unseen) : Status{};
}

Status position_goal(const Attempt&, const ReplicationLag& site) {
  if (const NodeRead* read = read_that(site, &ReplicaSet::Outcome::sees_last))
    return read->waited() > 0 ? won(texts::position_result) : lost(texts::position_caught_up);
  const auto& cluster = site.set().cluster();
  if (cluster.reads().empty() && cluster.unseen(2) == 0) return lost(texts::position_caught_up);
  return site.holds_read(2) ? note(texts::position_waiting) : Status{};
}

Status failover_goal(const Attempt&, const ReplicationLag& site) {
  if (is_lost(site)) return won(texts::failover_result);
  const bool is_copied = site.set().last_own()->copies(site.set().now()) > 1;
  return is_copied ? lost(texts::failover_kept) : Status{};
}

Status all_goal(const Attempt&, const ReplicationLag& site) {
  if (is_saved(site)) return lost(texts::all_saved);
  const WriteRecord* own = site.set().last_own();
  if (own && site.blocker_of(*own)) return won(texts::all_result);
  return site.live_nodes() < static_cast<int>(ReplicationLag::nodes) ? miss(texts::all_too_late)
                                                                     : Status{};
}

Status one_goal(const Attempt& attempt, const ReplicationLag& site) {
  if (attempt.count("promoted") == 0) return is_saved(site) ? note(texts::one_saved) : Status{};
  if (!is_saved(site)) return site.moving() ? Status{} : lost(texts::one_too_soon);
  return won(texts::one_result);
}

Status acknowledged_goal(const Attempt& attempt, const ReplicationLag& site) {
  if (is_lost(site)) {
    if (is_saved(site)) return won(texts::acknowledged_result);
    // The leader's acknowledgment may still be in flight.
    return site.set().last_own()->confirmed ? Status{} : lost(texts::one_too_soon);
  }
  const int left = 2 - attempt.count("leader-1,replica-*");
  if (left <= 0) return lost(texts::acknowledged_survived);
  return site.live_copies(*site.set().last_own()) > 2 ? lost(texts::acknowledged_copied) : Status{};
}

// Whether the node has returned the comment, and whether it has since returned a page without it.
std::pair<bool, bool> showed_and_withdrew(const ReplicationLag& site, NodeId node) {
  bool showed = false;
  for (const NodeRead* read : site.set().answered_reads()) {
    if (read->node != node) continue;
    const bool has_comment = site.set().outcome(*read).sees_last;
    if (showed && !has_comment) return {true, true};
    showed |= has_comment;
  }
  return {showed, false};
}

constexpr tasks::Budget unsaved_budget{"leader-1,replica-*", 3};

Status unsaved_goal(const Attempt& attempt, const ReplicationLag& site) {
  const auto& cluster = site.set().cluster();
  const WriteRecord& own = *site.set().last_own();
  const int left = unsaved_budget.most - attempt.count(unsaved_budget.counts);
  NodeId shown_by = 0;
  bool can_be_seen = false;
  for (NodeId node = 1; node < ReplicationLag::nodes; ++node) {
    const auto [showed, withdrew] = showed_and_withdrew(site, node);
    if (withdrew) return won(texts::unsaved_result, {{"node", node}});
    const bool is_reachable = cluster.up(node) || left > 0;
    if (showed && is_reachable) shown_by = node;
    can_be_seen |= is_reachable && cluster.log(node).back().write == own.number;
  }
  const bool was_seen = shown_by != 0;
  if (own.lost) {
    if (was_seen) return note(texts::unsaved_erased);
    if (can_be_seen || site.moving()) return {};
    return lost(left > 0 || !read_that(site, &ReplicaSet::Outcome::sees_last)
                    ? texts::unsaved_unseen
                    : texts::unsaved_spent);
  }
  // Every copy has to go down, a replica's among them, and then that replica has to come back.
  const int copies = site.live_copies(own) + (was_seen || can_be_seen ? 0 : 1);
  if (copies + 1 > left) return lost(copies > 2 ? texts::unsaved_copied : texts::unsaved_spent);
  if (!was_seen) return {};
  if (site.set().outcome(*site.set().answered_reads().back()).backwards)
    return miss(texts::unsaved_other, {{"node", shown_by}});
  return note(texts::unsaved_seen, {{"node", shown_by}});
}

}  // namespace

const tasks::Story& replication_lag_story() {
  using replication_lag_sim::Layout, replication_lag_sim::Part, tasks::goal;
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::vanish(),
                 .controls = "post,deliver-*,read-0,read-1,read-2,read-3",
                 .shows = show(Layout::site, Part::stale_only),
                 .goal = goal<vanish_goal>,
                 .solution = "post ... +1500 read-2 ..."},
                {.texts = texts::tasks::backward(),
                 .start = "post ...",
                 .controls = "deliver-*,read-1,read-2,read-3",
                 .goal = goal<backward_goal>,
                 .solution = "deliver-1 ... read-1 ... +1500 read-3 ..."},
                {.texts = texts::tasks::position(),
                 .settings = "remedy=wait-for-position",
                 .start = "post ...",
                 .controls = "deliver-2,read-2",
                 .shows = show(Layout::site, Part::positions),
                 .correct = 2,
                 .goal = goal<position_goal>,
                 .solution = "read-2 ... +1500 deliver-2 ..."},
                {.texts = texts::tasks::failover(),
                 .start = "post ...",
                 .controls = "deliver-*,leader-1",
                 .correct = 2,
                 .goal = goal<failover_goal>,
                 .solution = "+600 leader-1=false ..."},
                {.texts = texts::tasks::all(),
                 .settings = "mode=synchronous",
                 .start = "post ...",
                 .controls = "deliver-*,replica-*",
                 .hides_hand = true,
                 .goal = goal<all_goal>,
                 .solution = "deliver-1 deliver-2 ... replica-3=false ..."},
                {.texts = texts::tasks::one(),
                 .settings = "mode=semi-synchronous",
                 .start = "post ...",
                 .controls = "deliver-*,leader-1",
                 .hides_hand = true,
                 .goal = goal<one_goal>,
                 .solution = "deliver-1 ... +1500 leader-1=false ..."}},
      .puzzles = {{.texts = texts::tasks::acknowledged(),
                   .settings = "mode=semi-synchronous",
                   .start = "post ...",
                   .controls = "deliver-*,leader-1,replica-*",
                   .goal = goal<acknowledged_goal>,
                   .solution = "deliver-1 ... +900 replica-1=false +900 leader-1=false ...",
                   .budget = {"leader-1,replica-*", 2},
                   .depth = 6},
                  {.texts = texts::tasks::unsaved(),
                   .settings = "mode=synchronous",
                   .start = "post ...",
                   .controls = "deliver-*,leader-1,replica-*,read-1,read-2,read-3",
                   .goal = goal<unsaved_goal>,
                   .solution = "deliver-2 ... read-2 ... +900 replica-2=false +900 leader-1=false "
                               "... +900 replica-2=true ... read-2 ...",
                   .budget = unsaved_budget,
                   .depth = 6}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "read-after,rate"};
  return story;
}

}  // namespace microsims
