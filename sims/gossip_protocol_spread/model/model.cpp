#include "gossip_protocol_spread/model/model.hpp"

#include <algorithm>
#include <utility>

#include "gossip_protocol_spread/model/curves.hpp"
#include "order/stable_sort.hpp"
#include "random/distributions.hpp"
#include "stage/model/words.hpp"

namespace microsims::gossip_sim {

using namespace distributed::gossip;

namespace {

constexpr Milliseconds notice_after = 900ms;  // when the ping times out
constexpr std::uint32_t largest_exact = 64;   // the exact distribution is slow beyond this
constexpr std::uint32_t rounds_expected = 200;

}  // namespace

GossipProtocolSpread::GossipProtocolSpread(std::uint64_t seed) : rng_(seed), measurements_(rng_) {
  reset_scene();
  declare();
}

// Links apply their values in this order.
void GossipProtocolSpread::declare() {
  declare_main_controls();
  declare_settings();
  declare_steering();
  declare_experiments();
  declare_scene_controls();
  declare_sources();
  declare_crashes();
}

void GossipProtocolSpread::declare_main_controls() {
  controls_.slider("fanout", texts::fanout, outcome_.settings.fanout, {1, highest_fanout, 1})
      .shown(Shown::main)
      .effect(Effect::applies_from_now_on)
      .on_change([this] { apply_settings(); });
  controls_.button("start", texts::start, [this] { start_or_resume(); })
      .shown(Shown::main)
      .when([this] { return outcome_.can_start(); }, texts::goes_on);
  controls_.button("next-round", texts::next_round, [this] { step(); })
      .shown(Shown::main)
      .when([this] { return !outcome_.has_started || outcome_.is_running(); }, texts::run_is_over);
}

void GossipProtocolSpread::declare_settings() {
  Settings& values = outcome_.settings;
  controls_.toggle("auto", texts::automatic, values.is_automatic)
      .effect(Effect::applies_from_now_on)
      .on_change([this] { outcome_.is_paused = false; });
  controls_.slider("round-time", texts::round_time, values.round_seconds, {1, 5, 0.1})
      .shown(Shown::never)
      .effect(Effect::applies_from_now_on);
  controls_.choice("exchange", texts::exchange, values.exchange, exchanges)
      .effect(Effect::resets_scene);
  controls_.slider("nodes", texts::nodes, values.nodes, {specified_nodes, 2000, 1})
      .effect(Effect::resets_scene)
      .on_change([&values] { values.down_number = std::min(values.down_number, values.nodes); });
  controls_.slider("loss", texts::loss, values.loss_percent, {0, 80, 5})
      .effect(Effect::applies_from_now_on)
      .on_change([this] {
        // Results from another loss rate can't be compared.
        outcome_.run_fanout = 0;
        outcome_.broadcast.reset();
        outcome_.results.clear();
        apply_settings();
      });
  controls_.toggle("rumor", texts::rumor, values.is_flood)
      .shown(Shown::never)
      .effect(Effect::resets_scene)
      .when([this] { return settings().fits_links(); }, texts::rumor_needs);
}

void GossipProtocolSpread::declare_experiments() {
  const auto run_trials = [this] { measurements_.begin_trials(settings().options()); };
  controls_.button("run-many", texts::run_many, run_trials).in_experiment(texts::ask_rounds);
  controls_.button("compare-styles", texts::compare_styles, run_trials)
      .in_experiment(texts::ask_costs);
  controls_.slider("threshold", texts::threshold, outcome_.settings.threshold, {1, 12, 1})
      .in_experiment(texts::ask_normal);
}

// These have no widgets. The scene, the story and the page's Reset use them.
void GossipProtocolSpread::declare_scene_controls() {
  // It comes after "nodes", because its range depends on that.
  Control& crashed =
      controls_.slider("down-node", texts::down_node, outcome_.settings.down_number, {});
  crashed.range = [this] { return Range{1, static_cast<double>(settings().nodes), 1}; };
  crashed.shown(Shown::in_scene).on_change([this] { reset_scene(); });
  controls_.button("broadcast", texts::broadcast, [this] { send_broadcast(); }).shown(Shown::never);

  // Reset presses this, so the curves stay and the next run picks new peers.
  const auto clear_run_and_cuts = [this] {
    clear_run();
    outcome_.cuts = 0;
  };
  const auto has_run = [this] {
    return outcome_.has_started || outcome_.broadcast || outcome_.cuts != 0;
  };
  controls_.button("clear-run", texts::reset_run, clear_run_and_cuts)
      .shown(Shown::never)
      .when(has_run, texts::start_first);
  controls_.button("clear-chart", texts::clear_chart, [this] { outcome_.results.clear(); })
      .shown(Shown::in_scene)
      .when([this] { return outcome_.has_only_earlier_runs(); }, texts::no_earlier_runs);
}

// Discards all results, since they no longer match the settings.
void GossipProtocolSpread::reset_scene() {
  outcome_.nodes.resize(settings().nodes);
  if (!settings().fits_links()) outcome_.settings.is_flood = false;
  outcome_.cuts = 0;
  outcome_.results.clear();
  clear_run();
  measurements_.forget_trials();
  update_theory();
}

// Makes every node uninformed again, and keeps the results.
void GossipProtocolSpread::clear_run() {
  end_messages();
  outcome_.broadcast.reset();
  outcome_.has_started = false;
  outcome_.spread = GossipRun{settings().options()};
  outcome_.picks.clear();
  outcome_.crashes.clear();
  outcome_.drops_used = 0;
  outcome_.arrivals.clear();
  outcome_.most_sent = 0;
  outcome_.costs.clear();
  outcome_.clock = messages_end;
  expect(outcome_.theory.expected, 0);
}

void GossipProtocolSpread::start(std::optional<std::uint32_t> source) {
  end_messages();
  if (outcome_.has_started) clear_run();
  outcome_.run_fanout = settings().fanout;
  outcome_.tried_fanout = settings().fanout;
  outcome_.tried_loss_percent = settings().loss_percent;
  outcome_.spread = GossipRun{settings().options()};
  if (source) outcome_.spread.inform(*source);
  outcome_.source = source ? *source : outcome_.spread.inform_random(rng_);
  outcome_.is_paused = false;
  std::fill(outcome_.nodes.begin(), outcome_.nodes.end(), Node{});
  hear(outcome_.source, settings().down(), notice_after);
  outcome_.arrivals.assign(1, notice_after);
  recorded_ = 0;
  outcome_.has_started = true;
  outcome_.clock = 0ms;
  expect(outcome_.theory.expected, 0);
  if (settings().is_small())
    send(outcome_.source, settings().down(), ping_message, now() + 50ms, request_latency).lost =
        true;
}

void GossipProtocolSpread::start_or_resume() {
  if (!outcome_.is_running() || outcome_.spread.complete()) return start();
  outcome_.is_paused = false;
}

// The first step is round 0, in which a node notices the crash.
void GossipProtocolSpread::step() {
  const bool has_started = outcome_.has_started;
  if (!has_started) start();
  outcome_.is_paused = true;
  if (has_started) run_round(now());
}

void GossipProtocolSpread::send_broadcast() {
  clear_run();
  Dissemination direct{settings().options()};
  const std::uint32_t sender = direct.inform_random(rng_);
  std::vector<bool> reached(settings().nodes);
  std::uint32_t informed = 0;
  for (std::uint32_t node = 0; node < settings().nodes; ++node) {
    if (node == settings().down()) continue;
    const bool arrives = distributed::uniform_between(rng_, 0, 1) >= settings().loss();
    reached[node] = arrives || node == sender;
    informed += reached[node];
  }
  record_.mark(now(), MarkKind::write, "broadcast-sent", about_node(texts::broadcast_sent, sender));
  const std::uint32_t live = direct.live();
  outcome_.broadcast = Broadcast{sender,
                                 std::move(reached),
                                 {.informed = informed,
                                  .messages = live - 1,
                                  .most_sent = live - 1,
                                  .missed = live - informed}};
  outcome_.clock = 0ms;
}

void GossipProtocolSpread::run_round(Milliseconds at) {
  // Next Round can cut the previous round short, so finish it first.
  release_messages();
  outcome_.clock = std::max(outcome_.clock, messages_end);
  record_progress(at);
  const bool is_needed =
      !outcome_.spread.complete();  // otherwise, it only turns the last nodes green
  if (is_needed) {
    outcome_.tried_fanout = settings().fanout;
    if (outcome_.run_fanout != settings().fanout) outcome_.run_fanout = 0;
  }
  if (!outcome_.crashes.empty()) outcome_.spread.switch_to(settings().options());
  if (settings().is_flood) {
    outcome_.spread.run_round(flood_pushes());
  } else {
    outcome_.spread.run_round(rng_, outcome_.source, outcome_.picks);
  }
  outcome_.picks.clear();
  if (is_needed) outcome_.costs.push_back({outcome_.spread.contacts().size(), settings().exchange});
  for (const Contact& contact : outcome_.spread.contacts()) {
    outcome_.most_sent = std::max(outcome_.most_sent, ++outcome_.nodes[contact.from].sent);
  }
  outcome_.clock = 0ms;
  record_.mark(at, MarkKind::act, "round",
               fill(texts::round_began, {{"round", outcome_.spread.round()}}));
  list_arrivals();
  if (!settings().is_small()) return;
  send_round(at);
  move_messages(at);
}

void GossipProtocolSpread::hear(std::uint32_t node, std::uint32_t from, Milliseconds at) {
  outcome_.nodes[node].heard_round = outcome_.spread.round();
  outcome_.nodes[node].heard_from = from;
  outcome_.nodes[node].heard_at = at;
}

// Finds the first message to reach each newly informed node.
void GossipProtocolSpread::list_arrivals() {
  const auto& contacts = outcome_.spread.contacts();
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const Contact& contact = contacts[i];
    if (!contact.useful) continue;
    const bool answered = contact.news == News::to_caller;
    const std::uint32_t hears = answered ? contact.from : contact.to;
    const Node& node = outcome_.nodes[hears];
    if (node.heard_round == outcome_.spread.round() && node.heard_at <= outcome_.delivered_at(i))
      continue;
    hear(hears, answered ? contact.to : contact.from, outcome_.delivered_at(i));
  }
  outcome_.arrivals.clear();
  for (std::uint32_t i = 0; i < outcome_.nodes.size(); ++i) {
    if (outcome_.spread.status(i) == NodeStatus::fresh)
      outcome_.arrivals.push_back(outcome_.nodes[i].heard_at);
  }
  distributed::stable_sort(outcome_.arrivals);
}

