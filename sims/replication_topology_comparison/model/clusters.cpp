#include "replication_topology_comparison/model/clusters.hpp"

#include <algorithm>
#include <utility>

#include "order/stable_sort.hpp"
#include "replication_topology_comparison/model/ledger.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

using namespace distributed::replication;
using distributed::Generator;
using distributed::simulation::Happening;
using distributed::simulation::Latency;
using distributed::simulation::milliseconds;

void set_link_latency(Database& database, NodeId a, NodeId b, Time one_way) {
  database.network().set_latency(a, b, Latency::constant(one_way));
  database.network().set_latency(b, a, Latency::constant(one_way));
}

void set_latencies(Database& database, const World& world, Topology topology) {
  // Outside a trial, each of several leaders has its own clients nearby.
  const bool are_local = topology == Topology::multi_leader && world.site == World::Site::no_trial;
  for (const NodeId a : World::all) {
    for (const std::size_t client : {0U, 1U}) {
      set_link_latency(database, database.client(client), a,
                       are_local ? milliseconds(World::beside_ms) : world.from_client(a, client));
    }
    for (NodeId b = 0; b < a; ++b) set_link_latency(database, a, b, world.link(a, b));
  }
}

std::size_t replicas_awaited(const Rules& rules) {
  if (rules.replication == Replication::synchronous) return World::nodes - 1;
  return static_cast<std::size_t>(rules.replication);
}

SingleLeaderOptions single_leader_options(const Rules& rules, NodeId leader) {
  SingleLeaderOptions options{.failover_after = milliseconds(Clusters::failover_ms),
                              .failover_quorum = Clusters::majority,
                              .clients_retry = true,
                              .clients = 2,
                              .leader = leader};
  if (rules.replication != Replication::asynchronous) {
    options.mode = ReplicationMode::semi_synchronous;
    options.acks = replicas_awaited(rules);
  }
  return options;
}

// A crash also loses what the node was still sending to its peers. Cutting a link drops its messages.
void crash(Database& database, NodeId node) {
  database.crash(node);
  for (NodeId other = 0; other < World::nodes; ++other) {
    if (other == node || !database.network().connected(node, other)) continue;
    database.network().cut(node, other);
    database.network().restore(node, other);
  }
  database.advance_to(database.now());  // handles the restored links
}

}  // namespace

Clusters::Clusters(const World& world, const Rules& rules, const Seeds& seeds, NodeId single_leader)
    : world_(world),
      rules_(rules),
      single_(single_leader_options(rules, single_leader), Generator{seeds[0]}),
      multi_({.leaders = {leaders[0], leaders[1]},
              .policy = rules.policy,
              .acks = replicas_awaited(rules),
              .redirect_after = milliseconds(redirect_ms),
              .clients = 2,
              .waits_for_leaders = rules.leaders_wait},
             Generator{seeds[1]}),
      leaderless_(
          {.clients = 2,
           .write_quorum = rules.w,
           .read_quorum = rules.r,
           .write_targets = write_targets(),
           .anti_entropy_interval = milliseconds(world.site == World::Site::no_trial ? 80 : 50),
           .policy = rules.policy,
           .skips_down_nodes = true,
           .redirect_after = milliseconds(redirect_ms)},
          Generator{seeds[2]}) {
  for (const Topology topology : all_topologies) {
    set_latencies(of(topology), world, topology);
    if (rules.holds_copies) set_links(topology, false);
  }
}

std::size_t Clusters::copies_needed(Topology topology) const {
  return topology == Topology::leaderless ? rules_.w : 1 + replicas_awaited(rules_);
}

bool Clusters::can_acknowledge(Topology topology) const {
  if (single_.live() < copies_needed(topology)) return false;
  return topology == Topology::leaderless || has_live_leader(topology);
}

bool Clusters::has_live_leader(Topology topology) const {
  return std::any_of(World::all.begin(), World::all.end(), [&](NodeId node) {
    return up(node) && of(topology).role(node) == Role::leader;
  });
}

const Database& Clusters::of(Topology topology) const {
  const Database* all[] = {&single_, &multi_, &leaderless_};
  return *all[static_cast<std::size_t>(topology)];
}

std::vector<NodeId> Clusters::receivers(Topology topology, std::size_t write) const {
  if (topology == Topology::leaderless)
    return leaderless_.targets(static_cast<std::uint32_t>(write));
  if (topology == Topology::multi_leader) return {multi_.takers()[write - 1]};
  return {deposits(topology)[write - 1].single_leader};
}

