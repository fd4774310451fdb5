// Plays the Simulation view by hand, and checks what it shows and says.

#include <span>

#include "../by_hand.hpp"
#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"

using namespace microsims;

TEST_CASE("CAP's three things to try work in order", "[cap]") {
  namespace key = cap_theorem_texts;
  play::Figure figure{"cap-theorem"};
  const auto tap_each = [&](std::initializer_list<const char*> targets) {
    for (const char* target : targets) {
      figure.tap(target);
      figure.settle();
    }
  };
  tap_each({"cut", "read-a", "read-b"});
  CHECK(figure.shows(key::not_available));
  figure.change("choice=ap");
  tap_each({"write-a", "read-b"});
  CHECK((figure.shows(key::old_value) && figure.shows(key::is_available)));
  tap_each({"write-b", "heal"});
  CHECK(figure.said() == fill(key::forgot, {{"amount", "$100"}}));
  figure.change("choice=cp");
  CHECK((figure.shows(key::is_consistent) && figure.shows(key::not_available)));
  CHECK_THAT(figure.said(), play::HasSentence(key::sites_hold, {{"a", "$400"}, {"b", "$400"}}));
}

TEST_CASE("A majority read that misses an AP write blames that write", "[cap]") {
  namespace key = cap_theorem_texts;
  const play::Figure figure{"cap-theorem",
                            "?choice=ap&do=cut@0,write-b@0,choice=cp@9,read-a@9&at=20"};
  CHECK(figure.said().starts_with(fill(key::missed_ap_write, {{"client", "A"}, {"old", "$500"}})));
  CHECK(figure.shows(key::why_missed_ap_write));
}

TEST_CASE("Arrows carry the balance that their sender had", "[cap]") {
  namespace key = cap_theorem_texts;
  const play::Figure figure{"cap-theorem", "?choice=ap&do=write-a@0,write-a@30,read-b@30.2&at=40"};
  const Model& model = figure.session().model();
  std::multiset<std::string> labels;
  for (const Message& message : model.record().messages())
    labels.insert(model.arrow_label(message));
  CHECK(labels.count(labeled(key::pill_write, "$300")) == 5);
  CHECK(labels.count("$400") == 2);
}

TEST_CASE("The bank's claims match a count of the cash that was paid", "[cap]") {
  namespace key = cap_theorem_texts;
  for (const char* query : {"?choice=cp", "?choice=ap", "?withdrawal=read-then-write"}) {
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 5); ++seed) {
      play::Figure figure{"cap-theorem", query};
      figure.controls = {"write-a", "write-b", "read-a", "read-b", "cut", "heal"};
      figure.check = [&] {
        const auto& bank = play::model_of<CapTheorem>(figure.session());
        int cash = 0;
        int errors = 0;
        for (const Mark& mark : bank.record().marks()) {
          if (mark.id == "written") cash += mark.lane == 0 ? 100 : 50;
          errors += mark.id == "refused";
        }
        CHECK(bank.cash_paid() == cash);
        if (figure.shows(key::why_served)) CHECK(errors == 0);
        if (figure.shows(key::why_fresh) && !bank.reads_then_writes() && !bank.moving())
          CHECK(500 - bank.newest_balance() >= cash);
      };
      figure.play_at_random(seed, 12);
    }
  }
}

TEST_CASE("A quick read waits until the story's withdrawal has been paid", "[cap]") {
  play::Figure figure{"cap-theorem", "?choice=ap"};
  figure.use("write-a-and-pause,read-b");
  figure.settle();
  CHECK(figure.shows(cap_theorem_texts::old_value));
}

TEST_CASE("Every move around a split account gets a true answer", "[cap]") {
  namespace key = cap_theorem_texts;
  using play::HasSentence;
  play::Figure figure{"cap-theorem", "?choice=ap"};
  const auto said_after = [&](const char* moves) {
    figure.use(moves);
    figure.settle();
    return figure.said();
  };
  CHECK_THAT(said_after("cut,heal"), HasSentence(key::healed_head));
  CHECK_THAT(said_after("node-1=false,node-1=true"), HasSentence(key::node_restarted));
  CHECK_THAT(said_after("cut,write-a"), HasSentence(key::written, {{"value", "$400"}}));
  CHECK_THAT(said_after("write-b"), HasSentence(key::written, {{"value", "$450"}}));
  CHECK_THAT(said_after("read-a"),
             HasSentence(key::old_answer, {{"old", "$400"}, {"new", "$350"}}));
  CHECK_THAT(play::narrated(figure.session()).describe(),
             HasSentence(key::read_old, {{"newer", "$350"}}));
  CHECK_THAT(said_after("read-b"), HasSentence(key::did_read, {{"value", "$450"}}));
  said_after("heal");
  CHECK_THAT(said_after("read-a"),
             HasSentence(key::books_differ, {{"cash", "$150"}, {"amount", "$50"}}));
}

TEST_CASE("Falling back to AP can split the account, and the meter says so", "[cap]") {
  const play::Figure figure{"cap-theorem", "?otherwise=site&do=cut@0,write-a@0,write-b@9&at=30"};
  CHECK(figure.shows(cap_theorem_texts::why_conflict));
}

