#include "replication_topology_comparison/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "quorum/staleness.hpp"

using namespace microsims;
using namespace play;
namespace texts = replication_topology_comparison_texts;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;
using distributed::replication::Role;
using Comparison = ReplicationTopologyComparison;
using enum Topology;

namespace {

void choose(Comparison& sim, Topology topology) {
  set(sim, "topology", id_of(topology));
}

std::vector<NodeId> with_role(const Comparison& sim, Topology topology, Role role) {
  std::vector<NodeId> nodes;
  for (NodeId node = 0; node < World::nodes; ++node) {
    if (sim.clusters().of(topology).role(node) == role) nodes.push_back(node);
  }
  return nodes;
}

// All pairs of sender and receiver while the messages of an action travel.
std::set<std::pair<NodeId, NodeId>> flow(Comparison& sim, Topology topology, double seconds) {
  std::set<std::pair<NodeId, NodeId>> seen;
  for (double t = 0; t < seconds; t += 0.01) {
    for (const auto& packet : sim.clusters().of(topology).in_flight())
      seen.emplace(packet.from, packet.to);
    sim.advance(0.01);
  }
  return seen;
}

int acknowledged(const Comparison& sim, Topology topology) {
  int count = 0;
  for (NodeId node = 0; node < World::nodes; ++node)
    count += sim.clusters().of(topology).acked(node);
  return count;
}

bool all_have(const Comparison& sim, Topology topology, std::uint32_t version) {
  for (NodeId node = 0; node < World::nodes; ++node) {
    if (sim.clusters().of(topology).version(node) != version) return false;
  }
  return true;
}

// Checks every node in Multi-Leader.
void check_values(const Comparison& sim, const std::string& value) {
  for (NodeId node = 0; node < World::nodes; ++node)
    CHECK(sim.clusters().value(multi_leader, node) == value);
}

constexpr NodeId client = World::nodes;

}  // namespace

TEST_CASE("There are three panels, one per topology, each of five nodes",
          "[replication-topology-comparison]") {
  const Comparison sim{1};
  const std::string text = state(sim);
  for (const Topology topology : all_topologies) {
    CHECK_THAT(text, ContainsSubstring('"' + std::string{id_of(topology)} + "\":{\"nodes\":["));
  }
  for (int number = 1; number <= 5; ++number) {
    const std::string id = "\"id\":\"node-" + std::to_string(number) + '"';
    std::size_t found = 0;
    for (auto at = text.find(id); at != text.npos; at = text.find(id, at + 1)) ++found;
    CHECK(found == 3);
  }
}

TEST_CASE("In Single-Leader node 1 leads and nodes 2 to 5 are replicas",
          "[replication-topology-comparison]") {
  const Comparison sim{1};
  CHECK(with_role(sim, single_leader, Role::leader) == std::vector<NodeId>{0});
  CHECK(with_role(sim, single_leader, Role::replica) == std::vector<NodeId>{1, 2, 3, 4});
}

TEST_CASE("In Single-Leader the write flows from the leader to all replicas",
          "[replication-topology-comparison]") {
  Comparison sim{1};
  press(sim, "simulate-write");
  const auto seen = flow(sim, single_leader, 3);
  CHECK(seen.count({client, 0}) == 1);
  for (NodeId replica = 1; replica < World::nodes; ++replica) {
    CHECK(seen.count({0, replica}) == 1);
    CHECK(seen.count({replica, 1}) == 0);
  }
  CHECK(all_have(sim, single_leader, 1));
  CHECK(acknowledged(sim, single_leader) == 5);
}

TEST_CASE(
    "In Multi-Leader nodes 1 and 3 lead; messages run both ways between them and from each "
    "to its replicas",
    "[replication-topology-comparison]") {
  Comparison sim{1};
  CHECK(with_role(sim, multi_leader, Role::leader) == std::vector<NodeId>{0, 2});
  CHECK(with_role(sim, multi_leader, Role::replica) == std::vector<NodeId>{1, 3, 4});
  choose(sim, multi_leader);
  for (std::uint32_t write = 1; write <= 2; ++write) {
    press(sim, "simulate-write");
    const auto seen = flow(sim, multi_leader, 4);
    CHECK(seen.count({0, 2}) == 1);
    CHECK(seen.count({2, 0}) == 1);
    CHECK(seen.count({0, 1}) == 1);
    CHECK(seen.count({2, 3}) == 1);
    CHECK(seen.count({2, 4}) == 1);
    CHECK(all_have(sim, multi_leader, write));
  }
  // The leaders take turns.
  CHECK(sim.clusters().multi().takers() == std::vector<NodeId>{0, 2});
}

