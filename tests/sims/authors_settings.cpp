// The author's settings survive everything, and spoil no task (stage/session/page_settings.hpp).

#include <catch2/catch_test_macros.hpp>
#include <regex>
#include <set>

#include "random/distributions.hpp"
#include "random_input.hpp"
#include "sanitized.hpp"
#include "stage/link/link_format.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/story/story_json.hpp"
#include "task_walk.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

// An author's valid settings, as a query. It always changes their example.
std::string random_settings(const Sim& sim, distributed::Generator& rng) {
  const play::Draw draw = [&rng](std::uint32_t n) { return distributed::uniform_below(rng, n); };
  const auto model = sim.make_model(1);
  std::string query;
  for (const Control& control : model->controls().all()) {
    const bool is_of_example = is_listed(control.id, sim.tasks().authors_example);
    if (control.kind == ControlKind::button || !control.is_enabled()) continue;
    if (!is_of_example && (!survives_reset(control) || draw(2) == 0)) continue;
    if (control.kind == ControlKind::choice && control.choices().empty()) continue;
    const Value value = play::random_value(control, draw).value_or(control.value());
    if (!model->controls().set(control.id, value)) query += query_parameter(control, value);
  }
  return query;
}

// Every sentence of the task on screen that a reader can get to, and the text of its scene.
std::string words_through_solution(Session& session) {
  std::string words;
  const auto look = [&] {
    Json json;
    write_story(json, session.tasks());
    const std::string story = json.text();
    // What follows is about all tasks.
    append(words, {story.substr(0, story.find("\"steps\":")), " ",
                   session.narrator().status_line(session.model()).text(), "\n"});
  };
  for (int press = 0; session.tasks().screen() != TaskPlayer::Screen::result; ++press) {
    REQUIRE(press < 6);
    look();
    session.navigator().advance_story(0);
    for (int second = 0; session.tasks().is_performing(); ++second) {
      REQUIRE(second < 300);
      REQUIRE_FALSE(session.advance(1));
      look();
    }
  }
  look();
  words += play::scene_text(session);
  return words;
}

std::set<std::string> amounts_in(const std::string& words) {
  static const std::regex amount{R"(\$[1-9]([0-9,]*[0-9])?)"};
  std::set<std::string> amounts;
  for (std::sregex_iterator match{words.begin(), words.end(), amount};
       match != std::sregex_iterator{}; ++match)
    amounts.insert(match->str());
  return amounts;
}

std::unique_ptr<Session> open_page(const Sim& sim, const std::string& query,
                                   std::string book = {}) {
  auto session = new_session(sim, SessionBuilder::seed_of(query));
  const OpenedUrl opened =
      SessionBuilder{*session}.open(query, {.is_page = true, .book = std::move(book)});
  for (const UrlWarning& warning : opened.warnings) FAIL_CHECK(query << ": " << warning.words());
  return session;
}

}  // namespace

TEST_CASE("Under any author's settings, no task starts lost and its solution wins",
          "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const bool has_example = !sim->tasks().authors_example.empty();
    const std::uint32_t authors = MICROSIMS_SANITIZED ? 1 : (has_example ? 12 : 2);
    for (std::uint32_t seed = 1; seed <= authors; ++seed) {
      distributed::Generator rng{seed};
      const std::string settings = random_settings(*sim, rng);
      CHECK(open_page(*sim, settings + "story=1")->tasks().is_in_task());
      for (const std::string_view id : new_session(*sim, 1)->navigator().task_ids()) {
        INFO(sim->id << "#" << settings << "task=" << id);
        const auto session = open_page(*sim, phrase({settings, "task=", id}));
        REQUIRE(session->navigator().current_task() == id);
        CHECK_FALSE(session->tasks().has_moves());
        CHECK(session->tasks().is_own());
        CHECK_FALSE(session->tasks().status().is_final());
        for (const auto& [setting, text] : session->run().initial().values) {
          INFO(setting << " doesn't reach the task");
          const bool is_of_example = is_listed(setting, sim->tasks().authors_example);
          const Controls& controls = session->model().controls();
          if (is_of_example)
            CHECK(controls.find(setting)->value() ==
                  controls.value_of(setting, *session->run().initial().value_of(setting)));
        }
        play::do_it_for_me(*session);
        // That is how a hand-in is checked.
        CHECK(play::open(*sim, play::link_to(*session))->tasks().screen() ==
              TaskPlayer::Screen::result);
      }
    }
  }
}