TEST_CASE("A withdrawal that failed halfway isn't said to have been paid", "[cap]") {
  const play::Figure figure{"cap-theorem", "?do=write-b@0,cut@2,write-a@12&at=30"};
  const auto& bank = play::model_of<CapTheorem>(figure.session());
  REQUIRE(bank.diverged());
  REQUIRE(bank.cash_paid() == 100);
  CHECK_FALSE(play::HasSentence(cap_theorem_texts::two_values).match(figure.said()));
}

TEST_CASE("The summary says why a conflict passes the linearizability check", "[cap]") {
  const play::Figure figure{"cap-theorem", "?choice=ap&do=cut@0,write-a@0,write-b@9&at=30"};
  CHECK_THAT(play::narrated(figure.session()).describe(),
             play::HasSentence(cap_theorem_texts::conflict_unread));
}

TEST_CASE("A read after a heal doesn't hide what became of a withdrawal", "[cap]") {
  const play::Figure waited{"cap-theorem",
                            "?do=cut@0,write-a@2,read-b@4,write-b@6,heal@8,read-a@10&at=40"};
  CHECK_THAT(waited.said(), play::HasSentence(cap_theorem_texts::healed_in_time));
  const play::Figure refused{"cap-theorem", "?do=cut@0,write-b@0,heal@20,read-a@30&at=40"};
  CHECK_THAT(refused.said(), play::HasSentence(cap_theorem_texts::refused_earlier));
}

TEST_CASE("A failed withdrawal that takes effect is explained", "[cap]") {
  namespace key = cap_theorem_texts;
  using play::HasSentence;
  play::Figure figure{"cap-theorem", "?do=write-b@0,cut@2&at=12"};
  CHECK_THAT(figure.said(), HasSentence(key::failed_after_sending, {{"client", "B"}}));
  for (const char* move : {"heal", "read-a"}) {
    figure.use(move);
    figure.settle();
    CHECK_THAT(figure.said(), HasSentence(key::deducted_unpaid, {{"amount", "$50"}}) &&
                                  HasSentence(key::failed_write_counts));
  }
}

TEST_CASE("A majority's write isn't in conflict with one that failed, and replaces it", "[cap]") {
  namespace key = cap_theorem_texts;
  play::Figure figure{"cap-theorem", "?do=write-b@0,cut@2,write-a@12&at=30"};
  CHECK_FALSE(figure.shows(key::in_conflict));
  CHECK(figure.shows(key::is_old));
  figure.use("heal");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(key::sites_hold, {{"a", "$400"}, {"b", "$400"}}));
}

TEST_CASE("A withdrawal that is lost without a partition is explained", "[cap]") {
  namespace key = cap_theorem_texts;
  const play::Figure figure{"cap-theorem", "?choice=ap&do=write-b@0,write-a@0.3&at=20"};
  CHECK(figure.shows(key::stamp_lost));
  CHECK(figure.said() == joined(key::unaware, fill(key::forgot, {{"amount", "$50"}})));
}

TEST_CASE("CAP: the status line mentions each loss, error, stale read and restart",
          "[cap][at-random]") {
  namespace key = cap_theorem_texts;
  const std::map<std::string, std::vector<Text>> sentences{
      {"overwritten", {key::forgot}},
      {"kept-both", {key::kept_both}},
      {"old-value", {key::old_answer, key::faster, key::missed_ap_write}},
      {"refused", {key::error_is_cp, key::only_error, key::failed_write_counts}},
      {"node-1", {key::node_restarted, key::node_is_down}}};
  std::set<std::string> seen;
  for (const char* query : {"?choice=cp", "?choice=ap", "?choice=ap&at-heal=keep-both"}) {
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 8); ++seed) {
      const auto session = play::open(*find_sim("cap-theorem"), query);
      const auto& bank = play::model_of<CapTheorem>(*session);
      distributed::Generator rng{seed};
      const auto draw = [&rng](std::uint32_t n) { return distributed::uniform_below(rng, n); };
      for (int turn = 0; turn < 20; ++turn) {
        const std::size_t first = bank.record().marks().size();
        // A change of the network, or a request at one ATM or at both in quick succession.
        if (draw(3) == 0) {
          const char* link = bank.is_cut() ? "heal" : "cut";
          play::moves(*session,
                      draw(3) > 0 ? link : phrase({"node-1=", bank.is_up(0) ? "false" : "true"}));
        } else {
          constexpr const char* requests[] = {"write-a", "write-b", "read-a", "read-b"};
          const std::uint32_t one = draw(4);
          play::moves(*session, requests[one]);
          REQUIRE_FALSE(session->advance(0.3));
          if (draw(2) == 0) play::moves(*session, requests[2 * draw(2) + 1 - one % 2]);
        }
        play::moves(*session, "...");
        std::vector<Text> expected;
        for (const Mark& mark : std::span{bank.record().marks()}.subspan(first)) {
          // An error or a stale read may have had its sentence before the second request was made.
          if (mark.command) expected.clear();
          if (!sentences.contains(mark.id)) continue;
          seen.insert(mark.id);
          expected.insert(expected.end(), sentences.at(mark.id).begin(),
                          sentences.at(mark.id).end());
        }
        const std::string said = play::narrated(*session).status_line().news;
        INFO(said << " at " << play::link_to(*session));
        CHECK((expected.empty() || std::any_of(expected.begin(), expected.end(), [&](Text words) {
                 return play::HasSentence(words).match(said);
               })));
      }
    }
  }
  if (!MICROSIMS_SANITIZED) CHECK(seen.size() == sentences.size());
}
