// The reader's own cuts: every set of them, under every policy.

#include <algorithm>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../sanitized.hpp"
#include "played.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using play::HasSentence, play::press, play::press_and_wait;

namespace {

// A set of cuts, with one bit for each link: 1-2, 1-3, 2-3, 1-4 and so on.
struct Wiring {
  NodeId nodes;
  unsigned cuts;

  bool joins(NodeId a, NodeId b) const {
    const NodeId high = std::max(a, b);
    return a == b || (cuts >> (high * (high - 1) / 2 + std::min(a, b)) & 1U) == 0;
  }
  std::vector<NodeId> cut_off_from(NodeId node) const {
    std::vector<NodeId> others;
    for (NodeId other = 0; other < nodes; ++other) {
      if (!joins(node, other)) others.push_back(other);
    }
    return others;
  }
  std::size_t reach_of(NodeId node) const { return nodes - cut_off_from(node).size(); }
  bool has_majority(NodeId node) const { return 2 * reach_of(node) > nodes; }
};

void start_trial(const SplitBrainScenario& sim, const char* policy, const Wiring& wiring) {
  play::set(sim, "promotion", policy);
  play::set(sim, "nodes", std::to_string(wiring.nodes));
  for (const char* id : {"retry-writes", "replay-cuts"}) play::set(sim, id, "true");
  for (const auto& [a, b] : links_among(wiring.nodes)) {
    if (!wiring.joins(a, b)) press(sim, cut_id(a, b));
  }
}

// The functions below check the leaders against the wiring, and return the sentence that explains them.

HasSentence majority_answer(const Wiring& wiring, const std::vector<NodeId>& leaders) {
  if (wiring.has_majority(0)) {
    CHECK(leaders == std::vector<NodeId>{0});
    return HasSentence{texts::kept_majority, {{"reached", wiring.reach_of(0)}}};
  }
  if (leaders.empty()) return HasSentence{texts::none_leads};
  CHECK((leaders.size() == 1 && wiring.has_majority(leaders.front())));
  return HasSentence{texts::old_one_stood_down, {{"leader", names_of(leaders)}}};
}

HasSentence fencing_answer(const Wiring& wiring, const std::vector<NodeId>& leaders) {
  const NodeId first = wiring.cut_off_from(0).front();
  CHECK(leaders == std::vector{first});
  const bool is_minority = !wiring.has_majority(first);
  return HasSentence{
      is_minority ? texts::fenced_majority : texts::one_leads,
      {{"leader", names_of({first})}, {"nodes", names_of(wiring.cut_off_from(first))}}};
}

HasSentence answer_to(Promotion policy, const Wiring& wiring, const std::vector<NodeId>& leaders) {
  if (wiring.cut_off_from(0).empty()) return HasSentence{texts::harmless_cuts};
  if (policy == Promotion::majority) return majority_answer(wiring, leaders);
  if (policy == Promotion::fencing) return fencing_answer(wiring, leaders);

  REQUIRE((!leaders.empty() && leaders.front() == 0));
  for (const NodeId a : leaders) {
    for (const NodeId b : leaders) CHECK(wiring.joins(a, b) == (a == b));
  }
  if (leaders.size() > 2) return HasSentence{texts::many_lead, {{"nodes", names_of(leaders)}}};
  if (leaders.size() == 1) {
    CHECK(policy == Promotion::bully);
    return HasSentence{texts::bully_deferred};
  }
  const std::string rival = names_of({leaders.back()});
  if (policy == Promotion::bully) return HasSentence{texts::bully_elected, {{"leader", rival}}};
  const bool is_one_cut = (wiring.cuts & (wiring.cuts - 1)) == 0;
  return HasSentence{is_one_cut ? texts::one_cut_is_enough : texts::two_lead, {{"leader", rival}}};
}

void check_trial(const char* policy, const Wiring& wiring) {
  INFO(policy << " with " << wiring.nodes << " nodes and the cuts " << wiring.cuts);
  SplitBrainScenario sim{wiring.cuts};
  start_trial(sim, policy, wiring);
  sim.advance(60);
  REQUIRE_FALSE(sim.moving());
  const std::vector<NodeId> leaders = sim.cluster().leaders();
  const HasSentence answer = answer_to(sim.settings().promotion, wiring, leaders);
  CHECK_THAT(play::narrated(sim).status_line().news, answer);
  CHECK_THAT(play::narrated(sim).response().value_or(""), answer);
  if (wiring.cut_off_from(0).empty()) return;

  press_and_wait(sim, "heal", 120);
  REQUIRE_FALSE(sim.moving());
  if (sim.outcome().in_conflict()) {
    CHECK(leaders.size() > 1);
    return;
  }
  for (NodeId node = 0; node < wiring.nodes; ++node) CHECK(sim.cluster().value(node) == 650);
}

}  // namespace

TEST_CASE("Each set of cuts among three nodes gives the expected leaders",
          "[split-brain-scenario]") {
  // In the order of Wiring::cuts, from the link 1-2 alone to all three links.
  const std::pair<const char*, std::array<std::string_view, 7>> expected[] = {
      {"timeout", {"12", "13", "12", "1", "12", "13", "123"}},
      {"majority", {"1", "1", "2", "1", "1", "1", ""}},
      {"bully", {"1", "13", "13", "1", "12", "13", "123"}},
      {"fencing", {"2", "3", "2", "1", "2", "3", "2"}}};
  for (const auto& [policy, leaders] : expected) {
    for (unsigned cuts = 1; cuts < 8; ++cuts) {
      INFO(policy << " with the cuts " << cuts);
      SplitBrainScenario sim{1};
      start_trial(sim, policy, {3, cuts});
      sim.advance(60);
      std::string found;
      for (const NodeId leader : sim.cluster().leaders()) found += std::to_string(leader + 1);
      CHECK(found == leaders[cuts - 1]);
    }
  }
}

TEST_CASE("Every set of cuts gets its answer, and healing it ends in a conflict or at $650",
          "[split-brain-scenario]") {
  for (const Named& policy : texts::promotions) {
    for (unsigned cuts = 1; cuts < 8; ++cuts) check_trial(policy.id, {3, cuts});
    for (unsigned cuts = 1; cuts < 1024; cuts += MICROSIMS_SANITIZED ? 37 : 1)
      check_trial(policy.id, {5, cuts});
  }
}

TEST_CASE("Changing a link at any moment of a trial starts a new run, and says so",
          "[split-brain-scenario]") {
  for (const double seconds : {0.0, 5.0, 12.0, 60.0}) {
    SplitBrainScenario sim{1};
    start_trial(sim, "timeout", {3, 1});
    for (const auto& [move, cuts] : {std::pair{"cut-1-3", 2}, {"cut-2-3", 3}, {"heal-1-2", 2}}) {
      sim.advance(seconds);
      press(sim, move);
      CHECK_THAT(play::narrated(sim).status_line().news,
                 HasSentence(texts::new_trial, {{"count", cuts}}));
      CHECK((sim.outcome().timer == 0 && sim.outcome().writes.empty()));
    }
  }
}

TEST_CASE("With three leaders, state() reports the conflict between the two clients' balances",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  start_trial(sim, "timeout", {3, 7});
  sim.advance(60);
  press_and_wait(sim, "heal", 10);
  REQUIRE(sim.outcome().conflicting == std::vector<NodeId>{0, 1, 2});
  CHECK_THAT(play::state(sim),
             Catch::Matchers::ContainsSubstring(R"("conflict":{"a":500,"b":750})"));
}
