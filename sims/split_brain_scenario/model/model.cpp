// The settings, the goals' scenes, the passing of time, and the comparison of policies.

#include "split_brain_scenario/model/model.hpp"

#include <algorithm>

#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

namespace {

// Node 1 keeps its three replicas, and Node 2 has already lost an election on its own.
void set_up_rivals(LogCluster& cluster) {
  for (const NodePair& link : links_among(max_nodes)) {
    if (link.first != 0 || !is_contested(link)) cluster.cut(link.first, link.second);
  }
  while (!cluster.settled()) cluster.advance_to(cluster.next_event());
}

}  // namespace

SplitBrainScenario::SplitBrainScenario(std::uint64_t seed)
    : SplitBrainScenario(distributed::Generator{seed}) {}

SplitBrainScenario::SplitBrainScenario(distributed::Generator rng)
    : ProtocolModelOf({1}, cluster_of({}, rng.split()), {seconds(2), seconds(0.3)}), rng_(rng) {
  declare();
}

void SplitBrainScenario::declare() {
  declare_partition();
  declare_decision();
  declare_settings();
  declare_links();
  declare_writes();
  declare_goals({{{"goal-split", texts::goal_split},
                  {"goal-prevent", texts::goal_prevent},
                  {"goal-rivals", texts::goal_rivals}}});
  // Reset keeps the model, so that the ten seconds pass in real time only once.
  const auto clear_run = [this] {
    settings_.manual_balance = initial_balance;
    reset_scene();
  };
  controls_.button("clear-run", texts::clear_run, clear_run)
      .shown(Shown::never)
      .when([this] { return !run_.is_fresh; }, texts::nothing_to_clear);
}

// Links apply their values in this order, so the cluster size must come before the sides.
void SplitBrainScenario::declare_settings() {
  const auto is_free = [this] { return !run_.has_rivals; };
  controls_.choice("promotion", texts::rule, settings_.promotion, texts::promotions)
      .shown(Shown::main)
      .when(is_free, texts::fixed_by_goal)
      .effect(Effect::resets_scene);
  controls_.choice("nodes", texts::nodes, settings_.size, texts::sizes)
      .in_experiment(texts::ask_rules)
      .shown(Shown::in_settings)
      .when(is_free, texts::fixed_by_goal)
      .effect(Effect::resets_scene)
      .on_change([this] { forget_results(); });
  for (NodeId node = 1; node < max_nodes; ++node) {
    const auto why_not = [this, node] { return why_not_change_sides(node); };
    controls_
        .toggle(phrase({"beside-", node + 1}),
                fill(texts::beside_node_1, {{"node", node_name(node)}}), settings_.beside[node])
        .shown(Shown::never)
        .when([why_not] { return why_not().empty(); }, why_not)
        .effect(Effect::resets_scene)
        .on_change([this] { forget_results(); });
  }
  controls_.toggle("by-hand", texts::by_hand, settings_.by_hand)
      .when(is_free, texts::fixed_by_goal)
      .effect(Effect::resets_scene);
}

Text SplitBrainScenario::why_not_change_sides(NodeId node) const {
  if (run_.has_rivals) return texts::fixed_by_goal;
  return node >= settings_.nodes() ? texts::no_such_node : Text{};
}

void SplitBrainScenario::forget_results() {
  past_results_ = {};
  comparison_.reset();
}

// Free play continues from a goal's scene, unless that lacks Ann, Ben and some of the links.
void SplitBrainScenario::enter_goal() {
  if (goal() == Goal::none && !run_.has_rivals) return;
  Settings next;
  if (goal() == Goal::none) next.promotion = settings_.promotion;
  if (goal() == Goal::rivals) next = {Promotion::majority, Settings::Size::five};
  if (next.sides() != settings_.sides()) forget_results();
  settings_ = next;
  reset_scene();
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

void SplitBrainScenario::start_over(distributed::Generator rng) {
  // The new cluster starts with every node running, which ends a fenced node's outage.
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (!protocol_.up(node)) mark_node(MarkKind::heal, "powered-on", texts::powered_on, node);
  }
  run_ = {.has_rivals = goal() == Goal::rivals};
  LogCluster cluster = cluster_of(settings_, rng);
  if (run_.has_rivals) set_up_rivals(cluster);
  replace(std::move(cluster));
}

bool SplitBrainScenario::is_timer_held() const {
  return settings_.by_hand && protocol_.split() && run_.countdown && !run_.is_timer_started;
}

Time SplitBrainScenario::next_event_time() const {
  if (is_timer_held() && protocol_.in_flight().empty()) return never;
  Time next = std::min(run_.writes_due[0], run_.writes_due[1]);
  if (!protocol_.settled()) next = std::min(next, protocol_.next_event());
  if (protocol_.elected()) {
    const Time end_of_pause = protocol_.elected_at() + pause_after_election;
    if (end_of_pause > protocol_.now()) next = std::min(next, end_of_pause);
  }
  return next;
}

// Runs after each of the cluster's steps. The clients write here, so that their messages are recorded as soon as
// they are sent.
void SplitBrainScenario::record_messages() {
  send_due_writes();
  retry_if_settled();
  ProtocolModelOf::record_messages();
}

// Plays the specified scene off screen, and resolves any conflict with last-write-wins.
PolicyResult SplitBrainScenario::simulate_policy(Promotion policy,
                                                 distributed::Generator rng) const {
  SplitBrainScenario other{0};
  other.settings_ = {.promotion = policy, .size = settings_.size, .beside = settings_.beside};
  other.start_over(rng);
  other.partition();
  other.run(1min);
  other.rewire({});
  other.run(1min);
  if (other.in_conflict()) other.resolve();
  other.run(1min);
  return other.result();
}

const Comparison& SplitBrainScenario::comparison() const {
  if (comparison_) return *comparison_;
  // A separate generator, because looking at the comparison must not change the run.
  distributed::Generator rng{1};
  Comparison results;
  for (std::size_t rule = 0; rule < results.size(); ++rule) {
    results[rule] = simulate_policy(static_cast<Promotion>(rule), rng.split());
  }
  return comparison_.emplace(results);
}

}  // namespace microsims::split_brain
