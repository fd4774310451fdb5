// The status line of the Simulation view.

#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

StatusLine GossipProtocolSpread::status_line() const {
  if (invites_trace()) {
    return {.news = status(),
            .words = texts::invite_trace,
            .control = "start",
            .idea = next_idea(),
            .invitation = Command{"trace", node_to_invite() + 1.}};
  }
  return {.news = status(),
          .control = !running()  ? "start"
                     : ticking() ? ""
                                 : "next-round",
          .idea = next_idea()};
}

bool GossipProtocolSpread::invites_trace() const {
  return has_toured() && !has_moved_since_tour_ && !small() && is_over() && !traced() &&
         !has_untried_settings();
}

// The tour compares two fanouts, and ends on scale, which is why gossip matters.
Idea GossipProtocolSpread::next_idea() const {
  // Reset keeps the cluster's size, whose slider is out of sight.
  if (!started_ && !small() && has_run_specified_) return {texts::idea_back, "nodes=12"};
  if (!is_over() || has_untried_settings()) return {};
  if (has_toured() || is_flood_) return {stage_texts::story_start, "story"};
  if (largest_converged_ >= tour_middle_nodes)
    return {texts::idea_scale, phrase({"nodes=", tour_last_nodes, ",start"})};
  if (fanout_to_compare_with(run_fanout_))
    return {texts::idea_hundred, phrase({"nodes=", tour_middle_nodes, ",start"})};
  const int fanout = options_.fanout > 2 ? 1 : 4;
  return {fill(texts::idea_fanout, {{"fanout", fanout}}), phrase({"fanout=", fanout, ",start"})};
}

std::string GossipProtocolSpread::status() const {
  if (!started_) return before_start();
  // A crowd's dots have no numbers to look for.
  if (traced()) return trace_in_words(small() ? 4 : 1);
  const bool can_start_anew = !running() || (is_paused_ && auto_ && start_restarts_);
  if (has_untried_settings() && can_start_anew) return next_run_prompt();
  if (is_over()) {
    const bool has_room = small() && comparison() == Comparison::none && loss_percent_ == 0 &&
                          options_.exchange == Exchange::push && !is_flood_;
    return has_room ? joined(outcome(), texts::tree_note) : outcome();
  }
  if (is_waiting()) return fill(texts::messages_wait, {{"count", drops_left()}});
  // An automatic run keeps one sentence, because its rounds are too short to read another.
  if (is_flood_ || ticking() || !running()) return rule();

  const std::string first = node_name(static_cast<int>(first_));
  if (shown_informed() == 0)
    return fill(texts::no_answer, {{"node", first}, {"down", down_number()}});
  if (converged_in() && is_round_crowded() && options_.exchange == Exchange::push) {
    return fill(texts::crowded_last_round, {{"count", arrivals_.size()},
                                            {"messages", spread_.contacts().size()},
                                            {"live", spread_.live()}});
  }
  if (converged_in()) return fill(texts::newest_tell, {{"live", spread_.live()}});
  if (spread_.round() == 0) return fill(texts::found_out, {{"node", first}}) + " " + rule();
  if (!is_between_rounds() || options_.exchange != Exchange::push) return rule();
  return round_summary();
}

std::string GossipProtocolSpread::rule() const {
  if (is_flood_) return texts::tell_once;
  constexpr Text rules[] = {texts::tell, texts::ask, texts::swap};  // indexed by Exchange
  return fill(rules[static_cast<int>(options_.exchange)], {{"count", options_.fanout}});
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
std::string GossipProtocolSpread::next_run_prompt() const {
  const auto other = fanout_to_compare_with(options_.fanout);
  if (!other) return texts::applies_next;
  return fill(texts::try_fanout,
              {{"before", *other}, {"earlier", rounds_with(*other)}, {"now", options_.fanout}});
}

std::string GossipProtocolSpread::fanouts_in_words(std::uint32_t other_fanout) const {
  const auto [lower, higher] = std::minmax(run_fanout_, other_fanout);
  if (rounds_with(higher) < rounds_with(lower)) {
    return fill(texts::faster_but_busier, {{"higher", higher},
                                           {"lower", lower},
                                           {"saved", rounds_with(lower) - rounds_with(higher)},
                                           {"more", peak_messages(spread_.live(), higher)},
                                           {"fewer", peak_messages(spread_.live(), lower)}});
  }
  return fill(texts::compared_by_chance, {{"now", run_fanout_},
                                          {"rounds", rounds_with(run_fanout_)},
                                          {"before", other_fanout},
                                          {"earlier", rounds_with(other_fanout)}});
}

std::string GossipProtocolSpread::before_start() const {
  if (!broadcast_ && fanout_to_compare_with(options_.fanout)) return next_run_prompt();
  if (!broadcast_) return fill(texts::nobody_knows, {{"down", down_number()}});
  const std::uint32_t live = spread_.live();
  return fill(texts::broadcast_result,
              {{"sent", live - 1}, {"reached", broadcast_->informed}, {"live", live}});
}

std::string GossipProtocolSpread::sizes_in_words() const {
  const Curve smallest = curves_of_smaller_clusters().front();
  const std::size_t earlier = smallest.informed.size() - 1;
  const std::uint32_t rounds = rounds_with(run_fanout_);
  // Between similar sizes, luck matters more than the logarithm.
  const bool shows_log = spread_.live() > 10 * smallest.live && rounds > earlier;
  return fill(shows_log ? texts::sizes_show_log : texts::sizes_compared,
              {{"few", smallest.live + 1},
               {"earlier", earlier},
               {"many", options_.nodes},
               {"rounds", rounds}});
}

// A run can go on for one round after convergence, so that the last nodes to hear turn green too.
// As in the experiments, that round's messages don't count.
std::string GossipProtocolSpread::cost_in_words() const {
  const std::uint32_t live = spread_.live();
  const std::size_t late = is_past_convergence() ? spread_.contacts().size() : 0;
  const bool is_lossy = run_fanout_ && loss_percent_ > 0;
  return fill(is_lossy ? texts::despite_loss : texts::converged,
              {{"loss", loss_percent_},
               {"live", live},
               {"rounds", rounds_until(live, spread_.history())},
               {"messages", spread_.exchanges() - late}});
}

std::string GossipProtocolSpread::outcome() const {
  if (!spread_.complete())
    return fill(texts::rumor_died, {{"count", spread_.live() - spread_.informed()}});
  if (const auto other = fanout_to_compare_with(run_fanout_); other && run_fanout_)
    return fanouts_in_words(*other);
  if (comparison() == Comparison::sizes) return sizes_in_words();
  // With loss, the line has no room for the note, but the summary has it.
  return loss_percent_ > 0 ? cost_in_words() : with_note_on_replies(cost_in_words());
}

// An exchange counts as one message, but the scene also shows the reply to each pull.
std::string GossipProtocolSpread::with_note_on_replies(std::string message_count) const {
  if (options_.exchange != Exchange::push) append(message_count, {" ", texts::replies_uncounted});
  return message_count;
}

}  // namespace microsims
