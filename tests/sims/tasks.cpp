// What must hold for every story. Each sim's own tests check what its tasks claim.
//
//   ONLY_SIM=quorum-calculator sims-tests '[puzzles]' --success | grep solutions    prints each puzzle's proof

#include <algorithm>
#include <array>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "puzzle_search.hpp"
#include "random/distributions.hpp"
#include "stage/narration/announcer.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/raster/task_still.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/glossary.hpp"
#include "stage/text/script.hpp"
#include "task_walk.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

using TaskScreen = TaskPlayer::Screen;

// Write a Node is played in its editor, and tests/sims/write_a_node/story.cpp has its own rules.
std::vector<const Sim*> sims_played_in_scene() {
  std::vector<const Sim*> sims = tested_sims();
  std::erase_if(sims, [](const Sim* sim) { return sim->starts_runs_afresh; });
  return sims;
}

struct SampledPuzzle {
  std::string_view sim, puzzle, reason;
};
/// The puzzles that have too many positions even with play::Merging. They can't claim a best score.
constexpr std::array<SampledPuzzle, 0> sampled_puzzles{};

bool is_listed_as_sampled(const Sim& sim, const tasks::Task& puzzle) {
  return std::any_of(sampled_puzzles.begin(), sampled_puzzles.end(), [&](const auto& listed) {
    return listed.sim == sim.id && listed.puzzle == puzzle.texts.id && !listed.reason.empty();
  });
}

std::size_t characters_in(std::string_view sentence) {
  const std::string plain = without_markup(sentence);
  std::size_t length = 0;
  for (std::string_view rest = plain; !rest.empty(); take_character(rest)) ++length;
  return length;
}

void check_words_on_screen(const Session& session) {
  const TaskWords words = task_words(session.tasks());
  // In a small layout, a note or a hint takes the place of the setup.
  const std::string_view remark = words.note.empty() ? words.hint : words.note;
  const std::string all =
      phrase({words.explanation, remark.empty() ? words.sentence : remark, " ", words.task});
  INFO(all);
  CHECK(characters_in(all) <= tasks::max_screen_characters);
  CHECK(all.find('{') == std::string::npos);
  // The page splits a sentence at bold text first, so a colored noun can't contain any.
  for (std::size_t at = all.find("<<"); at != std::string::npos; at = all.find("<<", at + 2))
    CHECK(all.find(">>", at) < all.find("**", at));
  for (const std::string_view term : terms_in(all)) CHECK(find_term(term).length > 0);
}

}  // namespace

TEST_CASE("A story has steps, predictions and puzzles", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const tasks::Story& story = sim->tasks();
    INFO(sim->id);
    CHECK((story.steps.size() <= 6 &&
           std::count_if(story.puzzles.begin(), story.puzzles.end(),
                         [](const auto& puzzle) { return !puzzle.is_bonus; }) <= 3));
    // A sim with an editor opens with a question about a program, and its last step is its puzzle.
    const bool has_editor = sim->starts_runs_afresh;
    CHECK(story.puzzles.empty() == has_editor);
    const tasks::Task& first = story.steps.front();
    CHECK((first.start.empty() && first.seed == 0 && first.asks() == has_editor));
    std::set<std::string_view> ids{"end"};
    int predictions = 0;
    for (std::size_t i = 0; i < story.size(); ++i) {
      const tasks::Task& task = story[i];
      const tasks::Sentences texts = task.sentences();
      INFO(task.texts.id);
      CHECK(ids.insert(task.texts.id).second);
      CHECK((!texts.title.empty() && characters_in(texts.title) <= 26));
      CHECK_FALSE(texts.result.empty());
      CHECK(texts.why.empty() == texts.why_question.empty());
      CHECK(characters_in(texts.why_question) <= 34);
      CHECK(texts.task.empty() == task.controls.empty());
      CHECK(texts.question.empty() != task.asks());
      CHECK(texts.budget.empty() == (task.budget.most == 0));
      // A step that is a figure's goal has to be won by thinking too.
      const bool is_goal = sim->goals && std::count(sim->goals().tasks.begin(),
                                                    sim->goals().tasks.end(), task.texts.id) > 0;
      const bool is_challenge = story.is_puzzle(i) || is_goal;
      CHECK((task.depth > 0) == is_challenge);
      for (const Text hint : texts.hints) CHECK(hint.empty() != is_challenge);
      predictions += task.asks();
      for (std::size_t answer = 0; answer < texts.answers.size(); ++answer) {
        const bool is_wrong = !texts.answers[answer].empty() && answer + 1 != task.correct;
        CHECK(texts.explanations[answer].empty() != is_wrong);
      }
    }
    CHECK(predictions >= (story.steps.size() >= 4 ? 2 : 1));
  }
}

