#include "consistency_levels/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../keys.hpp"
#include "../narrated.hpp"
#include "../wander.hpp"
#include "consistency_levels/narrator/summary.hpp"
#include "consistency_levels/texts.hpp"
#include "random/distributions.hpp"
#include "stage/narration/presenter.hpp"

using namespace microsims;
using namespace play;
namespace sentence = consistency_levels_texts;
using Catch::Matchers::ContainsSubstring;

namespace {

const Sim sim = play::sim_of_model<ConsistencyLevels>("consistency-levels");

std::string ben_missed_anns_write() {
  return fill(sentence::witness_missed_write,
              {{"reader", sentence::ben}, {"value", 0}, {"other", sentence::ann}, {"newer", 1}});
}

}  // namespace

TEST_CASE("The levels are offered from weakest to strongest", "[consistency-levels]") {
  const ConsistencyLevels levels{1};
  CHECK(play::controls_in(levels, ControlPlace::panel) == play::Ids{"level"});
  CHECK(levels.controls().find("client")->place == ControlPlace::picture);
  CHECK(play::options_of(levels, "level") == play::Ids{"eventual", "session", "causal", "strong"});
  CHECK(play::options_of(levels, "client") == play::Ids{"a", "b", "c"});
  CHECK(play::options_of(levels, "node") == play::Ids{"1", "2", "3"});
  CHECK_THAT(state(levels), ContainsSubstring(R"("nodes":[{"id":"node-1","value":0})"));
  CHECK_THAT(state(levels), ContainsSubstring(R"("history":[],"levels":{"linearizable":true)"));
  CHECK_THAT(state(levels), ContainsSubstring(R"("witness":null)"));
  CHECK_FALSE(levels.moving());
}

TEST_CASE("A stale read violates linearizability, and the witness explains it",
          "[consistency-levels]") {
  const auto session = play::open(sim, "?seed=1&do=write@0,client=b@1,node=3@1,read@1&at=2");
  const ConsistencyLevels& levels = play::model_of<ConsistencyLevels>(*session);
  CHECK(ConsistencyLevels::verdict(levels.live()) ==
        fill(sentence::but_not,
             {{"level", sentence::level_sequential}, {"stronger", sentence::level_linearizable}}));
  CHECK(levels.live().witness == ben_missed_anns_write());
  CHECK(levels.live().places == std::vector<std::size_t>{0, 1});
  CHECK_THAT(play::narrated(levels).describe(), ContainsSubstring(levels.live().witness));
  CHECK_THAT(state(levels),
             ContainsSubstring(R"("client":"b","kind":"read","register":0,"value":0,)"
                               R"("node":"node-3","call":40,"answer":50})"));
  CHECK_THAT(state(levels), ContainsSubstring(R"("linearizable":false,"sequential":true)"));
  CHECK(play::count_events(levels, "level-broken") == 1);
}

TEST_CASE("A level keeps its guarantees and can violate stronger ones", "[consistency-levels]") {
  // A write to Node 1 and, once it is answered, a read of Node 3 by the same client or another.
  const auto judged = [](const char* level, const char* client) {
    const char* at = std::string_view{level} == "strong" ? "6" : "2";
    const auto session =
        play::open(sim, phrase({"?level=", level, "&seed=1&do=write@0,client=", client, "@", at,
                                ",node=3@", at, ",read@", at, "&at=30"}));
    return play::model_of<ConsistencyLevels>(*session).live();
  };
  // Its own write: only a client that asks for no promise misses it.
  CHECK_FALSE(judged("eventual", "a").is(rung("read-your-writes")));
  CHECK(judged("session", "a").is(rung("linearizable")));
  CHECK(judged("causal", "a").is(rung("linearizable")));
  CHECK(judged("strong", "a").is(rung("linearizable")));
  // Another's: only a strong read must see it.
  CHECK(judged("strong", "b").is(rung("linearizable")));
  CHECK_FALSE(judged("causal", "b").is(rung("linearizable")));
  CHECK(judged("causal", "b").is(rung("sequential")));
}

