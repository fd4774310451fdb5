#include "queueing/read_replicas.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::queueing {
namespace {

using simulation::never;

}  // namespace

const ReadReplicasOptions& validate(const ReadReplicasOptions& options) {
  rate_in_burst(options.traffic);
  require_share("read replicas: the share of reads", options.read_share);
  require_nonnegative("read replicas: the speed", options.first_replica_speed);
  const bool rate = options.service_rate > 0 && options.service_rate < infinity;
  if (!rate || options.replication_delay < 0 || options.keys < 1 || options.sessions < 1) {
    throw_invalid_argument("read replicas: a node serves ", options.service_rate,
                           " a second, the delay is ", options.replication_delay, ", there are ",
                           options.keys, " keys and ", options.sessions, " sessions");
  }
  return options;
}

ReadReplicas::ReadReplicas(const ReadReplicasOptions& options, Generator rng)
    : arrivals_(validate(options).traffic, rng.split()),
      traits_(rng.split()),
      apply_work_(rng.split()),
      router_(options.routing, rng.split()),
      requests_(options.retries),
      read_share_(options.read_share),
      service_rate_(options.service_rate),
      delay_(options.replication_delay),
      sessions_(options.sessions),
      line_limit_(options.line_limit),
      log_limit_(options.log_limit),
      first_replica_speed_(options.first_replica_speed),
      readers_(options.readers),
      applying_(options.applying),
      nodes_(options.replicas + std::size_t{1}, Node{Server{options.applying}}),
      newest_(options.keys) {
  set_first_replica_speed();
}

void ReadReplicas::set_first_replica_speed() {
  if (nodes() > 1) set_speed(1, first_replica_speed_);
}

void ReadReplicas::change(const ReadReplicasOptions& options) {
  // After these checks, only the first setter can throw, so no change is left half done.
  validate(validate(options).retries);
  if (options.traffic != traffic()) set_traffic(options.traffic);
  set_read_share(options.read_share);
  set_replicas(options.replicas);
  set_readers(options.readers);
  set_routing(options.routing);
  set_applying(options.applying);
  set_retries(options.retries);
  first_replica_speed_ = options.first_replica_speed;
  set_first_replica_speed();
}

void ReadReplicas::advance_to(Time time) {
  time = std::min(time, simulation::end_of_time);
  for (;;) {
    // Simultaneous events are handled in this order: finished jobs, log entries reaching the
    // replicas, timeouts, retries, new requests.
    std::uint32_t next_node = 0;
    Time served = never;
    for (std::uint32_t node = 0; node < nodes(); ++node) {
      const Time done = nodes_[node].server.done_at();
      if (done < served) {
        served = done;
        next_node = node;
      }
    }
    const Time shipped = shipments_.empty() ? never : shipments_.front().at;
    const Time timeout = requests_.next_timeout(), retry = requests_.next_retry();
    const Time next =
        std::min(std::min(served, shipped), std::min(std::min(timeout, retry), arrivals_.next()));
    if (next > time) break;
    now_ = next;
    if (next == served) {
      finish(next_node);
    } else if (next == shipped) {
      const Job apply{.kind = Job::apply, .work = shipments_.front().work, .entered = now_};
      shipments_.pop();
      ++shipped_;
      for (std::uint32_t node = 1; node < nodes(); ++node) nodes_[node].server.add(apply, now_);
    } else if (next == timeout) {
      const Requests::Due due = requests_.pop_timeout();
      if (due.counts) {
        ++tally_.timeouts;
        attempt_failed(due.place);
      }
    } else if (next == retry) {
      const Requests::Due due = requests_.pop_retry();
      if (due.counts) {
        tally_.read_retries += requests_[due.place].is_read;
        send(due.place);
      }
    } else {
      arrivals_.pop();
      arrive();
    }
  }
  now_ = std::max(now_, time);
}

Time ReadReplicas::next_event() const {
  Time next = std::min({arrivals_.next(), requests_.next_timeout(), requests_.next_retry(),
                        shipments_.empty() ? never : shipments_.front().at});
  for (const Node& node : nodes_) next = std::min(next, node.server.done_at());
  return next;
}

void ReadReplicas::set_read_share(double share) {
  require_share("read replicas: the share of reads", share);
  read_share_ = share;
}

void ReadReplicas::set_replicas(std::uint32_t replicas) {
  const bool had_replica = nodes() > 1;
  std::vector<Job> orphans;
  while (nodes_.size() > replicas + std::size_t{1}) {
    const Server& gone = nodes_.back().server;
    if (gone.serving() && gone.current().kind == Job::read) orphans.push_back(gone.current());
    for (std::size_t i = 0; i < gone.requests().size(); ++i) orphans.push_back(gone.requests()[i]);
    nodes_.pop_back();
  }
  nodes_.resize(replicas + std::size_t{1}, {Server{applying_}, shipped_});
  for (const Job& job : orphans) {
    if (requests_.is_current(job.request, job.attempt)) attempt_failed(job.request);
  }
  feed_all_from_waiting();
  if (!had_replica) set_first_replica_speed();
}

