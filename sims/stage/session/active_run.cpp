#include "stage/session/active_run.hpp"

#include <utility>

namespace microsims {

ActiveRun::ActiveRun(const Sim& sim, std::uint32_t seed)
    : sim_(&sim),
      settings_(sim, {seed}, seed),
      initial_(sim.tasks ? settings_.for_task(sim.tasks()[0]) : settings_.authors()),
      editor_(sim.make_editor ? sim.make_editor() : nullptr),
      timeline_(new_model(initial())),
      playback_(timeline_, sim.narrator()) {}

const Controls& ActiveRun::control_set_for(std::string_view id) const {
  return is_builtin(id) ? builtin_controls_ : model().controls();
}

std::vector<const Control*> ActiveRun::controls_as_declared() const {
  std::vector<const Control*> declared;
  for (const Controls* controls : {&model().controls(), &builtin_controls_}) {
    for (const Control& control : controls->all()) declared.push_back(&control);
  }
  return declared;
}

void ActiveRun::rebuild_control_list() {
  controls_.clear();
  for (const ControlPlace place :
       {ControlPlace::panel, ControlPlace::picture, ControlPlace::timeline, ControlPlace::explore,
        ControlPlace::parameter}) {
    for (const Controls* controls : {&model().controls(), &std::as_const(builtin_controls_)}) {
      for (const Control& control : controls->all()) {
        if (control.place == place) controls_.push_back(&control);
      }
    }
  }
}

std::unique_ptr<Model> ActiveRun::new_model(const InitialSettings& settings) const {
  auto model = sim_->make_model(settings.seed);
  if (editor_) editor_->attach_program(*model);
  settings.apply_to(*model);
  return model;
}

void ActiveRun::start(InitialSettings settings) {
  initial_ = std::move(settings);
  timeline_.restart(new_model(initial()));
  playback_.after_restart();
  after_jump();
}

void ActiveRun::exchange(InitialSettings& initial, Timeline& timeline) {
  std::swap(initial_, initial);
  timeline_.exchange(timeline);
}

void ActiveRun::after_jump() {
  rebuild_control_list();
  count_jump();
}

void ActiveRun::reset_playback() {
  playback_.reset();
  // The panels stay as they are.
  for (const auto& [id, text] : initial().values) {
    if (is_builtin(id) && !is_listed(id, "explore,question,diagram"))
      (void)builtin_controls_.set_text(id, text);
  }
}

bool ActiveRun::add_to_gesture() {
  if (gesture_ == Gesture::none) return false;
  return std::exchange(gesture_, Gesture::has_acted) == Gesture::has_acted;
}

void ActiveRun::interrupt_gesture() {
  if (gesture_ == Gesture::has_acted) begin_gesture();
}

void ActiveRun::count_jump() {
  ++counters_.changes;
  ++counters_.jumps;
}

}  // namespace microsims