TEST_CASE("In Leaderless all nodes are equal; the client writes to 3 of the 5 at once",
          "[replication-topology-comparison]") {
  std::set<std::vector<NodeId>> targets;
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    Comparison sim{seed};
    CHECK(with_role(sim, leaderless, Role::peer).size() == 5);
    CHECK(sim.rules().w == 3);
    choose(sim, leaderless);
    press(sim, "simulate-write");
    REQUIRE(sim.clusters().of(leaderless).in_flight().size() == 3);
    for (const auto& packet : sim.clusters().of(leaderless).in_flight()) {
      CHECK(packet.from == client);
      CHECK(packet.sent_at == sim.clusters().of(leaderless).in_flight()[0].sent_at);
    }
    targets.insert(sim.clusters().leaderless().targets());
    sim.advance(long_enough);
    CHECK(acknowledged(sim, leaderless) == 3);
    // Anti-entropy tells the other two.
    CHECK(all_have(sim, leaderless, 1));
  }
  CHECK(targets.size() > 3);
}

TEST_CASE("Simulate Write animates the highlighted topology and no other",
          "[replication-topology-comparison]") {
  for (const Topology topology : all_topologies) {
    Comparison sim{1};
    choose(sim, topology);
    CHECK(sim.topology() == topology);
    press(sim, "simulate-write");
    for (const Topology other : all_topologies) {
      CHECK(sim.clusters().of(other).writes().size() == (other == topology ? 1 : 0));
      CHECK(sim.clusters().of(other).in_flight().empty() == (other != topology));
    }
    CHECK(sim.moving());
  }
}

TEST_CASE("The scorecards say what the specification says", "[replication-topology-comparison]") {
  const Comparison sim{1};
  const std::string text = state(sim);
  const auto card = [](Text latency, Text reads, Text conflicts, Text regions) {
    return ContainsSubstring(phrase({R"({"writeLatency":")", latency, R"(","readScalability":")",
                                     reads, R"(","conflictHandling":")", conflicts,
                                     R"(","geographicDistribution":")", regions, R"("})"}));
  };
  using namespace texts;
  CHECK_THAT(text, card(score_single_latency, score_single_reads, score_single_conflicts,
                        score_single_regions));
  CHECK_THAT(text, card(score_multi_latency, score_multi_reads, score_multi_conflicts,
                        score_multi_regions));
  CHECK_THAT(text, card(score_leaderless_latency, score_leaderless_reads,
                        score_leaderless_conflicts, score_leaderless_regions));
  CHECK_THAT(
      play::narrated(sim).describe(),
      ContainsSubstring(phrase({score_conflict_handling, ": ", score_leaderless_conflicts})));
}

TEST_CASE("Messages travel at the speed of the network, shown fifteen times slower",
          "[replication-topology-comparison]") {
  Comparison sim{3};
  press(sim, "simulate-write");
  // 5 ms from the client to the leader.
  sim.advance(0.074);
  CHECK(sim.clusters().of(single_leader).in_flight().size() == 1);
  CHECK_THAT(sim.clusters().of(single_leader).in_flight()[0].progress(sim.clusters().now()),
             WithinAbs(0.987, 0.01));
  sim.advance(0.002);
  CHECK(sim.clusters().of(single_leader).in_flight().size() == 5);
  for (NodeId replica = 1; replica < World::nodes; ++replica) {
    const auto& packets = sim.clusters().of(single_leader).in_flight();
    const auto to = std::find_if(packets.begin(), packets.end(),
                                 [&](const auto& packet) { return packet.to == replica; });
    REQUIRE(to != packets.end());
    CHECK(to->arrives_at - to->sent_at == sim.world().link(0, replica));
  }
}

