#include "program.hpp"

#include <algorithm>
#include <array>

#include "../text/fill.hpp"
#include "text/error.hpp"

namespace distributed::workload {
namespace {

constexpr std::array<std::string_view, 4> call_names{"begin", "start", "message", "timer"};
constexpr std::array<std::string_view, 4> failure_names{"error", "steps", "memory", "internal"};

void add_field(std::string& line, std::string_view field) {
  line.append("\t").append(field);
}

void add_last_field(std::string& line, std::string field) {
  std::replace(field.begin(), field.end(), '\n', ' ');
  add_field(line, field);
}

std::optional<std::uint64_t> take_count(std::string_view& line) {
  const auto number = whole_number(take_until(line, '\t'));
  if (!number || *number < 0) return std::nullopt;
  return static_cast<std::uint64_t>(*number);
}

bool parse_send(std::string_view line, Effects& effects) {
  Effects::Send send;
  send.dest = take_until(line, '\t');
  send.body.json = take_until(line, '\t');
  if (!send.body.json.starts_with('{') || !send.body.json.ends_with('}')) return false;
  while (!line.empty()) {
    const std::string_view name = take_until(line, '\t');
    const std::string_view json = take_until(line, '\t');
    if (json.empty()) return false;
    send.body.members.push_back({std::string(name), std::string(json)});
  }
  effects.sent.push_back(std::move(send));
  return true;
}

bool parse_failure(std::string_view line, Effects& effects) {
  const auto name = std::find(failure_names.begin(), failure_names.end(), take_until(line, '\t'));
  const auto number = take_count(line);
  if (name == failure_names.end() || !number || *number > UINT32_MAX) return false;
  effects.failure = Failure{static_cast<Failure::Kind>(name - failure_names.begin()),
                            static_cast<std::uint32_t>(*number), std::string(line)};
  return true;
}

bool parse_effect(std::string_view line, Effects& effects) {
  const std::string_view word = take_until(line, '\t');
  if (word == "send") return parse_send(line, effects);
  if (word == "fail") return parse_failure(line, effects);
  if (word == "log") {
    effects.log.emplace_back(line);
    return true;
  }
  if (word == "state") {
    effects.state = line;
    return true;
  }
  if (word == "unsupported") {
    effects.unsupported = line;
    return true;
  }
  const auto id = take_count(line);
  if (word == "steps" && id && line.empty()) {
    effects.steps = *id;
    return true;
  }
  if (word == "clear" && id && line.empty()) {
    effects.cleared.push_back(*id);
    return true;
  }
  const auto after = take_count(line);
  if (word != "set" || !id || !after || !line.empty()) return false;
  effects.set.push_back({*id, simulation::milliseconds(static_cast<double>(*after))});
  return true;
}

}  // namespace

std::string node_name(std::uint32_t node) {
  return 'n' + std::to_string(node + std::uint64_t{1});
}

std::string call_text(const Call& call) {
  std::string line(call_names.at(call.kind));
  if (call.kind == Call::begin) {
    for (std::uint32_t node = 0; node < call.nodes; ++node) add_field(line, node_name(node));
    if (call.observe) add_field(line, "observe");
    return line;
  }
  add_field(line, node_name(call.node));
  add_field(line, std::to_string(call.now / 1000));
  add_field(line, std::to_string(call.seed));
  if (call.kind == Call::timer) add_field(line, std::to_string(call.timer_id));
  if (call.kind == Call::message) {
    if (!call.body) throw_invalid_argument("Call: a message needs a body");
    add_field(line, call.src);
    add_field(line, call.body->json);
  }
  return line;
}

std::string effects_text(const Effects& effects) {
  std::string text;
  const auto begin_line = [&](std::string_view word) {
    text.append(text.empty() ? "" : "\n").append(word);
  };
  for (const Effects::Send& send : effects.sent) {
    begin_line("send");
    add_field(text, send.dest);
    add_field(text, send.body.json);
    for (const Body::Member& member : send.body.members) {
      add_field(text, member.name);
      add_field(text, member.json);
    }
  }
  for (const Effects::Timer& timer : effects.set) {
    begin_line("set");
    add_field(text, std::to_string(timer.id));
    add_field(text, std::to_string(timer.after > 0 ? (timer.after - 1) / 1000 + 1 : 0));
  }
  for (const std::uint64_t id : effects.cleared) {
    begin_line("clear");
    add_field(text, std::to_string(id));
  }
  for (const std::string& line : effects.log) {
    begin_line("log");
    add_last_field(text, line);
  }
  if (!effects.state.empty()) {
    begin_line("state");
    add_last_field(text, effects.state);
  }
  if (effects.steps > 0) {
    begin_line("steps");
    add_field(text, std::to_string(effects.steps));
  }
  if (!effects.unsupported.empty()) {
    begin_line("unsupported");
    add_last_field(text, effects.unsupported);
  }
  if (effects.failure) {
    begin_line("fail");
    add_field(text, failure_names[effects.failure->kind]);
    add_field(text, std::to_string(effects.failure->line));
    add_last_field(text, effects.failure->text);
  }
  return text;
}

Effects parse_effects(std::string_view text) {
  Effects effects;
  while (!text.empty() && !effects.failure) {
    const std::string_view line = take_until(text, '\n');
    if (!line.empty() && !parse_effect(line, effects)) {
      effects.failure = Failure{.text = std::string(line)};
    }
  }
  return effects;
}

}  // namespace distributed::workload
