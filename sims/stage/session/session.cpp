#include "stage/session/session.hpp"

#include <cmath>
#include <utility>

#include "stage/session/builtin_controls.hpp"
#include "stage/session/link_format.hpp"
#include "stage/texts.hpp"

namespace microsims {

Session::Session(const Sim& sim, std::uint32_t seed)
    : sim_(&sim),
      settings_(sim, seed, builtin_controls_),
      editor_(sim.make_editor ? sim.make_editor() : nullptr),
      timeline_(new_model(initial())),
      tasks_(sim.tasks ? &sim.tasks() : nullptr, sim.narrator(), timeline_, playback_, record_),
      page_(sim, model().controls()) {
  timeline_.on_jump = [this] {
    playback_.after_jump();
    tasks_.check();
    rebuild_control_list();
    count_jump();
  };
  declare_controls();
  add_opening_settings();
}

std::optional<Error> Session::offer_only(std::string_view ids) {
  auto error = page_.offer_only(ids, controls_);
  if (error) return error;
  if (!is_story_pinned_) {
    hide_story(!page_.offers_everything());
  }
  ++counters_.changes;
  return std::nullopt;
}

void Session::pin_story(bool is_shown) {
  is_story_pinned_ = true;
  hide_story(!is_shown);
  ++counters_.changes;
}

void Session::hide_story(bool is_hidden) {
  drop_opening_settings();
  tasks_.set_hidden(is_hidden);
  add_opening_settings();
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
  const auto value = control_set_for(id).value_of(id, text);
  return value ? set(id, *value) : control_set_for(id).validate_text(id, text);
}

bool Session::skip_until_enabled(std::string_view id) {
  const auto wait = tasks_.locks(id) ? std::nullopt : time_until_enabled(model(), id);
  if (wait && would_skip_own_run(id, *wait)) return false;
  if (wait > 0ms) (void)advance(seconds_of(*wait));
  return wait && find(id)->is_enabled();
}

// A figure's button can start a whole run, which a second press must not skip before anyone has seen it.
bool Session::would_skip_own_run(std::string_view id, Milliseconds wait) const {
  constexpr Milliseconds longest_animation = 3000ms;
  if (!sim_->is_specified || !is_in_simulation() || wait <= longest_animation) return false;
  const std::size_t applied = timeline_.position().applied;
  return applied > 0 && timeline_.commands()[applied - 1].command.id == id;
}

std::optional<Error> Session::perform_gesture(std::span<const Command> commands) {
  if (!commands.empty()) skip_until_enabled(commands.front().id);
  std::optional<Error> first_error;
  std::optional<std::size_t> first_move;
  for (const Command& command : commands) {
    auto error = tasks_.is_unaffordable(command.id)
                     ? Error{Error::Kind::range, stage_texts::task_budget_spent}
                 : command.value ? change_setting(command.id, *command.value)
                                 : press(command.id);
    // The index is only known afterward, because a move first takes back any attack.
    const std::size_t applied = timeline_.position().applied;
    const bool is_logged =
        !error && applied > 0 && timeline_.commands()[applied - 1].command.id == command.id;
    if (is_logged && !first_move) first_move = applied - 1;
    if (!first_error) first_error = std::move(error);
  }
  if (first_move) timeline_.mark_gesture(*first_move);
  return first_error;
}

bool Session::tick(double wall_seconds) {
  if (!running()) return false;
  if (working()) {
    editor_->work(*this);
    ++counters_.changes;
    return true;
  }
  const bool was_at_end = timeline_.at_end(), was_performing = is_performing();
  if (tasks_.is_performing()) {
    tasks_.tick(wall_seconds);
  } else {
    playback_.tick(wall_seconds, !tasks_.is_in_task());
  }
  check_story();
  if (was_performing) return true;
  // If the run has just finished and the user's program failed in it, rewind to the failure.
  if (editor_ && was_at_end && !timeline_.can_advance()) {
    if (const auto at = editor_->program_failure_time(model()))
      timeline_.go_to(timeline_.position_at(*at));
  }
  return true;
}

std::optional<Error> Session::advance(double seconds) {
  if (!(seconds >= 0 && seconds <= seconds_of(24h))) {
    return Error{Error::Kind::range, "advance takes seconds from 0 to 86400",
                 phrase({", not ", shortened(number_text(seconds, 6))})};
  }
  while (working()) editor_->work(*this);
  skip(seconds * 1000);
  ++counters_.changes;
  return std::nullopt;
}

void Session::step() {
  playback_.pause(Playback::State::paused_by_user);
  skip(in_milliseconds(milliseconds_of(sim_->step)));
  count_jump();
}

std::optional<Error> Session::seek(double seconds) {
  const Milliseconds first = timeline_.beginning().at, last = timeline_.end().at;
  const double milliseconds = std::round(seconds * 1000);
  if (!(milliseconds >= in_milliseconds(first) && milliseconds <= in_milliseconds(last))) {
    return Error{Error::Kind::range,
                 phrase({"seek takes seconds from ", format_link_time(first), " to ",
                         format_link_time(last), ", as far as the run was played"}),
                 phrase({", not ", shortened(number_text(seconds, 3))})};
  }
  timeline_.go_to(timeline_.position_at(Milliseconds{static_cast<std::int64_t>(milliseconds)}));
  return std::nullopt;
}

void Session::reset() {
  // Behind the recap is the Simulation view's run, which resetting the story must not touch.
  if (tasks_.story() && tasks_.screen() == TaskPlayer::Screen::finished) set_run_aside();
  if (editor_) editor_->reset();
  start_run({settings_after_reset()});
  replaced_runs_ = {};
  reset_playback();
  reset_story();
  add_opening_settings();
}

InitialSettings Session::settings_after_reset() const {
  return is_in_simulation() ? settings_.for_simulation() : settings_.loaded();
}

void Session::reset_playback() {
  playback_.reset();
  // Reapply initial values of built-in controls, such as the speed, but leave the panels as they are.
  for (const auto& [id, text] : initial().values) {
    if (is_builtin(id) && !is_listed(id, "explore,question,diagram"))
      (void)builtin_controls_.set_text(id, text);
  }
}

bool Session::touched() const {
  return timeline_.end() != Timeline::Position{} || playback_.speed() != 1 ||
         (settings_.may_differ() && initial() != settings_after_reset());
}

void Session::start_editor_run(std::uint32_t seed, std::string_view overrides, bool permanent) {
  RunRecipe run{settings_.without_model_values(initial())};
  run.settings.seed = seed;
  for (const Control& control : model().controls().all()) {
    if (control.kind != ControlKind::button)
      run.settings.values.emplace_back(control.id, text_of(control.value()));
  }
  run.settings.add(overrides);
  start_run(run);
  if (permanent && !tasks_.is_in_task()) settings_.adopt_current();
  if (!tasks_.is_in_task()) return tasks_.leave(false);
  tasks_.follow_restart();
  check_story();
}

void Session::retranslate() {
  timeline_.rebuild(new_model(initial()));
  for (const std::unique_ptr<SavedRun>& saved : saved_runs_.slots()) {
    if (!saved) continue;
    saved->timeline.rebuild(new_model(saved->settings));
    saved->attempt.forget_wording(saved->timeline);
  }
  playback_.after_rebuild();
  tasks_.reword();
  declare_controls();
  count_jump();
}

std::unique_ptr<Model> Session::new_model(const InitialSettings& settings) const {
  auto model = sim_->make_model(settings.seed);
  if (editor_) editor_->attach_program(*model);
  (void)settings.apply_to(*model);
  return model;
}

void Session::skip(double milliseconds) {
  if (tasks_.is_performing()) {
    milliseconds = in_milliseconds(tasks_.skip(milliseconds_of(milliseconds / 1000)));
  }
  if (!is_performing()) playback_.skip(milliseconds);
  check_story();
}

void Session::start_run(const RunRecipe& run) {
  settings_.use(run.settings);
  timeline_.restart(new_model(initial()));
  for (const TimedCommand& move : run.moves) {
    timeline_.wait_until(move.at);
    timeline_.append(move.command, move.gesture);
  }
  if (run.end > 0ms) timeline_.wait_until(run.end);
  playback_.after_restart();
  rebuild_control_list();
  count_jump();
}

void Session::declare_controls() {
  builtin_controls_ = {};
  declare_builtin_controls(builtin_controls_, *this, page_);
  rebuild_control_list();
}

// Rebuilds controls_, which points into the current model and the built-in controls.
void Session::rebuild_control_list() {
  controls_.clear();
  for (const ControlPlace place : control_order) {
    for (const Controls* controls : {&model().controls(), &std::as_const(builtin_controls_)}) {
      for (const Control& control : controls->all()) {
        if (control.place == place) controls_.push_back(&control);
      }
    }
  }
}

void Session::count_jump() {
  notice_.clear();
  ++counters_.changes;
  ++counters_.jumps;
}

// The set of controls in which to look up this id: the built-in ones or the model's.
const Controls& Session::control_set_for(std::string_view id) const {
  return is_builtin(id) ? builtin_controls_ : model().controls();
}

std::optional<Error> Session::execute(Command command) {
  const bool builtin = is_builtin(command.id);
  const auto fault = builtin ? fault_of(command.id) : std::nullopt;
  if (auto error = fault ? validate_fault(model(), *fault, command.value)
                         : control_set_for(command.id).validate(command.id, command.value)) {
    return error;
  }
  ++counters_.changes;
  // Faults are the only built-in controls that change the model, and so the only ones that are logged.
  if (builtin && !fault) {
    auto error = command.value ? builtin_controls_.set(command.id, *command.value)
                               : builtin_controls_.press(command.id);
    // Messages and Experiments belong to the Simulation view. A script that opens them means this run.
    if (page_.panel() != Panel::none) {
      drop_opening_settings();
      tasks_.leave(true);
    }
    return error;
  }
  if (editor_ && editor_->intercept(*this, command)) return std::nullopt;
  if (tasks_.intercept(command)) return std::nullopt;
  // The player may have taken back an attack, and with it the state in which the command was valid.
  if (auto error = tasks_.is_in_task() ? validate_command(model(), command) : std::nullopt)
    return error;
  const ControlKind kind = find(command.id)->kind;
  notice_.clear();
  replaced_runs_.before_move(timeline_.position());
  playback_.execute(std::move(command), kind);
  check_story();
  return std::nullopt;
}

}  // namespace microsims
