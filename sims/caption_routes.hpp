#pragma once
// Finds the captions that a task's goal can show, so that each can be checked against its picture.

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "random/distributions.hpp"
#include "stage/story/task_player.hpp"

namespace microsims {

using Moves = std::vector<Command>;

/// For each caption, the shortest route found and the one that differs most from it. It plays three
/// moves into a step and Task::depth into a puzzle: breadth first, and then at random if routes remain.
inline std::vector<Moves> routes_to_captions(const TaskPlayer& player) {
  constexpr std::size_t routes_in_order = 1000;
  constexpr int random_routes = 200;
  const tasks::Task& task = player.task();
  const std::size_t depth = player.is_puzzle() ? static_cast<std::size_t>(task.depth) : 3;
  const std::size_t marks_before = player.model().record().total_marks();
  std::map<std::string_view, std::vector<Moves>> by_caption;

  // Files the route under its caption, and returns the moves that can follow it.
  const auto visit = [&](const Moves& route) {
    auto model = player.model().copy();
    for (const Command& move : route) {
      apply_command(*model, move);
      model->run(task.pace);
    }
    const auto moves = model->record().marks_since(marks_before);
    if (tasks::Attempt{moves}.count(task.budget.counts) > task.budget.most) return Moves{};
    Timeline run{model->copy()};
    if (task.attack) TaskScript{task.attack(*model), *model}.play(run);
    const tasks::Attempt attempt{run.model().record().marks_since(marks_before), moves,
                                 bool{task.attack}};
    const tasks::Status status = player.story()->judge(player.index(), attempt, run.model());
    by_caption[status.key.view()].push_back(route);
    // A puzzle goes on after a loss. See TaskPlayer::hides_loss().
    const bool is_over =
        player.is_puzzle() ? status.kind == tasks::Status::Kind::won : status.is_final();
    return is_over || route.size() == depth ? Moves{} : moves_in(task, *model);
  };

  std::vector<Moves> queue(1);
  for (std::size_t i = 0; i < std::min(queue.size(), routes_in_order); ++i) {
    const Moves route = queue[i];
    for (const Command& move : visit(route)) queue.emplace_back(route).push_back(move);
  }
  // Random play rarely gets far, so also follow the solution and try every way of leaving it.
  Moves solved;
  for (std::string_view rest = task.solution; !rest.empty();) {
    const auto intended = command_in(take_until(rest, ' '), player.model());
    const Moves before = solved;
    for (const Command& move : intended ? visit(before) : Moves{}) {
      Moves route = before;
      route.push_back(move);
      visit(route);
      if (move == intended) solved = route;
    }
  }
  distributed::Generator rng{1};
  for (int i = 0; i < random_routes && queue.size() > routes_in_order; ++i) {
    for (Moves route, next = visit(route); !next.empty(); next = visit(route))
      route.push_back(next[distributed::uniform_below(rng, static_cast<unsigned>(next.size()))]);
  }

  std::vector<Moves> chosen;
  for (const auto& [caption, routes] : by_caption) {
    const Moves& shortest =
        *std::min_element(routes.begin(), routes.end(),
                          [](const Moves& a, const Moves& b) { return a.size() < b.size(); });
    const auto novelty = [&](const Moves& route) {
      std::set<std::string> words;
      for (const Command& move : route) words.insert(word_for(move));
      for (const Command& move : shortest) words.erase(word_for(move));
      return std::tuple{words.size(), route.size(), route != shortest};
    };
    const Moves& other =
        *std::max_element(routes.begin(), routes.end(),
                          [&](const Moves& a, const Moves& b) { return novelty(a) < novelty(b); });
    chosen.push_back(shortest);
    if (other != shortest) chosen.push_back(other);
  }
  return chosen;
}

}  // namespace microsims
