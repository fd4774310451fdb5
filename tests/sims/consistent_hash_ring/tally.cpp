// What the figure draws and says, checked as a reader with a pencil would.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <utility>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../sanitized.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "hash/xxh64.hpp"
#include "stage/text/figures.hpp"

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
    if (command.id == "compare-hash-mod" || command.id == "show-ring") {
      screen_ = command.id == "show-ring" ? Screen::ring : Screen::remainders;
      return;
    }
    if (command.id == "clear-run") {
      screen_ = Screen::ring;
      recount();
      before_ = now_;
      return;
    }
    const bool is_slide = command.id == "vnodes";
    if (is_slide) {
      const auto vnodes = static_cast<unsigned>(std::get<double>(*command.value));
      if (std::exchange(vnodes_, vnodes) == vnodes) return;
    }
    before_ = now_;
    screen_ = is_slide ? Screen::slider : Screen::ring;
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

  // The counter says which keys are counted.
  bool is_sampled() const { return figure_.shows("10,000"); }

  void check_bars() const {
    for (const char node : now_.nodes) {
      CHECK(figure_.shows(is_sampled()
                              ? localize_number(phrase({held(now_.on_ring, node)}))
                              : phrase({std::string(1, node), ": ", held(tagged_owners(), node)})));
    }
  }

  void check_counter(int moved, int all) const {
    CHECK(figure_.shows(fill(ring_words::counter, {{"moved", moved}, {"all", all}})));
    for (const Text result :
         {ring_words::few_joined, ring_words::many_joined, ring_words::shared_out,
          ring_words::placed, ring_words::placed_one_of_many}) {
      if (play::HasSentence(result).match(figure_.said()))
        CHECK_THAT(figure_.said(), play::HasSentence(result, {{"count", moved}}));
    }
  }

  void check_ring() const {
    if (is_sampled()) {
      CHECK_FALSE(figure_.shows("k1"));
      check_counter(differences(before_.on_ring, now_.on_ring, sampled), sampled);
    } else {
      const Owners tags = tagged_owners();
      if (!model().moving()) CHECK(tags == now_.on_ring.substr(0, shown));
      check_counter(differences(before_.on_ring, tags), shown);
    }
    check_bars();
  }

  void check_slider() const {
    check_ring();
    REQUIRE(is_sampled() == (vnodes_ >= 5));
    if (vnodes_ < 12 || model().record().last_command_id() == "follow-key") return;
    const int most = busiest(now_.on_ring);
    const int before = busiest(owners_with(1, model().nodes()));
    CHECK(figure_.said().starts_with(
        fill(ring_words::peak_load,
             {{"most", number_text(most, 0)}, {"before", number_text(before, 0)}})));
    if (most < before) CHECK(figure_.shows(localize_number(phrase({before}))));
  }

  void check_remainders() const {
    const NamedValues counts = {{"count", differences(before_.by_remainder, now_.by_remainder)},
                                {"moved", differences(before_.on_ring, now_.on_ring)},
                                {"all", shown}};
    CHECK(figure_.said() == fill(ring_words::versus_hash_mod, counts));
    CHECK_THAT(play::narrated(model()).describe(), play::HasSentence(ring_words::told_comparing));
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
  Screen screen_ = Screen::ring;
  Cluster before_;
  Cluster now_;
};

}  // namespace

TEST_CASE("The ring's counter, tags, bars and status line agree with a tally in random play",
          "[consistent-hash-ring][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 2 : 12); ++seed) {
    play::Figure figure{"consistent-hash-ring", phrase({"?seed=", seed}),
                        seed % 2 == 0 ? play::phone_figure : play::laptop_figure};
    RingTally tally{figure};
    figure.controls.emplace_back("clear-run");
    for (std::uint32_t round = 0; round < 4; ++round) {
      figure.play_at_random(4 * seed + round, 6);
      figure.use(round % 2 == 0 ? "vnodes=2,vnodes=1" : "vnodes=1,vnodes=3");
    }
  }
}

TEST_CASE("A drag of the ring's slider counts from the ring as it was before it",
          "[consistent-hash-ring]") {
  const auto after_drag = [](std::initializer_list<int> values) {
    const auto session = play::open(*find_sim("consistent-hash-ring"), "");
    session->run().begin_gesture();
    for (const double value : values) {
      REQUIRE_FALSE(session->change_setting("vnodes", value));
      REQUIRE_FALSE(session->advance(0.5));
    }
    session->run().end_gesture();
    const play::Narrated run = play::narrated(*session);
    return run.status_line().text() + run.describe();
  };
  CHECK(after_drag({2, 9, 30, 50}) == after_drag({50}));
  CHECK(after_drag({2, 30, 9, 1}) == after_drag({}));
  CHECK_THAT(after_drag({2, 30, 9, 1}), play::HasSentence(ring_words::counter, {{"moved", 0}}));
}

TEST_CASE("A setting that the ring opens with has migrated no keys", "[consistent-hash-ring]") {
  for (const auto& [setting, all] :
       {std::pair{"vnodes=50", 10'000}, {"bound=1.25", 10}, {"keys=1000&vnodes=50", 1000}}) {
    INFO(setting);
    play::Figure figure{"consistent-hash-ring", phrase({"?seed=2&", setting})};
    const std::string counter = fill(ring_words::counter, {{"moved", 0}, {"all", all}});
    CHECK(figure.shows(counter));
    // A drag that ends where it began gives such a command.
    figure.use(phrase({"follow-key=1,vnodes=", figure.session().find("vnodes")->number()}));
    CHECK(figure.shows(counter));
  }
}
