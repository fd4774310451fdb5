#include "consistent_hash_ring/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../keys.hpp"
#include "../narrated.hpp"
#include "../play.hpp"
#include "consistent_hash_ring/narrator/summary.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "random/distributions.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
using namespace play;
namespace sentence = consistent_hash_ring_texts;
using Catch::Matchers::ContainsSubstring;

TEST_CASE("Labels repeat with a number after eight nodes", "[consistent-hash-ring]") {
  std::set<std::string> labels;
  for (int node = 1; node <= 64; ++node) labels.insert(node_label(node));
  CHECK(labels.size() == 64);
  CHECK(node_label(1) == "A");
  CHECK(node_label(8) == "H");
  CHECK(node_label(9) == "A2");
  CHECK(node_label(64) == "H8");
}

TEST_CASE("A selected key is described with its hash and its owner", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK_FALSE(sim.settings().followed());
  CHECK_THAT(state(sim), ContainsSubstring("\"followed\":null"));
  set(sim, "follow-key", "3");
  CHECK(sim.settings().followed() == 2u);
  CHECK_THAT(state(sim), ContainsSubstring("\"followed\":\"key-3\""));
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(sentence::way_of_key,
                         {{"key", "k3"}, {"at", 23.9}, {"owner", "A"}, {"way", 3.7}}));
  CHECK(sim.controls().set("follow-key", 11.0));
  set(sim, "follow-key", "10");
  set(sim, "keys", "8");
  CHECK(sim.settings().followed() == 7u);
  set(sim, "follow-key", "0");
  CHECK_FALSE(sim.settings().followed());
}

TEST_CASE("Up to twelve keys that moved are named, more are counted", "[consistent-hash-ring]") {
  std::set<int> all_moved;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    ConsistentHashRing sim{seed};
    set(sim, "keys", "60");
    press_and_wait(sim, "add-node", long_enough);
    const int moved = static_cast<int>(sim.outcome().change.moved);
    all_moved.insert(moved);
    int named = 0;
    for (std::size_t i = 0; i < sim.outcome().keys.size(); ++i) {
      const std::string key = key_label(i), from = node_label(sim.outcome().keys[i].from);
      named += HasSentence(sentence::move_in_list, {{"key", key}, {"from", from}, {"to", "F"}})
                   .match(play::narrated(sim).describe());
    }
    CHECK(named == (moved <= 12 ? moved : 0));
  }
  CHECK(all_moved.contains(12));
  CHECK(all_moved.contains(13));
}

TEST_CASE("With a load limit the hint does not say that all keys move to the new node",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "keys", "200");
  set(sim, "bound", "1.25");
  press_and_wait(sim, "add-node", long_enough);
  const play::ShowKeys keys{*find_sim("consistent-hash-ring")};
  CHECK(says(play::narrated(sim).status_line().news, sentence::moved_in_limits));
}

TEST_CASE("The hint doesn't give the result until the keys have landed", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK_THAT(play::narrated(sim).prompt(), HasSentence(sentence::opening));
  press(sim, "add-node");
  CHECK_THAT(play::narrated(sim).prompt(), !ContainsSubstring("2"));
  CHECK_THAT(play::narrated(sim).describe(), !HasSentence(sentence::move_in_list, {{"to", "F"}}));
  sim.advance(long_enough);
  CHECK_THAT(play::narrated(sim).prompt(),
             HasSentence(sentence::few_joined,
                         {{"count", 2}, {"all", 10}, {"node", "F"}, {"giver", "C"}}));
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(sentence::move_in_list, {{"key", "k5"}, {"from", "C"}, {"to", "F"}}));
}

TEST_CASE("The status line says where a removed node's keys went", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (const char* id : {"add-node", "remove-node-4"}) press_and_wait(sim, id, long_enough);
  CHECK(play::narrated(sim).status_line().news ==
        fill(sentence::all_left, {{"count", 2}, {"node", "D"}, {"heir", "A"}}));
  set(sim, "vnodes", "50");
  const auto had = static_cast<int>(sim.sample().keys[3]);
  press_and_wait(sim, "remove-node-3", long_enough);
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(sentence::shared_out, {{"heirs", 4}, {"count", had}, {"all", max_keys}}));
}

TEST_CASE("With virtual nodes, the status line says how many nodes gave up arcs",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "vnodes", "3");
  press_and_wait(sim, "add-node", long_enough);
  int givers = 0;
  for (const auto& node : sim.nodes()) givers += sim.sample().gains[node.id] < 0;
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(sentence::many_joined, {{"givers", givers}}));
}

TEST_CASE("With virtual nodes, the bars and a selected key are described",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "vnodes", "50");
  set(sim, "follow-key", "3");
  CHECK_THAT(play::narrated(sim).describe(), ContainsSubstring(describe_key(sim, 2)));
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(sentence::owns, {{"node", "A"}, {"count", sim.piles()[0].owned()}}));
}

