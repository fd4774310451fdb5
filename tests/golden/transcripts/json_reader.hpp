#pragma once
// Reads JSON as the sims write it, without spaces. Texts stay in their quotes, as they were written.

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// A value and its place in the text that it was read from, which has to outlive it.
struct JsonValue {
  std::string_view text;
  struct Member;
  std::vector<Member> members;  // of an array: "0", "1", ...

  bool is_array() const { return text.substr(0, 1) == "["; }
  bool is_object() const { return text.substr(0, 1) == "{"; }
  const JsonValue* find(std::string_view name) const;
};

struct JsonValue::Member {
  std::string name;
  JsonValue value;
};

inline const JsonValue* JsonValue::find(std::string_view name) const {
  const auto found = std::find_if(members.begin(), members.end(),
                                  [&](const Member& member) { return member.name == name; });
  return found == members.end() ? nullptr : &found->value;
}

/// Reads the value that begins at `at` and moves `at` behind it.
inline JsonValue read_json(const char*& at) {
  JsonValue value;
  const char* from = at;
  if (*from == '{' || *from == '[') {
    const char end = *from == '{' ? '}' : ']';
    for (++at; *at && *at != end; at += *at == ',') {
      std::string name = std::to_string(value.members.size());
      if (end == '}') {
        name = read_json(at).text;
        name = name.substr(1, name.size() - 2);
        at += *at == ':';
      }
      const char* before = at;
      value.members.push_back({std::move(name), read_json(at)});
      if (at == before) break;  // no JSON
    }
    at += *at != 0;
  } else if (*from == '"') {
    for (++at; *at && *at != '"'; ++at) at += *at == '\\' && at[1];
    at += *at != 0;
  } else {
    at += std::strcspn(at, ",:]}");
  }
  value.text = {from, static_cast<std::size_t>(at - from)};
  return value;
}
