// An author's own numbers, names and settings.

#include <catch2/matchers/catch_matchers_string.hpp>

#include "../figure_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"
#include "stage/session/link.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/wording.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using Catch::Matchers::ContainsSubstring;
using play::HasSentence;

namespace {

const Settings& settings_in(const play::Figure& figure) {
  return play::model_of<SplitBrainScenario>(figure.session()).settings();
}

// Everything that the figure shows or says.
std::string all_words_of(const play::Figure& figure) {
  const play::Narrated narrated = play::narrated(figure.session());
  std::string words =
      phrase({figure.said(), " ", narrated.describe(), " ", narrated.response().value_or(""), " ",
              figure.goals().status.sentence});
  for (const std::string& label : figure.labels()) append(words, {" ", label});
  for (const Canvas::Target& target : figure.targets()) append(words, {" ", target.label});
  for (const Mark& mark : figure.session().model().record().marks())
    append(words, {" ", mark.words});
  return words;
}

void use_and_settle(play::Figure& figure, const char* moves) {
  figure.use(moves);
  figure.settle();
}

}  // namespace

TEST_CASE("A $1,000 account needs no other setting", "[split-brain-scenario]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"split-brain-scenario", "?balance=1000", size};
    CHECK_THAT(figure.said(), HasSentence(texts::one_account, {{"balance", money(1000)}}));
    figure.start_goal(1);
    use_and_settle(figure, "partition");
    use_and_settle(figure, "heal");
    CHECK(figure.shows(fill(texts::either, {{"first", "$900"}, {"second", money(1150)}})));
    for (const char* chip :
         {"resolve-manual", "manual-balance+", "manual-balance+", "resolve-manual"})
      figure.tap(chip);
    CHECK_THAT(figure.said(), HasSentence(texts::added_by_hand, {{"balance", money(1050)}}));
    CHECK(figure.has_won());
  }
}

TEST_CASE("No word of the figure keeps one of our numbers", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?balance=9000&withdrawal=33&deposit=2222&timeout=4"};
  figure.check = [&] {
    for (const int number : play::whole_numbers_in(all_words_of(figure)))
      CHECK((number != 600 && number != 100 && number != 150 && number != 10));
  };
  figure.start_goal(1);
  figure.use("partition");
  CHECK_THAT(figure.said(), HasSentence(texts::no_longer_hears, {{"timeout", 4}}));
  figure.wait(4);
  CHECK(figure.shows(texts::elected_new_leader));
  figure.settle();
  use_and_settle(figure, "heal");
  use_and_settle(figure, "resolve-lww");
  CHECK_THAT(figure.said(), HasSentence(texts::bank_is_out, {{"amount", "$33"}}));
  // The stepper stops at the right balance, whatever the amounts.
  figure.use("choose-again");
  figure.tap("resolve-manual");
  for (int press = 0; press < 9; ++press) figure.tap("manual-balance+");
  CHECK(settings_in(figure).manual_balance == 9000 - 33 + 2222);
  const auto shared = play::open(figure.session().sim(), play::link_to(figure.session()));
  CHECK(play::state(shared->model()) == play::state(figure.session().model()));
}

TEST_CASE("A number that can't work is refused by name", "[split-brain-scenario]") {
  for (std::string_view query :
       {"balance=0", "balance=ten", "withdrawal=601", "deposit=0", "timeout=1"}) {
    std::vector<std::string> warnings;
    (void)open_link(*find_sim("split-brain-scenario"), query, warnings);
    REQUIRE(warnings.size() == 1);
    CHECK_THAT(warnings[0], ContainsSubstring(std::string{take_until(query, '=')}));
  }
  const play::Figure figure{"split-brain-scenario", "?withdrawal=700&balance=1000"};
  CHECK(settings_in(figure).account.withdrawal == 700);
}

TEST_CASE("Ann's and Ben's names are each in one string", "[split-brain-scenario]") {
  const Sim& sim = *find_sim("split-brain-scenario");
  for (const auto& [key, english] : sim.texts()) {
    INFO(key);
    if (is_listed(key, "ann,ben")) continue;
    CHECK_THAT(english, !ContainsSubstring("Ann") && !ContainsSubstring("Ben"));
  }
  StringTable table{sim.texts()};
  REQUIRE_FALSE(table.set("ann", "Maria"));
  const StringTable* before = set_string_table(&table);
  Session session{sim, 1};
  play::open_task(session, "fence");
  const std::string task = task_goal(session.tasks());
  set_string_table(before);
  CHECK(task == fill(texts::fence_task, {{"ann", "Maria"}}));
}

TEST_CASE("The tasks take the author's amounts, and keep their own policy, size and timeout",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario",
                      "?balance=1000&timeout=3&nodes=5&beside-2=true&promotion=bully"};
  figure.start_goal(3);
  CHECK(figure.shows(money(1000)));
  CHECK(settings_in(figure).promotion == Promotion::fencing);
  CHECK((settings_in(figure).nodes() == 3 && settings_in(figure).timeout == 10));
  figure.leave_goal();
  CHECK(settings_in(figure).promotion == Promotion::bully);
  CHECK((settings_in(figure).nodes() == 5 && settings_in(figure).timeout == 3));
}

TEST_CASE("The stepper's steps are equal on both sides of the right balance",
          "[split-brain-scenario]") {
  for (const char* amounts :
       {"", "balance=1000&withdrawal=300&deposit=50", "balance=9000&withdrawal=2222&deposit=777",
        "balance=10000&withdrawal=10000&deposit=3000", "balance=100&withdrawal=1&deposit=2"}) {
    INFO(amounts);
    play::Figure figure{"split-brain-scenario", amounts};
    use_and_settle(figure, "partition");
    use_and_settle(figure, "heal");
    figure.tap("resolve-manual");
    const Account& account = settings_in(figure).account;
    const std::int64_t right = account.balance - account.withdrawal + account.deposit;
    const char* key = right > account.balance ? "manual-balance+" : "manual-balance-";
    std::int64_t before = account.balance;
    for (int press = 0; settings_in(figure).manual_balance != right; ++press) {
      REQUIRE(press < 18);
      before = settings_in(figure).manual_balance;
      figure.tap(key);
    }
    figure.tap(key);
    CHECK(settings_in(figure).manual_balance - right == right - before);
  }
}

TEST_CASE("Both logs word their entries alike", "[split-brain-scenario]") {
  for (const char* amounts : {"", "balance=1000&withdrawal=300&deposit=50"}) {
    play::Figure figure{"split-brain-scenario", amounts, play::phone_figure};
    use_and_settle(figure, "partition");
    const Account& account = settings_in(figure).account;
    CHECK(figure.shows(brief_entry(texts::write_a, account.balance - account.withdrawal)) ==
          figure.shows(brief_entry(texts::write_b, account.balance + account.deposit)));
  }
}
