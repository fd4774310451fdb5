#include "growth/grown_database.hpp"

#include <algorithm>

#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed::growth {

using simulation::seconds, simulation::Time, simulation::to_seconds;

namespace {

constexpr Time timeout = seconds(1);
constexpr double second_looks = 0.05;  // fraction of reads that follow the customer's own write
constexpr double most_requests_simulated = 1e6;  // per second; the clock counts microseconds

}  // namespace

GrownDatabase::GrownDatabase(const Setup& setup, const Demand& demand, Generator rng,
                             const Costs& costs)
    : rng_(rng) {
  change(setup, demand, costs);
}

// Abandons all waiting requests, so the queues start empty.
void GrownDatabase::change(const Setup& setup, const Demand& demand, const Costs& costs) {
  if (!(demand.requests <= most_requests_simulated)) {
    throw_out_of_range("grown database: ", demand.requests, " requests a second, must be at most ",
                       most_requests_simulated);
  }
  of_ = costs_of(setup, demand, costs);
  costs_ = costs;
  power_ = capacity(costs_.cores, setup.cores);
  hits_ = cache_hits(setup, demand, costs_);
  if (setup.replicas != setup_.replicas || setup.shards != setup_.shards) machines_.clear();
  setup_ = setup;
  demand_ = demand;
  machines_.resize(setup.machines());
  needed_ = static_cast<std::uint32_t>(setup.quorum().w);
  for (std::uint32_t i = 0; i < machines(); ++i) {
    machines_[i].free_at = now_;
    machines_[i].is_far = i % (1 + setup.replicas) > setup.replicas - setup.far_replicas();
  }
  shards_.resize(setup.shards);
  for (std::uint32_t shard = 0; shard < setup.shards; ++shard) count(shard);
  next_ =
      demand.requests > 0 ? now_ + seconds(exponential(rng_, demand.requests)) : simulation::never;
  recent_.clear();
  measure_anew();
}

void GrownDatabase::measure_anew() {
  since_ = now_;
  requests_ = answered_ = looks_ = old_looks_ = 0;
  latencies_.clear();
  for (Machine& machine : machines_) {
    machine.refused = machine.asked = 0;
    machine.worked = std::max(machine.free_at - now_, Time{0});  // queued work still counts
  }
}

void GrownDatabase::count(std::uint32_t shard) {
  Shard& self = shards_[shard] = {first_of(shard), {}};
  for (std::uint32_t i = first_of(shard); i < first_of(shard + 1); ++i) {
    if (!up(i)) continue;
    if (self.up.all() == 0) self.leader = i;
    ++(is_far(i) == is_far(self.leader) ? self.up.here : self.up.away);
  }
  Setup working = setup_;
  working.cache = cache_up();
  self.slowdown = slowdown(working, demand_, shard, self.up, costs_);
}

void GrownDatabase::set_cache_up(bool up) {
  cache_is_up_ = up;
  for (std::uint32_t shard = 0; shard < setup_.shards; ++shard) count(shard);
}

bool GrownDatabase::is_leader(std::uint32_t machine) const {
  return up(machine) && answers(shard_of(machine)) && shards_[shard_of(machine)].leader == machine;
}

void GrownDatabase::set_up(std::uint32_t machine, bool up) {
  if (machines_.at(machine).up == up) return;
  machines_[machine].up = up;
  machines_[machine].free_at = now_;
  count(shard_of(machine));
}

Time GrownDatabase::trip(std::uint32_t from, std::uint32_t to) const {
  if (from == to) return 0;
  return simulation::milliseconds(is_far(from) == is_far(to) ? costs_.near_ms : costs_.far_ms);
}

// Capped at a few hours, so that an expensive request cannot overflow the clock.
Time GrownDatabase::time_of(double work) const {
  return simulation::microseconds(std::min(work / power_, 1e10));
}

