#include "read_replica_load/model/model.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "queueing/read_ceiling.hpp"
#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = read_replica_load_texts;

using distributed::Generator;
using distributed::queueing::Readers;
using distributed::queueing::ReadReplicasOptions;
using distributed::queueing::Retries;
using distributed::queueing::Routing;
using distributed::queueing::Tally;
using distributed::queueing::try_out;
using distributed::simulation::milliseconds;
using distributed::simulation::seconds;

namespace {

constexpr double slow_speed = 0.4;
constexpr double burst_seconds = 0.02;  // the mean length of a burst, and of a pause
constexpr std::uint32_t spike_requests = 2000;
constexpr Retries retry_policy{
    .timeout = milliseconds(50), .attempts = 4, .pause = milliseconds(25)};
constexpr double requests_per_trial = 40'000;
// The load test may discard its counts when a second ends, so each reading is taken just before.
constexpr auto reading_period = milliseconds(250), reading_lead = milliseconds(1);
constexpr std::size_t periods_per_gauge = 8;

constexpr Named readers[] = {
    {"leader", texts::to_leader}, {"replicas", texts::to_replicas}, {"all", texts::to_all}};
constexpr Named routing_names[] = {
    {"round-robin", texts::round_robin}, {"random", texts::random},
    {"least-connections", texts::least}, {"two-choices", texts::two_choices},
    {"sticky", texts::sticky},           {"one-queue", texts::shared_queue}};
constexpr Named applying_names[] = {{"in-line", texts::in_line},
                                    {"as-one-client", texts::as_one_client}};

ReadReplicasOptions initial_options() {
  ReadReplicasOptions options;
  options.traffic = {8000};
  options.routing = Routing::random;
  options.service_rate = ReadReplicaLoad::service_rate;
  // Bounded queues keep snapshots of an overloaded model small.
  options.line_limit = ReadReplicaLoad::queue_limit;
  options.log_limit = 4 * ReadReplicaLoad::queue_limit;
  return options;
}

double error_share(const Tally& tally) {
  if (tally.failed == 0) return 0;
  return static_cast<double>(tally.failed) / static_cast<double>(tally.failed + tally.answered());
}

std::vector<ReadReplicaLoad::Trial> try_routings(ReadReplicasOptions options, std::uint64_t seed) {
  std::vector<ReadReplicaLoad::Trial> trials;
  const auto measured = seconds(requests_per_trial / options.traffic.mean_rate);
  for (int routing = 0; routing < ReadReplicaLoad::routings; ++routing) {
    options.routing = static_cast<Routing>(routing);
    const Tally tally = try_out(options, Generator{seed}, measured / 8, measured);
    trials.push_back({tally.mean_ms(), tally.latencies.quantile(0.99), error_share(tally)});
  }
  return trials;
}

}  // namespace

Text ReadReplicaLoad::routing_label(int routing) {
  return routing_names[routing].label;
}

ReadReplicaLoad::ReadReplicaLoad(std::uint64_t seed)
    : seed_(seed), options_(initial_options()), test_(options_, Generator{seed}) {
  declare();
}

Control& ReadReplicaLoad::load_setting(Control& control) {
  return control.effect(Effect::applies_from_now_on).on_change([this] { apply(); });
}

