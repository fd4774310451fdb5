#include "stage/text/glossary.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "stage/glossary_data.hpp"
#include "stage/text/script.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/wording.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

constexpr bool is_ascii_word_character(char code_point) {
  return (code_point >= 'a' && code_point <= 'z') || (code_point >= 'A' && code_point <= 'Z') ||
         code_point == '-' || (code_point >= '0' && code_point <= '9');
}

// A case-insensitive letter index from 1 to 26.
constexpr std::size_t letter_index(char code_point) {
  return static_cast<std::size_t>(code_point & 31);
}

// For each letter, the index in `spellings` of the first entry that starts with it. This speeds up
// the search, which runs for every word of every line.
constexpr auto first_spelling_by_letter = [] {
  std::array<std::uint16_t, 33> first{};
  for (const Spelling& spelling : spellings) {
    for (std::size_t letter = letter_index(spelling.text[0]) + 1; letter < first.size(); ++letter) {
      ++first[letter];
    }
  }
  return first;
}();

bool starts_with_term(std::string_view line, std::string_view spelling) {
  if (line.size() < spelling.size()) return false;
  const char first = spelling[0];
  // Also accept a capitalized first letter.
  if (line[0] != first && !(first >= 'a' && line[0] == first - 'a' + 'A')) return false;
  return line.substr(1, spelling.size() - 1) == spelling.substr(1) &&
         (line.size() == spelling.size() || !is_ascii_word_character(line[spelling.size()]));
}

// Everyday words such as "term" and "round" count only when they are the whole text, which is how a
// story looks up a [[marked]] phrase.
bool counts_as_term(std::size_t entry, std::string_view spelling, std::string_view line) {
  return !is_only_marked[entry] || spelling.size() == line.size();
}

// The translation of a glossary entry, or null if the active table translates no terms.
const StringTable::Term* translated_term(std::size_t entry) {
  const StringTable* table = active_string_table();
  return table && !table->terms().empty() ? &table->terms()[entry] : nullptr;
}

bool would_form_one_word(std::string_view before, std::string_view after) {
  const auto is_word_character = [](char32_t code_point) {
    return code_point == '-' || continues_word(code_point);
  };
  return is_word_character(last_character(before)) && is_word_character(first_character(after));
}

// Updates `best` if this spelling occurs earlier in the line, or at the same place and is longer.
void find_spelling(std::string spelling, std::size_t entry, std::string_view line, std::size_t from,
                   FoundTerm& best) {
  if (spelling.empty() || !counts_as_term(entry, spelling, line)) return;
  for (std::size_t at = line.find(spelling, from); at != line.npos;
       at = line.find(spelling, at + 1)) {
    if (would_form_one_word(line.substr(0, at), spelling) ||
        would_form_one_word(spelling, line.substr(at + spelling.size())))
      continue;
    if (best.length == 0 || at < best.at || (at == best.at && spelling.size() > best.length)) {
      best = {at, spelling.size(), entry};
    }
    break;
  }
  // Also try it capitalized. For a to z and à to þ, upper and lower case differ by one bit.
  const char32_t first = first_character(spelling);
  if ((first >= 'a' && first <= 'z') || (first >= U'à' && first <= U'þ')) {
    // That bit is in byte 0 of an ASCII letter, and in byte 1 of a two-byte UTF-8 letter.
    spelling[first > 'z'] ^= 32;
    find_spelling(std::move(spelling), entry, line, from, best);
  }
}

FoundTerm find_translated_term(std::string_view line, std::size_t from) {
  const std::vector<StringTable::Term>& terms = active_string_table()->terms();
  FoundTerm best;
  for (std::size_t entry = 0; entry < terms.size(); ++entry) {
    for (std::string_view rest = terms[entry].spellings; !rest.empty();) {
      find_spelling(std::string{take_until(rest, ',')}, entry, line, from, best);
      while (rest.starts_with(' ')) rest.remove_prefix(1);
    }
  }
  for (const auto& [text, entry] : spellings) {
    if (terms[entry].spellings.empty()) find_spelling(text, entry, line, from, best);
  }
  return best;
}

}  // namespace

std::string_view definition_of(std::size_t entry) {
  const StringTable::Term* term = translated_term(entry);
  if (term && !term->means.empty()) return term->means;
  return glossary_entries[entry].means;
}

std::string explanation_of(std::size_t entry) {
  const std::string_view english = glossary_entries[entry].term;
  const StringTable::Term* term = translated_term(entry);
  std::string_view variants = term && !term->spellings.empty() ? term->spellings : english;
  const std::string_view name = take_until(variants, ',');
  const bool same_as_english = std::equal(name.begin(), name.end(), english.begin(), english.end(),
                                          [](char a, char b) { return (a | 32) == (b | 32); });
  if (same_as_english) return labeled(name, definition_of(entry));
  return fill(stage_texts::term_in_english,
              {{"term", name}, {"english", english}, {"means", definition_of(entry)}});
}

std::span<const GlossaryEntry> glossary() {
  return glossary_entries;
}

FoundTerm find_term(std::string_view line, std::size_t from) {
  if (translated_term(0)) return find_translated_term(line, from);
  for (std::size_t at = from; at < line.size(); ++at) {
    if (!is_ascii_word_character(line[at]) || (at > 0 && is_ascii_word_character(line[at - 1])))
      continue;
    const std::size_t letter = letter_index(line[at]);
    // Search backward so that a longer spelling wins over its prefix.
    for (std::size_t i = first_spelling_by_letter[letter + 1];
         i-- > first_spelling_by_letter[letter];) {
      const std::string_view spelling = spellings[i].text;
      if (starts_with_term(line.substr(at), spelling) &&
          counts_as_term(spellings[i].entry, spelling, line))
        return {at, spelling.size(), spellings[i].entry};
    }
  }
  return {};
}

}  // namespace microsims
