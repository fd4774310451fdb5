#include "replication_topology_comparison/clusters.hpp"

#include <algorithm>
#include <utility>

#include "replication_topology_comparison/ledger.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

using namespace distributed::replication;
using distributed::Generator;
using distributed::simulation::Happening;
using distributed::simulation::Latency;
using distributed::simulation::milliseconds;
using distributed::simulation::never;

void set_client_latency(Database& database, NodeId node, Time one_way) {
  auto& network = database.network();
  for (NodeId client = Clusters::client; client < network.size(); ++client) {
    network.set_latency(client, node, Latency::constant(one_way));
    network.set_latency(node, client, Latency::constant(one_way));
  }
}

void set_latencies(Database& database, const World& world, bool has_local_clients) {
  auto& network = database.network();
  for (NodeId a = 0; a < World::nodes; ++a) {
    set_client_latency(database, a,
                       has_local_clients ? milliseconds(World::beside_ms) : world.from_client(a));
    for (NodeId b = 0; b < World::nodes; ++b) {
      if (a != b) network.set_latency(a, b, Latency::constant(world.link(a, b)));
    }
  }
}

// A crash also loses what the node was still sending to its peers. Cutting a link drops its messages.
void crash(Database& database, NodeId node) {
  database.crash(node);
  for (NodeId other = 0; other < World::nodes; ++other) {
    if (other == node || !database.network().connected(node, other)) continue;
    database.network().cut(node, other);
    database.network().restore(node, other);
  }
}

}  // namespace

Clusters::Clusters(const World& world, const Rules& rules, Generator& rng)
    : world_(world),
      rules_(rules),
      single_({.mode = rules.mode}, Generator{rng()}),
      multi_({.leaders = {leaders[0], leaders[1]}, .policy = rules.policy}, Generator{rng()}),
      leaderless_({.w = rules.w,
                   .r = rules.r,
                   .write_targets = rules.write_to_all ? World::nodes : rules.w,
                   .policy = rules.policy,
                   .anti_entropy_interval = milliseconds(80),
                   .skips_down_nodes = rules.skips_down_nodes},
                  Generator{rng()}) {
  for (const Topology topology : all_topologies) {
    // In a multi-leader database, each leader has its own clients nearby.
    set_latencies(of(topology), world, topology == Topology::multi_leader);
    if (rules.holds_copies) set_links(topology, false);
  }
}

const Database& Clusters::of(Topology topology) const {
  const Database* all[] = {&single_, &multi_, &leaderless_};
  return *all[static_cast<std::size_t>(topology)];
}

std::vector<NodeId> Clusters::receivers(Topology topology, std::size_t write) const {
  if (topology == Topology::leaderless) return leaderless_.targets(write);
  if (topology == Topology::multi_leader) return {multi_.takers()[write - 1]};
  return {deposits(topology)[write - 1].single_leader};
}

std::vector<BalanceVersion> Clusters::siblings(Topology topology, NodeId node) const {
  if (topology == Topology::single_leader || rules_.policy != ConflictPolicy::application)
    return {};
  std::vector<BalanceVersion> versions;
  if (topology == Topology::leaderless) {
    versions = leaderless_.siblings(node);
  } else {
    for (const Sibling& sibling : multi_.siblings(node)) {
      const auto count = [&](NodeId leader) {
        return static_cast<std::uint32_t>(sibling.clock.at(leader));
      };
      versions.push_back({sibling.write, {count(leaders[0]), count(leaders[1])}});
    }
  }
  if (versions.size() < 2) return {};
  if (versions[0].write > versions[1].write) std::swap(versions[0], versions[1]);
  return versions;
}

std::vector<BalanceVersion> Clusters::undecided(Topology topology) const {
  const Database& database = of(topology);
  for (const NodeId node : World::all) {
    if (!up(node) || database.role(node) == Role::replica) continue;
    std::vector<BalanceVersion> versions = siblings(topology, node);
    if (versions.empty()) continue;
    // Any later leaderless write replaces both versions, even if it is still in flight.
    if (topology == Topology::leaderless && versions[1].write < database.writes().size()) continue;
    return versions;
  }
  return {};
}

bool Clusters::has_undecided() const {
  return !undecided(Topology::multi_leader).empty() || !undecided(Topology::leaderless).empty();
}

std::string Clusters::value(Topology topology, NodeId node) const {
  const std::vector<BalanceVersion> versions = siblings(topology, node);
  const Ledger ledger{*this, topology};
  if (versions.empty()) return phrase({ledger.balance(node)});
  const std::int64_t first = ledger.balance_after(versions[0].write);
  const std::int64_t second = ledger.balance_after(versions[1].write);
  return phrase({std::min(first, second), " | ", std::max(first, second)});
}

std::span<const Conflict> Clusters::conflicts(Topology topology) const {
  if (topology == Topology::single_leader) return {};
  return topology == Topology::multi_leader ? multi_.conflicts() : leaderless_.conflicts();
}

