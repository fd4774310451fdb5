// What holds for every sim, also for one that is yet to come: a person who does not see the picture
// hears its story, and can do all that a mouse can.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <set>

#include "grammar.hpp"
#include "listener.hpp"
#include "play.hpp"
#include "stage/draw/view.hpp"
#include "stage/draw/watched.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/text.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

// A value other than the present one, at the far end if there is one.
Value other_value(const Control& control) {
  Value now = control.value();
  if (const bool* flag = std::get_if<bool>(&now)) return !*flag;
  if (const double* number = std::get_if<double>(&now)) {
    const Range range = control.range();
    return *number == range.min ? range.max : range.min;
  }
  for (const Option& option : control.choices()) {
    if (option.id != *std::get_if<std::string>(&now)) return option.id;
  }
  return now;
}

void use(Session& session, const Control& control) {
  control.kind == ControlKind::button ? play::press(session, control.id)
                                      : (void)session.set(control.id, other_value(control));
}

// With Experiments open; `later`: after the first thing that it asks for.
std::unique_ptr<Session> opened(const Sim& sim, bool later) {
  auto session = new_session(sim, 1);
  if (!sim.questions.empty()) play::set(*session, "explore", "true");
  const StatusLine status = Presenter{*session}.status_line();
  if (later && !status.value) {
    play::press(*session, status.control);
    REQUIRE_FALSE(session->advance(20));
  }
  return session;
}

// What must not change in silence: all that is told, and what a button does. A slider says its own
// value.
std::string spoken_text(const Session& session, const Control& control) {
  return play::narrated(session).describe() + Presenter{session}.experiment_results() +
         (control.kind == ControlKind::button ? play::state(session.model()) : "");
}

std::string story_reply(const Session& session) {
  const TaskPlayer& player = session.tasks();
  if (!player.is_in_task()) return {};
  const TaskWords words = task_words(player);
  return player.screen() == TaskPlayer::Screen::result ? words.sentence : words.note;
}

// Up to a full stop.
std::size_t longest_sentence(std::string_view text) {
  std::size_t longest = 0;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(". "), text.size() - 1) + 1;
    longest = std::max(longest, end);
    text.remove_prefix(end);
  }
  return longest;
}

}  // namespace

TEST_CASE("Each sim is found by its id, which is that of its folder", "[all-sims]") {
  for (const Sim* sim : all_sims()) CHECK(find_sim(sim->id) == sim);
  CHECK(find_sim("") == nullptr);
  CHECK(find_sim("no-sim") == nullptr);
}

TEST_CASE("Each control of Experiments is in one question, and lists name what there is",
          "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    const auto session = opened(*sim, false);
    const auto check_names = [&](std::string_view list) {
      while (!list.empty()) {
        const std::string_view name = take_until(list, ',');
        if (!session->find(name)) FAIL_CHECK(sim->id << " has no control " << name);
      }
    };
    check_names(sim->only_first);
    check_names(sim->only_first_in_scene);
    for (std::string_view rest = sim->things_to_try_need; !rest.empty();) {
      std::string_view values = take_until(rest, '&');
      const std::string_view mode = take_until(values, '=');
      while (!values.empty())
        CHECK_FALSE(session->model().controls().validate_text(mode, take_until(values, ',')));
    }
    std::set<std::string_view> ids{"all", "none"};
    for (const Question& question : session->page().questions()) {
      INFO(sim->id << ", " << question.id);
      CHECK(ids.insert(question.id).second);
      CHECK((question.answer || question.chart_height == 0));
    }
    for (const Control* control : session->controls()) {
      if (control->place != ControlPlace::explore || session->run().is_builtin(control->id))
        continue;
      INFO(sim->id << ", " << control->id);
      const auto has_it = [&](const Question& each) { return each.has(*control); };
      CHECK(std::count_if(session->page().questions().begin(), session->page().questions().end(),
                          has_it) == 1);
    }
  }
}

TEST_CASE("Whatever is done is announced, briefly, and so is what follows", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    const auto count = opened(*sim, false)->controls().size();
    for (std::size_t i = 0; i < count; ++i) {
      auto session = opened(*sim, false);
      // Some things can only be done after others.
      if (!session->controls()[i]->is_enabled()) session = opened(*sim, true);
      const Control& control = *session->controls()[i];
      if (!control.is_enabled()) continue;
      INFO(sim->id << ", " << control.id);
      const std::string before = spoken_text(*session, control);
      // Of a model; the timeline's controls speak for themselves.
      const bool own = session->model().controls().find(control.id) == nullptr;
      play::Listener listener{*session};
      const std::string old_reply = story_reply(*session);
      use(*session, control);
      // A run that starts over has a new model, with new controls.
      const std::string after = spoken_text(*session, *session->controls()[i]);
      listener.wait(15);
      // The story speaks its own reply to a move, so the announcer doesn't repeat it.
      const std::string reply = story_reply(*session);
      const bool story_replied = !reply.empty() && reply != old_reply;
      if (!own && before != after) CHECK((story_replied || !listener.heard.empty()));
      CHECK(listener.heard.size() <= 5);
      for (const std::string& words : listener.heard) CHECK(words.size() <= Announcer::longest);
    }
  }
}