TEST_CASE("Session allows a reply before its post, and Causal prevents it",
          "[consistency-levels]") {
  // The post is delayed on its way to Node 3.
  const auto judged = [](const char* level) {
    const auto session = play::open(
        sim, phrase({"?level=", level,
                     "&seed=1&do=write@0,delay=m4@3,delay=m4@3.1,client=b@4,node=2@4,read@4,",
                     "second-register=true@4.5,write@4.5,client=c@9,node=3@9,read@9,",
                     "second-register=false@9.5,read@9.5&at=10"}));
    return play::model_of<ConsistencyLevels>(*session).live();
  };
  CHECK(judged("session").is(rung("pram")));
  CHECK_FALSE(judged("session").is(rung("causal")));
  CHECK(judged("causal").is(rung("causal")));
}

TEST_CASE("The facts report latency and availability during a partition", "[consistency-levels]") {
  const auto metrics = [](const char* query) {
    return play::model_of<ConsistencyLevels>(*play::open(sim, query)).metrics();
  };
  const auto eventual = metrics("?seed=1&do=write@0&at=9"),
             strong = metrics("?level=strong&seed=1&do=write@0&at=9");
  CHECK(find_metric(eventual, "latency").value == 10);
  CHECK(find_metric(eventual, "answersAlone").value == 1);
  CHECK(find_metric(strong, "latency").value == 10 + 4 * 40);  // two rounds to the nearest node
  CHECK(find_metric(strong, "answersAlone").value == 0);
}

TEST_CASE("Only Strong is slower, and only Strong blocks when partitioned",
          "[consistency-levels]") {
  ConsistencyLevels levels{1};
  CHECK(levels.costs(levels.node()).back().write_ms == 170);
  CHECK(levels.costs(levels.node()).back().read_ms == 90);
  for (const char* node : {"1", "2", "3"}) {
    play::set(levels, "node", node);
    for (const auto& cost : levels.costs(levels.node())) {
      const bool is_strong = cost.level.view() == sentence::strong.view();
      CHECK((cost.write_ms > 10) == is_strong);
      CHECK((cost.read_ms > 10) == is_strong);
      CHECK(cost.is_available != is_strong);
    }
  }
}

TEST_CASE("A partitioned node serves eventual reads, and strong ones after it heals",
          "[consistency-levels]") {
  const auto session = play::open(sim, "?level=strong&node=3&cut=true&seed=1&do=read@0&at=30");
  const ConsistencyLevels& levels = play::model_of<ConsistencyLevels>(*session);
  CHECK_FALSE(levels.moving());
  CHECK_FALSE(levels.controls().find("read")->is_enabled());
  CHECK(play::narrated(levels).status_line().news == sentence::unreachable.view());
  play::set(*session, "cut", "false");
  session->advance(long_enough);
  CHECK(levels.store().calls()[0].answered());
  play::set(*session, "cut", "true");
  play::set(*session, "level", "eventual");
  press(*session, "read");
  session->advance(long_enough);
  REQUIRE(levels.store().calls().size() == 1);  // changing the level resets the replicas
  CHECK(levels.store().calls()[0].answered());
}

TEST_CASE("Once the replicas converge, all reads must agree", "[consistency-levels]") {
  ConsistencyLevels levels{1};
  press_and_wait(levels, "write", long_enough);
  CHECK_FALSE(levels.moving());
  CHECK(levels.store().latest(2) == 1);
  for (const char* node : {"1", "2", "3"}) {
    play::set(levels, "node", node);
    press_and_wait(levels, "read", long_enough);
  }
  CHECK(levels.live().is(rung("eventual")));
  // Changed in Experiments, one of them breaks even eventual consistency.
  press(levels, "take-history");
  play::set(levels, "operation", "4");
  play::set(levels, "reads", "0");
  CHECK_FALSE(levels.draft().is(rung("eventual")));
  CHECK(levels.live().is(rung("linearizable")));
}

