#pragma once
// Validates, describes and applies commands (model/command.hpp).

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "stage/model/model.hpp"

namespace microsims {

struct TimedCommand {
  Milliseconds at = 0ms;
  Command command;
  bool continues_gesture = false;  // Undo takes it back together with what came before
  std::string message{};           // for a fault, the lasting_name() of its message
  Milliseconds dragged_for = 0ms;  // for the last value of a slider's drag, how long ago that began
};

/// Whether both have the same commands at the same times.
bool are_same_moves(std::span<const TimedCommand> one, std::span<const TimedCommand> other);

/// A move of a link that today's model can't make. It stays with the run, so that sharing doesn't lose it.
struct UnmadeMove {
  Milliseconds at = 0ms;
  std::size_t applied = 0;  // how many commands of the log come before it
  Command command;
};

/// Formats a value as plain text: "9", "true", "leaderless".
std::string text_of(const Value& value);

/// How the history lists a command: "Simulate Write", "W (write quorum): 3".
std::string command_label(const Control& control, const std::optional<Value>& value);
/// The same for any valid command, including a fault.
std::string history_label(const Model& model, const Command& command);

/// The command id of a fault: "drop", "delay" or "duplicate".
const char* id_of(Fault fault);
/// The fault with that command id, if there is one.
std::optional<Fault> fault_of(std::string_view id);
/// The message that a valid fault command names.
const Message& targeted_message(const Model& model, const Command& fault_command);

/// Names a message in flight by its kind, its sender's lane and its receiver's, which outlast a change in
/// numbering: "write.1.3". If earlier ones are alike, it adds its rank among them: "write.1.3.2".
std::string lasting_name(const Model& model, const Message& message);
/// The message in flight with that name, or null.
const Message* find_by_lasting_name(const Model& model, std::string_view name);

/// Explains why the fault can't be injected into that message. Empty if it can.
std::optional<std::string> why_fault_not_allowed(const Model& model, MessageNumber number,
                                                 Fault fault);
/// Checks that a fault command names a message, and that the fault can be injected into it.
std::optional<Error> validate_fault(const Model& model, Fault fault,
                                    const std::optional<Value>& message_id);

/// Checks a fault, or a command for one of the model's controls.
std::optional<Error> validate_command(const Model& model, const Command& command);

/// How long the model must run before this control is enabled, if that takes no more than a few seconds
/// of playback.
std::optional<Milliseconds> time_until_enabled(const Model& model, std::string_view control);
/// The same, but only if that wait is an animation: neither a run (Model::is_playing_run()) nor the
/// reader's turn (Model::moment()).
std::optional<Milliseconds> animation_before(const Model& model, std::string_view control);

/// Adds a command to the model's event log and carries it out. The command must be valid.
void apply_command(Model& model, const Command& command);

}  // namespace microsims
