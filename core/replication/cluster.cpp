#include "replication/cluster.hpp"

#include <algorithm>
#include <array>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "order/counter.hpp"

namespace distributed::replication {

simulation::Network network_with_clients(std::size_t nodes, const simulation::Latency& link,
                                         double loss, const simulation::Latency& client_link,
                                         double client_loss, std::size_t clients) {
  std::size_t all = nodes;
  simulation::Network network(count_up(all, "Database: the number of nodes", clients), link, loss);
  for (auto client = static_cast<NodeId>(nodes); client < network.size(); ++client) {
    for (NodeId node = 0; node < nodes; ++node) {
      network.set_latency(node, client, client_link);
      network.set_latency(client, node, client_link);
      network.set_loss(node, client, client_loss);
      network.set_loss(client, node, client_loss);
    }
  }
  return network;
}

std::string_view name_of(DatabaseMessageKind kind) {
  constexpr std::array names{"write", "data", "ack", "answer", "anti-entropy", "read", "reply"};
  return names.at(static_cast<std::size_t>(kind));
}

void Database::partition(const std::vector<std::vector<NodeId>>& groups) {
  network().partition(groups, size());
  links_restored();
}

void Database::heal() {
  network().heal();
  links_restored();
}

void Database::links_restored() {
  const simulation::Network& links = network();
  cuts_seen_.resize(links.size() * links.size());
  for (NodeId from = 0; from < links.size(); ++from) {
    for (NodeId to = 0; to < links.size(); ++to) {
      const std::uint32_t cuts = links.cuts(from, to) + links.cuts(to, from);
      std::uint32_t& seen = cuts_seen_[from * links.size() + to];
      if (seen == cuts || !links.connected(from, to) || !links.connected(to, from)) continue;
      seen = cuts;
      if (from != to && reachable(from, to)) reconnect(from, to);
    }
  }
}

void Database::reconnect_links_of(NodeId node) {
  for (NodeId from = 0; from < network().size(); ++from) {
    for (NodeId to = 0; to < network().size(); ++to) {
      if ((from == node) != (to == node) && reachable(from, to)) reconnect(from, to);
    }
  }
}

bool Database::agrees() const {
  return live_nodes_agree(*this, size(),
                          [&](NodeId a, NodeId b) { return have_same_writes(a, b); });
}

void Database::check_node(NodeId node) const {
  require_index("Database: node", node, size());
}

NodeId Database::client(std::size_t which) const {
  require_index("Database: client", which, clients_);
  return static_cast<NodeId>(size() + which);
}

bool Database::acked(NodeId node) const {
  check_node(node);
  return !writes_.empty() && !writes_.back().lost && writes_.back().had(node);
}

std::size_t Database::live() const {
  std::size_t count = 0;
  for (NodeId node = 0; node < size(); ++node) count += up(node);
  return count;
}

std::optional<Figures> Database::figures() const {
  if (writes_.empty()) return std::nullopt;
  std::vector<bool> all_up;
  for (NodeId node = 0; node < size(); ++node) all_up.push_back(up(node));
  return figures_of(writes_.back(), all_up, asked(), now());
}

const ReadResult& Database::result_of(std::uint32_t read) const {
  require_between("Database: the read's number", std::size_t{read}, 1, read_count());
  return read_at(read - 1);
}

Statistics Database::statistics() const {
  Statistics all;
  all.writes = writes_.size();
  double write_ms = 0;
  for (const WriteRecord& write : writes_) {
    if (write.acknowledged_at == simulation::never) continue;
    ++all.acknowledged;
    all.lost += write.lost;
    write_ms += simulation::to_milliseconds(write.latency());
  }
  if (all.acknowledged > 0) all.mean_write_ms = write_ms / static_cast<double>(all.acknowledged);

  all.reads = read_count();
  double read_ms = 0;
  for (std::size_t i = 0; i < all.reads; ++i) {
    const ReadResult& result = read_at(i);
    if (!result.done()) continue;
    ++all.answered;
    all.stale += result.stale();
    read_ms += simulation::to_milliseconds(result.latency());
  }
  if (all.answered > 0) all.mean_read_ms = read_ms / static_cast<double>(all.answered);
  return all;
}

WriteRecord& Database::begin_write(std::int64_t value) {
  first_read_after_.push_back(SIZE_MAX);
  WriteRecord& record = writes_.emplace_back();
  record.number = static_cast<std::uint32_t>(writes_.size());
  record.value = value;
  record.sent_at = now();
  record.had_at.assign(size(), simulation::never);
  return record;
}

void Database::tell_client(std::size_t write) {
  Time& known = writes_[write - 1].acknowledged_at;
  if (known != simulation::never) return;
  known = now();
  first_read_after_[write - 1] = read_count() + 1;
}

NodeId Database::random_live_node(Generator& rng) const {
  const std::vector<NodeId> nodes = indexes_where(size(), [this](NodeId node) { return up(node); });
  return nodes.empty() ? 0 : random_item(rng, nodes);
}

bool Database::reachable(NodeId from, NodeId to) const {
  return up(from) && up(to) && network().connected(from, to) && network().connected(to, from);
}

Time Database::way(NodeId from, NodeId to) const {
  // A Pareto latency's mean can be infinite, and a write's expected latency adds up four of these.
  constexpr auto longest = static_cast<double>(simulation::end_of_time / 2);
  return from == to ? 0 : static_cast<Time>(std::min(network().latency(from, to).mean(), longest));
}

}  // namespace distributed::replication
