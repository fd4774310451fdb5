#include "clocks_and_order/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "clocks_and_order/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/session.hpp"

using namespace microsims;
using namespace play;

namespace {

void write(Model& sim, const char* node, double then_wait = 0) {
  set(sim, "node", node);
  press(sim, "write");
  if (then_wait > 0) sim.advance(then_wait);
}

// Node 1 writes, and node 2 writes `gap` milliseconds later.
ClocksAndOrder two_writes(double skew, double gap) {
  auto sim = model_with<ClocksAndOrder>("skew", std::to_string(skew));
  write(sim, "1", gap * ClocksAndOrder::slow_motion / 1000);
  write(sim, "2", 60);
  return sim;
}

}  // namespace

TEST_CASE("Clocks and Ordering: the later write is lost if the skew exceeds the gap",
          "[clocks-and-order]") {
  for (const double gap : {5., 25., 35., 45.}) {
    const ClocksAndOrder sim = two_writes(40, gap);
    CAPTURE(gap);
    CHECK(sim.lost_writes().size() == (gap < 40 ? 1 : 0));
  }
}

TEST_CASE("Clocks and Ordering: switching clocks reorders the same run", "[clocks-and-order]") {
  const ClocksAndOrder sim = two_writes(40, 20);
  const auto values = [&](const char* stamp) {
    set(sim, "stamp", stamp);
    return sim.copies().values(2, sim.stamp()).size();
  };
  CHECK(values("vector") == 2);
  CHECK(sim.lost_writes().empty());
  CHECK(values("wall") == 1);
  CHECK(sim.lost_writes().size() == 1);
}

TEST_CASE("Clocks and Ordering: time keeps running until a commit wait ends",
          "[clocks-and-order]") {
  auto sim = model_with<ClocksAndOrder>("stamp", "truetime");
  write(sim, "1", 60);
  CHECK(sim.copies().now() == distributed::simulation::milliseconds(80));
  write(sim, "2", 60);
  CHECK(sim.lost_writes().empty());
  CHECK(sim.copies().values(0, Stamp::bounded) == sim.copies().values(1, Stamp::bounded));
  CHECK(sim.copies().values(0, Stamp::bounded)[0] > 1);
}

TEST_CASE("Clocks and Ordering: playback pauses for the second writer", "[clocks-and-order]") {
  ClocksAndOrder sim{1};
  write(sim, "1");
  CHECK(sim.moment().empty());
  sim.advance(0.9);
  CHECK_FALSE(sim.moment().empty());
  write(sim, "2");
  CHECK(sim.moment().empty());
}

TEST_CASE("Clocks and Ordering: a message reaches only its recipient", "[clocks-and-order]") {
  ClocksAndOrder sim{1};
  press_and_wait(sim, "save-1", 10);
  CHECK(sim.copies().known(1).empty());
  press_and_wait(sim, "send-1-2", 10);
  CHECK(sim.copies().known(1).size() == 1);
  CHECK(sim.copies().known(2).empty());
}

TEST_CASE("Clocks and Ordering: a lost write stays lost after the next one", "[clocks-and-order]") {
  ClocksAndOrder sim = two_writes(40, 20);
  const auto lost = sim.lost_writes();
  write(sim, "1", 60);
  CHECK(sim.ever_lost(Stamp::wall) == lost);
  CHECK(sim.ever_lost(Stamp::vector).empty());
}

TEST_CASE("Clocks and Ordering: the status line tells overlapping commits from simultaneous ones",
          "[clocks-and-order]") {
  const play::ShowKeys keys{*find_sim("clocks-and-order")};
  for (const double gap : {0., 20.}) {
    ClocksAndOrder sim = two_writes(40, gap);
    set(sim, "stamp", "truetime");
    sim.advance(60);
    CHECK(play::says(play::narrated(sim).status_line().news, clocks_and_order_texts::within_wait) ==
          (gap > 0));
  }
}

TEST_CASE("Clocks and Ordering: the displayed time skips idle periods in a link",
          "[clocks-and-order]") {
  const auto session =
      play::open(*find_sim("clocks-and-order"), "?skew=100&do=write@0,node=2@2.6,write@2.6&at=5");
  const Record& record = session->timeline().record();
  for (const auto& [run, shown] :
       {std::pair{2400, "60"}, {2500, "60"}, {2600, "60"}, {5000, "120"}}) {
    CHECK(time_text(record, Milliseconds{run}) == phrase({shown, "\u00a0ms"}));
  }
  CHECK(play::model_of<ClocksAndOrder>(*session).event(4).at ==
        distributed::simulation::milliseconds(60));
}

TEST_CASE("Clocks and Ordering: a save is compared with the headline that it replaces",
          "[clocks-and-order]") {
  auto editors = model_with<ClocksAndOrder>("skew", "100");
  for (const char* move : {"save-1", "send-1-2", "save-2", "save-2"})
    press_and_wait(editors, move, long_enough);
  const auto decision = editors.latest_decision();
  REQUIRE(decision);
  CHECK(decision->words.starts_with(ms_text(100) + " = " + ms_text(100)));
}

TEST_CASE("Clocks and Ordering: a write is replicated, and a save is not", "[clocks-and-order]") {
  ClocksAndOrder editors{1};
  press_and_wait(editors, "save-1", long_enough);
  CHECK(editors.sent() == 0);
  press_and_wait(editors, "write", long_enough);
  CHECK(editors.sent() == 2);
}