TEST_CASE("Measurements match their expected values under any settings",
          "[replication-topology-comparison]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    for (const char* rule : {"asynchronous", "semi-synchronous", "synchronous"}) {
      for (const bool regions : {false, true}) {
        auto sim = model_with<Comparison>("replication", rule, seed);
        set(sim, "regions", regions ? "true" : "false");
        press_and_wait(sim, "write-all", long_enough);
        for (const Topology topology : {single_leader, multi_leader}) {
          const auto figures = sim.clusters().of(topology).figures();
          const auto analytic = sim.clusters().expected(topology);
          REQUIRE(figures);
          CHECK(figures->latency_ms == analytic.latency_ms);
          CHECK(figures->everywhere_ms == analytic.everywhere_ms);
          REQUIRE(figures->stale_share);
          CHECK_THAT(*figures->stale_share, WithinAbs(*analytic.stale_share, 1e-9));
        }
        const auto figures = sim.clusters().of(leaderless).figures();
        CHECK(figures->latency_ms == sim.clusters().expected(leaderless).latency_ms);
        CHECK(figures->everywhere_ms);
        CHECK(*figures->stale_share == 0);
      }
    }
  }
}

TEST_CASE("A synchronous leader makes the client wait longest and leaves nothing stale",
          "[replication-topology-comparison]") {
  double before = 0;
  for (const char* rule : {"asynchronous", "semi-synchronous", "synchronous"}) {
    auto sim = model_with<Comparison>("replication", rule, 4);
    press_and_wait(sim, "simulate-write", long_enough);
    const auto figures = sim.clusters().of(single_leader).figures();
    CHECK(*figures->latency_ms > before);
    before = *figures->latency_ms;
    if (rule == std::string_view{"asynchronous"}) CHECK(*figures->stale_share > 0);
    if (rule == std::string_view{"synchronous"}) CHECK(*figures->stale_share == 0);
  }
}

TEST_CASE(
    "With W + R at most 5 reads of the leaderless store can be stale, never more often than "
    "the closed form says",
    "[replication-topology-comparison]") {
  for (int w = 1; w <= 5; ++w) {
    for (int r = 1; r <= 5; ++r) {
      auto sim = model_with<Comparison>("w", std::to_string(w), 5);
      set(sim, "r", std::to_string(r));
      choose(sim, leaderless);
      press(sim, "simulate-write");
      CHECK(sim.clusters().of(leaderless).in_flight().size() == static_cast<std::size_t>(w));
      sim.advance(long_enough);
      const auto figures = sim.clusters().of(leaderless).figures();
      CHECK(*figures->stale_share <= distributed::stale_read_probability({5, w, r}) + 1e-12);
      if (w + r > 5) CHECK(*figures->stale_share == 0);
    }
  }
}

TEST_CASE("An asynchronous leader that dies before a replica has an acknowledged write loses it",
          "[replication-topology-comparison]") {
  Comparison sim{7};
  // 10.7 ms: the client has its answer, no replica has the write.
  press_and_wait(sim, "simulate-write", 0.16);
  CHECK(sim.clusters().of(single_leader).figures()->latency_ms);
  set(sim, "node-1", "false");
  CHECK(sim.moving());
  sim.advance(long_enough);
  CHECK_FALSE(sim.moving());
  REQUIRE(sim.clusters().failover());
  CHECK(sim.clusters().failover()->lost_confirmed == std::vector<std::uint32_t>{1});
  CHECK(sim.clusters().of(single_leader).role(0) == Role::replica);
  CHECK(sim.clusters().of(single_leader).role(sim.clusters().failover()->new_leader) ==
        Role::leader);
  CHECK(sim.outcome(single_leader) == TopologyOutcome::lost);
  press(sim, "simulate-write");
  set(sim, "node-1", "true");
  sim.advance(long_enough);
  CHECK(all_have(sim, single_leader, 2));
  CHECK(play::figure(sim, "lostWrites") == 1);
}

TEST_CASE("A semi-synchronous leader never loses an acknowledged write to a failover",
          "[replication-topology-comparison]") {
  for (int tenths = 1; tenths < 30; ++tenths) {
    auto sim = model_with<Comparison>("replication", "semi-synchronous", 7);
    press_and_wait(sim, "simulate-write", 0.1 * tenths);
    set(sim, "node-1", "false");
    sim.advance(long_enough);
    REQUIRE(sim.clusters().failover());
    CHECK(sim.clusters().failover()->lost_confirmed.empty());
    CHECK(play::figure(sim, "lostWrites") == 0);
  }
}

