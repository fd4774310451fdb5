// Names each situation, and then words it for the status line and a screen reader.

#include "gossip_protocol_spread/narrator/narrator.hpp"

#include <algorithm>

#include "gossip_protocol_spread/model/curves.hpp"
#include "gossip_protocol_spread/narrator/summary.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims::gossip_sim {
namespace {

enum class Situation {
  // Between runs.
  opening,
  broadcast_sent,
  fanout_to_try,
  settings_to_try,

  // The reader has selected a node.
  tracing,

  // A run. An automatic one keeps one sentence, because its rounds are too short to read another.
  automatic_run,
  messages_held,
  stepped_flood,
  pinging,
  failure_detected,
  round_in_flight,
  round_with_replies,
  round_ended,
  crowded_round_ended,
  all_know,
  all_know_after_crowded_round,

  // The reader tries to stop it.
  head_start,
  readers_turn,
  crashed_informed_node,
  crashed_uninformed_node,
  out_of_crashes,
  stopped,
  too_late,
  survivor,

  // Its result.
  flood_missed_nodes,
  higher_fanout_faster,
  fanouts_compared,
  sizes_show_logarithm,
  sizes_compared,
  converged_with_loss,
  converged,
};

// The fanouts of this run and of the one that it is compared with.
struct FanoutPair {
  std::uint32_t other;
  std::uint32_t lower;
  std::uint32_t higher;
};

std::optional<FanoutPair> compared_fanouts(const Outcome& outcome) {
  const std::uint32_t own = outcome.run_fanout;
  const auto other = outcome.fanout_to_compare_with(own);
  if (own == 0 || !other) return std::nullopt;
  return FanoutPair{*other, std::min(own, *other), std::max(own, *other)};
}

Situation situation_after_sizes(const Outcome& outcome) {
  const Curve smallest = curves_of_smaller_clusters(outcome).front();
  // Between similar sizes, luck matters more than the logarithm.
  const bool shows_log = outcome.spread.live() > 10 * smallest.live &&
                         outcome.results.rounds_with(outcome.run_fanout) > *smallest.converged_in;
  return shows_log ? Situation::sizes_show_logarithm : Situation::sizes_compared;
}

Situation situation_after_run(const Outcome& outcome) {
  const Settings& settings = outcome.settings;
  switch (outcome.verdict()) {
    case Verdict::stopped:
      return Situation::stopped;
    case Verdict::too_late:
      return Situation::too_late;
    case Verdict::survivor:
      return Situation::survivor;
    case Verdict::none:
      break;
  }
  if (!outcome.crashes.empty()) return Situation::round_in_flight;
  if (outcome.ending() == Ending::died_out) return Situation::flood_missed_nodes;
  if (const auto pair = compared_fanouts(outcome)) {
    const bool is_faster =
        outcome.results.rounds_with(pair->higher) < outcome.results.rounds_with(pair->lower);
    // Pull stops once all know, so it has no steady rate to weigh.
    return is_faster && settings.exchange != Exchange::pull ? Situation::higher_fanout_faster
                                                            : Situation::fanouts_compared;
  }
  if (comparison_in(outcome) == Comparison::sizes) return situation_after_sizes(outcome);
  return outcome.converged_despite_loss() ? Situation::converged_with_loss : Situation::converged;
}

std::optional<Situation> situation_of_crashes(const Outcome& outcome) {
  if (outcome.is_ticking() && outcome.crashes_left() == 0) return Situation::out_of_crashes;
  if (outcome.converged_in()) return std::nullopt;
  if (outcome.is_in_head_start()) return Situation::head_start;
  if (outcome.is_ticking()) return std::nullopt;
  if (!outcome.crashes.empty() && outcome.crashes.back().round == outcome.spread.round()) {
    return outcome.crashes.back().had_news ? Situation::crashed_informed_node
                                           : Situation::crashed_uninformed_node;
  }
  if (outcome.dare.head_start && outcome.crashes_left() > 0 && outcome.is_between_rounds())
    return Situation::readers_turn;
  return std::nullopt;
}

Situation situation_in_run(const Outcome& outcome) {
  if (outcome.is_waiting()) return Situation::messages_held;
  if (const auto situation = situation_of_crashes(outcome)) return *situation;
  if (outcome.is_ticking()) return Situation::automatic_run;
  if (outcome.settings.is_flood) return Situation::stepped_flood;
  if (!outcome.is_running()) return Situation::round_in_flight;
  if (!outcome.has_noticed()) return Situation::pinging;
  const bool pushes = outcome.settings.exchange == Exchange::push;
  const bool is_crowded = outcome.is_round_crowded();
  if (outcome.converged_in())
    return is_crowded && pushes ? Situation::all_know_after_crowded_round : Situation::all_know;
  if (outcome.spread.round() == 0) return Situation::failure_detected;
  if (!outcome.is_between_rounds()) return Situation::round_in_flight;
  if (!pushes) return Situation::round_with_replies;
  return is_crowded ? Situation::crowded_round_ended : Situation::round_ended;
}

Situation situation_in(const Outcome& outcome) {
  const Settings& settings = outcome.settings;
  const bool has_other_fanout = outcome.fanout_to_compare_with(settings.fanout).has_value();
  if (outcome.active_broadcast()) return Situation::broadcast_sent;
  if (!outcome.has_started) return has_other_fanout ? Situation::fanout_to_try : Situation::opening;
  if (outcome.traced()) return Situation::tracing;
  const bool can_start_anew = !outcome.is_running() || (outcome.is_paused && settings.is_automatic);
  if (outcome.has_untried_settings() && can_start_anew)
    return has_other_fanout ? Situation::fanout_to_try : Situation::settings_to_try;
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

std::string cluster_and_rule(const Outcome& outcome) {
  return joined(about_cluster(outcome), gossip_rule(outcome.settings));
}

// The same words for the eye and the ear.
Narration plain(const std::string& status) {
  return {.status = {status}, .spoken = status};
}

Narration next_fanout(const Outcome& outcome) {
  const std::uint32_t fanout = outcome.settings.fanout;
  const std::uint32_t other = *outcome.fanout_to_compare_with(fanout);
  return plain(
      fill(texts::try_fanout,
           {{"before", other}, {"earlier", outcome.results.rounds_with(other)}, {"now", fanout}}));
}

// A crowd's dots have no numbers to look for.
Narration traced_news(const Outcome& outcome) {
  return {.status = {about_trace(outcome, outcome.settings.is_small() ? 4 : 1)},
          .spoken = about_trace(outcome, longest_spoken_list)};
}

std::string spoken_round(const Outcome& outcome) {
  const GossipRun& spread = outcome.spread;
  const std::string count =
      fill(texts::round_count,
           {{"round", spread.round()}, {"informed", spread.informed()}, {"live", spread.live()}});
  if (outcome.converged_in()) return joined(count, about_curve(outcome));
  std::vector<int> fresh;
  for (std::uint32_t node = 0; node < outcome.nodes.size(); ++node) {
    if (outcome.shown(node) == NodeStatus::fresh) fresh.push_back(static_cast<int>(node));
  }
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
                                 {"messages", outcome.spread.contacts().size()},
                                 {"count", outcome.newly_informed()},
                                 {"live", outcome.spread.live()}}),
                 outcome);
}

