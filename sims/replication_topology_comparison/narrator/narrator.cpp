// Outside a trial, the client is next to a leader, so those sentences give no times, which would
// flatter the leaders.

#include "replication_topology_comparison/narrator/narrator.hpp"

#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "replication_topology_comparison/narrator/situation.hpp"
#include "replication_topology_comparison/narrator/summary.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;
using Comparison = ReplicationTopologyComparison;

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
  const TrialKind kind = model.trial()->kind;
  const auto [single, multi, leaderless] = model.results();
  const auto& [of_single, of_multi, of_leaderless] =
      texts::rating_conditions[static_cast<int>(kind)];
  Text of_others;
  if (leaderless.contradicts_rating) of_others = of_leaderless;
  if (leaderless.ending == TrialResult::merged) of_others = texts::found_merged;
  if (multi.contradicts_rating) of_others = of_multi;
  if (!single.contradicts_rating) return of_others;
  if (kind == TrialKind::geography) return joined(of_single, of_others);
  if (kind == TrialKind::latency && model.clusters().copies_needed(Topology::single_leader) > 1)
    return texts::assumes_no_waiting;
  return of_single;
}

// Why a run agrees with all three ratings.
Text confirmation_of_ratings(const Comparison& model) {
  const Rules& rules = model.clusters().rules();
  const TrialKind kind = model.trial()->kind;
  if (kind == TrialKind::reads)
    return rules.do_quorums_overlap() ? texts::found_own_writes : texts::found_no_overlap;
  if (model.clusters().world().site == World::Site::tokyo) return texts::found_tokyo;
  return model.clusters().has_undecided() ? texts::decide : texts::found_as_rated;
}

std::string news_of(Situation situation, const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const auto topology = static_cast<std::size_t>(model.topology());
  const auto with_values = [&](Text sentence) {
    return fill(sentence, {{"topology", title_of(model.topology())},
                           {"description", texts::descriptions[topology]},
                           {"node", clusters.single().leader() + 1},
                           {"w", model.rules().w},
                           {"amount", dollars_text(model.rules().amounts[0])},
                           {"mode", replication_label(model.rules())},
                           {"copies", clusters.copies_needed(Topology::single_leader)},
                           {"count", clusters.leaderless().targets().size()}});
  };
  switch (situation) {
    case Situation::opening:
      return with_values(texts::opening);
    case Situation::run_full:
      return with_values(full_run);
    case Situation::started_over:
      return with_values(texts::started_over);
    case Situation::deposit_rejected:
      return as_sentence(model.record().marks().back().words);
    case Situation::all_down:
      return with_values(texts::all_down);
    case Situation::cable_cut:
      return with_values(texts::cable_is_cut);
    case Situation::failing_over:
      return with_values(texts::leader_missing);
    case Situation::failed_over:
      return with_values(texts::took_over);
    case Situation::failover_lacks_majority:
      return with_values(texts::no_failover);
    case Situation::nodes_down:
      return news_of_crashes(clusters);
    case Situation::no_write_yet:
      return with_values(texts::status_idle);
    case Situation::write_flowing:
      return with_values(texts::flows[topology]);
    case Situation::messages_in_flight:
      return with_values(texts::write_goes);
    case Situation::anti_entropy_running:
      return with_values(texts::quorum_is_spreading);
    case Situation::copies_held:
      return with_values(texts::copies_wait);
    case Situation::answered_as_usual:
      return with_values(texts::usual_answers[topology]);
    case Situation::answered_after_copies:
      return with_values(texts::waited_for_copies);
    case Situation::answered_with_nodes_down:
      return with_values(texts::one_answered);
    case Situation::answered_with_orphans:
      return with_values(texts::answered_with_orphans);
    case Situation::answered_after_failover:
      return with_values(texts::answered_after_failover);
    case Situation::too_few_nodes_up:
      return with_values(texts::too_few_up);
    case Situation::reached_no_leader:
      return with_values(texts::reached_no_leader);
    case Situation::waiting_for_crashed_replica:
      return with_values(texts::waits_for_crashed);
    case Situation::unanswered:
      return with_values(texts::client_gets_no_answer);
    case Situation::write_stranded:
      return with_values(texts::write_is_stranded);
    case Situation::lost_in_failover:
      return with_values(texts::lost_for_good);
    case Situation::lost_unacknowledged:
      return with_values(texts::lost_unacknowledged);
    case Situation::applied_in_turn:
      return with_values(texts::added_in_turn);
    case Situation::conflict_open:
      return with_values(texts::decide);
    case Situation::conflict_overwritten:
      return with_values(texts::conflict_lost);
    case Situation::leaders_overlapped:
      return with_values(texts::leaders_overlapped);
    case Situation::conflict_merged:
      return with_values(texts::conflict_merged_news);
    case Situation::conflict_counted_twice:
      return with_values(texts::conflict_twice);
    case Situation::conflict_resolved:
      return with_values(texts::conflict_kept);
    case Situation::trial_running:
      return trial_question(model);
    case Situation::trial_without_leaders:
      return with_values(texts::found_no_leaders);
    case Situation::trial_blocked:
      return news_of_blocked(model);
    case Situation::trial_stalled:
      return with_values(texts::found_stalled);
    case Situation::trial_contradicts_rating:
      return conditions_of_ratings(model);
    case Situation::trial_confirms_ratings:
      return with_values(confirmation_of_ratings(model));
    case Situation::drill_starting:
      return with_values(texts::drill_starting);
    case Situation::drill_acknowledged:
      return with_values(model.rules().replication == Replication::asynchronous
                             ? texts::drill_alone
                             : texts::drill_some);
    case Situation::drill_lost:
      return with_values(texts::found_lost);
    case Situation::drill_survived:
      return with_values(texts::drill_survived);
    case Situation::drill_writing_again:
      return with_values(texts::drill_next_write);
    case Situation::drill_continued:
      return with_values(texts::drill_continued);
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
  const TrialKind kind = model.trial()->kind;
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
  std::vector<int> nodes;
  for (const NodeId node :
       clusters.receivers(model.topology(), clusters.deposits(model.topology()).size()))
    nodes.push_back(static_cast<int>(node));
  return fill(texts::spoken_receivers, {{"nodes", node_names(nodes, true)}});
}

std::string spoken_trial(const Comparison& model, const std::string& news) {
  if (model.moving()) return spoken_setup(model);
  if (model.record().last_command_id() == "topology")
    return as_sentence(texts::descriptions[static_cast<std::size_t>(model.topology())]);
  if (model.trial()->is_drill()) return news;
  return joined(spoken_results(model), joined(spoken_promotion(model.record()), news));
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class TopologyNarrator final : public NarratorOf<Comparison, Situation> {
  Situation situation_of(const Comparison& model) const override {
    return topology_sim::situation_of(model);
  }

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
      news = news_of(Situation::answered_as_usual, model);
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
