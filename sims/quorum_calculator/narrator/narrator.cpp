// What the status line and a screen reader say in each situation.

#include "quorum_calculator/narrator/narrator.hpp"

#include <algorithm>

#include "quorum_calculator/narrator/summary.hpp"
#include "quorum_calculator/narrator/tour.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::quorum_sim {

namespace texts = quorum_calculator_texts;

namespace {

std::string overlap_rule(const distributed::Quorum& quorum) {
  return fill(quorum.consistent() ? texts::must_overlap : texts::can_miss,
              {{"sum", quorum.w + quorum.r}});
}

// Compares the replicas that are up with the quorum that they fall short of, or else with W.
std::string availability(const Run& run) {
  const int up = run.outcome.up;
  Text sentence = texts::enough_up;
  if (up == 0) {
    sentence = texts::none_up;
  } else if (up < run.quorum.w) {
    sentence = texts::too_few_to_write;
  } else if (up < run.quorum.r) {
    sentence = texts::too_few_to_read;
  }
  return fill(sentence, {{"up", up}, {"w", run.quorum.w}, {"r", run.quorum.r}});
}

// The same words for the eye and the ear.
Narration plain(const std::string& status) {
  return {.status = {status}, .spoken = status};
}

Narration node_news(Text sentence, const Run& run, std::string_view consequence = {}) {
  return plain(joined(fill(sentence, {{"number", run.journal.last_node + 1}}), consequence));
}

Narration cluster_news(Text sentence, const Run& run) {
  return plain(fill(sentence, {{"n", run.quorum.n}, {"price", price_of(run.store.latest())}}));
}

std::string write_status(Text sentence, const Run& run) {
  const Request& write = *run.store.last_write();
  return fill(sentence, {{"price", price_of(write.version)},
                         {"w", write.needed},
                         {"needed", write.needed},
                         {"answers", write.answered.size()},
                         {"r", run.quorum.r},
                         {"late", run.store.late()},
                         {"missed", run.store.missed().size()},
                         {"down", run.outcome.down},
                         {"tolerance", run.quorum.write_tolerance()}});
}

std::string write_quorum_by_name(const Run& run) {
  const Request& write = *run.store.last_write();
  return as_sentence(describe_with(texts::write_acknowledged, write, write.answered));
}

// A listener who has just written hears which replicas have the write instead.
Narration successful_write(const std::string& status, const Run& run) {
  if (!has_just_written(run)) return plain(status);
  return {.status = {status},
          .spoken = joined(write_quorum_by_name(run), about_delayed_writes(run.outcome))};
}

Narration surviving_write(const Run& run) {
  const std::string status = write_status(texts::write_survived, run);
  return {.status = {status}, .spoken = joined(status, write_quorum_by_name(run))};
}

Narration failed_write(Text sentence, const Run& run) {
  const std::string status = write_status(sentence, run);
  if (!has_just_written(run)) return plain(status);
  const int version = run.store.last_write()->version;
  return {.status = {status},
          .spoken = joined(status, about_holders(texts::told_kept, run.outcome, version))};
}

// A listener also hears which replicas were asked, and then `more`.
Narration successful_read(Text sentence, const Run& run, std::string_view more) {
  const Request& read = *run.store.last_read();
  const std::string status =
      fill(sentence, {{"price", price_of(std::max(read.version, read.confirmed))},
                      {"old", price_of(read.version)},
                      {"w", read.waited_for},
                      {"count", run.outcome.overlap.size()},
                      {"numbers", node_numbers(run.outcome.overlap)}});
  if (run.journal.last_event != Event::request) return plain(status);
  return {.status = {status},
          .spoken = joined(joined(status, about_replicas(texts::told_asked, read.asked)), more)};
}

Narration fresh_read(Text sentence, const Run& run) {
  return successful_read(sentence, run, about_overlap(run.outcome));
}

Narration words_for(Situation situation, const Run& run) {
  // A read can miss a write although the settings are consistent, if W was raised after that write.
  const bool is_consistent = run.quorum.consistent();
  switch (situation) {
    case Situation::opening:
      return cluster_news(texts::opening, run);
    case Situation::cluster_reset:
      return cluster_news(texts::new_store, run);

    case Situation::node_crashed:
      return node_news(texts::node_crashed, run, availability(run));
    case Situation::node_restarted:
      return node_news(texts::node_restarted, run, availability(run));
    case Situation::replicas_down:
      return plain(availability(run));
    case Situation::quorum_rule:
      return plain(overlap_rule(run.quorum));
    case Situation::w_changed_since_write:
      return successful_write(
          fill(texts::next_write,
               {{"w", run.quorum.w}, {"earlier", run.store.last_write()->needed}}),
          run);

    case Situation::write_rejected:
      return plain(texts::write_refused);
    case Situation::write_in_flight:
      return plain(write_status(texts::write_goes, run));
    case Situation::write_before_stale_read:
      return plain(write_status(texts::new_write_first, run));
    case Situation::write_survived_crashes:
      return surviving_write(run);
    case Situation::write_failed_from_crashes:
      return failed_write(
          run.quorum.write_tolerance() > 0 ? texts::too_many_crashes : texts::needs_every_replica,
          run);
    case Situation::write_timed_out:
      return failed_write(texts::write_timed_out, run);
    case Situation::write_failed:
      return failed_write(texts::write_failed, run);
    case Situation::write_can_be_missed:
      return successful_write(write_status(texts::written_can_miss, run), run);
    case Situation::write_delayed_to_the_rest:
      return successful_write(write_status(texts::written_some, run), run);
    case Situation::write_not_everywhere:
      return successful_write(write_status(texts::written_not_all, run), run);
    case Situation::write_everywhere:
      return successful_write(write_status(texts::written_all, run), run);

    case Situation::delayed_write_dropped:
      return node_news(texts::write_dropped, run);
    case Situation::delivered_to_crashed_node:
      return node_news(texts::delivered_to_crashed, run);
    case Situation::delayed_writes_arriving:
      return plain(texts::copies_arrive);

    case Situation::read_rejected:
      return plain(texts::read_refused);
    case Situation::picking_replicas:
      return plain(
          fill(texts::picking, {{"count", run.quorum.r - std::ssize(run.journal.picked)}}));
    case Situation::read_in_flight:
      return plain(fill(texts::read_goes, {{"r", run.store.last_read()->needed}}));
    case Situation::read_failed:
      return plain(texts::read_failed);
    case Situation::stale_read:
      return successful_read(is_consistent ? texts::stale_earlier_w : texts::stale, run, {});
    case Situation::read_of_failed_write:
      return fresh_read(texts::failed_but_read, run);
    case Situation::read_of_unfinished_write:
      return fresh_read(texts::unfinished_but_read, run);
    case Situation::lucky_read:
      return fresh_read(is_consistent ? texts::lucky_earlier_w : texts::fresh_by_luck, run);
    case Situation::guaranteed_read:
      return fresh_read(texts::fresh_again, run);
    case Situation::read_of_price_everywhere:
      return fresh_read(texts::fresh_everywhere, run);
    case Situation::read_with_nothing_newer:
      return fresh_read(texts::fresh_among_confirmed, run);
    case Situation::read_through_overlap:
      return successful_read(texts::fresh_by_rule, run, {});
  }
  return {};
}

// The picture's panel shows what follows from N, W and R, so the status line needn't. A listener hears it.
std::string response_to_quorum(const Run& run, std::string_view status) {
  const std::string rule = overlap_rule(run.quorum);
  if (run.outcome.down > 0) return joined(rule, availability(run));
  if (run.journal.last_event == Event::resize && run.journal.has_discarded_write)
    return joined(status, rule);
  if (run.outcome.awaits_next_write)
    return joined(rule, fill(texts::verdict_from_next_write, {{"needed", run.store.waited_for()}}));
  return joined(rule, fill(texts::told_tolerances, {{"writes", run.quorum.write_tolerance()},
                                                    {"reads", run.quorum.read_tolerance()}}));
}

// Whether the last move changed a setting other than N, W and R, which has no result until the next request.
bool has_changed_option(const Model& model) {
  const std::vector<Mark>& marks = model.record().marks();
  const Control* last = marks.empty() ? nullptr : model.controls().find(marks.back().id);
  return last && last->declared_effect && !last->is_main;
}

class QuorumNarrator final : public NarratorOf<QuorumCalculator, Situation> {
  Situation situation_of(const QuorumCalculator& model) const override {
    return situation_in({model});
  }