void ReadReplicas::set_readers(Readers readers) {
  readers_ = readers;
  feed_all_from_waiting();
}

void ReadReplicas::burst(std::uint32_t requests) {
  for (std::uint32_t i = 0; i < requests; ++i) arrive();
}

bool ReadReplicas::reads(std::uint32_t node) const {
  return node >= first_reader() && node < end_of_readers();
}

Tally ReadReplicas::tally() const {
  Tally until_now = tally_;
  until_now.until = now_;
  return until_now;
}

Tally ReadReplicas::take_tally() {
  Tally taken = tally();
  tally_ = {};
  tally_.from = now_;
  return taken;
}

void ReadReplicas::arrive() {
  Request request;
  request.is_read = bernoulli(traits_, read_share_);
  request.session = uniform_below(traits_, sessions_);
  request.key = uniform_below(traits_, static_cast<std::uint32_t>(newest_.size()));
  request.work = 1e6 * exponential(traits_, service_rate_);
  request.first_sent_at = now_;
  ++tally_.sent;
  send(requests_.open(request));
}

void ReadReplicas::send(std::uint32_t place) {
  requests_.attempt(place, now_);
  ++tally_.attempts;
  Request& request = requests_[place];
  request.needs = newest_[request.key];
  const Job job{request.is_read ? Job::read : Job::write,
                place,
                request.attempt,
                request.key,
                request.work,
                now_};
  if (!request.is_read) {
    log_is_full() ? refuse(place) : enter(nodes_.front().server, job);
    return;
  }
  // A load balancer sees connections, but not the other work of its servers. With a shared queue, a
  // server takes a request only when it is idle.
  const bool one_line = router_.routing() == Routing::one_queue;
  lengths_.clear();
  for (std::uint32_t node = first_reader(); node < end_of_readers(); ++node) {
    const Server& server = nodes_[node].server;
    lengths_.push_back(one_line ? server.length() : server.connections());
  }
  const std::size_t picked = router_.pick(lengths_, request.session);
  if (picked < lengths_.size()) {
    enter(nodes_[first_reader() + picked].server, job);
  } else if (waiting_.size() < line_limit_) {
    waiting_.push(job);
  } else {
    refuse(place);
  }
}

void ReadReplicas::enter(Server& server, const Job& job) {
  if (server.connections() < line_limit_) {
    server.add(job, now_);
  } else {
    refuse(job.request);
  }
}

void ReadReplicas::refuse(std::uint32_t place) {
  ++tally_.refused;
  attempt_failed(place);
}

void ReadReplicas::attempt_failed(std::uint32_t place) {
  if (!requests_.give_up_attempt(place, now_)) ++tally_.failed;
}

void ReadReplicas::finish(std::uint32_t node) {
  const Job job = nodes_[node].server.finish();
  if (job.kind == Job::apply) {
    ++nodes_[node].applied;
  } else if (job.kind == Job::write) {
    newest_[job.key] = ++nodes_.front().applied;
    shipments_.push({later_by(now_, delay_), 1e6 * exponential(apply_work_, service_rate_)});
  }
  if (job.kind != Job::apply) answer(job, node);
  feed_from_waiting(node);
}

void ReadReplicas::answer(const Job& job, std::uint32_t node) {
  if (!requests_.is_current(job.request, job.attempt)) {
    ++tally_.wasted;
    return;
  }
  const Request& request = requests_[job.request];
  if (request.is_read) {
    ++tally_.reads;
    tally_.stale += nodes_[node].applied < request.needs;
  } else {
    ++tally_.writes;
  }
  const Time took = now_ - request.first_sent_at;
  tally_.microseconds += static_cast<std::uint64_t>(took);
  tally_.latencies.add(simulation::to_milliseconds(took));
  requests_.close(job.request);
}

// An idle server takes a request from the shared queue, even if the routing has changed since.
void ReadReplicas::feed_from_waiting(std::uint32_t node) {
  if (waiting_.empty() || !reads(node) || nodes_[node].server.length() > 0) return;
  nodes_[node].server.add(waiting_.front(), now_);
  waiting_.pop();
}

void ReadReplicas::feed_all_from_waiting() {
  for (std::uint32_t node = 0; node < nodes(); ++node) feed_from_waiting(node);
}

void ReadReplicas::set_applying(Applying applying) {
  applying_ = applying;
  for (Node& node : nodes_) node.server.set_applying(applying);
}

bool ReadReplicas::log_is_full() const {
  return std::any_of(nodes_.begin(), nodes_.end(),
                     [this](const Node& node) { return node.server.log().size() >= log_limit_; });
}

std::uint32_t ReadReplicas::first_reader() const {
  return readers_ == Readers::replicas && nodes() > 1 ? 1 : 0;
}

std::uint32_t ReadReplicas::end_of_readers() const {
  return readers_ == Readers::leader ? 1 : nodes();
}

}  // namespace distributed::queueing
