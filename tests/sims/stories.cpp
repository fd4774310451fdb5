// Every sim tells a story to a person who follows its hints with a wall clock: each sentence can be read,
// no wait is long, nothing in the picture covers a word, and the path has an ending.
//
//   ONLY_SIM=cap-theorem sims-tests '[transcript]'    prints that story, with a link to each sentence

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <functional>
#include <iostream>
#include <set>

#include "play.hpp"
#include "sanitized.hpp"
#include "stage/draw/scene.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

constexpr double story_frame = 0.05;  // wall-clock seconds

struct Shown {
  Hint hint;
  std::string link;
  double seconds = 0;      // of the wall clock, while the run played
  double idle = 0;         // the longest time without a new figure, mark or message
  bool by_itself = false;  // time replaced it, not a command
  bool works = false;      // it stands as long as a computation takes
};

std::string link_to(const Session& session) {
  std::string query;
  (void)session.moment_query(query);
  return "?" + query;
}

/// Follows the hints as a patient person does: a step is taken when the clock waits, or after its sentence
/// has been read. Calls `look` in every frame.
std::vector<Shown> story_of(const Sim& sim, std::uint32_t seed,
                            const std::function<void(const Session&)>& look = {}) {
  constexpr int most_steps = 40, most_frames = 1200;
  Session session{sim, seed};
  std::vector<Shown> story;
  double idle = 0;
  std::size_t marks = 0;
  const auto note = [&](bool by_itself) {
    const Hint hint = session.hint();
    if (story.empty() ||
        without_numbers(story.back().hint.text()) != without_numbers(hint.text())) {
      if (!story.empty()) story.back().by_itself = by_itself;
      story.push_back({.hint = hint, .link = link_to(session), .works = session.working()});
      idle = 0;
    }
    const auto& messages = session.record().messages();
    const bool travels = std::any_of(messages.begin(), messages.end(),
                                     [](const Message& message) { return message.travels(); });
    if (travels || std::exchange(marks, session.record().marks_noted()) != marks) idle = 0;
    story.back().hint = hint;
    if (look) look(session);
    return hint;
  };
  Hint hint = note(false);
  for (int step = 0; step < most_steps; ++step) {
    const auto watches = [&] {
      return hint.control.empty() ? !hint.ending
                                  : story.back().seconds < seconds_to_read(hint.text());
    };
    for (int frame = 0; frame < most_frames && session.running() && watches(); ++frame) {
      session.tick(story_frame);
      story.back().seconds += story_frame;
      story.back().idle = std::max(story.back().idle, idle += story_frame);
      hint = note(true);
    }
    if (session.waits_for_guess()) {
      session.guess(session.asked_bet()->choices.front());
    } else if (session.workshop() && hint.control.empty() && !hint.ending) {
      // No control mends a program: this person takes the solution.
      REQUIRE_FALSE(session.workshop()->set_program(session, "solution", false));
    } else if (const Control* control = session.find(hint.control); !control) {
      break;
    } else if (control->kind == ControlKind::button) {
      play::press(session, hint.control);
      session.let_bets_wait();
    } else {
      INFO(sim.id << ": '" << hint.text() << "' does not say which value to choose");
      REQUIRE(hint.value);
      REQUIRE_FALSE(session.set(hint.control, *hint.value));
      session.let_bets_wait();
    }
    hint = note(false);
  }
  return story;
}

/// Each pair of words or messages that cover each other, once.
class Overlaps {
 public:
  void look(const Session& session) {
    constexpr ImVec2 sizes[] = {{366, 300}, {736, 300}, {976, 320}};
    const ImVec2 size = sizes[frames_++ % std::size(sizes)];
    Scene scene{session};
    ink_.follow(1);
    ink_.begin(size);
    scene.draw(scene_pane, {0, 0, size.x, size.y}, {.size = size}, ink_);
    const auto& taken = scene.taken();
    for (std::size_t later = 0; later < taken.size(); ++later) {
      for (std::size_t earlier = 0; earlier < later; ++earlier) {
        if (!taken[earlier].box.shrunk(0.5f).overlaps(taken[later].box)) continue;
        const std::string pair = name(taken[later]) + " covers " + name(taken[earlier]);
        if (!found_.insert(without_numbers(pair)).second) continue;
        FAIL_CHECK(session.sim().id << ": " << pair << " at '" << link_to(session)
                                    << "' width=" << size.x << " height=" << size.y);
      }
    }
  }

