// The status line answers each move, and claims only what is true of the run.

#include "../by_hand.hpp"
#include "paxos/model/model.hpp"
#include "paxos/texts.hpp"

namespace microsims::paxos_status {

namespace key = paxos_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"paxos"};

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
  session.navigator().play_freely();
  play::moves(session, "adopt=false propose-b ... propose-a");
  std::string last_in_flight;
  while (session.model().moving()) {
    last_in_flight = play::narrated(session).status_line().news;
    REQUIRE_FALSE(session.advance(0.01));
  }
  CHECK_THAT(last_in_flight, HasSentence(key::news_conflict));
}

TEST_CASE("Paxos: the hand points at an envelope until the first move", "[paxos]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"paxos", "?story=0", size};
    const auto has_hand = [&] {
      return std::ranges::any_of(figure.targets(), [](const auto& each) { return each.has_hand; });
    };
    CHECK(has_hand());
    figure.accept_invitation();
    CHECK_THAT(figure.said(), HasSentence(key::answer_replied));
    CHECK_FALSE(has_hand());
  }
}

TEST_CASE("Paxos: each thing to try takes about ten seconds at most", "[paxos]") {
  const auto session = play::open(*find_sim("paxos"), "");
  session->navigator().show_simulation();
  play::press(*session, "propose-a");
  CHECK(play::watch_for(*session, key::news_chosen) < 11);
  play::press(*session, "propose-b");
  CHECK(play::watch_for(*session, key::news_adopted) < 11);
  play::press(*session, "duel");
  CHECK(play::watch_for(*session, key::news_livelock) < 11);
  REQUIRE_FALSE(session->change_setting("backoff", true));
  CHECK(play::watch_for(*session, key::news_backed_off) < 11);
}

TEST_CASE("Paxos: with the rule off too early, the status line says what comes next", "[paxos]") {
  CHECK_THAT(after("adopt=false propose-a ..."), HasSentence(key::advise_rival));
}

TEST_CASE("Paxos: the status line mentions each conflict, erased disk, crash and restart",
          "[paxos][at-random]") {
  using paxos_sim::Paxos;
  play::wander<Paxos>("paxos", 100, [](const Paxos& model) {
    const std::string said = play::narrated(model).prompt();
    const auto mentions = [&](const char* words) { return said.find(words) != std::string::npos; };
    if (model.cluster().chosen().size() > 1) CHECK(mentions("Both Ann and Ben"));
    const auto& marks = model.record().marks();
    if (marks.empty()) return;
    const Mark& latest = marks.back();
    if (latest.id == "ignored") CHECK((mentions("ignored") || mentions("erased")));
    if (latest.id.starts_with("erase-")) CHECK_THAT(said, HasSentence(key::answer_erased));
    if (latest.kind == MarkKind::cut) CHECK_THAT(said, HasSentence(key::describe_down));
    if (latest.kind == MarkKind::heal) CHECK_THAT(said, HasSentence(key::answer_restarted));
  });
}

TEST_CASE("Paxos: a choice is reported before its proposer hears of it", "[paxos]") {
  const auto session = play::open(*find_sim("paxos"), "");
  session->navigator().show_simulation();
  play::press(*session, "propose-a");
  const auto& model = play::model_of<paxos_sim::Paxos>(*session);
  while (model.cluster().chosen().empty()) REQUIRE_FALSE(session->advance(0.01));
  CHECK_THAT(play::narrated(*session).status_line().news, HasSentence(key::news_unheard));
}

TEST_CASE("Paxos: with the rule off during phase 1, the status line says what to wait for",
          "[paxos]") {
  const std::string rival = "propose-a ... propose-a ... propose-b";
  CHECK_THAT(after("adopt=false " + rival), HasSentence(key::advise_phase_2));
  CHECK_THAT(after(rival), !HasSentence(key::advise_phase_2));
  CHECK_THAT(after("adopt=false propose-a ... propose-a"), !HasSentence(key::advise_phase_2));
}

TEST_CASE("Paxos: turning the rule off says at once what the waiting rival will propose",
          "[paxos]") {
  play::Figure figure{"paxos"};
  for (const char* move : {"propose-a", "propose-a", "deliver-b1"}) {
    figure.use(move);
    figure.settle();
  }
  CHECK_THAT(figure.said(), !HasSentence(key::news_at_risk));
  figure.change("adopt=false");
  figure.settle();
  CHECK_THAT(figure.said(), HasSentence(key::news_at_risk, {{"rival", key::ben}}));
  CHECK(figure.said().size() <= 140);
}

TEST_CASE("Paxos: a rejection and its retry fit the status line", "[paxos]") {
  const std::string said = after("deliver-b3 ... deliver-a3 ...");
  CHECK_THAT(said, HasSentence(key::duel_retried));
  CHECK(said.size() <= 140);
}

}  // namespace microsims::paxos_status
