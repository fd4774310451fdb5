// The story: the learner starts the news, scales it up, and then tries to stop it. It compares fanouts
// on 1,000 nodes, because on 12 the difference is often smaller than the noise.

#include "gossip_protocol_spread/story.hpp"

#include "gossip_protocol_spread/budget.hpp"
#include "gossip_protocol_spread/model/model.hpp"
#include "gossip_protocol_spread/narrator/narrator.hpp"
#include "gossip_protocol_spread/staging.hpp"
#include "stage/model/words.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace tasks;

// The round that the learner has to hold the news back until. Left alone, it takes 3.
constexpr std::uint32_t held_until = 5;

// The round in which the run converged, once that round's last message has landed.
std::uint32_t rounds_taken(const Outcome& outcome) {
  return outcome.is_between_rounds() ? outcome.converged_in().value_or(0) : 0;
}

// Keeps the three nodes that the learner picked in the first step.
std::string same_first_round(const Outcome& outcome) {
  const auto& contacts = outcome.spread.contacts();
  if (outcome.nodes.size() != 12 || outcome.settings.down_number != 4 ||
      outcome.spread.round() != 1 || contacts.size() != 2) {
    return {};
  }
  return phrase({"pick-", outcome.source + 1, " ... pick-", contacts[0].to + 1, " pick-",
                 contacts[1].to + 1, " ..."});
}

Status picks_left(Text sentence, const Outcome& outcome) {
  return note(sentence, {{"first", name_of(outcome.source)},
                         {"count", outcome.settings.fanout - outcome.picks.size()}});
}

Status detect_goal(const Attempt& attempt, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (!outcome.has_started) return {};
  const std::string first = name_of(outcome.source);
  // Start Gossip and Next Round play the whole run, so the step follows it to the end.
  if (attempt.count("start,next-round") > 0) {
    if (!rounds_taken(outcome))
      return {Status::Kind::note, texts::tell, narrator().status_line(model).news};
    return won(
        texts::detect_result_all,
        {{"first", first}, {"live", outcome.spread.live()}, {"rounds", rounds_taken(outcome)}});
  }
  if (outcome.spread.round() == 0) return picks_left(texts::detect_picking, outcome);
  if (!outcome.is_between_rounds()) return {};
  return won(texts::detect_result, {{"first", first}, {"count", outcome.spread.history()[1] - 1}});
}

Status converge_goal(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (const std::uint32_t rounds = rounds_taken(outcome)) {
    const auto [all, wasted] = outcome.shown_calls();
    return won(texts::converge_result, {{"messages", all}, {"wasted", wasted}, {"rounds", rounds}});
  }
  if (outcome.is_ticking() || outcome.converged_in()) return {};
  if (!outcome.picks.empty()) return picks_left(texts::converge_picking, outcome);
  if (outcome.spread.round() < 2) return {};
  return note(texts::converge_left, {{"count", outcome.spread.live() - outcome.shown_informed()}});
}

Status scale_goal(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (!rounds_taken(outcome)) return {};
  return won(texts::scale_result,
             {{"live", outcome.spread.live()}, {"rounds", rounds_taken(outcome)}});
}

Status fanout_goal(const Attempt& attempt, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (!rounds_taken(outcome) || attempt.count("start") == 0) return {};
  for (const std::uint32_t fanout : {1U, 2U, 4U}) {
    if (outcome.rounds_with(fanout)) continue;
    if (!outcome.run_fanout) return miss(texts::fanout_changed);
    return note(
        texts::fanout_next,
        {{"fanout", outcome.run_fanout}, {"rounds", rounds_taken(outcome)}, {"next", fanout}});
  }
  return won(texts::fanout_result, {{"one", outcome.rounds_with(1)},
                                    {"two", outcome.rounds_with(2)},
                                    {"four", outcome.rounds_with(4)}});
}

