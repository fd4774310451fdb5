#include "body.hpp"

#include <algorithm>

#include "text/error.hpp"

namespace distributed::workload {
namespace {

// Without an escape, a quote would end the string early and the rest would be read as JSON.
void check_plain(std::string_view text) {
  const auto needs_escape = [](unsigned char letter) {
    return letter < ' ' || letter == '"' || letter == '\\';
  };
  if (std::none_of(text.begin(), text.end(), needs_escape)) return;
  throw_invalid_argument("Body: \"", text, "\" would need JSON escaping");
}

}  // namespace

Body Body::of(std::string_view type) {
  check_plain(type);
  return Body{}.with("type", '"' + std::string(type) + '"');
}

Body Body::with(std::string_view name, std::string_view json_value) const {
  check_plain(name);
  if (!json.ends_with('}')) throw_invalid_argument("Body: its JSON isn't an object");
  Body body = *this;
  body.json.pop_back();
  body.json.append(body.json.size() > 1 ? ",\"" : "\"").append(name).append("\":");
  body.json.append(json_value).append("}");
  body.members.push_back({std::string(name), std::string(json_value)});
  return body;
}

Body Body::with(std::string_view name, std::int64_t value) const {
  return with(name, std::to_string(value));
}

std::string_view Body::type() const {
  const std::string_view text = member("type");
  return text.size() >= 2 && text.front() == '"' ? text.substr(1, text.size() - 2) : "";
}

std::string_view Body::member(std::string_view name) const {
  for (const Member& candidate : members) {
    if (candidate.name == name) return candidate.json;
  }
  return {};
}

std::optional<std::int64_t> Body::number(std::string_view name) const {
  return whole_number(member(name));
}

std::optional<std::int64_t> whole_number(std::string_view text) {
  const bool negative = text.starts_with('-');
  if (negative) text.remove_prefix(1);
  if (text.empty() || text.size() > 18) return std::nullopt;
  std::int64_t value = 0;
  for (const char digit : text) {
    if (digit < '0' || digit > '9') return std::nullopt;
    value = value * 10 + (digit - '0');
  }
  return negative ? -value : value;
}

std::string json_list(const std::vector<std::string>& items) {
  std::string list = "[";
  for (const std::string& item : items) list.append(list.size() > 1 ? "," : "").append(item);
  return list + ']';
}

std::optional<std::vector<std::string_view>> json_items(std::string_view list) {
  if (!list.starts_with('[') || !list.ends_with(']')) return std::nullopt;
  list = list.substr(1, list.size() - 2);
  std::vector<std::string_view> items;
  std::size_t begin = 0;
  int depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const char letter = list[i];
    if (quoted) {
      if (letter == '\\') ++i;
      quoted = letter != '"';
    } else if (letter == '"') {
      quoted = true;
    } else if (letter == '[' || letter == '{') {
      ++depth;
    } else if (letter == ']' || letter == '}') {
      --depth;
    } else if (letter == ',' && depth == 0) {
      items.push_back(list.substr(begin, i - begin));
      begin = i + 1;
    }
  }
  if (!list.empty()) items.push_back(list.substr(begin));
  return items;
}

bool is_definite(std::int64_t code) {
  for (const int definite : {1, 10, 11, 12, 14, 20, 21, 22, 30}) {
    if (code == definite) return true;
  }
  return false;
}

}  // namespace distributed::workload
