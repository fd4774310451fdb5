#include "consistent_hash_ring/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>
#include <map>
#include <numeric>
#include <set>

#include "../keys.hpp"
#include "../play.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "random/distributions.hpp"
#include "stage/model/text.hpp"

using namespace microsims;
using namespace play;
namespace sentence = consistent_hash_ring_texts;
using Catch::Matchers::ContainsSubstring;
using Key = ConsistentHashRing::Key;

TEST_CASE("Labels repeat with a number after eight nodes", "[consistent-hash-ring]") {
  std::set<std::string> labels;
  for (int node = 1; node <= 64; ++node) labels.insert(node_label(node));
  CHECK(labels.size() == 64);
  CHECK(node_label(1) == "A");
  CHECK(node_label(8) == "H");
  CHECK(node_label(9) == "A2");
  CHECK(node_label(64) == "H8");
}

TEST_CASE("A key can be followed, and its way is told in words", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK_FALSE(sim.followed());
  CHECK_THAT(state(sim), ContainsSubstring("\"followed\":null"));
  set(sim, "follow-key", "3");
  CHECK(sim.followed() == 2u);
  CHECK_THAT(state(sim), ContainsSubstring("\"followed\":\"key-3\""));
  CHECK_THAT(sim.describe(),
             ContainsSubstring("Key k3 lies at 23.9 degrees and belongs to A, 3.7 degrees"));
  CHECK(sim.controls().set("follow-key", 11.0));
  set(sim, "follow-key", "10");
  set(sim, "keys", "8");
  CHECK(sim.followed() == 7u);
  set(sim, "follow-key", "0");
  CHECK_FALSE(sim.followed());
}

TEST_CASE("Up to twelve keys that moved are named, more are counted", "[consistent-hash-ring]") {
  std::set<int> all_moved;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    ConsistentHashRing sim{seed};
    set(sim, "keys", "60");
    press(sim, "add-node");
    sim.advance(long_enough);
    const int moved = static_cast<int>(sim.change().moved);
    all_moved.insert(moved);
    const std::string words = sim.describe();
    int named = 0;
    for (std::size_t at = 0; (at = words.find(" to F", at)) != words.npos; ++at) ++named;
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
  press(sim, "add-node");
  sim.advance(long_enough);
  const play::ShowKeys keys{*find_sim("consistent-hash-ring")};
  CHECK(says(sim.hint().news, sentence::moved_in_limits));
}

TEST_CASE("The hint never tells a result before the keys have shown it", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK_THAT(sim.prompt(), ContainsSubstring("k10 on C. Press Add Node"));
  press(sim, "add-node");
  CHECK_THAT(sim.prompt(), !ContainsSubstring("2"));
  CHECK_THAT(sim.describe(), !ContainsSubstring("to F"));
  sim.advance(long_enough);
  CHECK_THAT(sim.prompt(),
             ContainsSubstring("2 of 10 keys moved: F took them from its neighbour C."));
  CHECK_THAT(sim.describe(), ContainsSubstring("k5 from C to F"));
}

TEST_CASE("The bet is open at rest, so that Add Node is not delayed", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK(sim.bet()->open);
  press(sim, "add-node");
  CHECK_FALSE(sim.bet()->open);
  CHECK_FALSE(sim.bet()->answer);
  sim.advance(long_enough);
  CHECK(sim.bet()->answer == 2);
  press(sim, "remove-node");
  CHECK_FALSE(sim.bet());
}

TEST_CASE("The hints lead from a node that joins to why virtual nodes are there",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  std::vector<std::string> controls, news;
  for (Hint hint = sim.hint(); !hint.control.empty(); hint = sim.hint()) {
    controls.emplace_back(hint.control);
    play::follow(sim, hint);
    sim.advance(long_enough);
    news.push_back(sim.hint().news);
  }
  CHECK(controls ==
        std::vector<std::string>{"add-node", "remove-node-4", "vnodes", "remove-node-3"});
  CHECK(news[1] == "All keys of D went to one neighbour, A, which now carries both loads.");
  CHECK(news[2] ==
        "Each node now has 50 small parts of the ring. The largest share fell from 32\u00a0% to "
        "25\u00a0%.");
  CHECK_THAT(news[3], ContainsSubstring("went to 4 nodes. Its keys went to A, B, E and F."));
}

