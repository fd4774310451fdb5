#include "stage/text/figures.hpp"

#include "stage/text/script.hpp"
#include "stage/text/wording.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

constexpr std::string_view all_digits = "0123456789";

struct Separators {
  std::string_view decimal = ".", thousands = ",";
};

// Whether the text has no letters. Everything from U+2400 up counts as a letter, including brackets
// such as ⟦, because it can only have come from a translation.
bool has_only_numbers_and_symbols(std::string_view text) {
  while (!text.empty()) {
    const char32_t character = take_character(text);
    if (character >= 0x2400 || (character > '9' && is_letter_or_digit(character))) return false;
  }
  return true;
}

// Localizes a sequence of digits, periods and commas. Anything but a plain number is left
// unchanged, such as "007", "1.2.3" or "1,5".
std::string localize_digits(std::string_view number, const Separators& separators) {
  std::string_view fraction = number;
  const std::string_view whole = take_until(fraction, '.');
  const bool is_plain = number.find(',') == number.npos && fraction.find('.') == number.npos &&
                        number.back() != '.' && (whole.size() == 1 || whole[0] != '0');
  // If "." separates thousands, take "12.345" to be an integer that is already localized. It can't
  // be a fraction, since sims show values of 10 or more with two decimals at most.
  const bool already_localized =
      separators.thousands == "." && fraction.size() == 3 && whole.size() > 1;
  const bool is_hash = whole.size() > 9;  // assume so for ten or more digits
  if (!is_plain || already_localized || is_hash) return std::string{number};
  // With a period as the separator, "1.000" would pass for a fraction, so four digits stay together.
  const bool is_grouped = whole.size() > 4 || separators.thousands == ",";
  std::string text;
  for (std::size_t i = 0; i < whole.size(); ++i) {
    if (i > 0 && is_grouped && (whole.size() - i) % 3 == 0) text += separators.thousands;
    text += whole[i];
  }
  if (!fraction.empty()) append(text, {separators.decimal, fraction});
  return text;
}

std::string localize_numbers_in(std::string_view rest, const Separators& separators) {
  if (!has_only_numbers_and_symbols(rest)) return std::string{rest};
  std::string text;
  for (std::size_t at; (at = rest.find_first_of(all_digits)) != rest.npos;) {
    text += rest.substr(0, at);
    rest.remove_prefix(at);
    std::string_view digits = rest.substr(0, rest.find_first_not_of("0123456789.,"));
    while (digits.ends_with(',')) digits.remove_suffix(1);
    rest.remove_prefix(digits.size());
    text += localize_digits(digits, separators);
  }
  return text += rest;
}

}  // namespace

bool is_translated() {
  return active_string_table() != nullptr;
}

bool has_long_number(std::string_view text) {
  // Every text in every frame comes through here. Checking each run of four from its end lets a
  // character that isn't a digit rule out the three runs after it too.
  constexpr std::size_t length = 4;
  for (std::size_t start = 0; start + length <= text.size();) {
    std::size_t end = start + length;
    while (text[end - 1] >= '0' && text[end - 1] <= '9') {
      if (--end == start) return true;
    }
    start = end;
  }
  return false;
}

std::string localize_number(std::string_view text) {
  if (const StringTable* table = active_string_table())
    return localize_numbers_in(text, {table->decimal(), table->thousands()});
  return has_long_number(text) ? localize_numbers_in(text, {}) : std::string{text};
}

std::string percent_text(double share, int decimals) {
  return fill(stage_texts::in_percent, {{"value", number_text(100 * share, decimals)}});
}

}  // namespace microsims
