// The sim's protocol under the core's test harness.

#include "quorum_calculator/model/store.hpp"

#include <algorithm>

#include "../../core/simulation/seeds.hpp"

namespace quorum_store_faults {

using distributed::simulation::Draw;
using distributed::simulation::Harness;
using distributed::simulation::NodeId;
using microsims::quorum_sim::Request;
using microsims::quorum_sim::Store;

// Adds the rest of the harness's interface, and keeps every result.
struct TestedStore : Store {
  using Store::Store;

  bool up(NodeId node) const { return Store::up(static_cast<int>(node)); }
  void crash(NodeId node) { set_up(static_cast<int>(node), false); }
  void restart(NodeId node) { set_up(static_cast<int>(node), true); }

  // Calls `holds` for each request that has ended.
  bool has_always(const auto& holds) {
    for (Request& request : take_results()) results.push_back(std::move(request));
    return std::all_of(results.begin(), results.end(), holds);
  }
  int holders_of(int version) const {
    int count = 0;
    for (int node = 0; node < size(); ++node) count += this->version(node) >= version;
    return count;
  }

  std::vector<Request> results;
};

void write(TestedStore& store, Draw& draw) {
  const int w = draw.number("w", 1, store.size());
  store.write(w, w);
}

void read(TestedStore& store, Draw& draw) {
  const int r = draw.number("r", 1, store.size());
  store.finish();
  if (r <= std::ssize(store.live())) store.read(r);
}

void write_and_read_past(TestedStore& store, Draw&) {
  if (store.live().size() < 2) return;
  store.finish();
  store.write_and_read_past(1, 1);
}

void add_safety(Harness<TestedStore>& harness) {
  harness.always("an acknowledged write is on W replicas", [](TestedStore& store) {
    return store.has_always([&](const Request& request) {
      return !request.is_write || !request.succeeded ||
             store.holders_of(request.version) >= request.needed;
    });
  });
  harness.always("a request succeeds with exactly its quorum", [](TestedStore& store) {
    return store.has_always([](const Request& request) {
      return request.succeeded == (std::ssize(request.answered) == request.needed);
    });
  });
  harness.always("no read is stale if W + R > N", [](TestedStore& store) {
    return store.has_always([&](const Request& request) {
      return !request.stale() || request.waited_for + request.needed <= store.size();
    });
  });
  harness.always("no replica has what nobody wrote", [](const TestedStore& store) {
    return store.holders_of(store.latest() + 1) == 0;
  });
}

TEST_CASE("The quorum store keeps its promises under random faults",
          "[quorum-calculator][harness]") {
  const auto make = [](Draw& draw) { return TestedStore{draw.number("n", 3, 7), draw.rng()}; };
  Harness<TestedStore> harness{make, {.pace = distributed::simulation::seconds(1)}};
  harness.operation("write", write, [](const TestedStore& store) {
    return store.last_write() && store.last_write()->succeeded;
  });
  harness.operation("read", read, [](const TestedStore& store) {
    return store.last_read() && store.last_read()->succeeded;
  });
  harness.operation("write, and read past it", write_and_read_past);
  harness.operation("write by hand", [](TestedStore& store, Draw&) { store.write(2, 0); });
  harness.operation("deliver", [](TestedStore& store, Draw& draw) {
    const int node = draw.number("node", 0, store.size() - 1);
    if (store.held_for(node) != 0) store.release(node);
  });
  harness.repair([](TestedStore& store, Draw&) {
    store.finish();
    store.release_all();
  });
  add_safety(harness);
  harness.at_rest("every request has ended", [](const TestedStore& store) {
    const auto& write = store.last_write();
    const auto& read = store.last_read();
    return (!write || write->over) && (!read || read->over);
  });
  check_seeds(harness);
}

TEST_CASE("The quorum store releases a duplicate of a held write too", "[quorum-calculator]") {
  Store store{3, distributed::Generator{1}};
  store.write(2, 0);
  store.duplicate(store.held_for(0), 0);
  store.release_all();
  store.finish();
  CHECK(store.in_flight().empty());
}

TEST_CASE("A failure shows a message's fault, although the store has no transcript of its own",
          "[quorum-calculator]") {
  Harness<TestedStore> harness{[](Draw& draw) { return TestedStore{3, draw.rng()}; }};
  harness.operation("write", [](TestedStore& store, Draw&) { store.write(2, 0); });
  harness.always("no replica awaits two writes",
                 [](const TestedStore& store) { return store.delayed_writes().size() <= 3; });
  CHECK(harness.search(300).text().find(" is duplicated") != std::string::npos);
}

}  // namespace quorum_store_faults