// Queues `work` on the machine. Returns when it will finish, or `never` if the machine rejects it.
Time GrownDatabase::serve(std::uint32_t machine, double work, bool can_refuse) {
  Machine& self = machines_[machine];
  ++self.asked;
  const Time begins = std::max(self.free_at, next_);
  if (can_refuse && begins - next_ > timeout) {
    ++self.refused;
    return simulation::never;
  }
  const Time takes = time_of(work * shards_[shard_of(machine)].slowdown);
  self.worked += takes;
  self.free_at = begins + takes;
  return self.free_at;
}

void GrownDatabase::scan(std::uint32_t machine) {
  Machine& self = machines_.at(machine);
  self.free_at =
      std::max(self.free_at, now_) + time_of(demand_.rows / setup_.shards * costs_.scanned_row);
  self.reports_until = self.free_at;
}

// The first machine of the same shard, starting at `machine`, that is up and not running a report.
// Returns `machine` if there is none.
std::uint32_t GrownDatabase::without_report(std::uint32_t machine) const {
  const std::uint32_t first = first_of(shard_of(machine)), count = 1 + setup_.replicas;
  for (std::uint32_t i = 0; i < count; ++i) {
    const std::uint32_t other = first + (machine - first + i) % count;
    if (up(other) && machines_[other].reports_until <= next_) return other;
  }
  return machine;
}

// Counts a read by a customer who has just written the row, and draws whether `machine` still lacks
// that write. Such a read is never a cache hit, because the write deleted the row from the cache.
void GrownDatabase::look_again(std::uint32_t machine) {
  ++looks_;
  if (is_leader(machine) || setup_.quorum().consistent()) return;
  const double behind =
      is_far(machine) == is_far(shards_[shard_of(machine)].leader) ? costs_.near_ms : costs_.far_ms;
  old_looks_ += exponential(rng_, 1 / costs_.second_look_ms) < behind;
}

// A read goes to a random machine that is up. With majority quorums, it goes to a random machine in
// the leader's region, which asks the nearest others until it has a majority.
GrownDatabase::Answer GrownDatabase::read(std::uint32_t shard, const WorkTimes& times) {
  const std::uint32_t first = first_of(shard), count = 1 + setup_.replicas;
  if (!answers(shard)) return {simulation::never, first};
  const std::uint32_t leader = shards_[shard].leader;
  const Copies& copies = shards_[shard].up;
  const auto is_near = [&, side = is_far(leader)](std::uint32_t i) { return is_far(i) == side; };
  std::uint32_t place = uniform_below(rng_, setup_.majority ? copies.here : copies.all());
  std::uint32_t reader = first;
  while (!up(reader) || (setup_.majority && !is_near(reader)) || place-- > 0) ++reader;
  reader = without_report(reader);
  Answer answer{serve(reader, work(times), true), reader};
  std::uint32_t left = needed_ - 1;
  for (const bool near : {true, false}) {
    for (std::uint32_t i = 1; left > 0 && i < count; ++i) {
      const std::uint32_t other = first + (reader - first + i) % count;
      if (!up(other) || is_near(other) != near) continue;
      --left;
      const Time done = serve(other, work(times), true);
      const bool refused = done == simulation::never || answer.at == simulation::never;
      answer.at = refused ? simulation::never : std::max(answer.at, done + trip(reader, other));
    }
  }
  return answer;
}

// A write is acknowledged once the leader and enough replicas for a quorum have applied it.
GrownDatabase::Answer GrownDatabase::write(std::uint32_t shard) {
  const std::uint32_t first = first_of(shard), leader = shards_[shard].leader;
  if (!answers(shard)) return {simulation::never, first};
  Answer answer{serve(leader, work(of_.write), true), leader};
  if (answer.at == simulation::never) return answer;
  confirmed_.clear();
  for (std::uint32_t machine = first; machine < first_of(shard + 1); ++machine) {
    if (machine == leader || !up(machine)) continue;
    confirmed_.push_back(serve(machine, work(of_.write), false) + trip(leader, machine));
  }
  if (needed_ > 1) {
    const auto last = confirmed_.begin() + (static_cast<std::ptrdiff_t>(needed_) - 2);
    std::nth_element(confirmed_.begin(), last, confirmed_.end());
    answer.at = std::max(answer.at, *last);
  }
  return answer;
}

