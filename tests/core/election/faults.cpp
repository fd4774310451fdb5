// Raft, Bully and Electorate under the harness.

#include <algorithm>
#include <set>

#include "../simulation/seeds.hpp"
#include "election/electorate.hpp"

namespace election_faults {

using namespace distributed;
using namespace distributed::election;
using simulation::Draw, simulation::Harness, simulation::milliseconds;

struct WrittenRaft : Raft {
  using Raft::Raft;
  std::vector<Fate> fates;   // by write, as last seen
  bool has_written = false;  // whether a leader took the latest write
};

Harness<WrittenRaft> raft_harness(RaftRule left_out) {
  const auto make = [left_out](Draw& draw) {
    return WrittenRaft{
        {.nodes = draw.number("nodes", 1u, 5u),
         .timeout_high = draw.time("longest timeout", milliseconds(200), milliseconds(300)),
         .heartbeat_interval = milliseconds(75),
         .latency = draw.latency("latency", milliseconds(50)),
         .loss = draw.one_of("loss", {0.0, 0.0, 0.1}),
         .pre_vote = draw.flag("pre-vote"),
         .left_out = left_out},
        draw.rng()};
  };
  Harness<WrittenRaft> harness{
      make, {.pace = milliseconds(30), .steps = 100, .clocks = {{.max_drift = 0.1}}}};
  harness.operation(
      "write to every leader",
      [](WrittenRaft& raft, Draw&) {
        raft.has_written = false;
        for (NodeId node = 0; node < raft.size(); ++node) {
          if (!raft.write(node)) continue;
          raft.fates.push_back(Raft::Fate::pending);
          raft.has_written = true;
        }
      },
      [](const WrittenRaft& raft) {
        return raft.has_written && raft.fates.back() == Raft::Fate::committed;
      });
  harness.operation("time out", [](Raft& raft, Draw& draw) { raft.set_timeout(draw.node(), 0); });
  harness.operation("set",
                    [](Raft& raft, Draw& draw) { raft.set_pre_vote(draw.flag("pre-vote")); });
  harness.invalid_call("crash node 99", [](Raft& raft, Draw&) { raft.crash(99); });
  harness.invalid_call("restart node 99", [](Raft& raft, Draw&) { raft.restart(99); });
  harness.invalid_call("write to node 99", [](Raft& raft, Draw&) { raft.write(99); });
  harness.always("the five safety properties",
                 [](const Raft& raft) { return !raft.promises().broken(); });
  harness.always("a write's fate is final", [](WrittenRaft& raft) {
    for (std::uint32_t write = 1; write <= raft.fates.size(); ++write) {
      const Raft::Fate before = std::exchange(raft.fates[write - 1], raft.fate(write));
      if (before != Raft::Fate::pending && before != raft.fate(write)) return false;
    }
    return true;
  });
  harness.at_rest("a write is committed if it's in the log, and otherwise lost",
                  [](const WrittenRaft& raft) {
                    std::vector<Raft::Fate> expected(raft.fates.size(), Raft::Fate::lost);
                    for (const LogEntry& entry : raft.log(0)) {
                      if (entry.write > 0) expected[entry.write - 1] = Raft::Fate::committed;
                    }
                    return raft.fates == expected;
                  });
  return harness;
}

TEST_CASE("Raft holds under random faults", "[harness]") {
  check_seeds(raft_harness(RaftRule::none));
}

TEST_CASE("The harness finds each rule that is left out of Raft") {
  for (const RaftRule rule : {RaftRule::log_in_votes, RaftRule::log_in_appends}) {
    CHECK(raft_harness(rule).search(2000).failure);
  }
}

bool have_all_elected_the_highest(const Bully& bully) {
  for (NodeId node = 0; node < bully.size(); ++node) {
    if (bully.coordinator(node) != bully.size() - 1) return false;
  }
  return true;
}

TEST_CASE("Bully holds under random faults", "[harness]") {
  struct Tested : Bully {
    Tested(const BullyOptions& options, Generator rng)
        : Bully(options, rng), has_heartbeats(options.heartbeat_interval > 0) {}
    bool has_heartbeats;
  };
  Harness harness{[](Draw& draw) {
    return Tested{{.nodes = draw.number("nodes", 1u, 6u),
                   .latency = draw.latency("latency", milliseconds(24)),
                   .heartbeat_interval = draw.time("heartbeats", {0, milliseconds(75)})},
                  draw.rng()};
  }};
  harness.operation(
      "start an election", [](Bully& bully, Draw& draw) { bully.start_election(draw.node()); },
      have_all_elected_the_highest);
  harness.operation("time out",
                    [](Bully& bully, Draw& draw) { bully.set_timeout(draw.node(), 0); });
  harness.invalid_call("crash node 99", [](Bully& bully, Draw&) { bully.crash(99); });
  harness.invalid_call("elect at node 99", [](Bully& bully, Draw&) { bully.start_election(99); });
  // Without heartbeats, nobody notices that an announcement was lost.
  harness.agrees_if([](const Tested& bully) { return bully.has_heartbeats; });
  harness.always("nobody follows a lower process", [](const Bully& bully) {
    for (NodeId node = 0; node < bully.size(); ++node) {
      if (bully.coordinator(node).value_or(node) < node) return false;
    }
    return true;
  });
  check_seeds(harness);
}

TEST_CASE("Electorate holds under random faults", "[harness]") {
  struct Nodes : Electorate {
    using Electorate::Electorate;
    std::size_t committed_before_write = 0;
    std::size_t committed() const {
      const Log& log = raft().promises().applied();
      return std::count_if(log.begin(), log.end(),
                           [](const auto& entry) { return entry.write > 0; });
    }
  };
  Harness harness{[](Draw& draw) {
                    return Nodes{{.algorithm = draw.one_of("algorithm", {ElectionAlgorithm::raft,
                                                                         ElectionAlgorithm::bully}),
                                  .nodes = draw.number("nodes", 3u, 6u),
                                  .pre_vote = draw.flag("pre-vote")},
                                 draw.rng(),
                                 static_cast<Situation>(draw.number("situation", 0, 5))};
                  },
                  {.pace = milliseconds(40), .steps = 30}};
  harness.operation(
      "write",
      [](Nodes& nodes, Draw&) {
        nodes.committed_before_write = nodes.committed();
        nodes.write();
      },
      [](const Nodes& nodes) { return nodes.committed() > nodes.committed_before_write; });
  harness.may_fail(
      "write", "Bully has no log, and this test doesn't always repair the faults",
      [](const Nodes& nodes) { return !nodes.is_raft() || !nodes.all_up() || !nodes.is_whole(); });
  harness.operation("crash the leader", [](Nodes& nodes, Draw&) { nodes.crash_leader(); });
  harness.operation("cut", [](Nodes& nodes, Draw& draw) {
    const NodeId a = draw.node();
    const NodeId b = draw.node();
    if (a != b) nodes.cut(a, b, draw.flag("cut"));
  });
  harness.invalid_call("crash node 99", [](Nodes& nodes, Draw&) { nodes.crash(99); });
  harness.invalid_call("restart node 99", [](Nodes& nodes, Draw&) { nodes.restart(99); });
  harness.invalid_call("cut node 99", [](Nodes& nodes, Draw&) { nodes.cut(0, 99, true); });
  harness.invalid_call("write to node 99", [](Nodes& nodes, Draw&) { nodes.write_to(99); });
  // It must also settle if nothing is repaired.
  harness.repair([](Nodes& nodes, Draw& draw) {
    if (draw.flag("crash all")) {
      for (NodeId node = 0; node < nodes.size(); ++node) nodes.crash(node);
    } else if (draw.flag("heal")) {
      nodes.heal();
      while (!nodes.all_up()) nodes.restart_any();
    }
  });
  harness.agrees_if([](const Nodes& nodes) { return !nodes.undecided(); });
  harness.always("Raft is safe",
                 [](const Nodes& nodes) { return !nodes.raft().promises().broken(); });
  harness.always("a share of a timeout is 0 to 1", [](const Nodes& nodes) {
    for (NodeId node = 0; node < nodes.size(); ++node) {
      if (!(nodes.waited(node) >= 0 && nodes.waited(node) <= 1)) return false;
    }
    return true;
  });
  check_seeds(harness, 100);
}

TEST_CASE("An electorate stays settled after a rejected call, and settles with every node down") {
  Electorate nodes{{.nodes = 3}, Generator{1}};
  CHECK_THROWS_AS(nodes.crash(3), std::out_of_range);
  CHECK(nodes.settled());
  for (NodeId node = 0; node < 3; ++node) nodes.crash(node);
  for (int i = 0; i < 100 && !nodes.settled(); ++i) nodes.advance_to(nodes.next_event());
  CHECK(nodes.undecided());
}

TEST_CASE("A partition in two has a majority, and one in three has none, for any size") {
  for (std::uint32_t size = 3; size <= 12; ++size) {
    const auto side_sizes = [size](Situation situation) {
      const Electorate nodes{{.nodes = size}, Generator{1}, situation};
      std::multiset<std::uint32_t> sizes;
      for (NodeId node = 0; node < size; ++node) {
        std::vector<NodeId> side;
        for (NodeId other = 0; other < size; ++other) {
          if (nodes.linked(node, other)) side.push_back(other);
        }
        if (side.front() == node) sizes.insert(static_cast<std::uint32_t>(side.size()));
      }
      return sizes;
    };
    const auto two = side_sizes(Situation::two_sides);
    const auto three = side_sizes(Situation::three_sides);
    CHECK((two.size() == 2 && *two.rbegin() > size / 2));
    CHECK((three.size() == 3 && *three.rbegin() <= size / 2));
  }
}

}  // namespace election_faults
