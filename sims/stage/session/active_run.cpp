#include "stage/session/active_run.hpp"

#include <optional>
#include <utility>

namespace microsims {
namespace {

// The run stays where it is until a copy has got to the position.
class JumpPreparation : public Job {
 public:
  JumpPreparation(Timeline& run, Timeline::Position position, Callback<void()> action)
      : run_(run), twin_(run.copy()), position_(position), action_(action) {}

  bool step() override {
    if (!twin_.move_toward(position_)) {
      if (!first_) first_ = twin_.position();
      return true;
    }
    run_.take_bookmark_from(std::move(twin_));
    action_();
    return false;
  }

  double progress() const override {
    if (!first_) return 0;
    const auto steps_to = [](Timeline::Position position) {
      return static_cast<double>(position.applied) + seconds_of(position.at);
    };
    return (steps_to(twin_.position()) - steps_to(*first_)) /
           (steps_to(position_) - steps_to(*first_));
  }

 private:
  Timeline& run_;
  Timeline twin_;
  Timeline::Position position_;
  std::optional<Timeline::Position> first_;  // the copy's, after one step
  Callback<void()> action_;
};

}  // namespace

ActiveRun::ActiveRun(const Sim& sim, std::uint32_t seed, ModelFactory make_model)
    : sim_(&sim),
      settings_(sim, {seed}, seed),
      initial_(sim.tasks ? settings_.for_task(sim.tasks()[0]) : settings_.authors()),
      make_model_(std::move(make_model)),
      timeline_(new_model(initial())),
      playback_(timeline_, sim.narrator()) {}

const Controls& ActiveRun::control_set_for(std::string_view id) const {
  return is_builtin(id) ? builtin_controls_ : model().controls();
}

bool ActiveRun::is_move(std::string_view id) const {
  return is_builtin(id) ? fault_of(id).has_value() : model().controls().find(id) != nullptr;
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

void ActiveRun::jump_to(Timeline::Position position) {
  prepare_jump(position, [this, position] { timeline_.go_to(position); });
}

void ActiveRun::prepare_jump(Timeline::Position position, Callback<void()> action) {
  if (!work_.defers()) return action();
  work_.start(std::make_unique<JumpPreparation>(timeline_, position, action));
}

std::unique_ptr<Model> ActiveRun::new_model(const InitialSettings& settings,
                                            std::string* query) const {
  auto model = make_model_(settings.seed);
  settings.apply_to(*model, query);
  return model;
}

void ActiveRun::start(InitialSettings settings) {
  Timeline empty{new_model(settings)};
  start(std::move(settings), std::move(empty));
}

void ActiveRun::start(InitialSettings settings, Timeline timeline) {
  exchange(settings, timeline);
  playback_.after_restart();
  after_jump();
}

void ActiveRun::exchange(InitialSettings& initial, Timeline& timeline) {
  work_.stop();
  std::swap(initial_, initial);
  timeline_.exchange(timeline);
}

void ActiveRun::after_jump() {
  work_.stop();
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

bool ActiveRun::add_to_gesture(Gesture gesture) {
  return std::exchange(last_acting_gesture_, gesture) == gesture && gesture != 0;
}

void ActiveRun::count_jump() {
  ++counters_.changes;
  ++counters_.jumps;
}

}  // namespace microsims
