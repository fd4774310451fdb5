// The settings, and the course of one episode: the election, the two writes, the heal and the resolution.

#include "split_brain_scenario/model/model.hpp"

#include <algorithm>

#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

SplitBrainScenario::SplitBrainScenario(std::uint64_t seed)
    : SplitBrainScenario(distributed::Generator{seed}) {}

SplitBrainScenario::SplitBrainScenario(distributed::Generator rng)
    : ProtocolModelOf({1}, cluster_of({}, rng.split()), {seconds(2), seconds(0.3)}), rng_(rng) {
  declare();
}

// Links apply their values in this order, so the cluster size must come before the sides.
void SplitBrainScenario::declare() {
  declare_partition();
  declare_decision();
  declare_comparison();
  declare_cluster();
  declare_cuts();
  declare_writes();
  declare_story_options();
  declare_link_heals();
  declare_second_choice();
  declare_released_options();
  declare_free_play();
}

void SplitBrainScenario::declare_cluster() {
  controls_.choice("promotion", texts::rule, settings_.promotion, texts::promotions)
      .shown(Shown::main)
      .effect(Effect::resets_scene);
  controls_.choice("nodes", texts::nodes, settings_.size, texts::sizes)
      .in_experiment(texts::ask_rules)
      .shown(Shown::in_settings)
      .effect(Effect::resets_scene)
      .on_change([this] { forget_results(); });
  // Switching sides is a move in the scene rather than a setting, so Reset takes it back.
  for (NodeId node = 1; node < max_nodes; ++node) {
    const auto why_not = [this, node] { return why_not_change_sides(node); };
    controls_
        .toggle(phrase({"beside-", node + 1}),
                fill(texts::beside_node_1, {{"node", node_name(node)}}), settings_.beside[node])
        .shown(Shown::in_scene)
        .when([why_not] { return why_not().empty(); }, why_not)
        .on_change([this] {
          forget_results();
          start_over();
        });
  }
  controls_.toggle("by-hand", texts::by_hand, settings_.by_hand).effect(Effect::resets_scene);
}

void SplitBrainScenario::declare_story_options() {
  controls_.toggle("hold-writes", texts::hold_writes, settings_.holds_writes)
      .shown(Shown::never)
      .on_change([this] { start_over(); });
  controls_.toggle("eager-timer", texts::eager_timer, settings_.has_eager_timer)
      .shown(Shown::never);
}

// Sim::defaults turns this on. Stored links and the story need it off.
void SplitBrainScenario::declare_free_play() {
  controls_.toggle("free-play", texts::free_play, settings_.has_free_play)
      .shown(Shown::never)
      .on_change([this] { start_over_if_begun(); });
  for (const int client : {0, 1}) {
    controls_
        .button(texts::keep_ids[client],
                fill(texts::keep_write, {{"write", texts::writes[client].label}}),
                [this, client] { resolve(protocol_.value(target_of(client))); })
        .shown(Shown::in_scene)
        .when([this] { return in_conflict(); }, texts::no_conflict);
  }
}

void SplitBrainScenario::start_over_if_begun() {
  if (!is_fresh() || is_cutting()) start_over();
}

Text SplitBrainScenario::why_not_change_sides(NodeId node) const {
  if (node >= settings_.nodes()) return texts::no_such_node;
  if (in_conflict()) return texts::decide_first;
  return protocol_.split() ? texts::heal_first : Text{};
}

// In a trial, a new policy faces the cuts that the reader has made.
void SplitBrainScenario::reset_scene() {
  const bool is_new_policy = settings_.promotion != journal_.policy;
  if (is_new_policy && settings_.runs_trials() && journal_.is_custom && !cuts().empty())
    return run_trial(cuts());
  start_over();
}

