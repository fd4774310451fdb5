// Names each situation, and then words it for the status line.

#include "consistency_levels/narrator/narrator.hpp"

#include "consistency_levels/model/diagnosis.hpp"
#include "consistency_levels/narrator/summary.hpp"
#include "consistency_levels/text_lists.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::levels_sim {
namespace {

namespace t = consistency_levels_texts;
using distributed::replication::Service;
using Anomaly = ConsistencyLevels::Anomaly;
using LastEvent = ConsistencyLevels::LastEvent;

enum class Situation {
  // A stale read has just returned.
  no_single_order,
  missed_own_write,
  went_back,
  reply_before_post,
  reply_without_cause,
  stale_read,

  // A call has no response yet.
  waiting_for_node,
  waiting_for_update,
  waiting_for_majority,
  asking_majority,
  writing_back,

  unreachable,
  opening,
  nothing_written,
  too_late_to_miss,
  converged,
  reply_hidden,
  just_partitioned,
  replied_blind,
  replied_first,
  answered_in_partition,
  fresh_by_luck,
  replicating,
};

bool has_writes(const ConsistencyLevels& model) {
  return model.is_written(0) || model.is_written(1);
}

// Null unless the last event was the response to a read.
const StoreCall* returned_read(const ConsistencyLevels& model) {
  const LastEvent& event = model.last_event();
  return event.kind == LastEvent::response ? judged_read(model, event.to) : nullptr;
}

bool hides_reply(const ConsistencyLevels& model, NodeId node) {
  return model.service() == Service::causal && model.is_holding_reply(node);
}

std::optional<NodeId> node_hiding_reply(const ConsistencyLevels& model) {
  for (NodeId node = 0; node < ConsistencyLevels::nodes; ++node) {
    if (hides_reply(model, node)) return node;
  }
  return std::nullopt;
}

bool is_cut_off(const ConsistencyLevels& model, const StoreCall& call) {
  return model.cut() && call.node == 2;
}

// Whether a read at the Eventual level was fresh, and the learner has yet to see one that isn't.
bool is_looking_for_stale_read(const ConsistencyLevels& model) {
  return model.service() == Service::eventual && model.is_holding() && returned_read(model) &&
         model.live().is(rung("linearizable"));
}

std::optional<NodeId> node_without_post(const ConsistencyLevels& model) {
  for (NodeId node = 0; node < ConsistencyLevels::nodes; ++node) {
    if (model.is_written(0) && model.store().latest(node, 0) == 0) return node;
  }
  return std::nullopt;
}

Situation situation_after_miss(const ConsistencyLevels& model, const StoreCall& read) {
  if (ConsistencyLevels::client_of(read) < 2 && has_two_orders(model))
    return Situation::no_single_order;
  const Anomaly anomaly = model.anomaly_of(read);
  if (anomaly == Anomaly::own_write) return Situation::missed_own_write;
  if (anomaly == Anomaly::went_back) return Situation::went_back;
  if (anomaly == Anomaly::reply_first) return Situation::reply_before_post;
  const StoreCall* reply = model.feed(ConsistencyLevels::client_of(read)).known[1];
  const bool sees_only_reply = read.key == 0 && read.write == 0 && reply && reply->write != 0;
  const bool is_excused = has_blind_reply(model) && model.live().is(rung("causal"));
  return sees_only_reply && is_excused ? Situation::reply_without_cause : Situation::stale_read;
}

Situation situation_while_waiting(const ConsistencyLevels& model, const StoreCall& call) {
  if (!model.moving() && (is_cut_off(model, call) || !model.waits_for_delivery()))
    return Situation::unreachable;
  if (model.service() != Service::strong)
    return model.moving() ? Situation::waiting_for_node : Situation::waiting_for_update;
  if (model.is_served(call)) return Situation::waiting_for_node;
  if (call.kind == Operation::write) return Situation::waiting_for_majority;
  return call.write == 0 ? Situation::asking_majority : Situation::writing_back;
}

Situation situation_at_rest(const ConsistencyLevels& model) {
  if (model.store().calls().empty()) return Situation::opening;
  if (!has_writes(model)) return Situation::nothing_written;
  if (model.store().converged())
    return is_looking_for_stale_read(model) ? Situation::too_late_to_miss : Situation::converged;
  if (node_hiding_reply(model)) return Situation::reply_hidden;
  if (model.cut() && !model.moving() && !model.waits_for_delivery()) return Situation::unreachable;
  const LastEvent::Kind event = model.last_event().kind;
  if (event == LastEvent::partition) return Situation::just_partitioned;
  if (event != LastEvent::response) return Situation::replicating;
  const StoreCall& last = model.store().calls().back();
  if (last.kind == Operation::write && last.key == 1 && has_blind_reply(model))
    return model.is_written(0) ? Situation::replied_blind : Situation::replied_first;
  if (model.cut()) return Situation::answered_in_partition;
  return is_looking_for_stale_read(model) && node_without_post(model) ? Situation::fresh_by_luck
                                                                      : Situation::replicating;
}

std::string about_call(Text words, const StoreCall& call) {
  return fill(words,
              {{"name", t::people[ConsistencyLevels::client_of(call)]}, {"node", call.node + 1}});
}

std::string about_last_event(const ConsistencyLevels& model) {
  const LastEvent& event = model.last_event();
  if (event.kind == LastEvent::partition) return t::is_cut;
  if (event.kind == LastEvent::heal) return t::healed;
  if (event.kind == LastEvent::delivery)
    return fill(t::delivered, {{"from", event.from + 1}, {"to", event.to + 1}});
  if (event.kind == LastEvent::none || !has_writes(model)) return {};
  Text words = t::write_acknowledged;
  if (const StoreCall* read = returned_read(model))
    words = model.missed_by(*read) ? t::read_was_stale : t::read_was_fresh;
  return about_call(words, *model.feed(event.to).last);
}

StatusLine explain_miss(Text words, const ConsistencyLevels& model) {
  const StoreCall& read = *returned_read(model);
  const std::string miss =
      fill(words, {{"name", t::people[ConsistencyLevels::client_of(read)]},
                   {"author", t::people[ConsistencyLevels::client_of(*model.missed_by(read))]},
                   {"node", read.node + 1}});
  return {.news = joined(miss, is_cut_off(model, read) ? t::is_cut : Text{}), .control = "level"};
}

StatusLine with_next_control(std::string news, const ConsistencyLevels& model) {
  StatusLine status{.news = std::move(news)};
  // The clock soon stops for the learner anyway, so don't make them wait for their envelopes.
  if (model.is_holding()) status.id = "holding";
  if (model.waiting_call()) return status;
  const auto& calls = model.store().calls();
  status.control = !calls.empty() && calls.back().kind == Operation::write ? "read" : "write";
  return status;
}

StatusLine status_for(Situation situation, const ConsistencyLevels& model) {
  const auto after_event = [&model](std::string_view news, Text cue = {}) {
    return with_next_control(joined(about_last_event(model), joined(news, cue)), model);
  };
  const auto waiting = [&model](Text words) { return about_call(words, *model.waiting_call()); };
  const Text cue = model.waits_for_delivery() ? t::deliver_cue : Text{};
  const Text cue_if_stopped = model.moving() ? Text{} : t::deliver_cue;
  // In the order of Service.
  constexpr Text promises[] = {t::strong_promises, t::session_promises, t::causal_promises,
                               t::eventual_promises};
  switch (situation) {
    case Situation::no_single_order:
      return explain_miss(t::missed_each_other, model);
    case Situation::missed_own_write:
      return explain_miss(t::missed, model);
    case Situation::went_back:
      return explain_miss(t::missed_seen, model);
    case Situation::reply_before_post:
      return explain_miss(t::missed_cause, model);
    case Situation::reply_without_cause:
      return explain_miss(t::missed_no_cause, model);
    case Situation::stale_read:
      return explain_miss(t::missed_other, model);

    case Situation::waiting_for_node:
      return after_event(waiting(t::waits));
    case Situation::waiting_for_update:
      return after_event(waiting(awaits_reply(model, *model.waiting_call()) ? t::waits_for_reply
                                                                            : t::waits_for_update));
    case Situation::waiting_for_majority:
      return after_event(waiting(t::waits_for_majority), cue_if_stopped);
    case Situation::asking_majority:
      return after_event(waiting(t::asks_majority), cue_if_stopped);
    case Situation::writing_back:
      return after_event(waiting(t::writes_back), cue_if_stopped);

    case Situation::unreachable:
      if (model.last_event().kind == LastEvent::partition)
        return with_next_control(t::unreachable, model);
      return after_event(t::unreachable);
    case Situation::opening:
      return after_event(promises[static_cast<std::size_t>(model.service())]);
    case Situation::nothing_written:
      return after_event(t::nothing_written);
    case Situation::too_late_to_miss:
      return after_event(t::too_late_to_miss);
    case Situation::converged:
      return after_event(t::all_have_it);
    case Situation::reply_hidden:
      return after_event(fill(t::hides_reply, {{"node", *node_hiding_reply(model) + 1}}));
    case Situation::just_partitioned:
      return after_event(t::heal_cue);
    case Situation::replied_blind:
      return after_event(t::replied_blind, cue);
    case Situation::replied_first:
      return after_event(t::replied_first, cue);
    case Situation::answered_in_partition:
      return after_event(t::is_cut, cue);
    case Situation::fresh_by_luck:
      return after_event(fill(t::try_stale_node, {{"node", *node_without_post(model) + 1}}));
    case Situation::replicating:
      break;
  }
  return after_event(t::some_lack_it, cue);
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class FeedNarrator final : public NarratorOf<ConsistencyLevels, Situation> {
  Situation situation_of(const ConsistencyLevels& model) const override {
    const StoreCall* read = returned_read(model);
    // The Causal level hides a reply on purpose, which is a situation of its own.
    if (read && !hides_reply(model, read->node) && model.missed_by(*read) &&
        !model.live().is(rung("linearizable")))
      return situation_after_miss(model, *read);
    const StoreCall* waiting = model.waiting_call();
    return waiting ? situation_while_waiting(model, *waiting) : situation_at_rest(model);
  }
  Narration narrate(Situation situation, const ConsistencyLevels& model) const override {
    if (model.is_full()) return {{.news = full_run, .control = "reset"}};
    return {status_for(situation, model)};
  }
  SceneSummary summary_of(const ConsistencyLevels&) const override { return {}; }
  std::string description_of(const ConsistencyLevels& model) const override {
    return describe_scene(model);
  }
  std::string experiment_results_of(const ConsistencyLevels& model) const override {
    return experiment_findings(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr FeedNarrator instance{};
  return instance;
}

}  // namespace microsims::levels_sim
