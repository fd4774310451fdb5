// Checks what the figure draws and says against a tally that a reader could keep with a pencil.

#include <algorithm>
#include <set>

#include "../figure_play.hpp"
#include "played.hpp"

using namespace microsims;
using play::HasSentence;

namespace {

// It knows only the reader's moves, and never looks at the model.
struct BankTally {
  std::string policy = "timeout";
  std::set<char> beside_node_1{'1'};
  std::set<std::string> cuts;  // "1-2"
  int stepper = 625;
  int chosen = 0;  // the balance that resolved the conflict, if any

  void count(const Command& command) {
    const std::string& id = command.id;
    if (command.value) return count_setting(id, text_of(*command.value));
    if (id == "reset") *this = {};
    if (id == "partition") partition();
    if (id == "heal") cuts.clear();
    if (id.starts_with("heal-")) cuts.erase(id.substr(5));
    if (id.starts_with("cut-")) cuts.insert(id.substr(4));
    chosen = 0;
    if (id == "resolve-lww") chosen = 600 + 150;  // Ben writes last
    if (id == "resolve-manual") chosen = stepper;
  }

  void count_setting(const std::string& id, const std::string& value) {
    if (id == "manual-balance") {
      stepper = std::stoi(value);
      return;
    }
    if (id == "promotion") {
      if (value == policy) return;
      policy = value;
    } else if (value == "true") {
      beside_node_1.insert(id.back());
    } else {
      beside_node_1.erase(id.back());
    }
    cuts.clear();
    chosen = 0;
  }

  void partition() {
    cuts.clear();
    for (const std::string link : {"1-2", "1-3", "2-3"}) {
      if (beside_node_1.contains(link.front()) != beside_node_1.contains(link.back()))
        cuts.insert(link);
    }
  }
};

std::set<std::string> drawn_cuts(const play::Figure& figure) {
  std::set<std::string> cuts;
  for (const Canvas::Target& target : figure.targets()) {
    if (target.id.starts_with("heal-")) cuts.insert(target.id.substr(5));
  }
  return cuts;
}

// The amounts on the tokens that have this role written on them.
std::vector<int> drawn_balances(const play::Figure& figure, Text role) {
  std::vector<int> balances;
  for (const auto& area : figure.drawn()) {
    if (area.words != role.view()) continue;
    for (const std::string& label : figure.labels(area.piece)) {
      if (label.starts_with('$')) balances.push_back(std::stoi(label.substr(1)));
    }
  }
  return balances;
}

// Ann stands on the left, and Ben on the right.
int sum_of_acknowledged(const play::Figure& figure, float width) {
  int balance = 600;
  // On a phone, the statement takes the place of the replies.
  if (figure.shows(texts::statement)) {
    if (figure.shows(texts::ann_amount)) balance -= 100;
    if (figure.shows(texts::ben_amount)) balance += 150;
    return balance;
  }
  for (const auto& area : figure.drawn()) {
    if (area.words == texts::screen_confirmed.view())
      balance += area.box.x < width / 2 ? -100 : 150;
  }
  return balance;
}

void check_agreement(const play::Figure& figure, int balance) {
  CHECK(drawn_balances(figure, texts::role_leader) == std::vector{balance});
  CHECK(drawn_balances(figure, texts::role_replica) == std::vector{balance, balance});
}

std::string finding_for(int balance) {
  switch (balance) {
    case 600 - 100 + 150:
      return texts::added_by_hand;
    case 600 + 150:
      return fill(texts::one_is_gone, {{"client", texts::ann}});
    case 600 - 100:
      return fill(texts::one_is_gone, {{"client", texts::ben}});
    default:
      return texts::both_lost;
  }
}

void check_resolved(const play::Figure& figure, int chosen) {
  CHECK(figure.shows(phrase({texts::ben_amount, " ", money(chosen)})));  // the statement's total
  CHECK(figure.shows(texts::is_correct) == (chosen == 650));
  if (figure.session().model().moving()) return;
  check_agreement(figure, chosen);
  CHECK(figure.said() == finding_for(chosen));
}

void check_bank(const play::Figure& figure, const BankTally& tally, float width) {
  CHECK(drawn_cuts(figure) == tally.cuts);
  CHECK(figure.shows(texts::choose_again) == (tally.chosen != 0));
  if (tally.chosen != 0) return check_resolved(figure, tally.chosen);

  const std::vector<int> leaders = drawn_balances(figure, texts::role_leader);
  for (const int balance : leaders) CHECK(std::set{500, 600, 750}.contains(balance));
  const bool is_conflict = figure.shows(texts::conflict_detected);
  if (is_conflict || figure.said() == texts::both_confirmed.view()) {
    CHECK((tally.policy == "timeout" || tally.policy == "bully"));
    CHECK(tally.cuts.empty() == is_conflict);
    CHECK(leaders == std::vector{500, 750});
    CHECK(figure.shows(brief_entry(texts::write_a, 500)));
    CHECK(figure.shows(brief_entry(texts::write_b, 750)));
  } else if (tally.cuts.empty() && !figure.session().model().moving()) {
    check_agreement(figure, sum_of_acknowledged(figure, width));
  }
}

void play_bank_to_conflict(play::Figure& figure) {
  for (const char* button : {"partition", "heal"}) {
    figure.use(button);
    figure.settle();
  }
}

}  // namespace

