#include "replication/replica_set.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "random/distributions.hpp"
#include "replication/lost_writes.hpp"
#include "text/error.hpp"

namespace distributed::replication {

using simulation::Latency, simulation::milliseconds, simulation::never, simulation::seconds;

double ReplicaSetSettings::way(NodeId a, NodeId b) const {
  const std::array<double, nodes> ways{0, 0.5, 1, far ? 4 : 1.5};
  return std::max(ways.at(a), ways.at(b)) * link_ms / 1000;
}

void ReplicaSetSettings::set_ways(SingleLeader& cluster) const {
  if (cluster.size() < nodes) throw_out_of_range("ReplicaSet: the cluster needs ", nodes, " nodes");
  for (NodeId a = 0; a < nodes; ++a) {
    for (NodeId b = 0; b < nodes; ++b) {
      if (a != b) cluster.network().set_latency(a, b, Latency::constant(seconds(way(a, b))));
    }
  }
}

namespace {

SingleLeader begun(const ReplicaSetSettings& settings, Generator& rng) {
  SingleLeaderOptions options;
  options.nodes = ReplicaSetSettings::nodes;
  SingleLeader cluster(options, rng.split());
  settings.set_ways(cluster);
  for (std::size_t i = 0; i < ReplicaSet::writes_before; ++i) cluster.write(0);
  cluster.advance_to(seconds(1));
  cluster.record(true);
  return cluster;
}

}  // namespace

ReplicaSet::ReplicaSet(std::uint64_t seed)
    : rng_(seed), cluster_(begun(settings_, rng_)), origin_(cluster_.now()) {
  change(settings_);
}

void ReplicaSet::change(const Settings& settings) {
  validate_between("ReplicaSet: acks", settings.acks, 1, int{Settings::nodes} - 1);
  validate_positive("ReplicaSet: ack_timeout_ms", settings.ack_timeout_ms);
  validate_at_least("ReplicaSet: link_ms", settings.link_ms, 0);
  validate_at_least("ReplicaSet: apply_ms", settings.apply_ms, 0);
  validate_between("ReplicaSet: rate", settings.rate, 1, 1'000'000);
  // Ignore changes to apply_ms and rate, which don't affect the latency of a pending write.
  Settings same = settings;
  same.apply_ms = settings_.apply_ms;
  same.rate = settings_.rate;
  if (same != settings_) disturbed();
  if (settings.rate != settings_.rate) steady_since_ = never;
  settings_ = settings;
  settings_.set_ways(cluster_);
  cluster_.set_apply(Latency::exponential(0, milliseconds(settings_.apply_ms)));
  cluster_.change(settings_.mode, static_cast<std::size_t>(settings_.acks),
                  milliseconds(settings_.ack_timeout_ms));
  note();
}

void ReplicaSet::disturbed() {
  uneven_ = true;
  if (!own_.empty() && !own_.back().told) expected_latency_.reset();
}

std::uint32_t ReplicaSet::write(Time apply) {
  uneven_ = uneven_ && !cluster_.settled();
  const bool whole =
      cluster_.live() == Settings::nodes && !cut_ && !cluster_.degraded() && !uneven_;
  expected_latency_ = whole ? cluster_.law().latency_ms : std::nullopt;
  const bool runs_out = settings_.mode == ReplicationMode::semi_synchronous && expected_latency_ &&
                        *expected_latency_ > settings_.ack_timeout_ms;
  if (runs_out) expected_latency_.reset();
  own_.push_back({cluster_.write(0, apply)});
  return own_.back().number;
}

std::uint32_t ReplicaSet::read(std::optional<NodeId> node) {
  if (node && *node >= Settings::nodes) throw_out_of_range("ReplicaSet: there is no node ", *node);
  const auto may_ask = [&](NodeId each) { return node ? each == *node : cluster_.up(each); };
  std::vector<NodeId> candidates = indexes_where(size(), may_ask);
  if (candidates.empty()) candidates.push_back(leader());
  const Session::Plan plan = client_.next_read(leader(), candidates, rng_, now());
  // The read names the client's own write even if it does not wait for it: the answer then says
  // whether the node had it.
  const bool waits = plan.needs != 0;
  const std::uint32_t needs = waits ? newer_of(acknowledged_, read_) : acknowledged_;
  const std::uint32_t sent = own_.empty() ? 0 : own_.back().number;
  asked_.push_back({acknowledged_, read_, sent, sent != 0 && !own_.back().told});
  unread_.push_back(cluster_.read(plan.node, needs, waits ? patience : 0));
  return unread_.back();
}

// A delayed write has a lower number than those that overtook it, but comes after them in the log.
std::uint32_t ReplicaSet::newer_of(std::uint32_t a, std::uint32_t b) const {
  return cluster_.is_newer(a, b) ? a : b;
}

void ReplicaSet::come(Time at) {
  coming_.insert(std::upper_bound(coming_.begin(), coming_.end(), at), at);
}

void ReplicaSet::others_write() {
  steady_since_ = coming_.empty() ? now() : never;
  double since = exponential(rng_, settings_.rate);
  for (; since < 0.5; since += exponential(rng_, settings_.rate)) come(now() + seconds(since));
}

void ReplicaSet::burst() {
  steady_since_ = never;
  for (int i = 0; i < 10; ++i) come(now() + milliseconds(i));
}

void ReplicaSet::crash(NodeId node) {
  cluster_.crash(node);
  replace_dead_leader();
}

void ReplicaSet::restart(NodeId node) {
  cluster_.restart(node);
  replace_dead_leader();
}

void ReplicaSet::replace_dead_leader() {
  disturbed();
  take_over(cluster_.fail_over());
  note();
}

void ReplicaSet::cut_off_leader(bool cut) {
  disturbed();
  promotion_.reset();
  cut_.reset();
  if (cut) {
    cut_ = leader();
    cluster_.partition({{*cut_}});
    promotion_ = now() + missed_after;
  } else {
    cluster_.heal();
  }
  note();
}

void ReplicaSet::take_over(const std::optional<Failover>& failover) {
  if (!failover) return;
  ++failovers_;
  promotion_.reset();
  const NodeId before = failover->old_leader;
  // The new leader may have writes that an earlier failover lost, and may lack them like the old one.
  std::erase_if(lost_, [this](std::uint32_t write) { return !cluster_.writes()[write - 1].lost; });
  std::vector<std::uint32_t> newly_lost = failover->lost_confirmed;
  std::erase_if(newly_lost, [this](std::uint32_t write) { return contains(lost_, write); });
  lost_last_ = newly_lost.size();
  expected_lost_.reset();
  // The writes since the partition, plus those that were in flight to the new leader at the time.
  const double lag = settings_.way(before, failover->new_leader) +
                     (cut_ == before ? simulation::to_seconds(missed_after) : 0);
  if (others_are_writing() && steady_since_ <= now() - simulation::seconds(lag)) {
    const bool early = settings_.mode == ReplicationMode::asynchronous || degraded_;
    expected_lost_ = early ? expected_lost_writes(settings_.rate, lag) : 0;
  }
  events_.push_back({ReplicaSetEvent::promoted, failover->new_leader});
  const auto lose = [&](ReplicaSetEvent::Kind kind, const std::vector<std::uint32_t>& writes) {
    ever_lost_.insert(writes.begin(), writes.end());
    if (!writes.empty()) events_.push_back({kind, failover->new_leader, 0, writes});
  };
  lose(ReplicaSetEvent::lost, newly_lost);
  lose(ReplicaSetEvent::gone, failover->lost_unconfirmed);
  lost_.insert(lost_.end(), newly_lost.begin(), newly_lost.end());
}

bool ReplicaSet::is_own(std::uint32_t write) const {
  return std::any_of(own_.begin(), own_.end(), [=](const Own& own) { return own.number == write; });
}

const WriteRecord* ReplicaSet::last_own() const {
  return own_.empty() ? nullptr : &cluster_.writes()[own_.back().number - 1];
}

ReplicaSet::Outcome ReplicaSet::outcome(const NodeRead& read) const {
  const auto& [own, seen, sent, is_sent_pending, sees_last] = asked_.at(read.number - 1);
  const bool missed =
      !read.satisfied && (read.needs == own || cluster_.is_newer(own, read.version));
  const bool goes_back = cluster_.is_newer(seen, read.version);
  return {missed, goes_back, is_sent_pending && !sees_last, own, seen, sent, sees_last};
}

std::vector<const NodeRead*> ReplicaSet::answered_reads() const {
  std::vector<const NodeRead*> reads;
  for (const NodeRead& read : cluster_.reads()) {
    if (read.answered_at != never) reads.push_back(&read);
  }
  return reads;
}

int ReplicaSet::reads_that_are(bool Outcome::*bad) const {
  int count = 0;
  for (const NodeRead* read : answered_reads()) count += outcome(*read).*bad;
  return count;
}

std::vector<std::uint32_t> ReplicaSet::diverged() const {
  std::vector<std::uint32_t> writes;
  for (const Dropped& dropped : cluster_.dropped()) {
    for (const std::uint32_t write : dropped.writes) insert_once(writes, write);
  }
  return writes;
}

std::size_t ReplicaSet::longest_log() const {
  std::size_t longest = 0;
  for (NodeId node = 0; node < Settings::nodes; ++node) {
    longest = std::max(longest, cluster_.log(node).size());
  }
  return longest;
}

const NodeRead* ReplicaSet::served(NodeId node, Time at) const {
  for (const NodeRead& read : cluster_.reads()) {
    if (read.node == node && read.served_at == at) return &read;
  }
  return nullptr;
}

Time ReplicaSet::furthest_behind() const {
  Time furthest = 0;
  for (NodeId node = 0; node < Settings::nodes; ++node) {
    if (cluster_.up(node)) furthest = std::max(furthest, cluster_.lag_time(node));
  }
  return furthest;
}

Time ReplicaSet::next_event() const {
  Time next = cluster_.next_event();
  if (!coming_.empty()) next = std::min(next, coming_.front());
  if (promotion_) next = std::min(next, *promotion_);
  for (NodeId node = 0; node < Settings::nodes; ++node) {
    const std::size_t applied = cluster_.applied(node);
    if (applied == cluster_.log(node).size()) continue;
    next = std::min(next, cluster_.visible_at(node, cluster_.log(node)[applied].write));
  }
  return next;
}

void ReplicaSet::advance_to(Time time) {
  time = std::min(time, simulation::end_of_time);  // the clock never gets to a later event
  for (Time next = next_event(); next <= time; next = next_event()) {
    cluster_.advance_to(next);
    for (; !coming_.empty() && coming_.front() <= next; coming_.erase(coming_.begin())) {
      cluster_.write(0);
    }
    if (promotion_ && *promotion_ <= next) {
      promotion_.reset();
      take_over(cluster_.depose());
    }
    note();
  }
  cluster_.advance_to(time);
}

std::vector<ReplicaSetEvent> ReplicaSet::take_events() {
  return std::exchange(events_, {});
}

void ReplicaSet::note() {
  while (finished_ < own_.size() && own_[finished_].ended) ++finished_;
  for (std::size_t i = finished_; i < own_.size(); ++i) note_write(own_[i]);
  note_reads();
  note_cluster();
}

void ReplicaSet::note_write(Own& own) {
  const WriteRecord& write = cluster_.writes()[own.number - 1];
  constexpr unsigned all = (1u << Settings::nodes) - 1;
  for (NodeId node = 0; node < Settings::nodes; ++node) {
    const unsigned bit = 1u << node;
    const bool leads = node == leader();
    if (!(own.received & bit) && write.had(node)) {
      own.received |= bit;
      if (leads) own.applied |= bit;
      events_.push_back(
          {leads ? ReplicaSetEvent::committed : ReplicaSetEvent::received, node, own.number});
    }
    if (!(own.applied & bit) && cluster_.visible_at(node, own.number) <= now()) {
      own.applied |= bit;
      events_.push_back({ReplicaSetEvent::applied, node, own.number});
    }
  }
  if (!own.told && write.acknowledged_at != never) {
    own.told = true;
    acknowledged_ = newer_of(acknowledged_, own.number);
    client_.wrote(own.number, now());
    events_.push_back({.kind = ReplicaSetEvent::answered, .write = own.number});
  }
  own.ended = own.told && (own.applied == all || write.lost);
}

void ReplicaSet::note_reads() {
  std::erase_if(unread_, [&](std::uint32_t number) {
    const NodeRead& read = cluster_.reads()[number - 1];
    Asked& asked = asked_[number - 1];
    if (read.served_at == now() && asked.sent > 0) {
      asked.sees_last = cluster_.visible_at(read.node, asked.sent) <= now();
    }
    if (read.answered_at == never) return read.discarded_at != never;
    client_.saw(read.version);
    read_ = newer_of(read_, read.version);
    events_.push_back({ReplicaSetEvent::read, read.node, number});
    return true;
  });
}

void ReplicaSet::note_cluster() {
  for (; dropped_ < cluster_.dropped().size(); ++dropped_) {
    const Dropped& dropped = cluster_.dropped()[dropped_];
    events_.push_back({ReplicaSetEvent::diverged, dropped.node, 0, dropped.writes});
  }
  if (degraded_ == cluster_.degraded()) return;
  degraded_ = cluster_.degraded();
  if (degraded_) disturbed();
  events_.push_back({degraded_ ? ReplicaSetEvent::degraded : ReplicaSetEvent::restored, leader()});
}

}  // namespace distributed::replication
