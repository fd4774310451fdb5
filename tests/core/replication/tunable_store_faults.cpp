#include <optional>
#include <set>

#include "database_faults.hpp"
#include "history/linearizability.hpp"
#include "history/sequential.hpp"
#include "replication/tunable_store.hpp"

namespace tunable_store_faults {

using namespace database_faults;
using history::Operation;
using enum Service;

constexpr NodeId clients = 3;

struct Run : TunableStore {
  using TunableStore::TunableStore;

  std::optional<Service> service;  // of all calls, unless each draws its own
  std::uint32_t keys = 1;
};

Service draw_service(Draw& draw) {
  return draw.one_of("service", {strong, session, causal, eventual, bounded});
}

Run draw_store(Draw& draw) {
  const auto nodes = draw.number<NodeId>("nodes", 1, 5);
  const Latency link = draw.latency("link", milliseconds(40));
  const Network network{nodes + clients, link, draw.one_of("loss", {0., 0., 0.1})};
  const Time lag = draw.time("lag", {0, milliseconds(30), seconds(1)});
  Run run{network, nodes, lag, draw.rng()};
  if (draw.number("0 to mix services", 0, 3) > 0) run.service = draw_service(draw);
  run.keys = draw.number("keys", 1U, 2U);
  return run;
}

void draw_call(Run& run, Draw& draw, Operation::Kind kind) {
  const StoreCall call{.client = run.size() + draw.number<NodeId>("client", 0, clients - 1),
                       .node = draw.node(),
                       .kind = kind,
                       .key = draw.number("key", 0U, run.keys - 1),
                       .service = run.service ? *run.service : draw_service(draw),
                       .staleness = draw.time("staleness", {0, milliseconds(50)})};
  const auto is_no_obstacle = [&](const StoreCall& each) {
    return each.client != call.client || each.answered();
  };
  if (all(run.calls(), is_no_obstacle)) run.call(call);
}

// The writes that the call must not return anything older than.
std::set<std::uint32_t> writes_owed_to(const Run& run, const StoreCall& read,
                                       const std::vector<std::set<std::uint32_t>>& dependencies) {
  std::set<std::uint32_t> owed;
  for (const StoreCall* other = run.calls().data(); other != &read; ++other) {
    const Time age = read.sent_at - std::min(other->answered_at, read.sent_at);
    if (read.service == strong && other->service == strong && age > 0) owed.insert(other->write);
    if (read.service == bounded && age > read.staleness) owed.insert(other->write);
    if ((read.service != session && read.service != causal) || other->client != read.client)
      continue;
    owed.insert(other->write);
    owed.insert(dependencies[other->write].begin(), dependencies[other->write].end());
  }
  return owed;
}

bool reads_are_fresh_enough(const Run& run) {
  const std::vector<StoreCall>& calls = run.calls();
  std::vector<std::uint32_t> key_of{0};
  for (const StoreCall& call : calls) {
    if (call.kind == Operation::write) key_of.push_back(call.key);
  }
  // What every node applies before each write. A read may return a write that was called later.
  std::vector<std::set<std::uint32_t>> dependencies(key_of.size());
  for (const StoreCall& call : calls) {
    if (call.kind != Operation::write || (call.service != causal && call.service != session))
      continue;
    for (const StoreCall* other = calls.data(); other != &call; ++other) {
      if (other->client != call.client) continue;
      if (call.service == session && other->kind != Operation::write) continue;
      dependencies[call.write].insert(other->write);
      dependencies[call.write].insert(dependencies[other->write].begin(),
                                      dependencies[other->write].end());
    }
  }
  return all(calls, [&](const StoreCall& call) {
    if (call.kind != Operation::read) return true;
    if (call.write != 0 && key_of[call.write] != call.key) return false;
    return all(writes_owed_to(run, call, dependencies), [&](std::uint32_t write) {
      return key_of[write] != call.key || !run.is_newer(write, call.write);
    });
  });
}

TEST_CASE("TunableStore keeps its promises under random faults", "[replication][harness]") {
  Harness<Run> harness{draw_store, {.pace = milliseconds(60)}};
  harness.state([](const Run& run) { return phrase({run.calls().size(), " calls"}); });
  const auto is_answered = [](const Run& run) { return run.calls().back().answered(); };
  harness.operation(
      "write", [](Run& run, Draw& draw) { draw_call(run, draw, Operation::write); }, is_answered);
  harness.operation(
      "read", [](Run& run, Draw& draw) { draw_call(run, draw, Operation::read); }, is_answered);
  harness.operation("change the lag",
                    [](Run& run, Draw& draw) { run.lag = draw.time("lag", 0, milliseconds(100)); });
  harness.invalid_call("call as a node", [](Run& run, Draw&) { run.call({.client = 0}); });
  harness.invalid_call("call node 99", [](Run& run, Draw&) {
    run.call({.client = run.size(), .node = 99, .kind = Operation::write});
  });
  harness.invalid_call("cut off a client", [](Run& run, Draw&) { run.cut_off(run.size(), true); });
  add_common_checks(harness);

  harness.at_rest("every call is answered, and every write is everywhere", [](const Run& run) {
    return run.converged() &&
           all(run.calls(), [](const StoreCall& call) { return call.answered(); });
  });
  harness.at_rest("the newest write wins everywhere", [](const Run& run) {
    return all(run.calls(), [&](const StoreCall& call) {
      return all_nodes(run, [&](NodeId node) {
        return run.latest(node, call.key) == run.latest(0, call.key) &&
               !run.is_newer(call.write, run.latest(node, call.key));
      });
    });
  });
  harness.at_rest("each read is as fresh as its service promises", reads_are_fresh_enough);
  harness.at_rest("strong histories are linearizable", [](const Run& run) {
    return run.service != strong || history::is_linearizable(run.history());
  });
  harness.at_rest("sessions on one register are sequentially consistent", [](const Run& run) {
    if (run.keys > 1 || (run.service != session && run.service != causal)) return true;
    return history::is_sequentially_consistent(run.history());
  });
  check_seeds(harness);
}

}  // namespace tunable_store_faults