TEST_CASE("Nouns and verbs go with their numbers, and no sentence is too long to be said",
          "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    for (std::uint32_t seed = 0; seed < 3; ++seed) {
      distributed::Generator rng{seed};
      const auto session_owner = new_session(*sim, seed);
      Session& session = *session_owner;
      for (int i = 0; i < 12; ++i) {
        play::use_any(session, rng);
        REQUIRE_FALSE(session.advance(0.7 * (i % 3)));
        const play::Narrated run = play::narrated(session);
        for (const std::string& words :
             {run.describe(), run.describe_experiments(), run.prompt()}) {
          INFO(sim->id << ": " << words);
          CHECK(play::misnumbered(words) == "");
          CHECK(play::badly_begun(words) == "");
          CHECK(longest_sentence(words) <= Announcer::longest);
        }
      }
      for (const Mark& mark : session.timeline().record().marks()) {
        INFO(sim->id << ": " << mark.words);
        CHECK(play::misnumbered(mark.words) == "");
        CHECK((mark.command || play::badly_begun(mark.words) == ""));
        CHECK(mark.words.size() < Announcer::longest);
        CHECK_FALSE(mark.words.ends_with('.'));  // the announcer ends the sentence
      }
    }
  }
}

TEST_CASE("What a click in a picture does, the keyboard can do there too", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    for (const bool later : {false, true}) {
      const auto session = opened(*sim, later);
      session->navigator().play_freely();
      Watched watched{*session};
      std::set<std::string> placed, used;
      for (float y = 4; y < watched.options.size.y; y += 20) {
        for (float x = 4; x < watched.options.size.x; x += 20) {
          if (!watched.point({x, y}).hand) continue;
          for (const Command& command : watched.click({x, y})) {
            used.insert(command.id);
            if (watched.scene.place_of(command.id)) placed.insert(command.id);
          }
        }
      }
      for (const std::string& id : used) {
        INFO(sim->id << ", " << id);
        const Control* control = session->find(id);
        REQUIRE(control);
        CHECK((control->place == ControlPlace::panel || fault_of(id) || placed.contains(id)));
      }
    }
  }
}

TEST_CASE("Every sim tells its state as figures too", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    const std::vector<Metric> metrics = new_session(*sim, 1)->model().metrics();
    CHECK(metrics.size() >= 2);
    for (const Metric& metric : metrics) {
      INFO(sim->id << ": " << metric.label << " " << value_text(metric));
      CHECK((!metric.value || std::isfinite(*metric.value)));
    }
  }
}

TEST_CASE("A slider's steps lead from end to end, and it begins on one of them", "[all-sims]") {
  const auto is_whole = [](double steps) { return std::fabs(steps - std::round(steps)) < 1e-9; };
  for (const Sim* sim : tested_sims()) {
    const auto model = sim->make_model(1);
    for (const Control& control : model->controls().all()) {
      if (control.kind != ControlKind::slider) continue;
      const Range range = control.range();
      INFO(sim->id << ": " << control.id);
      CHECK(is_whole((range.max - range.min) / range.step));
      CHECK(is_whole((std::get<double>(control.value()) - range.min) / range.step));
      if (control.label.find('%') != control.label.npos) {
        CHECK(range.min >= 0);
        CHECK(range.max <= 100);
      }
    }
  }
}

TEST_CASE("Every message has two lanes, and everything that happens one at most", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    distributed::Generator rng{3};
    const auto session_owner = new_session(*sim, 3);
    Session& session = *session_owner;
    int lanes = 0;  // at most, so far: nodes may have been taken away
    for (int i = 0; i < 30; ++i) {
      lanes = std::max(lanes, static_cast<int>(session.model().lanes().size()));
      play::use_any(session, rng);
      REQUIRE_FALSE(session.advance(0.7 * (i % 3)));
      lanes = std::max(lanes, static_cast<int>(session.model().lanes().size()));
      const auto is_lane = [lanes](int lane) { return lane >= 0 && lane < lanes; };
      INFO(sim->id);
      for (const Message& message : session.timeline().record().messages()) {
        if (!is_lane(message.from) || !is_lane(message.to)) FAIL("message " << message.number);
      }
      for (const Mark& mark : session.timeline().record().marks()) {
        if (mark.lane != nobody && !is_lane(mark.lane)) FAIL(mark.words);
      }
    }
  }
}

TEST_CASE("A fault is enabled exactly when some message accepts it", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    distributed::Generator rng{1};
    for (int i = 0; i < 12; ++i) {
      play::use_any(session, rng);
      REQUIRE_FALSE(session.advance(0.1));
      for (const char* id : {"drop", "delay", "duplicate"}) {
        const Control* control = session.find(id);
        if (!control || session.model().lanes().empty()) continue;
        INFO(sim->id << ", " << id << " at " << play::link_to(session));
        bool is_accepted = false;
        for (const Option& message : control->choices())
          is_accepted = is_accepted || !validate_command(session.model(), {id, message.id});
        CHECK(control->is_enabled() == is_accepted);
      }
    }
  }
}
