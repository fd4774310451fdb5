#include "stage/text/glossary.hpp"

#include <algorithm>
#include <utility>

#include "stage/glossary_data.hpp"
#include "stage/text/script.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/wording.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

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

// Empty if the entry keeps its English spellings.
std::string_view translated_spellings(std::size_t entry) {
  const StringTable::Term* term = translated_term(entry);
  return term ? term->spellings : std::string_view{};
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

}  // namespace

std::string_view definition_of(std::size_t entry) {
  const StringTable::Term* term = translated_term(entry);
  if (term && !term->means.empty()) return term->means;
  return glossary_entries[entry].means;
}

std::string explanation_of(std::size_t entry) {
  const std::string_view english = glossary_entries[entry].term;
  std::string_view variants = translated_spellings(entry);
  if (variants.empty()) variants = english;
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
  FoundTerm best;
  for (std::size_t entry = 0; entry < glossary().size(); ++entry) {
    for (std::string_view rest = translated_spellings(entry); !rest.empty();) {
      find_spelling(std::string{take_until(rest, ',')}, entry, line, from, best);
      while (rest.starts_with(' ')) rest.remove_prefix(1);
    }
  }
  for (const auto& [text, entry] : spellings) {
    if (translated_spellings(entry).empty()) find_spelling(text, entry, line, from, best);
  }
  return best;
}

}  // namespace microsims
