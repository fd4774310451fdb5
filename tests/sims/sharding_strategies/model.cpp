#include "sharding_strategies/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <numeric>

#include "../has_sentence.hpp"
#include "../keys.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "partition/least_moves.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/texts.hpp"

using namespace microsims;
namespace texts = sharding_strategies_texts;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;
using distributed::Column;
using distributed::Users;
using play::figure;
using play::HasSentence;
using play::model_with;
using play::press;
using play::press_and_wait;
using play::says;
using play::set;
using play::state;

namespace {

constexpr double long_enough = 10;

using Counts = std::vector<std::size_t>;

Counts counts_of(const ShardingStrategies& sim) {
  Counts counts = sim.table().counts();
  counts.erase(counts.begin());
  return counts;
}

std::size_t moved_between(const ShardingStrategies& before, const ShardingStrategies& after) {
  std::size_t moved = 0;
  for (std::size_t row = 0; row < before.table().owners().size(); ++row) {
    moved += before.table().owners()[row] != after.table().owners()[row];
  }
  return moved;
}

std::size_t asked_by(ShardingStrategies& sim, const char* query) {
  set(sim, "query", query);
  press(sim, "run-query");
  return sim.asked()->shards.size();
}

constexpr const char* strategies[] = {"hash", "range", "directory", "geographic"};

}  // namespace

TEST_CASE("Every strategy places 60 users on four shards", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  for (const char* strategy : strategies) {
    set(sim, "strategy", strategy);
    const Counts counts = counts_of(sim);
    CHECK(counts.size() == 4);
    CHECK(std::accumulate(counts.begin(), counts.end(), std::size_t{0}) == 60);
  }
}

TEST_CASE("A range is labeled with both ends, even after a split", "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "range");
  press(sim, "add-shard");
  const auto range = [](int first, int last) {
    return fill(texts::range_to, {{"first", first}, {"last", last}});
  };
  const std::string ranges[] = {range(1, 8), range(16, 30), range(31, 45),
                                fill(texts::range_from, {{"value", 46}}), range(9, 15)};
  for (int shard = 1; shard <= 5; ++shard) CHECK(sim.contents(shard) == ranges[shard - 1]);
}

TEST_CASE("The shard count is limited to 8", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  for (int shards = 4; shards < 8; ++shards) press(sim, "add-shard");
  CHECK(sim.shards() == 8);
  CHECK_FALSE(sim.controls().find("add-shard")->is_enabled());
}

TEST_CASE("A row counts as moved when its shard changes, for every strategy and key",
          "[sharding-strategies]") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    for (const char* strategy : strategies) {
      for (const char* key : {"user-id", "name", "country", "signup"}) {
        auto sim = model_with<ShardingStrategies>("shard-key", key, seed);
        set(sim, "strategy", strategy);
        const auto before = sim.copy();
        const auto& was = static_cast<const ShardingStrategies&>(*before);
        press(sim, "add-shard");
        CHECK(figure(sim, "moved") == static_cast<double>(moved_between(was, sim)));
        // No method can reach these row counts with fewer moves.
        Counts had = counts_of(was), has = counts_of(sim);
        CHECK(figure(sim, "moved") >= static_cast<double>(distributed::least_moves(had, has)));
      }
    }
  }
}

TEST_CASE("hash mod N keeps one row in N + 1, a ring and logical shards move one",
          "[sharding-strategies]") {
  const auto share_moved = [](const char* by) {
    auto sim = model_with<ShardingStrategies>("rows", "20000");
    set(sim, "hash-by", by);
    press(sim, "add-shard");
    CHECK_THAT(figure(sim, "leastMoves") / 20000, WithinAbs(0.2, 0.01));
    return figure(sim, "moved") / 20000;
  };
  CHECK_THAT(share_moved("mod-n"), WithinAbs(4.0 / 5, 0.01));
  CHECK_THAT(share_moved("logical"), WithinAbs(1.0 / 5, 0.015));
  CHECK_THAT(share_moved("ring"), WithinAbs(1.0 / 5, 0.04));
}