// A run in progress switches to the new settings in its next round, and so does the expected curve.
void GossipProtocolSpread::apply_settings() {
  if (settings().is_flood && !settings().fits_links()) return reset_scene();
  outcome_.picks.clear();
  measurements_.forget_trials();
  update_theory();
  if (outcome_.is_running()) {
    outcome_.spread.set_fanout(settings().fanout);
    outcome_.spread.set_loss(settings().loss());
    if (!outcome_.spread.complete()) {
      if (outcome_.spread.round() == 0 && outcome_.run_fanout != 0)
        outcome_.run_fanout = settings().fanout;
      outcome_.tried_fanout = settings().fanout;
      outcome_.tried_loss_percent = settings().loss_percent;
    }
    expect(expected_curve(settings().exchange, outcome_.spread.live(), settings().fanout,
                          settings().loss(), rounds_expected, outcome_.spread.informed()),
           outcome_.spread.round());
  }
}

// A small cluster gets the exact distribution, and a large one the mean-field approximation.
void GossipProtocolSpread::update_theory() {
  const Exchange exchange = settings().exchange;
  const std::uint32_t live = settings().live();
  const std::uint32_t fanout = settings().fanout;
  const double loss = settings().loss();
  outcome_.theory =
      live <= largest_exact
          ? spread_law(exchange, live, fanout, loss, rounds_expected)
          : SpreadLaw{expected_curve(exchange, live, fanout, loss, rounds_expected), {}};
  if (!outcome_.has_started) expect(outcome_.theory.expected, 0);
}