TEST_CASE("A history can be changed in time and in what was read", "[consistency-levels]") {
  ConsistencyLevels levels{1};
  CHECK(levels.draft().is(rung("sequential")));  // an example
  CHECK(levels.draft().history.size() == 2);
  CHECK(levels.draft().witness == ben_missed_anns_write());
  // The read begins before the write has ended: it need not see it.
  play::set(levels, "operation", "2");
  play::set(levels, "begins", "2");
  CHECK(levels.draft().is(rung("linearizable")));
  play::set(levels, "begins", "5");
  CHECK_FALSE(levels.draft().is(rung("linearizable")));
  play::set(levels, "reads", "1");
  CHECK(levels.draft().is(rung("linearizable")));
  play::set(levels, "is", "pram");
  CHECK(levels.draft().history.size() == 2);  // the same, for PRAM
  press(levels, "take-history");
  CHECK(levels.draft().history.empty());
}

TEST_CASE("For each pair of levels there is an example, or the one implies the other",
          "[consistency-levels]") {
  ConsistencyLevels levels{1};
  int examples = 0;
  for (int is = 1; is <= 9; ++is) {
    for (int is_not = 1; is_not <= 9; ++is_not) {
      play::set(levels, "is", phrase({is}));
      play::set(levels, "is-not", phrase({is_not}));
      if (levels.draft().history.empty()) {
        const bool itself = HasSentence(sentence::none_itself).match(levels.draft_words());
        CHECK(itself == (is == is_not));
        if (!itself) CHECK_THAT(levels.draft_words(), HasSentence(sentence::none));
        continue;
      }
      ++examples;
      CHECK(levels.draft().is(static_cast<std::size_t>(is - 1)));
      CHECK_FALSE(levels.draft().is(static_cast<std::size_t>(is_not - 1)));
      CHECK_FALSE(levels.draft_words().empty());
    }
  }
  CHECK(examples == 50);
}

TEST_CASE("The baseball scores of Experiments are all that Terry's table has, and no others",
          "[consistency-levels]") {
  const int published[] = {1, 18, 8, 3, 6, 1};
  for (std::size_t reader = 0; reader < 6; ++reader) {
    const auto& scores = ConsistencyLevels::scores(reader);
    CHECK(std::count_if(scores.begin(), scores.end(), [](int times) { return times > 0; }) ==
          published[reader]);
  }
  const ConsistencyLevels levels{1};
  const auto scores = [](Text reader, int count) {
    return fill(sentence::told_score, {{"reader", reader}, {"count", count}});
  };
  CHECK_THAT(play::narrated(levels).describe_experiments(),
             ContainsSubstring(scores(sentence::reader_strong, 1) + ", " +
                               scores(sentence::reader_eventual, 18) + ", " +
                               scores(sentence::reader_prefix, 8)));
}

TEST_CASE("A client waits for its answer before it calls again", "[consistency-levels]") {
  ConsistencyLevels levels{1};
  press(levels, "write");
  CHECK_FALSE(levels.controls().find("read")->is_enabled());
  play::set(levels, "client", "b");
  CHECK(levels.controls().find("read")->is_enabled());
  play::set(levels, "client", "a");
  levels.advance(1);
  CHECK(levels.controls().find("read")->is_enabled());
}

TEST_CASE("A level is judged by what ran under it", "[consistency-levels]") {
  const auto session = play::open(sim, "?seed=1&do=write@0,node=3@1,read@1,level=session@2&at=2");
  const ConsistencyLevels& levels = play::model_of<ConsistencyLevels>(*session);
  CHECK(levels.live().history.empty());
  CHECK(ConsistencyLevels::verdict(levels.live()) == sentence::nothing_yet.view());
  CHECK(levels.store().latest(0) == 0);
  CHECK(play::count_events(levels, "began-anew") == 1);
  // Messages keep their numbers, and can be disturbed.
  press(*session, "write");
  session->advance(0.05);
  const Message write = levels.record().messages().back();
  CHECK(write.is_in_flight());
  REQUIRE_FALSE(session->set("drop", phrase({"m", write.number})));
  session->advance(0.05);
  CHECK(levels.record().find(write.number)->fate == Delivery::dropped);
}

