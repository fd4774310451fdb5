#include "replication_topology_comparison/trial.hpp"

#include <algorithm>
#include <utility>

namespace microsims {

using distributed::replication::DatabaseMessageKind;
using distributed::simulation::milliseconds;
using distributed::simulation::never;

namespace {

constexpr NodeId ann = Clusters::client;
constexpr NodeId ben = ann + 1;

constexpr Time nearest_link = milliseconds(10);
constexpr Time link_step = milliseconds(2);
constexpr Time node_link = milliseconds(14);
constexpr Time ocean_link = milliseconds(80);
constexpr Time read_interval = milliseconds(8);
// Too short for either deposit to see the other, but it gives Ben's the higher timestamp.
constexpr Time bens_delay = milliseconds(2);

// How many nodes in this node's city are closer to the client. In one city, Ann and Ben are at
// opposite ends.
NodeId closer_nodes(const TrialSetup& setup, NodeId client, NodeId node) {
  if (setup.kind == TrialKind::geography)
    return node - Clusters::leaders[World::is_in_region_b(node)];
  return client == ann ? node : World::nodes - 1 - node;
}

distributed::simulation::Network network_for(const TrialSetup& setup) {
  using distributed::simulation::Latency;
  distributed::simulation::Network network{ben + 1, Latency::constant(node_link)};
  for (const NodeId node : World::all) {
    for (NodeId other = node + 1; other <= ben; ++other) {
      Time link = node_link;
      if (other >= ann) link = nearest_link + link_step * closer_nodes(setup, other, node);
      if (setup.are_overseas(node, other)) link += ocean_link;
      network.set_latency(node, other, Latency::constant(link));
      network.set_latency(other, node, Latency::constant(link));
    }
  }
  return network;
}

// Who leads the nodes from `first` up to `end`, once any failover is over.
std::optional<NodeId> leader_among(const TrialSetup& setup, NodeId first, NodeId end) {
  for (NodeId node = first; node < end; ++node) {
    if (!setup.down[node]) return node;
    if (!setup.has_majority()) break;
  }
  return std::nullopt;
}

// A region without a leader turns to the other one's.
std::optional<NodeId> leader_for(const TrialSetup& setup, Topology topology, bool is_in_region_b) {
  if (topology == Topology::leaderless) return std::nullopt;
  if (topology == Topology::single_leader) return leader_among(setup, 0, World::nodes);
  auto own = leader_among(setup, 0, Clusters::leaders[1]);
  auto other = leader_among(setup, Clusters::leaders[1], World::nodes);
  if (is_in_region_b) std::swap(own, other);
  return own ? own : other;
}

struct Account {
  std::int64_t balance = 0;
  std::bitset<2> seen{};  // a version vector, for clients who make one deposit each
};

struct TrialMessage {
  using Kind = DatabaseMessageKind;
  Kind kind = Kind::write;
  std::size_t hop = 0;
  Account account{};
};

class TrialProtocol {
 public:
  TrialProtocol(const TrialSetup& setup, Topology topology, TrialRun& run)
      : setup_(setup), topology_(topology), run_(run) {}

  void run() {
    switch (setup_.kind) {
      case TrialKind::latency:
        schedule_request(ann, 0);
        break;
      case TrialKind::reads:
        for (int i = 0; i < TrialSetup::reads; ++i)
          schedule_request(i % 2 == 0 ? ann : ben, i * read_interval);
        break;
      case TrialKind::conflicts:
        schedule_request(ann, 0);
        schedule_request(ben, bens_delay);
        break;
      case TrialKind::geography:
        schedule_request(ben, 0);
        break;
    }
    while (simulation_.step(*this)) {
    }
  }

  // Called by the simulation.

  void timer(NodeId client, std::uint64_t) {
    setup_.kind == TrialKind::reads ? send_read(client) : send_deposit(client);
  }

  void receive(NodeId from, NodeId to, const TrialMessage& message) {
    run_.ended_at = simulation_.now();
    run_.hops[message.hop].flight.arrives_at = simulation_.now();
    switch (message.kind) {
      case Kind::write:
        accept_deposit(from, to, message.account);
        break;
      case Kind::data:
        reconcile(to, message.account);
        if (run_.leads(to)) copy_to_replicas(to);
        if (awaited_acks_ > 0) send(to, from, Kind::ack);
        break;
      case Kind::ack:
        // The other leader passes on its replicas' acknowledgments.
        if (to != waiting_leader_) {
          send(to, waiting_leader_, Kind::ack);
        } else if (--awaited_acks_ == 0) {
          send(to, ann, Kind::answer);
        }
        break;
      case Kind::read:
        send(to, from, Kind::reply);
        break;
      case Kind::answer:
        if (run_.acknowledged_by[to - ann].count() == answers_per_request()) break;
        run_.acknowledged_by[to - ann][from] = true;
        [[fallthrough]];
      default:
        if (--awaited_answers_ == 0) run_.answered_at = simulation_.now();
    }
    if (to < ann) run_.hops[message.hop].balance = accounts_[to].balance;
  }

 private:
  using Kind = DatabaseMessageKind;

  bool is_leaderless() const { return topology_ == Topology::leaderless; }

  std::size_t answers_per_request() const {
    return is_leaderless() && !setup_.allows_stale_reads() ? TrialSetup::quorum : 1;
  }

  void schedule_request(NodeId client, Time at) {
    awaited_answers_ += answers_per_request();
    simulation_.set_timer(client, at, 0);
  }

  void send(NodeId from, NodeId to, Kind kind, const Account& account = {}) {
    simulation_.send(from, to, {kind, run_.hops.size(), account});
    run_.hops.push_back(
        {{.from = from, .to = to, .sent_at = simulation_.now()}, kind, account.balance});
  }

