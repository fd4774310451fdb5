// The figure under a pointer, with its chips hidden as a reader finds them.

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/texts.hpp"

using namespace microsims;
using play::HasSentence;

namespace {

namespace hand_words = quorum_calculator_texts;

class QuorumByHand {
 public:
  explicit QuorumByHand(ImVec2 size, std::string_view query = "")
      : session_(play::open(*find_sim("quorum-calculator"), query)), watched_(*session_) {
    watched_.options.size = size;
    settle();
    for (int node = 1; node <= outcome().quorum.n; ++node)
      replicas_.push_back(place_of(phrase({"node-", node, "-down"})));
  }

  void use(const std::string& commands) {
    play::perform(*session_, commands);
    settle();
  }
  void tap(std::string_view target) { tap_at(place_of(target)); }
  void tap_replicas(std::initializer_list<std::size_t> numbers) {
    for (const std::size_t number : numbers) tap_at(replicas_.at(number - 1));
  }

  std::string said() const { return Presenter{*session_}.status_line().text(); }
  quorum_sim::Outcome outcome() const {
    return play::model_of<quorum_sim::QuorumCalculator>(*session_).outcome();
  }
  // Even if they wrap.
  bool shows(std::string_view words) const {
    std::string all = " ";
    for (const auto& area : watched_.scene.occupied_areas()) append(all, {area.words, " "});
    return all.find(phrase({" ", words, " "})) != std::string::npos;
  }
  const std::vector<Canvas::Target>& targets() const { return watched_.scene.targets(); }

 private:
  ImVec2 place_of(std::string_view target) const {
    const Box* box = watched_.scene.place_of(target);
    REQUIRE(box);
    return box->center();
  }
  void tap_at(ImVec2 point) {
    REQUIRE_FALSE(session_->perform_gesture(watched_.click(point)));
    settle();
  }
  void settle() {
    if (session_->model().moving()) REQUIRE_FALSE(session_->advance(5));
    watched_.frame();
    watched_.frame(10);
  }

  std::unique_ptr<Session> session_;
  Watched watched_;
  std::vector<ImVec2> replicas_;
};

constexpr ImVec2 both_boards[] = {play::laptop_figure, play::phone_figure};

}  // namespace

TEST_CASE("From the first screen, taps choose the replicas of a write and of a read",
          "[quorum-calculator]") {
  for (const ImVec2 size : both_boards) {
    QuorumByHand figure{size};
    for (const int version : {2, 3}) {
      figure.tap_replicas({5});
      figure.tap("write-5");
      CHECK_THAT(figure.said(), HasSentence(hand_words::write_held, {{"answers", 1}}));
      figure.tap("deliver-1");
      figure.tap("deliver-3");
      CHECK(figure.outcome().last_write->answered == std::vector{4, 0, 2});
      CHECK(figure.outcome().last_write->version == version);
    }
    figure.tap_replicas({2});
    figure.tap("ask-2");
    // While a read is being picked, a tap still only brings out a replica's actions.
    figure.tap_replicas({1});
    CHECK(figure.outcome().journal.picked == std::vector{1});
    CHECK(figure.shows(stage_texts::crash_chip));
    figure.tap("ask-1");
    figure.tap("ask-4");
    CHECK(figure.outcome().overlap == std::vector{0});
    CHECK_THAT(figure.said(), HasSentence(hand_words::fresh_by_rule, {{"price", "$9"}}));
  }
}

TEST_CASE("After a write and a read, a tap brings out the chip that crashes a replica",
          "[quorum-calculator]") {
  for (const ImVec2 size : both_boards) {
    QuorumByHand figure{size};
    figure.use("simulate-write,simulate-read");
    figure.tap_replicas({4});
    figure.tap("node-4-down");
    CHECK(figure.outcome().down == 1);
    CHECK(figure.shows(hand_words::read_earlier));
  }
}

TEST_CASE("A replica's chips stay apart and on the board, also at the ends of a full row",
          "[quorum-calculator]") {
  for (const ImVec2 size : {ImVec2{600, 336}, {320, 352}}) {
    for (const std::size_t number : {1U, 7U}) {
      QuorumByHand figure{size, "?n=7"};
      figure.tap_replicas({number});
      float right = 0;
      int chips = 0;
      for (const Canvas::Target& target : figure.targets()) {
        if (target.id.find(std::to_string(number)) == std::string::npos) continue;
        CHECK(target.box.x >= right);
        right = target.box.right();
        ++chips;
      }
      CHECK(chips == 3);
      CHECK(right <= size.x);
    }
  }
}

TEST_CASE("A price that goes back under a guarantee is explained, also after another write",
          "[quorum-calculator]") {
  for (const bool writes_again : {false, true}) {
    QuorumByHand figure{play::laptop_figure};
    figure.use("node-1-down=true,node-2-down=true,node-4-down=true,simulate-write");
    figure.use("node-1-down=false,node-2-down=false,node-4-down=false,ask-1,ask-2,ask-3");
    if (writes_again) figure.use("write-3");
    figure.use("node-3-down=true,node-5-down=true,simulate-read");
    CHECK(figure.said() == fill(hand_words::went_back, {{"old", "$4"}, {"earlier", "$5"}}));
    CHECK(figure.shows(hand_words::older_stamp));
    CHECK(figure.shows(hand_words::condition_unacknowledged));
    CHECK(figure.shows(hand_words::not_asked));
  }
}

TEST_CASE("A newer price is sometimes lower, and never an earlier one", "[quorum-calculator]") {
  std::set<int> prices;
  int falls = 0;
  for (int version = 1; version <= 20; ++version) {
    const int price = play::whole_numbers_in(quorum_sim::price_of(version)).at(0);
    falls += !prices.empty() && price < *prices.rbegin();
    CHECK(prices.insert(price).second);
    CHECK(price != version);
  }
  CHECK(falls == 9);
}
