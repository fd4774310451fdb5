// Names each situation, and then words it. Outside a trial, the client is next to a leader, so those
// sentences give no times, which would flatter the leaders.

#include "replication_topology_comparison/narrator/narrator.hpp"

#include <algorithm>

#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "replication_topology_comparison/narrator/summary.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;
using Comparison = ReplicationTopologyComparison;

enum class Situation {
  opening,
  run_full,
  started_over,
  deposit_rejected,
  all_down,
  cable_cut,
  failing_over,
  failed_over,
  failover_lacks_majority,
  nodes_down,
  // The highlighted topology's last write
  no_write_yet,
  write_in_flight,
  anti_entropy_running,
  write_finished,
  leaders_overlapped,
  // A test
  trial_running,
  trial_finished,
};

bool is_node_toggle(const Mark* command) {
  return command && command->id.starts_with("node-");
}

// The leaders take turns, so even one client's writes can conflict there.
bool have_leaders_overlapped(const Comparison& model) {
  return model.outcome(Topology::multi_leader) == TopologyOutcome::overwritten &&
         !model.clusters().deposits(Topology::multi_leader).back().is_concurrent;
}

bool is_acknowledged(const Comparison& model) {
  return model.clusters().of(model.topology()).writes().back().acknowledged_at !=
         distributed::simulation::never;
}

Situation situation_of_write(const Comparison& model) {
  const Topology topology = model.topology();
  if (model.clusters().deposits(topology).empty()) return Situation::no_write_yet;
  if (!model.clusters().moving(topology)) return Situation::write_finished;
  const bool skips_nodes = !model.rules().write_to_all && model.rules().w < World::nodes;
  if (topology == Topology::leaderless && is_acknowledged(model) && skips_nodes)
    return Situation::anti_entropy_running;
  return Situation::write_in_flight;
}

// Choosing a topology only highlights another panel.
bool acts_on_run(std::string_view command) {
  return command != "topology";
}

// After a crash, an earlier write is news only if it didn't get to the live nodes.
Situation situation_with_nodes_down(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const TopologyOutcome kind = model.outcome(model.topology());
  const bool is_unaffected =
      kind == TopologyOutcome::replicated || kind >= TopologyOutcome::ordered;
  const bool follows_crash = is_node_toggle(model.record().last_command(acts_on_run));
  const bool has_lost_quorum = is_node_toggle(model.record().last_command()) &&
                               clusters.leaderless().live() < model.rules().w;
  const std::vector<Deposit>& deposits = clusters.deposits(model.topology());
  if (!deposits.empty() && !has_lost_quorum) {
    // The crash that made the write wait is still the only one.
    const bool has_stalled =
        deposits.back().has_waited_for_failover && clusters.single().live() + 1 == World::nodes;
    if (!follows_crash || !is_unaffected || has_stalled) return situation_of_write(model);
  }
  const std::vector<Mark>& marks = model.record().marks();
  if (!marks.empty() && marks.back().id == "elected") return Situation::failed_over;
  if (clusters.has_live_leader(Topology::single_leader)) return Situation::nodes_down;
  return clusters.is_failover_pending() ? Situation::failing_over
                                        : Situation::failover_lacks_majority;
}

Situation situation_of_trial(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (clusters.is_failover_pending()) return Situation::failing_over;
  if (are_decided(model.results())) return Situation::trial_finished;
  return clusters.failover() ? Situation::failed_over : Situation::trial_running;
}

Situation situation_in(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (clusters.single().live() == 0) return Situation::all_down;
  if (model.trial()) return situation_of_trial(model);
  if (model.full()) return Situation::run_full;
  const Mark* command = model.record().last_command();
  if (!command && model.write_count() == 0 && model.is_healthy()) return Situation::opening;
  if (model.rejection()) return Situation::deposit_rejected;
  if (model.topology() == Topology::single_leader && clusters.is_failover_pending())
    return Situation::failing_over;
  if (clusters.is_cable_cut()) return Situation::cable_cut;

  const Control* control = command ? model.controls().find(command->id) : nullptr;
  if (control && control->declared_effect == Effect::resets_scene && model.write_count() == 0)
    return Situation::started_over;
  if (!model.is_healthy()) return situation_with_nodes_down(model);
  if (is_node_toggle(command) && model.write_count() == 0) return Situation::nodes_down;
  // A leader that restarts may bring back a write that conflicts.
  if (is_node_toggle(command) && have_leaders_overlapped(model))
    return Situation::leaders_overlapped;
  return situation_of_write(model);
}

