// The story: the learner starts the news, scales it up, and then tries to stop it. It compares fanouts
// on 1,000 nodes, because on 12 the difference is often smaller than the noise.

#include "gossip_protocol_spread/story.hpp"

#include "gossip_protocol_spread/model.hpp"
#include "gossip_protocol_spread/staging.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = gossip_protocol_spread_texts;
using namespace tasks;
using Fate = GossipProtocolSpread::Fate;
using gossip_scene::guarded_node, gossip_scene::message_budget, gossip_scene::Layout,
    gossip_scene::Part;

std::string name_of(std::uint32_t node) {
  return node_name(static_cast<int>(node));
}

// The round in which the run converged, once that round's last message has landed.
std::uint32_t rounds_taken(const GossipProtocolSpread& cluster) {
  return cluster.is_between_rounds() ? cluster.converged_in().value_or(0) : 0;
}

std::uint32_t rounds_with(std::uint32_t fanout, const GossipProtocolSpread& cluster) {
  const auto& history = cluster.run_with_fanout(fanout);
  return history.empty() ? 0 : GossipProtocolSpread::rounds_until(cluster.spread().live(), history);
}

// Keeps the three nodes that the learner picked in the first step.
std::string same_first_round(const GossipProtocolSpread& cluster) {
  const auto& contacts = cluster.spread().contacts();
  if (cluster.nodes().size() != 12 || cluster.down_number() != 4 || cluster.spread().round() != 1 ||
      contacts.size() != 2) {
    return {};
  }
  return phrase({"pick-", cluster.first() + 1, " ... pick-", contacts[0].to + 1, " pick-",
                 contacts[1].to + 1, " ..."});
}

Status picks_left(Text sentence, const GossipProtocolSpread& cluster) {
  return note(sentence, {{"first", name_of(cluster.first())},
                         {"count", cluster.options().fanout - cluster.picks().size()}});
}

Status detect_goal(const Attempt& attempt, const GossipProtocolSpread& cluster) {
  if (!cluster.started()) return {};
  const std::string first = name_of(cluster.first());
  // Start Gossip and Next Round play the whole run, so the step follows it to the end.
  if (attempt.count("start,next-round") > 0) {
    if (!rounds_taken(cluster)) return {Status::Kind::note, texts::tell, cluster.status()};
    return won(
        texts::detect_result_all,
        {{"first", first}, {"live", cluster.spread().live()}, {"rounds", rounds_taken(cluster)}});
  }
  if (cluster.spread().round() == 0) return picks_left(texts::detect_picking, cluster);
  if (!cluster.is_between_rounds()) return {};
  return won(texts::detect_result,
             {{"first", first}, {"count", cluster.spread().history()[1] - 1}});
}

Status converge_goal(const Attempt&, const GossipProtocolSpread& cluster) {
  if (const std::uint32_t rounds = rounds_taken(cluster)) {
    const auto [all, wasted] = cluster.shown_calls();
    return won(texts::converge_result, {{"messages", all}, {"wasted", wasted}, {"rounds", rounds}});
  }
  if (cluster.ticking() || cluster.converged_in()) return {};
  if (!cluster.picks().empty()) return picks_left(texts::converge_picking, cluster);
  if (cluster.spread().round() < 2) return {};
  return note(texts::converge_left,
              {{"count", cluster.spread().live() - cluster.shown_informed()}});
}

Status scale_goal(const Attempt&, const GossipProtocolSpread& cluster) {
  if (!rounds_taken(cluster)) return {};
  return won(texts::scale_result,
             {{"live", cluster.spread().live()}, {"rounds", rounds_taken(cluster)}});
}

Status fanout_goal(const Attempt& attempt, const GossipProtocolSpread& cluster) {
  if (!rounds_taken(cluster) || attempt.count("start") == 0) return {};
  for (const std::uint32_t fanout : {1U, 2U, 4U}) {
    if (rounds_with(fanout, cluster)) continue;
    if (!cluster.run_fanout()) return miss(texts::fanout_changed);
    return note(
        texts::fanout_next,
        {{"fanout", cluster.run_fanout()}, {"rounds", rounds_taken(cluster)}, {"next", fanout}});
  }
  return won(texts::fanout_result, {{"one", rounds_with(1, cluster)},
                                    {"two", rounds_with(2, cluster)},
                                    {"four", rounds_with(4, cluster)}});
}

