#include "stage/text/script.hpp"

namespace microsims {
namespace {

bool is_one_of(char32_t character, std::u16string_view candidates) {
  for (const char32_t code_point : candidates) {
    if (code_point == character) return true;
  }
  return false;
}

constexpr bool is_digit(char32_t character) {
  return character >= '0' && character <= '9';
}

bool may_break_between(char32_t before, char32_t after) {
  if (!is_cjk(before) && !is_cjk(after)) return false;
  if (is_one_of(after, u"，。、；：？！）》」』】”’…·,.;:?!)%×°\u00a0 ")) return false;
  if (is_one_of(before, u"（《「『【“‘($\u00a0")) return false;
  return !(is_digit(before) || is_digit(after)) || !is_letter_or_digit(before) ||
         !is_letter_or_digit(after);
}

}  // namespace

char32_t take_character(std::string_view& text) {
  if (text.empty()) return 0;
  char32_t character = static_cast<unsigned char>(text[0]);
  // Strip the bits of the first byte that encode the length of the UTF-8 sequence.
  if (character >= 0xc0) character &= character < 0xe0 ? 0x1f : 0x0f;
  for (text.remove_prefix(1); !text.empty() && is_continuation_byte(text[0]);
       text.remove_prefix(1)) {
    character = character << 6 | static_cast<char32_t>(text[0] & 0x3f);
  }
  return character;
}

char32_t first_character(std::string_view text) {
  return take_character(text);
}

char32_t last_character(std::string_view text) {
  std::size_t at = text.size();
  while (at > 0 && is_continuation_byte(text[--at])) continue;
  return first_character(text.substr(at));
}

bool is_letter_or_digit(char32_t character) {
  if (character < 0xc0) return is_digit(character) || (character | 32) - 'a' < 26;
  if (character < 0x2000) return character != U'×';  // accented Latin, Greek, Cyrillic, etc.
  return character >= 0x3040 && character < 0xfe00;  // Japanese, Chinese and Korean
}

bool continues_word(char32_t character) {
  return is_letter_or_digit(character) && !is_cjk(character);
}

std::size_t unbreakable_length(std::string_view text) {
  std::string_view rest = text;
  for (char32_t before = take_character(rest); !rest.empty(); before = take_character(rest)) {
    if (may_break_between(before, first_character(rest))) break;
  }
  return text.size() - rest.size();
}

}  // namespace microsims
