// The status line answers each move, and claims only what is true of the run.

#include <catch2/catch_test_macros.hpp>

#include "../status_after.hpp"
#include "paxos/texts.hpp"

namespace microsims::paxos_status {
namespace {

namespace key = paxos_texts;
using play::HasSentence;

std::string after(const std::string& script) {
  return play::status_after("paxos", script);
}

}  // namespace

TEST_CASE("Paxos: a choice is called final only while the rules hold", "[paxos]") {
  CHECK_THAT(after("propose-a ..."), HasSentence(key::news_chosen) && HasSentence(key::news_final));
  CHECK_THAT(after("propose-b ... propose-a ..."),
             HasSentence(key::news_adopted) && HasSentence(key::news_final));
  CHECK_THAT(after("adopt=false propose-a ..."),
             HasSentence(key::news_chosen) && !HasSentence(key::news_final));
  CHECK_THAT(after("propose-a ... erase-1"),
             HasSentence(key::news_chosen) && !HasSentence(key::news_final));
}

TEST_CASE("Paxos: a cause is named only if it is certain", "[paxos]") {
  CHECK_THAT(after("adopt=false propose-a ... propose-b ..."), HasSentence(key::news_conflict));
  const std::string ignored = "adopt=false propose-a ... deliver-b1 deliver-b2 ... ";
  CHECK_THAT(after(ignored + "erase-1 erase-2 erase-3 propose-b ..."),
             HasSentence(key::news_two_faults));
  CHECK_THAT(after("backoff=true duel +3000 proposer-b=false ..."),
             HasSentence(key::news_chosen) && !HasSentence(key::news_backed_off));
}

TEST_CASE("Paxos: every move gets an answer", "[paxos]") {
  CHECK_THAT(after("..."), HasSentence(key::advise_delivery));
  CHECK_THAT(after("deliver-a1 ... deliver-b3 ... deliver-a2 ..."),
             HasSentence(key::answer_replied) && HasSentence(key::news_waiting, {{"ballot", 1}}));
  CHECK_THAT(after("prepare-a prepare-a"), HasSentence(key::news_waiting, {{"ballot", 3}}));
  CHECK_THAT(after("acceptor-1=false"), HasSentence(key::describe_down));
  CHECK_THAT(after("acceptor-1=false deliver-a1 ..."), HasSentence(key::answer_lost));
  CHECK_THAT(after("acceptor-1=false acceptor-1=true"), HasSentence(key::answer_restarted));
  CHECK_THAT(after("propose-a ... erase-1"), HasSentence(key::answer_erased));
}

TEST_CASE("Paxos: a conflict is reported before the last messages arrive", "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  session.play_freely();
  play::moves(session, "adopt=false propose-b ... propose-a");
  std::string last_in_flight;
  while (session.model().moving()) {
    last_in_flight = play::narrated(session).status_line().news;
    REQUIRE_FALSE(session.advance(0.01));
  }
  CHECK_THAT(last_in_flight, HasSentence(key::news_conflict));
}

}  // namespace microsims::paxos_status
