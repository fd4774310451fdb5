#include "cap_theorem/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../keys.hpp"
#include "../narrated.hpp"
#include "../stage/draw/watched.hpp"
#include "../wander.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/narration/presenter.hpp"

using namespace microsims;
using namespace play;
namespace sentence = cap_theorem_texts;
using Catch::Matchers::ContainsSubstring;

namespace {

const Sim sim = play::sim_of_model<CapTheorem>("cap-theorem");
constexpr auto dollars = CapTheorem::dollars;

std::string showed(const char* client, int balance, double ms) {
  return fill(sentence::read_within,
              {{"client", client}, {"value", dollars(balance)}, {"time", ms_text(ms)}});
}

// The three steps of the proof: partition, write at A, and read at B.
void prove(CapTheorem& cap) {
  press(cap, "cut");
  press_and_wait(cap, "write-a", long_enough);
  press_and_wait(cap, "read-b", long_enough);
}

}  // namespace

TEST_CASE("Both sites start with the same value, and nothing is given up", "[cap]") {
  const CapTheorem cap{1};
  CHECK_THAT(state(cap),
             ContainsSubstring(R"("choice":"cp","cut":false,)"
                               R"("sides":[{"nodes":3,"value":0},{"nodes":2,"value":0}])"));
  CHECK_THAT(state(cap),
             ContainsSubstring(R"("requests":[],"measured":{"linearizable":true,)"
                               R"("answeredShare":1},"givenUp":null,"pacelc":"PC/EC")"));
  CHECK_FALSE(cap.moving());
}

TEST_CASE("Without a partition, CP costs latency and AP costs consistency", "[cap]") {
  for (const std::string choice : {"cp", "ap"}) {
    CapTheorem cap{1};
    play::set(cap, "choice", choice);
    press_and_wait(cap, "write-a", 0.5);
    press_and_wait(cap, "read-b", long_enough);
    CHECK(cap.consistent() == (choice == "cp"));
    CHECK((cap.longest_wait() >= cap.round_trip()) == (choice == "cp"));
  }
}

TEST_CASE("The ATM keys and the network are in the scene, and the settings are below it", "[cap]") {
  CHECK(play::controls_in(CapTheorem{1}, ControlPlace::panel) ==
        play::Ids{"choice", "withdrawal", "opening", "at-heal"});
  CHECK(play::controls_in(CapTheorem{1}, ControlPlace::picture) ==
        play::Ids{"write-a", "read-a", "write-b", "read-b", "cut", "heal", "node-1", "node-2",
                  "node-3", "node-4", "node-5", "write-a-and-pause"});
}

TEST_CASE("CP gives up availability on the minority side", "[cap]") {
  CapTheorem cap{1};
  prove(cap);
  CHECK_THAT(state(cap),
             ContainsSubstring(R"("measured":{"linearizable":true,"answeredShare":0.5},)"
                               R"("givenUp":"A")"));
  CHECK_THAT(state(cap), ContainsSubstring(R"("client":"b","kind":"read","value":null,)"
                                           R"("outcome":"error")"));
  CHECK(cap.news().head == sentence::reply_error.view());
  CHECK(events(cap) == play::Ids{"written", "refused"});
  // The majority side keeps working.
  press_and_wait(cap, "read-a", long_enough);
  CHECK(cap.news().words == showed("A", 400, 10));
}

TEST_CASE("AP gives up consistency, and the description names the contradiction", "[cap]") {
  CapTheorem cap{1};
  play::set(cap, "choice", "ap");
  prove(cap);
  CHECK_THAT(state(cap), ContainsSubstring(R"("answeredShare":1},"givenUp":"C","pacelc":"PA/EL")"));
  CHECK(cap.news().words ==
        fill(sentence::read_old,
             {{"client", "B"}, {"value", dollars(500)}, {"newer", dollars(400)}}));
  const auto step = [](Text did, const char* client, int value) {
    return fill(sentence::full_stop,
                {{"sentence", fill(did, {{"client", client}, {"value", dollars(value)}})}});
  };
  CHECK_THAT(play::narrated(cap).describe(),
             ContainsSubstring(step(sentence::wrote, "A", 400) + " " +
                               step(sentence::did_read, "B", 500)));
  CHECK(events(cap) == play::Ids{"written", "old-value"});
}

