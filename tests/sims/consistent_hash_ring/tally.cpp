// What the figure draws and says, checked as a reader with a pencil would.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>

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

  Owners owners_with(unsigned vnodes, char without = 0) const {
    std::map<std::uint64_t, char> tokens;
    for (const auto& node : model().nodes()) {
      if (node_label(node.id)[0] == without) continue;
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
    now_.on_ring = owners_with(vnodes_);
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
    if (command.id == "histogram") {
      is_sampled_ = false;
      return;
    }
    screen_ = command.id == "vnodes" ? Screen::slider : Screen::ring;
    placed_ = command.id.starts_with("place-") ? node_label(command.id[6] - '0')[0] : '\0';
    if (screen_ == Screen::slider) {
      const auto vnodes = static_cast<unsigned>(std::get<double>(*command.value));
      is_sampled_ |= vnodes > 1 && vnodes != vnodes_;
      vnodes_ = vnodes;
    } else if (vnodes_ == 1 && placed_ == 0) {
      is_sampled_ = false;
    }
    before_ = now_;
    recount();
    if (command.id == "add-node") CHECK(now_.nodes.size() == before_.nodes.size() + 1);
    if (command.id.starts_with("remove")) CHECK(now_.nodes.size() == before_.nodes.size() - 1);
  }

  static int differences(const Owners& before, const Owners& after) {
    int count = 0;
    for (int i = 0; i < shown; ++i) count += before[i] != after[i];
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
    const auto has_fewer = [&](char a, char b) {
      return held(now_.on_ring, a) < held(now_.on_ring, b);
    };
    return {*std::max_element(now_.nodes.begin(), now_.nodes.end(), has_fewer)};
  }

  void check_bars() const {
    const Owners tags = tagged_owners();
    for (const char node : now_.nodes) {
      CHECK(figure_.shows(is_sampled_ ? number_text(held(now_.on_ring, node), 0)
                                      : phrase({std::string(1, node), ": ", held(tags, node)})));
    }
  }

  void check_relief() const {
    const Owners without = owners_with(1, placed_);
    const int taken = held(now_.on_ring, placed_);
    if (taken == 0) return;
    const char giver = without[now_.on_ring.find(placed_)];
    const int had = held(without, giver);
    const int most = busiest(now_.on_ring);
    CHECK(held(now_.on_ring, giver) == had - taken);
    CHECK(figure_.shows(
        phrase({taken, " ",
                fill(ring_words::keys_from, {{"count", taken}, {"node", std::string{giver}}})})));
    Text expected = ring_words::relieved;
    if (had < busiest(without)) expected = ring_words::relief_wrong_arc;
    if (most == had - taken && most > 2 * taken) expected = ring_words::relief_too_little;
    if (most == taken && most > 2 * (had - taken)) expected = ring_words::relief_too_much;
    CHECK(figure_.said().starts_with(fill(expected, {{"node", std::string{placed_}},
                                                     {"neighbor", std::string{giver}},
                                                     {"busiest", busiest_node()},
                                                     {"had", had},
                                                     {"taken", taken}})));
    CHECK(figure_.offers_story() == (expected.view() == ring_words::relieved.view()));
    CHECK(figure_.invitation().has_value() != figure_.offers_story());
  }

  void check_ring() const {
    const Owners tags = tagged_owners();
    const int landed = differences(before_.on_ring, tags);
    if (!model().moving()) CHECK(tags == now_.on_ring.substr(0, shown));
    const bool is_relief = is_sampled_ && vnodes_ == 1;
    if (!is_relief && !figure_.shows(ring_words::would_move))
      CHECK(figure_.shows(fill(ring_words::counter, {{"moved", landed}, {"all", shown}})));
    for (const Text result :
         {ring_words::few_joined, ring_words::many_joined, ring_words::shared_out}) {
      if (play::HasSentence(result).match(figure_.said()))
        CHECK_THAT(figure_.said(), play::HasSentence(result, {{"count", landed}}));
    }
    check_bars();
    if (is_relief && !model().moving()) check_relief();
  }

  void check_slider() const {
    CHECK(tagged_owners() == now_.on_ring.substr(0, shown));
    for (int moved = 0; moved <= shown; ++moved)
      CHECK_FALSE(figure_.shows(fill(ring_words::counter, {{"moved", moved}, {"all", shown}})));
    check_bars();
    if (!is_sampled_) {
      CHECK(figure_.said().starts_with(fill(ring_words::arc_per_vnode, {{"count", vnodes_}})));
      return;
    }
    if (vnodes_ == 1) {
      CHECK(figure_.said().starts_with(fill(ring_words::busiest_is, {{"node", busiest_node()}})));
      CHECK(figure_.invitation().has_value() == (now_.nodes.size() < 8));
      return;
    }
    const int most = busiest(now_.on_ring);
    const int before = busiest(owners_with(1));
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
    CHECK(figure_.shows(std::to_string(hash)));
    for (const Cluster* cluster : {&before_, &now_}) {
      const std::size_t count = cluster->nodes.size();
      CHECK(figure_.shows(phrase({count, "\u00a0=\u00a0", static_cast<int>(hash % count), "\u00a0(",
                                  cluster->by_remainder.substr(key, 1)})));
    }
    if (!model().moving()) CHECK(figure_.shows(fill(ring_words::new_remainders, counts)));
  }

  void check() const {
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
  bool is_sampled_ = false;
  char placed_ = 0;  // the node that the last move placed by hand
  Screen screen_ = Screen::ring;
  Cluster before_;
  Cluster now_;
};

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
      figure.follow_tour();
      figure.use("vnodes=2,vnodes=1");
    }
  }
}

TEST_CASE("The ring's tour ends by inviting a drag, and every angle gets a true answer",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  RingTally tally{figure};
  figure.use("add-node");
  CHECK(figure.follow_tour() ==
        play::Ids{ring_words::compare_hash_mod, ring_words::idea_two_vnodes});
  CHECK(figure.said().ends_with(ring_words::move_slider.view()));
  figure.use("vnodes=50");
  CHECK(figure.follow_tour() == play::Ids{ring_words::idea_by_hand});
  CHECK_THAT(figure.said(),
             play::HasSentence(ring_words::invite_drag, {{"node", "G"}, {"busiest", "F"}}));
  std::string answers;
  for (int degrees = 10; degrees <= 360; degrees += 10) {
    figure.use(phrase({"place-7=", degrees}));
    figure.wait(play::long_enough);
    answers += figure.said();
  }
  for (const Text answer : {ring_words::relieved, ring_words::relief_wrong_arc,
                            ring_words::relief_too_little, ring_words::relief_too_much})
    CHECK_THAT(answers, play::HasSentence(answer));
}

TEST_CASE("The tour leads from hash % N to the invitation however many nodes were added",
          "[consistent-hash-ring]") {
  for (const char* presses : {"add-node,add-node", "add-node,add-node,add-node"}) {
    play::Figure figure{"consistent-hash-ring"};
    RingTally tally{figure};
    figure.use(presses);
    CHECK(figure.follow_tour().at(0) == std::string{ring_words::compare_hash_mod});
    figure.use("vnodes=50");
    figure.follow_tour();
    CHECK(figure.invitation().has_value());
  }
}

TEST_CASE("A ring that opens with virtual nodes has migrated no keys", "[consistent-hash-ring]") {
  const play::Figure figure{"consistent-hash-ring", "?vnodes=50"};
  CHECK(figure.shows(fill(ring_words::counter, {{"moved", 0}, {"all", 10}})));
}
