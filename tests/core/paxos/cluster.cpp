#include "internal/paxos/cluster.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "internal/paxos/duel_study.hpp"

namespace distributed::paxos {
namespace {

void propose_and_wait(Cluster& cluster, NodeId proposer) {
  cluster.propose(proposer);
  cluster.advance_to(cluster.now() + simulation::seconds(1));
}

void deliver_and_wait(Cluster& cluster, NodeId proposer, std::initializer_list<NodeId> acceptors) {
  for (const NodeId acceptor : acceptors) cluster.deliver(proposer, acceptor);
  cluster.advance_to(cluster.now() + simulation::seconds(1));
}

}  // namespace

TEST_CASE("A Paxos cluster needs a majority of its acceptors", "[paxos]") {
  Cluster cluster{{}, Generator{1}};
  cluster.crash(2);
  cluster.crash(3);
  propose_and_wait(cluster, 0);
  CHECK(cluster.chosen().empty());
  cluster.restart(3);
  propose_and_wait(cluster, 0);
  CHECK(cluster.chosen() == std::vector<Value>{0});
  CHECK(cluster.proposer(0).phase == Proposer::Phase::succeeded);
}

TEST_CASE("One restarted acceptor carries a chosen value to the next Paxos majority", "[paxos]") {
  for (const Adoption adoption : {Adoption::on, Adoption::off}) {
    Cluster cluster{{adoption}, Generator{1}};
    cluster.crash(4);
    propose_and_wait(cluster, 0);
    cluster.crash(2);
    cluster.crash(3);
    cluster.restart(3);
    cluster.restart(4);
    propose_and_wait(cluster, 1);
    CHECK(cluster.proposer(1).phase == Proposer::Phase::succeeded);
    CHECK(cluster.chosen() ==
          (adoption == Adoption::on ? std::vector<Value>{0} : std::vector<Value>{0, 1}));
  }
}

TEST_CASE("A Paxos request that is sent by hand reaches only the acceptors named", "[paxos]") {
  Cluster cluster{{}, Generator{1}};
  cluster.propose_by_hand(0);
  deliver_and_wait(cluster, 0, {3});
  CHECK(cluster.acceptor(2).promised == 0);
  CHECK(cluster.acceptor(3).promised == 1);
  CHECK_FALSE(cluster.waiting(0, 3));
  deliver_and_wait(cluster, 0, {4});
  CHECK(cluster.waiting(0, 2) == Message{Message::Kind::accept, 1, {1, 0}});
  deliver_and_wait(cluster, 0, {2, 2});
  CHECK(cluster.chosen().empty());
  deliver_and_wait(cluster, 0, {4});
  CHECK(cluster.chosen() == std::vector<Value>{0});
}

TEST_CASE("Paxos can choose two values if the acceptor in both majorities forgets", "[paxos]") {
  for (const NodeId erased : {2u, 3u, 4u}) {
    Cluster cluster{{}, Generator{1}};
    cluster.propose_by_hand(0);
    for (int phase = 1; phase <= 2; ++phase) deliver_and_wait(cluster, 0, {2, 3});
    cluster.erase_disk(erased);
    cluster.propose_by_hand(1);
    for (int phase = 1; phase <= 2; ++phase) deliver_and_wait(cluster, 1, {3, 4});
    CHECK(cluster.chosen().size() == (erased == 3 ? 2 : 1));
  }
}

TEST_CASE("A duplicate Accept doesn't count as a second Paxos vote", "[paxos]") {
  Cluster cluster{{}, Generator{1}};
  cluster.propose(0);
  while (!cluster.proposer(0).has_proposed()) cluster.advance_to(cluster.next_event());
  for (const auto& message : cluster.in_flight()) {
    if (message.kind != Message::Kind::accept) continue;
    message.to == 2 ? cluster.duplicate(message.id) : cluster.drop(message.id);
  }
  cluster.advance_to(simulation::seconds(1));
  CHECK(cluster.acceptor(2).accepted == Proposal{1, 0});
  CHECK(cluster.chosen().empty());
}

TEST_CASE("Dueling Paxos proposers livelock until their timing varies", "[paxos]") {
  using simulation::milliseconds;
  Cluster cluster{{.max_retries = 1000}, Generator{1}};
  cluster.start_duel();
  cluster.advance_to(simulation::seconds(60));
  CHECK(cluster.chosen().empty());
  CHECK(cluster.acceptor(2).promised > 800);

  for (const Options& options :
       {Options{.max_backoff = milliseconds(100)}, Options{.jitter = milliseconds(20)}}) {
    const auto shares = share_of_duels_decided(options, 50, milliseconds(100), 100, Generator{1});
    CHECK(shares.front() == 0);
    CHECK(std::is_sorted(shares.begin(), shares.end()));
    CHECK(shares.back() == 1);
  }
}

TEST_CASE("A Paxos duel ends when one proposer runs out of retries", "[paxos]") {
  Cluster cluster{{.max_retries = 2}, Generator{1}};
  cluster.start_duel();
  cluster.advance_to(simulation::seconds(60));
  CHECK(cluster.proposer(0).ballot == 5);
  CHECK(cluster.proposer(0).phase == Proposer::Phase::idle);
  CHECK(cluster.chosen() == std::vector<Value>{1});
}

}  // namespace distributed::paxos
