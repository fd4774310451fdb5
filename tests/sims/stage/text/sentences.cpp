#include "stage/text/sentences.hpp"

#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>

#include "../../translation.hpp"
#include "stage/timeline/pacer.hpp"

using namespace microsims;

TEST_CASE("Sentences are ended and joined as the language does it", "[sentences]") {
  CHECK(joined(as_sentence("It is up"), as_sentence("Stop it.")) == "It is up. Stop it.");
  CHECK(joined("", "One.") == "One.");
  const play::Translation chinese{{"stage.two_sentences", "{before}{next}"},
                                  {"stage.full_stop", "{words}。"},
                                  {"stage.labelled", "{label}：{value}"}};
  CHECK(joined(as_sentence(labeled("节点", "3")), as_sentence("好吗？")) == "节点：3。好吗？");
  CHECK(StatusLine{.news = "一。", .words = "二。"}.text() == "一。二。");
}

TEST_CASE("A text falls into its sentences, with or without blanks", "[sentences]") {
  using Parts = std::vector<std::string>;
  CHECK(sentences_in("It took 1.5 s. Why? So") == Parts{"It took 1.5 s.", "Why?", "So"});
  CHECK(sentences_in("用了 1.5 秒。为什么？ 好") == Parts{"用了 1.5 秒。", "为什么？", "好"});
  CHECK(sentences_in("").empty());
}

TEST_CASE("A sentence says what fewer of its words say", "[sentences]") {
  CHECK(contains_words("Look. 2 of 10 keys moved: F took them.", "2 keys moved"));
  CHECK(contains_words("Node 2 is down, and misses it.", "Node 2: down."));
  CHECK(contains_words("10 个键中有 2 个键已迁移。", "2 个键迁移"));
  CHECK_FALSE(contains_words("Node 1 stood down. Node 2 leads.", "Node 1 leads"));
  CHECK_FALSE(contains_words("12 of 20 keys moved.", "2 keys moved"));
  CHECK_FALSE(contains_words("12 keys moved.", "2 keys moved"));
}

TEST_CASE("Chinese takes time to read, though it has no blanks", "[sentences]") {
  CHECK(seconds_to_read("Two words") == Catch::Approx(1.6));
  CHECK(seconds_to_read("主节点已经收到了") == Catch::Approx(2.4));
}