// Whether a node has fallen behind in Multi-Leader because its leader is down.
bool has_orphaned_replica(const Clusters& clusters) {
  const Ledger ledger{clusters, Topology::multi_leader};
  return std::any_of(World::all.begin(), World::all.end(), [&](NodeId node) {
    return ledger.is_behind(node) && !clusters.up(clusters.multi().leader_of(node));
  });
}

Text news_in_flight(const Comparison& model) {
  const bool is_usual = !model.rules().holds_copies && !model.clusters().has_had_crash() &&
                        !model.clusters().deposits(model.topology()).back().is_concurrent;
  return is_usual ? texts::flows[static_cast<int>(model.topology())] : texts::write_goes;
}

Text news_after_loss(const Comparison& model) {
  const Topology topology = model.topology();
  if (model.ledger(topology).acknowledged_losses() == 0) return texts::lost_unacknowledged;
  if (topology == Topology::multi_leader && have_leaders_overlapped(model))
    return texts::leaders_overlapped;
  return topology == Topology::single_leader ? texts::lost_for_good : texts::conflict_lost;
}

Text news_with_ack(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (model.topology() == Topology::leaderless) return texts::quorum_then_synced;
  const bool is_multi = model.topology() == Topology::multi_leader;
  if (is_multi && has_orphaned_replica(clusters)) return texts::answered_with_orphans;
  if (clusters.deposits(model.topology()).back().has_waited_for_failover)
    return texts::answered_after_failover;
  if (clusters.copies_needed(model.topology()) > 1) return texts::waited_for_copies;
  if (!model.is_healthy()) return texts::one_answered;
  return is_multi ? texts::waited_locally : texts::waited_for_none;
}

Text news_without_ack(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const Topology topology = model.topology();
  if (topology == Topology::leaderless)
    return clusters.can_acknowledge(topology) ? texts::client_gets_no_answer : texts::too_few_up;
  const std::vector<Deposit>& deposits = clusters.deposits(topology);
  if (model.ledger(topology).fate(deposits.size()) == DepositFate::failed)
    return texts::reached_no_leader;
  if (clusters.has_live_leader(topology) && !clusters.can_acknowledge(topology))
    return texts::waits_for_crashed;
  return texts::client_gets_no_answer;
}

Text news_of_write(const Comparison& model) {
  switch (model.outcome(model.topology())) {
    case TopologyOutcome::conflict:
      return texts::decide;
    case TopologyOutcome::lost:
    case TopologyOutcome::overwritten:
      return news_after_loss(model);
    case TopologyOutcome::ordered:
      return texts::added_in_turn;
    case TopologyOutcome::merged:
      return texts::conflict_merged_news;
    case TopologyOutcome::counted_twice:
      return texts::conflict_twice;
    case TopologyOutcome::resolved:
      return texts::conflict_kept;
    case TopologyOutcome::stranded:
      return texts::write_is_stranded;
    default:
      break;
  }
  if (model.clusters().has_held_copies(model.topology())) return texts::copies_wait;
  return is_acknowledged(model) ? news_with_ack(model) : news_without_ack(model);
}

// A node crashes in all three panels, so this covers them all, whichever is highlighted.
std::string news_of_crashes(const Clusters& clusters) {
  std::vector<std::string> names;
  for (const Topology topology : all_topologies) {
    if (!clusters.can_acknowledge(topology)) names.push_back(title_of(topology));
  }
  return fill(names.empty() ? texts::all_can_write : texts::some_cannot_write,
              {{"count", clusters.single().live()}, {"names", list_of(names)}});
}

