#pragma once
// Fills the placeholders of a sentence by name, so that a translation can reorder them.
//
//   fill("{up} of {all} nodes {up|is|are} up", {{"all", 5}, {"up", 1}});   // "1 of 5 nodes is up"

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>

#include "phrase.hpp"

namespace distributed {

struct NamedValue {
  const char* name;
  Piece value;
};
using NamedValues = std::initializer_list<NamedValue>;

/// An English sentence and the key used to look up its translations.
struct KeyedSentence {
  const char *key, *english;
};

/// A plural rule. Given a formatted number, returns the zero-based index of the form to use in a
/// placeholder such as "{count|is|are}".
using PluralForm = std::size_t (*)(std::string_view number);

/// Replaces each placeholder in `sentence` with its value or a plural form. Without `plural`, the
/// first form is for 1 and the second for all other numbers. If a placeholder has too few forms,
/// its last one is used. A placeholder without a value throws std::invalid_argument, or is dropped
/// if `assertions` (error.hpp) is false.
std::string fill(std::string_view sentence, NamedValues values, PluralForm plural = nullptr);

/// Removes the text up to the first `separator` from `text`, and returns it without the separator.
std::string_view take_until(std::string_view& text, char separator);

}  // namespace distributed
