#pragma once
// Makes sentences from words and numbers.
//
//   phrase({"node ", 3, " of ", nodes, ": load ", 1.5});      // "node 3 of 5: load 1.5"
//   append(text, {", ", name});
//
// One call makes the whole sentence. A chain of std::string additions would generate code for a
// temporary string at every step.

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace distributed {

/// A string or a number in a phrase. It refers to a string without copying it.
class Piece {
 public:
  Piece(const char* words) : Piece(std::string_view{words}) {}
  Piece(const std::string& words) : Piece(std::string_view{words}) {}
  Piece(std::string_view words)
      : words_(words.data()), length_(static_cast<std::uint32_t>(words.size())) {}
  Piece(char) = delete;  // neither a word nor a number
  Piece(bool) = delete;
  template <std::integral Integer>
  Piece(Integer number) : whole_(static_cast<std::int64_t>(number)), kind_(Kind::whole) {
    if constexpr (std::unsigned_integral<Integer> && sizeof number == sizeof whole_)
      kind_ = Kind::unsigned_whole;
  }
  /// Written as by number_text() with up to 6 decimals.
  template <std::floating_point Number>
  Piece(Number number) : number_(number), kind_(Kind::number) {}

  void append_to(std::string& text) const;

 private:
  enum class Kind : std::uint8_t { words, whole, unsigned_whole, number };

  union {
    const char* words_;
    std::int64_t whole_;
    double number_;
  };
  std::uint32_t length_ = 0;
  Kind kind_ = Kind::words;
};

std::string phrase(std::initializer_list<Piece> pieces);
void append(std::string& text, std::initializer_list<Piece> pieces);

}  // namespace distributed
