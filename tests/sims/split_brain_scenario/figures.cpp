#include <set>

#include "played.hpp"

using namespace microsims;
using namespace microsims::split_brain;

namespace {

std::string seconds_and_tenth(int seconds, int tenth) {
  return fill(texts::seconds_with_tenth, {{"seconds", seconds}, {"tenth", tenth}});
}

std::string json_of(const PolicyResult& outcome) {
  Json json;
  json.object([&] { write_metrics(json, metrics_of(outcome)); });
  return json.text();
}

}  // namespace

TEST_CASE("An outcome is written as JSON", "[split-brain-scenario]") {
  CHECK(json_of({2, 10.5, Fate::confirmed, Fate::under_way, 1}) ==
        phrase({R"({"leaders":2,"electedAfter":10.5,"a":")", texts::fate_confirmed, R"(","b":")",
                texts::fate_under_way, R"(","lost":1})"}));
  CHECK(json_of({1, not_yet, Fate::unsent, Fate::refused, 0}) ==
        phrase({R"({"leaders":1,"electedAfter":null,"a":")", texts::fate_unsent, R"(","b":")",
                texts::fate_refused, R"(","lost":0})"}));
}

TEST_CASE("Each part of an outcome is marked as good or bad", "[split-brain-scenario]") {
  const auto good = metrics_of({1, 10, Fate::confirmed, Fate::refused, 0});
  CHECK(good[0].tone == Tone::good);
  CHECK(good[2].tone == Tone::good);
  CHECK(good[3].tone == Tone::bad);
  CHECK(good[4].tone == Tone::good);
  const auto bad = metrics_of({2, 10, Fate::under_way, Fate::unanswered, 1});
  CHECK(bad[0].tone == Tone::bad);
  CHECK(bad[2].tone == Tone::plain);
  CHECK(bad[3].tone == Tone::bad);
  CHECK(bad[4].tone == Tone::bad);
}

TEST_CASE("The timer always has one decimal", "[split-brain-scenario]") {
  CHECK(tenths_text(0) == seconds_and_tenth(0, 0));
  CHECK(tenths_text(9.94) == seconds_and_tenth(9, 9));
  CHECK(tenths_text(19.25) == seconds_and_tenth(19, 3));
  CHECK(seconds_text(19.25) == "19.3\u00a0s");  // the stage rounds alike
  CHECK(tenths_text(10) == seconds_and_tenth(10, 0));
}

TEST_CASE("Every policy and message type has a label", "[split-brain-scenario]") {
  using Kind = LogClusterMessage::Kind;
  CHECK(id_of(texts::promotions, Promotion::fencing) == std::string_view{"fencing"});
  CHECK(std::size(texts::messages) == static_cast<std::size_t>(Kind::sync) + 1);
  CHECK(texts::messages[static_cast<std::size_t>(Kind::append_ack)].id ==
        std::string_view{"append-ack"});
  std::set<std::string_view> ids;
  for (const MessageKind& kind : texts::messages) ids.insert(kind.id);
  CHECK(ids.size() == std::size(texts::messages));
}
