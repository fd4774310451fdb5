#pragma once
// A sim declares each control once. That one list drives the page's HTML controls, the desktop
// widgets, the URL parameters, the host page's messages, metadata.json and the tests.
//
//   enum class Rule { timeout, majority };
//   constexpr Named rules[] = {{"timeout", "Timeout"}, {"majority", "Raft"}};   // in enum order
//
//   Controls controls;
//   controls.slider("n", texts::n, n, {3, 7, 1}).shown(Shown::main).effect(Effect::starts_over);
//   controls.choice("rule", texts::rule, rule, rules).effect(Effect::replays_moves);
//   controls.button("simulate-write", texts::simulate_write, [this] { write(); }).shown(Shown::main);
//   controls.slider("uptime", texts::uptime, uptime, {50, 99, 1}).in_experiment(texts::ask_uptime);
//
//   controls.set("n", 5.0);       // nullopt on success; on an Error, nothing changes
//   controls.press("simulate-write");

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "stage/model/callback.hpp"
#include "stage/model/mark_kind.hpp"
#include "stage/model/setting_effect.hpp"
#include "stage/text/error.hpp"
#include "stage/text/text.hpp"

namespace microsims {

enum class ControlKind { button, slider, toggle, choice };

/// Where the reader finds a control. See also Control::in_experiment().
enum class Shown : std::uint8_t {
  in_settings,  ///< the default; a figure has it in its menu
  main,         ///< on the first screen
  in_scene,     ///< only where the view draws it, such as on a chip
  never         ///< nowhere, unless a task, a guide or `only` asks for a widget
};

/// The `place` that microsim.controls() reports.
enum class ControlPlace {
  picture,   ///< as a clickable part of the scene, such as a node
  panel,     ///< among the controls that are visible from the start, or under Settings
  timeline,  ///< in the timeline
  explore,   ///< in the Experiments panel
  parameter  ///< nowhere on a plain page
};

/// The value of a slider, a toggle, or a choice (an option's id).
using Value = std::variant<double, bool, std::string>;

/// An inclusive range. Valid values are min plus a multiple of step.
struct Range {
  double min = 0, max = 1, step = 1;
};

/// One of the values that a choice control offers.
struct Option {
  std::string id, label;
};

/// The id and label of an enum value. List these in an array in enum order, starting at 0, and pass
/// it to Controls::choice() or id_of().
struct Named {
  const char* id;
  Text label;
};

/// Looks up an enum value's id in its table.
template <typename Enum, std::size_t count>
constexpr const char* id_of(const Named (&table)[count], Enum value) {
  return table[static_cast<std::size_t>(value)].id;
}

struct Control {
  std::string id;     // kebab-case; also the URL parameter
  std::string label;  // the visible and accessible name
  ControlKind kind = ControlKind::button;
  ControlPlace place = ControlPlace::panel;
  std::string section;          // the group of related controls, if any
  std::vector<Option> options;  // a choice's fixed options; see also dynamic_options

  // The methods below set these.
  bool is_main = false;
  std::optional<Effect> declared_effect;  // nullopt unless it is a setting
  Text experiment;                        // the question that it appears under, if any

  MarkKind mark = MarkKind::act;      // its marker on the timeline
  MarkKind mark_off = MarkKind::act;  // the marker for turning a toggle off

  Callback<bool()> enabled;  // whether the control can be used now; if unset, it always can
  Callback<Text()> why;      // a sentence that explains why it is disabled
  /// Says why the other settings make this one irrelevant, or is empty. That disables only its widget,
  /// so links and scripts can set the values in any order.
  Callback<Text()> why_irrelevant;
  /// A question that asks the user to confirm, if using the control now would discard something.
  /// Otherwise empty.
  Callback<Text()> warning;
  /// If set, the control appears only while this returns a question, such as "Which write wins?".
  /// The scene must draw the question. The text-only view shows it with all the controls that return it.
  Callback<Text()> prompt;

