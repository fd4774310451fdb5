// The status line of the Simulation view.

#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

StatusLine GossipProtocolSpread::status_line() const {
  return {.news = status(),
          .control = !running()  ? "start"
                     : ticking() ? ""
                                 : "next-round",
          .idea = next_idea()};
}

// The tour compares two fanouts, and ends on scale, which is why gossip matters.
Idea GossipProtocolSpread::next_idea() const {
  // Reset keeps the cluster's size, whose slider is out of sight.
  if (!started_ && !small() && has_run_specified_) return {texts::idea_back, "nodes=12"};
  if (!is_over() || has_untried_settings()) return {};
  if (has_run_large_ || is_flood_) return {stage_texts::story_start, "story"};
  if (fanout_to_compare_with(run_fanout_)) return {texts::idea_scale, "nodes=1000,start"};
  const int fanout = options_.fanout > 2 ? 1 : 4;
  return {fill(texts::idea_fanout, {{"fanout", fanout}}), phrase({"fanout=", fanout, ",start"})};
}

std::string GossipProtocolSpread::status() const {
  if (!started_) return before_start();
  const bool can_start_anew = !running() || (is_paused_ && auto_ && start_restarts_);
  if (has_untried_settings() && can_start_anew) return invitation();
  if (is_over()) return outcome();
  if (is_waiting()) return fill(texts::messages_wait, {{"count", drops_left()}});
  if (is_flood_) return texts::tell_once;

  constexpr Text rules[] = {texts::tell, texts::ask, texts::swap};  // indexed by Exchange
  std::string rule = fill(rules[static_cast<int>(options_.exchange)], {{"count", options_.fanout}});
  // An automatic run keeps one sentence, because its rounds are too short to read another.
  if (ticking() || !running()) return rule;

  const std::string first = node_name(static_cast<int>(first_));
  if (shown_informed() == 0)
    return fill(texts::no_answer, {{"node", first}, {"down", down_number()}});
  if (converged_in() && is_round_crowded() && options_.exchange == Exchange::push) {
    return fill(texts::crowded_last_round, {{"count", arrivals_.size()},
                                            {"messages", spread_.contacts().size()},
                                            {"live", spread_.live()}});
  }
  if (converged_in()) return fill(texts::newest_tell, {{"live", spread_.live()}});
  if (spread_.round() == 0) return fill(texts::found_out, {{"node", first}}) + " " + rule;
  if (!is_between_rounds() || options_.exchange != Exchange::push) return rule;
  return round_summary();
}

std::string GossipProtocolSpread::round_summary() const {
  const std::uint32_t senders = spread_.history()[spread_.round() - 1];
  if (is_round_crowded()) {
    return fill(texts::crowded_round, {{"round", spread_.round()},
                                       {"senders", senders},
                                       {"messages", spread_.contacts().size()},
                                       {"count", spread_.informed() - senders}});
  }
  return fill(
      texts::round_summary,
      {{"round", spread_.round()}, {"senders", senders}, {"count", spread_.informed() - senders}});
}

// Asks about the next run, once there is a result to compare it with.
std::string GossipProtocolSpread::invitation() const {
  const auto other = fanout_to_compare_with(options_.fanout);
  if (!other) return texts::applies_next;
  return fill(texts::try_fanout,
              {{"before", *other}, {"earlier", rounds_with(*other)}, {"now", options_.fanout}});
}

std::string GossipProtocolSpread::comparison(std::uint32_t other_fanout) const {
  const auto [lower, higher] = std::minmax(run_fanout_, other_fanout);
  const bool is_typical = rounds_with(higher) < rounds_with(lower);
  return fill(is_typical ? texts::compared : texts::compared_by_chance,
              {{"now", run_fanout_},
               {"rounds", rounds_with(run_fanout_)},
               {"before", other_fanout},
               {"earlier", rounds_with(other_fanout)}});
}

std::string GossipProtocolSpread::before_start() const {
  if (!broadcast_ && fanout_to_compare_with(options_.fanout)) return invitation();
  if (!broadcast_) return fill(texts::nobody_knows, {{"down", down_number()}});
  const std::uint32_t live = spread_.live();
  return fill(texts::broadcast_result,
              {{"sent", live - 1}, {"reached", broadcast_->informed}, {"live", live}});
}

// A run can go on for one round after convergence, so that the last nodes to hear turn green too.
std::string GossipProtocolSpread::outcome() const {
  const std::uint32_t live = spread_.live();
  if (!spread_.complete()) return fill(texts::rumor_died, {{"count", live - spread_.informed()}});
  const auto [messages, wasted] = calls();
  const auto needed = rounds_until(live, spread_.history());
  if (const auto other = fanout_to_compare_with(run_fanout_); other && run_fanout_)
    return comparison(*other);
  if (!small() && run_fanout_ && specified_rounds_[run_fanout_ - 1] > 0) {
    return fill(texts::scaled, {{"live", live},
                                {"rounds", needed},
                                {"few", specified_nodes - 1},
                                {"earlier", specified_rounds_[run_fanout_ - 1]}});
  }
  if (const bool is_lossy = run_fanout_ && loss_percent_ > 0; is_lossy || !small())
    return fill(is_lossy ? texts::despite_loss : texts::multiplied,
                {{"loss", loss_percent_}, {"live", live}, {"rounds", needed}});
  if (!is_flood_ && !spread_.contacts().empty() && needed < spread_.round())
    return fill(texts::converged, {{"live", live}, {"rounds", needed}});
  return with_note_on_replies(
      fill(texts::all_know,
           {{"live", live}, {"rounds", needed}, {"vain", wasted}, {"messages", messages}}));
}

// An exchange counts as one message, but the scene also shows the reply to each pull.
std::string GossipProtocolSpread::with_note_on_replies(std::string message_count) const {
  if (options_.exchange != Exchange::push) append(message_count, {" ", texts::replies_uncounted});
  return message_count;
}

}  // namespace microsims
