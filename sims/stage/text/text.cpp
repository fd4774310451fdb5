#include "stage/text/text.hpp"

#include "stage/text/script.hpp"

namespace microsims {

bool matches_any(std::string_view name, std::string_view patterns) {
  while (!patterns.empty()) {
    const std::string_view pattern = take_until(patterns, ',');
    if (pattern.ends_with('*') ? name.starts_with(pattern.substr(0, pattern.size() - 1))
                               : name == pattern)
      return true;
  }
  return false;
}

bool is_listed(std::string_view name, std::string_view list) {
  while (!list.empty()) {
    if (take_until(list, ',') == name) return true;
  }
  return false;
}

std::string shortened(std::string_view text) {
  constexpr std::size_t max_characters = 60;
  std::size_t characters = 0, end = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    // Allow at most four bytes per character, even in malformed UTF-8.
    if (is_continuation_byte(text[at]) && at < 4 * characters) continue;
    if (++characters == max_characters) end = at;
    if (characters > max_characters) return phrase({text.substr(0, end), "…"});
  }
  return std::string{text};
}

std::string in_quotes(std::string_view text) {
  return phrase({"'", shortened(text), "'"});
}

}  // namespace microsims
