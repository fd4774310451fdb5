#include "stage/model/control.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>

#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

using Kind = Error::Kind;

// Builds a validation error. `given` is the rejected input, and `names` lists the valid ids.
Error validation_error(Kind kind, const Control& control, Text reason, std::string_view given = {},
                       std::string_view names = {}) {
  const Range range = control.range ? control.range() : Range{};
  return {kind,
          fill_verbatim(reason, {{"id", control.id},
                                 {"min", range.min},
                                 {"max", range.max},
                                 {"step", range.step},
                                 {"names", names},
                                 {"why", control.reason()}}),
          given.empty() ? std::string{} : rejected_input_text(given)};
}

std::string list_option_ids(const std::vector<Option>& options) {
  std::string text;
  for (const Option& option : options) append(text, {text.empty() ? "" : ", ", option.id});
  return text;
}

std::optional<Error> check_slider(const Control& control, const Value& value) {
  const double* number = std::get_if<double>(&value);
  const Range range = control.range();
  std::string names;
  for (int i = 0; control.id_for_value && range.min + i <= range.max; ++i) {
    append(names, {i == 0 ? "" : ", ", control.id_for_value(range.min + i)});
  }
  const Text reason = !names.empty()    ? stage_texts::takes_number_or_name
                      : range.step != 1 ? stage_texts::takes_steps
                                        : stage_texts::takes_number;
  if (!number) return validation_error(Kind::type, control, reason, {}, names);
  if (!(*number >= range.min && *number <= range.max)) {
    return validation_error(Kind::range, control, reason, shortened(number_text(*number)), names);
  }
  const double steps = (*number - range.min) / range.step;
  if (std::fabs(steps - std::round(steps)) > 1e-6) {
    return validation_error(
        Kind::range, control,
        range.step == 1 ? stage_texts::takes_whole_number : stage_texts::takes_steps,
        phrase({*number}));
  }
  return std::nullopt;
}

std::optional<Error> check_choice(const Control& control, const Value& value) {
  const std::string* chosen = std::get_if<std::string>(&value);
  const std::vector<Option> options = control.choices();
  if (!chosen)
    return validation_error(Kind::type, control, stage_texts::takes_name, {},
                            list_option_ids(options));
  const bool is_option = std::any_of(options.begin(), options.end(),
                                     [&](const Option& option) { return option.id == *chosen; });
  // A choice can also take text that it has no option for, such as a schedule of faults.
  if (is_option || (control.value_for_id && control.value_for_id(*chosen))) return std::nullopt;
  if (control.problem_with_text) {
    const std::string problem = control.problem_with_text(*chosen);
    if (problem.empty()) return std::nullopt;
    return Error{Kind::range, labeled(in_quotes(control.id), problem), {}};
  }
  return validation_error(Kind::range, control, stage_texts::takes_name, in_quotes(*chosen),
                          list_option_ids(options));
}

std::optional<Error> check_value(const Control& control, const Value& value) {
  switch (control.kind) {
    case ControlKind::button:
      return validation_error(Kind::type, control, stage_texts::is_button);
    case ControlKind::slider:
      return check_slider(control, value);
    case ControlKind::toggle:
      if (std::holds_alternative<bool>(value)) return std::nullopt;
      return validation_error(Kind::type, control, stage_texts::takes_flag);
    case ControlKind::choice:
      return check_choice(control, value);
  }
  return std::nullopt;
}

// Parses plain decimals such as "3" and "-0.5". strtod accepts more formats than our links use, and
// would add 5 KB to the module.
std::optional<double> parse_decimal(std::string_view text) {
  const bool negative = !text.empty() && text.front() == '-';
  if (negative) text.remove_prefix(1);
  double digits = 0, scale = 1;
  bool in_fraction = false, has_digit = false;
  for (const char c : text) {
    if (c == '.' && has_digit && !in_fraction) {
      in_fraction = true;
    } else if (c >= '0' && c <= '9') {
      has_digit = true;
      digits = 10 * digits + (c - '0');
      if (in_fraction) scale *= 10;
    } else {
      return {};
    }
  }
  if (!has_digit || text.size() > 15) return {};
  return (negative ? -digits : digits) / scale;
}

