#include "gossip_protocol_spread/model.hpp"

#include <algorithm>

#include "gossip/convergence.hpp"
#include "order/stable_sort.hpp"
#include "random/distributions.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed::gossip;

namespace texts = gossip_protocol_spread_texts;

namespace {

constexpr Named topics[] = {{"many-runs", texts::many_runs},
                            {"phi-accrual", texts::phi_accrual},
                            {"anti-entropy", texts::anti_entropy}};
constexpr Milliseconds notice_after = 900ms;  // when the ping times out
constexpr std::uint32_t largest_exact = 64;   // the exact distribution is slow beyond this
constexpr std::uint32_t rounds_expected = 200;

// Saved links depend on the first stream being set aside.
distributed::Generator generator_for(std::uint64_t seed) {
  distributed::Generator rng{seed};
  (void)rng.split();
  return rng;
}

}  // namespace

GossipProtocolSpread::GossipProtocolSpread(std::uint64_t seed)
    : rng_(generator_for(seed)),
      trial_rng_(rng_.split()),
      suspicion_rng_(rng_.split()),
      repair_rng_(rng_.split()),
      spread_(options_) {
  start_over();
  declare();
}

const distributed::failure::Suspicion& GossipProtocolSpread::suspicion() const {
  return suspicion_ ? *suspicion_ : suspicion_.emplace(suspicion_rng_);
}

const distributed::gossip::RumorRepair& GossipProtocolSpread::repair() const {
  return repair_ ? *repair_ : repair_.emplace(repair_rng_);
}

void GossipProtocolSpread::declare() {
  const auto reset = [this] { start_over(); };
  controls_.slider("fanout", texts::fanout, options_.fanout, {1, 4, 1}).changed = [this] {
    settings_changed();
  };
  const auto start_or_resume = [this] {
    if (running() && !(start_restarts_ && spread_.complete())) {
      is_paused_ = false;
      select(0);
    } else {
      start();
    }
  };
  controls_.button("start", texts::start, start_or_resume)
      .when([this] { return !running() || (is_paused_ && auto_); }, texts::goes_on);
  controls_.button("next-round", texts::next_round, [this] { step(); })
      .when([this] { return !started_ || running(); }, texts::run_is_over);
  controls_.toggle("auto", texts::automatic, auto_).changed = [this] { is_paused_ = false; };

  controls_.choice("exchange", texts::exchange, options_.exchange, exchanges).changed = [this] {
    switch_style();
  };
  controls_.slider("nodes", texts::nodes, options_.nodes, {12, 2000, 1}).changed = [this] {
    down_number_ = std::min(down_number_, options_.nodes);
    start_over();
  };
  controls_.slider("loss", texts::loss, loss_percent_, {0, 80, 5}).changed = [this] {
    run_fanout_ = 0;
    if (earlier_) earlier_->fanout = 0;
    broadcast_.reset();
    runs_by_fanout_ = {};
    runs_by_size_ = {};
    settings_changed();
  };
  declare_steering();

  controls_.explore();
  controls_.choice("topic", texts::chart, topic_, topics).place = ControlPlace::parameter;
  controls_.button("run-many", texts::run_many, [this] { run_trials(); });
  controls_.button("compare-styles", texts::compare_styles, [this] { run_trials(); });
  controls_.slider("threshold", texts::threshold, threshold_, {1, 12, 1});
  // The scene sets this. It comes after "nodes", because its range depends on that.
  Control& fails = controls_.slider("down-node", texts::down_node, down_number_, {});
  fails.range = [this] { return Range{1, static_cast<double>(options_.nodes), 1}; };
  fails.changed = reset;
  fails.place = ControlPlace::parameter;
  // These two are for the story.
  controls_.button("clear", texts::clear, [this] { clear_run(); }).place = ControlPlace::parameter;
  controls_.button("broadcast", texts::broadcast, [this] { send_broadcast(); }).place =
      ControlPlace::parameter;
  // The page's Reset presses this, so the curves stay and the next run picks new peers.
  const auto clear_run_and_cuts = [this] {
    clear_run();
    cuts_ = 0;
  };
  controls_.button("clear-run", texts::reset_run, clear_run_and_cuts)
      .when([this] { return started_ || broadcast_ || cuts_ != 0; }, texts::start_first)
      .place = ControlPlace::parameter;
  Control& trace = controls_.slider("trace", texts::trace, traced_number_, {});
  trace.range = [this] { return Range{0, static_cast<double>(options_.nodes), 1}; };
  trace.changed = [this] { select(traced_number_); };
  trace.when([this] { return started_; }, texts::start_first).place = ControlPlace::parameter;
}