  // Only the callbacks for the control's kind are set. A button has `press`. The others have a
  // getter and a setter: `number` and `set_number` for a slider (plus `range`), `flag` and
  // `set_flag` for a toggle, and `chosen` and `choose` for a choice.
  Callback<void()> press;
  Callback<Range()> range;  // may depend on other controls
  Callback<double()> number;
  Callback<void(double)> set_number;
  Callback<bool()> flag;
  Callback<void(bool)> set_flag;
  Callback<std::string_view()> chosen;
  Callback<void(std::string_view)> choose;

  Callback<std::vector<Option>()> dynamic_options;  // if set, used instead of `options`
  Callback<void()> changed;                         // called after the value has changed
  Callback<std::string()> value_text;               // the value formatted with its unit

  // These convert between a slider's position and an item's id, for a slider that picks from a
  // list. Links store the id, so they keep working if the list changes.
  // A choice with value_for_id also takes any text that it accepts, such as a schedule of faults.
  Callback<std::string_view(double)> id_for_value;
  Callback<std::optional<double>(std::string_view)> value_for_id;

  /// Lets a choice take an author's own text besides its options, of which the first stands for no text.
  /// Returns what is wrong with the text, or nothing. Links leave the control out while it has no text.
  Callback<std::string(std::string_view)> problem_with_text;

  bool is_enabled() const { return !enabled || enabled(); }
  /// Why the control is disabled. Empty if it is enabled or gives no reason.
  std::string_view reason() const { return why && !is_enabled() ? why() : ""; }
  /// The options that a choice offers right now.
  std::vector<Option> choices() const { return dynamic_options ? dynamic_options() : options; }
  /// The timeline marker that using the control now would leave.
  MarkKind current_mark_kind() const { return flag && flag() ? mark_off : mark; }

  /// The current value. Don't call this on a button, which has none.
  Value value() const;

  /// Converts a value to the form that links store: the item's id if id_for_value is set, and
  /// otherwise the value itself.
  Value to_link_value(const Value& value) const;

  Control& shown(Shown where);
  /// Makes the control a setting, whose value Reset keeps.
  Control& effect(Effect effect_on_run) {
    declared_effect = effect_on_run;
    return *this;
  }
  /// Puts the control in Experiments, under the entry of Sim::questions that asks `question`.
  Control& in_experiment(Text question) {
    place = ControlPlace::explore;
    experiment = question;
    return *this;
  }
  /// Calls `adjust` after the value has changed, before its effect.
  Control& on_change(Callback<void()> adjust) {
    changed = adjust;
    return *this;
  }

  /// Places a toggle in the scene, with the timeline markers for turning it on and off.
  Control& in_scene(MarkKind on, MarkKind off) {
    place = ControlPlace::picture;
    mark = on;
    mark_off = off;
    return *this;
  }

  /// Enables the control only while `condition` is true. `why_not` explains why it is disabled.
  Control& when(Callback<bool()> condition, Callback<Text()> why_not) {
    enabled = condition;
    why = why_not;
    return *this;
  }
  Control& when(Callback<bool()> condition, Text why_not) {
    return when(condition, [why_not] { return why_not; });
  }
};

class Controls {
 public:
  Controls() = default;
  /// `reset_scene` is called after a setting has changed whose effect discards the scene.
  explicit Controls(Callback<void()> reset_scene) : reset_scene_(reset_scene) {}

  // Each of these returns the new control for further setup. The reference stays valid until the
  // next control is added.
  Control& button(std::string_view id, std::string_view label, Callback<void()> press);
  /// A button with a specific timeline marker.
  Control& button(std::string_view id, std::string_view label, MarkKind mark,
                  Callback<void()> press) {
    Control& control = button(id, label, press);
    control.mark = mark;
    return control;
  }
  Control& slider(std::string_view id, std::string_view label, Callback<Range()> range,
                  Callback<double()> value, Callback<void(double)> set);
  Control& toggle(std::string_view id, std::string_view label, Callback<bool()> value,
                  Callback<void(bool)> set);
  Control& choice(std::string_view id, std::string_view label, std::vector<Option> options,
                  Callback<std::string_view()> value, Callback<void(std::string_view)> set);

