// Plays the Simulation view by hand, and checks what it shows and says.

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../sanitized.hpp"
#include "cap_theorem/model.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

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
  CHECK(figure.said().ends_with(fill(key::sites_hold, {{"a", "$400"}, {"b", "$400"}})));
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
