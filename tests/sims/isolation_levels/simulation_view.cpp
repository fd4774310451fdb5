// Plays the Simulation view by hand.

#include "../by_hand.hpp"
#include "isolation_levels/texts.hpp"

namespace microsims::isolation_by_hand {

namespace texts = isolation_levels_texts;
using play::HasSentence;

TEST_CASE("Isolation Levels: the three things to try work in order", "[isolation-levels]") {
  play::Figure figure{"isolation-levels"};
  const auto taking_turns = {"step-1", "step-2", "step-1", "step-2", "step-1", "step-2"};
  make_moves(figure, taking_turns);
  CHECK_THAT(figure.said(), HasSentence(texts::explain_deposits));
  change_and_settle(figure, "level=repeatable-read");
  CHECK_THAT(figure.said(), HasSentence(texts::reason_concurrent_update));
  CHECK(play::count_events(figure.session().model(), "lost-update") == 0);
  figure.change("scenario=write-skew");
  make_moves(figure, taking_turns);
  CHECK_THAT(figure.said(), HasSentence(texts::explain_doctors));
  change_and_settle(figure, "level=serializable");
  CHECK_THAT(figure.said(), HasSentence(texts::reason_dependencies));
}

TEST_CASE("Isolation Levels: the balance and the lost deposit follow from the order of the steps",
          "[isolation-levels][at-random]") {
  constexpr std::uint32_t seeds = MICROSIMS_SANITIZED ? 2 : 12;
  for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
    play::Figure figure{"isolation-levels"};
    figure.controls = {"step-1", "step-2"};
    struct Deposit {
      int amount;
      int steps = 0;
      int read = 0;
    };
    Deposit first{50};
    Deposit second{20};
    int balance = 100;
    figure.after_command = [&](const Command& command) {
      Deposit& deposit = command.id == "step-1" ? first : second;
      ++deposit.steps;
      if (deposit.steps == 1) deposit.read = balance;
      if (deposit.steps == 3) balance = deposit.read + deposit.amount;
    };
    figure.check = [&] {
      const std::string outcome = fill(texts::dollars, {{"amount", balance}});
      const bool is_lost = first.steps + second.steps == 6 && balance != 170;
      const std::string loss = fill(texts::explain_deposits,
                                    {{"name", balance == 120 ? "T1" : "T2"}, {"outcome", outcome}});
      CHECK(figure.shows(outcome));
      CHECK(figure.shows(texts::lost_update) == is_lost);
      CHECK((figure.said() == loss) == is_lost);
    };
    figure.play_at_random(seed, 14);
  }
}

}  // namespace microsims::isolation_by_hand