std::vector<std::uint32_t> Clusters::siblings(Topology topology, NodeId node) const {
  if (topology == Topology::single_leader || rules_.policy != ConflictPolicy::application)
    return {};
  const bool is_leaderless = topology == Topology::leaderless;
  std::vector<std::uint32_t> versions;
  for (const Sibling& each : is_leaderless ? leaderless_.siblings(node) : multi_.siblings(node))
    versions.push_back(each.write);
  if (versions.size() < 2) return {};
  if (versions[0] > versions[1]) std::swap(versions[0], versions[1]);
  return versions;
}

std::vector<std::uint32_t> Clusters::undecided(Topology topology) const {
  const Database& database = of(topology);
  for (const NodeId node : World::all) {
    if (!up(node) || database.role(node) == Role::replica) continue;
    std::vector<std::uint32_t> versions = siblings(topology, node);
    if (versions.empty()) continue;
    // Any later leaderless write replaces both versions, even if it is still in flight.
    if (topology == Topology::leaderless && versions[1] < database.writes().size()) continue;
    return versions;
  }
  return {};
}

bool Clusters::has_undecided() const {
  return !undecided(Topology::multi_leader).empty() || !undecided(Topology::leaderless).empty();
}

std::string Clusters::value(Topology topology, NodeId node) const {
  const std::vector<std::uint32_t> versions = siblings(topology, node);
  const Ledger ledger{*this, topology};
  if (versions.empty()) return phrase({ledger.balance(node)});
  const std::int64_t first = ledger.balance_after(versions[0]);
  const std::int64_t second = ledger.balance_after(versions[1]);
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
  if (topology == Topology::leaderless) return leaderless_.law();
  return multi_.law(multi_.takers().empty() ? World::home : multi_.takers().back());
}

void Clusters::deposit(Topology topology, Deposit deposit, std::vector<NodeId> targets) {
  if (topology == Topology::leaderless)
    return write_to_peers(deposit, leaderless_.latest(), std::move(targets));
  deposit.single_leader = single_.leader();
  deposits_[static_cast<std::size_t>(topology)].push_back(deposit);
  if (topology == Topology::single_leader) {
    single_.write_from(deposit.client, deposit.amount);
    return;
  }
  const bool is_in_new_york = world_.site == World::Site::new_york;
  const NodeId leader = leaders[is_in_new_york ? 0 : deposit.client];
  if (world_.site == World::Site::no_trial) {
    set_link_latency(
        multi_, multi_.client(deposit.client), leader,
        deposit.is_from_home ? world_.from_client(leader) : milliseconds(World::beside_ms));
  }
  multi_.write_from(deposit.client, leader, deposit.amount);
}

// A counter is sent the amount. Otherwise the client writes a whole new balance.
void Clusters::write_to_peers(Deposit deposit, const distributed::VersionVector& read,
                              std::vector<NodeId> targets) {
  last_read_ = read;
  updated_by_ = {};
  if (deposit.parent > 0) {
    deposit.base = leaderless_.writes()[deposit.parent - 1].value;
  } else if (const auto versions = leaderless_.versions_in(read); !versions.empty()) {
    deposit.parent = versions.back().write;
    deposit.base = leaderless_.value_in(read);
  }
  deposits_[static_cast<std::size_t>(Topology::leaderless)].push_back(deposit);
  distributed::stable_sort(targets);
  const bool is_counter = rules_.policy == ConflictPolicy::crdt;
  leaderless_.write(is_counter ? deposit.amount : deposit.base + deposit.amount,
                    {.client = deposit.client,
                     .targets = std::move(targets),
                     .spares = nodes_by_distance(deposit.client),
                     .context = last_read_});
}

// Outside a trial, they are simply in order.
std::vector<NodeId> Clusters::nodes_by_distance(std::size_t from) const {
  if (world_.site == World::Site::tokyo) return {2, 3, 4, 0, 1};
  if (world_.site == World::Site::one_city && from == 1) return {4, 3, 2, 1, 0};
  return {World::all.begin(), World::all.end()};
}

void Clusters::write(Topology topology) {
  std::size_t from = 0;
  if (topology == Topology::multi_leader) {
    // The leaders take turns unless they are in different regions. If the client's leader is down, it
    // uses the other one.
    from = world_.regions ? 0 : multi_.writes().size() % 2;
    if (!up(leaders[from]) && up(leaders[1 - from])) from = 1 - from;
  }
  deposit(topology, {.amount = rules_.amounts[0], .client = from, .is_from_home = world_.regions});
}

