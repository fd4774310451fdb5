#include "election/bully.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "text/error.hpp"

namespace distributed::election {
namespace {

using Kind = ElectionMessage::Kind;

simulation::Network network_of(const BullyOptions& options) {
  validate_positive("Bully: the answer timeout", options.answer_timeout);
  validate_at_least("Bully: the heartbeat interval", options.heartbeat_interval, 0);
  validate_between("Bully: timeout_low", options.timeout_low, 1, options.timeout_high);
  return {options.nodes, options.latency};
}

}  // namespace

BullyMessages bully_messages(const std::vector<bool>& up, NodeId starter) {
  if (starter >= up.size()) throw_out_of_range("bully_messages: there is no such starter");
  if (!up[starter]) throw_invalid_argument("bully_messages: the starter must be up");
  BullyMessages messages;
  std::uint64_t live_above = 0;
  for (std::size_t p = up.size(); p-- > starter;) {
    if (!up[p]) continue;
    if (live_above == 0) messages.coordinator = p;
    messages.election += up.size() - 1 - p;
    messages.answer += live_above;
    ++live_above;
  }
  return messages;
}

Bully::Bully(const BullyOptions& options, Generator rng)
    : Cluster(network_of(options), rng), options_(options), nodes_(options.nodes) {
  for (NodeId node = 0; node < size(); ++node) listen(node);
}

void Bully::start_election(NodeId node) {
  if (!up(node) || holds_election(node)) return;
  Node& self = nodes_[node];
  act(node, self.process.start(node, size()));
}

void Bully::act(NodeId node, BullyProcess::Next next) {
  Node& self = nodes_[node];
  switch (next) {
    case BullyProcess::Next::nothing:
      break;
    case BullyProcess::Next::ask_above:
      self.coordinator.reset();
      for (NodeId above = node + 1; above < size(); ++above) {
        send(node, above, Kind::election, self.process.round());
      }
      set_answer_timer(node);
      break;
    case BullyProcess::Next::lead:
      lead(node);
      break;
  }
}

void Bully::crash(NodeId node) {
  network().crash(node);
  nodes_[node].process.settle();
  nodes_[node].coordinator.reset();
  nodes_[node].deadline = simulation::never;
}

void Bully::restart(NodeId node) {
  if (up(node)) return;
  network().restart(node);
  start_election(node);
}

std::vector<NodeId> Bully::coordinators() const {
  return indexes_where(size(), [&](NodeId node) { return up(node) && coordinator(node) == node; });
}

bool Bully::agrees() const {
  const auto are_alike = [this](NodeId a, NodeId b) { return coordinator(a) == coordinator(b); };
  return live_nodes_agree(*this, size(), are_alike);
}

bool Bully::settled() const {
  for (NodeId node = 0; node < size(); ++node) {
    if (!up(node)) continue;
    if (holds_election(node)) return false;
    auto highest = static_cast<NodeId>(size() - 1);
    while (highest > node && !(up(highest) && network().connected(highest, node))) --highest;
    if (options_.heartbeat_interval > 0 && coordinator(node) != highest) return false;
  }
  const auto messages = in_flight();
  return std::all_of(messages.begin(), messages.end(),
                     [](const auto& message) { return message.kind == Kind::heartbeat; });
}

void Bully::set_timeout(NodeId node, Time delay) {
  Node& self = nodes_.at(node);
  if (self.deadline == simulation::never) return;
  delay = std::clamp<Time>(delay, 0, simulation::end_of_time);
  self.waits_since = now();
  self.deadline = now() + delay;
  set_timer(node, delay);
}

void Bully::receive(NodeId from, NodeId to, const ElectionMessage& message) {
  Node& self = nodes_[to];
  switch (message.kind) {
    case Kind::election: {
      send(to, from, Kind::answer, message.term);
      // If the new coordinator's announcement may still be in flight, the sender will receive it,
      // so no new election is needed.
      const bool settled = self.coordinator && now() - self.settled_at <= options_.answer_timeout;
      if (!settled) start_election(to);
      break;
    }
    case Kind::answer:
      if (self.process.answered(message.term)) set_answer_timer(to);
      break;
    case Kind::coordinator:
      self.settled_at = now();
      self.process.settle();
      self.coordinator = from;
      listen(to);
      break;
    default:  // a heartbeat; if two coordinators send them after a partition, the higher one wins
      if (self.process.holds_election() || (self.coordinator && from < *self.coordinator)) break;
      self.coordinator = from;
      listen(to);
      break;
  }
}

void Bully::timer(NodeId node, std::uint64_t token) {
  Node& self = nodes_[node];
  if (token != self.timer_set) return;
  if (self.process.holds_election()) {
    act(node, self.process.waited(node, size()));
  } else if (self.coordinator == node) {
    beat(node);
  } else {
    start_election(node);
  }
}

void Bully::lead(NodeId node) {
  Node& self = nodes_[node];
  self.process.settle();
  self.coordinator = node;
  self.settled_at = now();
  self.deadline = simulation::never;
  for (NodeId below = 0; below < node; ++below) send(node, below, Kind::coordinator);
  if (options_.heartbeat_interval > 0) set_timer(node, options_.heartbeat_interval);
}

void Bully::beat(NodeId node) {
  for (NodeId below = 0; below < node; ++below) send(node, below, Kind::heartbeat);
  set_timer(node, options_.heartbeat_interval);
}

// Waits for the next heartbeat, if heartbeats are enabled.
void Bully::listen(NodeId node) {
  ++nodes_[node].timer_set;
  if (options_.heartbeat_interval == 0) return;
  nodes_[node].deadline = now();
  const auto timeout = simulation::Latency::uniform(options_.timeout_low, options_.timeout_high);
  set_timeout(node, timeout.draw(simulation_.chance()));
}

void Bully::send(NodeId from, NodeId to, Kind kind, std::uint32_t round) {
  messages_.election += kind == Kind::election;
  messages_.answer += kind == Kind::answer;
  messages_.coordinator += kind == Kind::coordinator;
  simulation_.send(from, to, {kind, false, round});
}

void Bully::set_timer(NodeId node, Time delay) {
  simulation_.set_timer(node, delay, ++nodes_[node].timer_set);
}

void Bully::set_answer_timer(NodeId node) {
  nodes_[node].deadline = simulation::never;
  set_timer(node, nodes_[node].process.patience(options_.answer_timeout));
}

}  // namespace distributed::election