  /// A slider bound to an integer or double variable.
  template <typename Number>
  requires std::is_arithmetic_v<Number> Control& slider(std::string_view id, std::string_view label,
                                                        Number& number, const Range& range) {
    static_assert(std::is_same_v<Number, double> || std::is_integral_v<Number>);
    return slider(id, label, BoundVariable::of(number), range);
  }
  Control& toggle(std::string_view id, std::string_view label, bool& flag) {
    return toggle(
        id, label, [&flag] { return flag; }, [&flag](bool on) { flag = on; });
  }
  /// A choice bound to an enum variable. The enum's values must count from 0 in table order.
  template <typename Enum, std::size_t count>
  requires std::is_enum_v<Enum> Control& choice(std::string_view id, std::string_view label,
                                                Enum& value, const Named (&table)[count]) {
    return choice(id, label, BoundVariable::of(value), table, count);
  }

  /// Puts the controls declared after this in a section with the given heading. Scripts use
  /// sections to tell which controls belong together.
  void group(std::string_view heading);

  /// Changes where controls appear: all those from index `from` on, or the one with `id`.
  void place(ControlPlace place, std::size_t from);
  void place(ControlPlace place, std::string_view id);

  /// For a label that has a name in it which can change.
  void relabel(std::string_view id, std::string_view label);

  const std::vector<Control>& all() const { return controls_; }
  const Control* find(std::string_view id) const;

  /// Checks a command without running it. Returns the error that set() would return for `value`, or
  /// that press() would return if `value` is nullopt.
  std::optional<Error> validate(std::string_view id, const std::optional<Value>& value) const;

  /// Parses a URL parameter value: "3", "true" or "1", "leaderless". Returns nullopt if there is no
  /// such control or the text doesn't parse.
  std::optional<Value> value_of(std::string_view id, std::string_view text) const;

  /// Sets a control's value. Fails for an unknown id, a button, a disabled control, or a value that
  /// has the wrong type, is out of range, falls between steps or isn't one of the options.
  std::optional<Error> set(std::string_view id, const Value& value) const;

  /// Like set(), but parses a URL parameter value: "3", "true" or "1", "leaderless".
  std::optional<Error> set_text(std::string_view id, std::string_view text) const;

  /// Like set_text(), but also works on a disabled control. The control must exist.
  std::optional<Error> preset(std::string_view id, std::string_view text) const;

  /// The error that set_text() would return.
  std::optional<Error> validate_text(std::string_view id, std::string_view text) const;

  /// Presses a button. Fails if the id is unknown, or the control is disabled or isn't a button.
  std::optional<Error> press(std::string_view id) const;

 private:
  // A type-erased pointer to a bound variable, so that all types share one reader and writer.
  struct BoundVariable {
    void* value;
    std::uint16_t bytes;
    bool is_integer;
    std::uint16_t option_count = 0;  // only for a choice

    template <typename T>
    static BoundVariable of(T& value) {
      static_assert(sizeof value == 1 || sizeof value == 4 || sizeof value == 8);
      return {&value, sizeof value, !std::is_floating_point_v<T>};
    }
    double read() const;
    void write(double number) const;
  };

  Control& add(std::string_view id, std::string_view label, ControlKind kind);
  Control& slider(std::string_view id, std::string_view label, BoundVariable number,
                  const Range& range);
  Control& choice(std::string_view id, std::string_view label, BoundVariable value,
                  const Named* table, std::size_t count);
  Error unknown_control_error(std::string_view id) const;
  /// Applies a value that has already been validated.
  void apply_value(const Control& control, Value value) const;

  Callback<void()> reset_scene_;
  std::vector<Control> controls_;
  std::string section_;  // for the controls that are declared next
};

}  // namespace microsims
