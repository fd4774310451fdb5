#include <algorithm>
#include <stdexcept>

#include "../simulation/seeds.hpp"
#include "quorum/replica_group.hpp"
#include "text/phrase.hpp"

namespace replica_group_faults {

using namespace distributed;
using simulation::Draw, simulation::Harness, simulation::NodeId, simulation::Time;

void expect(bool holds, const char* promise) {
  if (!holds) throw std::runtime_error(promise);
}

// Hints are handed off in rounds, each of which is an event.
struct Run {
  static constexpr Time round = simulation::milliseconds(50);

  Time now() const { return time; }
  Time next_event() const { return settled() ? simulation::never : (time / round + 1) * round; }
  void advance_to(Time until) {
    if (next_event() <= until) hand_off();
    time = until;
  }
  bool settled() const {
    return std::none_of(group.hints().begin(), group.hints().end(), [this](const auto& hint) {
      return group.is_up(hint.holder) && group.is_up(hint.owner);
    });
  }
  std::size_t size() const { return static_cast<std::size_t>(nodes); }
  void crash(NodeId node) { group.crash(static_cast<int>(node)); }
  void restart(NodeId node) { group.restart(static_cast<int>(node)); }

  void hand_off() {
    for (const ReplicaGroup::Hint& hint : group.hand_off()) {
      expect(group.is_up(hint.holder) && group.is_up(hint.owner), "a handoff needs both nodes");
      expect(group.version(hint.owner) >= hint.version, "the owner gets the hint's version");
    }
    expect(settled(), "every hint that can be delivered is");
  }

  // The nodes that an operation goes to.
  std::vector<int> asked() const {
    std::vector<int> live;
    const int candidates = kind == QuorumKind::sloppy ? nodes : quorum.n;
    for (int node = 0; node < candidates && std::ssize(live) < quorum.n; ++node) {
      if (group.is_up(node)) live.push_back(node);
    }
    return live;
  }

  Quorum quorum;
  int nodes;
  QuorumKind kind;
  ReplicaGroup group{quorum, nodes, kind};
  Time time = 0;
  std::uint64_t written = 0;
  std::uint64_t confirmed = 0;
};

Run draw_group(Draw& draw) {
  const int n = draw.number("n", 1, 5);
  return {{n, draw.number("w", 1, n), draw.number("r", 1, n)},
          draw.number("nodes", n, n + 3),
          draw.one_of("kind", {QuorumKind::strict, QuorumKind::sloppy})};
}

void check_write(Run& run, Draw&) {
  const std::vector<int> asked = run.asked();
  const ReplicaGroup::WriteOutcome write = run.group.write();
  expect(write.version == ++run.written, "versions count from 1");
  expect(write.succeeded == (std::ssize(asked) >= run.quorum.w), "a write needs w nodes");
  if (write.succeeded) run.confirmed = write.version;
  expect(run.group.confirmed_version() == run.confirmed, "only a success is confirmed");
  for (int node = 0; node < run.nodes; ++node) {
    const bool was_asked = std::binary_search(asked.begin(), asked.end(), node);
    expect((run.group.version(node) == write.version) == was_asked,
           "a write stays on the first n live nodes, even if it fails");
  }
  for (const ReplicaGroup::Hint& hint : write.hinted) {
    expect(hint.holder >= run.quorum.n && hint.owner < run.quorum.n && !run.group.is_up(hint.owner),
           "a fallback keeps a hint for a home replica that is down");
  }
}

void check_read(Run& run, Draw& draw) {
  const std::vector<int> asked = run.asked();
  const ReplicaGroup before = run.group;
  Generator rng = draw.rng();
  const ReplicaGroup::ReadOutcome read = run.group.read(rng);
  const auto newest_on = [&](const std::vector<int>& nodes) {
    std::uint64_t newest = 0;
    for (const int node : nodes) newest = std::max(newest, before.version(node));
    return newest;
  };
  expect(read.succeeded == (std::ssize(asked) >= run.quorum.r), "a read needs r nodes");
  for (int node = 0; node < run.nodes; ++node) {
    const bool is_repaired = read.succeeded && node < run.quorum.n && run.group.is_up(node);
    expect(run.group.version(node) == (is_repaired ? newest_on(asked) : before.version(node)),
           "a read that succeeds repairs the live home replicas, and no other node");
  }
  if (!read.succeeded) return;
  expect(std::ssize(read.answered) == run.quorum.r &&
             std::includes(asked.begin(), asked.end(), read.answered.begin(), read.answered.end()),
         "r of the nodes that were asked answer first");
  expect(read.version == newest_on(read.answered), "a read returns the newest of r answers");
  expect(read.stale == (read.version < run.confirmed), "a stale read missed a successful write");
  if (run.kind == QuorumKind::strict && run.quorum.consistent())
    expect(!read.stale, "no strict read is stale if w + r > n");
}

TEST_CASE("A replica group keeps its promises under random faults", "[harness]") {
  Harness<Run> harness{draw_group};
  harness.operation("write", check_write);
  harness.operation("read", check_read);
  harness.invalid_call("crash node -1", [](Run& run, Draw&) { run.group.crash(-1); });
  harness.invalid_call("restart node 99", [](Run& run, Draw&) { run.group.restart(99); });
  harness.state([](const Run& run) {
    std::string versions = "versions";
    for (int node = 0; node < run.nodes; ++node) versions += phrase({" ", run.group.version(node)});
    return versions;
  });
  harness.always("hints are sorted by holder, then by owner", [](const Run& run) {
    const auto& hints = run.group.hints();
    return std::is_sorted(hints.begin(), hints.end(), [](const auto& a, const auto& b) {
      return std::pair{a.holder, a.owner} < std::pair{b.holder, b.owner};
    });
  });
  harness.at_rest("no hint is left, and w home replicas have the last successful write",
                  [](const Run& run) {
                    int copies = 0;
                    for (int node = 0; node < run.quorum.n; ++node)
                      copies += run.group.version(node) >= run.confirmed;
                    return run.group.hints().empty() && copies >= run.quorum.w;
                  });
  check_seeds(harness);
}

}  // namespace replica_group_faults