TEST_CASE("Eight servers get 512 logical shards each", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  set(sim, "hash-by", "logical");
  set(sim, "shards", "8");
  for (int shard = 1; shard <= 8; ++shard)
    CHECK(sim.contents(shard) == fill(texts::contents_logical, {{"shards", 512}}));
}

TEST_CASE("Reads cost extra requests during resharding", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  CHECK(figure(sim, "requestsPerRead") == 1);
  press(sim, "add-shard");
  CHECK(figure(sim, "requestsPerRead") == 1 + figure(sim, "moved") / 60);
  sim.advance(2.5);
  CHECK(figure(sim, "requestsPerRead") == 1 + (figure(sim, "moved") - sim.landed()) / 60);
  sim.advance(long_enough);
  CHECK(figure(sim, "requestsPerRead") == 1);
}

TEST_CASE("A split moves half of one shard, and redrawing all ranges moves half the table",
          "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "range");
  CHECK(counts_of(sim) == Counts{15, 15, 15, 15});
  press(sim, "add-shard");
  CHECK(counts_of(sim) == Counts{8, 15, 15, 15, 7});
  CHECK(figure(sim, "moved") == 7);
  CHECK(figure(sim, "leastMoves") == 12);
  CHECK(find_metric(sim.metrics(), "moved").expected == 7.5);
  set(sim, "shards", "3");
  set(sim, "shards", "4");
  set(sim, "range-growth", "recut");
  press(sim, "add-shard");
  CHECK(counts_of(sim) == Counts(5, 12));
  CHECK(figure(sim, "moved") == 30);
  CHECK(find_metric(sim.metrics(), "moved").expected == 30);
}

TEST_CASE("A directory moves the minimum number of rows", "[sharding-strategies]") {
  for (int shards = 3; shards < 8; ++shards) {
    auto sim = model_with<ShardingStrategies>("strategy", "directory");
    set(sim, "shards", std::to_string(shards));
    press(sim, "add-shard");
    CHECK(figure(sim, "moved") == figure(sim, "leastMoves"));
  }
}

TEST_CASE("Geographic keeps each country whole, whatever the shard key", "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "geographic");
  CHECK_FALSE(sim.controls().find("shard-key")->is_enabled());
  CHECK_THAT(state(sim), ContainsSubstring("\"shardKey\":\"country\""));
  CHECK(sim.contents(1) == "BR CA US");
  for (int shards = 4; shards <= 8; ++shards) {
    int shard_of[Users::countries] = {};
    for (std::uint32_t row = 0; row < 60; ++row) {
      int& shard = shard_of[sim.table().users().value(row, Column::country)];
      CHECK((shard == 0 || shard == sim.table().owners()[row]));
      shard = sim.table().owners()[row];
    }
    if (shards == 5) CHECK(figure(sim, "moved") > 0);
    if (shards < 8) press(sim, "add-shard");
  }
}

TEST_CASE("The counter includes only rows that have arrived", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  CHECK(sharding_sim::counter(sim) == fill(texts::counter, {{"moved", 0}, {"rows", 60}}));
  press(sim, "add-shard");
  const auto moved = sim.table().change().moved;
  CHECK(sharding_sim::counter(sim) == fill(texts::counter, {{"moved", 0}, {"rows", 60}}));
  const Counts at_first = sim.row_counts();
  CHECK(at_first[5] == 0);
  sim.advance(2.5);
  CHECK(sim.landed() > 0);
  CHECK(sim.landed() < moved);
  sim.advance(long_enough);
  CHECK_FALSE(sim.moving());
  CHECK(sharding_sim::counter(sim) == fill(texts::counter, {{"moved", moved}, {"rows", 60}}));
  const Counts held = sim.row_counts(), counts = sim.table().counts();
  CHECK(std::equal(counts.begin(), counts.end(), held.begin()));
  CHECK(sim.record().marks().back().id == "moved");
}

