#include "stage/session/page_state.hpp"

#include <algorithm>
#include <utility>

#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

std::string main_ids_and_reset(std::span<const Control* const> controls) {
  std::string ids;
  for (const Control* control : controls) {
    if (control->is_main) append(ids, {control->id, ","});
  }
  return ids + "reset";
}

}  // namespace

PageState::PageState(const Sim& sim)
    : only_first_(sim.only_first), questions_(sim.questions.begin(), sim.questions.end()) {
  if (questions_.empty()) return;
  // The page has the clock controls under Settings, but `question=time` is a released URL parameter.
  questions_.push_back({.id = "time", .words = stage_texts::ask_time, .is_listed = false});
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
  if (ids == "first") {
    offered_ids_ = only_first_;
    if (offered_ids_.empty()) offered_ids_ = main_ids_and_reset(controls);
    return std::nullopt;
  }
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
  return is_listed("explore", offered_ids_) && control.place == ControlPlace::explore;
}

void PageState::ask_for(std::string_view control) {
  if (!is_listed(control, requested_ids_)) append(requested_ids_, {control, ","});
}

bool PageState::lists(const Control& control) const {
  if (!offers_everything() || is_listed(control.id, requested_ids_)) return true;
  if (control.id == "step") return !shows_timeline_;  // the timeline has Next event
  return !control.is_on_request;
}

bool PageState::on_first_screen(const Control& control) const {
  const ControlPlace place = control.place;
  if (place == ControlPlace::picture || place == ControlPlace::timeline) return false;
  if (control.id == "explore" || control.id == "question" || control.prompt) return false;
  // Under `only=first`, a ControlPlace::parameter control gets no widget. That list has it only
  // so that the user can still operate it by clicking the scene.
  if (place == ControlPlace::parameter && offered_ids_ == only_first_) return false;
  if (!offered_ids_.empty()) return is_listed(control.id, offered_ids_);
  if (control.id == "reset") return true;
  if (place != ControlPlace::panel && !control.declared_effect) return false;
  return control.is_main && lists(control);
}

}  // namespace microsims
