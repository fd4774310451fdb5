// The status line explains what a student would ask about first, and the suggestions reach their lessons.

#include "../by_hand.hpp"
#include "../random_input.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/texts.hpp"

namespace microsims::sharding_surprises {

namespace key = sharding_strategies_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"sharding-strategies"};

TEST_CASE("Sharding: a red mark, a crash or a restart is in the status line",
          "[sharding-strategies]") {
  std::set<std::string> seen;
  for (std::uint32_t seed = 0; seed < 40; ++seed) {
    Session session{*find_sim("sharding-strategies"), seed};
    session.navigator().play_freely();
    distributed::Generator rng{seed};
    if (seed % 2 == 0) play::moves(session, "strategy=directory");
    constexpr const char* moves[] = {"add-shard",      "insert", "run-query", "run-query",
                                     "directory-down", "query",  "shard-key"};
    for (int step = 0; step < 16; ++step) {
      const auto draw = [&rng](std::uint32_t n) { return distributed::uniform_below(rng, n); };
      const Control& control = *session.find(moves[draw(std::size(moves))]);
      if (control.is_enabled()) (void)play::use_at_random(session, control, draw);
      REQUIRE_FALSE(session.advance(draw(2) == 0 ? 0.4 : 5));
      const auto& model = play::model_of<ShardingStrategies>(session);
      const std::string status = play::narrated(session).prompt();
      INFO(play::link_to(session) << "\n" << status);
      const auto expect = [&](const char* event, std::initializer_list<Text> sentences) {
        bool is_said = false;
        for (const Text sentence : sentences) is_said |= HasSentence(sentence).match(status);
        CHECK(is_said);
        seen.insert(event);
      };
      if (model.change_failed()) expect("blocked", {key::directory_blocks});
      if (model.lookup_failed()) expect("lookup", {key::directory_silent});
      if (model.has_directory_restarted()) expect("restart", {key::directory_is_back});
      if (model.is_directory_down() && !model.asked())
        expect("crash", {key::lookup_down, key::directory_blocks});
      if (model.hot_spot(0) || model.hot_spot(1)) expect("hot", {key::runs_hot, key::hot_by_skew});
      if (model.has_remote_join(0) && !model.query_in_flight())
        expect("join", {key::join_travels, key::join_differs});
    }
  }
  CHECK(seen.size() == 6);
}

TEST_CASE("Sharding: each suggestion reaches its lesson", "[sharding-strategies]") {
  CHECK_THAT(after("add-shard ..."), HasSentence(key::rows_moved));
  CHECK_THAT(after("insert ..."), HasSentence(key::runs_hot));
  CHECK_THAT(after("add-shard ... insert ..."), HasSentence(key::runs_hot));
  CHECK_THAT(after("beside=directory insert ..."), HasSentence(key::advise_increasing_key));
  CHECK_THAT(after("query=range run-query ..."), HasSentence(key::hash_scatters));
  CHECK_THAT(after("add-shard ... shard-key=name insert ..."), HasSentence(key::inserts_spread));
}

TEST_CASE("Sharding: a query that changed with the shard key says so", "[sharding-strategies]") {
  const auto follows_key = HasSentence(key::query_follows_key, {{"shards", 4}});
  CHECK_THAT(after("shard-key=country run-query ..."), follows_key);
  CHECK_THAT(after("run-query ..."), !follows_key);
  CHECK_THAT(after("shard-key=country query=country run-query ..."), !follows_key);
}

TEST_CASE("Sharding: the opening names the strategy on each side", "[sharding-strategies]") {
  CHECK_THAT(after("strategy=directory"),
             HasSentence(key::same_rows, {{"by", key::by_directory}, {"beside", key::by_range}}));
  CHECK_THAT(after("beside=directory"),
             HasSentence(key::same_rows, {{"by", key::by_hash}, {"beside", key::by_directory}}));
}

}  // namespace microsims::sharding_surprises