TEST_CASE("A node whose keys were already leaving it is not said to have had none",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (const char* id : {"add-node", "add-node", "remove-node-5"}) press(sim, id);
  REQUIRE(sim.outcome().change.moved == 0);
  sim.advance(long_enough);
  CHECK(play::narrated(sim).status_line().news ==
        fill(sentence::none_left, {{"node", "E"}, {"all", 10}}));
}

TEST_CASE("Every hint is short enough and true of the ring", "[consistent-hash-ring]") {
  int joins = 0;
  for (std::uint32_t seed = 0; seed < 60; ++seed) {
    Session session{play::sim_of_model<ConsistentHashRing>("consistent-hash-ring"), seed};
    distributed::Generator rng{seed};
    for (int i = 0; i < 20; ++i) {
      const auto& sim = play::model_of<ConsistentHashRing>(session);
      const StatusLine status = play::narrated(sim).status_line();
      INFO(status.text());
      CHECK(status.text().size() <= 140);
      const play::ShowKeys keys{*find_sim("consistent-hash-ring")};
      const std::string news = play::narrated(sim).status_line().news;
      std::set<distributed::NodeId> from, to;
      for (const Key& key : sim.outcome().keys) {
        if (!key.migrates() || sim.counts_sample()) continue;
        from.insert(key.from);
        to.insert(key.owner);
      }
      // The status line counts the sample if the bars do.
      for (NodeId node = 1; sim.counts_sample() && node <= max_nodes; ++node) {
        if (sim.sample().gains[node] < 0) from.insert(node);
        if (sim.sample().gains[node] > 0) to.insert(node);
      }
      const std::set changed{sim.outcome().change.node};
      const bool landed =
          sim.counts_sample() || sim.outcome().arrived == sim.outcome().change.moved;
      for (const auto& [claim, holds] :
           {std::pair{sentence::few_joined, landed && to == changed},
            {sentence::many_joined, landed && (to == changed || to.empty())},
            {sentence::none_joined, landed && from.empty()},
            {sentence::leaves, sim.moving() && sim.outcome().change.kind == Kind::left},
            {sentence::all_left, from == changed && to.size() == 1},
            {sentence::none_left, from.empty()},
            {sentence::moved_in_limits, landed}}) {
        if (says(news, claim)) CHECK(holds);
      }
      if (says(news, sentence::shared_out)) CHECK(to.size() <= sim.compared_change().heirs());
      joins += says(news, sentence::few_joined) || says(news, sentence::many_joined);
      CHECK(enabled(sim, status.control));
      play::use_any(session, rng);
      REQUIRE_FALSE(session.advance(0.7 * (i % 4)));
    }
  }
  CHECK(joins > 0);
}

TEST_CASE("The hint admits it when virtual nodes happen to make things worse",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (const char* id : {"add-node", "remove-node-4", "remove-node"}) {
    press_and_wait(sim, id, long_enough);
  }
  set(sim, "vnodes", "50");
  REQUIRE(sim.spread_with(50).max_over_mean() > sim.spread_with(1).max_over_mean());
  CHECK_THAT(play::narrated(sim).status_line().news,
             HasSentence(
                 sentence::peak_load,
                 {{"most", number_text(sim.sample().most, 0)},
                  {"before", number_text(max_keys / 4. * sim.spread_with(1).max_over_mean(), 0)}}));
}

TEST_CASE("The load limit's label says that replicas don't count", "[consistent-hash-ring]") {
  Figure ring{"consistent-hash-ring"};
  CHECK_FALSE(ring.shows(fill(sentence::most, {{"count", 3}})));
  ring.use("bound=1.25");
  CHECK(ring.shows(fill(sentence::most, {{"count", 3}})));
  ring.use("replicas=3");
  CHECK(ring.shows(fill(sentence::most_without_copies, {{"count", 3}})));
  ring.use("histogram=background");  // background keys aren't replicated
  CHECK(ring.shows(fill(sentence::most, {{"count", 2500}})));
}

TEST_CASE("The experiments are described for screen readers", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  // From five nodes to six, theory expects 1/6 for the ring and 5/6 for hash % N.
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(sentence::told_methods, {{"before", 5}, {"after", 6}}));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(sentence::told_laws,
                         {{"share", percent_text(1.0 / 6)}, {"hash_mod", percent_text(5.0 / 6)}}));
  press(sim, "remove-node");
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(sentence::told_methods, {{"before", 5}, {"after", 4}}));
}

TEST_CASE("Setting and removing a load limit are both described", "[consistent-hash-ring]") {
  Figure ring{"consistent-hash-ring", "?seed=1"};
  for (const char* setting : {"bound=2", "bound=none"}) {
    ring.use(setting);
    CHECK_THAT(play::narrated(ring.session()).describe(),
               HasSentence(sentence::limit_migrated, {{"count", 0}}));
  }
}
