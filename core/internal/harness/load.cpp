#include "load.hpp"

#include <algorithm>

#include "../../random/distributions.hpp"

namespace distributed::simulation {

Load::Load(const ProtocolTest& test, TestedCluster& cluster, const Request& tested,
           std::vector<Request> earlier, Generator rng)
    : test_(test), cluster_(cluster), tested_client_(tested.client()), rng_(rng) {
  // An operation's own test of success is about its latest request, whichever client made it.
  const bool has_own_test = tested.evidence(test) == Request::Evidence::property;
  std::erase_if(earlier, [&](const Request& request) {
    return !tested_client_ || request.client() == tested_client_ ||
           (has_own_test && request.step.which == tested.step.which);
  });
  shuffle(rng_, earlier);
  // A writer among the readers would make them leave gaps.
  const bool is_mixed = bernoulli(rng_, 0.5);
  for (const Request& request : earlier) {
    if (!is_mixed && request.step.which != earlier.front().step.which) continue;
    const auto is_its = [&](const Client& each) {
      return each.latest.client() == request.client();
    };
    if (std::none_of(clients_.begin(), clients_.end(), is_its))
      clients_.push_back({.latest = request, .due = cluster.now() + think_time()});
  }
}

// Both are random, or two clients could stay in step, and one would starve only because of that.
Time Load::retry_interval() {
  return a_while(test_.options) + random_time(rng_, a_while(test_.options) / 4);
}

Time Load::think_time() {
  return 1 + random_time(rng_, test_.options.pace);
}

bool Load::work(const Issue& issue) {
  for (Client& client : clients_) {
    if (cluster_.now() >= client.due) {
      client.latest = issue(client.latest.step);
      if (client.latest.has_injected_fault() || client.latest.client() == tested_client_)
        return false;
      client.is_waiting = client.latest.evidence(test_) != Request::Evidence::none;
      client.due = cluster_.now() + (client.is_waiting ? retry_interval() : think_time());
    }
    if (client.is_waiting && client.latest.has_succeeded(test_, cluster_)) {
      client.is_waiting = false;
      client.due = cluster_.now() + think_time();
    }
  }
  return true;
}

Time Load::due() const {
  Time first = never;
  for (const Client& client : clients_) first = std::min(first, client.due);
  return first;
}

}  // namespace distributed::simulation