// Other moves select 0, so that the status line can answer them.
void GossipProtocolSpread::select(std::uint32_t number) {
  traced_number_ = number;
  has_moved_since_tour_ = has_moved_since_tour_ || (has_toured() && !running());
}

// Discards all results, since they no longer match the settings.
void GossipProtocolSpread::start_over() {
  nodes_.resize(options_.nodes);
  options_.down = {down()};
  is_flood_ = is_flood_ && fits_links();
  cuts_ = 0;
  runs_by_fanout_ = {};
  clear_run();
  earlier_.reset();
  other_style_.reset();
  trials_.forget();
  update_analytic();
}

// Starts over, but keeps the last run's curve so that the two styles can be compared.
void GossipProtocolSpread::switch_style() {
  std::optional<OtherStyle> kept = other_style_;
  if (run_fanout_ == options_.fanout && (started_ || earlier_))
    kept = OtherStyle{started_ ? spread_.history() : earlier_->history, run_exchange_};
  start_over();
  runs_by_size_ = {};
  other_style_ = std::move(kept);
}

// Makes every node uninformed again, and keeps the run for comparison.
void GossipProtocolSpread::clear_run() {
  select(0);
  end_messages();
  if (started_) earlier_ = Earlier{spread_.history(), run_fanout_};
  broadcast_.reset();
  started_ = false;
  spread_ = GossipRun{options_};
  picks_.clear();
  drops_used_ = 0;
  arrivals_.clear();
  most_sent_ = 0;
  pulls_ = 0;
  clock_ = messages_end;
  expect(analytic_.expected, 0);
}

void GossipProtocolSpread::start(std::optional<std::uint32_t> first) {
  end_messages();
  if (started_) clear_run();
  run_fanout_ = options_.fanout;
  run_exchange_ = options_.exchange;
  tried_fanout_ = options_.fanout;
  tried_loss_percent_ = loss_percent_;
  has_run_specified_ = has_run_specified_ || options_.nodes == specified_nodes;
  spread_ = GossipRun{options_};
  if (first) spread_.inform(*first);
  first_ = first ? *first : spread_.inform_random(rng_);
  is_paused_ = first.has_value();
  for (Node& node : nodes_) {
    node.recorded = false;
    node.heard_round = node.sent = 0;
  }
  hear(first_, down(), notice_after);
  arrivals_.assign(1, notice_after);
  recorded_ = 0;
  started_ = true;
  clock_ = 0ms;
  expect(analytic_.expected, 0);
  if (small()) send(first_, down(), probe, now() + 50ms, request_latency).lost = true;
}

// The first step is round 0, in which a node notices the crash.
void GossipProtocolSpread::step() {
  select(0);
  if (!started_) {
    start();
    is_paused_ = true;
    return;
  }
  is_paused_ = is_paused_ || next_round_pauses_;
  run_round(now());
}

void GossipProtocolSpread::send_broadcast() {
  clear_run();
  Dissemination direct{options_};
  Broadcast sent{direct.inform_random(rng_), 0, std::vector<bool>(options_.nodes)};
  for (std::uint32_t node = 0; node < options_.nodes; ++node) {
    if (node == down()) continue;
    const bool arrives = distributed::uniform_between(rng_, 0, 1) >= options_.loss;
    sent.reached[node] = arrives || node == sent.sender;
    sent.informed += sent.reached[node];
  }
  record_.mark(now(), MarkKind::write, "broadcast-sent",
               fill(texts::broadcast_sent, {{"node", node_name(static_cast<int>(sent.sender))}}));
  broadcast_ = std::move(sent);
  clock_ = 0ms;
}

void GossipProtocolSpread::run_trials() {
  topic_ = Topic::runs;
  trials_.begin(options_, trial_rng_());
  trials_left_ = time_for_trials;
}

void GossipProtocolSpread::end_messages() {
  record_.end_all(Delivery::dropped, now());
  in_flight_.clear();
  waiting_since_.reset();
}

