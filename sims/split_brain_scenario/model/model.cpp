// The settings, and the course of one episode: the election, the two writes, the heal and the resolution.

#include "split_brain_scenario/model/model.hpp"

#include <algorithm>

namespace microsims::split_brain {

namespace {

using simulation::seconds, simulation::to_seconds;

// Each replica waits `stagger` longer than the previous one, which leaves that one enough time to
// request votes, collect them and announce the result.
constexpr Time shortest_link = seconds(0.8), longest_link = seconds(0.95);
constexpr Time shortest_client_link = seconds(0.9), longest_client_link = seconds(1.1);
constexpr Time timeout = seconds(heartbeat_timeout), stagger = seconds(3);
constexpr Time answer_timeout = seconds(2), fencing_delay = seconds(2), repeat_after = seconds(2);
static_assert(3 * longest_link < stagger && 2 * longest_link < answer_timeout);
static_assert(2 * longest_link < repeat_after);

// An election that has no winner by this time has failed.
constexpr Time final_timeout = timeout + seconds(4);
constexpr Time pause_before_writes = seconds(1.5), pause_between_writes = seconds(0.6);
// Keeps the model active until just after its last message arrives.
constexpr Time margin = seconds(0.1);
// How long the model keeps showing leaders that compete for a replica.
constexpr Time longest_rivalry = seconds(4);

}  // namespace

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

Text SplitBrainScenario::why_not_change_sides(NodeId node) const {
  if (node >= settings_.nodes()) return texts::no_such_node;
  if (in_conflict()) return texts::decide_first;
  return protocol_.split() ? texts::heal_first : Text{};
}

// A new policy faces the cuts that the reader has made.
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
    const simulation::Network before = protocol_.network();
    start_timer();
    for (const auto& [a, b] : links_among(settings_.nodes()))
      before.connected(a, b) ? protocol_.network().restore(a, b) : protocol_.network().cut(a, b);
  });
}

void SplitBrainScenario::start_timer() {
  const std::vector<NodeId> across = journal_.sides.across();
  protocol_.partition({journal_.sides.with_node_1(), across});
  journal_.timed_node = across.front();
  episode_.began = protocol_.now();
  episode_.ends = episode_.began + final_timeout + seconds(1);
}

void SplitBrainScenario::send_write(int client) {
  act([this, client] {
    const NodeId node = target_of(client);
    protocol_.write(node, protocol_.value(node) + change_by(client));
    if (!is_fresh())
      episode_.ends = std::max(episode_.ends, protocol_.now() + 2 * longest_client_link);
  });
}

// The clients write here, so that their messages are recorded as soon as they are sent.
void SplitBrainScenario::record_messages() {
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (holds(node, 0)) journal_.had_a[node] = true;
  }
  if (protocol_.split()) {
    if (!settings_.writes_by_hand()) send_due_writes();
    journal_.most_leaders = std::max(journal_.most_leaders, protocol_.leaders().size());
    decide_election_if_due();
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

// True before the timeout, and again once both writes have finished.
bool SplitBrainScenario::can_heal() const {
  return is_cutting() ||
         (protocol_.split() && (answered() || protocol_.now() < episode_.began + timeout));
}

bool SplitBrainScenario::is_idle() const {
  const Time now = protocol_.now();
  if (now < episode_.ends) return false;
  if (!journal_.is_custom || !protocol_.split()) return protocol_.quiet() && protocol_.caught_up();
  // Leaders that share a replica would resend their logs to it forever.
  return protocol_.quiet() || (now >= episode_.ends + longest_rivalry && answered());
}

Time SplitBrainScenario::next_event_time() const {
  if (is_idle()) return simulation::never;
  const Time now = protocol_.now();
  Time next = protocol_.next_event();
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
  if (settings_.writes_by_hand()) return episode_.writes_at;
  const bool counts = settings_.promotion == Promotion::majority;
  return second_write_at() + longest_client_link + (counts ? 2 * longest_link : 0);
}

double SplitBrainScenario::timer() const {
  if (!is_decided() && !protocol_.split()) return 0;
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
                      [this](const LogCluster::Write& write) { return protocol_.pending(write); });
}

}  // namespace microsims::split_brain