// A listener also hears the shape of the curve.
Narration run_result(const std::string& status, const Outcome& outcome) {
  return {.status = {status}, .spoken = joined(status, about_curve(outcome))};
}

// A listener needs the informed nodes' names to choose among them, once the round's messages have arrived.
Narration readers_move(Text sentence, const Outcome& outcome) {
  const std::uint32_t latest = outcome.crashes.empty() ? 0 : outcome.crashes.back().node;
  const std::string status = fill(sentence, {{"node", name_of(latest)},
                                             {"count", outcome.shown_informed()},
                                             {"left", outcome.crashes_left()}});
  if (!outcome.is_between_rounds()) return {.status = {status}, .spoken = ""};
  return {.status = {status}, .spoken = joined(status, about_informed(outcome))};
}

Narration fanouts_result(Text sentence, const Outcome& outcome) {
  const auto [other, lower, higher] = *compared_fanouts(outcome);
  const Results& results = outcome.results;
  const std::uint32_t live = outcome.spread.live();
  return run_result(fill(sentence, {{"higher", higher},
                                    {"more", outcome.peak_messages(live, higher)},
                                    {"fewer", outcome.peak_messages(live, lower)},
                                    {"now", outcome.run_fanout},
                                    {"rounds", results.rounds_with(outcome.run_fanout)},
                                    {"before", other},
                                    {"earlier", results.rounds_with(other)}}),
                    outcome);
}

Narration sizes_result(Text sentence, const Outcome& outcome) {
  const Curve smallest = curves_of_smaller_clusters(outcome).front();
  return run_result(fill(sentence, {{"few", smallest.live + 1},
                                    {"earlier", *smallest.converged_in},
                                    {"many", outcome.settings.nodes},
                                    {"rounds", outcome.results.rounds_with(outcome.run_fanout)}}),
                    outcome);
}