TEST_CASE("No task is done at its start, and its solution does it with any seed",
          "[all-sims][tasks][random-runs]") {
  for (const Sim* sim : tested_sims()) {
    for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
      const auto in_order_owner = new_session(*sim, seed);
      Session& in_order = *in_order_owner;
      for (const std::string_view id : in_order.navigator().task_ids()) {
        INFO(sim->id << ", " << id << ", seed " << seed);
        REQUIRE(in_order.navigator().current_task() == id);
        play::do_it_for_me(in_order);
        in_order.navigator().advance_story();

        const auto alone_owner = new_session(*sim, seed);
        Session& alone = *alone_owner;
        REQUIRE_FALSE(alone.navigator().open_task(id));
        const tasks::Task& task = alone.tasks().task();
        if (task.asks() && !task.controls.empty()) alone.navigator().advance_story(0);
        REQUIRE_FALSE(alone.advance(play::long_enough));
        CHECK_FALSE(alone.tasks().status().is_final());
        if (task.attack) {
          play::attack(alone);
          CHECK(alone.tasks().status().kind == tasks::Status::Kind::lost);
        }
        play::do_it_for_me(alone);
        CHECK(task_goal(alone.tasks()).find_first_of("{}") == std::string::npos);
        CHECK_FALSE(task_goal(alone.tasks()).empty());
        CHECK(alone.tasks().record().has(id, StoryRecord::Flag::done));
        CHECK_FALSE(alone.tasks().record().has(id, StoryRecord::Flag::solved));
      }
      CHECK(in_order.tasks().screen() == TaskScreen::finished);
    }
  }
}

TEST_CASE("Every puzzle is proved by search", "[all-sims][puzzles]") {
  for (const Sim* sim : tested_sims()) {
    for (const tasks::Task& puzzle : sim->tasks().puzzles) {
      INFO(sim->id << ", " << puzzle.texts.id);
      const play::Proof proof = play::examine_puzzle(*sim, puzzle.texts.id, [](const auto& ending) {
        // Each ending is explained, in a sentence that fits.
        const std::size_t length = characters_in(ending.status.sentence);
        if (length == 0 || length > tasks::max_screen_characters) FAIL("it has " << length);
      });
      if (MICROSIMS_SANITIZED) continue;  // the search is too short there to prove anything
      INFO(proof.solutions << " solutions and " << proof.failures << " failures"
                           << (proof.is_exhaustive ? "" : " in a sample") << ", random play wins "
                           << proof.random_wins);
      CHECK(proof.is_exhaustive != is_listed_as_sampled(*sim, puzzle));
      if (proof.dead_end) FAIL_CHECK("The goal must report a loss after: " << *proof.dead_end);
      if (proof.spent_in_silence) {
        FAIL_CHECK("The budget is spent and nothing wins, so the goal must say so after: "
                   << *proof.spent_in_silence);
      }
      CHECK(proof.failures > 0);
      CHECK(proof.random_wins < 0.1);
      if (!proof.is_exhaustive) continue;
      CHECK(proof.solutions > 0);
      CHECK(proof.best == puzzle.budget.most);
    }
  }
}

TEST_CASE("The move that spends a budget is announced", "[all-sims][puzzles]") {
  for (const Sim* sim : tested_sims()) {
    for (const tasks::Task& puzzle : sim->tasks().puzzles) {
      const int most = puzzle.budget.most;
      if (most == 0) continue;
      INFO(sim->id << ", " << puzzle.texts.id);
      const std::string spent = fill(puzzle.sentences().budget, {{"used", most}, {"most", most}});
      const auto session_owner = new_session(*sim, 1);
      Session& session = *session_owner;
      play::open_task(session, puzzle.texts.id);
      Announcer announcer{session};
      const auto is_spent = [&] {
        return tasks::Attempt{session.tasks().attempt().moves}.count(puzzle.budget.counts) == most;
      };
      session.navigator().act_in_task(&TaskPlayer::show_solution);
      while (!is_spent() && session.tasks().is_performing()) session.tick(0.25);
      REQUIRE(is_spent());
      CHECK(announcer.speak().find(spent) != std::string::npos);
      play::watch(session);
      CHECK(announcer.speak().find(spent) == std::string::npos);
    }
  }
}