Status stop_goal(const Attempt& attempt, const GossipProtocolSpread& cluster) {
  const int drops = attempt.count("drop");
  if (const std::uint32_t rounds = rounds_taken(cluster)) {
    if (drops == 0) return lost(texts::stop_no_drops);
    return won(texts::stop_result, {{"drops", drops}, {"rounds", rounds}});
  }
  if (cluster.drops_left() == 0) return note(texts::stop_out_of_drops);
  if (!cluster.is_waiting() || attempt.marks.empty()) return {};
  if (cluster.held_count() == 0) return note(texts::stop_none_held);
  const auto transfers = cluster.transfers();
  for (const auto& dropped : transfers) {
    for (const auto& other : transfers) {
      if (dropped.fate == Fate::lost && other.fate == Fate::held && other.to == dropped.to)
        return note(texts::stop_other_sender, {{"node", name_of(other.to)}});
    }
  }
  if (attempt.marks.back().id == "round")
    return note(texts::stop_again, {{"round", cluster.spread().round()}});
  return note(texts::stop_waiting, {{"count", cluster.held_count()}});
}

Status loss_goal(const Attempt&, const GossipProtocolSpread& cluster) {
  const std::uint32_t live = cluster.spread().live();
  if (cluster.broadcast_reach() && !rounds_taken(cluster))
    return note(texts::loss_broadcast, {{"missed", live - cluster.broadcast()->informed}});
  if (!rounds_taken(cluster)) return {};
  if (!cluster.broadcast()) return lost(texts::loss_no_broadcast);
  return won(texts::loss_result, {{"live", live},
                                  {"missed", live - cluster.broadcast()->informed},
                                  {"times", (cluster.shown_calls().all + live / 2) / (live - 1)}});
}

// How many nodes a flood from `first` reaches without one of the links.
int reach_without(const GossipProtocolSpread::Link& cut, std::uint32_t first) {
  bool knows[GossipProtocolSpread::specified_nodes] = {};
  knows[first] = true;
  int count = 1;
  for (std::uint32_t round = 0; round < GossipProtocolSpread::specified_nodes; ++round) {
    for (const GossipProtocolSpread::Link& link : GossipProtocolSpread::links) {
      if (&link == &cut || !knows[link.from] || knows[link.to]) continue;
      knows[link.to] = true;
      ++count;
    }
  }
  return count;
}

std::string cut_worst_link(const GossipProtocolSpread& cluster) {
  const GossipProtocolSpread::Link* worst = GossipProtocolSpread::links;
  for (const GossipProtocolSpread::Link& link : GossipProtocolSpread::links) {
    if (reach_without(link, cluster.first()) < reach_without(*worst, cluster.first()))
      worst = &link;
  }
  return GossipProtocolSpread::cut_id(*worst) + "=true +900 start ...";
}

Status source_goal(const Attempt&, const GossipProtocolSpread& cluster) {
  if (!cluster.has_flood_ended()) return {};
  const std::uint32_t missed = cluster.spread().live() - cluster.spread().informed();
  if (missed > 0) return lost(texts::source_missed, {{"count", missed}});
  return won(texts::source_result, {{"first", name_of(cluster.first())}});
}

Status secret_goal(const Attempt&, const GossipProtocolSpread& cluster) {
  if (!cluster.has_flood_ended()) {
    const bool is_ready = cluster.cuts_left() == 0 && cluster.spread().round() == 1;
    return is_ready ? note(texts::secret_ready) : Status{};
  }
  if (cluster.shown(guarded_node) == GossipProtocolSpread::Status::unknown) {
    return won(texts::secret_result,
               {{"count", cluster.spread().live() - cluster.spread().informed()}});
  }
  std::string route = phrase({guarded_node + 1});
  for (std::uint32_t node = guarded_node; node != cluster.first();) {
    node = cluster.nodes()[node].heard_from;
    route = phrase({node + 1, " → ", route});
  }
  return lost(texts::secret_leaked, {{"route", route}});
}

// Blames the most expensive round, since the last one may have been a good move.
Status over_budget(const Attempt& attempt, const GossipRun& run) {
  Status status;
  std::uint32_t round = 0, most = 0;
  for (const Mark& move : attempt.moves) {
    const bool pulled = move.id == "pull-round";
    if (!pulled && move.id != "push-round") continue;
    const std::uint32_t informed = run.history()[round++];
    const std::uint32_t cost = 2 * (pulled ? run.live() - informed : informed);
    if (cost <= most) continue;
    most = cost;
    status = lost(pulled ? texts::budget_over_pulling : texts::budget_over_pushing,
                  {{"round", round}, {"cost", cost}});
  }
  return status;
}

Status budget_goal(const Attempt& attempt, const GossipProtocolSpread& cluster) {
  const GossipRun& run = cluster.spread();
  if (run.round() == 0) return {};
  const std::size_t cost = run.contacts().size();
  const std::uint32_t before = run.history()[run.round() - 1], gain = run.informed() - before;
  if (!cluster.is_between_rounds())
    return note(texts::budget_sending, {{"round", run.round()}, {"cost", cost}});
  if (run.exchanges() > message_budget) return over_budget(attempt, run);
  if (rounds_taken(cluster)) return won(texts::budget_result);
  // Each remaining node needs a message of its own, and no round costs less than the cheaper style.
  const std::uint32_t missing = run.live() - run.informed();
  const std::uint64_t left = message_budget - run.exchanges();
  const std::uint32_t least =
      std::max(missing, cluster.options().fanout * std::min(run.informed(), missing));
  if (least > left)
    return doomed(texts::budget_short, {{"left", left}, {"missing", missing}, {"least", least}});
  return note(texts::budget_round, {{"round", run.round()}, {"cost", cost}, {"gain", gain}});
}

}  // namespace