// A search goes to every shard and completes when the slowest one answers.
GrownDatabase::Answer GrownDatabase::search() {
  Answer slowest{0, 0};
  for (std::uint32_t shard = 0; shard < setup_.shards; ++shard) {
    const Answer answer = read(shard, of_.search);
    if (answer.at > slowest.at) slowest = answer;
  }
  return slowest;
}

void GrownDatabase::request() {
  ++requests_;
  SampledRequest request{.at = next_};
  std::uint32_t shard = uniform_below(rng_, setup_.shards);
  Answer answer;
  if (bernoulli(rng_, demand_.write_share)) {
    request.work = Work::write;
    answer = write(shard);
  } else {
    const bool searches = bernoulli(rng_, costs_.search_share);
    const bool is_hot = demand_.hot_share > 0 && bernoulli(rng_, demand_.hot_share);
    if (is_hot) shard = 0;
    const Time asks_cache = cache_up() && !searches ? simulation::milliseconds(costs_.cache_ms) : 0;
    if (searches) {
      request.work = Work::search;
      answer = search();
    } else if (cache_up() && bernoulli(rng_, is_hot ? hits_.hot : hits_.others)) {
      request.cached = true;
      answer = {next_ + asks_cache, first_of(shard)};
    } else {
      answer = read(shard, of_.read);
      if (answer.at != simulation::never) answer.at += asks_cache;
      if (answers(shard) && bernoulli(rng_, second_looks)) look_again(answer.machine);
    }
  }
  request.machine = answer.machine;
  request.refused = answer.at == simulation::never;
  request.answered_at = request.refused ? next_ : answer.at;
  sample(request);
  if (request.refused) return;
  ++answered_;
  latencies_.add(simulation::to_milliseconds(answer.at - next_));
}

void GrownDatabase::sample(const SampledRequest& request) {
  constexpr double kept = 10;  // samples per second
  due_ += std::min(1., kept / demand_.requests);
  if (due_ < 1) return;
  due_ -= 1;
  forget_samples(request.at);
  recent_.push_back(request);
}

void GrownDatabase::forget_samples(Time now) {
  while (!recent_.empty() && recent_.front().at <= now - seconds(4)) recent_.pop_front();
}

void GrownDatabase::advance_to(Time time) {
  time = std::min(time, simulation::end_of_time);
  while (next_ <= time) {
    request();
    next_ += seconds(exponential(rng_, demand_.requests));
  }
  now_ = std::max(now_, time);
  forget_samples(now_);
}

Gauges GrownDatabase::gauges() const {
  Gauges measured = growth::gauges(setup_, demand_, costs_);  // analytic defaults
  for (std::uint32_t shard = 0; shard < setup_.shards; ++shard) {
    measured.at_risk_seconds =
        std::max(measured.at_risk_seconds, at_risk_seconds(setup_, shards_[shard].up, costs_));
  }
  measured.at_risk =
      demand_.requests * demand_.write_share / setup_.shards * measured.at_risk_seconds;
  if (requests_ == 0) return measured;
  measured.p99_ms = latencies_.quantile(0.99);
  measured.answered_share = static_cast<double>(answered_) / static_cast<double>(requests_);
  measured.stale_share =
      looks_ > 0 ? static_cast<double>(old_looks_) / static_cast<double>(looks_) : 0;
  return measured;
}

double GrownDatabase::busy(std::uint32_t machine) const {
  const Machine& self = machines_.at(machine);
  const Time worked = self.worked - std::max(self.free_at - now_, Time{0});
  return now_ > since_ ? std::clamp(to_seconds(worked) / to_seconds(now_ - since_), 0., 1.) : 0;
}

}  // namespace distributed::growth