TEST_CASE("Nothing is announced on top of a new step, its result or the recap",
          "[all-sims][tasks][announcer]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    Announcer announcer{session};
    const tasks::Task& step = sim->tasks().steps[1];
    INFO(sim->id << ", " << step.texts.id);
    play::open_task(session, step.texts.id);
    CHECK(announcer.speak() == "");
    for (int press = 0; session.tasks().screen() != TaskPlayer::Screen::result; ++press) {
      REQUIRE(press < 3);
      session.navigator().advance_story(0);
      play::watch(session);
    }
    if (step.budget.most == 0) CHECK(announcer.speak() == "");
    session.navigator().show_recap();
    CHECK(announcer.speak() == "");
  }
}

TEST_CASE("A task's sentences fit, and no solution drags on", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    for (const std::string_view id : session.navigator().task_ids()) {
      const std::size_t answers = 3;
      for (std::size_t answer = 0; answer < answers; ++answer) {
        INFO(sim->id << ", " << id << ", answer " << answer + 1);
        REQUIRE_FALSE(session.navigator().open_task(id));
        if (answer > 0 && session.tasks().task().sentences().answers[answer].empty()) break;
        for (int press = 0; press < 5; ++press) {
          check_words_on_screen(session);
          if (session.tasks().screen() == TaskScreen::result) break;
          session.navigator().advance_story(answer);
          constexpr double frame = MICROSIMS_SANITIZED ? 3 : 0.3;
          for (int frames = 0; session.tasks().is_performing(); ++frames) {
            REQUIRE(frames * frame < 30);
            session.tick(frame);
            check_words_on_screen(session);
          }
        }
      }
    }
  }
}

TEST_CASE("A link opens its task at the same result, and earns nothing", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 3);
    Session& session = *session_owner;
    for (const std::string_view id : session.navigator().task_ids()) {
      INFO(sim->id << ", " << id);
      CHECK(play::open(*sim, play::link_to(session))->navigator().current_task() == id);
      const std::string result = play::do_it_for_me(session);
      INFO(play::link_to(session));
      const auto opened = play::open(*sim, play::link_to(session));
      CHECK(play::state(opened->model()) == play::state(session.model()));
      REQUIRE(opened->navigator().current_task() == id);
      CHECK(task_words(opened->tasks()).sentence == result);
      CHECK_FALSE(opened->tasks().record().has(id, StoryRecord::Flag::done));
      session.navigator().advance_story();
    }
  }
}

TEST_CASE("No control throws the learner out of a task, and Undo leads back to its start",
          "[all-sims][tasks]") {
  for (const Sim* sim : sims_played_in_scene()) {
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 8); ++seed) {
      Session session{*sim, seed};
      distributed::Generator rng{seed};
      for (const std::string_view id : session.navigator().task_ids()) {
        INFO(sim->id << ", " << id << ", seed " << seed);
        play::open_task(session, id);
        session.navigator().act_in_task(&TaskPlayer::restart);
        const std::string start = play::state(session.model());
        if (session.tasks().task().asks()) session.navigator().advance_story(0);
        for (int i = 0; i < 8; ++i) {
          play::use_any(session, rng);
          REQUIRE_FALSE(session.advance(distributed::uniform_below(rng, 2500) / 1000.0));
          REQUIRE(session.navigator().current_task() == id);
          check_words_on_screen(session);
          const StatusLine status = Presenter{session}.status_line();
          if (!status.control.empty()) CHECK(session.find(status.control)->is_enabled());
        }
        for (int i = 0; i < 100 && session.tasks().has_moves(); ++i)
          session.navigator().act_in_task(&TaskPlayer::undo);
        CHECK_FALSE(session.tasks().has_moves());
        session.navigator().act_in_task(&TaskPlayer::restart);
        CHECK(play::state(session.model()) == start);
      }
    }
  }
}