std::string news_of_blocked(const Comparison& model) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < all_topologies.size(); ++i) {
    if (model.results()[i].is_blocked()) names.push_back(title_of(all_topologies[i]));
  }
  return fill(texts::found_blocked,
              {{"count", model.clusters().single().live()}, {"names", list_of(names)}});
}

// What the first contradicted rating assumes. Only geography's sentences are short enough for two.
std::string conditions_of_ratings(const Comparison& model) {
  const TrialKind kind = *model.trial();
  const auto [single, multi, leaderless] = model.results();
  const auto& [of_single, of_multi, of_leaderless] =
      texts::rating_conditions[static_cast<int>(kind)];
  Text of_others;
  if (leaderless.contradicts_rating) of_others = of_leaderless;
  if (leaderless.ending == TrialResult::merged) of_others = texts::found_merged;
  if (multi.contradicts_rating) of_others = of_multi;
  if (kind == TrialKind::latency && multi.contradicts_rating && multi.latency > single.latency)
    return texts::assumes_same_distance;
  if (!single.contradicts_rating) return of_others;
  if (kind == TrialKind::geography) return joined(of_single, of_others);
  if (kind == TrialKind::latency && model.clusters().copies_needed(Topology::single_leader) > 1)
    return texts::assumes_no_waiting;
  return of_single;
}

// Why a run agrees with all three ratings.
Text confirmation_of_ratings(const Comparison& model) {
  const Rules& rules = model.clusters().rules();
  const TrialKind kind = *model.trial();
  if (kind == TrialKind::reads)
    return rules.do_quorums_overlap() ? texts::found_own_writes : texts::found_no_overlap;
  if (model.clusters().world().site == World::Site::tokyo) return texts::found_tokyo;
  if (rules.leaders_wait) return texts::found_leaders_wait;
  if (!model.clusters().has_undecided()) return texts::found_as_rated;
  return 2 * rules.w > World::nodes ? texts::found_exposed : texts::decide;
}

std::string with_values(Text sentence, const Comparison& model) {
  const Clusters& clusters = model.clusters();
  return fill(sentence, {{"topology", title_of(model.topology())},
                         {"description", texts::descriptions[static_cast<int>(model.topology())]},
                         {"node", clusters.single().leader() + 1},
                         {"w", model.rules().w},
                         {"mode", replication_label(model.rules())},
                         {"copies", clusters.copies_needed(Topology::single_leader)},
                         {"count", clusters.leaderless().targets().size()}});
}

std::string news_of_trial(const Comparison& model) {
  const auto [single, multi, leaderless] = model.results();
  if (multi.ending == TrialResult::no_leader && single.is_answered())
    return texts::found_no_leaders;
  if (single.is_blocked() || multi.is_blocked() || leaderless.is_blocked())
    return news_of_blocked(model);
  if (single.has_waited_for_failover && is_timed(*model.trial())) return texts::found_stalled;
  if (single.contradicts_rating || multi.contradicts_rating || leaderless.contradicts_rating)
    return conditions_of_ratings(model);
  return confirmation_of_ratings(model);
}

std::string news_of(Situation situation, const Comparison& model) {
  switch (situation) {
    case Situation::opening:
      return texts::opening;
    case Situation::run_full:
      return full_run;
    case Situation::started_over:
      return texts::started_over;
    case Situation::deposit_rejected:
      return as_sentence(model.record().marks().back().words);
    case Situation::all_down:
      return texts::all_down;
    case Situation::cable_cut:
      return texts::cable_is_cut;
    case Situation::failing_over:
      return texts::leader_missing;
    case Situation::failed_over:
      return with_values(texts::took_over, model);
    case Situation::failover_lacks_majority:
      return texts::no_failover;
    case Situation::nodes_down:
      return news_of_crashes(model.clusters());
    case Situation::no_write_yet:
      return with_values(texts::status_idle, model);
    case Situation::write_in_flight:
      return with_values(news_in_flight(model), model);
    case Situation::anti_entropy_running:
      return with_values(texts::quorum_is_spreading, model);
    case Situation::write_finished:
      return with_values(news_of_write(model), model);
    case Situation::leaders_overlapped:
      return texts::leaders_overlapped;
    case Situation::trial_running:
      return trial_question(model);
    case Situation::trial_finished:
      return news_of_trial(model);
  }
  return {};
}

