// The figure's moves: choosing the source, and crashing nodes to stop the news.

#include "gossip_protocol_spread/model/model.hpp"
#include "stage/model/words.hpp"

namespace microsims::gossip_sim {

void GossipProtocolSpread::declare_sources() {
  for (std::uint32_t node = 0; node < specified_nodes; ++node) {
    const auto can_start = [this, node] {
      return settings().is_playable() && node != settings().down() &&
             (!outcome_.is_running() || outcome_.converged_in());
    };
    controls_
        .button(start_at_id(node), about_node(texts::start_at, node), MarkKind::write,
                [this, node] { start(node); })
        .shown(Shown::in_scene)
        .when(can_start, texts::cannot_start_at);
  }
}

void GossipProtocolSpread::declare_crashes() {
  for (std::uint32_t node = 0; node < specified_nodes; ++node) {
    controls_
        .button(crash_id(node), about_node(stage_texts::click_to_stop, node), MarkKind::cut,
                [this, node] { crash(node); })
        .shown(Shown::in_scene)
        .when([this, node] { return why_not_crash(node).empty(); },
              [this, node] { return why_not_crash(node); });
  }
}

Text GossipProtocolSpread::why_not_crash(std::uint32_t node) const {
  if (outcome_.spread.status(node) == NodeStatus::down) return texts::already_down;
  if (outcome_.crashes_left() == 0) return texts::no_crashes_left;
  return settings().is_playable() && outcome_.is_spreading() ? Text{} : texts::cannot_crash;
}

void GossipProtocolSpread::crash(std::uint32_t node) {
  const std::uint32_t round = outcome_.spread.round();
  outcome_.crashes.push_back({node, round, outcome_.knows(node)});
  // What it has already told others still arrives.
  for (InFlight& one : outcome_.in_flight) {
    const Message& message = one.message;
    const int waits_for_news = message.kind == question_message ? message.from : message.to;
    if (message.to != static_cast<int>(node) && waits_for_news != static_cast<int>(node)) continue;
    one.lost = true;
    if (one.contact && one.round == round && message.kind != answer_message)
      undo_contact(*one.contact);
  }
  outcome_.spread.crash(node);
  list_arrivals();
  outcome_.picks.clear();
  outcome_.run_fanout = 0;
  outcome_.tried_fanout = settings().fanout;

  // Crashing the last uninformed node is a milestone too, which record_progress() has yet to log.
  const bool has_converged = outcome_.converged_in().has_value();
  recorded_ = outcome_.shown_informed() - has_converged;
  record_progress(now());
}

}  // namespace microsims::gossip_sim
