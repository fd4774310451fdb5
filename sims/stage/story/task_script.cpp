#include "stage/story/task_script.hpp"

#include <algorithm>

namespace microsims {
namespace {

bool is_wait(std::string_view word) {
  return word.starts_with('+') || word.starts_with('.') || word.starts_with('@');
}

}  // namespace

std::optional<Command> command_in(std::string_view word, const Model& model) {
  if (is_wait(word)) return std::nullopt;
  const std::string id{take_until(word, '=')};
  if (fault_of(id)) return Command{id, std::string{word}};
  if (!model.controls().find(id)) return std::nullopt;
  return Command{id, word.empty() ? std::nullopt : model.controls().value_of(id, word)};
}

std::string word_for(const Command& command) {
  return command.value ? phrase({command.id, "=", text_of(*command.value)}) : command.id;
}

std::vector<Command> moves_in(const tasks::Task& task, const Model& model) {
  std::vector<Command> moves;
  for (const Control& control : model.controls().all()) {
    if (!task.uses(control.id) || !control.is_enabled()) continue;
    const auto add = [&](const Value& value) {
      if (value != control.value()) moves.push_back({control.id, value});
    };
    if (control.kind == ControlKind::button) moves.push_back({control.id, std::nullopt});
    if (control.kind == ControlKind::toggle) add(!control.flag());
    for (const Option& option : control.choices()) add(option.id);
    if (control.kind != ControlKind::slider) continue;
    const auto [min, max, step] = control.range();
    for (int i = 0; min + i * step <= max; ++i) add(min + i * step);
  }
  for (const Message& message : model.record().messages()) {
    for (const Fault fault : {Fault::drop, Fault::delay, Fault::duplicate}) {
      if (task.uses(id_of(fault)) && !why_fault_not_allowed(model, message.number, fault))
        moves.push_back({id_of(fault), phrase({"m", message.number})});
    }
  }
  return moves;
}

TaskScript::TaskScript(std::string_view text, const Model& model)
    : text_(text), since_(model.now()), marks_before_command_(model.record().total_marks()) {}

Milliseconds TaskScript::play(Timeline& timeline, Milliseconds time) {
  while (!at_end()) {
    if (!is_wait(word())) {
      issue(timeline);
    } else if (!wait(timeline, time)) {
      break;
    }
    if (at_end()) break;
    next_ += word().size() + 1;
    since_ = timeline.now();
  }
  return time;
}

std::string_view TaskScript::word() const {
  std::string_view rest = std::string_view{text_}.substr(next_);
  return take_until(rest, ' ');
}

void TaskScript::issue(Timeline& timeline) {
  if (word().empty()) return;
  const Model& model = timeline.model();
  std::optional<Command> command = command_in(word(), model);
  if (!command) return fail();
  const Control* control = model.controls().find(command->id);
  if (control && command->value && control->value() == *command->value) return;
  if (validate_command(model, *command)) return fail();
  marks_before_command_ = model.record().total_marks();
  timeline.append(std::move(*command));
}

// Returns whether the wait is over.
bool TaskScript::wait(Timeline& timeline, Milliseconds& time) {
  const std::string_view kind = word().substr(0, 1), argument = word().substr(1);
  if (kind == "+") {
    Milliseconds length = 0ms;
    for (const char digit : argument) length = 10 * length + Milliseconds{digit - '0'};
    const Milliseconds step = std::min(time, since_ + length - timeline.now());
    timeline.wait_until(timeline.now() + step);
    time -= step;
    return timeline.now() == since_ + length;
  }
  // A wait is checked only at multiples of this, so that it ends at the same time however the run is
  // divided into steps.
  constexpr Milliseconds check_interval = 20ms;
  while (true) {
    const Model& model = timeline.model();
    const Milliseconds before = model.now();
    if (before % check_interval == 0ms || !model.moving()) {
      const tasks::Attempt since_command{model.record().marks_since(marks_before_command_)};
      if (kind == "@" && since_command.count(argument) > 0) return true;
      if (!model.moving() || before - since_ >= longest_wait) break;
    }
    if (time == 0ms) return false;
    timeline.advance(std::min(time, check_interval - before % check_interval));
    time -= timeline.now() - before;
  }
  if (kind == "@") fail();
  return true;
}

void TaskScript::fail() {
  failure_ = word();
  next_ = text_.size();
}

}  // namespace microsims