// An amount that the task doesn't take from the author appears for every author.
TEST_CASE("No sentence of a task has an amount that the author replaced", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const tasks::Story& story = sim->tasks();
    if (story.authors_example.empty()) continue;
    for (std::size_t index = 0; index < story.size(); ++index) {
      const std::string task = phrase({"task=", story[index].texts.id});
      std::set<std::string> constant = amounts_in(words_through_solution(*open_page(*sim, task)));
      for (std::uint32_t seed = 1; seed <= 8 && !constant.empty(); ++seed) {
        distributed::Generator rng{seed};
        const std::set<std::string> amounts =
            amounts_in(words_through_solution(*open_page(*sim, random_settings(*sim, rng) + task)));
        std::erase_if(constant,
                      [&](const std::string& amount) { return !amounts.contains(amount); });
      }
      INFO(sim->id << ", " << task);
      CHECK(constant == std::set<std::string>{});
    }
  }
}

TEST_CASE("Whatever borrows a page gives the author's settings back", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 4); ++seed) {
      distributed::Generator rng{seed};
      const auto draw = [&rng](std::size_t n) {
        return distributed::uniform_below(rng, static_cast<std::uint32_t>(n));
      };
      const std::string settings = random_settings(*sim, rng);
      const std::string authors = play::link_to(*open_page(*sim, settings + "story=0"));
      auto session = open_page(*sim, settings);
      const std::vector<std::string_view> ids = session->navigator().task_ids();
      for (int step = 0; step < 12; ++step) {
        switch (draw(7)) {
          case 0:
            session->goals().start(draw(tasks::Goals::count));
            break;
          case 1:
            session->goals().leave();
            break;
          case 2:
            session->navigator().show_story();
            break;
          case 3:
            REQUIRE_FALSE(session->navigator().go_to_task(ids[draw(ids.size())]));
            break;
          case 4:
            session->navigator().show_recap();
            break;
          case 5: {
            const std::string link =
                play::link_to(*open_page(*sim, random_settings(*sim, rng) + "story=0"));
            session = open_page(*sim, phrase({link, "&defaults=", encoded(settings)}));
            break;
          }
          default:
            if (session->tasks().is_in_task()) play::use_any(*session, rng);
        }
      }
      INFO(sim->id << "#" << settings);
      session->navigator().show_simulation();
      session->reset();
      CHECK(play::link_to(*session) == authors);
    }
  }
}

TEST_CASE("A book's settings lie beneath a frame's own, and change no stored run", "[cross-sim]") {
  const Sim& sim = *find_sim("quorum-calculator");
  const auto quorum = [&](const std::string& query, std::string book) {
    const auto session = open_page(sim, query, std::move(book));
    return phrase({session->find("n")->number(), " ", session->find("w")->number()});
  };
  CHECK(quorum("", "n=7&w=4") == "7 4");
  CHECK(quorum("w=2", "n=7&w=4") == "7 2");
  CHECK(quorum("n=3", "n=7&w=4") == "3 3");
  CHECK(quorum("w=5", "n=3") == "5 5");
  CHECK(quorum("do=simulate-write@0&at=1", "n=7&w=4") == "5 3");
  CHECK(quorum("task=resize", "n=7&w=4") == "5 3");
}

TEST_CASE("After a link, Reset keeps only the settings that it states in plain sight",
          "[cross-sim]") {
  const auto session = open_page(*find_sim("quorum-calculator"),
                                 "w=2&do=simulate-write@0&at=1&defaults=n%3D7%26w%3D4");
  const auto quorum = [&] {
    return phrase({session->find("n")->number(), " ", session->find("w")->number()});
  };
  CHECK(quorum() == "5 2");
  session->clear_run();
  CHECK(quorum() == "7 2");
  session->reset();
  CHECK(quorum() == "7 4");
}
