// Plays the Simulation view by hand.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "clocks_and_order/texts.hpp"

namespace microsims::clocks_by_hand {
namespace {

namespace texts = clocks_and_order_texts;
using play::HasSentence;

void make_moves(play::Figure& figure, std::initializer_list<const char*> targets) {
  for (const char* target : targets) {
    figure.tap(target);
    figure.settle();
  }
}

void change_and_settle(play::Figure& figure, std::string_view setting) {
  figure.change(setting);
  figure.settle();
}

}  // namespace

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

}  // namespace microsims::clocks_by_hand