std::optional<Value> parse_control_value(const Control& control, const std::string& text) {
  if (control.kind == ControlKind::slider) {
    if (const auto number = control.value_for_id ? control.value_for_id(text) : std::nullopt) {
      return *number;
    }
    if (const auto number = parse_decimal(text)) return *number;
    return {};
  }
  if (control.kind == ControlKind::toggle) {
    if (text == "true" || text == "1") return true;
    if (text == "false" || text == "0") return false;
    return {};
  }
  return text;
}

}  // namespace

Value Control::value() const {
  switch (kind) {
    case ControlKind::slider:
      return number();
    case ControlKind::toggle:
      return flag();
    default:
      return std::string{chosen()};
  }
}

Value Control::to_link_value(const Value& value) const {
  return id_for_value ? std::string{id_for_value(*std::get_if<double>(&value))} : value;
}

Control& Control::shown(Shown where) {
  is_main = where == Shown::main;
  place = ControlPlace::panel;
  if (where == Shown::in_scene) place = ControlPlace::picture;
  if (where == Shown::never) place = ControlPlace::parameter;
  return *this;
}

void Controls::group(std::string_view heading) {
  section_ = heading;
}

Control& Controls::add(std::string_view id, std::string_view label, ControlKind kind) {
  Control& control = controls_.emplace_back();
  control.id = id;
  control.label = label;
  control.kind = kind;
  control.section = section_;
  return control;
}

Control& Controls::button(std::string_view id, std::string_view label, Callback<void()> press) {
  Control& control = add(id, label, ControlKind::button);
  control.press = press;
  return control;
}

Control& Controls::slider(std::string_view id, std::string_view label, Callback<Range()> range,
                          Callback<double()> value, Callback<void(double)> set) {
  Control& control = add(id, label, ControlKind::slider);
  control.range = range;
  control.number = value;
  control.set_number = set;
  return control;
}

Control& Controls::toggle(std::string_view id, std::string_view label, Callback<bool()> value,
                          Callback<void(bool)> set) {
  Control& control = add(id, label, ControlKind::toggle);
  control.flag = value;
  control.set_flag = set;
  return control;
}

Control& Controls::choice(std::string_view id, std::string_view label, std::vector<Option> options,
                          Callback<std::string_view()> value,
                          Callback<void(std::string_view)> set) {
  Control& control = add(id, label, ControlKind::choice);
  control.options = std::move(options);
  control.chosen = value;
  control.choose = set;
  return control;
}

void Controls::place(ControlPlace place, std::size_t from) {
  for (std::size_t i = from; i < controls_.size(); ++i) controls_[i].place = place;
}

void Controls::place(ControlPlace place, std::string_view id) {
  for (Control& control : controls_) {
    if (control.id == id) control.place = place;
  }
}

void Controls::relabel(std::string_view id, std::string_view label) {
  for (Control& control : controls_) {
    if (control.id != id) continue;
    control.label = label;
    return;
  }
}

const Control* Controls::find(std::string_view id) const {
  const auto found = std::find_if(controls_.begin(), controls_.end(),
                                  [&](const Control& control) { return control.id == id; });
  return found == controls_.end() ? nullptr : &*found;
}

Error Controls::unknown_control_error(std::string_view id) const {
  std::string known_ids;
  for (const Control& control : controls_)
    append(known_ids, {known_ids.empty() ? "" : ", ", control.id});
  return {Kind::range, fill_verbatim(stage_texts::no_such_control,
                                     {{"id", in_quotes(id)}, {"names", known_ids}})};
}

// Reads the variable as a double. Integers are treated as signed, since no slider or enum exceeds
// the signed range.
double Controls::BoundVariable::read() const {
  const auto read_as = [this](auto number) {
    std::memcpy(&number, value, sizeof number);
    return static_cast<double>(number);
  };
  if (!is_integer) return read_as(double{});
  return bytes == 1   ? read_as(std::int8_t{})
         : bytes == 4 ? read_as(std::int32_t{})
                      : read_as(std::int64_t{});
}