  Narration narrate(Situation situation, const QuorumCalculator& model) const override {
    const Run run{model};
    const Event event = run.journal.last_event;
    Narration narration = words_for(situation, run);
    add_next_step(narration.status, situation, run);
    if (has_changed_option(model)) {
      narration.spoken.reset();
    } else if (model.moving() || event == Event::none) {
      narration.spoken = "";
    } else if (event == Event::resize || event == Event::quorum_change) {
      narration.spoken = response_to_quorum(run, narration.status.news);
    } else if (event == Event::delivery && run.store.busy() && run.store.last_write()) {
      narration.spoken = about_last_write(run);
    }
    return narration;
  }

  SceneSummary summary_of(const QuorumCalculator& model) const override {
    return summarize({model});
  }

  std::string experiment_results_of(const QuorumCalculator& model) const override {
    const auto metrics = model.metrics();
    const auto waits =
        pick(model.waits(), {"slowReads", "slowWrites", "halfOfReads", "halfOfWrites"});
    const std::string uptime = percent_text(model.settings().uptime());
    return phrase({metrics_as_sentences(pick(metrics, {"staleReadProbability"})), " ",
                   freshness_finding(model), " ", metrics_as_sentences(waits), " ",
                   fill(texts::with_each_up, {{"share", uptime}}), " ",
                   metrics_as_sentences(pick(metrics, {"writeAvailability", "readAvailability"}))});
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr QuorumNarrator instance{};
  return instance;
}

std::string freshness_finding(const QuorumCalculator& model) {
  const Control& latency = *model.controls().find("latency");
  const Option& chosen = latency.options[static_cast<std::size_t>(model.settings().latency)];
  const Metric fresh = find_metric(model.waits(), "freshAfter");
  Text finding = texts::fresh_by_counting;
  if (!model.quorum().consistent())
    finding = *fresh.value > 0 ? texts::fresh_later : texts::fresh_at_once;
  return fill(finding, {{"latency", chosen.label}, {"time", value_text(fresh)}});
}

}  // namespace microsims::quorum_sim
