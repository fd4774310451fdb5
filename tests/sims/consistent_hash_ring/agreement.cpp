// The status lines agree with the ring, whatever the user does.

#include "../has_sentence.hpp"
#include "../keys.hpp"
#include "../narrated.hpp"
#include "../wander.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/figures.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

TEST_CASE("Hints about virtual nodes match the arcs and the keys", "[consistent-hash-ring]") {
  namespace key = consistent_hash_ring_texts;
  const play::ShowKeys keys{*find_sim("consistent-hash-ring")};
  int evened = 0, shared = 0;
  play::wander<ConsistentHashRing>("consistent-hash-ring", 30, [&](const ConsistentHashRing& sim) {
    const StatusLine status = play::narrated(sim).status_line();
    double largest = 0;
    for (const auto& node : sim.nodes()) largest = std::max(largest, sim.sample().keys[node.id]);
    if (play::says(status.news, key::peak_load)) {
      ++evened;
      CHECK(status.news.find(localize_number(number_text(largest, 0))) != status.news.npos);
    }
    if (!play::says(status.news, key::shared_out)) return;
    ++shared;
    int moved = 0;
    for (const auto& each : sim.outcome().keys) moved += each.from != each.owner;
    if (sim.counts_sample()) {
      const distributed::Ring& before = sim.compared_change().before;
      moved = 0;
      for (const std::string& name : key_names())
        moved += before.next(before.scheme().of_key(name)).owner == sim.outcome().change.node;
    }
    CHECK_THAT(status.news, play::HasSentence(key::shared_out, {{"count", moved}}));
  });
  CHECK(std::min(evened, shared) > 0);
}
