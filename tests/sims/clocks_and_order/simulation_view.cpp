// Plays the Simulation view by hand.

#include "../by_hand.hpp"
#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/texts.hpp"

namespace microsims::clocks_by_hand {

namespace texts = clocks_and_order_texts;
using play::HasSentence;

TEST_CASE("Clocks: the three things to try work in order", "[clocks-and-order]") {
  play::Figure figure{"clocks-and-order"};
  make_moves(figure, {"save-1", "save-2", "headline-1", "send-1-2"});
  CHECK_THAT(figure.said(), HasSentence(texts::clock_was_ahead));
  change_and_settle(figure, "skew=20");
  CHECK_THAT(figure.said(), HasSentence(texts::kept_tie));
  change_and_settle(figure, "skew=10");
  CHECK_THAT(figure.said(), HasSentence(texts::kept_later));
  CHECK(play::count_events(figure.session().model(), "later-lost") == 0);
  change_and_settle(figure, "stamp=vector");
  CHECK_THAT(figure.said(), HasSentence(texts::some_kept));
  make_moves(figure, {"save-2"});
  CHECK_THAT(figure.said(), HasSentence(texts::merged));
}

TEST_CASE("Clocks: a write that loses a tie isn't said to have the lower timestamp",
          "[clocks-and-order]") {
  play::Figure figure{"clocks-and-order"};
  make_moves(figure, {"save-3", "save-2", "headline-3", "send-3-2"});
  CHECK_THAT(figure.said(), HasSentence(texts::kept_tie, {{"kept", texts::headline_1}}));
}

TEST_CASE("Clocks: a replay has the commit waits of its own settings", "[clocks-and-order]") {
  play::Figure figure{"clocks-and-order", "?stamp=truetime"};
  make_moves(figure, {"save-1"});
  CHECK(play::whole_numbers_in(figure.said()) == std::vector{80});
  change_and_settle(figure, "skew=10");
  CHECK(play::whole_numbers_in(figure.said()) == std::vector{20});
  change_and_settle(figure, "skew=40");
  make_moves(figure, {"save-2", "headline-1", "send-1-2"});
  change_and_settle(figure, "stamp=wall");
  CHECK_THAT(figure.said(), HasSentence(texts::clock_was_ahead));
}

TEST_CASE("Clocks: moves that miss the lesson get advice that reaches it", "[clocks-and-order]") {
  play::Figure figure{"clocks-and-order"};
  make_moves(figure, {"save-1", "headline-1", "send-1-2", "save-2"});
  CHECK_THAT(figure.said(), HasSentence(texts::kept_later) && HasSentence(texts::to_lose));
  change_and_settle(figure, "skew=20");
  CHECK_THAT(figure.said(), !HasSentence(texts::to_lose));
  change_and_settle(figure, "stamp=vector");
  CHECK_THAT(figure.said(), HasSentence(texts::to_conflict));
  change_and_settle(figure, "stamp=wall");
  change_and_settle(figure, "skew=30");
  make_moves(figure, {"save-1", "save-2", "headline-1", "send-1-2"});
  CHECK_THAT(figure.said(), HasSentence(texts::clock_was_ahead));
}

TEST_CASE("Clocks: a tapped envelope asks for its destination", "[clocks-and-order]") {
  play::Figure figure{"clocks-and-order"};
  make_moves(figure, {"save-1", "headline-1"});
  CHECK(figure.shows(texts::choose_node));
  make_moves(figure, {"send-1-2"});
  CHECK_FALSE(figure.shows(texts::choose_node));
}

TEST_CASE("Clocks: the status line mentions each loss", "[clocks-and-order][at-random]") {
  const Text losses[] = {texts::clock_was_ahead, texts::lost_though_known, texts::counted_less,
                         texts::kept_earlier,    texts::kept_tie,          texts::outranked};
  int lost = 0;
  for (const char* query : {"?skew=40", "?skew=100", "?stamp=lamport", "?stamp=hybrid"}) {
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 2 : 20); ++seed) {
      const auto session = play::open(*find_sim("clocks-and-order"), query);
      const auto& model = play::model_of<ClocksAndOrder>(*session);
      const auto count_losses = [&model] {
        return model.ever_lost(model.stamp()).size() + play::count_events(model, "later-lost");
      };
      distributed::Generator rng{seed};
      for (int turn = 0; turn < 12; ++turn) {
        const std::size_t before = count_losses();
        const NodeId from = distributed::uniform_below(rng, 3);
        const NodeId to = distributed::uniform_below(rng, 3);
        const bool saves = from == to || model.copies().known(from).empty();
        play::moves(
            *session,
            (saves ? ClocksAndOrder::save_id(from) : ClocksAndOrder::send_id(from, to)) + " ...");
        if (count_losses() == before) continue;
        ++lost;
        const std::string said = play::narrated(*session).status_line().news;
        INFO(said << " at " << play::link_to(*session));
        CHECK(std::any_of(std::begin(losses), std::end(losses),
                          [&](Text words) { return HasSentence(words).match(said); }));
      }
    }
  }
  CHECK(lost > 0);
}

TEST_CASE("Clocks: a vector's slots have their editors' names", "[clocks-and-order]") {
  const std::string slots =
      phrase({"[", texts::editor_1, ",", texts::editor_2, ",", texts::editor_3, "]"});
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    CHECK(play::Figure("clocks-and-order", "?story=0&stamp=vector", size).shows(slots));
    CHECK_FALSE(play::Figure("clocks-and-order", "?story=0&stamp=lamport", size).shows(slots));
  }
}

}  // namespace microsims::clocks_by_hand
