// Names each situation, and then words it for the status line and a screen reader.

#include "gossip_protocol_spread/narrator/narrator.hpp"

#include <algorithm>

#include "gossip_protocol_spread/model/model.hpp"
#include "gossip_protocol_spread/narrator/summary.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::gossip_sim {
namespace {

enum class Situation {
  // Between runs.
  opening,
  started_over,
  broadcast_sent,
  fanout_to_try,
  settings_to_try,

  // A run. An automatic one keeps one sentence, because its rounds are too short to read another.
  automatic_run,
  messages_held,
  pinging,
  failure_detected,
  round_in_flight,
  round_ended,
  all_know,

  // The reader tries to stop it.
  crashed_informed_node,
  crashed_uninformed_node,
  gossip_goes_on,
  stopped,
  survived,

  // Its result.
  flood_missed_nodes,
  fanouts_compared,
  converged,
};

// What the reader's last command did.
enum class LastMove { changed_cluster, changed_rule, played, other };

LastMove last_move_in(const Model& model) {
  const Mark* last = model.record().last_command();
  const Control* control = last ? model.controls().find(last->id) : nullptr;
  if (!control) return LastMove::other;
  if (matches_any(control->id, "start,start-at-*,next-round,auto,crash-*,clear-*"))
    return LastMove::played;
  if (control->declared_effect == Effect::resets_scene || control->id == "down-node")
    return LastMove::changed_cluster;
  return control->declared_effect ? LastMove::changed_rule : LastMove::other;
}

Situation situation_after_run(const Outcome& outcome) {
  if (!outcome.crashes.empty()) return Situation::round_in_flight;
  if (outcome.has_died_out()) return Situation::flood_missed_nodes;
  if (outcome.run_fanout == 0) return Situation::converged;
  return outcome.fanout_to_compare_with(outcome.run_fanout) ? Situation::fanouts_compared
                                                            : Situation::converged;
}

std::optional<Situation> situation_of_crashes(const Outcome& outcome) {
  if (outcome.crashes.empty()) return std::nullopt;
  if (outcome.is_ticking()) return Situation::gossip_goes_on;
  const Crash& latest = outcome.crashes.back();
  if (outcome.converged_in() || latest.round != outcome.spread.round()) return std::nullopt;
  return latest.had_news ? Situation::crashed_informed_node : Situation::crashed_uninformed_node;
}

Situation situation_in_run(const Outcome& outcome) {
  if (outcome.is_waiting()) return Situation::messages_held;
  if (const auto situation = situation_of_crashes(outcome)) return *situation;
  if (outcome.is_ticking()) return Situation::automatic_run;
  if (outcome.settings.is_flood || !outcome.is_running()) return Situation::round_in_flight;
  if (!outcome.has_noticed()) return Situation::pinging;
  if (outcome.converged_in()) return Situation::all_know;
  if (outcome.spread.round() == 0) return Situation::failure_detected;
  const bool pushes = outcome.settings.exchange == Exchange::push;
  return outcome.is_between_rounds() && pushes ? Situation::round_ended
                                               : Situation::round_in_flight;
}

// Whether the chart has a run with another fanout, but none with the slider's.
bool has_fanout_to_try(const Outcome& outcome) {
  const std::uint32_t fanout = outcome.settings.fanout;
  return !outcome.results.contains(fanout) && outcome.fanout_to_compare_with(fanout);
}

Situation situation_before_run(const Outcome& outcome, LastMove move) {
  if (outcome.active_broadcast()) return Situation::broadcast_sent;
  if (has_fanout_to_try(outcome)) return Situation::fanout_to_try;
  return move == LastMove::changed_cluster ? Situation::started_over : Situation::opening;
}

Situation situation_in(const Outcome& outcome, LastMove move) {
  if (!outcome.has_started) return situation_before_run(outcome, move);
  if (outcome.has_untried_settings() && outcome.can_start())
    return has_fanout_to_try(outcome) ? Situation::fanout_to_try : Situation::settings_to_try;
  if (outcome.verdict() == Verdict::stopped) return Situation::stopped;
  if (outcome.verdict() == Verdict::survived) return Situation::survived;
  return outcome.is_over() ? situation_after_run(outcome) : situation_in_run(outcome);
}

std::string gossip_rule(const Settings& settings) {
  if (settings.is_flood) return texts::tell_once;
  constexpr Text rules[] = {texts::tell, texts::ask, texts::swap};  // indexed by Exchange
  return with_count(rules[static_cast<int>(settings.exchange)], settings.fanout);
}

std::string rule_with_loss(const Settings& settings) {
  if (settings.loss_percent == 0) return gossip_rule(settings);
  return joined(gossip_rule(settings), fill(texts::loss_rule, {{"loss", settings.loss_percent}}));
}

// The same words for the eye and the ear.
Narration plain(const std::string& status) {
  return {.status = {status}, .spoken = status};
}

Narration next_fanout(const Outcome& outcome) {
  const std::uint32_t fanout = outcome.settings.fanout;
  const std::uint32_t other = *outcome.fanout_to_compare_with(fanout);
  return plain(fill(texts::try_fanout,
                    {{"before", other}, {"earlier", outcome.rounds_with(other)}, {"now", fanout}}));
}

std::string spoken_round(const Outcome& outcome) {
  const GossipRun& spread = outcome.spread;
  const std::string count =
      fill(texts::round_count,
           {{"round", spread.round()}, {"informed", spread.informed()}, {"live", spread.live()}});
  if (outcome.converged_in()) return joined(count, about_curve(outcome));
  const auto is_fresh = [&](int node) { return outcome.shown(node) == NodeStatus::fresh; };
  const auto fresh = distributed::indexes_where<int>(outcome.nodes.size(), is_fresh);
  if (fresh.empty() || fresh.size() > longest_spoken_list)
    return joined(count, as_sentence(with_count(texts::heard_now, fresh.size())));
  return joined(count, fill(texts::round_reached, {{"nodes", node_names(fresh)}}));
}

// A listener hears nothing until the round's messages have arrived, and then whom they reached.
Narration stepped(const std::string& status, const Outcome& outcome) {
  if (!outcome.is_between_rounds()) return {.status = {status}, .spoken = ""};
  if (outcome.spread.round() == 0) return plain(status);
  return {.status = {status}, .spoken = spoken_round(outcome)};
}

std::string source_status(Text sentence, const Outcome& outcome) {
  return fill(sentence,
              {{"node", name_of(outcome.source)}, {"down", outcome.settings.down_number}});
}

Narration round_news(Text sentence, const Outcome& outcome) {
  return stepped(fill(sentence, {{"round", outcome.spread.round()},
                                 {"senders", outcome.informed_before()},
                                 {"count", outcome.newly_informed()},
                                 {"live", outcome.spread.live()}}),
                 outcome);
}

// A listener also hears the shape of the curve.
Narration run_result(const std::string& status, const Outcome& outcome) {
  return {.status = {status}, .spoken = joined(status, about_curve(outcome))};
}

// A listener needs the informed nodes' names to choose among them, once the round's messages have arrived.
Narration crash_news(Text sentence, const Outcome& outcome) {
  const std::string status = fill(sentence, {{"node", name_of(outcome.crashes.back().node)},
                                             {"count", outcome.shown_informed()},
                                             {"left", outcome.crashes_left()}});
  if (!outcome.is_between_rounds()) return {.status = {status}, .spoken = ""};
  return {.status = {status}, .spoken = joined(status, about_informed(outcome))};
}

Narration fanouts_result(const Outcome& outcome) {
  const std::uint32_t other = *outcome.fanout_to_compare_with(outcome.run_fanout);
  return run_result(fill(texts::fanouts_compared, {{"own", outcome.run_fanout},
                                                   {"rounds", *outcome.converged_in()},
                                                   {"before", other},
                                                   {"earlier", outcome.rounds_with(other)}}),
                    outcome);
}

Narration words_for(Situation situation, const Outcome& outcome) {
  const Settings& settings = outcome.settings;
  switch (situation) {
    case Situation::opening:
      return plain(fill(settings.is_playable() ? texts::nobody_knows : texts::nobody_knows_brief,
                        {{"down", settings.down_number}}));
    case Situation::started_over:
      return plain(
          fill(texts::started_over, {{"nodes", settings.nodes}, {"down", settings.down_number}}));
    case Situation::broadcast_sent:
      return plain(about_broadcast(outcome));
    case Situation::fanout_to_try:
      return next_fanout(outcome);
    case Situation::settings_to_try:
      return plain(texts::applies_next);

    case Situation::automatic_run:
      return {.status = {gossip_rule(settings)},
              .spoken = joined(about_cluster(outcome), gossip_rule(settings))};
    case Situation::messages_held:
      return plain(with_count(texts::messages_wait, outcome.drops_left()));
    case Situation::round_in_flight:
      return stepped(gossip_rule(settings), outcome);
    case Situation::pinging:
      return stepped(source_status(texts::no_answer, outcome), outcome);
    case Situation::failure_detected:
      return stepped(source_status(texts::found_out, outcome), outcome);
    case Situation::round_ended:
      return round_news(texts::round_summary, outcome);
    case Situation::all_know:
      return round_news(texts::newest_tell, outcome);

    case Situation::crashed_informed_node:
      return crash_news(texts::crashed_informed, outcome);
    case Situation::crashed_uninformed_node:
      return crash_news(texts::crashed_uninformed, outcome);
    case Situation::gossip_goes_on:
      return plain(joined(about_crashes(outcome), texts::survivors_gossip));
    case Situation::stopped:
      return plain(fill(texts::stopped, {{"round", outcome.spread.round()}}));
    case Situation::survived:
      return plain(fill(texts::survived, {{"count", outcome.crashes.size()},
                                          {"live", outcome.spread.live()},
                                          {"round", *outcome.converged_in()}}));

    case Situation::flood_missed_nodes:
      return plain(with_count(texts::rumor_died, outcome.uninformed()));
    case Situation::fanouts_compared:
      return fanouts_result(outcome);
    case Situation::converged:
      return run_result(about_cost(outcome), outcome);
  }
  return {};
}

std::optional<std::string> response_to(LastMove move, Situation situation,
                                       const Narration& narration, const Outcome& outcome) {
  // The Announcer has the words for experiments and for faults.
  if (move == LastMove::other) return std::nullopt;
  if (situation == Situation::messages_held) return narration.spoken;
  if (outcome.has_untried_settings()) return narration.status.news;
  if (move == LastMove::changed_rule && !outcome.is_over()) return rule_with_loss(outcome.settings);
  return narration.spoken;
}

std::string trial_results(const GossipProtocolSpread& model) {
  const std::uint32_t runs = model.measurements().runs();
  if (runs == 0) return phrase({texts::told_no_runs, " "});
  std::string text = phrase({with_count(texts::told_runs, runs), " "});
  for (const Exchange exchange : distributed::gossip::all_exchanges) {
    const auto cost = model.costs(exchange);
    append(text, {fill(texts::told_cost, {{"exchange", label_of(exchange)},
                                          {"rounds", value_text(cost[0])},
                                          {"messages", value_text(cost[1])}}),
                  " "});
  }
  append(text, {texts::replies_uncounted, " "});
  return text;
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class GossipNarrator final : public NarratorOf<GossipProtocolSpread, Situation> {
  Situation situation_of(const GossipProtocolSpread& model) const override {
    return situation_in(model.outcome(), last_move_in(model));
  }

  Narration narrate(Situation situation, const GossipProtocolSpread& model) const override {
    const Outcome& outcome = model.outcome();
    Narration narration = words_for(situation, outcome);
    const bool has_next_round = outcome.is_running() && !outcome.has_untried_settings();
    if (!outcome.is_ticking()) narration.status.control = has_next_round ? "next-round" : "start";
    narration.status.id = "gossip";  // time to read a new sentence must not hold up a round
    narration.spoken = response_to(last_move_in(model), situation, narration, outcome);
    return narration;
  }

  SceneSummary summary_of(const GossipProtocolSpread& model) const override {
    return summarize(model.outcome());
  }

  std::string experiment_results_of(const GossipProtocolSpread& model) const override {
    const auto silences = model.silences();
    return phrase({trial_results(model),
                   fill(texts::told_silence, {{"phi", number_text(model.settings().threshold)},
                                              {"down", model.settings().down_number},
                                              {"normal", value_text(silences[0])},
                                              {"exponential", value_text(silences[1])}})});
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr GossipNarrator instance{};
  return instance;
}

}  // namespace microsims::gossip_sim
