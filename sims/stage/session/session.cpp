#include "stage/session/session.hpp"

#include <cmath>
#include <utility>

#include "stage/session/builtin_controls.hpp"
#include "stage/session/link_format.hpp"
#include "stage/texts.hpp"

namespace microsims {

Session::Session(const Sim& sim, std::uint32_t seed)
    : run_(sim, seed),
      tasks_(sim.tasks ? &sim.tasks() : nullptr, sim.narrator(), run_.timeline(), run_.playback(),
             record_),
      page_(sim) {
  timeline().on_jump = [this] {
    playback().after_jump();
    tasks_.check();
    run_.interrupt_gesture();
    run_.after_jump();
  };
  declare_builtin_controls(*this);
}

std::optional<Error> Session::press(std::string_view id) {
  return execute({std::string{id}, std::nullopt});
}

std::optional<Error> Session::set(std::string_view id, const Value& value) {
  // Some sliders also accept a name in place of a number.
  const Control* control = find(id);
  const std::string* text = std::get_if<std::string>(&value);
  const auto number = text && control && control->range && control->value_for_id
                          ? control->value_for_id(*text)
                          : std::nullopt;
  return execute({std::string{id}, number ? *number : value});
}

std::optional<Error> Session::set_text(std::string_view id, std::string_view text) {
  const auto value = run_.control_set_for(id).value_of(id, text);
  return value ? set(id, *value) : run_.control_set_for(id).validate_text(id, text);
}

std::optional<Error> Session::execute(Command command) {
  const bool builtin = run_.is_builtin(command.id);
  const auto fault = builtin ? fault_of(command.id) : std::nullopt;
  if (auto error = fault ? validate_fault(model(), *fault, command.value)
                         : run_.control_set_for(command.id).validate(command.id, command.value)) {
    return error;
  }
  run_.count_change();
  // Faults are the only built-in controls that change the model, and so the only ones that are logged.
  if (builtin && !fault) {
    auto error = command.value ? run_.builtin_controls().set(command.id, *command.value)
                               : run_.builtin_controls().press(command.id);
    // Messages and Experiments belong to the Simulation view. A script that opens them means this run.
    if (page_.panel() != Panel::none) navigator_.leave_story(true);
    return error;
  }
  if (editor() && editor()->intercept(*this, command)) return std::nullopt;
  tasks_.before_command(command);
  // The player may have taken back an attack, and with it the state in which the command was valid.
  if (auto error = tasks_.is_in_task() ? validate_command(model(), command) : std::nullopt)
    return error;
  const ControlKind kind = find(command.id)->kind;
  bool continues_gesture = simulation_.prepare_for_move();
  Milliseconds dragged_for = 0ms;
  if (continues_gesture && replaces_passing_value(command)) {
    const TimedCommand& passing = timeline().commands().back();
    continues_gesture = passing.continues_gesture;
    dragged_for = passing.dragged_for + timeline().now() - passing.at;
    timeline().take_back_last_command();
    (void)run_.add_to_gesture();  // the jump has interrupted it
    if (auto error = validate_command(model(), command)) return error;
  }
  navigator_.announce_move(command);
  playback().execute(std::move(command), kind, continues_gesture);
  timeline().set_dragged_for(dragged_for);
  goals_.note_move(!navigator_.is_playing_link());
  check_goals();
  return std::nullopt;
}

void Session::check_goals() {
  if (navigator_.is_playing_link()) return;
  tasks_.check();
  goals_.check();
}

// A drag gives a command for every notch of a slider. Each takes the place of the one before, so
// the drag has the same result as a click on its last value, and its run fits in a link.
bool Session::replaces_passing_value(const Command& command) const {
  const auto log = timeline().commands();
  if (!timeline().at_end() || log.empty() || log.back().command.id != command.id) return false;
  if (find(command.id)->kind != ControlKind::slider) return false;
  // A task's verdict stands, so the value that earned it has to stay in the run.
  if (tasks_.is_in_task() && tasks_.has_played_on()) return false;
  // Outside the figures, people hold a slider at a value to watch what it does to a running system.
  constexpr double longest_passing_seconds = 0.3;
  const double held_seconds = seconds_of(timeline().now() - log.back().at);
  return sim().is_specified || held_seconds < longest_passing_seconds * model().time_scale();
}

std::optional<Error> Session::change_setting(std::string_view id, const Value& value) {
  const Control* control = find(id);
  const auto effect = control ? control->declared_effect : std::nullopt;
  if (!effect || !simulation_.keeps_settings_on_reset()) return set(id, value);
  if (effect == Effect::replays_moves || effect == Effect::starts_over)
    return simulation_.replace_run(id, value, *effect);

  // A stepper in the scene shows its effect by itself, and a figure's narrator words it.
  const bool needs_notice = effect == Effect::applies_from_now_on && simulation_.has_played() &&
                            page_.lists(*control) && !sim().is_specified;
  auto error = set(id, value);
  if (!error && needs_notice) simulation_.show_notice(stage_texts::setting_applies.view());
  return error;
}

std::optional<Error> Session::perform_gesture(std::span<const Command> commands) {
  if (!commands.empty()) skip_until_enabled(commands.front().id);
  const auto perform = [this](const Command& command) -> std::optional<Error> {
    if (tasks_.is_unaffordable(command.id))
      return Error{Error::Kind::range, stage_texts::task_budget_spent};
    return command.value ? change_setting(command.id, *command.value) : press(command.id);
  };
  std::optional<Error> first_error;
  run_.begin_gesture();
  for (const Command& command : commands) {
    auto error = perform(command);
    if (!first_error) first_error = std::move(error);
  }
  run_.end_gesture();
  return first_error;
}

std::optional<Error> Session::offer_only(std::string_view ids) {
  if (auto error = page_.offer_only(ids, controls())) return error;
  navigator_.follow_offered_controls();
  run_.count_change();
  return std::nullopt;
}

bool Session::tick(double wall_seconds) {
  if (!running()) return false;
  if (run_.working()) {
    editor()->work(*this);
    run_.count_change();
    return true;
  }
  const bool was_at_end = timeline().at_end(), was_performing = tasks_.is_performing();
  if (tasks_.is_performing()) {
    tasks_.tick(wall_seconds);
  } else {
    playback().tick(wall_seconds, !tasks_.is_in_task());
  }
  check_goals();
  if (was_performing) return true;
  // If the run has just finished and the user's program failed in it, rewind to the failure.
  if (editor() && was_at_end && !timeline().can_advance()) {
    if (const auto at = editor()->program_failure_time(model()))
      timeline().go_to(timeline().position_at(*at));
  }
  return true;
}

bool Session::running() const {
  if (run_.working()) return true;
  if (tasks_.is_performing()) return !playback().paused();
  return playback().running() && !tasks_.holds_clock();
}

std::optional<Error> Session::advance(double seconds) {
  if (!(seconds >= 0 && seconds <= seconds_of(24h))) {
    return Error{Error::Kind::range, "advance takes seconds from 0 to 86400",
                 phrase({", not ", shortened(number_text(seconds, 6))})};
  }
  while (run_.working()) editor()->work(*this);
  skip(seconds * 1000);
  run_.count_change();
  return std::nullopt;
}

void Session::skip(double milliseconds) {
  if (tasks_.is_performing()) {
    milliseconds = in_milliseconds(tasks_.skip(milliseconds_of(milliseconds / 1000)));
  }
  if (!tasks_.is_performing()) playback().skip(milliseconds);
  check_goals();
}

bool Session::skip_until_enabled(std::string_view id) {
  const auto wait = tasks_.locks(id) ? std::nullopt : animation_before(model(), id);
  if (wait > 0ms) (void)advance(seconds_of(*wait));
  return wait && find(id)->is_enabled();
}

void Session::step() {
  playback().pause(Playback::State::paused_by_user);
  skip(in_milliseconds(milliseconds_of(sim().step)));
  run_.count_jump();
}

std::optional<Error> Session::seek(double seconds) {
  const Milliseconds first = timeline().beginning().at, last = timeline().end().at;
  const double milliseconds = std::round(seconds * 1000);
  if (!(milliseconds >= in_milliseconds(first) && milliseconds <= in_milliseconds(last))) {
    return Error{Error::Kind::range,
                 phrase({"seek takes seconds from ", format_link_time(first), " to ",
                         format_link_time(last), ", as far as the run was played"}),
                 phrase({", not ", shortened(number_text(seconds, 3))})};
  }
  timeline().go_to(timeline().position_at(Milliseconds{static_cast<std::int64_t>(milliseconds)}));
  return std::nullopt;
}

void Session::clear_run() {
  if (!simulation_.has_run_to_clear()) return;
  if (!simulation_.clear_button()) return simulation_.start_over();
  tasks_.leave(false);
  (void)press(clear_run_command);
  run_.count_jump();
  playback().clear_stops();
}

void Session::start_editor_run(std::uint32_t seed, std::string_view overrides, bool permanent) {
  InitialSettings settings{seed};
  for (const Control& control : model().controls().all()) {
    if (control.kind != ControlKind::button)
      settings.values.emplace_back(control.id, text_of(control.value()));
  }
  settings.add(overrides);
  run_.start(settings);
  if (permanent && !tasks_.is_in_task())
    run_.use_page_settings({sim(), std::move(settings), run_.settings().story_seed()});
  if (!tasks_.is_in_task()) return tasks_.leave(false);
  tasks_.follow_restart();
  check_goals();
}

}  // namespace microsims
