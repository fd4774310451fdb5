#pragma once
// A translation table that replaces a sim's English strings.
//
//   StringTable german{sim.texts()};
//   german.set("@plural", "i = 1 and v = 0");            // see plural.hpp
//   german.set("@decimal", ",");                         // and "@thousands"; see figures.hpp
//   german.set("term.virtual_node", "virtueller Knoten, virtuelle Knoten");    // see glossary.hpp
//   german.set("term.virtual_node.means", "Eine von mehreren Stellen auf dem Ring …");
//   german.set("up_of", "Von {all} Knoten {up|läuft|laufen} {up}");
//   set_string_table(&german);
//   Session session{sim, seed};
//
// The keys are those in the sim's texts.json, plus those in stage/texts.json prefixed with
// "stage.". Strings missing from the table stay in English.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/text/error.hpp"
#include "stage/text/text.hpp"

namespace microsims {

class StringTable {
 public:
  explicit StringTable(const std::vector<KeyedSentence>& sim_texts);

  const std::vector<KeyedSentence>& english() const { return english_; }

  /// Sets the translation for a key. Fails for an unknown key, a placeholder that the English
  /// string lacks, unmatched braces, a malformed plural rule, or a number separator that isn't a
  /// single non-digit character. An empty string falls back to English.
  std::optional<Error> set(std::string_view key, std::string_view sentence);

  /// The translation of the English string at this memory address, or empty if there is none.
  std::string_view find(const char* english) const;
  std::string_view plural_rule() const { return plural_rule_; }
  /// The decimal and thousands separators.
  std::string_view decimal() const { return decimal_; }
  std::string_view thousands() const { return thousands_; }

  /// A translated glossary entry. Empty fields fall back to English.
  struct Term {
    std::string spellings, means;  // spellings: the term and its variants, joined with ", "
  };
  /// The translated terms, in glossary order. Empty if the table translates none.
  const std::vector<Term>& terms() const { return terms_; }

 private:
  const KeyedSentence* seek_sentence(std::string_view key);
  std::optional<Error> set_term(std::string_view key, std::string_view words);
  std::optional<Error> set_sentence(std::string_view key, std::string_view sentence);

  std::vector<KeyedSentence> english_;
  std::vector<std::string> sentences_;  // the translations, in the same order as english_
  std::string plural_rule_ = "i = 1 and v = 0", decimal_ = ".", thousands_;
  std::vector<Term> terms_;
  // Translations list their keys in the English order, so each search starts at the last match.
  std::size_t last_sentence_ = 0;
  std::size_t last_term_ = 0;
};

/// Sets the table that every Text reads from, or null for English. Returns the previous one.
const StringTable* set_string_table(const StringTable* table);
const StringTable* active_string_table();

}  // namespace microsims
