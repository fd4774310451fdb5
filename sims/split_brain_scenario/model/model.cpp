// The settings, the passing of time, and the comparison of policies.

#include "split_brain_scenario/model/model.hpp"

#include <algorithm>

#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

namespace {

// Every setting starts a new run.
Control& setting(Control& control, Shown place = Shown::never) {
  return control.shown(place).effect(Effect::resets_scene);
}

}  // namespace

SplitBrainScenario::SplitBrainScenario(std::uint64_t seed)
    : SplitBrainScenario(distributed::Generator{seed}) {}

SplitBrainScenario::SplitBrainScenario(distributed::Generator rng)
    : ProtocolModelOf({1}, cluster_of({}, rng.split()), {seconds(2), seconds(0.3)}), rng_(rng) {
  run_.journal.opening_balance = settings_.account.balance;
  declare();
}

void SplitBrainScenario::declare() {
  declare_partition();
  declare_example();
  declare_decision();
  declare_settings();
  declare_links();
  declare_writes();
  declare_votes();
  // Reset keeps the model, so that the ten seconds pass in real time only once.
  const auto clear_run = [this] {
    settings_.manual_balance = settings_.account.balance;
    reset_scene();
  };
  controls_.button("clear-run", texts::clear_run, clear_run)
      .shown(Shown::never)
      .when([this] { return !run_.is_fresh; }, texts::nothing_to_clear);
}

// An author's own numbers. The balance limits the withdrawal and the manual balance, so it comes first.
void SplitBrainScenario::declare_example() {
  Account& account = settings_.account;
  setting(controls_.slider("balance", texts::opening_balance, account.balance, {100, 10'000, 1}))
      .on_change([this, &account] {
        account.withdrawal = std::min(account.withdrawal, account.balance);
        settings_.manual_balance = account.balance;
      });
  const auto up_to_balance = [&account] { return Range{1, double(account.balance), 1}; };
  setting(controls_.slider("withdrawal", texts::withdrawal_amount, account.withdrawal, {})).range =
      up_to_balance;
  setting(controls_.slider("deposit", texts::deposit_amount, account.deposit, {1, 10'000, 1}));
  setting(controls_.slider("timeout", texts::heartbeat_timeout, settings_.timeout, {3, 30, 1}));
}

// Links apply their values in this order, so the cluster size must come before the sides.
void SplitBrainScenario::declare_settings() {
  setting(controls_.choice("promotion", texts::rule, settings_.promotion, texts::promotions),
          Shown::main);
  Control& size = controls_.choice("nodes", texts::nodes, settings_.size, texts::sizes);
  setting(size.in_experiment(texts::ask_rules), Shown::in_settings);
  for (NodeId node = 1; node < max_nodes; ++node) {
    const std::string label = fill(texts::beside_node_1, {{"node", node_name(node)}});
    Control& side = controls_.toggle(phrase({"beside-", node + 1}), label, settings_.beside[node]);
    setting(side).when([this, node] { return node < settings_.nodes(); }, texts::no_such_node);
  }
  setting(controls_.toggle("by-hand", texts::by_hand, settings_.by_hand), Shown::in_settings);
}

LogCluster SplitBrainScenario::cluster_of(const Settings& settings, distributed::Generator rng) {
  return {{.nodes = settings.nodes(),
           .promotion = settings.promotion,
           .heartbeat_timeout = seconds(settings.timeout),
           .stagger = stagger,
           .answer_timeout = answer_timeout,
           .repeat_after = repeat_after,
           .fencing_delay = fencing_delay,
           .link = simulation::Latency::uniform(shortest_link, longest_link),
           .client_link = simulation::Latency::uniform(shortest_client_link, longest_client_link),
           .initial_value = settings.account.balance},
          rng};
}

void SplitBrainScenario::start_over(distributed::Generator rng) {
  // The new cluster starts with every node running, which ends a fenced node's outage.
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (!protocol_.up(node)) mark_node(MarkKind::heal, "powered-on", texts::powered_on, node);
  }
  run_ = {.journal = {.opening_balance = settings_.account.balance}};
  outcome_.reset();
  comparison_.reset();
  replace(cluster_of(settings_, rng));
}

bool SplitBrainScenario::is_timer_held() const {
  if (!settings_.by_hand || !protocol_.split() || run_.is_timer_started) return false;
  // After a called vote, only the old leader's timer may be left, which makes it step down.
  const std::vector<NodeId> leaders = protocol_.leaders();
  return run_.countdown || std::any_of(leaders.begin(), leaders.end(),
                                       [this](NodeId leader) { return lacks_majority(leader); });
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
  drop_outdated_writes();
  send_due_writes();
  retry_if_settled();
  ProtocolModelOf::record_messages();
}

// Plays the specified scene off screen, and resolves any conflict with last-write-wins.
PolicyResult SplitBrainScenario::simulate_policy(Promotion policy,
                                                 distributed::Generator rng) const {
  SplitBrainScenario other{0};
  other.settings_ = settings_;
  other.settings_.promotion = policy;
  other.settings_.by_hand = false;
  other.start_over(rng);
  other.partition();
  other.run(5min);
  other.rewire({});
  other.run(5min);
  if (other.in_conflict()) other.resolve();
  other.run(5min);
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
