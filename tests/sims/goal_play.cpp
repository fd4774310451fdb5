#include "goal_play.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <string>

namespace play {
namespace {

constexpr std::uint32_t drawn_goal_seeds = 4;

std::uint32_t goal_seeds() {
  const char* asked = std::getenv("GOAL_SEEDS");
  return asked ? static_cast<std::uint32_t>(std::stoul(asked)) : 24;
}

}  // namespace

void check_goal(std::string_view sim, int number, const std::vector<std::string_view>& openings,
                const std::function<GoalPredicate(Figure&)>& prepare) {
  int wins = 0;
  int other_verdicts = 0;
  for (std::uint32_t seed = 1; seed <= goal_seeds(); ++seed) {
    INFO("goal " << number << ", seed " << seed);
    const ImVec2 size = seed <= drawn_goal_seeds ? laptop_figure : undrawn_figure;
    Figure figure{sim, "?seed=" + std::to_string(seed), size};
    const GoalPredicate is_met = prepare(figure);
    figure.check = [&, check_sentences = figure.check] {
      if (figure.goals().started != static_cast<std::size_t>(number - 1)) return;
      // A task's first verdict stands, whatever the reader does afterward.
      const microsims::TaskPlayer& player = figure.session().tasks();
      if (player.is_in_task() && player.has_played_on()) return;
      INFO("verdict: " << figure.verdict().sentence);
      REQUIRE(figure.has_won() == is_met());
      ++(figure.has_won() ? wins : other_verdicts);
      check_sentences();
    };
    figure.start_goal(number);
    figure.use(openings[seed % openings.size()]);
    figure.play_at_random(seed, 10);
  }
  CHECK(wins > 0);
  CHECK(other_verdicts > 0);
}

}  // namespace play