 private:
  static std::string name(const Canvas::Taken& taken) {
    return taken.words.empty() ? "a message" : "'" + taken.words + "'";
  }

  Ink ink_;
  std::size_t frames_ = 0;
  std::set<std::string> found_;
};

constexpr std::uint32_t story_seeds = MICROSIMS_SANITIZED ? 1 : 5;

}  // namespace

TEST_CASE("Each sentence stands long enough to be read, and no wait is longer than 4 s",
          "[all-sims][story]") {
  for (const Sim* sim : tested_sims()) {
    for (std::uint32_t seed = 1; seed <= story_seeds; ++seed) {
      for (const Shown& shown : story_of(*sim, seed)) {
        INFO(sim->id << ": '" << shown.hint.text() << "' at " << shown.link);
        if (shown.works) continue;
        const double needed = seconds_to_read(shown.hint.text());
        // A plural or a longer number may have added a word meanwhile.
        if (shown.by_itself) CHECK(shown.seconds >= needed - 0.2 - 2 * story_frame);
        if (shown.hint.control.empty()) CHECK(shown.idle <= 4 + 2 * story_frame);
      }
    }
  }
}

TEST_CASE("The hints lead to what was found out, and the last sentence is an ending",
          "[all-sims][story]") {
  for (const Sim* sim : tested_sims()) {
    for (std::uint32_t seed = 1; seed <= story_seeds; ++seed) {
      const std::vector<Shown> story = story_of(*sim, seed);
      INFO(sim->id << ": '" << story.back().hint.text() << "' at " << story.back().link);
      CHECK(story.back().hint.ending);
      CHECK_FALSE(story.front().hint.ending);
      for (const Shown& shown : story) {
        // An ending states something.
        if (shown.hint.ending) CHECK((!shown.hint.news.empty() && shown.hint.news.back() != '?'));
      }
    }
  }
}

TEST_CASE("A bet is open before its answer is seen, and the answer comes", "[all-sims][story]") {
  for (const Sim* sim : tested_sims()) {
    std::set<std::string_view> asked, answered;
    story_of(*sim, 1, [&](const Session& session) {
      const auto bet = session.model().bet();
      if (!bet) return;
      INFO(sim->id << ": " << bet->question << " at " << link_to(session));
      REQUIRE(bet->question.size() <= 60);
      REQUIRE(bet->choices.size() >= 2);
      REQUIRE(bet->choices.size() <= 6);
      REQUIRE(std::is_sorted(bet->choices.begin(), bet->choices.end()));
      REQUIRE_FALSE((bet->open && bet->answer));
      if (bet->open) asked.insert(bet->id);
      if (bet->answer) answered.insert(bet->id);
    });
    INFO(sim->id);
    CHECK(asked == answered);
  }
}

TEST_CASE("No message covers another or a word, and no word covers another", "[all-sims][story]") {
  for (const Sim* sim : tested_sims()) {
    Overlaps overlaps;
    int frame = 0;
    story_of(*sim, 1, [&](const Session& session) {
      if (!session.running() || ++frame % (MICROSIMS_SANITIZED ? 40 : 4) == 0)
        overlaps.look(session);
    });
  }
}

TEST_CASE("The story as a person meets it", "[.transcript]") {
  for (const Sim* sim : tested_sims()) {
    for (const Shown& shown : story_of(*sim, 1)) {
      std::cout << number_text(shown.seconds, 1) << " s  " << shown.hint.text()
                << (shown.hint.ending ? "  (ending)" : "") << "\n       " << shown.link << '\n';
    }
  }
}
