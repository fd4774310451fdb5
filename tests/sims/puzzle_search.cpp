#include "puzzle_search.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <deque>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>

#include "random/distributions.hpp"
#include "sanitized.hpp"
#include "snapshot.hpp"
#include "stage/texts.hpp"

using namespace microsims;

namespace play {
namespace {

constexpr std::size_t max_moves_tried = MICROSIMS_SANITIZED ? 120 : 40'000;
constexpr std::size_t max_moves_tried_when_merging = MICROSIMS_SANITIZED ? 120 : 600'000;
constexpr int samples = MICROSIMS_SANITIZED ? 12 : 2000;
constexpr std::size_t merges_per_check = 32;
// An attempt that is still open after this many random moves counts as one that can't end.
constexpr int max_moves_to_an_ending = 300;
// The search plays on from this many of the positions where it stops, and then from only a share of them.
constexpr std::size_t stops_checked_in_full = 8000, stops_per_check = 32;

std::map<std::string, Merging::Key>& merging_keys() {
  static std::map<std::string, Merging::Key> keys;
  return keys;
}

class PuzzleSearch {
 public:
  PuzzleSearch(const Session& session, const OnEnding& on_ending, bool looks_past_depth)
      : story_(*session.tasks().story()),
        index_(session.tasks().index()),
        task_(story_[index_]),
        start_(session.model()),
        on_ending_(on_ending),
        looks_past_depth_(looks_past_depth) {
    const auto found = merging_keys().find(phrase({session.sim().id, " ", task_.texts.id}));
    if (found != merging_keys().end()) key_ = found->second;
  }

  Proof prove() {
    if (task_.attack) {
      attack_each_design();
    } else {
      explore();
      count_routes();
      proof_.is_exhaustive ? find_hopeless_positions() : take_sample();
    }
    if (!proof_.is_exhaustive) proof_.best.reset();
    return proof_;
  }

 private:
  using Kind = tasks::Status::Kind;

  struct Run {
    std::unique_ptr<Model> model;
    std::string moves{};
    int depth = 0;
    tasks::Status status{};
  };
  struct Position {
    std::string moves{};
    bool is_spent_in_silence = false;
    /// The position that each move leads to. Empty for one that the search didn't go past.
    std::vector<std::size_t> next{};
  };
  // All wins share a position, and so do all losses.
  static constexpr std::size_t won = 0, lost = 1, first = 2;

  std::span<const Mark> marks_of(const Model& model) const {
    return model.record().marks_since(start_.record().total_marks());
  }

  int budget_used(const Model& model) const {
    return tasks::Attempt{marks_of(model)}.count(task_.budget.counts);
  }

  void run_and_judge(Run& run) const {
    run.model->run(task_.pace);
    run.status = story_.judge(index_, {marks_of(*run.model), marks_of(*run.model)}, *run.model);
  }

  // A move that is over the budget doesn't count as one, since a board refuses it.
  std::optional<Run> after(const Run& run, const Command& move) const {
    Run next{run.model->copy(), run.moves, run.depth + 1};
    apply_command(*next.model, move);
    run_and_judge(next);
    if (next.status.key.english() == stage_texts::task_over_budget.english()) return std::nullopt;
    append(next.moves, {word_for(move), " ... "});
    return next;
  }

  bool may_try_a_move() {
    proof_.is_exhaustive =
        ++moves_tried_ <= (key_ ? max_moves_tried_when_merging : max_moves_tried);
    return proof_.is_exhaustive;
  }

  // Returns whether the attempt was won.
  bool report(const Ending& ending) {
    INFO(task_.texts.id << ": " << ending.moves << "-> " << ending.status.sentence);
    if (on_ending_) on_ending_(ending);
    const int used = tasks::Attempt{ending.attempt.moves}.count(task_.budget.counts);
    if (ending.is_won()) proof_.best = std::min(proof_.best.value_or(used), used);
    return ending.is_won();
  }
  bool report(const Run& run) {
    return report(
        {*run.model, {marks_of(*run.model), marks_of(*run.model)}, run.status, run.moves});
  }

  // The queue holds scripts, because that many models would take gigabytes.
  Run replay(const std::string& moves) const {
    Run run{start_.copy(), moves};
    for (std::string_view rest = moves; !rest.empty();) {
      const auto move = command_in(take_until(rest, ' '), *run.model);
      if (!move) continue;
      apply_command(*run.model, *move);
      run.model->run(task_.pace);
      ++run.depth;
    }
    return run;
  }