void GossipProtocolSpread::expect(std::vector<double> curve, std::uint32_t from) {
  outcome_.expected = until_level(std::move(curve), outcome_.spread.live() - level_gap);
  outcome_.expected_from = from;
}

Milliseconds GossipProtocolSpread::busy_for() const {
  const bool moves =
      !outcome_.is_waiting() &&
      (outcome_.is_ticking() || outcome_.clock < messages_end || !outcome_.in_flight.empty());
  return moves || measurements_.is_busy() ? 1ms : 0ms;
}

// A small cluster plays in real time. A run that is only about its outcome takes about 3 s in all.
double GossipProtocolSpread::time_scale() const {
  if (settings().is_flood) return outcome_.is_ticking() ? 3.5 : 2;
  if (!outcome_.is_ticking()) return 1;
  if (settings().stops_at_convergence) {
    // Losses make a long tail more likely.
    const double rounds = static_cast<double>(outcome_.expected_from + outcome_.expected.size()) *
                          (1 + settings().loss() / 2);
    return std::max(2.5, 0.7 * rounds);
  }
  return settings().is_small() ? 1 : 2;
}

// The deciding round counts even when it was started by hand, or a new run would replace its result unseen.
bool GossipProtocolSpread::is_playing_run() const {
  return outcome_.is_ticking() || (outcome_.spread.complete() && !outcome_.converged_in());
}

