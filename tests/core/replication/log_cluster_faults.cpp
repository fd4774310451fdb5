// Each promise of log_cluster.hpp, under random options, requests and faults.

#include <algorithm>
#include <map>
#include <set>

#include "../simulation/seeds.hpp"
#include "replication/log_cluster.hpp"
#include "replication/log_divergence.hpp"

namespace log_cluster_faults {

using namespace distributed;
using namespace distributed::replication;
using namespace distributed::simulation;

// Remembers what the cluster has claimed, for the promises that span time.
struct Watched : LogCluster {
  Watched(const LogClusterOptions& options, Generator rng)
      : LogCluster(options, rng), promotion(options.promotion) {}

  bool holds(NodeId node, std::size_t index) const {
    return std::any_of(log(node).begin(), log(node).end(),
                       [index](const LogClusterEntry& entry) { return entry.write == index + 1; });
  }
  std::size_t copies_of(std::size_t index) const {
    std::size_t copies = 0;
    for (NodeId node = 0; node < size(); ++node) copies += holds(node, index);
    return copies;
  }

  Promotion promotion;
  bool has_decided = false;
  mutable std::map<std::uint32_t, NodeId> leader_by_epoch;
  mutable std::map<std::size_t, Write> ended;
};

Watched make(Draw& draw) {
  return {{.nodes = draw.number("nodes", 2u, 6u),
           .promotion = draw.one_of("promotion", {Promotion::timeout_only, Promotion::majority,
                                                  Promotion::bully, Promotion::fencing}),
           .heartbeat_timeout = draw.time("timeout", milliseconds(25), milliseconds(150)),
           .stagger = draw.time("stagger", milliseconds(11), milliseconds(40)),
           .answer_timeout = draw.time("answer timeout", milliseconds(21), milliseconds(60)),
           .repeat_after = draw.time("repeat after", milliseconds(21), milliseconds(60)),
           .fencing_delay = draw.time("fencing delay", milliseconds(1), milliseconds(60)),
           .link = draw.latency("link", milliseconds(10)),
           .client_link = draw.latency("client link", milliseconds(10))},
          draw.rng()};
}

void add_calls(Harness<Watched>& harness) {
  harness.operation("write", [](Watched& cluster, Draw& draw) {
    const NodeId node = draw.node();
    cluster.write(node, draw.unique());
  });
  harness.operation(
      "write to each leader",
      [](Watched& cluster, Draw& draw) {
        const std::int64_t value = draw.unique();
        for (const NodeId leader : cluster.leaders()) cluster.write(leader, 100 * value + leader);
      },
      [](const Watched& cluster) {
        return !cluster.writes().empty() && cluster.writes().back().confirmed;
      });
  harness.may_fail("write to each leader", "a conflict between logs waits for the operator",
                   [](const Watched& cluster) { return !cluster.contradiction().empty(); });
  harness.operation("cut", [](Watched& cluster, Draw& draw) {
    const NodeId node = draw.node();
    cluster.cut(node, draw.node("from"));
  });
  harness.operation("heal", [](Watched& cluster, Draw&) { cluster.heal(); });
  harness.operation("keep the last write", [](Watched& cluster, Draw&) {
    cluster.has_decided = cluster.keep_last_write() || cluster.has_decided;
  });
  harness.operation("keep a node's value", [](Watched& cluster, Draw& draw) {
    cluster.has_decided = cluster.keep(cluster.value(draw.node())) || cluster.has_decided;
  });
  harness.invalid_call("write to the client",
                       [](Watched& cluster, Draw&) { cluster.write(cluster.client(), 1); });
  harness.invalid_call("crash the client",
                       [](Watched& cluster, Draw&) { cluster.crash(cluster.client()); });
  harness.invalid_call("restart node 99", [](Watched& cluster, Draw&) { cluster.restart(99); });
  harness.invalid_call("cut node 99", [](Watched& cluster, Draw&) { cluster.cut(0, 99); });
  harness.invalid_call("list a node twice", [](Watched& cluster, Draw&) {
    cluster.partition({{0}, {1, 0}});
  });
}

bool logs_each_write_once(const Watched& cluster) {
  for (NodeId node = 0; node < cluster.size(); ++node) {
    std::set<std::size_t> seen;
    for (const LogClusterEntry& entry : cluster.log(node)) {
      if (entry.write && !seen.insert(entry.write).second) return false;
    }
  }
  return true;
}

bool has_true_records(const Watched& cluster) {
  for (std::size_t index = 0; index < cluster.writes().size(); ++index) {
    const LogCluster::Write& write = cluster.writes()[index];
    const bool was_logged = write.arrived && !write.refused;
    const bool is_held = cluster.copies_of(index) > 0;
    if (!was_logged && (is_held || write.lost || write.committed)) return false;
    if (write.confirmed && !write.committed) return false;
    if (was_logged && !is_held && !write.lost) return false;
    if (write.lost && is_held && !cluster.has_decided) return false;
    if (cluster.promotion != Promotion::majority && write.confirmed != was_logged) return false;
  }
  return true;
}

bool keeps_ended_writes_ended(const Watched& cluster) {
  for (std::size_t index = 0; index < cluster.writes().size(); ++index) {
    const LogCluster::Write& write = cluster.writes()[index];
    if (cluster.pending(write)) {
      if (cluster.ended.contains(index)) return false;
      continue;
    }
    const LogCluster::Write& before = cluster.ended.try_emplace(index, write).first->second;
    if (before.confirmed != write.confirmed || before.refused != write.refused) return false;
  }
  return true;
}

bool keeps_majority_promises(const Watched& cluster) {
  if (cluster.promotion != Promotion::majority) return true;
  for (const NodeId leader : cluster.leaders()) {
    if (cluster.leader_by_epoch.try_emplace(cluster.epoch(leader), leader).first->second != leader)
      return false;
  }
  for (std::size_t index = 0; index < cluster.writes().size(); ++index) {
    if (cluster.writes()[index].committed && 2 * cluster.copies_of(index) <= cluster.size())
      return false;
  }
  return cluster.contradiction().empty();
}

bool has_real_conflict(const Watched& cluster) {
  for (const NodeId a : cluster.contradiction()) {
    for (const NodeId b : cluster.contradiction()) {
      if (contradict(cluster.log(a), cluster.log(b))) return true;
    }
  }
  return false;
}

bool has_no_pending_write(const Watched& cluster) {
  return std::none_of(cluster.writes().begin(), cluster.writes().end(),
                      [&](const LogCluster::Write& write) { return cluster.pending(write); });
}

// A copy runs on with the links and nodes as they are, but without random loss or pauses.
void settle_a_copy(Watched& cluster, Draw&) {
  Watched copy = cluster;
  for (NodeId from = 0; from <= copy.client(); ++from) {
    for (NodeId to = 0; to <= copy.client(); ++to) copy.network().set_loss(from, to, 0);
    if (copy.network().paused(from)) copy.resume(from);
  }
  copy.advance_to(copy.now() + seconds(60));
  if (!copy.settled()) throw std::runtime_error("the cluster doesn't settle without repairs");
  if (!has_no_pending_write(copy)) throw std::runtime_error("a write is pending without repairs");
}

std::string state_of(const Watched& cluster) {
  std::string text = std::to_string(cluster.writes().size()) + " writes";
  for (NodeId node = 0; node < cluster.size(); ++node) {
    text += "; node " + std::to_string(node) + ": role " +
            std::to_string(static_cast<int>(cluster.role(node))) + ", epoch " +
            std::to_string(cluster.epoch(node)) + ", log";
    for (const LogClusterEntry& entry : cluster.log(node))
      text += " " + std::to_string(entry.value);
  }
  return text;
}

TEST_CASE("LogCluster keeps its promises under any faults", "[replication][harness]") {
  Harness<Watched> harness{make};
  add_calls(harness);
  harness.operation("let a copy settle", settle_a_copy);
  harness.always("no log holds a write twice", logs_each_write_once);
  harness.always("each write's record is true", has_true_records);
  harness.always("a write that isn't pending gets no answer later", keeps_ended_writes_ended);
  harness.always("a majority has one leader per epoch, and keeps what is committed",
                 keeps_majority_promises);
  harness.always("fencing allows one leader", [](const Watched& cluster) {
    return cluster.promotion != Promotion::fencing ||
           (cluster.leaders().size() <= 1 && cluster.contradiction().empty());
  });
  harness.always("a conflict is between logs that contradict each other",
                 [](const Watched& cluster) {
                   return cluster.contradiction().empty() || has_real_conflict(cluster);
                 });
  harness.agrees_if([](const Watched& cluster) { return cluster.contradiction().empty(); });
  harness.at_rest("no write is pending", has_no_pending_write);
  harness.at_rest("there is one leader, once any conflict is resolved", [](const Watched& cluster) {
    Watched copy = cluster;
    copy.keep_last_write();
    copy.advance_to(copy.now() + seconds(60));
    return copy.leaders().size() == 1 && copy.settled() && copy.agrees();
  });
  harness.at_rest("every entry that is left is committed", [](const Watched& cluster) {
    return cluster.log(0).empty() || cluster.value(0) == cluster.log(0).back().value;
  });
  harness.state(state_of);
  check_seeds(harness);
}

}  // namespace log_cluster_faults
