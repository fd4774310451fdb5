// Plays the story's tasks and a figure's goals. tasks.ts describes each call.

#include "../running_sim.hpp"
#include "stage/story/story_json.hpp"

namespace microsims::bindings {
namespace {

Json story() {
  Json json;
  write_story(json, session().tasks());
  return json;
}

void set_view(const std::string& view) {
  if (view == "story") {
    session().navigator().show_story();
  } else {
    session().navigator().show_simulation();
  }
  redraw();
}

void advance_story(int answer) {
  session().navigator().advance_story(answer < 0 ? std::nullopt
                                                 : std::optional{static_cast<std::size_t>(answer)});
  redraw();
}

Outcome go_to_task(const std::string& id) {
  return redraw_unless(session().navigator().go_to_task(id));
}

Outcome load_task(const std::string& id) {
  return redraw_unless(session().navigator().load_task(id));
}

void act_in_task(const std::string& action) {
  using Action = std::pair<std::string_view, void (TaskPlayer::*)()>;
  constexpr Action actions[] = {{"attack", &TaskPlayer::attack},
                                {"undo", &TaskPlayer::undo},
                                {"hint", &TaskPlayer::open_hint},
                                {"solution", &TaskPlayer::show_solution},
                                {"restart", &TaskPlayer::restart}};
  for (const auto& [name, method] : actions) {
    if (name == action) session().navigator().act_in_task(method);
  }
  redraw();
}

void show_recap() {
  session().navigator().show_recap();
  redraw();
}

void pin_story(bool is_shown) {
  session().navigator().pin_story(is_shown);
  redraw();
}

void start_goal(unsigned index) {
  session().goals().start(index);
  redraw();
}

void leave_goal() {
  session().goals().leave();
  redraw();
}

std::string progress() {
  return session().navigator().progress();
}

bool restore_progress(const std::string& text, bool moves) {
  const bool is_valid = session().navigator().restore_progress(text, moves);
  redraw();
  return is_valid;
}

}  // namespace

EMSCRIPTEN_BINDINGS(tasks) {
  BIND(story);
  BIND(set_view);
  BIND(advance_story);
  BIND(go_to_task);
  BIND(load_task);
  BIND(act_in_task);
  BIND(show_recap);
  BIND(pin_story);
  BIND(start_goal);
  BIND(leave_goal);
  BIND(progress);
  BIND(restore_progress);
}

}  // namespace microsims::bindings
