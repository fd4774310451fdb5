#include "cluster.hpp"

#include <algorithm>

#include "../invariant.hpp"
#include "../lists.hpp"

namespace distributed::paxos {
namespace {

using simulation::Latency;
using simulation::milliseconds;

// The one-way delay to each acceptor. They differ so that replies arrive in a definite order.
constexpr Time link_delays[acceptor_count] = {milliseconds(28), milliseconds(31), milliseconds(34)};
// A promise or an acceptance waits for the disk, but a rejection doesn't. That leaves a proposer
// open to preemption for more than half of its retry cycle, which is what lets a duel last.
constexpr Time disk_write = milliseconds(30);
// Phase 1 ends with the second promise, and phase 2 with the first rejection.
constexpr Time retry_cycle = 2 * link_delays[1] + disk_write + 2 * link_delays[0];

constexpr std::size_t max_recent_messages = 600;

}  // namespace

Cluster::Cluster(const Options& initial_options, Generator rng)
    : simulation::Cluster<Message>({size, Latency::constant(0)}, rng), options(initial_options) {}

void Cluster::propose(NodeId proposer) {
  begin(proposer, false);
}

void Cluster::propose_by_hand(NodeId proposer) {
  begin(proposer, true);
}

void Cluster::deliver(NodeId proposer, NodeId acceptor) {
  const auto request = std::exchange(waiting_.at(proposer).at(acceptor - first_acceptor), {});
  if (request) send(proposer, acceptor, *request);
}

void Cluster::begin(NodeId proposer, bool by_hand) {
  if (!up(proposer)) return;
  is_by_hand_.at(proposer) = by_hand;
  waiting_[proposer] = {};
  simulation_.cancel_timers(proposer);
  retries_.at(proposer) = 0;
  start_ballot(proposer);
}

void Cluster::start_ballot(NodeId proposer) {
  const Message request = proposers_.at(proposer).prepare();
  invariant(request.ballot != proposers_[1 - proposer].ballot, "proposers never share a ballot");
  reports_[proposer] = {};
  events_.push_back({Event::Kind::started, proposer, {request.ballot}});
  broadcast(proposer, request);
}

void Cluster::start_duel() {
  propose(0);
  simulation_.set_timer(1, retry_cycle / 2, 0);
}

void Cluster::crash(NodeId node) {
  network().crash(node);
  simulation_.cancel_timers(node);
  if (node >= first_acceptor) return;
  proposers_[node].crash();
  waiting_[node] = {};
  reports_[node] = {};
}

const Message* Cluster::contents(simulation::MessageId message) const {
  const auto found = recent_messages_.find(message);
  return found == recent_messages_.end() ? nullptr : &found->second;
}

void Cluster::receive(NodeId from, NodeId to, const Message& message) {
  to < first_acceptor ? receive_reply(from, to, message) : receive_request(from, to, message);
}

void Cluster::receive_request(NodeId from, NodeId to, const Message& request) {
  Acceptor& self = acceptors_[to - first_acceptor];
  const Acceptor before = self;
  const Message reply = self.receive(request);
  invariant(self.promised >= before.promised, "an acceptor never lowers its promise");
  invariant(self.accepted == before.accepted || self.accepted.ballot >= before.promised,
            "an acceptor keeps its promise");
  invariant(self.accepted.ballot <= self.promised, "an accepted ballot counts as promised");
  for (const Acceptor& other : acceptors_) {
    invariant(other.accepted.ballot != self.accepted.ballot || other.accepted == self.accepted,
              "a ballot has only one value");
  }
  send(to, from, reply);
  if (reply.kind != Message::Kind::accepted) return;
  events_.push_back({Event::Kind::accepted, to, reply.proposal});
  AcceptorSet& votes = votes_[reply.ballot];
  if (is_majority(votes)) return;
  votes |= only(to - first_acceptor);
  if (!is_majority(votes)) return;
  if (!contains(chosen_, reply.proposal.value)) chosen_.push_back(reply.proposal.value);
  events_.push_back({Event::Kind::chosen, to, reply.proposal});
}

void Cluster::receive_reply(NodeId from, NodeId to, const Message& reply) {
  Proposer& self = proposers_[to];
  if (!self.awaits(reply)) return;
  if (self.phase == Proposer::Phase::preparing && reply.proposal.exists()) {
    reports_[to][from - first_acceptor] = reply.proposal;
  }
  if (const auto request = self.receive(from - first_acceptor, reply, options.adoption)) {
    for (const Proposal& report : reports_[to]) {
      invariant(report.ballot <= self.reported.ballot, "a proposer knows the highest report");
    }
    events_.push_back({Event::Kind::proposed, to, request->proposal});
    broadcast(to, *request);
  } else if (self.phase == Proposer::Phase::rejected) {
    events_.push_back({Event::Kind::rejected, to, {self.ballot}});
    if (++retries_[to] > options.max_retries) return self.crash();
    simulation_.set_timer(to, Latency::uniform(0, options.max_backoff).draw(simulation_.chance()),
                          0);
  }
}

void Cluster::send(NodeId from, NodeId to, const Message& message) {
  const bool needs_disk =
      message.kind == Message::Kind::promise || message.kind == Message::Kind::accepted;
  const Time delay =
      link_delays[std::max(from, to) - first_acceptor] + (needs_disk ? disk_write : 0);
  network().set_latency(from, to, Latency::uniform(delay, delay + options.jitter));
  simulation_.send(from, to, message);
  recent_messages_[messages_sent()] = message;
  if (recent_messages_.size() > max_recent_messages) {
    recent_messages_.erase(recent_messages_.begin());
  }
}

void Cluster::broadcast(NodeId from, const Message& message) {
  if (is_by_hand_[from]) return waiting_[from].fill(message);
  for (NodeId to = first_acceptor; to < size; ++to) send(from, to, message);
}

}  // namespace distributed::paxos