Status stop_goal(const Attempt& attempt, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  const int drops = attempt.count("drop");
  if (const std::uint32_t rounds = rounds_taken(outcome)) {
    if (drops == 0) return lost(texts::stop_no_drops);
    if (rounds < held_until)
      return lost(texts::stop_too_soon, {{"rounds", rounds}, {"until", held_until}});
    return won(texts::stop_result, {{"drops", drops}, {"rounds", rounds}});
  }
  if (outcome.drops_left() == 0) return note(texts::stop_out_of_drops);
  if (!outcome.is_waiting() || attempt.marks.empty()) return {};
  if (outcome.held_count() == 0) return note(texts::stop_none_held);
  const auto transfers = outcome.transfers();
  for (const auto& dropped : transfers) {
    for (const auto& other : transfers) {
      if (dropped.fate == Fate::lost && other.fate == Fate::held && other.to == dropped.to)
        return note(texts::stop_other_sender, {{"node", name_of(other.to)}});
    }
  }
  if (attempt.marks.back().id == "round")
    return note(texts::stop_again, {{"round", outcome.spread.round()}});
  return note(texts::stop_waiting, {{"count", outcome.held_count()}});
}

Status loss_goal(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  const std::uint32_t live = outcome.spread.live();
  const auto broadcast = outcome.broadcast_reach();
  if (broadcast && !rounds_taken(outcome))
    return note(texts::loss_broadcast, {{"missed", *broadcast->missed}});
  if (!rounds_taken(outcome)) return {};
  if (!broadcast) return lost(texts::loss_no_broadcast);
  return won(texts::loss_result,
             {{"live", live},
              {"missed", *broadcast->missed},
              {"times", (outcome.shown_calls().all + live / 2) / broadcast->messages}});
}

// How many nodes a flood from `first` reaches without one of the links.
int reach_without(const Link& cut, std::uint32_t first) {
  bool knows[specified_nodes] = {};
  knows[first] = true;
  int count = 1;
  for (std::uint32_t round = 0; round < specified_nodes; ++round) {
    for (const Link& link : links) {
      if (&link == &cut || !knows[link.from] || knows[link.to]) continue;
      knows[link.to] = true;
      ++count;
    }
  }
  return count;
}

std::string cut_worst_link(const Outcome& outcome) {
  const Link* worst = links;
  for (const Link& link : links) {
    if (reach_without(link, outcome.source) < reach_without(*worst, outcome.source)) worst = &link;
  }
  return cut_id(*worst) + "=true +900 start ...";
}

Status source_goal(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (!outcome.has_flood_ended()) return {};
  const std::uint32_t missed = outcome.uninformed();
  if (missed > 0) return lost(texts::source_missed, {{"count", missed}});
  return won(texts::source_result, {{"first", name_of(outcome.source)}});
}

Status secret_goal(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (!outcome.has_flood_ended()) {
    const bool is_ready = outcome.cuts_left() == 0 && outcome.spread.round() == 1;
    return is_ready ? note(texts::secret_ready) : Status{};
  }
  if (!outcome.knows(guarded_node)) {
    return won(texts::secret_result, {{"count", outcome.uninformed()}});
  }
  std::string route = phrase({guarded_node + 1});
  for (auto teller = outcome.teller_of(guarded_node); teller; teller = outcome.teller_of(*teller))
    route = phrase({*teller + 1, " → ", route});
  return lost(texts::secret_leaked, {{"route", route}});
}

Status budget_goal(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  const GossipRun& run = outcome.spread;
  if (run.round() == 0) return {};
  const std::size_t cost = run.contacts().size();
  if (!outcome.is_between_rounds())
    return note(texts::budget_sending, {{"round", run.round()}, {"cost", cost}});
  switch (standing_of(outcome)) {
    case Standing::met:
      return won(texts::budget_result);
    case Standing::over_budget:
      return lost(
          texts::budget_over,
          {{"round", run.round()}, {"cost", cost}, {"excess", run.exchanges() - message_budget}});
    case Standing::out_of_reach:
      return lost(texts::budget_short, {{"left", message_budget - run.exchanges()},
                                        {"missing", outcome.uninformed()},
                                        {"least", least_to_finish(outcome)}});
    case Standing::open:
      break;
  }
  return note(texts::budget_round, {{"round", run.round()},
                                    {"gain", outcome.newly_informed()},
                                    {"left", message_budget - run.exchanges()},
                                    {"missing", outcome.uninformed()}});
}

}  // namespace