TEST_CASE("A property is given up only when a request shows it", "[cap]") {
  CapTheorem cap{1};
  for (const char* choice : {"cp", "ap"}) {
    play::set(cap, "choice", choice);
    press(cap, "cut");
    press(cap, "write-a");
    press_and_wait(cap, "read-a", long_enough);
    CHECK_THAT(state(cap), ContainsSubstring(R"("givenUp":null)"));
    press_and_wait(cap, "heal", long_enough);
  }
}

TEST_CASE("After healing, the later write wins or both are merged", "[cap]") {
  for (const bool keep : {false, true}) {
    CapTheorem cap{1};
    play::set(cap, "choice", "ap");
    play::set(cap, "at-heal", keep ? "keep-both" : "last-write-wins");
    press(cap, "cut");
    press(cap, "write-a");
    press_and_wait(cap, "write-b", long_enough);
    CHECK_THAT(state(cap), ContainsSubstring(R"("value":1},{"nodes":2,"value":2})"));
    press_and_wait(cap, "heal", long_enough);
    CHECK_FALSE(cap.moving());
    const char* value = keep ? R"("1+2")" : "2";
    CHECK_THAT(
        state(cap),
        ContainsSubstring(phrase({"\"value\":", value, "},{\"nodes\":2,\"value\":", value, "}"})));
    CHECK(count_events(cap, keep ? "kept-both" : "overwritten") > 0);
    CHECK(count_events(cap, "agreed") > 0);
    // There have been no requests since healing.
    CHECK(cap.news().words ==
          (keep ? fill(sentence::merged, {{"client", "A"}, {"value", dollars(350)}})
                : fill(sentence::later, {{"newer", dollars(450)}, {"older", dollars(400)}})));
    CHECK_FALSE(cap.measured());
    CHECK(play::narrated(cap).status_line().control == "write-a");
  }
}

TEST_CASE("With a majority, concurrent withdrawals all count", "[cap]") {
  CapTheorem cap{1};
  for (const char* write : {"write-a", "write-b", "write-a", "write-b"}) press(cap, write);
  cap.advance(long_enough);
  CHECK(cap.money(cap.sites().value(0)) == dollars(200));
  // A rejected withdrawal deducts nothing.
  for (const char* id : {"cut", "write-b", "heal", "write-a"}) {
    press_and_wait(cap, id, long_enough);
  }
  CHECK(cap.money(cap.sites().value(1)) == dollars(100));
}

TEST_CASE("The mode is on the first screen", "[cap]") {
  const Session session{*find_sim(sim.id), 1};
  CHECK(session.page().on_first_screen(*session.find("choice")));
}

TEST_CASE("A request that waits for a majority succeeds after healing", "[cap]") {
  CapTheorem cap{1};
  play::set(cap, "otherwise", "waits");
  prove(cap);
  CHECK(cap.news().head == sentence::no_answer_yet.view());
  CHECK_THAT(state(cap), ContainsSubstring(R"("outcome":"waiting")"));
  CHECK_THAT(state(cap), ContainsSubstring(R"("givenUp":"A")"));
  CHECK_FALSE(cap.moving());
  press_and_wait(cap, "heal", long_enough);
  CHECK(cap.news().words == showed("B", 400, 304));
}

TEST_CASE("One second of run time is 50 ms", "[cap]") {
  CapTheorem cap{1};
  press_and_wait(cap, "read-b", 1.6);
  CHECK(cap.moving());
  cap.advance(0.02);
  CHECK(cap.news().words == showed("B", 500, 81));
}

TEST_CASE("A partial partition can leave both ATMs with a majority", "[cap]") {
  CapTheorem cap{1};
  play::set(cap, "cut-kind", "partial");
  prove(cap);
  CHECK_THAT(state(cap), ContainsSubstring(R"("cut":true)"));
  CHECK_THAT(state(cap), ContainsSubstring(R"("givenUp":null)"));
  // Changing the type of partition takes effect immediately.
  play::set(cap, "cut-kind", "one-way");
  press_and_wait(cap, "read-b", long_enough);
  CHECK(cap.news().head == sentence::reply_error.view());
}