TEST_CASE("The learner can play on from a win or a loss, and the verdict stands",
          "[all-sims][tasks][random-runs]") {
  for (const Sim* sim : sims_played_in_scene()) {
    int free_moves = 0;
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 2 : 8); ++seed) {
      Session session{*sim, 1};
      const TaskPlayer& player = session.tasks();
      distributed::Generator rng{seed};
      const auto move_at_random = [&] {
        std::vector<Command> moves = moves_in(player.task(), session.model());
        std::erase_if(moves, [&](const Command& move) {
          return is_listed(move.id, sim->tasks().unrelated_controls);
        });
        if (moves.empty()) return false;
        const Command& move =
            moves[distributed::uniform_below(rng, static_cast<unsigned>(moves.size()))];
        CHECK(player.offers_in_scene(move.id));
        const bool is_made = !session.perform_gesture({&move, 1});
        REQUIRE_FALSE(session.advance(8));
        return is_made;
      };
      const auto is_told = [&] { return player.status().is_final() && !player.hides_loss(); };
      for (const std::string_view id : session.navigator().task_ids()) {
        play::open_task(session, id);
        if (player.task().attack) continue;  // a move there starts a new design
        if (seed == 1) play::do_it_for_me(session);
        for (int move = 0; move < 20 && !is_told(); ++move) move_at_random();
        if (!is_told()) continue;
        const auto verdict = player.status().kind;
        const std::string progress = session.navigator().progress();
        int moves = 0;
        for (; moves < 3 && !moves_in(player.task(), session.model()).empty(); ++moves) {
          INFO(sim->id << ", after " << play::link_to(session));
          REQUIRE(move_at_random());
          const TaskWords words = task_words(player);
          const std::string& shown = words.note.empty() ? words.sentence : words.note;
          CHECK((!shown.empty() && play::narrated(session).prompt().starts_with(shown)));
          CHECK(player.status().kind == verdict);
        }
        INFO(sim->id << ", " << play::link_to(session));
        CHECK(session.navigator().progress() == progress);
        CHECK(play::open(*sim, play::link_to(session))->tasks().status().kind == verdict);
        for (free_moves += moves; moves > 0; --moves)
          session.navigator().act_in_task(&TaskPlayer::undo);
        CHECK_FALSE(player.has_played_on());
        CHECK(player.status().kind == verdict);
      }
    }
    CHECK(free_moves > 0);
  }
}

TEST_CASE("The first step and two more are done in the picture", "[all-sims][tasks]") {
  for (const Sim* sim : sims_played_in_scene()) {
    Session session{*sim, 1};
    std::size_t touchable = 0;
    for (const tasks::Task& step : sim->tasks().steps) {
      INFO(sim->id << ", " << step.texts.id);
      play::open_task(session, step.texts.id);
      const Watched watched{session};
      std::set<std::string> ids;
      for (const Canvas::Target& target : watched.scene.targets()) {
        CHECK(ids.insert(target.id).second);
        CHECK_FALSE(target.label.empty());
      }
      touchable += !ids.empty();
      CHECK(touchable > 0);
    }
    CHECK(touchable >= std::min<std::size_t>(3, sim->tasks().steps.size()));
  }
}

TEST_CASE("A visit to the Simulation view changes nothing in a task", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    const auto plain = play::open(*sim, "?story=0&seed=1");
    distributed::Generator rng{1};
    for (const std::string_view id : session.navigator().task_ids()) {
      INFO(sim->id << ", " << id);
      play::open_task(session, id);
      play::use_any(session, rng);
      const std::string link = play::link_to(session), progress = session.navigator().progress();
      const TaskScreen screen = session.tasks().screen();
      session.navigator().show_simulation();
      CHECK(play::state(session.model()) == play::state(plain->model()));
      play::use_any(session, rng);
      session.reset();
      session.navigator().show_story();
      CHECK(play::link_to(session) == link);
      CHECK(session.navigator().progress() == progress);
      CHECK(session.tasks().screen() == screen);
    }
  }
}

TEST_CASE("The hand points only at a move that a step offers", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    for (const std::string_view id : session.navigator().task_ids()) {
      INFO(sim->id << ", " << id);
      play::open_task(session, id);
      const TaskPlayer& player = session.tasks();
      const auto hand = player.hand();
      if (!hand) continue;
      CHECK_FALSE((player.is_puzzle() || player.task().asks()));
      CHECK(player.offers_in_scene(hand->id));
    }
  }
}

TEST_CASE("The recap can picture each task, and only a task", "[all-sims][tasks]") {
  const Still still{.width = 640, .pixel_ratio = 0.5f, .scene_height = 360};
  for (const Sim* sim : tested_sims()) {
    CHECK_FALSE(render_solved_task(*sim, PageSettings{*sim, {1}, 1}, "end", still));
    for (const std::string_view id : new_session(*sim, 1)->navigator().task_ids()) {
      INFO(sim->id << ", " << id);
      const auto picture = render_solved_task(*sim, PageSettings{*sim, {1}, 1}, id, still);
      REQUIRE(picture);
      CHECK((picture->width == 320 && picture->height == 180));
      CHECK(std::set(picture->pixels.begin(), picture->pixels.end()).size() > 20);
    }
  }
}