const tasks::Story& story() {
  static const tasks::Story gossip_story{
      .steps = {{.texts = texts::tasks::detect(),
                 .controls = "pick-*",
                 .shows = show(Layout::close_up, Part::picks),
                 .goal = goal<detect_goal>,
                 .solution = "pick-6 ... pick-3 +600 pick-9 ..."},
                {.texts = texts::tasks::converge(),
                 .settings = "stop-at-convergence=true",
                 .start = "pick-6 ... pick-3 pick-9 ...",
                 .carry =
                     [](const GossipProtocolSpread& model) {
                       return same_first_round(model.outcome());
                     },
                 .controls = "pick-*,tell-last,start",
                 .shows = show(Layout::close_up, Part::picks, Part::tally),
                 .correct = 3,
                 .goal = goal<converge_goal>,
                 .solution = "start ..."},
                {.texts = texts::tasks::scale(),
                 .settings = "nodes=1000&stop-at-convergence=true",
                 .seed = 4,
                 .controls = "start",
                 .shows = show(Layout::growth, Part::long_axis),
                 .correct = 1,
                 .goal = goal<scale_goal>,
                 .solution = "start ..."},
                {.texts = texts::tasks::fanout(),
                 .settings = "fanout=1&nodes=1000&stop-at-convergence=true",
                 .seed = 5,
                 .start = "start ...",
                 .controls = "fanout,start,broadcast,push-round,pull-round",
                 .shows = show(Layout::growth, Part::fanouts),
                 .correct = 1,
                 .goal = goal<fanout_goal>,
                 .solution = "fanout=2 +400 start ... +1200 fanout=4 +400 start ..."},
                {.texts = texts::tasks::stop(),
                 .settings = "stop-at-convergence=true",
                 .seed = 4,
                 .start = "pick-6 ... pick-3 pick-9 ... drop-budget=8 start ...",
                 .controls = "drop,deliver,deliver-*",
                 .shows = show(Layout::close_up, Part::tally),
                 .shows_once_won = parts(Part::holdout),
                 .goal = goal<stop_goal>,
                 .solution = "drop=m7 +400 drop=m4 +400 drop=m6 +400 drop=m8 +400 drop=m9 +400 "
                             "deliver ... +600 drop=m10 +400 drop=m11 +400 drop=m12 ..."},
                {.texts = texts::tasks::loss(),
                 .settings = "nodes=1000&loss=50&stop-at-convergence=true",
                 .seed = 4,
                 .controls = "broadcast,start",
                 .shows = show(Layout::race),
                 .correct = 3,
                 .goal = goal<loss_goal>,
                 .solution = "broadcast ... +1200 start ..."}},
      .puzzles = {{.texts = texts::tasks::source(),
                   .settings = "rumor=true",
                   .start = "pick-6 ...",
                   .controls = "pick-*",
                   .shows = show(Layout::close_up, Part::source),
                   .goal = goal<source_goal>,
                   .solution = "pick-12 ...",
                   .attack =
                       [](const GossipProtocolSpread& model) {
                         return cut_worst_link(model.outcome());
                       },
                   .depth = 1},
                  {.texts = texts::tasks::secret(),
                   .settings = "rumor=true",
                   .start = "pick-8 ... next-round ...",
                   .controls = "cut-*",
                   .shows = show(Layout::close_up, Part::secret),
                   .goal = goal<secret_goal>,
                   .solution = "cut-3-2=true +700 cut-10-9=true +700",
                   .attack = [](const GossipProtocolSpread&) { return std::string{"start ..."}; },
                   .depth = 2},
                  {.texts = texts::tasks::budget(),
                   .settings = "auto=false&nodes=1000&stop-at-convergence=true",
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
          [](Text sentence, const GossipProtocolSpread& model) {
            return fill(sentence, {{"fanout", model.settings().fanout},
                                   {"down", model.settings().down_number},
                                   {"until", held_until},
                                   {"budget", message_budget}});
          },
      .unrelated_controls = "run-many,compare-styles,threshold",
      .drawn_controls = "fanout,start,broadcast,push-round,pull-round"};
  return gossip_story;
}

}  // namespace microsims::gossip_sim