TEST_CASE(
    "A key lookup visits one shard, and a range query visits all unless neighbors stay together",
    "[sharding-strategies]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    ShardingStrategies sim{seed};
    for (const char* strategy : strategies) {
      set(sim, "strategy", strategy);
      CHECK(asked_by(sim, "one-key") == 1);
      sim.advance(long_enough);
      const std::size_t shards = asked_by(sim, "range");
      CHECK(sim.asked()->found > 0);
      if (strategy == strategies[1]) {
        CHECK(shards <= 2);  // the query covers a sixth of the keys, and each shard a quarter
      } else if (strategy == strategies[3]) {
        CHECK(shards <= 2);  // the query names two countries
      } else {
        CHECK(shards == 4);
      }
    }
  }
}

TEST_CASE("A query by country visits one shard only when sharded by country",
          "[sharding-strategies]") {
  ShardingStrategies sim{4};
  for (const char* strategy : strategies) {
    set(sim, "strategy", strategy);
    CHECK(asked_by(sim, "country") == (strategy == strategies[3] ? 1 : 4));
  }
  set(sim, "strategy", "hash");
  set(sim, "shard-key", "country");
  CHECK(asked_by(sim, "country") == 1);
}

TEST_CASE("A join visits every shard, and is local only when sharded by user ID",
          "[sharding-strategies]") {
  ShardingStrategies sim{1};
  CHECK(asked_by(sim, "join") == 4);
  CHECK(sim.asked()->query.joins_by_itself(sim.table().placement()));
  sim.advance(long_enough);
  CHECK_THAT(play::narrated(sim).prompt(), HasSentence(texts::joins_by_itself));
  set(sim, "shard-key", "name");
  CHECK(asked_by(sim, "join") == 4);
  CHECK_FALSE(sim.asked()->query.joins_by_itself(sim.table().placement()));
  sim.advance(long_enough);
  CHECK_THAT(play::narrated(sim).prompt(),
             HasSentence(texts::join_travels, {{"share", percent_text(0.75, 0)}}));
}

TEST_CASE("Choosing another query clears the previous result", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  for (const double wait : {0.1, long_enough}) {
    asked_by(sim, "range");
    sim.advance(wait);
    set(sim, "query", "country");
    CHECK(sim.answer().empty());
    press_and_wait(sim, "run-query", long_enough);
    CHECK_THAT(sim.answer(), HasSentence(texts::condition_equal, {{"key", texts::key_country}}));
  }
}

TEST_CASE("A range of countries lists its countries", "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "range");
  set(sim, "shard-key", "country");
  CHECK(sim.contents(1).substr(0, 2) == "BR");
  asked_by(sim, "range");
  CHECK_THAT(sim.asked()->query.condition(), ContainsSubstring(" or "));
}

TEST_CASE("The result is reported once the last shard responds", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  asked_by(sim, "range");
  CHECK_THAT(sim.answer(), HasSentence(texts::asks, {{"asked", 4}, {"shards", 4}}));
  sim.advance(long_enough);
  CHECK_THAT(sim.answer(),
             HasSentence(texts::answered, {{"asked", 4}, {"shards", 4}, {"found", 10}}));
  CHECK(sim.record().marks().back().words == fill(texts::query_told, {{"answer", sim.answer()}}));
}

TEST_CASE("A query takes as long as its slowest shard", "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("slow", "10");
  int slow = 0;
  for (int query = 0; query < 1000; ++query) {
    asked_by(sim, "range");
    slow += sim.asked()->slowest_ms == ShardingStrategies::slow_ms;
    for (const auto& shard : sim.asked()->shards) CHECK(shard.ms <= sim.asked()->slowest_ms);
  }
  CHECK_THAT(slow / 1000.0, WithinAbs(1 - 0.9 * 0.9 * 0.9 * 0.9, 0.05));
}

TEST_CASE("With 100 shards that are each slow 1% of the time, 63% of queries are slow",
          "[sharding-strategies]") {
  const ShardingStrategies sim{1};
  CHECK(ShardingStrategies::shards_asked.back() == 100);
  CHECK_THAT(sim.fan_out().back(), WithinAbs(0.634, 0.02));
  CHECK_THAT(play::narrated(sim).describe_experiments(),
             HasSentence(texts::explored_slow, {{"share", percent_text(0.634)}}));
}

