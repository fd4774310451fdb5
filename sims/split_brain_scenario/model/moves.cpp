// The reader's moves: their buttons, when each is allowed, and what cutting or healing one link does.

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

void SplitBrainScenario::declare_partition() {
  const auto begin = [this] {
    const bool has_played = journal_.is_live && !protocol_.writes().empty();
    if (!is_fresh()) start_over();
    journal_.has_restarted = has_played;
    has_just_compared_ = false;
    partition();
  };
  controls_.button("partition", texts::partition, MarkKind::cut, begin)
      .shown(Shown::main)
      .when([this] { return settings_.sides().splits() && can_begin(); },
            [this] { return settings_.sides().splits() ? why_not_begin() : texts::all_together; });
  controls_
      .button("heal", texts::heal, MarkKind::heal,
              [this] { journal_.is_live ? play_cuts({}) : heal(); })
      .shown(Shown::main)
      .when([this] { return can_heal(); }, [this] { return why_not_heal(); });
}

void SplitBrainScenario::declare_decision() {
  controls_.group(texts::which_wins);
  const auto undecided = [this] { return in_conflict(); };
  const auto prompt = [this] { return in_conflict() ? texts::which_wins : Text{}; };
  const auto keep_last = [this] { resolve(); };
  const auto keep_balance = [this] { resolve(settings_.manual_balance); };
  controls_.button("resolve-lww", texts::last_write_wins, keep_last)
      .shown(Shown::main)
      .when(undecided, texts::no_conflict)
      .prompt = prompt;
  Control& manual = controls_.button("resolve-manual", texts::manual_resolution, keep_balance);
  manual.shown(Shown::main).when(undecided, texts::no_conflict).prompt = prompt;
  // Stored links rely on the default balance, so the button asks instead of refusing it.
  manual.warning = [this] {
    return in_conflict() && settings_.manual_balance == default_manual_balance
               ? texts::balance_not_chosen
               : Text{};
  };
  // Also enabled before the partition, so that a URL parameter can set it.
  Control& balance = controls_.slider("manual-balance", texts::manual_balance,
                                      settings_.manual_balance, {balance_a, balance_b, 1});
  balance.shown(Shown::main)
      .when([this] { return (is_fresh() && settings_.sides().splits()) || in_conflict(); },
            texts::no_conflict);
  balance.range = [this] { return balance_range(); };
  balance.value_text = [this] { return money(settings_.manual_balance); };
  balance.prompt = prompt;
  controls_.group("");
}

// Free play can lead to a right balance that lies outside the two specified ones.
Range SplitBrainScenario::balance_range() const {
  const std::int64_t right = journal_.is_live ? correct_balance() : initial_balance;
  const auto [least, most] = std::minmax({balance_a, balance_b, right, settings_.manual_balance});
  return {static_cast<double>(least), static_cast<double>(most), 1};
}

void SplitBrainScenario::declare_cuts() {
  for (const NodePair& link : links_among(max_nodes)) {
    const NodeId a = link.first;
    const NodeId b = link.second;
    const auto why_not = [this, b] {
      if (b >= settings_.nodes()) return texts::no_such_node;
      if (settings_.plays_freely()) return in_conflict() ? texts::decide_first : texts::link_is_cut;
      return can_begin() ? texts::link_is_cut : why_not_begin();
    };
    controls_
        .button(cut_id(a, b), fill(texts::cut_link, {{"a", a + 1}, {"b", b + 1}}), MarkKind::cut,
                [this, a, b] { cut_link(a, b); })
        .shown(Shown::in_scene)
        .when([this, a, b] { return can_cut_link(a, b); }, why_not);
  }
  controls_.button("start-timeout", texts::start_timeout, [this] { start_timeout(); })
      .shown(Shown::in_scene)
      .when([this] { return can_start_timeout(); },
            [this] { return protocol_.split() ? texts::is_cut : texts::all_hear_leader; });
}

void SplitBrainScenario::declare_writes() {
  for (const int client : {0, 1}) {
    controls_
        .button(texts::send_ids[client],
                fill(texts::send_write, {{"write", texts::writes[client].label}}), MarkKind::write,
                [this, client] { send_write(client); })
        .shown(Shown::in_scene)
        .when([this, client] { return can_send(client); },
              [this, client] { return why_not_send(client); });
  }
}

void SplitBrainScenario::declare_link_heals() {
  for (const NodePair& link : links_among(max_nodes)) {
    const NodeId a = link.first;
    const NodeId b = link.second;
    controls_
        .button(heal_id(a, b), fill(texts::heal_link, {{"a", a + 1}, {"b", b + 1}}), MarkKind::heal,
                [this, a, b] { heal_link(a, b); })
        .shown(Shown::in_scene)
        .when([this, a, b] { return can_heal_link(a, b); },
              [this, a, b] { return is_cut(a, b) ? why_not_heal() : texts::link_is_whole; });
  }
}

void SplitBrainScenario::declare_second_choice() {
  controls_.button("choose-again", texts::choose_again, [this] { reopen_conflict(); })
      .shown(Shown::in_scene)
      .when([this] { return journal_.resolution != Resolution::none; }, texts::nothing_chosen);
}

bool SplitBrainScenario::can_begin() const {
  if (is_fresh()) return true;
  // With held writes, a heal before the election leaves nothing to catch up on.
  const bool is_catching_up = moving() && (is_decided() || !settings_.holds_writes);
  return !protocol_.split() && !is_catching_up && !in_conflict();
}

