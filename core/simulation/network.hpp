#pragma once
// Nodes that crash and restart, and the links between them: latency, loss, partitions.
//
//   Network network(5, Latency::uniform(milliseconds(5), milliseconds(15)));
//   network.partition({{0, 1}, {2, 3, 4}});
//   network.connected(0, 2);                 // false
//   network.heal();
//
//    0 --- 1   :   2        A partition cuts every link between two groups, both ways. A link has
//              :  / \       a direction, so that a network can also fail one way only. What is
//              : 3 - 4      in flight on a link when it is cut is lost.
//
// Nodes are numbered from 0. Any node number outside the network throws std::out_of_range.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "latency.hpp"
#include "node_clock.hpp"

namespace distributed::simulation {

using NodeId = std::uint32_t;

class Network {
 public:
  /// `nodes` nodes, all up, every pair linked with the same latency and loss (probability that a
  /// message is lost). Throws std::invalid_argument unless nodes >= 1 and 0 <= loss <= 1.
  Network(std::size_t nodes, const Latency& latency, double loss = 0);

  std::size_t size() const { return nodes_.size(); }

  void set_latency(NodeId from, NodeId to, const Latency& latency);
  const Latency& latency(NodeId from, NodeId to) const { return link(from, to).latency; }

  /// Throws std::invalid_argument unless 0 <= loss <= 1.
  void set_loss(NodeId from, NodeId to, double loss);
  double loss(NodeId from, NodeId to) const { return link(from, to).loss; }

  /// Cuts the link from one node to the other, one way.
  void cut_one_way(NodeId from, NodeId to);

  /// Cuts the links between two nodes, both ways.
  void cut(NodeId a, NodeId b);

  /// Restores the links between two nodes, in both directions.
  void restore(NodeId a, NodeId b);

  /// Cuts every link between different groups and restores the links within each group. Unlisted
  /// nodes form one more group. Only nodes numbered below `among` take part, so clients, which are
  /// numbered after the servers, can stay connected to every server. Throws std::invalid_argument
  /// if a node is listed twice, and std::out_of_range if a listed node is not below `among`.
  void partition(const std::vector<std::vector<NodeId>>& groups, std::size_t among);
  void partition(const std::vector<std::vector<NodeId>>& groups) { partition(groups, size()); }

  /// Restores every link.
  void heal();

  /// Whether the link from one node to the other is intact. It may still lose messages, and the
  /// nodes may be down.
  bool connected(NodeId from, NodeId to) const { return !link(from, to).is_cut; }

  /// Stops a node: it receives nothing and its timers are forgotten. No effect if it is down.
  void crash(NodeId node);

  /// Starts a crashed node again. No effect if it is up.
  void restart(NodeId node);

  bool up(NodeId node) const { return at(node).up; }

  /// Whether the node is between Simulation::pause() and resume().
  bool paused(NodeId node) const { return at(node).paused; }

  /// The clock that the node's timers run on. See Simulation::set_clock().
  const NodeClock& clock(NodeId node) const { return at(node).clock; }

  /// How many times the node has crashed. The engine uses this to discard timers set before a
  /// crash.
  std::uint32_t crashes(NodeId node) const { return at(node).crashes; }

  /// How many times the link has been cut. The engine uses this to drop messages sent before a cut.
  std::uint32_t cuts(NodeId from, NodeId to) const { return link(from, to).cuts; }

  /// The total number of cuts on all links. When it grows, messages in flight may have been lost.
  std::uint64_t cuts() const { return cuts_; }

  /// How many times any cut link has been restored.
  std::uint64_t restores() const { return restores_; }

  /// Whether a message sent now is lost at random. Draws from `rng` only if the link is lossy.
  bool loses(NodeId from, NodeId to, Generator& rng) const;

  /// The delay of a message sent now.
  Time delay(NodeId from, NodeId to, Generator& rng) const {
    return link(from, to).latency.draw(rng);
  }

 private:
  // Only the engine changes these two, because it has to reschedule the node's events.
  template <typename Message>
  friend class Simulation;
  void set_paused(NodeId node, bool paused);
  void set_clock(NodeId node, const NodeClock& clock);

  struct Node {
    bool up = true;
    bool paused = false;
    std::uint32_t crashes = 0;
    NodeClock clock;
  };

  struct Link {
    Latency latency;
    double loss;
    bool is_cut = false;
    std::uint32_t cuts = 0;
  };

  const Node& at(NodeId node) const;
  const Link& link(NodeId from, NodeId to) const;
  Link& link(NodeId from, NodeId to);
  void restore(Link& way);

  std::vector<Node> nodes_;
  std::vector<Link> links_;  // row `from`, column `to`
  std::uint64_t cuts_ = 0;
  std::uint64_t restores_ = 0;
};

}  // namespace distributed::simulation
