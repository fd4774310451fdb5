#include "stage/model/text.hpp"

namespace microsims {

bool is_listed(std::string_view name, std::string_view list) {
  while (!list.empty()) {
    if (take_until(list, ',') == name) return true;
  }
  return false;
}

std::string shortened(std::string_view text) {
  constexpr std::size_t longest = 60;
  if (text.size() <= longest) return std::string{text};
  std::size_t end = longest - 1;
  // Not within a character of several bytes.
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) --end;
  return phrase({text.substr(0, end), "…"});
}

std::string quoted(std::string_view text) {
  return phrase({"'", shortened(text), "'"});
}

}  // namespace microsims
