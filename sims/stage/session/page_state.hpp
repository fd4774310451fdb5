#pragma once
// Which panels of a sim's page are open, and which controls the page offers. None of this affects the
// run, and a reset leaves it alone.

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "stage/model/sim.hpp"

namespace microsims {

/// The panels below the scene. At most one is open.
enum class Panel { none, experiments, messages };

class PageState {
 public:
  explicit PageState(const Sim& sim);

  Panel panel() const { return panel_; }
  /// Opens or closes a panel. Opening one closes the other.
  void set_open(Panel panel, bool open);
  /// Closes the open panel while the story is on screen, and opens it again afterward.
  void stow_panel();
  void restore_panel();

  /// The entries of Experiments.
  std::span<const Question> questions() const { return questions_; }
  /// The id of the expanded question, or "all" or "none".
  std::string_view question() const { return question_; }
  /// Expands the question with this id, or "all" or "none". Selecting a single question also opens
  /// Experiments.
  void select_question(std::string_view id);
  /// Whether the Experiments panel is open and this question is expanded in it.
  bool is_open(const Question& question) const;

  /// Whether the page shows the timeline. The URL parameter `timeline=false` hides it.
  bool shows_timeline() const { return shows_timeline_; }
  void hide_timeline() { shows_timeline_ = false; }
  /// Whether a figure offers its goals. The URL parameter `goals=0` hides them.
  bool shows_goals() const { return shows_goals_; }
  void hide_goals() { shows_goals_ = false; }

  /// Implements the `only` URL parameter: lets the user operate just the listed controls
  /// ("add-node,reset"), or the main ones ("first"). Scripts and links can still use the
  /// others. Fails if an id isn't in `controls`.
  std::optional<Error> offer_only(std::string_view ids, std::span<const Control* const> controls);
  /// Whether the page lets the user operate this control. See offer_only().
  bool offers(const Control& control) const;
  bool offers_everything() const { return offered_ids_.empty(); }
  /// Gives a widget to a control that is Shown::never, because a guide uses it.
  void ask_for(std::string_view control);
  /// Whether an offered control has a widget. With `only`, so does each that it names, except the scene's toggles.
  bool lists(const Control& control) const;
  /// Whether the control is visible below the scene without opening anything.
  bool on_first_screen(const Control& control) const;

 private:
  std::string_view only_first_;
  std::string_view only_first_in_scene_;
  Panel panel_ = Panel::none, stowed_panel_ = Panel::none;
  std::span<const Question> questions_;
  std::string question_ = "all", stowed_question_;
  std::string_view offered_in_scene_;  // offered as well, but without widgets
  std::string offered_ids_;    // comma-separated ids; empty means that all controls are offered
  std::string requested_ids_;  // see ask_for()
  bool shows_timeline_ = true;
  bool shows_goals_ = true;
  bool has_messages_tab_;
};

}  // namespace microsims