TEST_CASE("Split-Brain's links, balances and losses match the reader's tally",
          "[split-brain-scenario][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 4 : 40); ++seed) {
    const ImVec2 size = seed % 2 == 0 ? play::laptop_figure : play::phone_figure;
    play::Figure figure{"split-brain-scenario", phrase({"?seed=", seed}), size};
    BankTally tally;
    figure.after_command = [&](const Command& command) { tally.count(command); };
    figure.check = [&] { check_bank(figure, tally, size.x); };
    // Random moves seldom get as far as a conflict.
    if (seed % 4 < 2) {
      play_bank_to_conflict(figure);
      figure.controls = {"resolve-lww", "resolve-manual", "manual-balance", "choose-again"};
      figure.play_at_random(seed, 10);
    }
    figure.controls = {"partition", "heal", "promotion", "reset"};
    figure.play_at_random(seed, 30);
  }
}

TEST_CASE("Split-Brain's tour ends with one leader and nothing lost, and then offers the story",
          "[split-brain-scenario]") {
  for (const char* answer : {"resolve-lww", "resolve-manual"}) {
    play::Figure figure{"split-brain-scenario"};
    const auto follow = [&](Text label) {
      figure.settle();
      REQUIRE(figure.link().label == label.view());
      figure.follow_link();
      figure.settle();
    };
    figure.use("partition");
    follow(texts::idea_heal);
    figure.use(answer);
    follow(texts::idea_majority);
    follow(texts::idea_heal);
    check_agreement(figure, 750);
    CHECK(figure.shows(texts::is_correct));
    CHECK_FALSE(figure.shows(texts::screen_refused));
    CHECK_THAT(figure.said(), HasSentence(texts::turned_away));
    CHECK(figure.link().commands == "story");
  }
}

TEST_CASE("Choose Again returns to the conflict at once", "[split-brain-scenario]") {
  for (const char* query : {"", "?nodes=5"}) {
    for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
      play::Figure figure{"split-brain-scenario", query, size};
      play_bank_to_conflict(figure);
      const std::vector<std::string> conflict = figure.labels();
      figure.tap("resolve-lww");
      CHECK(figure.shows(fill(texts::should_be, {{"balance", money(650)}})));
      figure.tap("choose-again");
      CHECK(figure.labels() == conflict);
      figure.use("manual-balance=650,resolve-manual");
      figure.settle();
      CHECK_THAT(figure.said(), HasSentence(texts::added_by_hand));
    }
  }
}
