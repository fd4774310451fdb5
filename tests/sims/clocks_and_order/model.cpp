#include "clocks_and_order/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "../play.hpp"
#include "clocks_and_order/texts.hpp"

using namespace microsims;
using play::press;
using play::set;

namespace {

void write(const Model& sim, const char* node) {
  set(sim, "node", node);
  press(sim, "write");
}

// Node 1 writes, and node 2 after a gap in milliseconds.
ClocksAndOrder two_writes(double skew, double gap) {
  ClocksAndOrder sim{1};
  set(sim, "skew", std::to_string(skew));
  write(sim, "1");
  sim.advance(gap * ClocksAndOrder::slow_motion / 1000);
  write(sim, "2");
  sim.advance(60);
  return sim;
}

}  // namespace

TEST_CASE(
    "Whose Write Came Last: the later write is gone if clocks differ by more than lies between",
    "[clocks-and-order]") {
  for (const double gap : {5., 25., 35., 45.}) {
    const ClocksAndOrder sim = two_writes(40, gap);
    CAPTURE(gap);
    CHECK(sim.gone().size() == (gap < 40 ? 1 : 0));
    CHECK((sim.news().tone == Tone::bad) == (gap < 40));
  }
}

TEST_CASE("Whose Write Came Last: another clock judges the same run", "[clocks-and-order]") {
  const ClocksAndOrder sim = two_writes(40, 20);
  const auto values = [&](const char* stamp) {
    set(sim, "stamp", stamp);
    return sim.copies().values(2, sim.stamp()).size();
  };
  CHECK(values("vector") == 2);
  CHECK(sim.gone().empty());
  CHECK(values("wall") == 1);
  CHECK(sim.gone().size() == 1);
}

TEST_CASE("Whose Write Came Last: a writer with TrueTime waits, and time goes on until it is done",
          "[clocks-and-order]") {
  ClocksAndOrder sim{1};
  set(sim, "stamp", "truetime");
  write(sim, "1");
  sim.advance(60);
  CHECK(sim.copies().now() == distributed::simulation::milliseconds(80));
  write(sim, "2");
  sim.advance(60);
  CHECK(sim.gone().empty());
  CHECK(sim.copies().values(0, Stamp::bounded) == sim.copies().values(1, Stamp::bounded));
  CHECK(sim.copies().values(0, Stamp::bounded)[0] > 1);
}

TEST_CASE("Whose Write Came Last: the clock waits for the second writer", "[clocks-and-order]") {
  ClocksAndOrder sim{1};
  write(sim, "1");
  CHECK(sim.moment().empty());
  sim.advance(0.9);
  CHECK_FALSE(sim.moment().empty());
  write(sim, "2");
  CHECK(sim.moment().empty());
}

TEST_CASE("Whose Write Came Last: a message goes to whom it is sent to", "[clocks-and-order]") {
  ClocksAndOrder sim{1};
  set(sim, "tell", "false");
  write(sim, "1");
  sim.advance(10);
  CHECK(sim.copies().known(1).empty());
  set(sim, "to", "2");
  press(sim, "send");
  sim.advance(10);
  CHECK(sim.copies().known(1).size() == 1);
  CHECK(sim.copies().known(2).empty());
}

TEST_CASE("Whose Write Came Last: a lost write stays lost after the next one",
          "[clocks-and-order]") {
  ClocksAndOrder sim = two_writes(40, 20);
  const auto lost = sim.gone();
  write(sim, "1");
  sim.advance(60);
  CHECK(sim.ever_gone(Stamp::wall) == lost);
  CHECK(sim.ever_gone(Stamp::vector).empty());
}

TEST_CASE("Whose Write Came Last: with TrueTime a later write is still said to be later",
          "[clocks-and-order]") {
  const play::ShowKeys keys{*find_sim("clocks-and-order")};
  for (const double gap : {0., 20.}) {
    ClocksAndOrder sim = two_writes(40, gap);
    set(sim, "stamp", "truetime");
    sim.advance(60);
    CHECK(play::says(sim.news().words, clocks_and_order_texts::within_wait) == (gap > 0));
  }
}