void GossipProtocolSpread::run_round(Milliseconds at) {
  // Next Round can cut the previous round short, so finish it first.
  release_messages();
  clock_ = std::max(clock_, messages_end);
  record_progress(at);
  is_flood_ ? spread_.run_round(flood_pushes()) : spread_.run_round(rng_, first_, picks_);
  picks_.clear();
  if (options_.exchange == Exchange::pull) pulls_ += spread_.contacts().size();
  for (const Contact& contact : spread_.contacts()) {
    most_sent_ = std::max(most_sent_, ++nodes_[contact.from].sent);
  }
  clock_ = 0ms;
  record_.mark(at, MarkKind::act, "round", fill(texts::round_began, {{"round", spread_.round()}}));
  list_arrivals();
  if (!small()) return;
  send_round(at);
  move_messages(at);
}

void GossipProtocolSpread::hear(std::uint32_t node, std::uint32_t from, Milliseconds at) {
  nodes_[node].heard_round = spread_.round();
  nodes_[node].heard_from = from;
  nodes_[node].heard_at = at;
}

// Finds the first message to reach each newly informed node.
void GossipProtocolSpread::list_arrivals() {
  const auto& contacts = spread_.contacts();
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const Contact& contact = contacts[i];
    if (!contact.useful) continue;
    const bool answered = contact.news == News::to_caller;
    const std::uint32_t hears = answered ? contact.from : contact.to;
    const Node& node = nodes_[hears];
    if (node.heard_round == spread_.round() && node.heard_at <= delivered_at(i)) continue;
    hear(hears, answered ? contact.to : contact.from, delivered_at(i));
  }
  arrivals_.clear();
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) {
    if (spread_.status(i) == Status::fresh) arrivals_.push_back(nodes_[i].heard_at);
  }
  distributed::stable_sort(arrivals_);
}

// A run in progress switches to the new settings in its next round, and so does the expected curve.
void GossipProtocolSpread::settings_changed() {
  select(0);
  options_.loss = loss_percent_ / 100.0;
  if (is_flood_ && !fits_links()) return start_over();
  picks_.clear();
  other_style_.reset();
  trials_.forget();
  update_analytic();
  if (running()) {
    spread_.set_fanout(options_.fanout);
    spread_.set_loss(options_.loss);
    if (!spread_.complete()) {
      const bool waits_for_first_round = spread_.round() == 0 && !ticking();
      run_fanout_ = waits_for_first_round ? options_.fanout : 0;
      tried_fanout_ = options_.fanout;
      tried_loss_percent_ = loss_percent_;
    }
    expect(expected_curve(options_.exchange, spread_.live(), options_.fanout, options_.loss,
                          rounds_expected, spread_.informed()),
           spread_.round());
  }
}

// A small cluster gets the exact distribution, and a large one the mean-field approximation.
void GossipProtocolSpread::update_analytic() {
  const auto& [nodes, fanout, exchange, loss, down, contact_down, record] = options_;
  const std::uint32_t live = nodes - 1;
  analytic_ = live <= largest_exact
                  ? spread_law(exchange, live, fanout, loss, rounds_expected)
                  : SpreadLaw{expected_curve(exchange, live, fanout, loss, rounds_expected), {}};
  if (!started_) expect(analytic_.expected, 0);
}

// Cuts the curve off where it levels out.
std::vector<double> GossipProtocolSpread::until_level(std::vector<double> curve) const {
  const double limit = spread_.live() - 0.02;
  const auto there = std::find_if(curve.begin(), curve.end(), [&](double y) { return y >= limit; });
  if (there != curve.end()) curve.erase(there + 1, curve.end());
  return curve;
}

void GossipProtocolSpread::expect(std::vector<double> curve, std::uint32_t from) {
  expected_ = until_level(std::move(curve));
  expected_from_ = from;
}

bool GossipProtocolSpread::has_bounds() const {
  return options_.exchange == Exchange::push && options_.fanout == 1 && options_.loss == 0;
}

std::uint32_t GossipProtocolSpread::rounds_until(std::uint32_t count,
                                                 const std::vector<std::uint32_t>& history) {
  return static_cast<std::uint32_t>(std::find(history.begin(), history.end(), count) -
                                    history.begin());
}

std::optional<std::uint32_t> GossipProtocolSpread::converged_in() const {
  if (shown_informed() < spread_.live()) return std::nullopt;
  return rounds_until(spread_.live(), spread_.history());
}

Milliseconds GossipProtocolSpread::changed_at(std::uint32_t node) const {
  if (active_broadcast()) return departure_of(node) + request_latency;
  const std::uint32_t heard = nodes_[node].heard_round, round = spread_.round();
  return heard == round ? nodes_[node].heard_at : heard + 1 == round ? request_latency : -9000ms;
}