const Conflict* Clusters::last_conflict(Topology topology) const {
  const auto all = conflicts(topology);
  const bool is_recent = !all.empty() && all.back().second + 1 >= of(topology).writes().size();
  return is_recent ? &all.back() : nullptr;
}

Figures Clusters::expected(Topology topology) const {
  if (topology == Topology::single_leader) return single_.law();
  if (topology == Topology::leaderless) return leaderless_.expected();
  return multi_.law(multi_.takers().empty() ? world_.home() : multi_.takers().back());
}

void Clusters::deposit(Topology topology, const Deposit& deposit, std::vector<NodeId> targets) {
  deposits_[static_cast<std::size_t>(topology)].emplace_back(deposit).single_leader =
      single_.leader();
  if (topology == Topology::single_leader) single_.write(deposit.amount);
  if (topology == Topology::multi_leader) {
    const NodeId leader = leaders[deposit.client];
    set_client_latency(
        multi_, leader,
        deposit.is_from_home ? world_.from_client(leader) : milliseconds(World::beside_ms));
    multi_.write(leader, deposit.amount);
  }
  if (topology == Topology::leaderless)
    leaderless_.write(leaderless_.latest_value() + deposit.amount, std::move(targets));
}

void Clusters::write(Topology topology) {
  std::size_t from = 0;
  if (topology == Topology::multi_leader) {
    // The leaders take turns unless the client is in a region of its own. If its leader is down, it
    // uses the other one.
    from = world_.regions ? world_.client_in_b : multi_.writes().size() % 2;
    if (!up(leaders[from]) && up(leaders[1 - from])) from = 1 - from;
  }
  deposit(topology, {.amount = amounts[0], .client = from, .is_from_home = world_.regions});
}

void Clusters::write_to_first_node(Topology topology) {
  std::vector<NodeId> targets{World::all.begin(), World::all.end()};
  if (!rules_.write_to_all) targets.resize(rules_.w);
  deposit(topology, {amounts[0], 0}, std::move(targets));
}

void Clusters::write_concurrently(Topology topology) {
  const Deposit a{amounts[0], 0};
  const Deposit b{amounts[1], 1, true};
  if (topology != Topology::leaderless) {
    deposit(topology, a);
    deposit(topology, b);
    return;
  }
  auto& all = deposits_[static_cast<std::size_t>(topology)];
  all.push_back(a);
  all.push_back(b);
  leaderless_.add_concurrently(a.amount, b.amount);
}

std::size_t Clusters::last_write_of(Topology topology, std::size_t from) const {
  const std::vector<Deposit>& all = deposits(topology);
  std::size_t write = all.size();
  while (write > 0 && all[write - 1].client != from) --write;
  return write;
}

std::vector<std::size_t> Clusters::recent_writes(Topology topology, bool of_both) const {
  const std::vector<Deposit>& all = deposits(topology);
  if (all.empty()) return {};
  const std::size_t other = last_write_of(topology, 1 - all.back().client);
  if (other > 0 && (of_both || all.back().is_concurrent)) return {other, all.size()};
  return {all.size()};
}

std::size_t Clusters::unfinished_write(std::size_t from) const {
  const std::size_t write = last_write_of(Topology::leaderless, from);
  if (!rules_.holds_copies || write == 0 || leaderless_.writes()[write - 1].confirmed) return 0;
  std::size_t reached = 0;
  for (const NodeId node : leaderless_.targets(write)) reached += up(node);
  return reached < rules_.w ? write : 0;
}

Clusters::Rejection Clusters::rejection(Topology topology, std::size_t from, NodeId node) const {
  if (is_across_cut(leaders[from], node)) return Rejection::cut_off;
  if (!up(node)) return Rejection::down;
  return of(topology).role(node) == Role::replica ? Rejection::not_leader : Rejection::none;
}

void Clusters::carry(Topology topology, std::size_t from, NodeId node) {
  const std::int64_t amount = amounts[from];
  if (topology == Topology::single_leader) return deposit(topology, {amount, from});
  if (const std::size_t write = unfinished_write(from); write && topology == Topology::leaderless)
    return leaderless_.extend(static_cast<std::uint32_t>(write), from, node);
  if (topology == Topology::multi_leader) {
    multi_.write(node, amount);
  } else {
    const std::size_t count = rules_.holds_copies   ? 1
                              : rules_.write_to_all ? World::nodes
                                                    : rules_.w;
    std::vector<NodeId> targets;
    for (NodeId i = 0; i < count; ++i) targets.push_back((node + i) % World::nodes);
    leaderless_.add(from, amount, targets);
  }
  deposits_[static_cast<std::size_t>(topology)].push_back({amount, from});
}

