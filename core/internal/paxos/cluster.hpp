#pragma once
// Two proposers and three acceptors on a simulated network. Nodes 0 and 1 are the proposers, and
// each wants its own node number to be the chosen value. Nodes 2 to 4 are the acceptors.
//
// A rejected proposer retries with a higher ballot, up to a limit. One that gives up, or hears from
// too few acceptors, waits until it is told to propose again.

#include <array>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "../../simulation/cluster.hpp"
#include "acceptor.hpp"
#include "proposer.hpp"

namespace distributed::paxos {

using simulation::NodeId;
using simulation::Time;

struct Options {
  Adoption adoption = Adoption::on;
  Time max_backoff = 0;  ///< a rejected proposer waits a random time up to this long
  Time jitter = 0;       ///< each message is delayed by a random time up to this long
  int max_retries = 50;  ///< after this many, a rejected proposer gives up and is idle
};

/// A notable step in a ballot, as reported by Cluster::take_events().
struct Event {
  enum class Kind : std::uint8_t { started, proposed, accepted, chosen, rejected };
  Kind kind;
  NodeId node;  ///< the acceptor for `accepted` and `chosen`, and otherwise the proposer
  Proposal proposal;
};

class Cluster : public simulation::Cluster<Message> {
 public:
  static constexpr NodeId first_acceptor = proposer_count, size = first_acceptor + acceptor_count;

  Cluster(const Options& initial_options, Generator rng);

  Options options;

  /// Starts a new ballot, unless the proposer is down.
  void propose(NodeId proposer);
  /// Like propose(), but each request is held until deliver() sends it, both in this ballot and in
  /// its retries.
  void propose_by_hand(NodeId proposer);
  /// Sends the request that is waiting on a link, if there is one.
  void deliver(NodeId proposer, NodeId acceptor);
  /// Makes an acceptor forget its promise and its value, which Paxos assumes can't happen.
  void erase_disk(NodeId acceptor) { acceptors_.at(acceptor - first_acceptor) = {}; }
  /// Starts proposer 0 now and proposer 1 half a retry cycle later, so that each one's Prepare
  /// arrives between the other's Prepare and Accept.
  void start_duel();
  void crash(NodeId node);
  void restart(NodeId node) { network().restart(node); }
  bool settled() const { return next_event() == simulation::never; }
  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  const Proposer& proposer(NodeId node) const { return proposers_.at(node); }
  const Acceptor& acceptor(NodeId node) const { return acceptors_.at(node - first_acceptor); }
  /// The previously accepted proposal that the acceptor reported in phase 1 of the proposer's
  /// current ballot. If there is none, its exists() is false.
  const Proposal& report(NodeId proposer, NodeId acceptor) const {
    return reports_.at(proposer).at(acceptor - first_acceptor);
  }
  bool is_by_hand(NodeId proposer) const { return is_by_hand_.at(proposer); }
  /// The request that waits for deliver(). A newer one replaces it, as if the older one were lost.
  const std::optional<Message>& waiting(NodeId proposer, NodeId acceptor) const {
    return waiting_.at(proposer).at(acceptor - first_acceptor);
  }
  /// Every value that a majority has accepted in one ballot, in order. This is an observer's view:
  /// the nodes may not know yet.
  const std::vector<Value>& chosen() const { return chosen_; }
  /// The contents of one of the last 600 messages. Null for an older message or a duplicate.
  const Message* contents(simulation::MessageId message) const;
  std::vector<Event> take_events() { return std::exchange(events_, {}); }

 private:
  friend class simulation::Simulation<Message>;
  void receive(NodeId from, NodeId to, const Message& message);
  void timer(NodeId node, std::uint64_t /*token*/) { start_ballot(node); }

  void begin(NodeId proposer, bool by_hand);
  void start_ballot(NodeId proposer);
  void receive_request(NodeId from, NodeId to, const Message& request);
  void receive_reply(NodeId from, NodeId to, const Message& reply);
  void send(NodeId from, NodeId to, const Message& message);
  void broadcast(NodeId from, const Message& message);

  std::array<Proposer, proposer_count> proposers_{{{0, 0}, {1, 1}}};
  std::array<Acceptor, acceptor_count> acceptors_{};
  std::array<std::array<Proposal, acceptor_count>, proposer_count> reports_{};
  std::array<int, proposer_count> retries_{};
  std::array<bool, proposer_count> is_by_hand_{};
  std::array<std::array<std::optional<Message>, acceptor_count>, proposer_count> waiting_{};
  std::map<Ballot, AcceptorSet> votes_;
  std::vector<Value> chosen_;
  std::map<simulation::MessageId, Message> recent_messages_;
  std::vector<Event> events_;
};

}  // namespace distributed::paxos