Text SplitBrainScenario::why_not_begin() const {
  if (protocol_.split()) return texts::is_cut;
  return in_conflict() ? texts::decide_first : texts::still_syncing;
}

Text SplitBrainScenario::why_not_heal() const {
  if (!protocol_.split()) return texts::is_whole;
  return settings_.writes_by_hand() && protocol_.writes().empty() ? texts::wait_for_election
                                                                  : texts::wait_for_answers;
}

bool SplitBrainScenario::can_send(int client) const {
  if (settings_.plays_freely()) return why_not_write(client).empty();
  if (latest_write_of(client, writes()) || is_healing()) return false;
  if (settings_.by_hand) return protocol_.split() || (client == 0 && is_fresh());
  return settings_.holds_writes && protocol_.split() && is_decided();
}

Text SplitBrainScenario::why_not_send(int client) const {
  if (settings_.plays_freely()) return why_not_write(client);
  if (!settings_.writes_by_hand()) return texts::clients_write_alone;
  if (latest_write_of(client, writes())) return texts::already_sent;
  if (is_healing()) return texts::finish_healing;
  if (protocol_.split()) return texts::wait_for_election;
  return settings_.by_hand && can_start_timeout() ? texts::timer_first : texts::partition_first;
}

bool SplitBrainScenario::can_cut_link(NodeId a, NodeId b) const {
  if (b >= settings_.nodes() || is_cut(a, b)) return false;
  if (settings_.plays_freely()) return !in_conflict();
  if (settings_.runs_trials()) return !in_conflict() && !is_syncing();
  if (is_healing()) return episode_.healed[link_index(a, b)];
  return can_begin() || (settings_.times_first_cut() && protocol_.split() && !is_disconnected());
}

bool SplitBrainScenario::can_heal_link(NodeId a, NodeId b) const {
  if (settings_.plays_freely()) return is_cut(a, b);
  return is_cut(a, b) && (can_heal() || (journal_.is_trial && cuts().size() > 1));
}

void SplitBrainScenario::run_trial(const std::vector<NodePair>& cuts) {
  start_over();
  journal_.is_trial = true;
  cut_before_timeout(cuts);
}

void SplitBrainScenario::cut_link(NodeId a, NodeId b) {
  if (is_healing() && episode_.healed[link_index(a, b)]) {
    episode_.healed[link_index(a, b)] = false;
    return act([this, a, b] { protocol_.network().cut(a, b); });
  }
  auto more = cuts();
  more.emplace_back(a, b);
  if (settings_.plays_freely()) return play_cuts(more);
  if (settings_.runs_trials()) return run_trial(more);
  if (protocol_.split()) return cut_after_timer_start(a, b);
  if (!is_fresh()) start_over();
  cut_before_timeout({{a, b}});
}

void SplitBrainScenario::cut_after_timer_start(NodeId a, NodeId b) {
  if (timer() > 0) {
    return act([this, a, b] {
      protocol_.network().cut(a, b);
      update_sides();
    });
  }
  // One stroke has cut both links, so its direction must not decide which replica takes over.
  const NodeId first = journal_.timed_node;
  start_over();
  cut_before_timeout({{0, first}, {a, b}});
}

void SplitBrainScenario::update_sides() {
  for (NodeId node = 1; node < settings_.nodes(); ++node)
    journal_.sides.beside[node] = protocol_.connected(0, node);
}

void SplitBrainScenario::cut_before_timeout(const std::vector<NodePair>& cuts) {
  has_just_compared_ = false;
  journal_.is_custom = true;
  act([this, &cuts] {
    for (const auto& [a, b] : cuts) protocol_.network().cut(a, b);
    update_sides();
  });
  const bool is_eager = journal_.is_trial || settings_.times_first_cut();
  const bool is_timer_due = is_eager ? journal_.sides.splits() : is_disconnected();
  if (is_timer_due && !settings_.by_hand) start_timeout();
}

void SplitBrainScenario::heal_link(NodeId a, NodeId b) {
  auto rest = cuts();
  std::erase(rest, std::pair{a, b});
  if (settings_.plays_freely()) return play_cuts(rest);
  const bool has_writes = !protocol_.writes().empty();
  if (rest.empty()) return protocol_.split() || has_writes ? heal() : start_over();
  if (journal_.is_trial || (settings_.runs_trials() && !is_decided())) return run_trial(rest);
  if (is_decided()) {
    journal_.is_custom = true;
    episode_.healed[link_index(a, b)] = true;
    return act([this, a, b] { protocol_.network().restore(a, b); });
  }
  if (settings_.times_first_cut() && (a != 0 || b != journal_.timed_node)) {
    // That replica still can't hear Node 1, so its timer runs on.
    journal_.is_custom = true;
    return act([this, a, b] {
      protocol_.network().restore(a, b);
      update_sides();
    });
  }
  // No timeout has expired, so go back to before the timer, with one cut fewer.
  has_writes ? heal() : start_over();
  episode_.ends = 0;
  cut_before_timeout(rest);
}

bool SplitBrainScenario::is_disconnected() const {
  std::vector<NodeId> joined{0};
  for (std::size_t i = 0; i < joined.size(); ++i) {
    for (NodeId node = 0; node < protocol_.size(); ++node) {
      const bool is_new = std::count(joined.begin(), joined.end(), node) == 0;
      if (is_new && protocol_.connected(joined[i], node)) joined.push_back(node);
    }
  }
  return joined.size() < protocol_.size();
}

}  // namespace microsims::split_brain