TEST_CASE("The draft's explanation follows its edits", "[consistency-levels]") {
  ConsistencyLevels levels{1};
  CHECK(levels.draft_words() == ben_missed_anns_write());
  play::set(levels, "operation", "2");
  play::set(levels, "reads", "1");
  CHECK(levels.draft_words().empty());
  CHECK_FALSE(levels.draft().broken);
  play::set(levels, "is", "sequential");
  play::set(levels, "is-not", "eventual");
  CHECK(levels.draft_words() ==
        fill(sentence::witness_at_rest, {{"sentence", ben_missed_anns_write()}}));
  CHECK(ConsistencyLevels::verdict(levels.draft()) ==
        fill(sentence::broken, {{"levels", sentence::level_eventual}}));
  play::set(levels, "is", "linearizable");
  CHECK(levels.draft_words() == fill(sentence::none, {{"level", sentence::level_linearizable},
                                                      {"other", sentence::level_eventual}}));
}

TEST_CASE("Screen-reader text always agrees with the checkers", "[consistency-levels]") {
  int said[4] = {};
  play::fiddle<ConsistencyLevels>(sim, 150, 40, [&](const ConsistencyLevels& levels) {
    const CheckedHistory& live = levels.live();
    const News news = levels_sim::news_in(levels);
    INFO(news.head << ". " << news.words);
    const bool question = news.head == sentence::question.view();
    REQUIRE(question == !live.has_read());
    REQUIRE((news.tone == Tone::good) == (live.has_read() && live.holds == all_rungs));
    if (news.head == sentence::no.view()) REQUIRE_FALSE(live.is(rung("read-your-writes")));
    if (news.head == sentence::yes.view()) REQUIRE(live.is(rung("read-your-writes")));
    REQUIRE(live.witness.empty() == (live.holds == all_rungs));
    REQUIRE(live.places.empty() == live.witness.empty());
    REQUIRE(levels.draft().witness.empty() == (levels.draft().holds == all_rungs));
    for (const CheckedHistory* judged : {&live, &levels.draft()}) {
      REQUIRE_FALSE(judged->witness.starts_with(':'));
      if (judged->broken > 0) REQUIRE_FALSE(judged->is(judged->broken - 1));
      if (!judged->has_read()) REQUIRE(judged->holds == all_rungs);
    }
    ++said[question ? 0 : news.tone == Tone::good ? 1 : news.head == sentence::no.view() ? 2 : 3];
  });
  for (const int times : said) CHECK(times > 10);
}

TEST_CASE("The verdict is up to date, although not every read is judged", "[consistency-levels]") {
  for (std::uint64_t seed = 0; seed < 80; ++seed) {
    ConsistencyLevels levels{seed};
    distributed::Generator rng{seed};
    apply_command(levels, {"level", std::string{play::options_of(levels, "level")[seed % 4]}});
    std::vector<std::string> moves;
    for (const Control& control : levels.controls().all()) {
      if (is_listed(control.id, "post,reply-to-post,read-*,deliver-*"))
        moves.emplace_back(control.id);
    }
    if (seed % 5 == 0) moves.emplace_back("write");
    for (int i = 0; i < 80; ++i) {
      const std::string& move =
          moves[distributed::uniform_below(rng, static_cast<std::uint32_t>(moves.size()))];
      if (levels.controls().find(move)->is_enabled()) apply_command(levels, {move, {}});
      levels.run(i % 3 == 0 ? 100ms : 3000ms);
      CheckedHistory afresh{.history = levels.live().history, .quiet = levels.live().quiet};
      afresh.judge();
      REQUIRE(levels.live().holds == afresh.holds);
    }
  }
}

TEST_CASE("Operations that fit no single order are listed by client", "[consistency-levels]") {
  ConsistencyLevels levels{1};
  play::set(levels, "is", "causal");
  play::set(levels, "is-not", "sequential");
  const auto row = [](Text name, int wrote, int read) {
    const std::string operations = fill(sentence::witness_row_goes_on,
                                        {{"before", fill(sentence::bar_write, {{"value", wrote}})},
                                         {"next", fill(sentence::bar_read, {{"value", read}})}});
    return fill(sentence::witness_row, {{"name", name}, {"operations", operations}});
  };
  const std::string rows = row(sentence::ann, 1, 2) + " and " + row(sentence::ben, 2, 1);
  CHECK(levels.draft_words() == fill(sentence::witness_no_order, {{"rows", rows}}));
}
