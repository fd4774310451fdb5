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
    : only_first_(sim.only_first),
      only_first_in_scene_(sim.only_first_in_scene),
      questions_(sim.questions),
      has_messages_tab_(sim.has_messages_tab) {}

void PageState::set_open(Panel panel, bool open) {
  if (open) {
    panel_ = panel;
    if (panel == Panel::messages) has_messages_tab_ = true;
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
    offered_in_scene_ = only_first_in_scene_;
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
  offered_in_scene_ = {};
  return std::nullopt;
}

bool PageState::offers(const Control& control) const {
  if (offered_ids_.empty() || control.place == ControlPlace::timeline ||
      is_listed(control.id, offered_ids_) || is_listed(control.id, offered_in_scene_)) {
    return true;
  }
  // Offering the Experiments toggle ("explore") offers everything inside that panel.
  return is_listed("explore", offered_ids_) && control.place == ControlPlace::explore;
}

void PageState::ask_for(std::string_view control) {
  if (!is_listed(control, requested_ids_)) append(requested_ids_, {control, ","});
}

bool PageState::lists(const Control& control) const {
  if (control.place == ControlPlace::picture) {
    // A toggle in the scene stands for a thing there, such as a node.
    return control.kind != ControlKind::toggle && is_listed(control.id, offered_ids_);
  }
  if (!offers_everything()) return true;
  if (control.id == "step") return !shows_timeline_;  // the timeline has Next event
  if (control.id == "diagram") return has_messages_tab_;
  return control.place != ControlPlace::parameter || is_listed(control.id, requested_ids_);
}

bool PageState::on_first_screen(const Control& control) const {
  const ControlPlace place = control.place;
  if (place == ControlPlace::timeline) return false;
  if (control.id == "explore" || control.id == "question" || control.prompt) return false;
  if (place == ControlPlace::picture) return lists(control);
  if (!offered_ids_.empty()) return is_listed(control.id, offered_ids_);
  if (control.id == "reset") return true;
  if (place == ControlPlace::parameter) return is_listed(control.id, requested_ids_);
  if (place != ControlPlace::panel && !control.declared_effect) return false;
  return control.is_main;
}

}  // namespace microsims
