#include "stage/session/page_state.hpp"

#include <algorithm>
#include <utility>

#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

// Appends the ids of the controls that are wanted to a comma-separated list.
std::string with_ids(std::string_view listed, const Controls& controls,
                     Callback<bool(const Control&)> is_wanted) {
  std::string ids{listed};
  for (const Control& control : controls.all()) {
    if (is_wanted(control)) append(ids, {ids.empty() ? "" : ",", control.id});
  }
  return ids;
}

}  // namespace

PageState::PageState(const Sim& sim, const Controls& controls)
    : sim_(&sim),
      main_ids_(with_ids(sim.first_screen_override.empty() ? sim.first : sim.first_screen_override,
                         controls, [](const Control& control) { return control.is_main; })),
      on_request_ids_(with_ids(sim.unlisted, controls,
                               [](const Control& control) { return control.is_on_request; })) {
  const Released released =
      sim.released ? sim.released() : Released{sim.first, sim.moved_from_experiments};
  only_first_ids_ = released.only_first;
  if (only_first_ids_.empty() && !main_ids_.empty()) only_first_ids_ = main_ids_ + ",reset";
  only_explore_ids_ = released.only_explore;
  if (!sim.has_messages_tab) on_request_ids_ += ",diagram";

  if (sim.questions.empty()) return;
  questions_.assign(sim.questions.begin(), sim.questions.end());
  // The page has these controls under Settings, but `question=time` is a released URL parameter.
  questions_.push_back({.id = "time",
                        .words = stage_texts::ask_time,
                        .controls = "pause,step,speed",
                        .is_listed = false});
  for (const Question& question : questions_) {
    question_controls_.push_back(
        with_ids(question.controls, controls, [&question](const Control& control) {
          return control.experiment.english() == std::string_view{question.words.english()};
        }));
  }
}

std::string_view PageState::controls_of(const Question& question) const {
  return question_controls_[static_cast<std::size_t>(&question - questions_.data())];
}

void PageState::set_open(Panel panel, bool open) {
  if (open) {
    panel_ = panel;
    if (panel == Panel::messages) ask_for("diagram");
  } else if (panel_ == panel) {
    panel_ = Panel::none;
  }
  if (panel_ != Panel::experiments) question_ = "all";
}

void PageState::stow_panel() {
  if (panel_ == Panel::none) return;
  stowed_panel_ = std::exchange(panel_, Panel::none);
  stowed_question_ = std::exchange(question_, "all");
}

void PageState::restore_panel() {
  if (stowed_panel_ == Panel::none) return;
  panel_ = std::exchange(stowed_panel_, Panel::none);
  question_ = stowed_question_;
}

void PageState::select_question(std::string_view id) {
  if (id != "all" && id != "none") panel_ = Panel::experiments;
  question_ = id;
}

bool PageState::is_open(const Question& question) const {
  return panel_ == Panel::experiments && (question_ == "all" || question_ == question.id);
}

std::optional<Error> PageState::offer_only(std::string_view ids,
                                           std::span<const Control* const> controls) {
  if (ids == "first") ids = only_first_ids_;
  for (std::string_view rest = ids; !rest.empty();) {
    const std::string_view id = take_until(rest, ',');
    const auto matches = [id](const Control* control) { return control->id == id; };
    if (std::any_of(controls.begin(), controls.end(), matches)) continue;
    std::string valid_ids;
    for (const Control* control : controls) {
      if (control->place == ControlPlace::panel)
        append(valid_ids, {valid_ids.empty() ? "" : ", ", control->id});
    }
    return Error{Error::Kind::range, fill(stage_texts::only_takes, {{"names", valid_ids}}),
                 rejected_input_text(in_quotes(id))};
  }
  offered_ids_ = ids;
  return std::nullopt;
}

bool PageState::offers(const Control& control) const {
  if (offered_ids_.empty() || control.place == ControlPlace::timeline ||
      is_listed(control.id, offered_ids_)) {
    return true;
  }
  // Offering the Experiments toggle ("explore") offers everything inside that panel.
  return is_listed("explore", offered_ids_) &&
         (control.place == ControlPlace::explore || is_listed(control.id, only_explore_ids_));
}

void PageState::ask_for(std::string_view control) {
  if (!lists(control)) append(requested_ids_, {control, ","});
}

bool PageState::lists(std::string_view control) const {
  if (!offers_everything() || is_listed(control, requested_ids_)) return true;
  if (control == "step") return !shows_timeline_;  // the timeline has Next event
  return !is_listed(control, on_request_ids_);
}

bool PageState::on_first_screen(const Control& control) const {
  const ControlPlace place = control.place;
  if (place == ControlPlace::picture || place == ControlPlace::timeline) return false;
  if (control.id == "explore" || control.id == "question" || control.prompt) return false;
  // Under `only=first`, a ControlPlace::parameter control gets no widget. That list has it only
  // so that the user can still operate it by clicking the scene.
  if (place == ControlPlace::parameter && offered_ids_ == only_first_ids_) return false;
  if (!offered_ids_.empty()) return is_listed(control.id, offered_ids_);
  if (control.id == "reset") return true;
  if (place != ControlPlace::panel && !sim_->effect_of(control)) return false;
  return lists(control.id) && (main_ids_.empty() || is_listed(control.id, main_ids_));
}

}  // namespace microsims