void Controls::BoundVariable::write(double number) const {
  const auto store = [this](auto converted) { std::memcpy(value, &converted, sizeof converted); };
  if (!is_integer) return store(number);
  bytes == 1   ? store(static_cast<std::int8_t>(number))
  : bytes == 4 ? store(static_cast<std::int32_t>(number))
               : store(static_cast<std::int64_t>(number));
}

Control& Controls::slider(std::string_view id, std::string_view label, BoundVariable number,
                          const Range& range) {
  return slider(
      id, label, [range] { return range; }, [number] { return number.read(); },
      [number](double value) { number.write(value); });
}

Control& Controls::choice(std::string_view id, std::string_view label, BoundVariable value,
                          const Named* table, std::size_t count) {
  value.option_count = static_cast<std::uint16_t>(count);
  std::vector<Option> options;
  for (std::size_t i = 0; i < count; ++i) options.push_back({table[i].id, table[i].label});
  return choice(
      id, label, std::move(options),
      [value, table] { return std::string_view{table[static_cast<int>(value.read())].id}; },
      [value, table](std::string_view chosen) {
        for (int i = 0; i < value.option_count; ++i) {
          if (chosen == table[i].id) value.write(i);
        }
      });
}

std::optional<Error> Controls::validate(std::string_view id,
                                        const std::optional<Value>& value) const {
  const Control* control = find(id);
  if (!control) return unknown_control_error(id);
  if (value) {
    if (auto error = check_value(*control, *value)) return error;
  } else if (control->kind != ControlKind::button) {
    return validation_error(Kind::type, *control, stage_texts::is_no_button);
  }
  if (!control->is_enabled()) {
    return validation_error(
        Kind::range, *control,
        control->reason().empty() ? stage_texts::is_disabled : stage_texts::is_disabled_because);
  }
  return std::nullopt;
}

void Controls::apply_value(const Control& control, Value value) const {
  // Round to what a link would store. 0.30000000000000004 would give a different run than 0.3.
  if (double* number = std::get_if<double>(&value)) *number = std::round(*number * 1e6) / 1e6;
  const Value before = control.value();
  if (value == before) return;  // e.g., don't restart a node that is already up
  if (const double* number = std::get_if<double>(&value)) {
    control.set_number(*number);
  } else if (const bool* flag = std::get_if<bool>(&value)) {
    control.set_flag(*flag);
  } else {
    control.choose(*std::get_if<std::string>(&value));
  }
  if (control.value() == before) return;
  if (control.changed) control.changed();
  const std::optional<Effect> effect = control.declared_effect;
  if (reset_scene_ && (effect == Effect::resets_scene || effect == Effect::starts_over))
    reset_scene_();
}

std::optional<Error> Controls::set(std::string_view id, const Value& value) const {
  if (auto error = this->validate(id, value)) return error;
  apply_value(*find(id), value);
  return std::nullopt;
}

std::optional<Value> Controls::value_of(std::string_view id, std::string_view text) const {
  const Control* control = find(id);
  if (!control || control->kind == ControlKind::button) return std::nullopt;
  return parse_control_value(*control, std::string{text});
}

std::optional<Error> Controls::validate_text(std::string_view id, std::string_view text) const {
  if (const auto value = value_of(id, text)) return validate(id, *value);
  const Control* control = find(id);
  if (!control) return unknown_control_error(id);
  // The text didn't parse. Check it as a string, which always fails, to get the error that says
  // which values are allowed.
  Error error = *check_value(*control, Value{std::string{text}});
  error.given = rejected_input_text(in_quotes(text));
  return error;
}

std::optional<Error> Controls::set_text(std::string_view id, std::string_view text) const {
  if (auto error = validate_text(id, text)) return error;
  apply_value(*find(id), *value_of(id, text));
  return std::nullopt;
}

std::optional<Error> Controls::preset(std::string_view id, std::string_view text) const {
  const auto value = value_of(id, text);
  if (!value || check_value(*find(id), *value)) return validate_text(id, text);
  apply_value(*find(id), *value);
  return std::nullopt;
}

std::optional<Error> Controls::press(std::string_view id) const {
  if (auto error = this->validate(id, std::nullopt)) return error;
  find(id)->press();
  return std::nullopt;
}

}  // namespace microsims
