#pragma once
// Checks a goal's verdict against its words, under random play. A sim's test writes the words as a
// predicate of its own, which doesn't call the goal's judge:
//
//   play::check_goal("quorum-calculator", 1, {"", "w=1,r=1"}, [](play::Figure& figure) {
//     figure.controls.push_back("replica-1");
//     figure.check = [&figure] { /* what the sentences name agrees with the state */ };
//     return [&figure] { return has_read_it_back(figure.session().model()); };
//   });
//
// GOAL_SEEDS=10000 plays more seeds. Only the first few are drawn after every move, so
// list the commands that the scene gives in `controls`, and look at labels only if is_drawn().

#include <functional>
#include <string_view>
#include <vector>

#include "figure_play.hpp"

namespace play {

/// Whether the run so far meets the goal's words.
using GoalPredicate = std::function<bool()>;

/// Starts the goal, gives one of the `openings` (as for Figure::use()), and plays at random. Fails
/// unless the goal is won exactly when the predicate holds, and is seen both won and not won.
/// `prepare` is called once for each run, before the goal starts.
void check_goal(std::string_view sim, int number, const std::vector<std::string_view>& openings,
                const std::function<GoalPredicate(Figure&)>& prepare);

}  // namespace play
