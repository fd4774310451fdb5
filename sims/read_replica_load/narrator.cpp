// Names each situation, and then words it for the status line and a screen reader.

#include "read_replica_load/narrator.hpp"

#include <cmath>

#include "read_replica_load/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replica_sim {
namespace {

namespace texts = read_replica_load_texts;
using distributed::queueing::Readers;
using Trouble = ReadReplicaLoad::Trouble;

enum class Situation {
  // Requests fail, or did.
  backlog_draining,
  storm,
  ended_in_storm,
  too_many_writes,
  writes_throttled,
  queue_full,
  ended_with_full_queue,

  // It's too early to judge the load.
  capacity_changed,
  opening,
  opening_with_retries,
  spike_sent,
  warming_up,

  // The load has been measured.
  over_capacity,
  some_requests_failed,
  queue_is_long,
  recovered_with_retries,
  recovered_without_retries,
  keeping_up,
  kept_up,
};

double write_rate(const ReadReplicaLoad& model) {
  return model.options().traffic.mean_rate * (1 - model.options().read_share);
}

// Whether there are two replicas whose gains in capacity can be compared.
bool has_gains(const ReadReplicaLoad& model) {
  const auto& options = model.options();
  return options.replicas >= 2 && options.readers != Readers::leader && !model.has_slow_replica();
}

std::string about_gains(const ReadReplicaLoad& model) {
  const int last = static_cast<int>(model.options().replicas);
  return fill(texts::gain, {{"number", last},
                            {"gain", number_text(model.gain_of(last), 0)},
                            {"previous", last - 1},
                            {"before", number_text(model.gain_of(last - 1), 0)}});
}

// Whether the last move changed those gains.
bool has_new_gain(const ReadReplicaLoad& model) {
  return has_gains(model) &&
         is_listed(model.record().last_command_id(), "replicas,add-replica,read-share");
}

std::optional<Situation> situation_in_trouble(const ReadReplicaLoad& model) {
  const bool is_running = model.test().under_load();
  if (model.test().drains()) return Situation::backlog_draining;
  if (model.troubled_by(Trouble::storm))
    return is_running ? Situation::storm : Situation::ended_in_storm;
  // Just after a change, the scene stamps a full queue before it has rejected anything new.
  const bool is_stamped_full = !model.diagnosis().empty() && !model.serves_stale_reads();
  if (!model.troubled_by(Trouble::refusing) && !is_stamped_full) return std::nullopt;
  if (write_rate(model) >= ReadReplicaLoad::service_rate) return Situation::too_many_writes;
  if (!is_running) return Situation::ended_with_full_queue;
  return model.is_lagging() ? Situation::writes_throttled : Situation::queue_full;
}

Situation situation_once_measured(const ReadReplicaLoad& model) {
  if (model.options().traffic.mean_rate > model.capacity()) return Situation::over_capacity;
  if (const auto& second = model.recent().second; second && second->errors > 0)
    return Situation::some_requests_failed;
  for (std::uint32_t node = 0; node <= model.options().replicas; ++node) {
    if (model.is_saturated(node)) return Situation::queue_is_long;
  }
  if (model.had_spike())
    return model.has_retries() ? Situation::recovered_with_retries
                               : Situation::recovered_without_retries;
  return model.test().under_load() ? Situation::keeping_up : Situation::kept_up;
}

// What the replicas do to the reads or add to the capacity, if that is worth saying now.
std::string layout_remark(const ReadReplicaLoad& model) {
  const auto& options = model.options();
  if (model.serves_stale_reads()) return texts::reads_are_stale;
  if (has_new_gain(model)) return about_gains(model);
  if (options.replicas == 0) return texts::alone;
  if (options.readers == Readers::leader) return texts::only_leader_reads;
  if (options.replicas == 1 && options.readers == Readers::replicas) return texts::scaling_first;
  return {};
}

std::string words_for(Situation situation, const ReadReplicaLoad& model) {
  const auto about_load = [&model](Text words) {
    return fill(words, {{"rate", model.options().traffic.mean_rate},
                        {"writes", number_text(write_rate(model), 0)},
                        {"capacity", number_text(model.capacity(), 0)}});
  };
  const auto with_layout = [&](Text words) {
    return joined(about_load(words), layout_remark(model));
  };
  const auto with_lag = [&](Text words) {
    if (model.serves_stale_reads()) return with_layout(words);
    return joined(about_load(words), model.is_lagging() ? texts::throttled : Text{});
  };
  // A remark leaves room for only one short sentence.
  const bool has_remark = !layout_remark(model).empty();
  switch (situation) {
    case Situation::backlog_draining:
      return with_layout(texts::old_line_drains);
    case Situation::storm:
      if (model.serves_stale_reads() || model.is_lagging()) return with_lag(texts::storm);
      return joined(texts::storm_cause, texts::storm);
    case Situation::ended_in_storm:
      return texts::storm_at_end;
    case Situation::too_many_writes:
      return with_lag(texts::writes_fill);
    case Situation::writes_throttled:
      return texts::throttled;
    case Situation::queue_full:
      return with_layout(texts::refused);
    case Situation::ended_with_full_queue:
      return model.is_lagging() ? with_lag(texts::refused_at_end)
                                : with_layout(texts::refused_at_end);

    case Situation::capacity_changed:
      return with_layout(texts::expected_capacity);
    case Situation::opening:
      return with_layout(has_remark ? texts::expected_capacity : texts::begin);
    case Situation::opening_with_retries:
      return with_layout(texts::begin_with_retries);
    case Situation::spike_sent:
      return with_layout(texts::spike_sent);
    case Situation::warming_up:
      return with_layout(texts::every_write);

    case Situation::over_capacity:
      return with_layout(texts::too_many);
    case Situation::some_requests_failed:
      return with_layout(texts::some_failed);
    case Situation::queue_is_long:
      return with_layout(texts::queue_is_long);
    case Situation::recovered_with_retries:
      return with_layout(texts::spike_recovered);
    case Situation::recovered_without_retries:
      return with_layout(texts::recovered_without_retries);
    case Situation::keeping_up:
      if (has_remark) return with_layout(texts::keeps_up);
      return joined(texts::keeps_up, about_load(texts::expected_capacity));
    case Situation::kept_up:
      break;
  }
  return with_layout(texts::kept_up);
}

std::string percent(double share) {
  return percent_text(share, 0);
}

std::string describe_metrics(const ReadReplicaLoad& model, std::initializer_list<const char*> ids) {
  return metrics_as_sentences(pick(model.displayed_metrics(), ids));
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class LoadNarrator final : public NarratorOf<ReadReplicaLoad, Situation> {
  Situation situation_of(const ReadReplicaLoad& model) const override {
    if (const auto situation = situation_in_trouble(model)) return *situation;
    const bool is_running = model.test().under_load();
    const bool is_too_early = is_running
                                  ? model.test().measured() < distributed::simulation::seconds(2)
                                  : model.nothing_measured();
    if (!is_too_early) return situation_once_measured(model);
    if (has_new_gain(model)) return Situation::capacity_changed;
    if (is_running) return model.had_spike() ? Situation::spike_sent : Situation::warming_up;
    return model.has_retries() ? Situation::opening_with_retries : Situation::opening;
  }

  Narration narrate(Situation situation, const ReadReplicaLoad& model) const override {
    // With a single id, playback never slows the load down for a passing status.
    return {{.news = words_for(situation, model),
             .control = model.test().under_load() ? "rate" : "measure",
             .id = "load"}};
  }

  SceneSummary summary_of(const ReadReplicaLoad&) const override { return {}; }

  std::string description_of(const ReadReplicaLoad& model) const override {
    std::string text = fill(texts::situation, {{"rate", model.options().traffic.mean_rate},
                                               {"share", percent(model.options().read_share)},
                                               {"count", model.options().replicas}});
    const bool is_running = model.test().under_load();
    const auto add = [&text](std::string_view sentence) { append(text, {" ", sentence}); };
    add(model.nothing_measured()
            ? std::string{model.analytic_model_applies() ? texts::no_load : texts::no_load_no_law}
            : fill(is_running ? texts::measured_so_far : texts::measured_all,
                   {{"time",
                     seconds_text(distributed::simulation::to_seconds(model.test().measured()),
                                  0)}}));
    for (std::uint32_t node = 0; node < model.test().database().nodes(); ++node) {
      if (!model.nothing_measured()) {
        add(describe_node(model, node));
      } else if (const auto busy = model.predicted_busy(static_cast<int>(node))) {
        add(fill(node == 0 ? texts::leader_will_be_busy : texts::will_be_busy,
                 {{"node", ReadReplicaLoad::node_name(static_cast<int>(node))},
                  {"share", percent(*busy)}}));
      }
    }
    if (const auto shared = model.test().database().waiting();
        shared > 0 && !model.nothing_measured())
      add(fill(texts::shared_queue_length, {{"line", shared}}));
    append(text,
           {" ", metrics_as_sentences(model.table()), " ", describe_metrics(model, {"ceiling"})});
    if (has_gains(model)) add(about_gains(model));
    const ReadReplicaLoad::Demand demand = model.busiest_node();
    add(as_sentence(fill(demand.heading, {{"rate", number_text(demand.total(), 0)}})));
    if (!model.diagnosis().empty()) add(as_sentence(model.diagnosis()));
    if (model.troubled_by(Trouble::storm))
      add(is_running ? texts::in_a_storm : texts::was_in_a_storm);
    if (model.troubled_by(Trouble::refusing))
      add(is_running ? texts::lines_full : texts::lines_were_full);
    return text;
  }

  std::string experiment_results_of(const ReadReplicaLoad& model) const override {
    std::string text = phrase({describe_metrics(model, {"capacity", "ceiling", "speedup"}), " ",
                               describe_metrics(model, {"failedShare", "refusedShare",
                                                        "wastedShare", "attemptsPerRequest"}),
                               model.nothing_measured() ? "" : " ", describe_limit(model)});
    int routing = 0;
    for (const ReadReplicaLoad::Trial& trial : model.trials()) {
      append(text, {" ", fill(texts::trial_told,
                              {{"routing", ReadReplicaLoad::routing_label(routing++).view()},
                               {"mean", number_text(trial.mean)},
                               {"most", number_text(trial.p99)}})});
    }
    return text;
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr LoadNarrator instance{};
  return instance;
}

std::string describe_node(const ReadReplicaLoad& model, std::uint32_t node) {
  const auto figures =
      node < model.recent().nodes.size() ? model.recent().nodes[node] : model.test().figures(node);
  return fill(node == 0 ? texts::leader_is_busy : texts::is_busy,
              {{"node", ReadReplicaLoad::node_name(static_cast<int>(node))},
               {"share", percent(figures.busy())},
               {"writing", percent(figures.writing)},
               {"line", model.test().waiting(node).all()}});
}

std::string describe_limit(const ReadReplicaLoad& model) {
  if (model.options().readers == Readers::leader) return texts::only_leader_reads;
  return std::isinf(model.limit()) ? texts::no_limit
                                   : fill(texts::limit, {{"times", number_text(model.limit(), 2)}});
}

}  // namespace microsims::replica_sim