TEST_CASE("A new query delivers in-flight messages and cancels unsent ones",
          "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("query", "range");
  press_and_wait(sim, "run-query", 0.2);
  press(sim, "run-query");
  const auto& messages = sim.record().messages();
  REQUIRE(messages.size() == 8);  // to all four shards, twice
  for (std::size_t i = 0; i < 4; ++i) {
    CHECK(messages[i].fate == Delivery::arrived);
    CHECK(messages[i].ended == 200ms);
    CHECK(messages[i + 4].is_in_flight());
  }
  sim.advance(long_enough);
  CHECK(messages.size() == 12);  // and four answers
}

TEST_CASE("A moving row counts toward its old shard until it arrives", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  const Counts before = sim.row_counts();
  press(sim, "add-shard");
  for (int i = 0; i < 40; ++i) {
    const Counts held = sim.row_counts();
    CHECK(held[5] == std::min<std::size_t>(held[5], sim.landed()));
    CHECK(std::accumulate(held.begin(), held.end(), std::size_t{0}) == 60);
    if (sim.landed() == 0) CHECK(held == before);
    const Counts stacked = sim.row_counts(0, false);
    CHECK(std::accumulate(stacked.begin(), stacked.end(), std::size_t{0}) ==
          60 - sim.departures().departed(sim.clock()) + sim.landed());
    sim.advance(0.1);
  }
  CHECK(sim.row_counts()[5] == sim.table().counts()[5]);
}

TEST_CASE("A lookup of a moving row queries both shards", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  press_and_wait(sim, "add-shard", 1.5);
  CHECK(asked_by(sim, "one-key") == 2);
  CHECK(sim.asked()->both_places);
  sim.advance(long_enough);
  CHECK(asked_by(sim, "one-key") == 1);
}

TEST_CASE("Low-cardinality and ever-increasing keys cause hot spots", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  CHECK_THAT(sharding_sim::key_assessment(sim), HasSentence(texts::good_key));
  set(sim, "shard-key", "country");
  CHECK_THAT(play::narrated(sim).describe(), HasSentence(texts::hot_together_country));
  CHECK(figure(sim, "fullest") > 1.2);
  for (const auto& [key, is_hot] :
       {std::pair{"user-id", texts::hot_highest_user_id}, {"signup", texts::hot_highest_signup}}) {
    set(sim, "shard-key", key);
    set(sim, "strategy", "range");
    CHECK(sim.table().next_hundred() == Counts{0, 0, 0, 0, 100});
    CHECK_THAT(sharding_sim::key_assessment(sim),
               HasSentence(is_hot, {{"shard", 3}, {"rows", 100}}));
    press(sim, "insert");
    CHECK(counts_of(sim) == Counts{15, 15, 15, 25});
    CHECK(sim.table().users().size() == 70);
    set(sim, "rows", "70");
    set(sim, "rows", "60");
    set(sim, "strategy", "hash");
    CHECK(*std::max_element(sim.table().next_hundred().begin(), sim.table().next_hundred().end()) <
          50);
  }
}

TEST_CASE("A verdict names a hot shard exactly when it warns of one", "[sharding-strategies]") {
  const play::ShowKeys keys{*find_sim("sharding-strategies")};
  int by_luck = 0;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    ShardingStrategies sim{seed};
    for (const char* key : {"user-id", "name", "country", "signup"}) {
      set(sim, "shard-key", key);
      const int hot = sim.assess_key().hot;
      const std::string words = sharding_sim::key_assessment(sim);
      bool says_hot = false;
      for (const Text why :
           {texts::hot_newest, texts::hot_highest_user_id, texts::hot_highest_signup,
            texts::hot_together_country, texts::hot_together_name}) {
        says_hot |= says(words, why);
      }
      CHECK((hot > 0) == says_hot);
      by_luck += says(words, texts::even_by_luck_name);
    }
  }
  CHECK(by_luck > 0);
}

