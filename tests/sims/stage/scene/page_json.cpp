#include "stage/scene/page_json.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../../play.hpp"
#include "../draw/post.hpp"

using namespace microsims;
using Catch::Matchers::ContainsSubstring;

TEST_CASE("A page is told the sentence, the first controls, and the answers that are open",
          "[page]") {
  Session session{post, 1};
  const auto page = [&] {
    Json json;
    json.object([&] { write_page_state(json, session); });
    return json.text();
  };
  CHECK_THAT(page(), ContainsSubstring(R"({"news":"","words":"Send a letter.","control":"send",)"));
  CHECK_THAT(page(), ContainsSubstring(R"("first":["send","reset"])"));
  CHECK_THAT(page(), ContainsSubstring(R"("controls":"express","open":false})"));
  play::set(session, "question", "price");
  CHECK_THAT(page(), ContainsSubstring(R"({"height":100,"id":"price")"));
  CHECK_THAT(page(),
             ContainsSubstring(R"("lines":["It depends."],"table":[[["Letter",""],["2","bad"]]])"));
  play::press(session, "send");
  session.tick(0.5);
  CHECK_THAT(page(), ContainsSubstring(R"("terms":{"leader":")"));
  CHECK_THAT(page(), ContainsSubstring(R"("waits":"Paused")"));
}

TEST_CASE("The timeline names a sim's moments, or else its commands", "[page]") {
  const auto timeline = [](const Sim& sim, std::string_view link) {
    const auto session = play::open(sim, link);
    REQUIRE_FALSE(session->seek(0.5));
    Json json;
    json.object([&] { write_timeline(json, *session); });
    return json.text();
  };
  const std::string commands = timeline(post, "?do=send@0,send@1&at=2");
  CHECK_THAT(commands, ContainsSubstring(R"({"at":1,"commands":2,"label":"Send",)"));
  CHECK_THAT(commands, !ContainsSubstring("pace"));

  static constexpr Named moments[] = {{"stored", "delivered"}};
  Sim named = post;
  named.moments = moments;
  const std::string events = timeline(named, "?do=send@0,send@1&at=2");
  CHECK_THAT(events, ContainsSubstring(R"({"at":2,"commands":2,"label":"delivered",)"));
  CHECK_THAT(events, !ContainsSubstring("Send"));

  CHECK_THAT(timeline(post, "?seed=50&do=send@0&at=1"),
             ContainsSubstring(R"("pace":"slow motion")") && ContainsSubstring("50\u00a0ms"));
}
