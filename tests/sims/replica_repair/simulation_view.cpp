// Plays the Simulation view by hand, and checks what it shows and says.

#include "../by_hand.hpp"
#include "replica_repair/texts.hpp"

using namespace microsims;

TEST_CASE("Replica Repair's three things to try work in order", "[replica-repair]") {
  namespace key = replica_repair_texts;
  play::Figure figure{"replica-repair"};
  const auto tap_each = [&](std::initializer_list<const char*> targets) {
    for (const char* target : targets) {
      figure.tap(target);
      figure.settle();
    }
  };
  tap_each({"node-2-down", "write", "node-2-down"});
  CHECK(figure.said() == joined(fill(key::restarted, {{"node", node_name(1)}}), key::hint_helped));
  tap_each({"node-2-down", "days-later", "write", "node-2-down", "read"});
  CHECK(figure.said() == key::read_helped.view());
  SECTION("The third brings a photo back") {
    tap_each({"node-2-down", "delete", "days-later", "node-2-down", "compare"});
    CHECK(figure.said() == key::has_spread.view());
  }
  SECTION("Turning a mechanism off replays the moves without it") {
    figure.change("read-repair=false");
    CHECK_THAT(figure.said(), play::HasSentence(key::read_without_repair));
    figure.change("hints=false");
    CHECK(figure.shows(fill(key::has_old, {{"count", 1}})));
  }
}

TEST_CASE("An edit that only hints had is reported lost when they expire", "[replica-repair]") {
  namespace key = replica_repair_texts;
  play::Figure figure{"replica-repair"};
  figure.use("node-1-down=true,node-2-down=true,node-3-down=true,write,days-later");
  figure.use("node-1-down=false,node-2-down=false,node-3-down=false");
  CHECK(figure.said().starts_with(joined(fill(key::restarted, {{"node", node_name(2)}}),
                                         fill(key::writes_lost, {{"count", 1}}))));
  CHECK_FALSE(figure.shows(key::up_to_date));
  figure.use("read");
  figure.settle();
  CHECK(figure.said() == key::read_stale.view());
  figure.use("write");
  figure.settle();
  CHECK(figure.said() == joined(fill(key::you_edited, {{"row", 9}}), key::all_agree));
}

TEST_CASE("Each replica is behind by the photos whose edits it missed", "[replica-repair]") {
  namespace key = replica_repair_texts;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 6); ++seed) {
    play::Figure figure{"replica-repair", "?hints=false"};
    distributed::Generator rng{seed};
    std::set<std::uint32_t> missed;
    for (int move = 0; move < 12; ++move) {
      const std::uint32_t photo = 1 + distributed::uniform_below(rng, 4);
      const bool is_down = distributed::uniform_below(rng, 2) == 0;
      const bool is_read = distributed::uniform_below(rng, 3) == 0;
      if (is_down) figure.use("node-2-down=true");
      figure.use(phrase({"photo=", photo, is_read ? ",read" : ",write"}));
      figure.settle();
      if (!is_down) missed.erase(photo);
      if (is_down && !is_read) missed.insert(photo);
      if (!is_down) continue;
      figure.use("node-2-down=false");
      const NamedValues count = {{"count", missed.size()}};
      CHECK(figure.shows(fill(key::has_old, count)) == !missed.empty());
      CHECK((figure.said() == joined(fill(key::restarted, {{"node", node_name(1)}}),
                                     fill(key::still_old, count))) == !missed.empty());
    }
  }
}

TEST_CASE("The chips act on one photo until another is selected", "[replica-repair]") {
  namespace key = replica_repair_texts;
  play::Figure figure{"replica-repair"};
  const auto check_tap = [&](const char* chip, Text news, int photo) {
    figure.tap(chip);
    figure.settle();
    CHECK_THAT(figure.said(), play::HasSentence(news, {{"row", photo}}));
  };
  CHECK(figure.said() == fill(key::photo_selected, {{"row", 9}}));
  CHECK_FALSE(figure.shows(phrase({key::write, " ", 9})));
  figure.tap("read");
  figure.settle();
  CHECK(figure.said() == key::read_latest.view());
  check_tap("write", key::you_edited, 9);
  check_tap("write", key::you_edited, 9);
  check_tap("delete", key::you_deleted, 9);
  figure.use("photo=3");
  check_tap("write", key::you_edited, 3);
}