const tasks::Story& gossip_protocol_spread_story() {
  // Saved links to a task must match its settings, and they are older than `start-restarts`.
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::detect(),
                 .controls = "pick-*",
                 .shows = show(Layout::close_up, Part::picks, Part::ping),
                 .goal = goal<detect_goal>,
                 .solution = "pick-6 ... pick-3 +600 pick-9 ..."},
                {.texts = texts::tasks::converge(),
                 .settings = "stop-at-convergence=true&start-restarts=false",
                 .start = "pick-6 ... pick-3 pick-9 ...",
                 .carry =
                     [](const GossipProtocolSpread& cluster) { return same_first_round(cluster); },
                 .controls = "pick-*,tell-last,start",
                 .shows = show(Layout::close_up, Part::picks, Part::tally),
                 .correct = 3,
                 .goal = goal<converge_goal>,
                 .solution = "start ..."},
                {.texts = texts::tasks::scale(),
                 .settings = "nodes=1000&stop-at-convergence=true&start-restarts=false",
                 .seed = 4,
                 .controls = "start",
                 .shows = show(Layout::growth, Part::long_axis),
                 .correct = 1,
                 .goal = goal<scale_goal>,
                 .solution = "start ..."},
                {.texts = texts::tasks::fanout(),
                 .settings = "fanout=1&nodes=1000&stop-at-convergence=true&start-restarts=false",
                 .seed = 5,
                 .start = "start ...",
                 .controls = "fanout,start",
                 .shows = show(Layout::growth, Part::fanouts),
                 .correct = 1,
                 .goal = goal<fanout_goal>,
                 .solution = "fanout=2 +400 start ... +1200 fanout=4 +400 start ..."},
                {.texts = texts::tasks::stop(),
                 .settings = "stop-at-convergence=true&start-restarts=false",
                 .seed = 4,
                 .start = "pick-6 ... pick-3 pick-9 ... drop-budget=8 start ...",
                 .controls = "drop,deliver,deliver-*",
                 .shows = show(Layout::close_up, Part::tally, Part::detours),
                 .goal = goal<stop_goal>,
                 .solution = "drop=m7 +400 drop=m4 +400 drop=m6 +400 drop=m8 +400 drop=m9 +400 "
                             "deliver ... +600 drop=m10 +400 drop=m11 +400 drop=m12 ..."},
                {.texts = texts::tasks::loss(),
                 .settings = "nodes=1000&loss=50&stop-at-convergence=true&start-restarts=false",
                 .seed = 4,
                 .controls = "broadcast,start",
                 .shows = show(Layout::race),
                 .correct = 3,
                 .goal = goal<loss_goal>,
                 .solution = "broadcast ... +1200 start ..."}},
      .puzzles =
          {{.texts = texts::tasks::source(),
            .settings = "rumor=true&start-restarts=false",
            .start = "pick-6 ...",
            .controls = "pick-*",
            .shows = show(Layout::close_up, Part::source, Part::detours),
            .goal = goal<source_goal>,
            .solution = "pick-12 ...",
            .attack = [](const GossipProtocolSpread& cluster) { return cut_worst_link(cluster); },
            .depth = 1},
           {.texts = texts::tasks::secret(),
            .settings = "rumor=true&start-restarts=false",
            .start = "pick-8 ... next-round ...",
            .controls = "cut-*",
            .shows = show(Layout::close_up, Part::secret),
            .goal = goal<secret_goal>,
            .solution = "cut-3-2=true +700 cut-10-9=true +700",
            .attack = [](const GossipProtocolSpread&) { return std::string{"start ..."}; },
            .depth = 2},
           {.texts = texts::tasks::budget(),
            .settings = "auto=false&nodes=1000&stop-at-convergence=true&start-restarts=false",
            .seed = 4,
            .start = "start ...",
            .controls = "push-round,pull-round",
            .shows = show(Layout::budget),
            .goal = goal<budget_goal>,
            .solution = "push-round ... push-round ... push-round ... push-round ... "
                        "push-round ... push-round ... pull-round ... pull-round ... "
                        "pull-round ...",
            .depth = 12}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .fill =
          [](Text sentence, const GossipProtocolSpread& cluster) {
            return fill(sentence, {{"fanout", cluster.options().fanout},
                                   {"down", cluster.down_number()},
                                   {"budget", message_budget}});
          },
      .unrelated_controls = "run-many,compare-styles,threshold,topic",
      .drawn_controls = "fanout,start"};
  return story;
}

}  // namespace microsims