TEST_CASE("Two concurrent writes at both leaders are a conflict, found by their version vectors",
          "[replication-topology-comparison]") {
  Comparison sim{8};
  press(sim, "concurrent-all");
  sim.advance(long_enough);
  REQUIRE(sim.clusters().multi().conflicts().size() == 1);
  CHECK_FALSE(sim.moving());
  // The last write wins: one of two confirmed writes is lost.
  CHECK(sim.clusters().of(multi_leader).writes()[0].confirmed);
  CHECK(sim.clusters().of(multi_leader).writes()[0].lost);
  check_values(sim, "200");
  CHECK(sim.outcome(multi_leader) == TopologyOutcome::overwritten);
}

TEST_CASE("Merging counts both concurrent writes", "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("conflicts", "merge", 8);
  press_and_wait(sim, "concurrent-all", long_enough);
  check_values(sim, "300");
  CHECK(sim.outcome(multi_leader) == TopologyOutcome::merged);
}

TEST_CASE("Asking the application keeps both values until it has chosen one",
          "[replication-topology-comparison]") {
  for (const auto& [keep, value] : {std::pair{"keep-first", "100"}, {"keep-second", "200"}}) {
    auto sim = model_with<Comparison>("conflicts", "ask", 8);
    CHECK(sim.controls().press(keep));
    press_and_wait(sim, "concurrent-all", long_enough);
    CHECK(sim.clusters().undecided(multi_leader).size() == 2);
    check_values(sim, "100 | 200");
    press_and_wait(sim, keep, long_enough);
    CHECK(sim.clusters().undecided(multi_leader).empty());
    check_values(sim, value);
    CHECK(all_have(sim, multi_leader, 3));
    CHECK(sim.outcome(multi_leader) == TopologyOutcome::resolved);
  }
}

TEST_CASE("A crashed replica blocks synchronous writes until it is back",
          "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("replication", "synchronous", 9);
  set(sim, "node-4", "false");
  press_and_wait(sim, "simulate-write", long_enough);
  CHECK_FALSE(sim.moving());
  CHECK_FALSE(sim.clusters().of(single_leader).figures()->latency_ms);
  CHECK(sim.outcome(single_leader) == TopologyOutcome::unanswered);
  set(sim, "node-4", "true");
  sim.advance(long_enough);
  CHECK(sim.clusters().of(single_leader).figures()->latency_ms);
  CHECK(all_have(sim, single_leader, 1));
}

TEST_CASE(
    "A leaderless write gets its quorum with a node down, whether it goes to W nodes or to all",
    "[replication-topology-comparison]") {
  for (const char* to_all : {"false", "true"}) {
    for (std::uint64_t seed = 0; seed < 40; ++seed) {
      auto sim = model_with<Comparison>("write-to-all", to_all, seed);
      set(sim, "node-2", "false");
      choose(sim, leaderless);
      press_and_wait(sim, "simulate-write", long_enough);
      CHECK_FALSE(sim.moving());
      CHECK(sim.clusters().of(leaderless).figures()->latency_ms);
    }
  }
}

TEST_CASE("All nodes converge after any sequence of crashes and restarts",
          "[replication-topology-comparison]") {
  distributed::Generator rng{10};
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    Comparison sim{seed};
    for (int i = 0; i < 40; ++i) {
      const auto dice = rng() % 8;
      const std::string node = "node-" + std::to_string(1 + rng() % 5);
      if (dice < 2) {
        press(sim, "write-all");
      } else if (dice == 2) {
        if (sim.clusters().up(0) && sim.clusters().up(2)) press(sim, "concurrent-all");
      } else if (dice < 5) {
        set(sim, node, "false");
      } else {
        set(sim, node, "true");
      }
      sim.advance(static_cast<double>(rng() % 100) / 50);
    }
    for (int number = 1; number <= 5; ++number) set(sim, "node-" + std::to_string(number), "true");
    sim.advance(600);
    CHECK_FALSE(sim.moving());
    for (const Topology topology : all_topologies) {
      for (NodeId node = 1; node < World::nodes; ++node) {
        CHECK(sim.clusters().of(topology).version(node) == sim.clusters().of(topology).version(0));
        CHECK(sim.clusters().value(topology, node) == sim.clusters().value(topology, 0));
      }
    }
  }
}

