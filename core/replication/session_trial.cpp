#include "replication/session_trial.hpp"

#include <algorithm>

#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "replication/apply_schedule.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

using simulation::seconds;

// Time is in whole microseconds: with a higher rate all writes would fall into one microsecond.
constexpr double most_writes_a_second = 1e6;

bool is_time(double seconds) {
  return seconds >= 0;
}

const SessionLoad& validate(const SessionLoad& load) {
  if (load.ways.empty()) throw_invalid_argument("session trial: there is no replica");
  if (utilisation(load.apply) >= 1 || !is_time(load.read_after) || !is_time(load.read_every) ||
      !(load.window >= 0) || !std::all_of(load.ways.begin(), load.ways.end(), is_time)) {
    throw_out_of_range("session trial: replicas must keep up and times be at least 0");
  }
  return load;
}

void check_extent(const SessionLoad& load, int writes) {
  if (writes < 1 || load.reads_each < 1) {
    throw_invalid_argument("session trial: there must be a write, and a read after each");
  }
  const double each = load.read_after + load.read_every * load.reads_each;
  if (!(each * writes <= 1e12)) throw_out_of_range("session trial: it would overflow the clock");
  constexpr double most_commits = 1e8;
  if (load.apply.commit_rate > most_writes_a_second ||
      !(load.apply.commit_rate * each * writes <= most_commits)) {
    throw_out_of_range("session trial: ", load.apply.commit_rate, " writes a second for ",
                       each * writes, " s are too many: a million a second, 100 million in all");
  }
}

// The leader's log, and when each replica's readers see it.
class Replicas {
 public:
  explicit Replicas(const SessionLoad& load) : load_(load), applied_(load.ways.size()) {}

  std::uint32_t commit(Time at, Generator& rng) {
    for (std::size_t i = 0; i < applied_.size(); ++i) {
      applied_[i].append(at + seconds(load_.ways[i]),
                         seconds(exponential(rng, load_.apply.apply_rate)));
    }
    return static_cast<std::uint32_t>(applied_[0].size());
  }
  // How many writes the node's readers see at time `at`. Node 0 is the leader.
  std::uint32_t seen(NodeId node, Time at) const {
    const std::size_t all = applied_[0].size();
    return static_cast<std::uint32_t>(node == 0 ? all : applied_[node - 1].visible(at));
  }
  Time visible_at(NodeId node, std::uint32_t write) const {
    return node == 0 || write == 0 ? 0 : applied_[node - 1].visible_at(write - 1);
  }

 private:
  const SessionLoad& load_;
  std::vector<ApplySchedule> applied_;
};

}  // namespace

SessionTrial try_session(const SessionLoad& load, Remedy remedy, int writes, Generator& rng) {
  validate(load);
  check_extent(load, writes);
  Replicas replicas(load);
  Session session(remedy, 1, seconds(load.window));
  std::vector<NodeId> candidates;
  for (NodeId node = 1; node <= load.ways.size(); ++node) candidates.push_back(node);
  const double rate = load.apply.commit_rate;
  const Time forever = simulation::end_of_time;
  const auto gap = [&] { return rate > 0 ? seconds(exponential(rng, rate)) : forever; };

  SessionTrial trial;
  Time now = seconds(1), next = gap();
  // Advances to `at`, committing the other clients' writes up to then.
  const auto go_to = [&](Time at) {
    for (; next <= at; next += gap()) replicas.commit(next, rng);
    now = at;
  };
  for (int write = 0; write < writes; ++write) {
    go_to(now + seconds(load.read_every));
    const std::uint32_t own = replicas.commit(now, rng);
    session.wrote(own, now);
    for (int i = 0; i < load.reads_each; ++i) {
      go_to(now + seconds(i == 0 ? load.read_after : load.read_every));
      const Session::Plan plan = session.next_read(0, candidates, rng, now);
      const Time wait = std::max<Time>(0, replicas.visible_at(plan.node, plan.needs) - now);
      const std::uint32_t seen = std::max(replicas.seen(plan.node, now), plan.needs);
      trial.backwards += session.goes_back(seen);
      trial.at_leader += plan.node == 0;
      if (i == 0) {
        trial.missed += session.misses_own_write(seen);
        trial.mean_wait += simulation::to_seconds(wait);
      }
      session.saw(seen);
    }
  }
  trial.missed /= writes;
  trial.mean_wait /= writes;
  trial.backwards /= double(writes) * load.reads_each;
  trial.at_leader /= double(writes) * load.reads_each;
  return trial;
}

double missed_by_law(const SessionLoad& load) {
  double sum = 0;
  for (const double way : validate(load).ways) {
    sum += lag_exceeds_probability(load.apply, load.read_after - way);
  }
  return sum / static_cast<double>(load.ways.size());
}

double mean_wait_by_law(const SessionLoad& load) {
  double sum = 0;
  for (const double way : validate(load).ways) {
    const double since = load.read_after - way;
    sum += mean_position_wait(load.apply, since) + std::max(0.0, -since);
  }
  return sum / static_cast<double>(load.ways.size());
}

}  // namespace distributed::replication