TEST_CASE("A node whose keys were already leaving it is not said to have had none",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (const char* id : {"add-node", "add-node", "remove-node-5"}) press(sim, id);
  REQUIRE(sim.change().moved == 0);
  sim.advance(long_enough);
  CHECK(sim.hint().news == "The keys of E were already on their way to others.");
}

TEST_CASE("No hint is too long for its place, and each is true of the ring",
          "[consistent-hash-ring]") {
  int joins = 0;
  for (std::uint32_t seed = 0; seed < 60; ++seed) {
    Session session{play::sim_of_model<ConsistentHashRing>("consistent-hash-ring"), seed};
    distributed::Generator chance{seed};
    for (int i = 0; i < 20; ++i) {
      const auto& sim = play::model_of<ConsistentHashRing>(session);
      const Hint hint = sim.hint();
      INFO(hint.text());
      CHECK(hint.text().size() <= 130);
      const play::ShowKeys keys{*find_sim("consistent-hash-ring")};
      const std::string news = sim.hint().news;
      std::set<distributed::NodeId> from, to;
      for (const Key& key : sim.keys()) {
        if (!key.changes_hands()) continue;
        from.insert(key.from);
        to.insert(key.owner);
      }
      const std::set changed{sim.change().node};
      const bool landed = sim.arrived() == sim.change().moved;
      for (const auto& [claim, holds] : {std::pair{sentence::few_joined, landed && to == changed},
                                         {sentence::many_joined, landed && to == changed},
                                         {sentence::none_joined, landed && from.empty()},
                                         {sentence::leaves, sim.moving() && from == changed},
                                         {sentence::all_left, from == changed && to.size() == 1},
                                         {sentence::none_left, from.empty()},
                                         {sentence::moved_in_limits, landed}}) {
        if (says(news, claim)) CHECK(holds);
      }
      if (says(news, sentence::shared_out)) CHECK(to.size() <= sim.compared_change().heirs());
      joins += says(news, sentence::few_joined) || says(news, sentence::many_joined);
      const bool fails = hint.control.starts_with("remove-node-");
      if (fails) {
        double most = 0, least = 1e9;
        for (const auto& load : sim.loads()) {
          const bool named = hint.control == phrase({"remove-node-", load.node});
          most = std::max(most, load.keys);
          if (named) least = load.keys;
        }
        CHECK(least == most);
      }
      play::use_any(session, chance);
      REQUIRE_FALSE(session.advance(0.7 * (i % 4)));
    }
  }
  CHECK(joins > 0);
}

TEST_CASE("Where more virtual nodes are worse by chance, that is said", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (const char* id : {"add-node", "remove-node-4", "remove-node"}) {
    press(sim, id);
    sim.advance(long_enough);
  }
  set(sim, "vnodes", "50");
  REQUIRE(sim.spread_with(50).max_over_mean() > sim.spread_with(1).max_over_mean());
  CHECK_THAT(sim.hint().news, ContainsSubstring("By bad luck the largest share rose"));
}

TEST_CASE("The load limit is not said of copies", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK(sim.capacity_in_words().empty());
  set(sim, "bound", "1.25");
  CHECK(sim.capacity_in_words() == "most: 3");
  set(sim, "replicas", "3");
  CHECK(sim.capacity_in_words() == "most, without copies: 3");
  set(sim, "histogram", "background");  // of those keys there are no copies to see
  CHECK(sim.capacity_in_words() == "most: 2500");
}

TEST_CASE("The figures of Experiments in words", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  // The laws of a fifth node's successor: 1/6, and 1 - 1/6 for hash mod N.
  CHECK_THAT(sim.explored(), ContainsSubstring("from 5 to 6 nodes"));
  CHECK_THAT(sim.explored(), ContainsSubstring("with equal shares 16.7\u00a0% must move"));
  CHECK_THAT(sim.explored(), ContainsSubstring("hash mod N moves 83.3\u00a0%"));
  CHECK_THAT(sim.explored(), !ContainsSubstring("The ring moved"));
  press(sim, "add-node");
  CHECK_THAT(sim.explored(), ContainsSubstring("The ring moved "));
  CHECK_THAT(sim.explored(), ContainsSubstring("Hash mod N would have moved "));
}

TEST_CASE("A load limit is told, and so is that there is none any more", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "bound", "2");
  CHECK_THAT(sim.describe(), ContainsSubstring("No node owns more than 2 times the average"));
  set(sim, "bound", "none");
  CHECK_THAT(sim.describe(), ContainsSubstring("Loads are not limited now"));
}