  // Breadth first, so that each position is reached by its fewest moves.
  void explore() {
    positions_.resize(first);
    for (add({start_.copy()}); !queue_.empty(); queue_.pop_front()) {
      const Run run = replay(queue_.front().second);
      std::vector<std::size_t> next;
      for (const Command& move : moves_in(task_, *run.model)) {
        if (!may_try_a_move()) return;
        if (auto longer = after(run, move)) next.push_back(add(std::move(*longer)));
      }
      std::sort(next.begin(), next.end());
      Position& position = positions_[queue_.front().first];
      if (run.moves != position.moves && next != position.next)
        FAIL("'" << run.moves << "' and '" << position.moves
                 << "' have one key, but play on differently");
      if (next.empty()) play_to_an_ending({run.model->copy(), run.moves});
      position.next = std::move(next);
    }
  }

  // Returns the position that the run has reached, and queues the run if the search should go past it.
  std::size_t add(Run run) {
    if (run.status.is_final()) return report(run) ? won : lost;
    const int used = budget_used(*run.model);
    std::size_t id = positions_.size();
    if (key_) {
      const std::string key =
          phrase({key_(*run.model), " ", used, " ", static_cast<int>(run.status.kind)});
      id = ids_.try_emplace(key, id).first->second;
    }
    const bool is_new = id == positions_.size();
    if (is_new) {
      const bool is_spent = task_.budget.most > 0 && used == task_.budget.most;
      positions_.push_back({run.moves, is_spent && run.status.kind != Kind::miss});
    }
    if (run.depth == task_.depth) {
      if (is_new && (++stops_ <= stops_checked_in_full || stops_ % stops_per_check == 0))
        play_to_an_ending(std::move(run));
    } else if (is_new || ++merges_ % merges_per_check == 0) {
      queue_.emplace_back(id, std::move(run.moves));
    }
    return id;
  }

  void count_routes() {
    struct Arrivals {
      std::size_t routes = 0;
      double probability = 0;
    };
    std::vector<Arrivals> now(positions_.size());
    now[first] = {1, 1};
    for (int depth = 0; depth < task_.depth; ++depth) {
      std::vector<Arrivals> then(positions_.size());
      for (std::size_t id = first; id < positions_.size(); ++id) {
        const std::vector<std::size_t>& next = positions_[id].next;
        for (const std::size_t to : next) {
          then[to].routes += now[id].routes;
          then[to].probability += now[id].probability / static_cast<double>(next.size());
        }
      }
      proof_.solutions += then[won].routes;
      proof_.failures += then[lost].routes;
      proof_.random_wins += then[won].probability;
      now = std::move(then);
    }
  }

  // Whether each position can lead to a win, to a loss if that counts, or beyond the search.
  std::vector<bool> leads_to_ending(bool counts_loss) const {
    std::vector<bool> leads(positions_.size());
    for (std::size_t id = 0; id < leads.size(); ++id) leads[id] = positions_[id].next.empty();
    leads[lost] = counts_loss;
    for (bool has_changed = true; std::exchange(has_changed, false);) {
      for (std::size_t id = leads.size() - 1; id >= first; --id) {
        for (const std::size_t to : positions_[id].next) {
          if (leads[to] && !leads[id]) leads[id] = has_changed = true;
        }
      }
    }
    return leads;
  }

  void find_hopeless_positions() {
    const std::vector<bool> may_win = leads_to_ending(false), may_end = leads_to_ending(true);
    for (std::size_t id = first; id < positions_.size(); ++id) {
      const Position& position = positions_[id];
      if (!may_end[id] && !proof_.dead_end) proof_.dead_end = position.moves;
      if (!may_win[id] && position.is_spent_in_silence && !proof_.spent_in_silence)
        proof_.spent_in_silence = position.moves;
    }
  }

  // Returns false if there is no move to make.
  bool move_at_random(Run& run) {
    for (std::vector<Command> moves = moves_in(task_, *run.model); !moves.empty();) {
      const auto move = moves.begin() +
                        distributed::uniform_below(rng_, static_cast<std::uint32_t>(moves.size()));
      if (auto next = after(run, *move)) {
        run = std::move(*next);
        return true;
      }
      moves.erase(move);
    }
    return false;
  }

