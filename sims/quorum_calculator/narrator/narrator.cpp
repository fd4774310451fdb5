// Names each situation, and then words it for the status line and a screen reader.

#include "quorum_calculator/narrator/narrator.hpp"

#include <algorithm>

#include "quorum_calculator/narrator/summary.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::quorum_sim {
namespace {

enum class Situation {
  opening,

  // The last move changed the cluster or a setting.
  started_over,
  node_crashed,
  node_restarted,
  replicas_down,
  quorum_rule,
  w_changed_since_write,

  // A write.
  write_in_flight,
  write_held,
  write_before_stale_read,
  write_survived_crashes,
  write_failed_from_crashes,
  write_reached_nobody,
  write_failed,
  write_delayed_to_the_rest,
  write_not_everywhere,
  write_everywhere,

  // Its delayed messages.
  delayed_write_dropped,
  delivered_to_crashed_node,

  // A read.
  read_rejected,
  picking_replicas,
  read_in_flight,
  read_failed,
  stale_read,
  read_of_failed_write,
  read_of_unfinished_write,
  lucky_read,
  read_went_back,
  read_with_nothing_newer,
  read_through_overlap,
};

// Whether the last thing that happened was the end of a write.
bool has_just_written(const Outcome& outcome) {
  return outcome.journal.last_event == Event::request && outcome.last_write && !outcome.last_read &&
         !outcome.is_busy && !outcome.journal.is_read_rejected && outcome.journal.picked.empty();
}

Situation situation_after_failed_write(const Outcome& outcome, const Request& write) {
  if (outcome.journal.last_event == Event::quorum_change) return Situation::quorum_rule;
  if (write.received.empty()) return Situation::write_reached_nobody;
  if (has_just_written(outcome) && write.needed == outcome.quorum.w && outcome.up < write.needed)
    return Situation::write_failed_from_crashes;
  return Situation::write_failed;
}

Situation situation_after_write(const Outcome& outcome, const Request& write) {
  const Event event = outcome.journal.last_event;
  // A replica can crash with its acknowledgment already in flight, so too few may be up.
  if (has_just_written(outcome) && outcome.down > 0 && outcome.up >= write.needed)
    return Situation::write_survived_crashes;
  if (write.needed != outcome.quorum.w && event != Event::delivery)
    return Situation::w_changed_since_write;
  if (event == Event::quorum_change) return Situation::quorum_rule;
  const int rest = outcome.quorum.n - write.needed;
  if (rest > 0 && outcome.delayed_writes == rest) return Situation::write_delayed_to_the_rest;
  return outcome.lagging > 0 ? Situation::write_not_everywhere : Situation::write_everywhere;
}

Situation situation_after_read(const Outcome& outcome) {
  if (outcome.sale && outcome.sale->went_back() && !outcome.sale->is_stale)
    return Situation::read_went_back;
  switch (outcome.verdict) {
    case Verdict::none:
      break;
    case Verdict::stale:
      return Situation::stale_read;
    case Verdict::unacknowledged:
      return outcome.last_write->over ? Situation::read_of_failed_write
                                      : Situation::read_of_unfinished_write;
    case Verdict::lucky:
      return Situation::lucky_read;
    case Verdict::nothing_newer:
      return Situation::read_with_nothing_newer;
    case Verdict::overlap:
      return Situation::read_through_overlap;
  }
  return Situation::read_failed;
}

// The situation that a move other than a request has caused, if it is worth more than the last request's result.
std::optional<Situation> situation_after_move(const Outcome& outcome) {
  const int node = outcome.journal.last_node;
  switch (outcome.journal.last_event) {
    case Event::resize:
      return Situation::started_over;
    case Event::crash_or_restart:
      return outcome.replicas[node].is_up ? Situation::node_restarted : Situation::node_crashed;
    case Event::drop:
      return Situation::delayed_write_dropped;
    case Event::delivery:
      if (node != nobody && !outcome.replicas[node].is_up)
        return Situation::delivered_to_crashed_node;
      break;
    case Event::none:
    case Event::quorum_change:
      if (outcome.down > 0) return Situation::replicas_down;
      break;
    default:
      break;
  }
  return std::nullopt;
}

Situation situation_in(const Outcome& outcome) {
  if (const auto situation = situation_after_move(outcome)) return *situation;
  if (outcome.journal.is_read_rejected && outcome.journal.last_event == Event::request)
    return Situation::read_rejected;
  if (outcome.is_read_planned) return Situation::write_before_stale_read;
  if (!outcome.journal.picked.empty()) return Situation::picking_replicas;
  if (const auto& read = outcome.last_read)
    return read->over ? situation_after_read(outcome) : Situation::read_in_flight;
  const auto& write = outcome.last_write;
  if (!write) return outcome.quorum.consistent() ? Situation::opening : Situation::quorum_rule;
  if (!write->over)
    return write->is_held && outcome.delayed_writes > 0 ? Situation::write_held
                                                        : Situation::write_in_flight;
  return write->succeeded ? situation_after_write(outcome, *write)
                          : situation_after_failed_write(outcome, *write);
}

std::string overlap_rule(const distributed::Quorum& quorum) {
  return fill(quorum.consistent() ? texts::must_overlap : texts::can_miss,
              {{"sum", quorum.w + quorum.r}});
}

// Compares the replicas that are up with the quorum that they fall short of, or else with W.
std::string availability(const Outcome& outcome) {
  const int up = outcome.up;
  Text sentence = texts::enough_up;
  if (up == 0) {
    sentence = texts::none_up;
  } else if (up < outcome.quorum.w) {
    sentence = texts::too_few_to_write;
  } else if (up < outcome.quorum.r) {
    sentence = texts::too_few_to_read;
  }
  return fill(sentence, {{"up", up}, {"w", outcome.quorum.w}, {"r", outcome.quorum.r}});
}

// The same words for the eye and the ear.
Narration plain(const std::string& status) {
  return {.status = {status}, .spoken = status};
}

Narration node_news(Text sentence, const Outcome& outcome, std::string_view consequence = {}) {
  return plain(joined(fill(sentence, {{"number", outcome.journal.last_node + 1}}), consequence));
}

std::string write_status(Text sentence, const Outcome& outcome) {
  const Request& write = *outcome.last_write;
  return fill(sentence, {{"price", price_of(write.version)},
                         {"w", write.needed},
                         {"needed", write.needed},
                         {"answers", write.answered.size()},
                         {"late", outcome.delayed_writes},
                         {"missed", outcome.lagging},
                         {"down", outcome.down},
                         {"tolerance", outcome.quorum.write_tolerance()}});
}

std::string write_quorum_by_name(const Outcome& outcome) {
  const Request& write = *outcome.last_write;
  return as_sentence(describe_with(texts::write_acknowledged, write, write.answered));
}

Narration new_cluster(const Outcome& outcome) {
  const auto& [n, w, r] = outcome.quorum;
  const std::string sizes = fill(texts::new_cluster, {{"n", n}, {"w", w}, {"r", r}});
  if (outcome.last_write) return plain(joined(sizes, write_quorum_by_name(outcome)));
  return plain(outcome.down > 0 ? joined(sizes, availability(outcome)) : sizes);
}

// A listener who has just written hears which replicas have the write instead.
Narration successful_write(const std::string& status, const Outcome& outcome) {
  if (!has_just_written(outcome)) return plain(status);
  return {.status = {status},
          .spoken = joined(write_quorum_by_name(outcome), about_delayed_writes(outcome))};
}

std::string read_status(Text sentence, const Outcome& outcome) {
  const Request& read = *outcome.last_read;
  return fill(sentence, {{"price", price_of(std::max(read.version, read.confirmed))},
                         {"old", price_of(read.version)},
                         {"earlier", price_of(outcome.sale ? outcome.sale->earlier_version : 1)},
                         {"w", read.waited_for},
                         {"count", outcome.overlap.size()},
                         {"numbers", node_numbers(outcome.overlap)}});
}

// A listener also hears which replicas were asked.
Narration successful_read(Text sentence, const Outcome& outcome) {
  const std::string status = read_status(sentence, outcome);
  if (outcome.journal.last_event != Event::request) return plain(status);
  return {.status = {status},
          .spoken = joined(status, about_replicas(texts::told_asked, outcome.last_read->asked))};
}

Narration picked_replica(const Outcome& outcome) {
  const int node = outcome.journal.picked.back();
  return plain(joined(
      about_replicas(texts::told_holders, {node}, outcome.replicas[node].version),
      fill(texts::picking, {{"count", outcome.quorum.r - std::ssize(outcome.journal.picked)}})));
}

Narration words_for(Situation situation, const Outcome& outcome) {
  // A read can miss a write although the settings are consistent, if W was raised after that write.
  const bool is_consistent = outcome.quorum.consistent();
  switch (situation) {
    case Situation::opening:
      return plain(fill(texts::opening, {{"n", outcome.quorum.n}, {"price", price_of(1)}}));

    case Situation::started_over:
      return new_cluster(outcome);
    case Situation::node_crashed:
      return node_news(texts::node_crashed, outcome, availability(outcome));
    case Situation::node_restarted:
      return node_news(texts::node_restarted, outcome, availability(outcome));
    case Situation::replicas_down:
      return plain(availability(outcome));
    case Situation::quorum_rule:
      return plain(overlap_rule(outcome.quorum));
    case Situation::w_changed_since_write:
      return successful_write(fill(texts::next_write, {{"w", outcome.quorum.w},
                                                       {"earlier", outcome.last_write->needed}}),
                              outcome);

    case Situation::write_in_flight:
      return plain(write_status(texts::write_goes, outcome));
    case Situation::write_held:
      return plain(write_status(texts::write_held, outcome));
    case Situation::write_before_stale_read:
      return plain(write_status(texts::new_write_first, outcome));
    case Situation::write_survived_crashes:
      return successful_write(write_status(texts::write_survived, outcome), outcome);
    case Situation::write_failed_from_crashes:
      return plain(write_status(texts::too_many_crashes, outcome));
    case Situation::write_reached_nobody:
      return plain(texts::write_reached_nobody);
    case Situation::write_failed:
      return plain(write_status(texts::write_failed, outcome));
    case Situation::write_delayed_to_the_rest:
      return successful_write(write_status(texts::written_some, outcome), outcome);
    case Situation::write_not_everywhere:
      return successful_write(write_status(texts::written_not_all, outcome), outcome);
    case Situation::write_everywhere:
      return successful_write(write_status(texts::written_all, outcome), outcome);

    case Situation::delayed_write_dropped:
      return node_news(texts::write_dropped, outcome);
    case Situation::delivered_to_crashed_node:
      return node_news(texts::delivered_to_crashed, outcome);

    case Situation::read_rejected:
      return plain(texts::read_refused);
    case Situation::picking_replicas:
      return picked_replica(outcome);
    case Situation::read_in_flight:
      return plain(fill(texts::read_goes, {{"r", outcome.last_read->needed}}));
    case Situation::read_failed:
      return plain(texts::read_failed);
    case Situation::stale_read:
      return successful_read(is_consistent ? texts::stale_earlier_w : texts::stale, outcome);
    case Situation::read_of_failed_write:
      return successful_read(texts::failed_but_read, outcome);
    case Situation::read_of_unfinished_write:
      return successful_read(texts::unfinished_but_read, outcome);
    case Situation::lucky_read:
      return successful_read(is_consistent ? texts::lucky_earlier_w : texts::fresh_by_luck,
                             outcome);
    case Situation::read_went_back:
      return successful_read(texts::went_back, outcome);
    case Situation::read_with_nothing_newer:
      return successful_read(texts::fresh_among_confirmed, outcome);
    case Situation::read_through_overlap:
      return successful_read(texts::fresh_by_rule, outcome);
  }
  return {};
}

// The picture's panel shows what follows from N, W and R, so the status line needn't. A listener hears it.
std::string response_to_quorum(const Outcome& outcome, std::string_view status) {
  const std::string rule = overlap_rule(outcome.quorum);
  if (outcome.journal.last_event == Event::resize) return joined(status, rule);
  if (outcome.down > 0) return joined(rule, availability(outcome));
  if (outcome.awaits_next_write)
    return joined(rule, fill(texts::verdict_from_next_write, {{"needed", outcome.acknowledged_w}}));
  return joined(rule, fill(texts::told_tolerances, {{"writes", outcome.quorum.write_tolerance()},
                                                    {"reads", outcome.quorum.read_tolerance()}}));
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class QuorumNarrator final : public NarratorOf<QuorumCalculator, Situation> {
  Situation situation_of(const QuorumCalculator& model) const override {
    return situation_in(model.outcome());
  }

  Narration narrate(Situation situation, const QuorumCalculator& model) const override {
    const Outcome& outcome = model.outcome();
    const Event event = outcome.journal.last_event;
    Narration narration = words_for(situation, outcome);
    narration.status.control = outcome.last_write ? "simulate-read" : "simulate-write";
    // Playback would otherwise slow a request down again for each new sentence.
    if (outcome.is_busy && situation != Situation::write_held) narration.status.id = "request";
    if (model.moving() || event == Event::none) {
      narration.spoken = "";
    } else if (event == Event::resize || event == Event::quorum_change) {
      narration.spoken = response_to_quorum(outcome, narration.status.news);
    }
    return narration;
  }

  SceneSummary summary_of(const QuorumCalculator& model) const override {
    return summarize(model.outcome());
  }

  std::string experiment_results_of(const QuorumCalculator& model) const override {
    const auto metrics = model.metrics();
    const auto waits = pick(model.waits(), {"slowReads", "slowWrites"});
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
