#include <algorithm>
#include <set>

#include "../simulation/seeds.hpp"
#include "coordination/lock_service.hpp"

namespace lock_service_faults {

using namespace distributed;
using namespace distributed::coordination;
using simulation::Draw, simulation::Harness, simulation::milliseconds;

NodeId any_worker(const LockService& service, Draw& draw) {
  return draw.number("worker", 0u, service.options().workers - 1);
}

struct Service : LockService {
  using LockService::LockService;
  NodeId last_to_ask = 0;
  std::size_t writes_before = 0;  // that worker asked
};

void take_lock(Service& service, Draw& draw) {
  service.last_to_ask = any_worker(service, draw);
  service.writes_before = service.writes().size();
  service.take_lock(service.last_to_ask);
}

bool has_written(const Service& service) {
  const auto first = service.writes().begin() + static_cast<std::ptrdiff_t>(service.writes_before);
  return std::any_of(first, service.writes().end(), [&](const LockService::Write& write) {
    return write.worker == service.last_to_ask && write.accepted;
  });
}

Harness<Service> lock_harness(simulation::HarnessOptions options = {}) {
  const auto make = [](Draw& draw) {
    return Service{
        {.servers = draw.number("servers", 1u, 3u),
         .workers = draw.number("workers", 1u, 3u),
         .session_timeout = draw.time("session timeout", milliseconds(400), milliseconds(800)),
         .keep_alive_interval = milliseconds(100),
         .work = draw.time("work", 0, milliseconds(300)),
         .finish = draw.time("finish", 0, milliseconds(100)),
         .check_tokens = draw.flag("fencing"),
         .latency = draw.latency("latency", milliseconds(20))},
        draw.rng()};
  };
  Harness harness{make, std::move(options)};
  harness.operation("take the lock", take_lock, has_written);
  harness.operation(
      "pause", [](LockService& service, Draw& draw) { service.pause(any_worker(service, draw)); });
  harness.operation("resume", [](LockService& service, Draw& draw) {
    service.resume(any_worker(service, draw));
  });
  harness.operation("finish", [](LockService& service, Draw& draw) {
    service.finish_work(any_worker(service, draw));
  });
  harness.invalid_call("crash a worker",
                       [](LockService& service, Draw&) { service.crash(service.node_of(0)); });
  harness.invalid_call("lock for worker 99",
                       [](LockService& service, Draw&) { service.take_lock(99); });
  harness.repair([](LockService& service, Draw&) {
    for (NodeId worker = 0; worker < service.options().workers; ++worker) service.resume(worker);
  });
  harness.always("with fencing, accepted tokens never fall", [](const LockService& service) {
    Token largest = 0;
    for (const LockService::Write& write : service.writes()) {
      if (write.accepted && write.token < largest && service.options().check_tokens) return false;
      if (write.accepted) largest = std::max(largest, write.token);
    }
    return true;
  });
  harness.always("no two workers have the same token", [](const LockService& service) {
    std::set<Token> tokens;
    for (NodeId worker = 0; worker < service.options().workers; ++worker) {
      const Token token = service.worker(worker).token;
      if (token != 0 && !tokens.insert(token).second) return false;
    }
    return true;
  });
  harness.always("the store records each write once", [](const LockService& service) {
    std::set<Token> tokens;
    return std::all_of(service.writes().begin(), service.writes().end(),
                       [&](const auto& write) { return tokens.insert(write.token).second; });
  });
  harness.at_rest("no worker waits or holds the lock", [](const LockService& service) {
    for (NodeId worker = 0; worker < service.options().workers; ++worker) {
      if (service.worker(worker).wants) return false;
    }
    return !service.holder() && service.believers() == 0;
  });
  harness.always("Raft is safe",
                 [](const LockService& service) { return !service.servers().promises().broken(); });
  harness.always("the holder's token is the largest", [](const LockService& service) {
    const auto& holder = service.table().holder();
    return !holder || holder->token >= service.largest_token();
  });
  return harness;
}

TEST_CASE("The lock service holds under random faults", "[harness]") {
  check_seeds(lock_harness(), 200);
}

TEST_CASE("Random faults make a stalled worker overwrite a newer write, or get refused") {
  for (const bool is_accepted : {true, false}) {
    // The service's own pause() is what stalls a worker here.
    Harness<Service> harness = lock_harness({.without = {simulation::Fault::pause}});
    harness.always("no write comes too late", [is_accepted](const LockService& service) {
      if (service.writes().empty()) return true;
      const LockService::Write& write = service.writes().back();
      return write.token == service.largest_token() || write.accepted != is_accepted;
    });
    CHECK(harness.search(2000).failure.value().property == "no write comes too late");
  }
}

}  // namespace lock_service_faults
