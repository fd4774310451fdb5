#include "write_a_node/model/node_state.hpp"

#include <algorithm>
#include <utility>

#include "stage/text/text.hpp"

namespace microsims::write_a_node_sim {
namespace {

// The index of the quotation mark that closes the string starting at `open`, or the text's size.
std::size_t end_of_string(std::string_view json, std::size_t open) {
  std::size_t i = open + 1;
  while (i < json.size() && json[i] != '"') i += json[i] == '\\' ? 2 : 1;
  return std::min(i, json.size());
}

std::vector<std::pair<std::string_view, std::string_view>> members_of(std::string_view object) {
  std::vector<std::pair<std::string_view, std::string_view>> members;
  if (!object.starts_with('{')) return members;
  for (const std::string_view part : json_parts(object)) {
    const std::size_t close = end_of_string(part, 0);
    if (close + 2 < part.size())
      members.emplace_back(part.substr(1, close - 1), part.substr(close + 2));
  }
  return members;
}

}  // namespace

std::vector<std::string_view> json_parts(std::string_view json) {
  std::vector<std::string_view> parts;
  if (!json.starts_with('[') && !json.starts_with('{')) return parts;
  int depth = 0;
  for (std::size_t i = 1, start = 1; i < json.size(); ++i) {
    const char sign = json[i];
    if (sign == '"') i = end_of_string(json, i);
    if (sign == '[' || sign == '{') ++depth;
    if (sign == ']' || sign == '}') --depth;
    if (depth > 0 || (depth == 0 && sign != ',')) continue;
    if (i > start) parts.push_back(json.substr(start, i - start));
    start = i + 1;
  }
  return parts;
}

std::string_view json_member(std::string_view object, std::string_view name) {
  for (const auto& [each, value] : members_of(object)) {
    if (each == name) return value;
  }
  return {};
}

std::vector<StateField> fields_of(std::string_view state) {
  const std::string_view shown = json_member(state, "shown");
  std::vector<StateField> fields;
  for (const auto& [name, value] : members_of(shown)) fields.push_back({std::string{name}, value});
  for (const auto& member : members_of(json_member(state, "disk"))) {
    // Not a structured binding, which Clang 14 can't capture.
    const std::string_view name = member.first, value = member.second;
    const auto same = std::find_if(fields.begin(), fields.end(), [&](const StateField& field) {
      return field.name == name && field.json == value;
    });
    if (same == fields.end()) {
      fields.push_back({phrase({"disk.", name}), value, true});
    } else {
      same->is_durable = true;
    }
  }
  return fields;
}

std::string with_sorted_keys(std::string_view json) {
  if (!json.starts_with('{') || !json.ends_with('}')) return std::string{json};
  std::vector<std::string_view> members = json_parts(json);
  std::sort(members.begin(), members.end());
  std::string sorted = "{";
  for (const std::string_view member : members)
    append(sorted, {sorted.size() > 1 ? "," : "", member});
  return sorted + '}';
}

std::string readable(std::string_view json) {
  std::string text;
  for (std::size_t i = 0; i < json.size(); ++i) {
    if (json[i] == '"') {
      const std::size_t open = std::exchange(i, end_of_string(json, i));
      text += json.substr(open + 1, i - open - 1);
      continue;
    }
    text += json[i];
    if (json[i] == ',' || json[i] == ':') text += ' ';
  }
  return text;
}

}  // namespace microsims::write_a_node_sim