void GossipProtocolSpread::simulate(Milliseconds time) {
  measurements_.advance(time);
  if (outcome_.is_waiting()) return;
  const Milliseconds at = now() + time;
  if (outcome_.is_ticking() || outcome_.clock < messages_end) outcome_.clock += time;
  move_messages(at);
  record_progress(at);
  if (should_hold_messages()) outcome_.waiting_since = at;
  if (outcome_.is_ticking() && outcome_.clock >= settings().round_time()) run_round(at);
}

// Logs the nodes that have heard the news since the last call, and the run's convergence.
void GossipProtocolSpread::record_progress(Milliseconds at) {
  const std::uint32_t known = outcome_.shown_informed();
  if (known <= recorded_) return;
  for (std::uint32_t i = 0; i < outcome_.nodes.size() && (settings().is_small() || recorded_ == 0);
       ++i) {
    Node& node = outcome_.nodes[i];
    if (node.recorded || outcome_.spread.status(i) == NodeStatus::down ||
        outcome_.shown(i) == NodeStatus::unknown)
      continue;
    node.recorded = true;
    const int lane = settings().is_small() ? static_cast<int>(i) : nobody;
    if (i == outcome_.source) {
      record_.mark(at, MarkKind::read, "noticed",
                   fill(texts::noticed, {{"node", name_of(i)}, {"down", settings().down_number}}),
                   lane);
    } else {
      record_.mark(at, MarkKind::write, "heard",
                   fill(texts::heard, {{"node", name_of(i)}, {"other", name_of(node.heard_from)}}),
                   lane);
    }
  }
  if (outcome_.converged_in()) {
    record_.mark(at, MarkKind::settled, "all", texts::all_heard);
    // A run whose settings changed along the way can't be compared with others.
    if (outcome_.run_fanout) outcome_.results[outcome_.run_fanout] = outcome_.spread.history();
  }
  recorded_ = known;
}

std::vector<Lane> GossipProtocolSpread::lanes() const {
  if (!settings().is_small()) return {{fill(texts::all_nodes, {{"nodes", settings().nodes}})}};
  return lanes_of({}, static_cast<int>(outcome_.nodes.size()));
}

}  // namespace microsims::gossip_sim
