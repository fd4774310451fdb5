// Each goal's words as a predicate of their own, against its verdict in random play.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <memory>
#include <utility>

#include "../goal_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "hash/xxh64.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

namespace verdict_words = consistent_hash_ring_texts;

// How many of the 10,000 keys hash to this point or an earlier one.
int sample_keys_up_to(Hash point) {
  static const std::vector<Hash> hashes = [] {
    std::vector<Hash> all;
    for (const std::string& name : key_names())
      all.push_back(static_cast<Hash>(distributed::xxh64(name) >> 32));
    std::ranges::sort(all);
    return all;
  }();
  return static_cast<int>(std::ranges::upper_bound(hashes, point) - hashes.begin());
}

// The positions on a ring, and the loads that follow from them without a load limit.
struct RingDesign {
  std::map<Hash, NodeId> tokens;
  std::map<NodeId, int> loads;
  double bound = 0;

  bool operator==(const RingDesign&) const = default;

  void count() {
    loads.clear();
    int counted = sample_keys_up_to(tokens.rbegin()->first) - max_keys;
    for (const auto& [point, node] : tokens) {
      const int up_to_here = sample_keys_up_to(point);
      loads[node] += up_to_here - std::exchange(counted, up_to_here);
    }
  }
  RingDesign without(NodeId gone) const {
    RingDesign rest = *this;
    std::erase_if(rest.tokens, [gone](const auto& token) { return token.second == gone; });
    rest.count();
    return rest;
  }
  int peak() const {
    int most = 0;
    for (const auto& [node, keys] : loads) most = std::max(most, keys);
    return most;
  }
  int peak_after_any_loss() const {
    int most = 0;
    for (const auto& [node, keys] : loads) most = std::max(most, without(node).peak());
    return most;
  }
};

// Follows a run, and knows the ring before and after its last change.
class RingWitness {
 public:
  explicit RingWitness(play::Figure& figure) : figure_(figure) {
    for (const char* id : {"place-2", "place-6", "place-5b", "remove-node-1", "remove-node-5",
                           "bound", "replicas", "histogram", "clear-run"})
      figure.controls.emplace_back(id);
    figure.after_command = [this](const Command& command) { follow(command.id); };
    figure.check = [this] { check_sentences(); };
    follow("clear-run");
  }

  bool has_added_node_that_took_keys() const {
    if (now_.loads.size() != before_.loads.size() + 1 || model().outcome().is_migrating())
      return false;
    if (model().counts_sample()) return now_.bound > 0 || now_.loads.at(only_in(now_, before_)) > 0;
    const auto& keys = model().outcome().keys;
    return std::ranges::any_of(keys, [](const Key& key) { return key.from != key.owner; });
  }
  bool has_survived_worst_loss_after_balancing() const {
    return has_lost_node_of_balanced_ring_ && !is_out_of_turn_ && was_tested_ && swaps_ <= 2 &&
           before_.tokens.size() == 8 && now_.tokens.size() == 6 &&
           before_.peak_after_any_loss() <= 4000;
  }
  // Each node stores its own labeled keys, and those of the node before it.
  bool has_placed_node_within_limit() const {
    if (now_.tokens.size() != 6 || model().moving()) return false;
    std::map<NodeId, int> stored;
    for (const Key& key : model().outcome().keys) {
      auto token = now_.tokens.lower_bound(key.point);
      for (int replica = 0; replica < 2; ++replica, ++token) {
        if (token == now_.tokens.end()) token = now_.tokens.begin();
        ++stored[token->second];
      }
    }
    return std::ranges::all_of(stored, [](const auto& load) { return load.second <= 4; });
  }

 private:
  const ConsistentHashRing& model() const {
    return play::model_of<ConsistentHashRing>(figure_.session());
  }

  static NodeId only_in(const RingDesign& larger, const RingDesign& smaller) {
    for (const auto& [node, keys] : larger.loads) {
      if (!smaller.loads.contains(node)) return node;
    }
    return 0;
  }

