// The status line of the Simulation view.

#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

StatusLine GossipProtocolSpread::status_line() const {
  return {.news = status(),
          .control = !running()  ? "start"
                     : ticking() ? ""
                                 : "next-round",
          .idea = next_idea()};
}

// Scale comes first, because it is why gossip matters. Fanout and message loss follow.
Idea GossipProtocolSpread::next_idea() const {
  if (!is_over()) return {};
  if (!small()) return {texts::idea_back, "nodes=12,start"};
  if (!has_run_large_) return {texts::idea_scale, "nodes=1000,start"};
  if (loss_percent_ > 0) return {texts::idea_reset, "reset"};
  if (compares()) return {texts::idea_loss, "loss=50,start"};
  const int fanout = options_.fanout > 2 ? 1 : 4;
  return {fill(texts::idea_fanout, {{"fanout", fanout}}), phrase({"fanout=", fanout, ",start"})};
}

std::string GossipProtocolSpread::status() const {
  if (!started_) return before_start();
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
  if (converged_in()) return fill(texts::newest_tell, {{"live", spread_.live()}});
  if (spread_.round() == 0) return fill(texts::found_out, {{"node", first}}) + " " + rule;
  if (!is_between_rounds() || options_.exchange != Exchange::push) return rule;
  const std::uint32_t senders = spread_.history()[spread_.round() - 1];
  return fill(
      texts::round_summary,
      {{"round", spread_.round()}, {"senders", senders}, {"count", spread_.informed() - senders}});
}

std::string GossipProtocolSpread::before_start() const {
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
  if (compares()) {
    return fill(texts::compared, {{"now", run_fanout_},
                                  {"rounds", needed},
                                  {"before", earlier_->fanout},
                                  {"earlier", rounds_until(live, earlier_->history)}});
  }
  if (const bool is_lossy = run_fanout_ && loss_percent_ > 0; is_lossy || !small())
    return fill(is_lossy ? texts::despite_loss : texts::multiplied,
                {{"loss", loss_percent_}, {"live", live}, {"rounds", needed}});
  if (!is_flood_ && !spread_.contacts().empty() && needed < spread_.round())
    return fill(texts::went_on, {{"live", live}, {"rounds", needed}, {"last", spread_.round()}});
  return fill(texts::all_know,
              {{"live", live}, {"rounds", needed}, {"vain", wasted}, {"messages", messages}});
}

}  // namespace microsims