std::string spoken_results(const Comparison& model) {
  const auto result = [&](Topology topology) {
    return panel_words(model, topology).headline.in_short;
  };
  return fill(texts::spoken_results, {{"single", result(Topology::single_leader)},
                                      {"multi", result(Topology::multi_leader)},
                                      {"leaderless", result(Topology::leaderless)}});
}

// A row's finding refers to its ratings and its setup, so they are spoken while its test runs.
std::string spoken_setup(const Comparison& model) {
  const TrialKind kind = *model.trial();
  if (model.record().last_command_id() != trial_button(kind)) return crashes_in_words(model);
  const auto& ratings = texts::scores[static_cast<std::size_t>(kind)].ratings;
  return joined(fill(texts::spoken_ratings,
                     {{"single", ratings[0]}, {"multi", ratings[1]}, {"leaderless", ratings[2]}}),
                joined(trial_question(model), crashes_in_words(model)));
}

// The new leader, if one has taken over since the last command.
std::string spoken_promotion(const Record& record) {
  for (auto mark = record.marks().rbegin(); mark != record.marks().rend() && !mark->command;
       ++mark) {
    if (mark->id == "elected") return as_sentence(mark->words);
  }
  return {};
}

// The nodes that the arrows point to, after Simulate Write.
std::string spoken_receivers(const Comparison& model) {
  if (model.record().last_command_id() != "simulate-write") return {};
  const Clusters& clusters = model.clusters();
  const auto nodes =
      clusters.receivers(model.topology(), clusters.deposits(model.topology()).size());
  return fill(texts::spoken_receivers, {{"nodes", node_names({nodes.begin(), nodes.end()}, true)}});
}

std::string spoken_trial(const Comparison& model, const std::string& news) {
  if (model.moving()) return spoken_setup(model);
  if (model.record().last_command_id() == "topology")
    return as_sentence(texts::descriptions[static_cast<std::size_t>(model.topology())]);
  return joined(spoken_results(model), joined(spoken_promotion(model.record()), news));
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class TopologyNarrator final : public NarratorOf<Comparison, Situation> {
  Situation situation_of(const Comparison& model) const override { return situation_in(model); }

  Narration narrate(Situation situation, const Comparison& model) const override {
    std::string news = news_of(situation, model);
    // Playback needn't slow down again for the end of a failover.
    const bool is_failover =
        situation == Situation::failing_over || situation == Situation::failed_over;
    if (model.trial())
      return {{.news = news, .id = is_failover ? "failover" : ""}, spoken_trial(model, news)};
    Narration narration{{.news = news, .control = model.full() ? "reset" : "simulate-write"}, ""};
    // A quorum's answer is the result, so a listener needn't wait for anti-entropy.
    if (situation == Situation::anti_entropy_running) {
      news = with_values(texts::quorum_then_synced, model);
    } else if (model.moving()) {
      return narration;
    }
    narration.spoken = joined(news, spoken_receivers(model));
    if (!is_failover)
      narration.spoken = joined(*narration.spoken, spoken_promotion(model.record()));
    return narration;
  }

  SceneSummary summary_of(const Comparison& model) const override { return scene_summary(model); }

  std::string description_of(const Comparison& model) const override {
    std::string text = scene_summary(model).text();
    for (const Topology topology : all_topologies)
      text =
          joined(text, labeled(title_of(topology), metrics_as_sentences(scorecard_of(topology))));
    return text;
  }

  std::string experiment_results_of(const Comparison& model) const override {
    return explanation_of_quorums(model.rules());
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr TopologyNarrator only{};
  return only;
}

std::string explanation_of_quorums(const Rules& rules) {
  const std::size_t sum = rules.w + rules.r;
  return fill(rules.do_quorums_overlap() ? texts::explain_overlap : texts::explain_no_overlap,
              {{"sum", sum}});
}

}  // namespace microsims::topology_sim