void Clusters::write_nearby(Topology topology, std::size_t from) {
  std::vector<NodeId> targets = nodes_by_distance(from);
  targets.resize(write_targets());
  deposit(topology, {rules_.amounts[from], from}, std::move(targets));
}

// Ann writes to the lowest-numbered nodes, and Ben to the highest.
void Clusters::write_concurrently(Topology topology) {
  write_nearby(topology, 0);
  const Deposit bens{.amount = rules_.amounts[1], .client = 1, .is_concurrent = true};
  if (topology != Topology::leaderless) return deposit(topology, bens);
  const auto count = static_cast<std::ptrdiff_t>(write_targets());
  write_to_peers(bens, last_read_, {World::all.end() - count, World::all.end()});
}

std::size_t Clusters::last_write_of(Topology topology, std::size_t from) const {
  const std::vector<Deposit>& all = deposits(topology);
  std::size_t write = all.size();
  while (write > 0 && (all[write - 1].client != from || all[write - 1].merge)) --write;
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
  for (const NodeId node : receivers(Topology::leaderless, write)) reached += up(node);
  return reached < rules_.w ? write : 0;
}

Clusters::Rejection Clusters::rejection(Topology topology, std::size_t from, NodeId node) const {
  if (is_across_cut(leaders[from], node)) return Rejection::cut_off;
  if (!up(node)) return Rejection::down;
  return of(topology).role(node) == Role::replica ? Rejection::not_leader : Rejection::none;
}

// Twice the amount would look like both deposits together.
std::int64_t Clusters::next_amount(std::size_t from) const {
  const std::int64_t usual = rules_.amounts[from];
  const std::size_t last = last_write_of(Topology::single_leader, from);
  const bool follows_loss = rules_.holds_copies && last > 0 && single_.writes()[last - 1].lost;
  return follows_loss ? usual + (usual + 1) / 2 : usual;
}

void Clusters::carry(Topology topology, std::size_t from, NodeId node) {
  if (topology == Topology::single_leader) return deposit(topology, {next_amount(from), from});
  if (topology == Topology::leaderless) return carry_to_peer(from, node);
  const bool is_far = world_.regions && node != leaders[from];
  set_link_latency(multi_, multi_.client(from), node,
                   is_far ? world_.link(leaders[from], node) : milliseconds(World::beside_ms));
  multi_.write_from(from, node, rules_.amounts[from]);
  deposits_[static_cast<std::size_t>(topology)].push_back({rules_.amounts[from], from});
}

// The client reads R nodes, starting with this one, and misses the other client's latest write
// whenever a read quorum can.
void Clusters::carry_to_peer(std::size_t from, NodeId node) {
  if (const std::size_t write = unfinished_write(from))
    return leaderless_.extend(static_cast<std::uint32_t>(write), node);
  const bool misses = can_miss_last_write(from, node);
  const std::size_t target_count = rules_.holds_copies ? 1 : write_targets();
  Deposit made{rules_.amounts[from], from};
  std::vector<NodeId> targets;
  std::size_t asked = 0;
  for (const NodeId offset : World::all) {
    const NodeId each = (node + offset) % World::nodes;
    if (targets.size() < target_count) targets.push_back(each);
    if (asked == rules_.r || !up(each) || (misses && leaderless_.writes().back().had(each)))
      continue;
    made.read_results[each] = leaderless_.value(each);
    ++asked;
  }
  write_to_peers(made, misses ? last_read_ : leaderless_.latest(), std::move(targets));
}

// The scene has room for two versions, so a write that is concurrent already is never missed.
bool Clusters::can_miss_last_write(std::size_t from, NodeId first_asked) const {
  if (leaderless_.versions_in(leaderless_.latest()).size() != 1) return false;
  const WriteRecord& last = leaderless_.writes().back();
  std::size_t without = 0;
  for (const NodeId node : World::all) without += up(node) && !last.had(node);
  return deposits(Topology::leaderless).back().client != from && !last.had(first_asked) &&
         without >= rules_.r;
}

void Clusters::keep(std::size_t which) {
  for (const Topology topology : all_topologies) {
    const std::vector<std::uint32_t> versions = undecided(topology);
    if (versions.empty()) continue;
    const std::uint32_t chosen = versions[which];
    Deposit resolution{.amount = 0, .client = 0, .parent = chosen};
    if (topology == Topology::leaderless) {
      deposit(topology, resolution);
      continue;
    }
    resolution.client = up(leaders[0]) && !siblings(topology, leaders[0]).empty() ? 0 : 1;
    multi_.resolve(leaders[resolution.client], 0);
    deposits_[static_cast<std::size_t>(topology)].push_back(resolution);
  }
}