TEST_CASE("Range boundaries fall between distinct key values", "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "range");
  for (const char* key : {"name", "country"}) {
    set(sim, "shard-key", key);
    const Counts counts = counts_of(sim);
    CHECK(*std::min_element(counts.begin(), counts.end()) > 0);
    CHECK(*std::max_element(counts.begin(), counts.end()) < 30);
  }
  set(sim, "shard-key", "signup");
  set(sim, "rows", "100000");
  for (const std::size_t rows : counts_of(sim)) {
    CHECK_THAT(static_cast<double>(rows), WithinAbs(25000, 250));
  }
}

TEST_CASE("A directory adds a round trip until the router caches the entry",
          "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "directory");
  set(sim, "cache", "100");
  asked_by(sim, "one-key");
  CHECK(sim.asked()->route.lookup->outcome == distributed::Lookup::miss);
  sim.advance(long_enough);
  CHECK(sim.record().messages().size() == 4);  // to the directory and back, to the shard and back
  for (int i = 0; i < 20; ++i) press(sim, "look-up");
  CHECK(sim.router().directory().counts().hits > sim.router().directory().counts().misses);
}

TEST_CASE("After a move, a stale cache sends the router to the old shard first",
          "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("strategy", "directory");
  set(sim, "cache", "100");
  for (int i = 0; i < 20; ++i) press(sim, "look-up");
  press(sim, "add-shard");
  CHECK(sim.router().directory().out_of_date() == sim.table().change().moved);
  sim.advance(1.1);
  asked_by(sim, "one-key");  // of a row that moves
  CHECK(sim.asked()->route.lookup->outcome == distributed::Lookup::stale);
  CHECK(sim.asked()->route.lookup->requests == 3);
  sim.advance(long_enough);
  const auto& messages = sim.record().messages();
  CHECK(std::any_of(messages.begin(), messages.end(),
                    [](const Message& message) { return message.fate == Delivery::refused; }));
}

TEST_CASE("With the directory down, only cached keys are found", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  CHECK_FALSE(sim.controls().find("directory-down")->is_enabled());
  set(sim, "strategy", "directory");
  set(sim, "directory-down", "true");
  asked_by(sim, "one-key");
  CHECK(sim.asked()->failed());
  CHECK(sim.asked()->found == 0);
  sim.advance(long_enough);
  CHECK_THAT(sim.answer(), HasSentence(texts::no_answer));
  CHECK(sim.record().marks().back().id == "query-failed");
  set(sim, "directory-down", "false");
  asked_by(sim, "one-key");
  CHECK_FALSE(sim.asked()->failed());
  // Other kinds of query don't use the directory.
  set(sim, "directory-down", "true");
  CHECK(asked_by(sim, "range") == 4);
}

TEST_CASE("With the directory down, no rows are inserted or moved", "[sharding-strategies]") {
  for (const char* change : {"insert", "add-shard"}) {
    auto sim = model_with<ShardingStrategies>("strategy", "directory");
    const Counts before = sim.row_counts();
    asked_by(sim, "one-key");
    set(sim, "directory-down", "true");
    CHECK_FALSE(sim.asked());
    press_and_wait(sim, change, long_enough);
    CHECK(sim.row_counts() == before);
    CHECK_THAT(play::narrated(sim).status_line().news, HasSentence(texts::directory_blocks));
    set(sim, "directory-down", "false");
    CHECK_THAT(play::narrated(sim).status_line().news, !HasSentence(texts::directory_blocks));
    press_and_wait(sim, change, long_enough);
    CHECK(sim.row_counts() != before);
  }
}

TEST_CASE("100,000 rows are counted, not listed", "[sharding-strategies]") {
  auto sim = model_with<ShardingStrategies>("rows", "100000");
  CHECK_THAT(state(sim), ContainsSubstring("\"rows\":[]"));
  press_and_wait(sim, "add-shard", long_enough);
  CHECK_FALSE(sim.moving());
  CHECK_THAT(sharding_sim::counter(sim), HasSentence(texts::counter, {{"rows", 100000}}));
}