LogCluster SplitBrainScenario::cluster_of(const Settings& settings, distributed::Generator rng) {
  return {{.nodes = settings.nodes(),
           .promotion = settings.promotion,
           .heartbeat_timeout = timeout,
           .stagger = stagger,
           .answer_timeout = answer_timeout,
           .repeat_after = repeat_after,
           .fencing_delay = fencing_delay,
           .link = simulation::Latency::uniform(shortest_link, longest_link),
           .client_link = simulation::Latency::uniform(shortest_client_link, longest_client_link),
           .initial_value = initial_balance},
          rng};
}

void SplitBrainScenario::begin_episode(distributed::Generator rng) {
  // The new cluster starts with every node running, which ends a fenced node's outage.
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (protocol_.up(node)) continue;
    record_.mark(now(), MarkKind::heal, "powered-on",
                 fill(texts::powered_on, {{"node", node_name(node)}}), lane_of_node(node));
  }
  leave_verdict();
  dare_ = {.has_ended = dare_.has_ended};
  replace(cluster_of(settings_, rng));
  episode_ = {};
  journal_ = {.policy = settings_.promotion, .sides = settings_.sides()};
}

void SplitBrainScenario::partition() {
  act([this] {
    journal_.sides = settings_.sides();
    journal_.is_custom = false;
    journal_.is_trial = false;
    start_timer();
  });
}

void SplitBrainScenario::start_timeout() {
  act([this] {
    // The protocol rewires the links as it starts its timers, so put those back.
    const std::vector<NodePair> real_cuts = cuts();
    start_timer();
    set_cuts(real_cuts);
  });
}

void SplitBrainScenario::start_timer() {
  const std::vector<NodeId> across = journal_.sides.across();
  protocol_.partition({journal_.sides.with_node_1(), across});
  journal_.timed_node = across.front();
  for (const NodeId node : across) journal_.waiting[node] = true;
  episode_.began = protocol_.now();
  episode_.ends = episode_.began + final_timeout + seconds(1);
}

void SplitBrainScenario::send_write(int client) {
  if (settings_.plays_freely()) return play_write(client);
  act([this, client] {
    const NodeId node = target_of(client);
    protocol_.write(node, protocol_.value(node) + change_by(client));
    if (!is_fresh())
      episode_.ends = std::max(episode_.ends, protocol_.now() + 2 * longest_client_link);
  });
}

// The clients write here, so that their messages are recorded as soon as they are sent.
void SplitBrainScenario::record_messages() {
  if (journal_.is_live) note_finished_writes();
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (holds(node, 0)) journal_.had_a[node] = true;
  }
  if (protocol_.split()) {
    journal_.most_leaders = std::max(journal_.most_leaders, protocol_.leaders().size());
    if (journal_.is_live) {
      continue_play();
    } else {
      if (!settings_.writes_by_hand()) send_due_writes();
      decide_election_if_due();
    }
  }
  retry_if_idle();
  ProtocolModelOf::record_messages();
}

void SplitBrainScenario::send_due_writes() {
  const Time now = protocol_.now();
  const std::size_t written = protocol_.writes().size();
  if (written == 0 && now >= episode_.writes_at) protocol_.write(target_of(0), balance_a);
  if (written == 1 && now >= second_write_at()) protocol_.write(target_of(1), balance_b);
}

void SplitBrainScenario::decide_election_if_due() {
  const Time deadline = episode_.began + final_timeout;
  if (is_decided() || (!protocol_.elected() && protocol_.now() < deadline)) return;
  episode_.writes_at = std::min(protocol_.elected_at(), deadline) + pause_before_writes;
  episode_.ends = settings_.writes_by_hand()
                      ? episode_.writes_at
                      : second_write_at() + 2 * longest_client_link + 2 * longest_link + margin;
  if (journal_.is_custom) episode_.ends = std::max(episode_.ends, last_takeover_at());
}

void SplitBrainScenario::heal() {
  act([this] {
    // The protocol catches up only after a partition that it knows about.
    if (is_cutting()) protocol_.partition({nodes_up_to(settings_.nodes())});
    journal_.had_leader_at_heal = !protocol_.leaders().empty();
    protocol_.heal();
    episode_.ends = protocol_.now() + 3 * longest_link + margin;
  });
}

