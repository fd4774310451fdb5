// What the figure draws and says, checked as a reader with a pencil would.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>
#include <utility>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../sanitized.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "hash/xxh64.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

namespace ring_words = consistent_hash_ring_texts;

std::string sample_counter(int moved, Text meaning = ring_words::of_all_migrated) {
  return phrase({number_text(moved, 0), " ", fill(meaning, {{"all", 10'000}})});
}

// Takes only the nodes and their positions from the model, and works out the rest.
class RingTally {
 public:
  explicit RingTally(play::Figure& figure) : figure_(figure) {
    recount();
    before_ = now_;
    figure.after_command = [this](const Command& command) { note(command); };
    figure.check = [this] { check(); };
  }

 private:
  static constexpr int shown = 10;
  static constexpr int sampled = 10'000;

  using Owners = std::string;  // a node's letter for each key
  struct Cluster {
    std::string nodes;
    Owners on_ring;
    Owners by_remainder;
  };
  enum class Screen { ring, slider, remainders };

  const ConsistentHashRing& model() const {
    return play::model_of<ConsistentHashRing>(figure_.session());
  }

  Owners owners_with(unsigned vnodes, const distributed::Nodes& nodes) const {
    std::map<std::uint64_t, char> tokens;
    for (const auto& node : nodes) {
      for (unsigned i = 0; i < vnodes; ++i)
        tokens[model().home_of(node, i)] = node_label(node.id)[0];
    }
    Owners owners;
    for (const std::string& key : key_names(sampled)) {
      const auto next = tokens.lower_bound(distributed::xxh64(key) >> 32);
      owners += (next == tokens.end() ? tokens.begin() : next)->second;
    }
    return owners;
  }

  void recount() {
    now_ = {};
    now_.on_ring = owners_with(vnodes_, model().nodes());
    for (const auto& node : model().nodes()) now_.nodes += node_label(node.id);
    for (const std::string& key : key_names(shown))
      now_.by_remainder += now_.nodes[distributed::xxh64(key) % now_.nodes.size()];
  }

  void note(const Command& command) {
    if (command.id == "follow-key") return;
    if (command.id == "compare-hash-mod") {
      screen_ = Screen::remainders;
      return;
    }
    if (command.id == "show-ring") {
      screen_ = Screen::ring;
      return;
    }
    const bool is_slide = command.id == "vnodes";
    if (is_slide) {
      const auto vnodes = static_cast<unsigned>(std::get<double>(*command.value));
      if (std::exchange(vnodes_, vnodes) == vnodes) return;
    }
    // A run of slides is one change.
    if (!is_slide || screen_ != Screen::slider) before_ = now_;
    screen_ = is_slide ? Screen::slider : Screen::ring;
    if (!is_slide) nodes_before_ = std::exchange(nodes_now_, model().nodes());
    recount();
    if (command.id == "add-node") CHECK(now_.nodes.size() == before_.nodes.size() + 1);
    if (command.id.starts_with("remove")) CHECK(now_.nodes.size() == before_.nodes.size() - 1);
  }

  static int differences(const Owners& before, const Owners& after, int keys = shown) {
    int count = 0;
    for (int i = 0; i < keys; ++i) count += before[i] != after[i];
    return count;
  }

  static int held(const Owners& owners, char node) {
    return static_cast<int>(std::count(owners.begin(), owners.end(), node));
  }

  int busiest(const Owners& owners) const {
    int most = 0;
    for (const char node : now_.nodes) most = std::max(most, held(owners, node));
    return most;
  }

  // The owners as the keys' tags have them. A key in flight has no tag, and counts for its old owner.
  Owners tagged_owners() const {
    const std::vector<std::string> labels = figure_.labels();
    Owners owners = before_.on_ring.substr(0, shown);
    // The tags are drawn first, each as its owner and then its key.
    for (std::size_t i = 0; labels.at(i + 1).starts_with('k'); i += 2)
      owners.at(play::whole_numbers_in(labels[i + 1]).at(0) - 1) = labels[i][0];
    return owners;
  }

  std::string busiest_node() const {
    return {*std::ranges::max_element(now_.nodes, {},
                                      [&](char node) { return held(now_.on_ring, node); })};
  }

  char idlest_node() const {
    return *std::ranges::min_element(now_.nodes, {},
                                     [&](char node) { return held(now_.on_ring, node); });
  }

  // The legend says which keys are counted, and the dare has no tags.
  bool is_sampled() const { return figure_.shows("10,000"); }
  bool is_in_dare() const { return !figure_.labels().at(1).starts_with('k'); }

  void check_bars() const {
    for (const char node : now_.nodes) {
      CHECK(figure_.shows(is_sampled()
                              ? number_text(held(now_.on_ring, node), 0)
                              : phrase({std::string(1, node), ": ", held(tagged_owners(), node)})));
    }
  }

  void check_counter(int moved) const {
    const std::string counter = fill(ring_words::counter, {{"moved", moved}, {"all", shown}});
    const bool is_resplit = screen_ == Screen::slider && moved > 0 && !is_in_dare();
    const Text meaning = is_resplit ? ring_words::to_new_arcs : ring_words::of_all_migrated;
    CHECK(figure_.shows(is_sampled() ? sample_counter(moved, meaning) : counter));
    for (const Text result :
         {ring_words::few_joined, ring_words::took_of_sample, ring_words::many_joined,
          ring_words::shared_out, ring_words::placed, ring_words::placed_one_of_many}) {
      if (play::HasSentence(result).match(figure_.said()))
        CHECK_THAT(figure_.said(), play::HasSentence(result, {{"count", moved}}));
    }
  }

  // Each of the gone node's keys has an heir.
  void check_verdict() const {
    const auto is_gone = [&](const auto& node) { return !model().nodes().contains(node.id); };
    const auto gone = std::find_if(nodes_before_.begin(), nodes_before_.end(), is_gone);
    REQUIRE(gone != nodes_before_.end());
    const Owners before = owners_with(vnodes_, nodes_before_);
    check_counter(differences(before, now_.on_ring, sampled));
    if (model().moving() || (vnodes_ > 1 && vnodes_ < 50)) return;
    const char heir = now_.on_ring[before.find(node_label(gone->id))];
    const int most = busiest(now_.on_ring);
    const int by_hand = busiest(owners_with(1, model().nodes()));
    Text expected = most < by_hand ? ring_words::dare_lost : ring_words::dare_held;
    if (vnodes_ == 1)
      expected = is_over_line(held(now_.on_ring, heir)) ? ring_words::dare_hot_spot
                                                        : ring_words::dare_had_room;
    std::set<char> heirs;
    for (int i = 0; i < sampled; ++i) {
      if (before[i] != now_.on_ring[i]) heirs.insert(now_.on_ring[i]);
    }
    CHECK(figure_.said().starts_with(fill(expected, {{"node", std::string{heir}},
                                                     {"gone", node_label(gone->id)},
                                                     {"count", held(now_.on_ring, heir)},
                                                     {"heirs", heirs.size()},
                                                     {"most", most},
                                                     {"before", by_hand}})));
  }

  bool is_over_line(int keys) const {
    return 4 * keys * static_cast<int>(now_.nodes.size()) > 5 * sampled;
  }

  void check_dare() const {
    CHECK(is_sampled());
    check_bars();
    if (nodes_before_.size() > now_.nodes.size()) {
      check_verdict();
      return;
    }
    check_counter(differences(before_.on_ring, now_.on_ring, sampled));
    if (model().moving()) return;
    const int most = busiest(now_.on_ring);
    CHECK(figure_.said().starts_with(
        fill(is_over_line(most) ? ring_words::dare_uneven : ring_words::dare_even,
             {{"node", busiest_node()},
              {"most", most},
              {"idlest", std::string(1, idlest_node())},
              {"fewest", held(now_.on_ring, idlest_node())}})));
  }

  void check_ring() const {
    const Owners tags = tagged_owners();
    if (!model().moving()) CHECK(tags == now_.on_ring.substr(0, shown));
    check_counter(is_sampled() ? differences(before_.on_ring, now_.on_ring, sampled)
                               : differences(before_.on_ring, tags));
    check_bars();
  }

  void check_slider() const {
    check_ring();
    REQUIRE(is_sampled());
    if (vnodes_ == 1) {
      CHECK(figure_.said().starts_with(fill(ring_words::busiest_is, {{"node", busiest_node()}})));
      return;
    }
    const int most = busiest(now_.on_ring);
    const int before = busiest(owners_with(1, model().nodes()));
    Text expected = ring_words::busiest_has;
    if (most < before) expected = ring_words::busiest_fell;
    if (most > before) expected = ring_words::busiest_rose;
    CHECK(figure_.said().starts_with(fill(
        expected,
        {{"count", vnodes_}, {"most", number_text(most, 0)}, {"before", number_text(before, 0)}})));
    if (most < before) CHECK(figure_.shows(number_text(before, 0)));
  }

  void check_remainders() const {
    const NamedValues counts = {{"count", differences(before_.by_remainder, now_.by_remainder)},
                                {"moved", differences(before_.on_ring, now_.on_ring)},
                                {"all", shown}};
    CHECK(figure_.said() == fill(ring_words::versus_hash_mod, counts));
    CHECK_THAT(play::narrated(model()).describe(), play::HasSentence(ring_words::told_comparing));
    // The worked example is about the first key that moves, or the last key if none does.
    std::size_t key = 0;
    while (key + 1 < shown && before_.by_remainder[key] == now_.by_remainder[key]) ++key;
    const std::uint64_t hash = distributed::xxh64(key_names(shown)[key]);
    CHECK(figure_.shows(
        fill(ring_words::worked_example, {{"key", key_label(key)}, {"division", ""}})));
    for (const Cluster* cluster : {&before_, &now_}) {
      const std::size_t count = cluster->nodes.size();
      CHECK(figure_.shows(phrase({count, "\u00a0=\u00a0", static_cast<int>(hash % count), "\u00a0(",
                                  cluster->by_remainder.substr(key, 1)})));
    }
    if (!model().moving()) CHECK(figure_.shows(fill(ring_words::new_remainders, counts)));
  }

  void check() const {
    if (screen_ != Screen::remainders && is_in_dare()) {
      check_dare();
      return;
    }
    switch (screen_) {
      case Screen::ring:
        check_ring();
        break;
      case Screen::slider:
        check_slider();
        break;
      case Screen::remainders:
        check_remainders();
        break;
    }
  }

  play::Figure& figure_;
  unsigned vnodes_ = 1;
  distributed::Nodes nodes_now_ = model().nodes();
  distributed::Nodes nodes_before_ = nodes_now_;  // the last join, removal or drag
  Screen screen_ = Screen::ring;
  Cluster before_;
  Cluster now_;
};

// Spaces the nodes evenly.
void space_evenly(play::Figure& figure) {
  const distributed::Nodes nodes = play::model_of<ConsistentHashRing>(figure.session()).nodes();
  for (const auto& node : nodes) {
    const std::size_t step = 36 * (nodes.index(node.id) + 1) / nodes.size();
    figure.use(phrase({placement_id(node.id, 0), "=", 10 * step}));
  }
  figure.settle();
}

}  // namespace

TEST_CASE("The ring's counter, tags, bars and status line agree with a tally in random play",
          "[consistent-hash-ring][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 2 : 16); ++seed) {
    play::Figure figure{"consistent-hash-ring", phrase({"?seed=", seed}),
                        seed % 2 == 0 ? play::phone_figure : play::laptop_figure};
    RingTally tally{figure};
    // The slider seldom returns to 1 by chance.
    for (std::uint32_t round = 0; round < 3; ++round) {
      figure.play_at_random(3 * seed + round, 8);
      CHECK(figure.follow_tour().size() <= 2);
      figure.use("vnodes=2,vnodes=1");
    }
  }
}

TEST_CASE("The ring's dare has a true verdict for any seed, size and removal",
          "[consistent-hash-ring]") {
  int wins_of_virtual_nodes = 0;
  const int seeds = MICROSIMS_SANITIZED ? 2 : 12;
  for (int seed = 1; seed <= seeds; ++seed) {
    play::Figure figure{"consistent-hash-ring", phrase({"?seed=", seed}),
                        seed % 2 == 0 ? play::phone_figure : play::laptop_figure};
    RingTally tally{figure};
    figure.use("add-node");
    CHECK(figure.follow_tour() == play::Ids{ring_words::compare_hash_mod});
    figure.tap("show-ring");
    for (int added = 0; added < seed % 3; ++added) figure.use("add-node");
    CHECK(figure.follow_tour().empty());
    CHECK(figure.said().ends_with(ring_words::invite_drag.view()));
    space_evenly(figure);
    CHECK(figure.said().ends_with(ring_words::invite_removal.view()));
    figure.use(removal_id(static_cast<NodeId>(1 + seed % 6)));
    figure.settle();
    CHECK_THAT(figure.said(), play::HasSentence(ring_words::dare_hot_spot));
    figure.use("vnodes=7,vnodes=1");
    figure.use("vnodes=7");
    figure.accept_invitation();
    wins_of_virtual_nodes += play::HasSentence(ring_words::dare_lost).match(figure.said());
    CHECK(figure.offers_story());
    figure.use("vnodes=1,add-node");
    CHECK(figure.follow_tour() == play::Ids{ring_words::compare_hash_mod});
  }
  CHECK(wins_of_virtual_nodes == seeds);
}

TEST_CASE("A reader who plans for the removal can beat virtual nodes", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  RingTally tally{figure};
  figure.use("add-node,place-1=70,place-2=140,place-3=210,place-4=280,place-5=350,place-6=360");
  figure.use("remove-node-6");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(ring_words::dare_had_room));
  figure.accept_invitation();
  CHECK_THAT(figure.said(), play::HasSentence(ring_words::dare_held));
}

TEST_CASE("A removal from an uneven ring leaves the dare open", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  RingTally tally{figure};
  figure.use("add-node,place-1=10,remove-node");
  CHECK(figure.follow_tour() == play::Ids{ring_words::compare_hash_mod});
  figure.tap("show-ring");
  CHECK(figure.said().ends_with(ring_words::invite_drag.view()));
  figure.use("vnodes=50");
  CHECK(figure.follow_tour() == play::Ids{ring_words::idea_by_hand});
  CHECK(figure.said().ends_with(ring_words::invite_drag.view()));
}

TEST_CASE("A ring that opens with virtual nodes has migrated no keys", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring", "?vnodes=50"};
  const std::string counter = sample_counter(0);
  CHECK(figure.shows(counter));
  figure.tap("follow-key=1");
  CHECK(figure.shows(counter));
}