TEST_CASE("Changing a setting resets all three databases", "[replication-topology-comparison]") {
  Comparison sim{11};
  press(sim, "write-all");
  set(sim, "w", "2");
  for (const Topology topology : all_topologies) {
    CHECK(sim.clusters().of(topology).writes().empty());
    CHECK(all_have(sim, topology, 0));
  }
  CHECK_FALSE(sim.moving());
}

TEST_CASE("Only Single-Leader fails over", "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("node-1", "false");
  CHECK(sim.clusters().moving(single_leader));
  CHECK_FALSE(sim.clusters().moving(multi_leader));
  CHECK_FALSE(sim.clusters().moving(leaderless));
}

TEST_CASE("A leaderless write has no outcome while it is in flight",
          "[replication-topology-comparison]") {
  Comparison sim{1};
  choose(sim, Topology::leaderless);
  press(sim, "simulate-write");
  CHECK(sim.outcome(leaderless) == TopologyOutcome::none);
}

TEST_CASE("The reasons for the latency ratings hold", "[replication-topology-comparison]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Comparison sim{seed};
    press_and_wait(sim, "write-all", long_enough);
    CHECK(*find_metric(sim.measured(single_leader), "clientLatencyMs").value ==
          10);  // low, to a leader nearby
    // Medium, to both leaders: the client does not wait for the other one.
    CHECK(*find_metric(sim.measured(multi_leader), "clientLatencyMs").value == 10);
    const auto& write = sim.clusters().multi().writes().back();
    const Time both = std::max(write.had_at[0], write.had_at[2]);
    CHECK(both - write.sent_at > distributed::simulation::milliseconds(10));
    CHECK(*find_metric(sim.measured(leaderless), "clientLatencyMs").value >
          10);  // medium, to several nodes
  }
}

TEST_CASE("A URL can start with a node down, whatever else it sets",
          "[replication-topology-comparison]") {
  const auto session = play::open(*find_sim("replication-topology-comparison"),
                                  "?node-4=false&cable-cut=true&regions=true&w=2");
  CHECK_FALSE(model_of<Comparison>(*session).is_up(3));
  CHECK(model_of<Comparison>(*session).clusters().is_cable_cut());
}

TEST_CASE("Concurrent writes conflict in Leaderless just as in Multi-Leader",
          "[replication-topology-comparison]") {
  for (const auto& [policy, balance] :
       {std::pair{"last-write-wins", "300"}, {"merge", "400"}, {"ask", "200 | 300"}}) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
      auto sim = model_with<Comparison>("conflicts", policy, seed);
      choose(sim, leaderless);
      press_and_wait(sim, "simulate-write", long_enough);
      press_and_wait(sim, "concurrent-all", long_enough);
      CHECK(sim.outcome(leaderless) == sim.outcome(multi_leader));
      REQUIRE(sim.clusters().conflicts(leaderless).size() == 1);
      CHECK(sim.clusters().conflicts(leaderless)[0].found_by == 2);
      for (const NodeId node : World::all) CHECK(sim.clusters().value(leaderless, node) == balance);
    }
  }
}

TEST_CASE("The application's choice resolves the conflict in both databases",
          "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("conflicts", "ask", 8);
  press_and_wait(sim, "concurrent-all", long_enough);
  CHECK(sim.controls().find("keep-first")->is_enabled());
  press_and_wait(sim, "keep-first", long_enough);
  CHECK_FALSE(sim.controls().find("keep-first")->is_enabled());
  check_values(sim, "100");
  for (const NodeId node : World::all) CHECK(sim.clusters().value(leaderless, node) == "100");
}

TEST_CASE("The description gives the outcomes", "[replication-topology-comparison]") {
  Comparison sim{14};
  CHECK_THAT(play::narrated(sim).describe(), !HasSentence(texts::told_outcome));
  press_and_wait(sim, "write-all", long_enough);
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(texts::told_outcome,
                         {{"detail", fill(texts::why_survived, {{"copies", 5}, {"live", 5}})}}));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::explain_overlap, {{"sum", 6}}));
  set(sim, "w", "1");
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::explain_no_overlap, {{"sum", 4}}));
}

