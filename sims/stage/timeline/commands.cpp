#include "stage/timeline/commands.hpp"

#include <algorithm>

#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

// Each fault's command id and history label, indexed by Fault.
constexpr const char* fault_ids[] = {"drop", "delay", "duplicate"};
constexpr Text fault_labels[] = {stage_texts::dropped, stage_texts::delayed,
                                 stage_texts::duplicated};

// Parses a message id such as "m17".
std::optional<MessageNumber> parse_message_id(std::string_view text) {
  MessageNumber number = 0;
  if (text.size() < 2 || text.size() > 9 || text[0] != 'm') return std::nullopt;
  for (const char c : text.substr(1)) {
    if (c < '0' || c > '9') return std::nullopt;
    number = 10 * number + static_cast<MessageNumber>(c - '0');
  }
  return number;
}

std::string route_name(const Model& model, const Message& message) {
  return phrase(
      {model.message_kinds()[message.kind].id, ".", message.from + 1, ".", message.to + 1});
}

std::string ranked_name(std::string_view route, int rank) {
  return rank == 1 ? std::string{route} : phrase({route, ".", rank});
}

}  // namespace

bool are_same_moves(std::span<const TimedCommand> one, std::span<const TimedCommand> other) {
  return std::equal(one.begin(), one.end(), other.begin(), other.end(),
                    [](const TimedCommand& a, const TimedCommand& b) {
                      return a.at == b.at && a.command == b.command;
                    });
}

std::string lasting_name(const Model& model, const Message& message) {
  const std::string route = route_name(model, message);
  int rank = 1;
  for (const Message& other : model.record().messages()) {
    if (other.number < message.number && other.is_in_flight() && route_name(model, other) == route)
      ++rank;
  }
  return ranked_name(route, rank);
}

const Message* find_by_lasting_name(const Model& model, std::string_view name) {
  int rank = 0;
  for (const Message& message : model.record().messages()) {
    if (!message.is_in_flight()) continue;
    const std::string route = route_name(model, message);
    const bool is_on_route = name == route || name.starts_with(route + '.');
    if (is_on_route && name == ranked_name(route, ++rank)) return &message;
  }
  return nullptr;
}

const Message& targeted_message(const Model& model, const Command& fault_command) {
  return *model.record().find(*parse_message_id(text_of(*fault_command.value)));
}

std::string history_label(const Model& model, const Command& command) {
  if (const auto fault = fault_of(command.id)) {
    return fill(fault_labels[static_cast<int>(*fault)],
                {{"message", model.description_of(targeted_message(model, command))}});
  }
  return command_label(*model.controls().find(command.id), command.value);
}

std::string text_of(const Value& value) {
  if (const double* number = std::get_if<double>(&value)) return number_text(*number, 9);
  if (const bool* flag = std::get_if<bool>(&value)) return *flag ? "true" : "false";
  return *std::get_if<std::string>(&value);
}

std::string command_label(const Control& control, const std::optional<Value>& value) {
  if (!value) return control.label;
  std::string text = text_of(*value);
  if (const bool* flag = std::get_if<bool>(&*value))
    text = *flag ? stage_texts::on : stage_texts::off;
  for (const Option& option : control.options) {
    if (option.id == text) text = option.label;
  }
  return labeled(control.label, text);
}

const char* id_of(Fault fault) {
  return fault_ids[static_cast<int>(fault)];
}

std::optional<Fault> fault_of(std::string_view id) {
  for (int i = 0; i < 3; ++i) {
    if (id == fault_ids[i]) return static_cast<Fault>(i);
  }
  return std::nullopt;
}

std::optional<std::string> why_fault_not_allowed(const Model& model, MessageNumber number,
                                                 Fault fault) {
  const Message* message = model.record().find(number);
  if (!message) return fill_verbatim(stage_texts::no_such_message, {{"number", number}});
  switch (message->fate) {
    case Delivery::in_flight: {
      const auto why = model.why_fault_not_allowed(*message, fault);
      // If the model gave the base class's default reason, which is always in English, return a
      // translatable one instead.
      if (why == model.Model::why_fault_not_allowed(*message, fault))
        return std::string{stage_texts::cannot_disturb};
      return why;
    }
    case Delivery::arrived:
    case Delivery::refused:
      return fill_verbatim(stage_texts::arrived_already, {{"number", number}});
    case Delivery::lost:
    case Delivery::dropped:
      break;
  }
  return fill_verbatim(stage_texts::lost_already, {{"number", number}});
}

std::optional<Error> validate_fault(const Model& model, Fault fault,
                                    const std::optional<Value>& message_id) {
  const std::string* text = message_id ? std::get_if<std::string>(&*message_id) : nullptr;
  const auto number = text ? parse_message_id(*text) : std::nullopt;
  if (!number) {
    return Error{text ? Error::Kind::range : Error::Kind::type,
                 fill(stage_texts::takes_message, {{"id", id_of(fault)}}),
                 text ? rejected_input_text(in_quotes(*text)) : std::string{}};
  }
  if (const auto why = why_fault_not_allowed(model, *number, fault))
    return Error{Error::Kind::range, *why};
  return std::nullopt;
}

std::optional<Error> validate_command(const Model& model, const Command& command) {
  const auto fault = fault_of(command.id);
  return fault ? validate_fault(model, *fault, command.value)
               : model.controls().validate(command.id, command.value);
}

namespace {

std::optional<Milliseconds> wait_for(const Model& model, std::string_view control,
                                     bool (*may_pass)(const Model&)) {
  const Control* found = model.controls().find(control);
  if (!found) return std::nullopt;
  if (found->is_enabled()) return 0ms;
  constexpr double step_seconds = 0.1;
  constexpr int most_steps = 80;
  const auto ahead = model.copy();
  for (int step = 0; step < most_steps && ahead->moving() && may_pass(*ahead); ++step) {
    ahead->advance(step_seconds * ahead->time_scale());
    if (ahead->controls().find(control)->is_enabled()) return ahead->now() - model.now();
  }
  return std::nullopt;
}

}  // namespace

std::optional<Milliseconds> time_until_enabled(const Model& model, std::string_view control) {
  return wait_for(model, control, [](const Model&) { return true; });
}

std::optional<Milliseconds> animation_before(const Model& model, std::string_view control) {
  return wait_for(model, control, [](const Model& ahead) {
    return !ahead.is_playing_run() && ahead.moment().empty();
  });
}

void apply_command(Model& model, const Command& command) {
  model.record_command(command.id, command.value, history_label(model, command));
  if (const auto fault = fault_of(command.id)) {
    model.inject_fault(targeted_message(model, command), *fault);
  } else if (command.value) {
    (void)model.controls().set(command.id, *command.value);
  } else {
    (void)model.controls().press(command.id);
  }
}

}  // namespace microsims