GossipProtocolSpread::Status GossipProtocolSpread::shown(std::uint32_t node) const {
  if (const Broadcast* sent = active_broadcast(); sent && sent->reached[node]) {
    if (node == sent->sender) return Status::spread;
    return clock_ >= changed_at(node) ? Status::fresh : Status::unknown;
  }
  const Status status = spread_.status(node);
  if (status < Status::fresh || clock_ >= changed_at(node)) return status;
  return status == Status::fresh ? Status::unknown : Status::fresh;
}

std::uint32_t GossipProtocolSpread::shown_informed() const {
  const auto arrived = std::upper_bound(arrivals_.begin(), arrivals_.end(), clock_);
  return spread_.informed() - static_cast<std::uint32_t>(arrivals_.end() - arrived);
}

GossipProtocolSpread::Calls GossipProtocolSpread::shown_calls() const {
  std::uint64_t all = spread_.exchanges();
  for (std::size_t i = 0; i < spread_.contacts().size() && clock_ < messages_end; ++i) {
    // One that was held can be delivered or dropped ahead of its time.
    const bool has_ended = holds_messages() && small() && clock_ >= held_at && !message_of(i);
    all -= clock_ < delivered_at(i) && !has_ended;
  }
  return {all, shown_informed()};
}

Milliseconds GossipProtocolSpread::busy_for() const {
  const bool moves = !is_waiting() && (ticking() || clock_ < messages_end || !in_flight_.empty());
  return moves || (trials_.wanted() > 0 && trials_left_ > 0ms) ? 1ms : 0ms;
}

// The specified cluster takes 1.5 s per round. A run that is only about its outcome takes about 3 s in all.
double GossipProtocolSpread::time_scale() const {
  if (is_flood_) return ticking() ? 5 : 2;
  if (!ticking()) return 1;
  if (stops_at_convergence_) {
    // Losses make a long tail more likely.
    const double rounds =
        static_cast<double>(expected_from_ + expected_.size()) * (1 + options_.loss / 2);
    return std::max(2.5, 0.7 * rounds);
  }
  return small() ? 1 : 2;
}

void GossipProtocolSpread::simulate(Milliseconds time) {
  trials_left_ -= std::min(time, trials_left_);
  if (is_waiting()) return;
  const Milliseconds at = now() + time;
  if (ticking() || clock_ < messages_end) clock_ += time;
  move_messages(at);
  record_progress(at);
  if (should_hold_messages()) waiting_since_ = at;
  if (ticking() && clock_ >= round_time) run_round(at);
}

// Logs the nodes that have heard the news since the last call, and any milestone.
void GossipProtocolSpread::record_progress(Milliseconds at) {
  const std::uint32_t known = shown_informed(), live = spread_.live();
  if (known <= recorded_) return;
  for (std::uint32_t i = 0; i < nodes_.size() && (small() || recorded_ == 0); ++i) {
    Node& node = nodes_[i];
    if (node.recorded || spread_.status(i) == Status::down || shown(i) == Status::unknown) continue;
    node.recorded = true;
    const int lane = small() ? static_cast<int>(i) : nobody;
    i == first_ ? record_.mark(at, MarkKind::read, "noticed", heard_in_words(i), lane)
                : record_.mark(at, MarkKind::write, "heard", heard_in_words(i), lane);
  }
  if (known == live) {
    record_.mark(at, MarkKind::settled, "all", texts::all_heard);
    keep_result();
  } else if (2 * recorded_ < live && 2 * known >= live) {
    record_.mark(at, MarkKind::act, "half",
                 fill(texts::half_heard, {{"known", known}, {"live", live}}));
  }
  recorded_ = known;
}

// A run whose settings changed along the way can't be compared with others.
void GossipProtocolSpread::keep_result() {
  largest_converged_ = std::max(largest_converged_, options_.nodes);
  if (!run_fanout_) return;
  runs_by_fanout_[run_fanout_ - 1] = spread_.history();
  if (is_flood_) return;
  // A run is compared only with smaller clusters: the smallest and the nearest.
  auto& runs = runs_by_size_[run_fanout_ - 1];
  while (!runs.empty() && runs.back().back() >= spread_.live()) runs.pop_back();
  runs.push_back(spread_.history());
  if (runs.size() > 3) runs.erase(runs.begin() + 1);
}

std::vector<Lane> GossipProtocolSpread::lanes() const {
  if (!small()) return {{fill(texts::all_nodes, {{"nodes", options_.nodes}})}};
  return lanes_of({}, static_cast<int>(nodes_.size()));
}

}  // namespace microsims
