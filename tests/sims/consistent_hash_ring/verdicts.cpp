// Each goal's words as a predicate of their own, against its verdict in random play.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <memory>
#include <utility>

#include "../goal_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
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
  int worst = 0;  // peak_after_any_loss(), which is too slow to work out for every check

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
  }

  bool has_added_node_that_took_keys() const {
    if (now_.loads.size() != before_.loads.size() + 1 || model().outcome().is_migrating())
      return false;
    if (model().counts_sample()) return now_.bound > 0 || now_.loads.at(only_in(now_, before_)) > 0;
    const auto& keys = model().outcome().keys;
    return std::ranges::any_of(keys, [](const Key& key) { return key.from != key.owner; });
  }
  bool has_lost_node_after_balancing_by_hand() const {
    return has_lost_one_of_six() && before_.tokens.size() == 6 && before_.peak() <= 2000;
  }
  bool has_lost_node_when_any_loss_was_safe() const {
    return has_lost_one_of_six() && before_.worst <= 2800;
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

  bool has_lost_one_of_six() const {
    return before_.loads.size() == 6 && now_.loads.size() == 5 && now_.bound == 0;
  }

  void follow(const std::string& command) {
    RingDesign next{.tokens = {}, .loads = {}, .bound = model().settings().bound()};
    const auto& table = model().ring().table();
    for (std::size_t i = 0; i < table.size(); ++i) next.tokens[table.points()[i]] = table.owner(i);
    if (next.tokens == now_.tokens) {
      next.loads = now_.loads;
      next.worst = now_.worst;
    } else {
      next.count();
      if (model().goal_number() == 3) next.worst = next.peak_after_any_loss();
    }
    if (command.starts_with("goal-") || command == "clear-run") before_ = now_ = next;
    if (next != now_) before_ = std::exchange(now_, next);
    if (command == "remove-node" && model().goal_number() == 3 && has_lost_one_of_six())
      CHECK(now_.peak() == before_.worst);
  }

  // If the text has this sentence, then `is_true` holds of a node that it names with these values.
  template <typename Claim>
  void check_claim(const std::string& text, Text sentence, Claim is_true) const {
    if (!play::HasSentence(sentence).match(text)) return;
    INFO(text);
    const RingDesign& larger = before_.loads.size() > now_.loads.size() ? before_ : now_;
    CHECK(std::ranges::any_of(larger.loads, [&](const auto& load) { return is_true(load.first); }));
  }

  void check_worst_loss(const std::string& text) const {
    check_claim(text, verdict_words::worst_loss, [&](NodeId gone) {
      const int most = now_.worst;
      return std::ranges::any_of(now_.without(gone).loads, [&](const auto& heir) {
        const std::string truth =
            fill(verdict_words::worst_loss,
                 {{"gone", node_label(gone)}, {"node", node_label(heir.first)}, {"most", most}});
        return heir.second == most && text.find(truth) != text.npos;
      });
    });
  }

  void check_load(const std::string& text, Text sentence, const char* placeholder) const {
    check_claim(text, sentence, [&](NodeId node) {
      if (!now_.loads.contains(node)) return false;
      const std::string truth =
          fill(sentence, {{"node", node_label(node)}, {placeholder, now_.loads.at(node)}});
      return text.find(truth) != text.npos;
    });
  }

  void check_sentences() const {
    if (!model().counts_sample() || now_.bound > 0) return;
    const std::string said = figure_.said();
    const std::string card = figure_.goals().status.sentence;
    const std::string described = play::narrated(model()).describe();
    check_worst_loss(said);
    check_worst_loss(described);
    check_load(said, verdict_words::most_keys, "most");
    check_load(card, verdict_words::goal_balance_won, "count");
    check_load(card, verdict_words::goal_survive_over, "count");
    check_claim(card, verdict_words::goal_survive_lucky, [&](NodeId gone) {
      return card == fill(verdict_words::goal_survive_lucky, {{"node", node_label(gone)}}) &&
             now_.peak() <= 2800 && before_.without(gone).peak() > 2800;
    });
    for (const auto& [node, keys] : now_.loads) {
      const std::string bar =
          fill(verdict_words::owns, {{"node", node_label(node)}, {"count", keys}});
      CHECK(described.find(bar) != described.npos);
    }
    if (before_.loads.size() == now_.loads.size()) return;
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

TEST_CASE("The ring's second goal is won exactly when a node leaves a ring balanced by hand",
          "[consistent-hash-ring][at-random]") {
  check_ring_goal(2, {"", "place-2=320,place-5=140", "place-2=320,place-5=140,remove-node"},
                  &RingWitness::has_lost_node_after_balancing_by_hand);
}

TEST_CASE("The ring's third goal is won exactly when a node leaves a ring that any loss spares",
          "[consistent-hash-ring][at-random]") {
  check_ring_goal(3,
                  {"", "vnodes=50,remove-node", "vnodes=2,place-5b=240,place-4b=330",
                   "vnodes=12,remove-node-3", "vnodes=20,remove-node"},
                  &RingWitness::has_lost_node_when_any_loss_was_safe);
}

TEST_CASE("Swapping two of the ring's nodes changes no verdict", "[consistent-hash-ring]") {
  using Positions = std::vector<std::vector<int>>;  // by node and token
  const std::pair<int, Positions> designs[] = {
      {2, {{30}, {90}, {150}, {210}, {270}, {330}}},
      {2, {{30}, {60}, {150}, {210}, {270}, {330}}},
      {3, {{30, 210}, {300, 60}, {90, 240}, {120, 360}, {270, 150}, {180, 330}}},
      {3, {{30, 210}, {300, 60}, {90, 240}, {120, 360}, {270, 150}, {180, 170}}}};
  const auto verdict = [](int goal, const Positions& positions, const std::string& removal) {
    play::Figure figure{"consistent-hash-ring", "", play::undrawn_figure};
    figure.start_goal(goal);
    figure.use(phrase({"vnodes=", positions[0].size()}));
    for (NodeId node = 1; node <= 6; ++node) {
      for (unsigned token = 0; token < positions[0].size(); ++token)
        figure.use(phrase({placement_id(node, token), "=", positions[node - 1][token]}));
    }
    figure.use(removal);
    return figure.goals().status.kind;
  };
  for (const auto& [goal, positions] : designs) {
    for (NodeId node = 2; node <= 6; ++node) {
      INFO("goal " << goal << ", A and " << node_label(node));
      Positions swapped = positions;
      std::swap(swapped[0], swapped[node - 1]);
      CHECK(verdict(goal, positions, removal_id(1)) == verdict(goal, swapped, removal_id(node)));
      CHECK(verdict(goal, positions, "remove-node") == verdict(goal, swapped, "remove-node"));
    }
  }
}
