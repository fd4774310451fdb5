// Checks what the figure draws and says against a tally that a reader could keep with a pencil.

#include <algorithm>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../scene_text.hpp"
#include "played.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using play::HasSentence;

namespace {

std::string withdrawal() {
  return fill(texts::amount_out, {{"amount", money(100)}});
}

std::string deposit() {
  return fill(texts::amount_in, {{"amount", money(150)}});
}

// It knows only the reader's moves, and never looks at the model.
struct BankTally {
  std::string policy = "timeout";
  std::set<std::string> cuts{};  // "1-2"
  int partitions = 0;            // of this cluster
  bool is_specified = true;      // it has had no writes but the two of its first partition
  int stepper = 600;
  int chosen = 0;  // the balance that resolved the conflict, if any

  void count(const Command& command) {
    const std::string& id = command.id;
    if (command.value) return count_setting(id, text_of(*command.value));
    if (id == "reset") *this = {};
    if (id == "partition") partition();
    if (id.starts_with("cut-") || id.starts_with("write-")) is_specified = false;
    if (id.starts_with("heal-")) is_specified = false;
    if (id == "heal") cuts.clear();
    if (id.starts_with("heal-")) cuts.erase(id.substr(5));
    if (id.starts_with("cut-")) cuts.insert(id.substr(4));
    chosen = 0;
    if (id == "resolve-lww") chosen = 600 + 150;  // Ben writes last
    if (id == "resolve-manual") chosen = stepper;
    if (id == "resolve-a") chosen = 600 - 100;
    if (id == "resolve-b") chosen = 600 + 150;
  }

  void count_setting(const std::string& id, const std::string& value) {
    if (id == "manual-balance") {
      stepper = std::stoi(value);
      return;
    }
    if (value == policy) return;
    policy = value;
    cuts.clear();
    partitions = 0;
    is_specified = true;
    chosen = 0;
  }

  void partition() {
    if (++partitions > 1) is_specified = false;
    cuts = {"1-2", "1-3"};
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

int sum_of_acknowledged(const play::Figure& figure) {
  int balance = 600;
  // The statement takes the place of the replies.
  if (figure.shows(texts::statement)) {
    if (figure.shows(withdrawal())) balance -= 100;
    if (figure.shows(deposit())) balance += 150;
    return balance;
  }
  if (figure.shows(about_client(texts::ann_withdrew, 0, {}))) balance -= 100;
  if (figure.shows(about_client(texts::ben_deposited, 1, {}))) balance += 150;
  return balance;
}

void check_agreement(const play::Figure& figure, int balance) {
  CHECK(drawn_balances(figure, texts::role_leader) == std::vector{balance});
  CHECK(drawn_balances(figure, texts::role_replica) == std::vector{balance, balance});
}

std::string cost_of(int balance) {
  if (balance == 650) return "";
  return fill(balance > 650 ? texts::bank_is_out : texts::account_is_short,
              {{"amount", money(std::abs(balance - 650))}});
}

std::string finding_for(int balance) {
  switch (balance) {
    case 600 - 100 + 150:
      return fill(texts::added_by_hand, {{"balance", money(650)}});
    case 600 + 150:
      return fill(texts::one_is_gone, {{"client", texts::ann}, {"count", 1}});
    case 600 - 100:
      return fill(texts::one_is_gone, {{"client", texts::ben}, {"count", 1}});
    default:
      return texts::wrong_total;
  }
}

void check_resolved(const play::Figure& figure, int chosen) {
  CHECK(figure.shows(phrase({deposit(), " ", money(chosen)})));  // the statement's total
  CHECK(figure.shows(texts::is_correct) == (chosen == 650));
  if (figure.session().model().moving()) return;
  check_agreement(figure, chosen);
  CHECK(figure.said() == joined(finding_for(chosen), cost_of(chosen)));
}

void check_bank(const play::Figure& figure, const BankTally& tally) {
  CHECK(drawn_cuts(figure) == tally.cuts);
  CHECK(figure.shows(texts::choose_again) == (tally.chosen != 0));
  if (!tally.is_specified) return;  // free_play.cpp tests any number of writes
  if (tally.chosen != 0) return check_resolved(figure, tally.chosen);

  std::vector<int> leaders = drawn_balances(figure, texts::role_leader);
  // Only a retry, after the partition has healed, can count both writes.
  for (const int balance : leaders)
    CHECK((std::set{500, 600, 750}.contains(balance) || (balance == 650 && tally.cuts.empty())));
  if (leaders.size() == 3) std::erase(leaders, 600);  // nobody writes to a third leader
  const bool is_conflict = figure.shows(texts::conflict_detected);
  if (is_conflict || figure.said() == about_example(texts::both_confirmed, {})) {
    CHECK((tally.policy == "timeout" || tally.policy == "bully"));
    CHECK(tally.cuts.empty() == is_conflict);
    CHECK(leaders == std::vector{500, 750});
    CHECK(figure.shows(brief_entry(texts::write_a, 500)));
    CHECK(figure.shows(brief_entry(texts::write_b, 750)));
  } else if (tally.cuts.empty() && !figure.session().model().moving()) {
    check_agreement(figure, sum_of_acknowledged(figure));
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
    figure.check = [&] { check_bank(figure, tally); };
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

TEST_CASE("Healing a majority quorum's partition ends at $650", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?promotion=majority"};
  for (const char* button : {"partition", "heal"}) {
    figure.use(button);
    figure.settle();
  }
  check_agreement(figure, 650);
  CHECK(figure.shows(texts::is_correct));
  CHECK_FALSE(figure.shows(texts::screen_refused));
  CHECK_THAT(figure.said(), HasSentence(texts::retried, {{"client", texts::ann}}));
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

TEST_CASE("Split-Brain's proof is in the picture at every width and height",
          "[split-brain-scenario]") {
  const std::pair<const char*, std::vector<std::string>> tour[] = {
      {"partition",
       {about_client(texts::ann_withdrew, 0, {}), about_client(texts::ben_deposited, 1, {}),
        texts::why_still_leads, texts::elected_new_leader}},
      {"heal",
       {texts::which_wins, brief_entry(texts::write_a, 500), brief_entry(texts::write_b, 750)}},
      {"resolve-lww", {withdrawal(), fill(texts::should_be, {{"balance", money(650)}})}},
      {"promotion=majority,partition",
       {texts::screen_refused, fill(texts::why_minority, {{"count", 1}, {"nodes", 3}})}},
      {"heal", {brief_entry(texts::retry_a, 650), texts::is_correct}}};
  const auto session = play::open(*find_sim("split-brain-scenario"), "");
  for (const auto& [commands, proof] : tour) {
    play::perform(*session, commands);
    REQUIRE_FALSE(session->advance(30));
    for (int width = 320; width <= 1000; width += 40) {
      for (const float height : {352.f, 450.f, 730.f}) {
        std::string text = play::scene_text(*session, {static_cast<float>(width), height});
        std::replace(text.begin(), text.end(), '\n', ' ');
        INFO(commands << " at " << width << " x " << height);
        for (const std::string& words : proof)
          CHECK_THAT(text, Catch::Matchers::ContainsSubstring(words));
      }
    }
  }
}