void Clusters::keep(std::size_t which) {
  for (const Topology topology : all_topologies) {
    const std::vector<BalanceVersion> versions = undecided(topology);
    if (versions.empty()) continue;
    const std::uint32_t chosen = versions[which].write;
    std::size_t from = 0;
    if (topology == Topology::multi_leader) {
      from = up(leaders[0]) && !siblings(topology, leaders[0]).empty() ? 0 : 1;
      multi_.resolve(leaders[from], 0);
    } else {
      leaderless_.write(leaderless_.writes()[chosen - 1].value);
    }
    deposits_[static_cast<std::size_t>(topology)].push_back(
        {.amount = 0, .client = from, .chosen_version = chosen});
  }
}

void Clusters::set_up(NodeId node, bool up) {
  if (this->up(node) == up) return;
  has_had_crash_ = true;
  for (const Topology topology : all_topologies) {
    up ? of(topology).restart(node) : crash(of(topology), node);
  }
  // The failover timer runs only while the leader is down and a replica is up to replace it.
  if (this->up(single_.leader()) || single_.live() == 0) {
    failover_at_.reset();
  } else if (!failover_at_) {
    failover_at_ = now() + milliseconds(failover_ms);
  }
  close_idle_links();
}

Clusters::Payload Clusters::payload(MessageId message) const {
  return message < payloads_.size() ? payloads_[static_cast<std::size_t>(message)] : Payload{};
}

Clusters::Payload Clusters::payload_of(Topology topology, const Packet& packet) {
  if (packet.from < client && packet.to < client) {
    if (packet.kind != DatabaseMessageKind::data) return {};
    return {0, Ledger{*this, topology}.balance(packet.from)};
  }
  const bool is_request = packet.from >= client;
  const NodeId node = is_request ? packet.to : packet.from;
  const std::vector<Deposit>& all = deposits(topology);
  if (topology == Topology::single_leader) {
    std::size_t& next = is_request ? single_writes_sent_ : single_writes_answered_;
    while (!is_request && next + 1 < all.size() && !single_.writes()[next].confirmed) ++next;
    const Deposit& made = all[std::min(next++, all.size() - 1)];
    return {made.client, made.amount};
  }
  std::size_t write = all.size();
  if (topology == Topology::leaderless) {
    write = last_write_of(topology, std::max(packet.from, packet.to) - client);
  } else {
    while (write > 0 && multi_.takers()[write - 1] != node) --write;
  }
  return write == 0 ? Payload{} : Payload{all[write - 1].client, all[write - 1].amount};
}

std::uint64_t Clusters::messages_sent() const {
  std::uint64_t most = 0;
  for (const Topology topology : all_topologies) {
    most = std::max(most, of(topology).messages_sent());
  }
  return most * all_topologies.size();
}

void Clusters::record(bool on) {
  for (const Topology topology : all_topologies) of(topology).record(on);
}

std::vector<distributed::simulation::TraceEvent<DatabaseMessageKind>> Clusters::take_trace() {
  std::vector<distributed::simulation::TraceEvent<DatabaseMessageKind>> all;
  for (const Topology topology : all_topologies) {
    const auto number = [&](MessageId own) {
      return (own - 1) * all_topologies.size() + static_cast<MessageId>(topology) + 1;
    };
    MessageId held = 0;
    for (auto& event : of(topology).take_trace()) {
      auto& message = event.message;
      // A copy that meets a closed link isn't lost. It is sent again when it is delivered.
      if (rules_.holds_copies && event.what == Happening::sent && message.lost()) held = message.id;
      if (message.id == held) continue;
      message.id = number(message.id);
      if (message.copy_of != 0) message.copy_of = number(message.copy_of);
      if (event.what == Happening::sent || event.what == Happening::duplicated) {
        const auto index = static_cast<std::size_t>(message.id);
        payloads_.resize(std::max(payloads_.size(), index + 1));
        payloads_[index] =
            message.copy_of != 0 ? payload(message.copy_of) : payload_of(topology, message);
      }
      message.from = static_cast<NodeId>(lane(topology, message.from));
      message.to = static_cast<NodeId>(lane(topology, message.to));
      all.push_back(event);
    }
  }
  return all;
}

bool Clusters::moving(Topology topology) const {
  return (topology == Topology::single_leader && failover_at_) || !of(topology).settled();
}

Time Clusters::next_event() const {
  Time next = failover_at_.value_or(never);
  for (const Topology topology : all_topologies) {
    const Database& database = of(topology);
    if (!database.settled()) next = std::min(next, database.next_event());
  }
  return next;
}

void Clusters::advance_to(Time until) {
  if (failover_at_ && *failover_at_ <= until) {
    single_.advance_to(*failover_at_);
    failover_ = single_.fail_over();
    failover_at_.reset();
  }
  for (const Topology topology : all_topologies) of(topology).advance_to(until);
  close_idle_links();
}

}  // namespace microsims
