#include "internal/harness/abridge.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "simulation/transcript.hpp"

namespace abridge_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;

struct Script {
  Script() { transcript.start(); }

  void add(Happening what, const Flight& flight, const std::string& contents) {
    transcript.add_message(now, what, flight, contents);
  }
  // Node 0's timer sends a message to node 1.
  void beat(const std::string& contents, bool is_delayed = false) {
    const Flight flight{.id = ++sent, .from = 0, .to = 1};
    transcript.add_timer(now += seconds(100), 0, 7);
    add(Happening::sent, flight, contents);
    if (is_delayed) add(Happening::delayed, flight, contents);
    now += 1;
    add(Happening::arrived, flight, contents);
  }
  void beats(int count) {
    for (int i = 0; i < count; ++i) beat("beat");
  }

  Transcript transcript;
  Time now = 0;
  MessageId sent = 0;
};

TEST_CASE("An abridged transcript has one line for each handler") {
  Script script;
  const Flight lost{.id = 2, .from = 0, .to = 2, .loss = Loss::cut};
  script.transcript.add_timer(0, 0, 7);
  script.transcript.add_sync(0, 0);
  script.add(Happening::sent, {.id = 1, .from = 0, .to = 1}, "vote: me");
  script.add(Happening::sent, lost, "vote: me");
  script.add(Happening::lost, lost, "vote: me");
  script.add(Happening::arrived, {.id = 1, .from = 0, .to = 1}, "vote: me");
  script.add(Happening::sent, {.id = 3, .from = 1, .to = 0}, "yes");
  CHECK(abridged(script.transcript.text()) ==
        "        0 ms  node 0's timer fires (token 7); syncs; sends m1 to node 1, m2 to node 2 "
        "(lost): vote: me\n"
        "        0 ms  node 1 receives m1 from node 0; sends m3 to node 0: yes\n");
  CHECK(abridged("").empty());
}

TEST_CASE("An abridged transcript folds only repeats, and counts them") {
  const std::vector<std::string> marks{"> write: value 1", "* node 1 restarts",
                                       "= [1] call: read()", "! two lines\n    of findings",
                                       "the cluster has settled"};
  Script script;
  for (const std::string& mark : marks) {
    script.beats(500);
    script.transcript.add(script.now, mark);
  }
  script.beats(500);
  script.beat("news");
  script.beats(500);
  script.beat("beat", true);
  const MessageId delayed = script.sent;
  for (int number = 1; number <= 500; ++number) script.beat(phrase({"beat ", number}));

  const std::string text = abridged(script.transcript.text());
  INFO(text);
  CHECK(std::ranges::count(text, '\n') < 60);
  for (const std::string& mark : marks) CHECK_THAT(text, ContainsSubstring(mark));
  for (const std::string& part :
       {phrase({"sends m", delayed, " "}), phrase({"m", delayed, " is delayed"}),
        phrase({"receives m", delayed, " "}), phrase({"receives m500 "}), phrase({"sends m1001 "}),
        phrase({": news\n"}), phrase({": beat 1\n"}), phrase({": beat 500\n"})}) {
    CHECK_THAT(text, ContainsSubstring(part));
  }
  std::size_t handlers = 0;
  for (std::size_t start = 0; start < text.size(); start = text.find('\n', start) + 1) {
    const std::string line = text.substr(start, text.find('\n', start) - start);
    if (line.ends_with("like those above"))
      handlers += std::stoul(line.substr(line.find("...") + 3));
    if (line.find(" fires ") != line.npos || line.find(" receives ") != line.npos) ++handlers;
  }
  CHECK(handlers == 2 * script.sent);
}

}  // namespace abridge_test
