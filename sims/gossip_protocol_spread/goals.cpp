// The figure's goals. Fanouts are weighed on 1,000 nodes, because on 12 luck often decides.

#include "gossip_protocol_spread/goals.hpp"

#include "gossip_protocol_spread/model/model.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace tasks;

Status judge_spread(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  // An automatic run gets its verdict along with its result.
  const bool is_playing = outcome.settings.is_automatic && !outcome.is_paused && !outcome.is_over();
  return outcome.converged_in() && !is_playing ? won(texts::goal_spread_met) : Status{};
}

Status judge_scale(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  const auto rounds = outcome.converged_in();
  if (!rounds) return {};
  if (!outcome.misses_terms()) return won(texts::goal_scale_met);
  if (outcome.has_untried_settings()) return {};
  if (outcome.peak() > traffic_limit)
    return miss(texts::goal_scale_busy, {{"peak", outcome.peak()}, {"limit", traffic_limit}});
  const bool had_highest_allowed = outcome.run_fanout == traffic_limit / outcome.spread.live();
  return miss(had_highest_allowed ? texts::goal_scale_unlucky : texts::goal_scale_slow,
              {{"round", *rounds}, {"deadline", deadline}});
}

Status judge_stop(const Attempt&, const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.verdict() == Verdict::stopped) return won(texts::goal_stop_met);
  if (outcome.is_in_head_start() || outcome.has_untried_settings()) return {};
  const std::uint32_t knew = outcome.informed_in_head_start();
  if (knew > most_crashes) {
    return lost(texts::goal_stop_outnumbered,
                {{"round", head_start}, {"count", knew}, {"crashes", most_crashes}});
  }
  const bool is_out_of_crashes = outcome.crashes_left() == 0 && outcome.shown_informed() > 0;
  if (!is_out_of_crashes && !outcome.converged_in()) return {};
  return lost(texts::goal_stop_survivor, {{"node", name_of(outcome.first_survivor())}});
}

constexpr auto press_start = [](const GossipProtocolSpread&) { return std::string{"start"}; };

}  // namespace

// The last goal has no first move, because pressing Start Gossip before choosing a fanout can lose it.
const tasks::Goals& goals() {
  static const tasks::Goals all{
      {{.task = texts::goal_spread_aim, .judge = goal<judge_spread>, .first_move = press_start},
       {.task = texts::goal_scale_aim, .judge = goal<judge_scale>, .first_move = press_start},
       {.task = texts::goal_stop_aim, .judge = goal<judge_stop>}}};
  return all;
}

}  // namespace microsims::gossip_sim