TEST_CASE("The status line is about the highlighted topology",
          "[replication-topology-comparison]") {
  Comparison sim{1};
  press_and_wait(sim, "concurrent-all", long_enough);
  CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::added_in_turn));
  choose(sim, multi_leader);
  CHECK(play::narrated(sim).status_line().news == texts::conflict_lost.view());
}

TEST_CASE("A receipt and the verdict follow a deposit that a failover loses",
          "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("hold-copies", "true");
  const auto receipt = [&] { return receipt_of(sim.clusters(), single_leader, 0); };
  const auto verdict = [&] { return verdict_of(sim.clusters(), single_leader); };
  CHECK(receipt().is_in_hand);
  press_and_wait(sim, "ann-to-1", long_enough);
  CHECK(receipt().standing == Receipt::safe);
  set(sim, "node-1", "false");
  CHECK_FALSE(receipt().is_gone);
  CHECK(verdict().kind == TopologyOutcome::none);
  sim.advance(long_enough);
  CHECK(receipt().standing == Receipt::wronged);
  CHECK(verdict().headline == fill(texts::fate_lost, {{"amount", "$100"}}));
  CHECK(part_in_deposit(sim.clusters(), single_leader, 0).view() == texts::had_only_copy.view());
  CHECK(part_in_deposit(sim.clusters(), single_leader, 1).view() ==
        texts::took_over_without.view());
  CHECK(part_in_deposit(sim.clusters(), single_leader, 2).empty());
}

TEST_CASE("The receipts of a race say what each rule did with each deposit",
          "[replication-topology-comparison]") {
  for (const std::string policy : {"last-write-wins", "merge", "ask"}) {
    auto sim = model_with<Comparison>("conflicts", policy);
    press_and_wait(sim, "concurrent-all", long_enough);
    CHECK(receipt_of(sim.clusters(), leaderless, 0).is_gone == (policy == "last-write-wins"));
    CHECK(receipt_of(sim.clusters(), leaderless, 1).has_won == (policy == "last-write-wins"));
    CHECK(receipt_of(sim.clusters(), leaderless, 1).before == 0);
    CHECK(receipt_of(sim.clusters(), single_leader, 1).before == 100);
  }
}

TEST_CASE("One crash has three outcomes", "[replication-topology-comparison]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Comparison sim{seed};
    press_and_wait(sim, "write-all", 0.18);
    set(sim, "node-1", "false");
    sim.advance(long_enough);
    CHECK(sim.outcome(single_leader) == TopologyOutcome::lost);
    CHECK(sim.outcome(multi_leader) == TopologyOutcome::stranded);
    CHECK(sim.outcome(leaderless) == TopologyOutcome::replicated);
    set(sim, "node-1", "true");
    sim.advance(long_enough);
    CHECK(live_copies(sim.clusters(), multi_leader) == 5);
  }
}

TEST_CASE("A held copy waits until it is delivered, and so does the next one",
          "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("hold-copies", "true");
  press_and_wait(sim, "ann-to-1", long_enough);
  CHECK_FALSE(sim.moving());
  CHECK(live_copies(sim.clusters(), single_leader) == 1);
  press_and_wait(sim, "deliver-4", long_enough);
  CHECK(sim.ledger(single_leader).balance(3) == 100);
  CHECK(live_copies(sim.clusters(), single_leader) == 2);
  press_and_wait(sim, "ben-to-1", long_enough);
  CHECK(sim.ledger(single_leader).balance(3) == 100);
  press_and_wait(sim, "sync", long_enough);
  CHECK(all_have(sim, single_leader, 2));
  for (const Message& message : sim.record().messages()) CHECK(message.fate == Delivery::arrived);
}

TEST_CASE("A cut cable keeps the two sides apart until it is repaired",
          "[replication-topology-comparison]") {
  auto sim = model_with<Comparison>("conflicts", "merge");
  choose(sim, multi_leader);
  set(sim, "cable-cut", "true");
  press_and_wait(sim, "ben-to-1", long_enough);
  CHECK(sim.clusters().multi().writes().empty());
  press_and_wait(sim, "ann-to-1", long_enough);
  press_and_wait(sim, "ben-to-3", long_enough);
  CHECK(sim.ledger(multi_leader).balance(1) == 100);
  CHECK(sim.ledger(multi_leader).balance(4) == 200);
  set(sim, "cable-cut", "false");
  sim.advance(long_enough);
  check_values(sim, "300");
}
