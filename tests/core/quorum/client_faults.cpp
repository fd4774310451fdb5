// QuorumClient, and the Coordinator that is built on it.

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>

#include "../simulation/seeds.hpp"
#include "quorum/coordinator.hpp"
#include "text/phrase.hpp"

namespace quorum_client_faults {

using namespace distributed;
using simulation::Draw, simulation::Harness, simulation::milliseconds;
using simulation::NodeId, simulation::Time;

void expect(bool holds, const char* promise) {
  if (!holds) throw std::runtime_error(promise);
}

// Adds the harness's interface, and keeps every decision.
template <typename Client>
struct Watched : Client {
  using Client::Client;

  void advance_to(Time time) {
    Client::advance_to(time);
    for (auto& decision : this->take_decisions()) decisions.push_back(std::move(decision));
    for (std::size_t node = 0; node < size(); ++node) {
      expect(this->replicas[node].version >= versions[node], "a replica's version never falls");
      versions[node] = this->replicas[node].version;
    }
  }
  std::size_t size() const { return this->replicas.size(); }

  std::vector<QuorumClient::Decision> decisions;
  std::map<std::size_t, int> versions;
  std::size_t requests_made = 0;
};

bool decides_by_distinct_answers(const Request& request) {
  const std::set<int> distinct(request.counted.begin(), request.counted.end());
  if (distinct.size() != request.counted.size()) return false;
  return request.succeeded == (static_cast<int>(distinct.size()) >= request.needed);
}

bool returns_newest_answer(const Request& read) {
  int newest = 0;
  for (const Trip& trip : read.trips) {
    if (trip.leg == Trip::Leg::done) newest = std::max(newest, trip.version);
  }
  return read.version == newest;
}

// A write that succeeds at the very instant of the read's first message may count or not.
bool knows_what_was_confirmed(const std::vector<QuorumClient::Decision>& decisions,
                              const Request& read) {
  Time sent = simulation::never;
  for (const Trip& trip : read.trips) sent = std::min(sent, trip.sent);
  int before = 1;
  int by_then = 1;
  for (const auto& [write, at] : decisions) {
    if (!write.is_write || !write.succeeded) continue;
    if (at < sent) before = std::max(before, write.version);
    if (at <= sent) by_then = std::max(by_then, write.version);
  }
  return !read.succeeded || read.needed == 0 ||
         (before <= read.confirmed && read.confirmed <= by_then);
}

template <typename Run>
void add_promises(Harness<Run>& harness) {
  const auto each_request = [&harness](const char* name,
                                       bool (*holds)(const Run&, const Request&)) {
    harness.at_rest(name, [holds](const Run& run) {
      return std::all_of(run.decisions.begin(), run.decisions.end(),
                         [&](const auto& decision) { return holds(run, decision.request); });
    });
  };
  each_request(
      "a request succeeds when enough different replicas have answered",
      [](const Run&, const Request& request) { return decides_by_distinct_answers(request); });
  each_request("a read returns the newest of its answers", [](const Run&, const Request& request) {
    return request.is_write || !request.succeeded || returns_newest_answer(request);
  });
  each_request("a read is judged by the writes that had succeeded when it was sent",
               [](const Run& run, const Request& request) {
                 return request.is_write || knows_what_was_confirmed(run.decisions, request);
               });
  each_request(
      "a write stays on the replicas that it reached, even if it failed",
      [](const Run& run, const Request& request) {
        const std::vector<int> reached = request.reached();
        return !request.is_write || std::all_of(reached.begin(), reached.end(), [&](int node) {
          return run.replicas[static_cast<std::size_t>(node)].version >= request.version;
        });
      });
  harness.at_rest("every request is decided once", [](const Run& run) {
    Run copy = run;
    copy.advance_to(copy.now());
    return copy.decisions.size() == run.requests_made;
  });
  harness.always("decided() leaves only held messages in flight", [](const Run& run) {
    const auto left = run.decided().in_flight();
    return std::all_of(left.begin(), left.end(),
                       [&run](const auto& message) { return run.find(message.id)->held; });
  });
  harness.invalid_call("drop message 0", [](Run& run, Draw&) { run.drop(0); });
  harness.invalid_call("duplicate ahead of the original", [](Run& run, Draw&) {
    run.duplicate(run.in_flight().empty() ? 0 : run.in_flight()[0].id, -1);
  });
  harness.state([](const Run& run) {
    return phrase({"latest ", run.latest(), ", confirmed ", run.confirmed(), ", ",
                   run.requests().size(), " requests kept"});
  });
}

using Client = Watched<QuorumClient>;

std::vector<Trip> draw_trips(const Client& client, Draw& draw) {
  std::vector<Trip> trips;
  for (int node = 0; node < static_cast<int>(client.size()); ++node) {
    if (!draw.flag("asks")) continue;
    Trip trip{.node = node, .sent = client.now() + draw.time("after", {0, 0, milliseconds(15)})};
    trip.arrived = trip.sent + draw.time("there", {0, milliseconds(5), milliseconds(20)});
    trip.answered = trip.arrived + draw.time("back", {0, milliseconds(5), milliseconds(20)});
    trips.push_back(trip);
  }
  return trips;
}

void release_all(Client& client, Time after) {
  for (const auto& message : client.in_flight()) client.release(message.id, after);
}

TEST_CASE("A quorum client keeps its promises under random faults", "[harness]") {
  Harness<Client> harness{[](Draw& draw) {
    Client client{draw.number("replicas", 1, 5)};
    client.record(true);
    return client;
  }};
  harness.operation("write", [](Client& client, Draw& draw) {
    const int needed = draw.number("needed", 0, 4);
    client.write(needed, draw_trips(client, draw));
    ++client.requests_made;
  });
  harness.operation("read", [](Client& client, Draw& draw) {
    const int needed = draw.number("needed", 0, 4);
    client.read(needed, draw_trips(client, draw));
    ++client.requests_made;
  });
  harness.operation("give up",
                    [](Client& client, Draw& draw) { client.give_up(draw.flag("write")); });
  harness.operation("hold", [](Client& client, Draw&) {
    if (!client.in_flight().empty()) client.hold(client.in_flight().back().id);
  });
  harness.operation("release", [](Client& client, Draw& draw) {
    release_all(client, draw.time("after", {0, milliseconds(5)}));
  });
  harness.operation("finish a trip", [](Client& client, Draw&) { client.finish_next_trip(); });
  harness.repair([](Client& client, Draw&) { release_all(client, 0); });
  harness.invalid_call("write to replica 9",
                       [](Client& client, Draw&) { client.write(1, {{.node = 9}}); });
  harness.invalid_call("read from replica -1",
                       [](Client& client, Draw&) { client.read(1, {{.node = -1}}); });
  add_promises(harness);
  check_seeds(harness);
}

using Coordinated = Watched<Coordinator>;

Coordinated draw_coordinator(Draw& draw) {
  const int n = draw.number("n", 1, 5);
  const Quorum quorum{n, draw.number("w", 0, n + 1), draw.number("r", 0, n + 1)};
  Coordinated client{5, quorum, {.least = 0.002, .most = 0.02}, draw.rng()};
  client.record(true);
  return client;
}

void check_request(Coordinated& client, int needed) {
  expect(client.refused() == (client.live() < needed), "a request is refused if too few are up");
  if (client.refused()) return;
  ++client.requests_made;
  const std::vector<int> asked = client.requests().back().asked();
  const std::vector<int> up = client.up();
  expect(static_cast<int>(asked.size()) == needed &&
             std::includes(up.begin(), up.end(), asked.begin(), asked.end()),
         "a request asks as many live replicas as it needs");
  expect(client.outcome() == Coordinator::Outcome::done, "without faults, a request succeeds");
}

void read_past(Coordinated& client, Draw& draw) {
  const Quorum& quorum = client.quorum();
  if (quorum.w + quorum.r > client.live()) return;
  client.read_past(client.now(), draw.time("pause", {0, milliseconds(10)}));
  client.requests_made += 2;
  expect(client.overlap().empty(), "read_past() asks no replica that has the write");
  if (quorum.r > 0) expect(client.decided().last_read()->stale(), "read_past() is stale");
}

TEST_CASE("A quorum coordinator keeps its promises under random faults", "[harness]") {
  Harness<Coordinated> harness{draw_coordinator};
  harness.operation("write", [](Coordinated& client, Draw&) {
    client.write(client.now());
    check_request(client, client.quorum().w);
  });
  harness.operation("read", [](Coordinated& client, Draw&) {
    client.read(client.now());
    check_request(client, client.quorum().r);
  });
  harness.operation("read past", read_past);
  harness.invalid_call("change to n = 6", [](Coordinated& client, Draw&) {
    client.change({6, 1, 1});
  });
  harness.invalid_call("change to n = -1", [](Coordinated& client, Draw&) {
    client.change({-1, 1, 1});
  });
  harness.invalid_call("read past with too few replicas", [](Coordinated& client, Draw&) {
    Coordinator copy = client;
    copy.change({3, 2, 2});
    copy.read_past(copy.now(), 0);
  });
  add_promises(harness);
  harness.at_rest("no read is stale if w + r > n", [](const Coordinated& client) {
    return client.quorum().r == 0 || !client.quorum().consistent() ||
           std::none_of(client.decisions.begin(), client.decisions.end(),
                        [](const auto& decision) { return decision.request.stale(); });
  });
  check_seeds(harness);
}

}  // namespace quorum_client_faults
