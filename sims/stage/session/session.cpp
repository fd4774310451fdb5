#include "stage/session/session.hpp"

#include <cmath>
#include <utility>

#include "stage/link/link_format.hpp"
#include "stage/session/builtin_controls.hpp"
#include "stage/texts.hpp"
#include "text/error.hpp"

namespace microsims {

std::unique_ptr<Session> new_session(const Sim& sim, std::uint32_t seed) {
  return sim.make_session ? sim.make_session(sim, seed) : std::make_unique<Session>(sim, seed);
}

Session::Session(const Sim& sim, std::uint32_t seed) : Session(sim, seed, sim.make_model) {
  if (distributed::assertions && sim.make_session)
    distributed::throw_out_of_range("this sim has its own session, so call new_session()");
}

Session::Session(const Sim& sim, std::uint32_t seed, ModelFactory make_model)
    : run_(sim, seed, std::move(make_model)),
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
  if (!run_.is_move(command.id)) return use_builtin_control(command);
  if (auto error = validate_move(command)) return error;
  work().stop();
  run_.count_change();
  make_move(std::move(command));
  return std::nullopt;
}

// This also rejects an unknown id.
std::optional<Error> Session::use_builtin_control(const Command& command) {
  const Controls& controls = run_.control_set_for(command.id);
  auto error =
      command.value ? controls.set(command.id, *command.value) : controls.press(command.id);
  if (error) return error;
  run_.count_change();
  // Messages and Experiments belong to the Simulation view. A script that opens them means this run.
  if (page_.panel() != Panel::none) navigator_.leave_story(true);
  return std::nullopt;
}

// A move that takes the place of something has to be valid in the run without it.
std::optional<Error> Session::validate_move(const Command& move) const {
  std::optional<Timeline::Position> start = tasks_.attack_undone_by(move);
  if (replaces_passing_value(move))
    start = Timeline::Position{timeline().now(), timeline().position().applied - 1};
  return start ? validate_command(timeline().copy_until(*start).model(), move)
               : validate_command(model(), move);
}

void Session::make_move(Command move) {
  const bool is_next_value = replaces_passing_value(move);
  tasks_.before_command(move);
  const bool continues_gesture = simulation_.prepare_for_move();
  if (is_next_value) {
    replace_passing_value(std::move(move));
  } else {
    log_and_apply(std::move(move), continues_gesture);
  }
  goals_.note_move(!navigator_.is_playing_link());
  check_goals();
}

void Session::log_and_apply(Command move, bool continues_gesture) {
  const ControlKind kind = find(move.id)->kind;
  // The drag's next value will return to here.
  if (kind == ControlKind::slider && run_.gesture() != 0) timeline().set_bookmark();
  navigator_.announce_move(move);
  playback().execute(std::move(move), kind, continues_gesture);
}

void Session::check_goals() {
  if (navigator_.is_playing_link()) return;
  tasks_.check();
  goals_.check();
}

// A drag gives a command for every notch of a slider. Each takes the place of the one before, so
// the drag has the same result as a click on its last value, and its run fits in a link.
bool Session::replaces_passing_value(const Command& move) const {
  if (!run_.is_mid_gesture() || tasks_.attack_undone_by(move)) return false;
  const auto log = timeline().commands();
  if (!timeline().at_end() || log.empty() || log.back().command.id != move.id) return false;
  if (find(move.id)->kind != ControlKind::slider) return false;
  // A task's verdict stands, so the value that earned it has to stay in the run.
  if (tasks_.is_free_play(move)) return false;
  // Outside the figures, people hold a slider at a value to watch what it does to a running system.
  constexpr double longest_passing_seconds = 0.3;
  const double held_seconds = seconds_of(timeline().now() - log.back().at);
  return sim().is_specified || held_seconds < longest_passing_seconds * model().time_scale();
}

void Session::replace_passing_value(Command move) {
  const TimedCommand passing = timeline().commands().back();
  timeline().take_back_last_command();
  (void)run_.add_to_gesture(run_.gesture());  // the jump has interrupted it
  log_and_apply(std::move(move), passing.continues_gesture);
  timeline().set_dragged_for(passing.dragged_for + timeline().now() - passing.at);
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
  if (work().is_pending()) {
    work().step();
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
  const bool has_just_ended = was_at_end && !timeline().can_advance();
  if (const auto at = has_just_ended ? model().time_to_study() : std::nullopt)
    timeline().go_to(timeline().position_at(*at));
  return true;
}

bool Session::running() const {
  if (work().is_pending()) return true;
  if (tasks_.is_performing()) return !playback().paused();
  return playback().running() && !tasks_.holds_clock();
}

std::optional<Error> Session::advance(double seconds) {
  if (!(seconds >= 0 && seconds <= seconds_of(24h))) {
    return Error{Error::Kind::range, "advance takes seconds from 0 to 86400",
                 phrase({", not ", shortened(number_text(seconds, 6))})};
  }
  if (work().is_open_ended()) work().finish();
  skip(seconds * 1000);
  run_.count_change();
  return std::nullopt;
}

void Session::skip(double milliseconds) {
  if (timeline().can_advance() || tasks_.is_performing()) work().stop();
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
  run_.jump_to(timeline().position_at(Milliseconds{static_cast<std::int64_t>(milliseconds)}));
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

void Session::restart_with(InitialSettings settings) {
  run_.start(std::move(settings));
  if (!tasks_.is_in_task()) return tasks_.leave(false);
  tasks_.follow_restart();
  check_goals();
}

}  // namespace microsims