TEST_CASE("The lanes are the router, the directory and the shards", "[sharding-strategies]") {
  std::vector<std::string> names{texts::router, texts::directory};
  for (const int shard : {0, 1, 2, 3})
    names.push_back(fill(texts::shard_number, {{"shard", shard}}));
  CHECK(play::lane_names(ShardingStrategies{1}) == names);
}

TEST_CASE("Adding a shard changes both strategies", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  press(sim, "add-shard");
  CHECK(sim.table(0).change().moved > 40);
  CHECK(sim.table(1).change().moved == 7);
  CHECK(play::narrated(sim).status_line().news == fill(texts::joined, {{"shard", 4}}));
  sim.advance(long_enough);
  const HasSentence moved{texts::rows_moved,
                          {{"By", texts::first_words_by_hash},
                           {"moved", 46},
                           {"rows", 60},
                           {"beside", texts::by_range},
                           {"others", 7}}};
  CHECK_THAT(play::narrated(sim).status_line().news, moved);
  CHECK_THAT(sim.record().marks().back().words, moved);
  set(sim, "query", "range");
  press_and_wait(sim, "run-query", long_enough);
  CHECK(sim.asked()->shards.size() == 5);
  CHECK(sim.asked()->beside.size() <= 2);
  CHECK_THAT(
      play::narrated(sim).status_line().news,
      HasSentence(texts::asked_by, {{"asked", 5}, {"shards", 5}, {"beside", texts::by_range}}));
}

TEST_CASE("Choosing the other strategy swaps the two sides", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  const auto both = [&] {
    return std::pair{sim.table(0).scheme().strategy, sim.table(1).scheme().strategy};
  };
  using distributed::Strategy;
  set(sim, "strategy", "range");
  CHECK(both() == std::pair{Strategy::range, Strategy::hash});
  set(sim, "beside", "range");
  CHECK(both() == std::pair{Strategy::hash, Strategy::range});
  set(sim, "beside", "directory");
  set(sim, "strategy", "geographic");
  CHECK(both() == std::pair{Strategy::geographic, Strategy::directory});
}

TEST_CASE("A row's tooltip shows its hash and both remainders", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  press(sim, "add-shard");
  const std::uint32_t row = sim.table().moved_row(0);
  const std::string words = sharding_sim::row_tooltip(sim, row);
  const std::uint64_t hash = sim.hash_of(row, 0);
  CHECK_THAT(words, HasSentence(texts::row_hash, {{"hash", hash}}));
  CHECK_THAT(words, HasSentence(texts::row_mod, {{"shards", 5}, {"rest", hash % 5}}));
  CHECK_THAT(words, HasSentence(texts::row_mod, {{"shards", 4}, {"rest", hash % 4}}));
  CHECK(sim.table().owners()[row] == hash % 5 + 1);
  CHECK(sim.table().before()[row] == hash % 4 + 1);
  CHECK_THAT(sharding_sim::row_tooltip(sim, row, 1), !HasSentence(texts::row_hash));
}

TEST_CASE("The remainder of the hash on screen is the number on the row's shard",
          "[sharding-strategies]") {
  ShardingStrategies sim{1};
  for (int shards = sim.fewest_shards; shards <= sim.most_shards; ++shards) {
    set(sim, "shards", std::to_string(shards));
    for (std::uint32_t row = 0; row < sim.table().users().size(); ++row)
      CHECK(static_cast<int>(sim.hash_of(row, 0)) % shards ==
            sim.display_number(sim.table().owners()[row]));
  }
}

TEST_CASE("The rows that move are messages between their shards", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  press_and_wait(sim, "add-shard", long_enough);
  REQUIRE_FALSE(sim.record().messages().empty());
  for (const Message& message : sim.record().messages()) {
    CHECK(ShardingStrategies::moves_rows(message));
    CHECK(message.fate == Delivery::arrived);
    CHECK(message.from != message.to);
    CHECK(message.ended <= sim.now());
  }
}