  // A learner isn't held to the search's depth, so see that the attempt still comes to an end.
  void play_to_an_ending(Run run) {
    if (!looks_past_depth_ || proof_.dead_end) return;
    const std::string from = run.moves;
    for (int moves = 0; moves < max_moves_to_an_ending; ++moves) {
      if (!move_at_random(run)) {
        run_and_judge(run);  // all that's left is to wait
        if (!run.status.is_final() && !run.model->moving()) {
          proof_.dead_end = run.moves + "(no move is left)";
          return;
        }
      }
      if (run.status.is_final()) return;
    }
    proof_.dead_end = run.moves.substr(0, from.size() + 200) + " (and so on, without an ending)";
  }

  void take_sample() {
    proof_.solutions = proof_.failures = 0;
    for (int i = 0; i < samples; ++i) {
      Run run{start_.copy()};
      while (!run.status.is_final() && run.depth < task_.depth && move_at_random(run)) continue;
      if (run.status.is_final()) ++(report(run) ? proof_.solutions : proof_.failures);
    }
    proof_.random_wins = static_cast<double>(proof_.solutions) / samples;
  }

  // A model's state() needn't include its settings.
  std::string design_of(const Model& model) const {
    std::string design = state(model);
    for (const Control& control : model.controls().all()) {
      if (task_.uses(control.id) && control.kind != ControlKind::button)
        append(design, {" ", text_of(control.value())});
    }
    return design;
  }

  // Breadth first, so that each design is reached by its fewest moves.
  void attack_each_design() {
    std::deque<Run> designs;
    std::set<std::string> seen{design_of(start_)};
    for (designs.push_back({start_.copy()}); !designs.empty(); designs.pop_front()) {
      const Run& design = designs.front();
      Timeline attacked{design.model->copy()};
      TaskScript script{task_.attack(*design.model), *design.model};
      script.play(attacked);
      INFO(design.moves << ": the attack '" << task_.attack(*design.model) << "'");
      REQUIRE(script.failure().empty());
      const tasks::Attempt attempt{marks_of(attacked.model()), marks_of(*design.model), true};
      const tasks::Status status = story_.judge(index_, attempt, attacked.model());
      REQUIRE(status.is_final());
      ++(report({attacked.model(), attempt, status, design.moves}) ? proof_.solutions
                                                                   : proof_.failures);
      if (design.depth == task_.depth) continue;
      for (const Command& move : moves_in(task_, *design.model)) {
        if (!may_try_a_move()) break;
        auto next = after(design, move);
        if (next && !next->status.is_final() && seen.insert(design_of(*next->model)).second)
          designs.push_back(std::move(*next));
      }
    }
    proof_.random_wins = static_cast<double>(proof_.solutions) / static_cast<double>(seen.size());
  }

  const tasks::Story& story_;
  std::size_t index_;
  const tasks::Task& task_;
  const Model& start_;
  const OnEnding& on_ending_;
  bool looks_past_depth_;
  Merging::Key key_ = nullptr;

  std::vector<Position> positions_;
  std::unordered_map<std::string, std::size_t> ids_;       // by key
  std::deque<std::pair<std::size_t, std::string>> queue_;  // positions, with moves that lead there
  std::size_t moves_tried_ = 0, merges_ = 0, stops_ = 0;
  distributed::Generator rng_{1};
  Proof proof_;
};

Proof proof_of(const Sim& sim, std::string_view id, const OnEnding& on_ending,
               bool looks_past_depth) {
  Session session{sim, 1};
  REQUIRE_FALSE(session.navigator().open_task(id));
  return PuzzleSearch{session, on_ending, looks_past_depth}.prove();
}

}  // namespace

Merging::Merging(std::string_view sim, std::string_view puzzle, Key key) {
  merging_keys()[phrase({sim, " ", puzzle})] = key;
}

Proof search_puzzle(const Sim& sim, std::string_view id, const OnEnding& on_ending) {
  Proof proof = proof_of(sim, id, on_ending, false);
  INFO(sim.id << ", " << id << " has too many positions: see play::Merging");
  if (!MICROSIMS_SANITIZED) CHECK(proof.is_exhaustive);
  return proof;
}

Proof examine_puzzle(const Sim& sim, std::string_view id, const OnEnding& on_ending) {
  return proof_of(sim, id, on_ending, !MICROSIMS_SANITIZED);
}

}  // namespace play