Narration words_for(Situation situation, const Outcome& outcome) {
  const Settings& settings = outcome.settings;
  switch (situation) {
    case Situation::opening:
      // A long number leaves no room for the link on a phone.
      return plain(
          fill(settings.down_number < 100 ? texts::nobody_knows : texts::nobody_knows_brief,
               {{"down", settings.down_number}}));
    case Situation::broadcast_sent:
      return plain(about_broadcast(outcome));
    case Situation::fanout_to_try:
      return next_fanout(outcome);
    case Situation::settings_to_try:
      return plain(texts::applies_next);

    case Situation::tracing:
      return traced_news(outcome);

    case Situation::automatic_run:
      return {.status = {gossip_rule(settings)}, .spoken = cluster_and_rule(outcome)};
    case Situation::messages_held:
      return plain(with_count(texts::messages_wait, outcome.drops_left()));
    case Situation::stepped_flood:
    case Situation::round_in_flight:
    case Situation::round_with_replies:
      return stepped(gossip_rule(settings), outcome);
    case Situation::pinging:
      return stepped(source_status(texts::no_answer, outcome), outcome);
    case Situation::failure_detected:
      return stepped(source_status(texts::found_out, outcome) + " " + gossip_rule(settings),
                     outcome);
    case Situation::round_ended:
      return round_news(texts::round_summary, outcome);
    case Situation::crowded_round_ended:
      return round_news(texts::crowded_round, outcome);
    case Situation::all_know:
      return round_news(texts::newest_tell, outcome);
    case Situation::all_know_after_crowded_round:
      return round_news(texts::crowded_last_round, outcome);

    case Situation::head_start:
      if (outcome.dare.head_start == 0U) return plain(source_status(texts::no_answer, outcome));
      return plain(fill(texts::head_start,
                        {{"node", name_of(outcome.source)}, {"rounds", *outcome.dare.head_start}}));
    case Situation::readers_turn:
      return readers_move(texts::your_turn, outcome);
    case Situation::crashed_informed_node:
      return readers_move(texts::crashed_informed, outcome);
    case Situation::crashed_uninformed_node:
      return readers_move(texts::crashed_uninformed, outcome);
    case Situation::out_of_crashes:
      return plain(texts::out_of_crashes);
    case Situation::stopped:
      return plain(fill(texts::stopped, {{"round", outcome.spread.round()}}));
    case Situation::too_late:
      return plain(fill(texts::too_late, {{"round", outcome.too_late->round},
                                          {"count", outcome.too_late->informed}}));
    case Situation::survivor:
      return plain(about_node(texts::survivor, outcome.first_survivor()));

    case Situation::flood_missed_nodes:
      return plain(with_count(texts::rumor_died, outcome.uninformed()));
    case Situation::higher_fanout_faster:
      return fanouts_result(texts::faster_but_busier, outcome);
    case Situation::fanouts_compared:
      return fanouts_result(texts::compared_by_chance, outcome);
    case Situation::sizes_show_logarithm:
      return sizes_result(texts::sizes_show_log, outcome);
    case Situation::sizes_compared:
      return sizes_result(texts::sizes_compared, outcome);
    case Situation::converged_with_loss:
      // The line has no room for the note on replies, but the summary has it.
      return run_result(about_cost(outcome), outcome);
    case Situation::converged:
      return run_result(with_note_on_replies(about_cost(outcome), outcome), outcome);
  }
  return {};
}

// Scale is why gossip matters.
Idea next_idea(const Outcome& outcome) {
  constexpr std::uint32_t many_nodes = 1000;
  const Settings& settings = outcome.settings;
  // Reset keeps the cluster's size, whose slider is out of sight.
  if (!outcome.has_started && !settings.is_small() && outcome.has_run_specified)
    return {texts::idea_back, "nodes=12"};
  if (!outcome.is_over() || outcome.has_untried_settings()) return {};
  if (outcome.results.largest_converged >= many_nodes || settings.is_flood)
    return {stage_texts::story_start, "story"};
  return {texts::idea_scale, phrase({"nodes=", many_nodes, ",start"})};
}

std::string dare_after(Situation situation) {
  if (situation == Situation::stopped) return texts::dare_later;
  if (situation == Situation::too_late || situation == Situation::survivor)
    return texts::dare_again;
  return with_count(texts::dare, most_crashes);
}

// Any source will do, so the hand points near the middle.
std::uint32_t source_to_invite(const Outcome& outcome) {
  std::uint32_t node = 5;
  while (outcome.shown(node) == NodeStatus::down) ++node;
  return node;
}