  void send_to_leader(NodeId client, Kind kind, const Account& account = {}) {
    const bool is_in_region_b = client == ben && !setup_.is_ben_in_new_york();
    if (const auto leader = leader_for(setup_, topology_, is_in_region_b))
      send(client, *leader, kind, account);
  }

  void send_read(NodeId client) {
    if (!is_leaderless() && !setup_.allows_stale_reads()) return send_to_leader(client, Kind::read);
    std::size_t left = std::min(answers_per_request(), setup_.live());
    for (; left > 0; next_to_read_ = (next_to_read_ + 1) % World::nodes) {
      if (setup_.down[next_to_read_]) continue;
      send(client, next_to_read_, Kind::read);
      --left;
    }
  }

  void send_deposit(NodeId client) {
    Account deposit{Clusters::amounts[client - ann]};
    deposit.seen[client - ann] = true;
    if (!is_leaderless()) return send_to_leader(client, Kind::write, deposit);
    for (const NodeId node : World::all) {
      if (!setup_.down[node]) send(client, node, Kind::write, deposit);
    }
  }

  // A leader adds a deposit to its own balance. A leaderless client has added it to the $0 that it knew.
  void accept_deposit(NodeId client, NodeId node, const Account& deposit) {
    if (is_leaderless()) {
      reconcile(node, deposit);
      return send(node, client, Kind::answer);
    }
    const Account& account = accounts_[node];
    reconcile(node, {account.balance + deposit.balance, account.seen | deposit.seen});
    copy_to_replicas(node);
    for (const NodeId other : World::all) {
      if (other != node && run_.leads(other)) send(node, other, Kind::data, account);
    }
    if (!setup_.waits_for_replicas()) return send(node, client, Kind::answer);
    waiting_leader_ = node;
    awaited_acks_ = TrialSetup::quorum - 1;
  }

  void copy_to_replicas(NodeId leader) {
    for (const NodeId node : World::all) {
      if (node == leader || run_.leader_of[node] != leader) continue;
      send(leader, node, Kind::data, accounts_[leader]);
    }
  }

  void reconcile(NodeId node, const Account& incoming) {
    Account& own = accounts_[node];
    const auto seen = own.seen | incoming.seen;
    if (seen == own.seen) return;
    const bool is_concurrent = seen != incoming.seen;
    const bool is_later = !is_concurrent || incoming.seen[ben - ann];
    if (is_concurrent && setup_.merges()) {
      own.balance += incoming.balance;
    } else if (is_later) {
      own.balance = incoming.balance;
    }
    own.seen = seen;
    run_.has_conflict |= is_concurrent;
    run_.copied_at = simulation_.now();
  }

  const TrialSetup& setup_;
  Topology topology_;
  TrialRun& run_;
  distributed::simulation::Simulation<TrialMessage> simulation_{network_for(setup_),
                                                                distributed::Generator{0}};
  std::array<Account, World::nodes> accounts_{};
  NodeId waiting_leader_ = 0;
  int awaited_acks_ = 0;
  std::size_t awaited_answers_ = 0;
  NodeId next_to_read_ = 0;
};

}  // namespace

bool TrialSetup::are_overseas(NodeId a, NodeId b) const {
  const auto is_in_tokyo = [this](NodeId id) {
    return id < ann ? World::is_in_region_b(id) : !is_ben_in_new_york();
  };
  return kind == TrialKind::geography && is_in_tokyo(a) != is_in_tokyo(b);
}

int TrialRun::leaders() const {
  int count = 0;
  for (const NodeId node : World::all) count += leads(node);
  return count;
}

// There are no withdrawals and the larger deposit wins, so a balance never falls.
std::int64_t TrialRun::balance(NodeId node, Time at) const {
  std::int64_t dollars = 0;
  for (const TrialHop& hop : hops) {
    if (hop.flight.to == node && hop.flight.arrives_at <= at)
      dollars = std::max(dollars, hop.balance);
  }
  return dollars;
}

std::int64_t TrialRun::final_balance() const {
  return hops.empty() ? 0 : balance(hops.front().flight.to, ended_at);
}

int TrialRun::reads_served(NodeId node, Time at) const {
  int count = 0;
  for (const auto& [flight, kind, dollars, after] : hops)
    count += kind == DatabaseMessageKind::read && flight.to == node && flight.arrives_at <= at;
  return count;
}

int TrialRun::most_reads_served(Time at) const {
  int most = 0;
  for (const NodeId node : World::all) most = std::max(most, reads_served(node, at));
  return most;
}

Trial::Trial(const TrialSetup& conditions) : setup(conditions) {
  for (const Topology topology : all_topologies) {
    TrialRun& run = runs[static_cast<std::size_t>(topology)];
    for (const NodeId node : World::all) {
      if (!setup.down[node])
        run.leader_of[node] = leader_for(setup, topology, World::is_in_region_b(node));
    }
    if (setup.includes(topology)) TrialProtocol{setup, topology, run}.run();
  }
}

Time Trial::next_event_after(Time time) const {
  Time next = never;
  for (const TrialRun& run : runs) {
    for (const TrialHop& hop : run.hops) {
      const Time at = hop.flight.sent_at > time ? hop.flight.sent_at : hop.flight.arrives_at;
      if (at > time) next = std::min(next, at);
    }
  }
  return next;
}

bool Trial::waited_for_ocean(Topology topology) const {
  return std::any_of(World::all.begin(), World::all.end(), [&](NodeId node) {
    return of(topology).acknowledged_by[ben - ann][node] && setup.are_overseas(node, ben);
  });
}

}  // namespace microsims
