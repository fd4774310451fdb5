#include "stage/migrations/stored_link.hpp"

#include <algorithm>
#include <utility>

#include "stage/link/link_format.hpp"

namespace microsims {
namespace {

// `entry` is a parameter or a command: "n=5", "heal".
bool entry_matches(std::string_view entry, std::string_view pattern) {
  const std::string_view id = take_until(entry, '=');
  while (!pattern.empty()) {
    std::string_view wanted = take_until(pattern, ',');
    if (!matches_any(id, take_until(wanted, '='))) continue;
    if (wanted.empty() || matches_any(entry, wanted)) return true;
  }
  return false;
}

std::string_view value_in(std::string_view entry) {
  take_until(entry, '=');
  return entry;
}

}  // namespace

bool StoredLink::Move::is(std::string_view pattern) const {
  return entry_matches(command, pattern);
}

std::string_view StoredLink::Move::id() const {
  return std::string_view{command}.substr(0, command.find('='));
}

std::string_view StoredLink::Move::value() const {
  return value_in(command);
}

StoredLink::StoredLink(std::string_view query) {
  if (query.starts_with('?')) query.remove_prefix(1);
  while (!query.empty()) parameters_.emplace_back(take_until(query, '&'));
  const std::string commands = with_plain_separators(value_of("do"));
  for (std::string_view rest = commands; !rest.empty();) {
    const std::string_view entry = take_until(rest, ',');
    const std::size_t time = std::min(entry.rfind('@'), entry.size());
    moves_.push_back({std::string{entry.substr(0, time)}, std::string{entry.substr(time)}});
  }
}

std::string StoredLink::query() const {
  std::string commands;
  for (const Move& move : moves_)
    append(commands, {commands.empty() ? "" : ",", move.command, move.time});
  std::string text;
  bool has_written_moves = false;
  for (const std::string& parameter : parameters_) {
    if (!text.empty()) text += '&';
    if (!has_written_moves && entry_matches(parameter, "do")) {
      append(text, {"do=", commands});
      has_written_moves = true;
    } else {
      text += parameter;
    }
  }
  return text;
}

bool StoredLink::has(std::string_view pattern) const {
  return std::any_of(parameters_.begin(), parameters_.end(),
                     [pattern](const std::string& each) { return entry_matches(each, pattern); });
}

bool StoredLink::has_move(std::string_view pattern) const {
  return std::any_of(moves_.begin(), moves_.end(),
                     [pattern](const Move& move) { return move.is(pattern); });
}

std::string_view StoredLink::value_of(std::string_view name) const {
  for (const std::string& parameter : parameters_) {
    if (entry_matches(parameter, name)) return value_in(parameter);
  }
  return {};
}

void StoredLink::set(std::string_view name, std::string_view value) {
  std::string parameter = phrase({name, "=", value});
  for (std::string& each : parameters_) {
    if (!entry_matches(each, name)) continue;
    each = std::move(parameter);
    return;
  }
  parameters_.push_back(std::move(parameter));
}

void StoredLink::drop(std::string_view pattern) {
  std::erase_if(parameters_,
                [pattern](const std::string& each) { return entry_matches(each, pattern); });
}

void StoredLink::retire(std::string_view ids) {
  drop(ids);
  append(retired_, {ids, ","});
}

void StoredLink::rewrite_moves(Callback<std::string(const Move&)> rewrite) {
  std::vector<Move> rewritten;
  for (const Move& move : moves_) {
    const std::string commands = rewrite(move);
    for (std::string_view rest = commands; !rest.empty();)
      rewritten.push_back({std::string{take_until(rest, ',')}, move.time});
  }
  moves_ = std::move(rewritten);
}

void StoredLink::replace_move(std::string_view pattern, std::string_view commands) {
  rewrite_moves([&pattern, &commands](const Move& move) {
    return move.is(pattern) ? std::string{commands} : move.command;
  });
}

void StoredLink::extend(Milliseconds time) {
  if (const auto end = parse_link_time(value_of("at")))
    set("at", format_link_time(std::min(*end + time, max_link_time)));
}

}  // namespace microsims