bool Clusters::can_merge() const {
  if (rules_.policy != ConflictPolicy::application || multi_.conflicts().empty()) return false;
  const Conflict& conflict = multi_.conflicts().back();
  const std::vector<Deposit>& all = deposits(Topology::multi_leader);
  for (std::size_t later = conflict.second; later < all.size(); ++later) {
    if (!all[later].merge) return false;
  }
  return up(leaders[0]) && multi_.writes()[conflict.first - 1].had(leaders[0]) &&
         multi_.writes()[conflict.second - 1].had(leaders[0]);
}

void Clusters::merge(MergeRule rule) {
  const Ledger ledger{*this, Topology::multi_leader};
  std::uint32_t larger = multi_.conflicts().back().second;
  std::uint32_t smaller = multi_.conflicts().back().first;
  if (ledger.balance_after(smaller) > ledger.balance_after(larger)) std::swap(smaller, larger);
  Deposit made{.amount = 0, .client = 0, .parent = larger, .merge = rule};
  if (rule != MergeRule::larger) made.second_parent = smaller;
  if (rule == MergeRule::sum) {
    made.amount = ledger.balance_after(larger) + ledger.balance_after(smaller) -
                  ledger.balance_of(larger, smaller);
  }
  multi_.resolve(leaders[0], 0);
  deposits_[static_cast<std::size_t>(Topology::multi_leader)].push_back(made);
}

void Clusters::set_up(NodeId node, bool up) {
  if (this->up(node) == up) return;
  has_had_crash_ = true;
  for (const Topology topology : all_topologies) {
    up ? of(topology).restart(node) : crash(of(topology), node);
  }
  if (up) rejoin(node);
  close_idle_links();
}

Clusters::Payload Clusters::payload(MessageId message) const {
  return message < payloads_.size() ? payloads_[static_cast<std::size_t>(message)] : Payload{};
}

Clusters::Payload Clusters::payload_of(Topology topology, const Packet& packet) const {
  const std::vector<Deposit>& all = deposits(topology);
  if (packet.from < client && packet.to < client) {
    const std::uint32_t write = of(topology).version(packet.from);
    if (packet.kind != DatabaseMessageKind::data || write == 0) return {};
    return {all[write - 1].client, Ledger{*this, topology}.balance(packet.from)};
  }
  const std::size_t from = std::max(packet.from, packet.to) - client;
  const std::size_t write = last_write_of(topology, from);
  return {from, write == 0 ? 0 : all[write - 1].amount};
}

void Clusters::note_arrival(Topology topology, const Packet& packet, Time at) {
  if (packet.kind == DatabaseMessageKind::read) ++load_of(topology).served[packet.to];
  if (packet.kind != DatabaseMessageKind::anti_entropy) return;
  const std::vector<Version>& log = leaderless_.log(packet.to);
  if (!log.empty() && log.back().had_at == at) updated_by_[packet.to] = packet.from;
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
      if (event.what == Happening::arrived) note_arrival(topology, message, event.at);
      message.from = static_cast<NodeId>(lane(topology, message.from));
      message.to = static_cast<NodeId>(lane(topology, message.to));
      all.push_back(event);
    }
  }
  return all;
}

bool Clusters::moving(Topology topology) const {
  return !of(topology).settled() || next_read(topology) != distributed::simulation::never;
}

Time Clusters::next_event() const {
  Time next = distributed::simulation::never;
  for (const Topology topology : all_topologies) {
    const Database& database = of(topology);
    if (!database.settled()) next = std::min(next, database.next_event());
    next = std::min(next, next_read(topology));
  }
  return next;
}

// Call this once the new leader has taken over, and before it gets any request.
void Clusters::note_waiting_requests() {
  has_waited_for_failover_ |= !are_reads_answered(Topology::single_leader);
  for (const WriteRecord& write : single_.writes()) {
    if (write.confirmed) continue;
    Deposit& waiting =
        deposits_[static_cast<std::size_t>(Topology::single_leader)][write.number - 1];
    waiting.single_leader = single_.leader();
    waiting.has_waited_for_failover = true;
    has_waited_for_failover_ = true;
  }
}

void Clusters::advance_to(Time until) {
  const bool fails_over = single_.failover_due() <= until;
  for (const Topology topology : all_topologies) of(topology).advance_to(until);
  if (fails_over) note_waiting_requests();
  for (const Topology topology : all_topologies) send_due_reads(topology);
  close_idle_links();
}

}  // namespace microsims
