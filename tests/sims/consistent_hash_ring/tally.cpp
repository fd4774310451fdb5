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
    int worst = 0;  // the heaviest load after any one loss, if the goal is about that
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
    if (goal_ == "goal-survive") now_.worst = worst_with(vnodes_);
  }

  int worst_with(unsigned vnodes) const {
    int worst = 0;
    for (const auto& gone : model().nodes()) {
      distributed::Nodes rest;
      for (const auto& node : model().nodes()) {
        if (node.id != gone.id) rest.add(node);
      }
      worst = std::max(worst, busiest(owners_with(vnodes, rest)));
    }
    return worst;
  }

  void note(const Command& command) {
    if (command.id == "follow-key") return;
    if (command.id == "compare-hash-mod" || command.id == "show-ring") {
      screen_ = command.id == "show-ring" ? Screen::ring : Screen::remainders;
      return;
    }
    if (command.id.starts_with("goal-") || command.id == "leave-goal" ||
        command.id == "clear-run") {
      note_goal(command.id);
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

  void note_goal(std::string_view id) {
    if (id != "clear-run") goal_ = id;
    if (goal_ == "goal-balance") vnodes_ = 1;
    if (goal_ == "goal-survive") vnodes_ = 2;
    screen_ = Screen::ring;
    recount();
    before_ = now_;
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

  bool has_dots() const { return goal_ == "goal-balance" || goal_ == "goal-survive"; }
  // The counter says which keys are counted.
  bool is_sampled() const { return figure_.shows("10,000"); }

  void check_bars() const {
    for (const char node : now_.nodes) {
      CHECK(figure_.shows(is_sampled()
                              ? number_text(held(now_.on_ring, node), 0)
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

  // Whether the last move met the goal, or left it met.
  bool deserves_win() const {
    const std::size_t before = before_.nodes.size();
    const std::size_t now = now_.nodes.size();
    if (goal_ == "goal-join")
      return now > before && !model().outcome().is_migrating() &&
             differences(before_.on_ring, now_.on_ring, model().counts_sample() ? sampled : shown) >
                 0;
    const bool has_lost_one = before == 6 && now == 5;
    if (goal_ == "goal-survive") return has_lost_one && before_.worst <= 2800;
    const auto is_light = [&](char node) { return held(before_.on_ring, node) <= 2000; };
    return goal_ == "goal-balance" && has_lost_one && vnodes_ == 1 &&
           std::ranges::all_of(before_.nodes, is_light);
  }

  // Whatever the last goal's card says has to be true of this run.
  void check_survival_card() const {
    const std::string card = figure_.goals().status.sentence;
    const std::size_t nodes = now_.nodes.size();
    const bool has_lost_one = before_.nodes.size() == 6 && nodes == 5;
    const bool has_survived = has_lost_one && before_.worst <= 2800;
    const int most = busiest(now_.on_ring);
    const std::pair<std::string, bool> claims[] = {
        {std::string{ring_words::goal_survive_safe}, nodes == 6 && now_.worst <= 2800},
        {fill(ring_words::goal_needs_six, {{"count", nodes}}), nodes != 6},
        {std::string{ring_words::goal_survive_one_arc}, vnodes_ == 1 && now_.worst > 2800},
        {std::string{ring_words::goal_survive_random}, vnodes_ > 2 && now_.worst > 2800},
        {fill(ring_words::goal_survive_over, {{"node", busiest_node()}, {"count", most}}),
         has_lost_one && most > 2800},
        {fill(ring_words::goal_survive_lucky,
              {{"node", node_label(model().outcome().change.worst_loss)}}),
         has_lost_one && !has_survived && most <= 2800},
        {std::string{ring_words::goal_survive_won}, has_survived},
        {std::string{ring_words::goal_survive_won_with_two}, has_survived && vnodes_ == 2},
        {"", nodes == 6 && now_.worst > 2800}};
    INFO(card);
    CHECK(std::ranges::count(claims, std::pair{card, true}) == 1);
  }

  void check_dots() const {
    check_bars();
    check_counter(differences(before_.on_ring, now_.on_ring, sampled), sampled);
    const std::string said = figure_.said();
    if (play::HasSentence(ring_words::most_keys).match(said)) {
      CHECK_THAT(said, play::HasSentence(ring_words::most_keys, {{"node", busiest_node()},
                                                                 {"most", busiest(now_.on_ring)}}));
    }
    if (screen_ == Screen::slider) {
      const int moved = differences(before_.on_ring, now_.on_ring, sampled);
      CHECK_THAT(said, play::HasSentence(ring_words::vnodes_migrated, {{"count", moved}}));
    }
    if (goal_ != "goal-survive") return;
    check_survival_card();
    if (now_.nodes.size() != 6) return;
    CHECK(figure_.shows(number_text(now_.worst, 0)));
    if (before_.nodes.size() == 6) CHECK(said.find(number_text(now_.worst, 0)) != said.npos);
  }

  void check_ring() const {
    const Owners tags = tagged_owners();
    if (!model().moving()) CHECK(tags == now_.on_ring.substr(0, shown));
    if (is_sampled()) {
      check_counter(differences(before_.on_ring, now_.on_ring, sampled), sampled);
    } else {
      check_counter(differences(before_.on_ring, tags), shown);
    }
    check_bars();
  }

  void check_slider() const {
    check_ring();
    REQUIRE(is_sampled() == (vnodes_ > 1));
    if (vnodes_ == 1 || model().record().last_command_id() == "follow-key") return;
    const int most = busiest(now_.on_ring);
    const int before = busiest(owners_with(1, model().nodes()));
    CHECK(figure_.said().starts_with(
        fill(ring_words::peak_load,
             {{"most", number_text(most, 0)}, {"before", number_text(before, 0)}})));
    if (most < before) CHECK(figure_.shows(number_text(before, 0)));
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
    CHECK(figure_.has_won() == deserves_win());
    if (has_dots()) {
      check_dots();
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
  std::string goal_;
  Screen screen_ = Screen::ring;
  Cluster before_;
  Cluster now_;
};

}  // namespace

TEST_CASE(
    "The ring's counter, tags, bars, status line and verdicts agree with a tally in random play",
    "[consistent-hash-ring][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 2 : 12); ++seed) {
    play::Figure figure{"consistent-hash-ring", phrase({"?seed=", seed}),
                        seed % 2 == 0 ? play::phone_figure : play::laptop_figure};
    RingTally tally{figure};
    figure.controls.emplace_back("clear-run");
    for (int goal = 0; goal <= 3; ++goal) {
      if (goal > 0) figure.start_goal(goal);
      // Chance seldom balances the load.
      if (goal == 2 && seed % 2 == 0) figure.use("place-2=320,place-5=140,remove-node");
      if (goal == 3 && seed % 4 == 0) figure.use("vnodes=50,remove-node,goal-survive");
      figure.play_at_random(4 * seed + static_cast<std::uint32_t>(goal), 6);
      figure.use("vnodes=2,vnodes=1");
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