void ReadReplicaLoad::declare() {
  load_setting(
      controls_.slider("rate", texts::rate, options_.traffic.mean_rate, {500, 20'000, 500}))
      .shown(Shown::in_scene)
      .value_text = [this] { return number_text(options_.traffic.mean_rate, 0); };
  load_setting(controls_.slider("read-share", texts::read_share, read_percent_, {0, 100, 1}))
      .shown(Shown::main);
  controls_.group(texts::group_reads);
  load_setting(controls_.choice("reads-go-to", texts::reads_go_to, options_.readers, readers));
  controls_.group({});
  // Links apply settings in the order of declaration, so this must stay last.
  load_setting(
      controls_.slider("replicas", texts::replicas, options_.replicas, {0, max_replicas, 1}))
      .shown(Shown::in_scene);
  const auto measure = [this] {
    start();
    had_burst_ = false;
  };
  controls_.button("measure", texts::measure, measure)
      .shown(Shown::in_scene)
      .when([this] { return !test_.under_load(); }, texts::load_flows);
  declare_moves();
  declare_experiments();
}

// Each of these also starts the load.
void ReadReplicaLoad::declare_moves() {
  controls_
      .button("add-replica", texts::add_replica, MarkKind::heal,
              [this] {
                ++options_.replicas;
                apply_under_load();
              })
      .shown(Shown::in_scene)
      .when([this] { return options_.replicas < max_replicas; }, texts::six_already);
  for (const int rate : admitted_rates) {
    controls_
        .button(phrase({"admit-", rate}), fill(texts::admit, {{"rate", rate}}),
                [this, rate] {
                  options_.traffic.mean_rate = rate;
                  apply_under_load();
                })
        .shown(Shown::in_scene)
        .when([this, rate] { return options_.traffic.mean_rate != rate; }, texts::admitted_already);
  }
}

void ReadReplicaLoad::start() {
  test_.start();
  recent_ = {};
  busy_times_.clear();
  sample_busy_times();
}

void ReadReplicaLoad::apply_under_load() {
  apply();
  if (!test_.under_load()) start();
}

void ReadReplicaLoad::declare_experiments() {
  controls_.group(texts::routing);
  controls_.choice("routing", texts::routing, options_.routing, routing_names)
      .in_experiment(texts::ask_routing)
      .effect(Effect::applies_from_now_on)
      .on_change([this] { restart_measurement(); });
  controls_.button("compare-routings", texts::compare_all, [this] { compare_routings(); })
      .shown(Shown::never);
  controls_.group(texts::section_trouble);
  load_setting(controls_.toggle("slow-replica", texts::slow_replica, slow_))
      .in_experiment(texts::ask_routing);
  load_setting(controls_.toggle("bursts", texts::bursts, bursts_)).in_experiment(texts::ask_storm);
  load_setting(controls_.toggle("retries", texts::retries, retries_))
      .shown(Shown::main)
      .in_experiment(texts::ask_storm);
  const auto send_spike = [this] {
    if (!test_.under_load()) start();
    test_.burst(spike_requests);
    had_burst_ = true;
  };
  controls_.button("burst", texts::at_once, MarkKind::conflict, send_spike).shown(Shown::in_scene);
  controls_.group({});
  controls_.choice("applying", texts::applying, options_.applying, applying_names)
      .shown(Shown::never)
      .on_change([this] { apply(); });
}

// Applies the controls to the load test, which restarts its measurement.
void ReadReplicaLoad::apply() {
  options_.traffic.seconds_on = burst_seconds;
  options_.traffic.seconds_off = bursts_ ? burst_seconds : 0;
  options_.read_share = read_percent_ / 100;
  options_.first_replica_speed = slow_ ? slow_speed : 1;
  options_.retries = retries_ ? retry_policy : Retries{};
  restart_measurement();
  trials_.clear();
}

void ReadReplicaLoad::restart_measurement() {
  test_.change(options_);
  had_burst_ = false;
  busy_times_.clear();
  sample_busy_times();
  recent_.second.reset();
  if (!test_.under_load()) recent_.nodes.clear();
}

void ReadReplicaLoad::simulate(Milliseconds time) {
  for (Milliseconds passed = 0ms; passed < time;) {
    const Trouble before = test_.trouble();
    const auto until_reading = reading_period - (test_.elapsed() + reading_lead) % reading_period;
    const Microseconds advanced{
        test_.advance(std::min<std::int64_t>(Microseconds{time - passed}.count(), until_reading))};
    if (advanced.count() == until_reading) take_readings();
    passed += std::chrono::floor<Milliseconds>(advanced);
    record_events(before, now() + passed);
  }
}

void ReadReplicaLoad::sample_busy_times() {
  using distributed::queueing::Job;
  const auto at = test_.database().now();
  BusyTimes sample{.at = static_cast<double>(at)};
  for (std::uint32_t node = 0; node <= options_.replicas; ++node) {
    const auto& server = test_.database().server(node);
    sample.reading[node] = static_cast<double>(server.busy_time(Job::read, at));
    sample.writing[node] =
        static_cast<double>(server.busy_time(Job::write, at) + server.busy_time(Job::apply, at));
  }
  if (busy_times_.size() > periods_per_gauge) busy_times_.erase(busy_times_.begin());
  busy_times_.push_back(sample);
}

// The load test's own averages would still show an overload long after it has ended.
void ReadReplicaLoad::take_readings() {
  sample_busy_times();
  const BusyTimes& first = busy_times_.front();
  const BusyTimes& last = busy_times_.back();
  const double time = last.at - first.at;
  recent_.nodes.clear();
  for (std::uint32_t node = 0; node <= options_.replicas; ++node) {
    recent_.nodes.push_back({.reading = (last.reading[node] - first.reading[node]) / time,
                             .writing = (last.writing[node] - first.writing[node]) / time});
  }
  if ((test_.elapsed() + reading_lead) % seconds(1) != 0) return;
  const Tally second = test_.database().tally();
  const auto rounded = [](std::uint64_t count) {
    return 10 * std::round(static_cast<double>(count) / 10);
  };
  const RetryRates retries{.reads = rounded(second.read_retries),
                           .writes = rounded(second.attempts - second.sent - second.read_retries)};
  recent_.second =
      Recent::Second{second.throughput(), error_share(second), second.mean_ms(), retries};
}

ReadReplicaLoad::RetryRates ReadReplicaLoad::retry_rates() const {
  if (!troubled_by(Trouble::storm) || !recent_.second) return {};
  return recent_.second->retries;
}

void ReadReplicaLoad::record_events(Trouble before, Milliseconds at) {
  const Trouble trouble = test_.trouble();
  if (trouble != before && trouble == Trouble::storm) {
    record_.mark(at, MarkKind::conflict, "storm", texts::event_storm);
  } else if (trouble != before && trouble == Trouble::refusing) {
    record_.mark(at, MarkKind::lost, "refused", texts::event_refused);
  } else if (trouble != before) {
    record_.mark(at, MarkKind::heal, "recovered", texts::event_recovered);
  }
  if (test_.measured() == first_measurement) record_measurement("looked", texts::event_looked, at);
  if (!test_.under_load()) record_measurement("measured", texts::event_measured, at);
}

void ReadReplicaLoad::record_measurement(const char* id, Text what, Milliseconds at) {
  const Tally tally = test_.tally();
  if (tally.answered() == 0) what = texts::event_no_replies;
  record_.mark(at, test_.trouble() == Trouble::none ? MarkKind::settled : MarkKind::lost, id,
               fill(what, {{"rate", number_text(tally.throughput(), 0)},
                           {"time", number_text(tally.mean_ms())}}));
}

double ReadReplicaLoad::peak_rate(int replicas) const {
  return request_capacity(options_, static_cast<std::uint32_t>(replicas));
}

double ReadReplicaLoad::gain_of(int replica) const {
  return std::round(peak_rate(replica)) - std::round(peak_rate(replica - 1));
}

distributed::queueing::LoadTest::Waiting ReadReplicaLoad::queue(std::uint32_t node) const {
  if (nothing_measured() && !test_.under_load()) return {};
  auto waiting = test_.waiting(node);
  // A shared queue is shown divided among the nodes that it feeds.
  const auto shared = static_cast<std::uint32_t>(test_.database().waiting());
  if (test_.database().reads(node)) waiting.requests += shared / readers_of(options_);
  return waiting;
}

bool ReadReplicaLoad::shares_queue(std::uint32_t node) const {
  return options_.routing == distributed::queueing::Routing::one_queue &&
         node <= options_.replicas && test_.database().reads(node);
}

std::size_t ReadReplicaLoad::queue_capacity(std::uint32_t node) const {
  return queue_limit / (shares_queue(node) ? readers_of(options_) : 1);
}

double ReadReplicaLoad::queued_read_share(std::uint32_t node) const {
  if (node > 0) return queue(node).requests / std::max<double>(1, queue(node).all());
  // The leader serves requests in order, so its queue has the same mix as its work.
  const auto work = recent_.nodes.empty() ? test_.figures(0) : recent_.nodes.front();
  return work.busy() > 0 ? work.reading / work.busy() : 0;
}

bool ReadReplicaLoad::troubled_by(Trouble trouble) const {
  if (nothing_measured() || test_.trouble() != trouble) return false;
  // trouble() describes the last whole second, and the queues may have drained since.
  std::uint32_t longest = 0;
  for (std::uint32_t node = 0; node <= options_.replicas; ++node)
    longest = std::max(longest, queue(node).all());
  if (trouble == Trouble::storm && (!retries_ || longest < queue_limit / 10)) return false;
  if (test_.elapsed() >= seconds(1)) return true;
  // For a second after a change, trouble() still describes the previous settings.
  const Tally tally = test_.tally();
  return tally.refused + tally.wasted > 0;
}

std::size_t ReadReplicaLoad::served_in_time(std::uint32_t node) const {
  if (!retries_) return queue_limit;
  const double rate = service_rate * (node == 1 ? options_.first_replica_speed : 1);
  return static_cast<std::size_t>(rate * distributed::simulation::to_seconds(retry_policy.timeout));
}

double ReadReplicaLoad::accepted_writes() const {
  return load_of(options_, 0).writes / std::max(1.0, utilisation_law(options_, 0));
}

bool ReadReplicaLoad::routes_around_slow_replica() const {
  const bool ignores_load = options_.routing == Routing::round_robin ||
                            options_.routing == Routing::random ||
                            options_.routing == Routing::sticky;
  return has_slow_replica() && readers_of(options_) > 1 && !ignores_load;
}

// A policy that watches the queues gives each node reads roughly in proportion to its spare time.
double ReadReplicaLoad::reads_at(std::uint32_t node) const {
  const auto [even_reads, writes] = load_of(options_, node);
  if (!routes_around_slow_replica() || writes >= service_rate) return even_reads;
  const double speed = node == 1 ? slow_speed : 1;
  const double spare = std::max(0.0, speed * service_rate - writes);
  return even_reads * readers_of(options_) * spare / read_capacity(options_);
}

double ReadReplicaLoad::capacity() const {
  const double usual = peak_rate(nodes() - 1);
  if (!has_slow_replica()) return usual;
  const double rate = options_.traffic.mean_rate;
  if (!routes_around_slow_replica())
    return rate / std::max(rate / usual, utilisation_law(options_, 1));
  const double count = readers_of(options_);
  const double pooled = usual * (count - 1 + slow_speed) / count;
  // However few reads it gets, the slow replica must apply every write.
  const double time_per_request = (1 - options_.read_share) / (slow_speed * service_rate);
  return 1 / std::max(1 / pooled, time_per_request);
}

bool ReadReplicaLoad::has_uneven_load() const {
  return bursts_ || options_.routing == Routing::sticky || routes_around_slow_replica();
}

ReadReplicaLoad::Demand ReadReplicaLoad::busiest_node() const {
  const RetryRates retries = retry_rates();
  const auto demand = [&](Text heading, double writes, double reads, double speed) {
    return Demand{heading, writes, reads, reads > 0 ? retries.reads / readers_of(options_) : 0,
                  speed * service_rate};
  };
  const double reads = reads_at(0);
  const double writes = load_of(options_, 0).writes;
  const bool are_alike = options_.readers == Readers::all && accepted_writes() == writes &&
                         !slow_ && retries.writes == 0;
  Demand leader = demand(are_alike ? texts::load_of_all : texts::load_of_leader, writes, reads, 1);
  leader.retries += retries.writes;
  Text heading = options_.routing == Routing::sticky ? texts::load_of_average : texts::load_of_each;
  if (slow_) heading = texts::load_of_slow;
  const Demand replica =
      demand(heading, accepted_writes(), reads_at(1), options_.first_replica_speed);
  return options_.replicas > 0 && replica.utilization() > leader.utilization() ? replica : leader;
}

// The leader rejects writes while any replica's backlog is full.
bool ReadReplicaLoad::throttles_writes() const {
  if (nothing_measured() || test_.trouble() == Trouble::none) return false;
  for (std::uint32_t node = 0; node <= options_.replicas; ++node) {
    if (4 * queue(node).log >= 3 * options_.log_limit) return true;
  }
  return false;
}

bool ReadReplicaLoad::analytic_model_applies() const {
  const Tally tally = test_.tally();
  const bool retried = nothing_measured() || tally.attempts > tally.sent;
  return !had_burst_ && !test_.drains() && !(retries_ && retried);
}

double ReadReplicaLoad::limit() const {
  if (options_.readers == Readers::leader) return 1;
  return distributed::speedup_limit({service_rate, options_.read_share});
}

const std::vector<ReadReplicaLoad::Trial>& ReadReplicaLoad::routing_study() const {
  auto settings = std::tuple{seed_,
                             options_.traffic.mean_rate,
                             read_percent_,
                             options_.readers,
                             options_.replicas,
                             options_.applying,
                             slow_,
                             bursts_};
  static decltype(settings) studied;
  static std::vector<Trial> trials;
  if (settings != studied) {
    Options options = options_;
    options.retries = {};
    trials = try_routings(options, seed_);
    studied = settings;
  }
  return trials;
}

ReadReplicaLoad::Seconds ReadReplicaLoad::spike_study(Clients clients) {
  constexpr int spike_second = 3;
  constexpr int last_second = 10;
  Options options = initial_options();
  if (clients == Clients::retry) options.retries = retry_policy;
  distributed::queueing::LoadTest test(options, Generator{1});
  test.start();
  for (int second = 0; second < last_second; ++second) {
    if (second == spike_second) test.burst(spike_requests);
    test.advance(seconds(1));
  }
  return test.seconds();
}

void ReadReplicaLoad::compare_routings() {
  trials_ = try_routings(options_, seed_);
  std::vector<std::string> means;
  means.reserve(trials_.size());
  int routing = 0;
  for (const Trial& trial : trials_) {
    means.push_back(fill(texts::routing_and_mean, {{"routing", routing_label(routing++)},
                                                   {"mean", number_text(trial.mean)}}));
  }
  record_.mark(now(), MarkKind::settled, "compared",
               fill(texts::event_compared, {{"means", list_of(means)}}));
}

}  // namespace microsims