void invite_fanout(StatusLine& line, Text words, std::uint32_t fanout) {
  line.words = words.view();
  line.control = "fanout";
  line.value = fanout > 2 ? 1. : 4.;
  line.invitation = Command{line.control, line.value};
}

void add_next_step(StatusLine& line, Situation situation, const Outcome& outcome) {
  const std::uint32_t fanout = outcome.settings.fanout;
  if (!outcome.is_ticking()) line.control = outcome.is_running() ? "next-round" : "start";
  // Comparing fanouts is the specified experiment, so it comes before the dare. A reader who has
  // skipped it is asked again afterward.
  if (outcome.offers_dare() && situation == Situation::converged) {
    invite_fanout(line, texts::try_other_fanout, fanout);
  } else if (outcome.offers_dare()) {
    line.words = dare_after(situation);
    line.invitation = Command{start_at_id(source_to_invite(outcome)), {}};
  } else if (situation == Situation::too_late && !outcome.fanout_to_compare_with(fanout)) {
    invite_fanout(line, texts::invite_fanout, fanout);
  } else {
    line.idea = next_idea(outcome);
  }
}

// What the reader's last command did, which decides what a listener needs to hear.
enum class LastMove { cleared_scene, changed_rule, chose_source, played, other };

LastMove last_move_in(const Model& model) {
  const Mark* last = model.record().last_command();
  const Control* control = last ? model.controls().find(last->id) : nullptr;
  if (!control) return LastMove::other;
  if (control->id.starts_with("start-at-")) return LastMove::chose_source;
  if (is_listed(control->id, "start,next-round,auto,trace") || control->id.starts_with("crash-"))
    return LastMove::played;
  if (control->declared_effect == Effect::resets_scene ||
      is_listed(control->id, "down-node,clear-run"))
    return LastMove::cleared_scene;
  return control->declared_effect ? LastMove::changed_rule : LastMove::other;
}

std::optional<std::string> response_to(LastMove move, Situation situation,
                                       const Narration& narration, const Outcome& outcome) {
  // The Announcer has the words for experiments and for faults.
  if (move == LastMove::other) return std::nullopt;
  if (move == LastMove::cleared_scene && !outcome.has_started) return cluster_and_rule(outcome);
  if (move == LastMove::chose_source && situation == Situation::automatic_run)
    return joined(source_status(texts::no_answer, outcome), gossip_rule(outcome.settings));
  if (situation == Situation::tracing || situation == Situation::messages_held)
    return narration.spoken;
  if (outcome.has_untried_settings()) return narration.status.news;
  if (move == LastMove::changed_rule && !outcome.is_over()) return rule_with_loss(outcome.settings);
  return narration.spoken;
}

std::string trial_results(const GossipProtocolSpread& model) {
  const std::uint32_t runs = model.measurements().runs();
  if (runs == 0) return phrase({texts::told_no_runs, " ", rounds_finding(model)});
  std::string text = phrase({with_count(texts::told_runs, runs), " ", rounds_finding(model)});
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
    return situation_in(model.outcome());
  }

  Narration narrate(Situation situation, const GossipProtocolSpread& model) const override {
    const Outcome& outcome = model.outcome();
    Narration narration = words_for(situation, outcome);
    add_next_step(narration.status, situation, outcome);
    narration.spoken = response_to(last_move_in(model), situation, narration, outcome);
    return narration;
  }

  SceneSummary summary_of(const GossipProtocolSpread& model) const override {
    return summarize(model.outcome());
  }

  std::string description_of(const GossipProtocolSpread& model) const override {
    return describe_scene(model.outcome());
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

std::string rounds_finding(const GossipProtocolSpread& model) {
  using distributed::gossip::push_rounds_lower, distributed::gossip::push_rounds_upper;
  std::string words;
  if (const Metric mean = model.costs(model.settings().exchange).front(); mean.value) {
    append(words, {fill(mean.expected ? texts::mean_predicted : texts::mean_rounds,
                        {{"mean", number_text(*mean.value, 2)},
                         {"predicted", number_text(mean.expected.value_or(0), 2)}}),
                   " "});
  }
  if (model.settings().has_bounds()) {
    const std::uint32_t live = model.settings().live();
    append(words, {fill(texts::bounds, {{"least", number_text(push_rounds_lower(live), 1)},
                                        {"most", number_text(push_rounds_upper(live), 1)}}),
                   " "});
  }
  return words;
}

}  // namespace microsims::gossip_sim