TEST_CASE("The settings decide the PACELC class", "[cap]") {
  const auto letters = [](const char* settings) {
    return std::string{play::model_of<CapTheorem>(*play::open(sim, settings)).study().pacelc()};
  };
  CHECK(letters("?choice=ap") == "PA/EL");
  CHECK(letters("?choice=cp") == "PC/EC");
  CHECK(letters("?otherwise=site") == "PA/EC");
  CHECK(letters("?choice=ap&otherwise=waits") == "PA/EL");
}

TEST_CASE("The experiments are described for screen readers", "[cap]") {
  CapTheorem cap{1};
  const std::string words = play::narrated(cap).describe_experiments();
  CHECK_THAT(words, HasSentence(sentence::told_system, {{"names", "MongoDB"}, {"class", "PA/EC"}}));
  CHECK_THAT(words, HasSentence(sentence::told_wait, {{"time", ms_text(14)}}));
  play::set(cap, "regions", "virginia-sydney");
  CHECK(play::narrated(cap).describe_experiments() != words);
}

TEST_CASE("The status line names an error and a stale read", "[cap]") {
  CapTheorem cap{1};
  const auto status_after = [&](const char* control) {
    play::press_and_wait(cap, control, play::long_enough);
    return play::narrated(cap).status_line().news;
  };
  play::press(cap, "cut");
  play::press_and_wait(cap, "write-a", play::long_enough);
  CHECK_THAT(status_after("read-b"), HasSentence(sentence::error_is_cp));
  play::set(cap, "choice", "ap");
  CHECK_THAT(status_after("read-b"), HasSentence(sentence::old_answer));
  CHECK_THAT(status_after("write-b"), HasSentence(sentence::two_values));
  CHECK_THAT(status_after("heal"), HasSentence(sentence::forgot));
}

TEST_CASE("The status line describes only the request that ended last", "[cap]") {
  CapTheorem cap{1};
  press_and_wait(cap, "write-b", 2);
  press_and_wait(cap, "write-a", long_enough);
  CHECK(
      play::narrated(cap).status_line().news ==
      fill(sentence::written, {{"client", "B"}, {"amount", dollars(50)}, {"value", cap.money(1)}}));

  play::set(cap, "choice", "ap");
  prove(cap);
  for (const char* id : {"heal", "read-b"}) press_and_wait(cap, id, long_enough);
  CHECK(play::narrated(cap).status_line().news ==
        fill(sentence::fresh_answer,
             {{"client", "B"}, {"value", dollars(cap.newest_balance())}, {"time", ms_text(10)}}));
}

TEST_CASE("The news always describes the current network and mode", "[cap]") {
  const play::ShowKeys keys{*find_sim(sim.id)};
  int corners[3] = {};
  play::fiddle<CapTheorem>(sim, 300, 15, [&](const CapTheorem& cap) {
    const auto& sites = cap.sites();
    const std::string& head = cap.news().head;
    INFO(head << ". " << cap.news().words);
    if (says(head, sentence::cut_head)) REQUIRE(cap.is_cut());
    if (says(head, sentence::healed_head)) REQUIRE_FALSE(cap.is_cut());
    const std::size_t asked = sites.requests().size() - sites.first_measured();
    for (const Text short_of_nodes : {sentence::refused, sentence::goes_on}) {
      if (!says(cap.news().words, short_of_nodes)) continue;
      REQUIRE(std::min(sites.reached(0), sites.reached(1)) < TwoSites::majority);
      const auto names = [&](const char* client, NodeId count) {
        return cap.news().words ==
               fill(short_of_nodes, {{"client", client}, {"needed", 3}, {"reached", count}});
      };
      REQUIRE((names("A", sites.reached(0)) || names("B", sites.reached(1))));
    }
    if (cap.has_read()) REQUIRE(asked > 0);
    if (!cap.consistent()) REQUIRE(cap.has_read());
    if (!cap.available()) REQUIRE(cap.measured());
    ++corners[!cap.consistent() ? 0 : !cap.available() ? 1 : 2];
  });
  for (const int times : corners) CHECK(times > 10);
}
