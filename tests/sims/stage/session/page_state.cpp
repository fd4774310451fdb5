#include "stage/session/page_state.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../../play.hpp"
#include "counter.hpp"

using namespace microsims;

TEST_CASE("Leaving Experiments forgets the selected question", "[page-state]") {
  static constexpr Question questions[] = {{"why", "Why?"}, {"how", "How?"}};
  Sim sim = play::sim_of_model<Counter>("counter");
  sim.questions = questions;
  PageState page{sim};
  page.select_question("why");
  CHECK(page.panel() == Panel::experiments);
  CHECK(page.is_open(page.questions().front()));
  CHECK_FALSE(page.is_open(page.questions().back()));

  page.set_open(Panel::messages, false);
  CHECK(page.question() == "why");
  page.set_open(Panel::messages, true);
  CHECK(page.panel() == Panel::messages);
  CHECK(page.question() == "all");
}

TEST_CASE("A list with an unknown control leaves the offered controls unchanged", "[page-state]") {
  const Sim sim = play::sim_of_model<Counter>("counter");
  const Counter model{1};
  const Control *add = model.controls().find("add"), *twice = model.controls().find("double");
  const Control* const controls[] = {add, twice};
  PageState page{sim};
  REQUIRE_FALSE(page.offer_only("add", controls));
  CHECK(page.offer_only("double,triple", controls));
  CHECK(page.offers(*add));
  CHECK_FALSE(page.offers(*twice));
}