void SplitBrainScenario::resolve(std::optional<std::int64_t> balance) {
  last_conflict_ = std::make_shared<Conflict>(Conflict{protocol_, episode_, journal_});
  act([this, &balance] {
    if (!(balance ? protocol_.keep(*balance) : protocol_.keep_last_write())) return;
    journal_.resolution = balance ? Resolution::manual : Resolution::last_write_wins;
    if (balance) episode_.manual_decisions.push_back(protocol_.now());
    episode_.ends = protocol_.now() + 2 * longest_link + margin;
  });
}

void SplitBrainScenario::reopen_conflict() {
  // The record already has the messages that were in flight then, so they arrive off screen.
  LogCluster cluster = last_conflict_->cluster;
  while (!cluster.quiet()) cluster.advance_to(cluster.next_event());
  (void)cluster.take_trace();
  replace(std::move(cluster));
  episode_ = last_conflict_->episode;
  journal_ = last_conflict_->journal;
}

// An episode that runs by itself can't be healed between the timeout and the end of both writes.
bool SplitBrainScenario::can_heal() const {
  if (journal_.is_live) return protocol_.split();
  return is_cutting() ||
         (protocol_.split() && (answered() || protocol_.now() < episode_.began + timeout));
}

bool SplitBrainScenario::is_idle() const {
  const Time now = protocol_.now();
  if (now < episode_.ends || is_electing()) return false;
  if (!journal_.is_custom || !protocol_.split()) return protocol_.quiet() && protocol_.caught_up();
  // Leaders that share a replica would resend their logs to it forever.
  return protocol_.quiet() || (now >= episode_.ends + longest_rivalry && answered());
}

Time SplitBrainScenario::next_event_time() const {
  if (is_idle()) return simulation::never;
  const Time now = protocol_.now();
  Time next = protocol_.next_event();
  if (is_electing()) next = std::min(next, round_ends_at());
  if (journal_.is_custom && now < episode_.ends + longest_rivalry)
    next = std::min(next, episode_.ends + longest_rivalry);
  for (const Time due : {episode_.ends, episode_.began + final_timeout, episode_.writes_at,
                         second_write_at(), answered_at()}) {
    if (due > now) next = std::min(next, due);
  }
  return next;
}

// A replica that can't hear the new leader either still has its own timeout to come.
Time SplitBrainScenario::last_takeover_at() const {
  return episode_.began + seconds(timeout_of(journal_.sides.across().back())) + fencing_delay +
         margin;
}

Time SplitBrainScenario::second_write_at() const {
  return episode_.writes_at + pause_between_writes;
}

Time SplitBrainScenario::answered_at() const {
  if (journal_.is_live) return 0;
  if (settings_.writes_by_hand()) return episode_.writes_at;
  const bool counts = settings_.promotion == Promotion::majority;
  return second_write_at() + longest_client_link + (counts ? 2 * longest_link : 0);
}

double SplitBrainScenario::timer() const {
  if (!is_decided() && !protocol_.split()) return 0;
  if (journal_.is_live && journal_.waiting.none()) return 0;
  return to_seconds(
      std::min(std::min(protocol_.now(), protocol_.elected_at()) - episode_.began, final_timeout));
}

double SplitBrainScenario::timeout_of(NodeId node) const {
  const auto before =
      std::count(journal_.sides.beside.begin(), journal_.sides.beside.begin() + node, false);
  return to_seconds(timeout + stagger * before);
}

bool SplitBrainScenario::answered() const {
  const auto& writes = protocol_.writes();
  return protocol_.now() >= answered_at() &&
         std::none_of(writes.begin(), writes.end(),
                      [this](const LogCluster::Write& write) { return is_pending(write); });
}

}  // namespace microsims::split_brain
