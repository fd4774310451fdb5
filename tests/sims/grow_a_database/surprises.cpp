// The status line explains what a student would ask about first, and the suggestions reach their lessons.

#include "../by_hand.hpp"
#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/texts.hpp"

namespace microsims::grow_a_database_surprises {

namespace key = grow_a_database_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"grow-a-database"};

TEST_CASE("Grow a Database: it says why twice the cores don't halve the load",
          "[grow-a-database]") {
  // By the Universal Scalability Law, 8 cores do the work of 7.00, and 4 that of 3.77.
  CHECK_THAT(after("by-itself=false grow ... grow ... grow ... add-cores ..."),
             HasSentence(key::cores_contend, {{"cores", 8}, {"times", "1.86"}, {"half", 4}}));
}

TEST_CASE("Grow a Database: a loss, a failover or a repair is in the status line",
          "[grow-a-database]") {
  constexpr const char* moves[] = {
      "happen",         "happen",        "happen",        "repair",       "add-replica",
      "remove-replica", "toggle-region", "toggle-quorum", "toggle-index", "show-hint"};
  std::set<std::string> seen;
  for (std::uint32_t seed = 0; seed < 16; ++seed) {
    Session session{*find_sim("grow-a-database"), seed};
    session.navigator().play_freely();
    distributed::Generator rng{seed};
    if (seed % 3 == 2) play::moves(session, "event=region");
    for (int step = 0; step < 14; ++step) {
      const std::string_view move = moves[distributed::uniform_below(rng, std::size(moves))];
      if (!session.find(move)->is_enabled()) continue;
      REQUIRE_FALSE(session.press(move));
      REQUIRE_FALSE(session.advance(step % 2 == 0 && move != "repair" ? 3 : 0.5));
      const auto& model = play::model_of<GrowADatabase>(session);
      const std::string status = play::narrated(session).prompt();
      INFO(play::link_to(session) << "\n" << status);
      const auto expect = [&](const char* event, std::initializer_list<Text> sentences) {
        bool is_said = false;
        for (const Text sentence : sentences) is_said |= HasSentence(sentence).match(status);
        CHECK(is_said);
        seen.insert(event);
      };
      CHECK(status.size() <= 140U);
      if (move == "repair") expect("repair", {key::incident_over});
      if (!model.event()) continue;
      if (model.has_lost_quorum()) {
        expect("quorum", {key::quorum_lost});
      } else if (model.lost_seconds() >= 1) {
        expect("loss", {key::machine_took_writes, key::region_took_writes, key::restored});
        CHECK(find_metric(growth_sim::live_metrics(model), "atRisk").tone == Tone::bad);
      } else if (model.has_survivor()) {
        expect("failover", {key::replica_took_over, key::replica_lacks_writes,
                            key::region_took_over, key::region_lacks_writes, key::restored});
      }
    }
  }
  CHECK(seen.size() == 4);
}

TEST_CASE("Grow a Database: a crash loses the disk, unless a replica takes over",
          "[grow-a-database]") {
  CHECK_THAT(after("happen ..."), HasSentence(key::machine_took_writes));
  CHECK_THAT(after("add-replica ... happen ..."), HasSentence(key::replica_lacks_writes));
  CHECK_THAT(after("add-replica add-replica toggle-quorum ... happen ..."),
             HasSentence(key::replica_took_over));
  CHECK_THAT(after("add-replica toggle-region event=region ... happen ..."),
             HasSentence(key::region_lacks_writes));
}

TEST_CASE("Grow a Database: each suggestion reaches its lesson", "[grow-a-database]") {
  const std::string failing = "grow ... grow ... ";
  CHECK_THAT(after(failing), HasSentence(key::not_answered));
  CHECK_THAT(after(failing + "toggle-index ..."), HasSentence(key::all_kept));
  CHECK_THAT(after(failing + "add-cores ... grow ..."), HasSentence(key::not_answered));
  CHECK_THAT(after(failing + "grow ... toggle-pool ..."), HasSentence(key::still_scans));
}

}  // namespace microsims::grow_a_database_surprises