  void follow(const std::string& command) {
    RingDesign next{.tokens = {}, .loads = {}, .bound = model().settings().bound()};
    const auto& table = model().ring().table();
    for (std::size_t i = 0; i < table.size(); ++i) next.tokens[table.points()[i]] = table.owner(i);
    next.count();
    if (command.starts_with("remove-node-") && now_.tokens.size() == 4)
      has_lost_node_of_balanced_ring_ = now_.peak() <= 2600;
    is_out_of_turn_ |= has_lost_node_of_balanced_ring_ && command.starts_with("place-");
    swaps_ += command.starts_with("swap-");
    if (command == "clear-run") before_ = now_ = next;
    if (next != now_) before_ = std::exchange(now_, next);
    was_tested_ |= command == "remove-worst";
    if (command == "remove-worst") CHECK(now_.peak() == before_.peak_after_any_loss());
  }

  void check_sentences() {
    follow("");  // starting a goal is no command
    if (!model().counts_sample() || now_.bound > 0) return;
    const std::string described = play::narrated(model()).describe();
    const tasks::Status verdict = figure_.verdict();
    for (const Text sentence : {verdict_words::balance_uneven, verdict_words::balance_ruined,
                                verdict_words::balance_one_heir, verdict_words::balance_result}) {
      if (verdict.key == sentence)
        CHECK_THAT(verdict.sentence, play::HasSentence(sentence, {{"keys", now_.peak()}}));
    }
    for (const auto& [node, keys] : now_.loads) {
      const std::string bar =
          fill(verdict_words::owns, {{"node", node_label(node)}, {"count", keys}});
      CHECK(described.find(bar) != described.npos);
    }
    if (before_.loads.size() == now_.loads.size() || figure_.session().tasks().is_in_task()) return;
    const bool has_joined = now_.loads.size() > before_.loads.size();
    const int moved = has_joined ? now_.loads.at(only_in(now_, before_))
                                 : before_.loads.at(only_in(before_, now_));
    const std::string counter = fill(verdict_words::counter, {{"moved", moved}, {"all", max_keys}});
    CHECK(described.find(counter) != described.npos);
    if (figure_.is_drawn() && !model().outcome().is_comparing()) CHECK(figure_.shows(counter));
  }

  play::Figure& figure_;
  RingDesign before_;
  RingDesign now_;
  bool has_lost_node_of_balanced_ring_ = false;
  bool is_out_of_turn_ = false;
  bool was_tested_ = false;
  int swaps_ = 0;
};

void check_ring_goal(int number, const std::vector<std::string_view>& openings,
                     bool (RingWitness::*is_met)() const) {
  play::check_goal("consistent-hash-ring", number, openings, [is_met](play::Figure& figure) {
    const auto witness = std::make_shared<RingWitness>(figure);
    return [witness, is_met] { return ((*witness).*is_met)(); };
  });
}

}  // namespace

TEST_CASE("The ring's first goal is won exactly when a new node has taken keys",
          "[consistent-hash-ring][at-random]") {
  check_ring_goal(1, {"", "add-node", "vnodes=20,add-node"},
                  &RingWitness::has_added_node_that_took_keys);
}

TEST_CASE(
    "The ring's second goal is won exactly when a balanced ring, once split, survives its worst "
    "loss",
    "[consistent-hash-ring][at-random]") {
  const std::string split = "place-4=360,place-3=270,remove-node-2,split-nodes";
  check_ring_goal(2,
                  {"", "place-3=360,place-4=270", split, split + ",swap-1-3,swap-2-4,remove-worst",
                   split + ",swap-1-3,swap-1-2,remove-worst", split + ",swap-2-4,swap-1-3"},
                  &RingWitness::has_survived_worst_loss_after_balancing);
}

TEST_CASE(
    "The ring's third goal is won exactly when the new node leaves none with more than four keys",
    "[consistent-hash-ring][at-random]") {
  check_ring_goal(3, {"", "", "place-6=10"}, &RingWitness::has_placed_node_within_limit);
}
