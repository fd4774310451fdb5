#include "replication/pacelc.hpp"

#include <catch2/catch_test_macros.hpp>
#include <string>

using namespace distributed::replication;
using distributed::simulation::milliseconds;

// D. Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design", Computer 45(2), 2012.
TEST_CASE("By measurement, the systems are in the classes that Abadi gives them", "[replication]") {
  const std::string published[] = {"PA/EL", "PC/EC", "PA/EC", "PC/EL"};
  // The class depends on the rules, not on what the traffic at some distance happened to miss.
  for (const double way : {15.1, 16.0, 17.0, 18.0, 19.0, 21.5, 24.0, 33.0, 40.5, 43.5, 72.5, 75.0,
                           115.0, 155.0, 400.0, 2000.0}) {
    for (std::size_t i = 0; i < modelled_systems.size(); ++i) {
      INFO(modelled_systems[i].names << " at " << way << " ms");
      CHECK(SiteStudy::of(modelled_systems[i].rules, milliseconds(way)).pacelc() == published[i]);
    }
  }
  // Within a site, a round trip and one more message take 15 ms: sites that are closer are as good as
  // one.
  for (const double way : {5.0, 7.0, 9.0, 12.0, 15.0}) {
    CHECK(SiteStudy::of(modelled_systems[3].rules, milliseconds(way)).pacelc() ==
          std::string("PC/EC"));
  }
  const SiteStudy slow = SiteStudy::of(modelled_systems[1].rules, milliseconds(2000));
  CHECK(slow.latency_ms < 20000);  // all were answered
}

TEST_CASE("Latency is traded for consistency, and the other way round", "[replication]") {
  const auto way = milliseconds(40.5);
  const SiteStudy site = SiteStudy::of(modelled_systems[0].rules, way);
  const SiteStudy majority = SiteStudy::of(modelled_systems[1].rules, way);
  CHECK(site.latency_ms == 10);
  CHECK(site.stale > 0.1);
  CHECK(site.answered == 1);
  CHECK(majority.latency_ms > 50);
  CHECK(majority.stale == 0);
  CHECK(majority.answered < 0.7);
}

TEST_CASE("A value handed over in less than the time between the sites is old", "[replication]") {
  for (int rule = 0; rule < 12; ++rule) {
    const SiteRules rules{static_cast<Needs>(rule % 2), static_cast<Needs>(rule / 2 % 2),
                          static_cast<Otherwise>(rule / 4)};
    const Handover handover = hand_over(rules, milliseconds(155));
    CHECK(handover.fresh == (rules.reads == Needs::majority));
    CHECK((handover.waited < milliseconds(155)) != handover.fresh);
  }
}

TEST_CASE("A read across a cut from the write ends in an error, a wait or an old value",
          "[replication]") {
  using Fate = SiteStudy::Fate;
  for (int rule = 0; rule < 12; ++rule) {
    const SiteRules rules{static_cast<Needs>(rule % 2), static_cast<Needs>(rule / 2 % 2),
                          static_cast<Otherwise>(rule / 4)};
    const Fate fate = SiteStudy::of(rules, milliseconds(40.5)).cut_off;
    if (rules.reads == Needs::site || rules.otherwise == Otherwise::site) {
      CHECK(fate == Fate::old_value);
    } else {
      CHECK(fate == (rules.otherwise == Otherwise::error ? Fate::error : Fate::waits));
    }
  }
}
