#pragma once
// A sim's strings are in its texts.json. The build generates a Text constant per key in texts.hpp:
//
//   "up_of": "{up} of {all} nodes {up|is|are} up"
//   fill(texts::up_of, {{"up", 1}, {"all", 5}})            // "1 of 5 nodes is up"

#include <string>
#include <string_view>
#include <vector>

#include "text/fill.hpp"
#include "text/number.hpp"
#include "text/phrase.hpp"

namespace microsims {

using distributed::append;
using distributed::KeyedSentence;
using distributed::NamedValues;
using distributed::number_text;
using distributed::phrase;
using distributed::take_until;

/// A handle to a translatable string. It is looked up on each use because the language can change
/// at runtime (wording.hpp), so constants must hold a Text rather than a string.
class Text {
 public:
  /// Wraps an English string. A literal that isn't from a texts.json, such as "A" or "%", is never
  /// translated.
  constexpr Text(const char* english = "") : english_(english) {}

  // Inlined so that callers pass just the pointer, and the module needs no object per constant.
  [[gnu::always_inline]] std::string_view view() const { return as<std::string_view>(*this); }
  [[gnu::always_inline]] operator std::string_view() const { return view(); }
  [[gnu::always_inline]] operator std::string() const { return as<std::string>(*this); }
  [[gnu::always_inline]] operator distributed::Piece() const {
    return as<distributed::Piece>(*this);
  }

  constexpr const char* english() const { return english_; }
  bool empty() const { return *english_ == 0; }

  friend std::string operator+(std::string before, Text text) { return before += text.view(); }

 private:
  static std::string_view look_up(const char* english);
  template <typename Words>
  static Words as(Text text) {
    return Words{look_up(text.english_)};
  }

  const char* english_;
};

/// Substitutes values for placeholders, all of which must be given. "{up|is|are}" selects the
/// plural form for `up`.
std::string fill(Text sentence, NamedValues values);

/// Formats a fraction from 0 to 1 as "16.7%".
std::string percent_text(double share, int decimals = 1);

/// Whether a comma-separated list such as "add-node,reset" contains the name.
bool is_listed(std::string_view name, std::string_view list);

/// Like is_listed(), but an entry that ends in * stands for every name that starts like it: "ask-*".
bool matches_any(std::string_view name, std::string_view patterns);

/// Truncates to 60 characters, for echoing external input of any length.
std::string shortened(std::string_view text);

/// Like shortened(), in quotation marks.
std::string in_quotes(std::string_view text);

}  // namespace microsims
