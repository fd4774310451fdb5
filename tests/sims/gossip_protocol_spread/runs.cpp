// Whole runs: their events, seeking, and the scenarios.

#include <catch2/catch_test_macros.hpp>

#include "played.hpp"

using namespace microsims;

namespace {

std::vector<const Mark*> marks(const Session& session, std::string_view id) {
  std::vector<const Mark*> found;
  for (const Mark& mark : session.timeline().record().marks()) {
    if (mark.id == id) found.push_back(&mark);
  }
  return found;
}

}  // namespace

TEST_CASE("A run logs the detection, each round, each informed node and its milestones",
          "[gossip-protocol-spread]") {
  const auto session = play::open(played_gossip, "?seed=7&do=start@0&at=60");
  const auto& spread = spread_of(*session);
  REQUIRE(marks(*session, "noticed").size() == 1);
  CHECK(marks(*session, "noticed")[0]->at == 900ms);
  CHECK_THAT(marks(*session, "noticed")[0]->words, HasSentence(texts::noticed, {{"down", 4}}));
  const auto rounds = marks(*session, "round");
  REQUIRE(rounds.size() == spread.round());
  for (std::size_t i = 0; i < rounds.size(); ++i) {
    CHECK(rounds[i]->at == static_cast<Milliseconds>(1500 * (i + 1)));
    CHECK(rounds[i]->words == fill(texts::round_began, {{"round", i + 1}}));
  }
  const auto heard = marks(*session, "heard");
  CHECK(heard.size() == 10);
  for (const Mark* mark : heard) CHECK(mark->lane != nobody);
  REQUIRE(marks(*session, "all").size() == 1);
  CHECK(marks(*session, "all")[0]->words == texts::all_heard.view());
  CHECK(marks(*session, "all")[0]->kind == MarkKind::settled);
  CHECK(marks(*session, "all")[0]->at == heard.back()->at);
}

TEST_CASE("A node changes color at the moment that its event is logged",
          "[gossip-protocol-spread]") {
  const auto session = play::open(played_gossip, "?seed=7&exchange=push-pull&do=start@0&at=60");
  for (const Mark* mark : marks(*session, "heard")) {
    REQUIRE_FALSE(session->seek(seconds_of(mark->at)));
    const auto node = static_cast<std::uint32_t>(mark->lane);
    CHECK(play::model_of<Gossip>(*session).outcome().shown(node) !=
          gossip_sim::NodeStatus::unknown);
    REQUIRE_FALSE(session->seek(seconds_of(mark->at - 1ms)));
    CHECK(play::model_of<Gossip>(*session).outcome().shown(node) ==
          gossip_sim::NodeStatus::unknown);
    session->timeline().go_to(session->timeline().end());
  }
}

TEST_CASE("A large cluster logs only milestones", "[gossip-protocol-spread]") {
  const auto session = play::open(played_gossip, "?seed=7&nodes=2000&do=start@0&at=60");
  CHECK(marks(*session, "heard").empty());
  CHECK(marks(*session, "noticed").size() == 1);
  CHECK(marks(*session, "all").size() == 1);
}

TEST_CASE("The scenarios show what their summaries claim", "[gossip-protocol-spread]") {
  const auto at = [](std::string_view link) { return play::open(played_gossip, link); };
  const auto counter = [](int round, int informed) {
    return HasSentence(texts::counter, {{"round", round}, {"informed", informed}, {"live", 11}});
  };
  const auto nine = at("?fanout=1&seed=85&do=start@0&at=14.8");
  CHECK_THAT(play::narrated(*nine).describe(), counter(9, 11));
  CHECK(spread_of(*nine).history()[8] < 11);
  const auto lossy = at("?loss=50&seed=9&do=start@0&at=10.3");
  CHECK(spread_of(*lossy).history()[5] < 11);
  CHECK(spread_of(*lossy).history()[6] == 11);
  const auto lossless = at("?seed=9&do=start@0&at=10.3");
  CHECK(spread_of(*lossless).history()[2] < 11);
  CHECK(spread_of(*lossless).history()[3] == 11);
  const auto many = at("?fanout=1&explore=true&seed=3&do=run-many@0&at=2");
  for (const auto& [exchange, rounds] :
       {std::pair{texts::push, "6.4\u00a0rounds"}, {texts::push_pull, "3.6\u00a0rounds"}}) {
    CHECK_THAT(play::narrated(*many).describe_experiments(),
               HasSentence(texts::told_cost, {{"exchange", exchange}, {"rounds", rounds}}));
  }
  const auto dropped = at("?fanout=1&seed=85&do=start@0,drop=m2@1.7&at=2.7");
  CHECK_THAT(play::narrated(*dropped).describe(), counter(1, 1));
  CHECK(dropped->model().record().find(2)->fate == Delivery::dropped);
  const auto large = at("?nodes=1200&seed=4&do=start@0&at=16.2");
  CHECK(spread_of(*large).history()[9] < 1199);
  CHECK(spread_of(*large).history()[10] == 1199);
}
