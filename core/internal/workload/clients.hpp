#pragma once
// The clients of a scenario. They set nodes up, send requests and record the answers as operations.
//
// Each client has at most one open request, so a node gets more clients as needed. A client that
// gets no answer is never used again, because its request may still take effect.

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "internal/workload/cluster.hpp"

namespace distributed::workload {

class Clients {
 public:
  /// `run` and `cluster` must outlive this object.
  Clients(Run& run, Cluster& cluster);

  /// Starts the node, and sends it `init`.
  void start(NodeId node);
  /// Whether the node is up and has confirmed its setup.
  bool ready(NodeId node) const { return cluster_.up(node) && setups_[node] == 0; }

  /// Sends the request now, and returns its index in Run::operations.
  std::size_t call(const Request& request, bool final);
  bool is_open(std::size_t operation) const;
  std::size_t open_at(NodeId node) const;
  bool any_open() const { return !open_.empty(); }
  /// When an operation last began or ended.
  Time last_activity() const { return last_activity_; }
  /// A value that no request has used yet.
  std::uint32_t fresh_value() const { return largest_value_ + 1; }

  /// Processes the nodes' answers.
  void listen();
  /// When the next request or setup times out.
  Time next_timeout() const;
  void time_out();
  /// Ends the operations that are still open at the end of the run.
  void hang_up();

  /// Adds a remark to the run, unless the run already has a remark of the same kind about the same
  /// kind of operation.
  void remark(Verdict verdict);

 private:
  struct Client {
    NodeId node = 0;
    std::int64_t sent = 0;
    bool free = true;
  };

  void set_up(NodeId node, const Body& body);
  void fail_setup(MessageId request);
  std::uint32_t free_client(NodeId node);
  Body body_of(const Request& request, Operation& operation);
  void hear(const Message& answer);
  void hear_setup(NodeId node, std::string_view type);

  Run& run_;
  Cluster& cluster_;
  std::vector<Client> clients_;    // by number
  std::vector<std::size_t> open_;  // oldest first
  std::vector<MessageId> setups_;  // each node's unanswered `init` or `topology`
  std::map<std::uint32_t, std::vector<std::string>> seen_;  // each key's values, oldest first
  std::int64_t setups_sent_ = 0;
  std::uint32_t largest_value_ = 0;
  Time last_activity_ = 0;
};

}  // namespace distributed::workload
