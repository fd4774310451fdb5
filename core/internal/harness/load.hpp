#pragma once
// The clients that keep working while another's request waits, so that starvation shows.

#include <functional>
#include <optional>
#include <vector>

#include "request.hpp"

namespace distributed::simulation {

class Load {
 public:
  using Issue = std::function<Request(const Step&)>;

  /// Chooses one of the `earlier` requests for each client but that of `tested`.
  Load(const ProtocolTest& test, TestedCluster& cluster, const Request& tested,
       std::vector<Request> earlier, Generator rng);

  bool is_empty() const { return clients_.empty(); }
  /// Lets each client repeat its request, a moment after the last one has succeeded. Returns false
  /// if an operation has injected a fault or used the tested client, which spoils the test.
  bool work(const Issue& issue);
  /// When work() has something to do, unless a request succeeds sooner.
  Time due() const;
  /// How long any client waits before it tries again.
  Time retry_interval();

 private:
  struct Client {
    Request latest;
    bool is_waiting = false;
    Time due = 0;
  };

  Time think_time();

  const ProtocolTest& test_;
  TestedCluster& cluster_;
  std::optional<NodeId> tested_client_;
  Generator rng_;
  std::vector<Client> clients_;
};

}  // namespace distributed::simulation
